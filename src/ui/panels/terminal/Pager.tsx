// The `less` screen. It shows text from the top, and supports less's key bindings.
import { Fragment, useLayoutEffect, useRef, useState, type KeyboardEvent } from 'react';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { hasColumns } from '../../store/mirror/terminal-screen.ts';
import { AnsiText } from './AnsiText.tsx';
import { texts } from './texts.ts';
import css from './terminal.module.css';

/** The maximum number of matches to highlight, because each needs a DOM element. */
const maxMatches = 2000;

/** How far a key scrolls, in pixels. Physical keys are used, so a Korean input method works too. */
function distanceOf({ code, shiftKey }: KeyboardEvent, box: HTMLElement): number | undefined {
  const line = parseFloat(getComputedStyle(box).lineHeight);
  const page = box.clientHeight - 2 * line;
  if (['Space', 'KeyF', 'PageDown'].includes(code)) return page;
  if (['KeyB', 'PageUp'].includes(code)) return -page;
  if (['KeyJ', 'Enter', 'ArrowDown'].includes(code)) return line;
  if (['KeyK', 'ArrowUp'].includes(code)) return -line;
  if (code === 'KeyD') return page / 2;
  if (code === 'KeyU') return -page / 2;
  if (code === 'KeyG') return shiftKey ? box.scrollHeight : -box.scrollHeight;
  return undefined;
}

/** Scrolls the next (1) or previous (-1) match to the top. */
function showMatch(box: HTMLElement, direction: 1 | -1): void {
  const { top } = box.getBoundingClientRect();
  const offsets = [...box.querySelectorAll('mark')].map(
    (mark) => mark.getBoundingClientRect().top - top,
  );
  box.scrollTop +=
    (direction === 1 ? offsets.find((px) => px > 1) : offsets.findLast((px) => px < -1)) ?? 0;
}

const focus = (element: HTMLElement | null): void => element?.focus();

interface Props {
  readonly text: string;
  readonly quit: () => void;
}

export function Pager({ text, quit }: Props) {
  const say = useSay();
  const box = useRef<HTMLDivElement>(null);
  const [pattern, setPattern] = useState('');
  const [isSearching, setSearching] = useState(false);
  useLayoutEffect(() => {
    if (isSearching || box.current === null) return;
    box.current.focus({ preventScroll: true });
    showMatch(box.current, 1);
  }, [isSearching, pattern]);

  const onKey = (event: KeyboardEvent<HTMLDivElement>) => {
    const { code, currentTarget } = event;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    // Keep letter keys from triggering the page's shortcuts.
    event.stopPropagation();

    const distance = distanceOf(event, currentTarget);
    if (distance !== undefined) currentTarget.scrollTop += distance;
    else if (code === 'KeyQ') quit();
    else if (event.key === '/') setSearching(true);
    else if (code === 'KeyN') showMatch(currentTarget, event.shiftKey ? -1 : 1);
    else return;
    event.preventDefault();
  };

  const search = (form: FormData) => {
    setPattern(String(form.get('pattern')) || pattern);
    setSearching(false);
  };

  const parts = pattern === '' ? [text] : text.split(pattern);
  if (parts.length > maxMatches) parts.push(parts.splice(maxMatches).join(pattern));

  const isMissing = pattern !== '' && parts.length === 1;
  return (
    <div className={css.editor} data-pager>
      <div
        ref={box}
        className={css.paged}
        role="region"
        aria-label={say(texts.pager())}
        tabIndex={0}
        onKeyDown={onKey}
      >
        <pre data-columns={hasColumns(text)}>
          {parts.map((part, at) => (
            <Fragment key={at}>
              {at > 0 && <mark>{pattern}</mark>}
              <AnsiText text={part} />
            </Fragment>
          ))}
        </pre>
      </div>
      <div className={css.editorFoot}>
        {isSearching ? (
          <form className={css.search} action={search}>
            /
            <input
              ref={focus}
              name="pattern"
              aria-label={say(texts.search())}
              autoComplete="off"
              autoCapitalize="off"
              onKeyDown={({ key }) => key === 'Escape' && setSearching(false)}
            />
          </form>
        ) : (
          <p role="status">{say(isMissing ? texts.notFound() : texts.pagerKeys())}</p>
        )}
        {!isSearching && <Button onClick={() => setSearching(true)}>{say(texts.search())}</Button>}
        <Button onClick={quit}>{say(texts.quit())}</Button>
      </div>
    </div>
  );
}
