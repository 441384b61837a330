// Keeps a terminal's newest output in view, until the user scrolls away from it.
import { useCallback, useLayoutEffect, useRef, type RefObject } from 'react';

const nearPx = 40;

/** The end of the output or, while `watch` runs, the top of its screen, where the header is. */
function targetOf(box: HTMLElement): number {
  const end = box.scrollHeight - box.clientHeight;
  const screen = box.querySelector('[data-screen="true"]');
  if (screen === null) return end;

  const top = screen.getBoundingClientRect().top - box.getBoundingClientRect().top + box.scrollTop;
  return Math.min(end, top);
}

const sizeOf = (box: HTMLElement): string =>
  [box.clientWidth, box.clientHeight, box.scrollHeight].join();

/**
 * Attach `box` to the scrolling element. `resume` starts following again. While the terminal
 * `isEmpty`, it stays at the top, unless that would hide the prompt from someone who is typing.
 */
export function useFollow(isEmpty: boolean): {
  readonly box: RefObject<HTMLDivElement | null>;
  readonly onScroll: () => void;
  readonly resume: () => void;
} {
  const box = useRef<HTMLDivElement>(null);
  const isFollowing = useRef(true);
  const size = useRef('');
  const follow = useCallback(() => {
    const element = box.current;
    if (element === null) return;
    size.current = sizeOf(element);

    const staysAtTop = isEmpty && element.querySelector('textarea:focus') === null;
    if (isFollowing.current && !staysAtTop) element.scrollTop = targetOf(element);
  }, [isEmpty]);
  // A full terminal drops old text as new text arrives, so its size may stay the same.
  useLayoutEffect(follow);
  useLayoutEffect(() => {
    if (box.current === null) return undefined;

    const observer = new ResizeObserver(follow);
    // On a phone, the last child has no box of its own, so observe its children.
    for (const each of [
      box.current,
      ...box.current.querySelectorAll(':scope > *, :scope > :last-child > *'),
    ])
      observer.observe(each);

    const line = box.current.querySelector('textarea');
    if (isEmpty) line?.addEventListener('focus', follow);
    return () => {
      observer.disconnect();
      line?.removeEventListener('focus', follow);
    };
  }, [follow, isEmpty]);

  const onScroll = () => {
    const element = box.current;
    // A resize also fires a scroll event, which must not count as the user scrolling away.
    if (element === null || isEmpty || sizeOf(element) !== size.current) return;
    isFollowing.current = Math.abs(targetOf(element) - element.scrollTop) < nearPx;
  };

  const resume = () => {
    isFollowing.current = true;
    follow();
  };

  return { box, onScroll, resume };
}
