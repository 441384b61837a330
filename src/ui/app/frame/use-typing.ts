// Knows when someone types on a phone, where the terminal or the editor then needs the whole screen.
// An on-screen keyboard doesn't resize the window. It only shrinks the visual viewport.
import { useEffect, useState, type RefObject } from 'react';
import { shortHeight } from '../../design/wide.ts';
import type { Tab } from '../../store/workspace/tabs.ts';

const fields = ':is([data-terminal], [data-editor]) :is(textarea, input, [contenteditable])';
/** In pixels. A browser's own bars, which come and go, are lower than this. */
const minKeyboardHeight = 150;

/** Zooming in with two fingers shrinks the viewport too, but leaves this the same. */
const heightOf = ({ height, scale }: VisualViewport): number => height * scale;

function lacksRoom(viewport: VisualViewport): boolean {
  const height = heightOf(viewport);
  const hasKeyboard = document.documentElement.clientHeight - height > minKeyboardHeight;
  const isPhone = matchMedia('(pointer: coarse), (max-width: 559px)').matches;
  return isPhone && (hasKeyboard || height < shortHeight);
}

/**
 * Tells `frame` the visible area, in two CSS variables. Typing ends with `stop`, with another `front`
 * tab, or when the keyboard closes. It outlasts the focus, so that no button moves during a tap.
 */
export function useTyping(frame: RefObject<HTMLElement | null>, front: Tab) {
  const [typedIn, setTypedIn] = useState<Tab>();
  if (typedIn !== undefined && typedIn !== front) setTypedIn(undefined);

  useEffect(() => {
    const viewport = window.visualViewport;
    if (viewport === null) return undefined;

    let leastHeight = heightOf(viewport);
    const follow = () => {
      const top = viewport.scale > 1.01 ? 0 : viewport.offsetTop;
      frame.current?.style.setProperty('--visible-top', `${top}px`);
      frame.current?.style.setProperty('--visible-height', `${heightOf(viewport)}px`);
    };

    const update = () => {
      const height = heightOf(viewport);
      const hasClosed = height - leastHeight > minKeyboardHeight;
      leastHeight = hasClosed ? height : Math.min(leastHeight, height);

      if (hasClosed || !lacksRoom(viewport)) return setTypedIn(undefined);
      follow();
      if (document.activeElement?.matches(fields) === true) setTypedIn(front);
    };

    const listeners = new AbortController();
    const { signal } = listeners;
    viewport.addEventListener('resize', update, { signal });
    viewport.addEventListener('scroll', follow, { signal });
    document.addEventListener('focusin', update, { signal });
    update();

    return () => listeners.abort();
  }, [frame, front]);

  const stop = () => {
    // On iOS, a tap on a button leaves the focus in the field, and so the keyboard open.
    frame.current?.querySelector<HTMLElement>(`${fields}:focus`)?.blur();
    setTypedIn(undefined);
  };

  return { isTyping: typedIn === front, stop };
}
