// Tracks the size of an element's content, in CSS pixels.
import { useLayoutEffect, useState } from 'react';
import type { Size } from './size.ts';

/** Unlike a bounding rectangle, this ignores transforms, and unlike `clientWidth`, it isn't rounded. */
export function contentSizeOf(element: HTMLElement): Size {
  const { offsetWidth, offsetHeight, clientWidth, clientHeight } = element;
  if (offsetWidth === 0 && offsetHeight === 0) return { width: 0, height: 0 };

  const style = getComputedStyle(element);
  const pixels = (name: string) => Number.parseFloat(style.getPropertyValue(name));
  // Every box is a border box, so its size includes its padding, its border and its scrollbar.
  const across = offsetWidth - clientWidth + pixels('padding-left') + pixels('padding-right');
  const down = offsetHeight - clientHeight + pixels('padding-top') + pixels('padding-bottom');
  return { width: pixels('width') - across, height: pixels('height') - down };
}

/** Only the first render gets `expected`. The element is measured before that is painted. */
export function useSize(element: React.RefObject<HTMLElement | null>, expected?: Size): Size {
  const [size, setSize] = useState(() => expected ?? { width: innerWidth, height: innerHeight });
  useLayoutEffect(() => {
    const { current } = element;
    if (current === null) return undefined;

    const measure = () => {
      const { width, height } = contentSizeOf(current);
      setSize((old) => (old.width === width && old.height === height ? old : { width, height }));
    };

    measure();

    const observer = new ResizeObserver(measure);
    observer.observe(current);
    return () => observer.disconnect();
  }, [element]);

  return size;
}
