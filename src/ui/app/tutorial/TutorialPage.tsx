// The page for `?tutorial=`: the Markdown on the left, with room for the cluster's panel beside it.
import { useState } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { Button } from '../../design/Button.tsx';
import { say } from '../../i18n/say.ts';
import { useStoreState } from '../../store/base/store.ts';
import { Article } from './Article.tsx';
import { listChapters, repositoryOf, tutorialUrl } from './source.ts';
import { limits } from './article-limits.ts';
import { texts } from './texts.ts';
import { addressedTutorial, type TutorialStore } from './tutorial-store.ts';
import css from './tutorial.module.css';

interface Props {
  readonly store: TutorialStore;
}

function Chooser({ store }: Props) {
  const [typed, setTyped] = useState(addressedTutorial);
  const address = tutorialUrl(typed, location.href);
  const host = address && repositoryOf(address) ? 'GitHub' : address?.host;
  const open = (url: string) => store.openUrl(url).catch(reportError);
  return (
    <form className={css.chooser} action={() => open(typed)}>
      <h1>{say(texts.title())}</h1>
      <p>{say(texts.about())}</p>
      <input
        required
        aria-label={say(texts.url())}
        placeholder="https://github.com/…"
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
      />
      <Button kind="primary" type="submit">
        {say(texts.open())}
      </Button>
      <Button onClick={() => open('first-deployment.markdown')}>{say(texts.example())}</Button>
      {host !== undefined && host !== location.host && <p>{say(texts.consent({ host }))}</p>}
    </form>
  );
}

export function TutorialPage({ store }: Props) {
  const { tutorial, files, problem } = useStoreState(store, (state) => state);
  const chapters = listChapters(files);
  const source = tutorial?.url?.href ?? tutorial?.name;
  return (
    <div className={css.page}>
      <header>
        <a href="./">Terrarium</a>
        {tutorial !== undefined && chapters.length > 1 ? (
          <select
            aria-label={say(texts.chapter())}
            value={tutorial.name}
            onChange={({ target }) => store.openChapter(target.value)}
          >
            {chapters.map(({ name }) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        ) : (
          <span>{source}</span>
        )}
      </header>
      {problem !== undefined && <p role="alert">{say(problem)}</p>}
      <main key={source}>
        {tutorial === undefined ? (
          <Chooser store={store} />
        ) : (
          <ErrorBoundary fallback={<p role="alert">{say(texts.notRendered(limits))}</p>}>
            <Article tutorial={tutorial} store={store} />
          </ErrorBoundary>
        )}
      </main>
    </div>
  );
}
