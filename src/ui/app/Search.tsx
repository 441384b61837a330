// Ctrl-K. Until the dialog's code has loaded, a hidden field takes what the user types, which would
// otherwise go to the editor or be taken for shortcuts.
import { useEffect, useState } from 'react';
import { onDemand } from '../design/on-demand.tsx';
import { useSay } from '../i18n/say.ts';
import { deskLabels } from '../labels/desk.ts';
import { usePage } from '../store/hooks/use-page.ts';
import { isEnter, type Query } from './search.ts';

const SearchDialog = onDemand(async () => (await import('./SearchDialog.tsx')).SearchDialog);

const focus = (input: HTMLElement | null): void => input?.focus({ preventScroll: true });

export function Search() {
  const page = usePage();
  const say = useSay();
  const [query, setQuery] = useState<Query>({ text: '' });
  const [isLoaded, setLoaded] = useState(false);
  useEffect(() => page.errors.catch(SearchDialog.whenLoaded().then(() => setLoaded(true))), [page]);
  if (isLoaded) return <SearchDialog {...{ query, setQuery }} />;

  const title = say(deskLabels['search.title']());
  return (
    <div role="dialog" aria-label={title} className="visually-hidden">
      <input
        ref={focus}
        aria-label={title}
        value={query.text}
        onChange={({ target }) => setQuery({ text: target.value })}
        onKeyDown={({ nativeEvent }) => {
          if (nativeEvent.key === 'Escape') page.view.closeDialog();
          if (isEnter(nativeEvent)) setQuery({ ...query, isEntered: true });
        }}
      />
    </div>
  );
}
