// Scales a close-up to the largest size that fits its panel. It scrolls only if even the smallest
// size doesn't fit.
import { useLayoutEffect, useRef } from 'react';

const fits = ['roomy', 'normal', 'tight'];

/**
 * Sets `data-fit` on the element to the first setting that fits. It refits whenever `content`
 * changes.
 */
export function useFit<Box extends HTMLElement = HTMLDivElement>(content: unknown) {
  const ref = useRef<Box>(null);
  useLayoutEffect(() => {
    const box = ref.current;
    if (box === null) return;

    const fit = () => {
      for (const name of fits) {
        box.dataset['fit'] = name;
        if (box.scrollHeight <= box.clientHeight && box.scrollWidth <= box.clientWidth) return;
      }
    };

    // An observer also reports the first size, once the panes have theirs and before the paint.
    const resizes = new ResizeObserver(fit);
    resizes.observe(box, { box: 'border-box' });

    // The close-up's code loads on demand, so it may appear later.
    const arrivals = new MutationObserver(fit);
    arrivals.observe(box, { childList: true });
    return () => {
      resizes.disconnect();
      arrivals.disconnect();
    };
  }, [content]);

  return ref;
}
