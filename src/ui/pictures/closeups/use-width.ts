// Measures an element in em, for the close-ups that compute positions themselves.
import { useLayoutEffect, useRef, useState } from 'react';

/** The width is `guess` until the element is laid out. */
export function useWidthInEm<Element extends HTMLElement>(guess: number) {
  const ref = useRef<Element>(null);
  const [width, setWidth] = useState(guess);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;

    const measure = () => {
      if (element.clientWidth > 0)
        setWidth(element.clientWidth / parseFloat(getComputedStyle(element).fontSize));
    };

    measure();

    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);

  return { ref, width };
}
