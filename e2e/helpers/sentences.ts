// Watches where the chapters' sentences stand on the map, in every frame.
import type { Page } from '@playwright/test';

/** Starts to record each sentence on the map that rests on something lit or red, or has a second voice. */
export async function watchSentences(page: Page) {
  const found = await page.evaluateHandle(() => {
    const seen = { sentences: new Set<string>(), faults: new Set<string>() };
    const look = () => {
      requestAnimationFrame(look);

      const bubble = document.querySelector('[data-caption][data-side]');
      if (bubble === null) return;

      const own = bubble.getBoundingClientRect();
      seen.sentences.add(bubble.textContent);
      if (document.querySelectorAll('[data-spoken="chapter"]').length > 1)
        seen.faults.add('two voices');

      for (const each of document.querySelectorAll(
        '[data-program]:is([data-light="lit"], [data-tone="failing"]), [data-pod]:is([data-light="lit"], [data-pod-look="failing"])',
      )) {
        const { left, right, top, bottom } = each.getBoundingClientRect();
        const isCovered =
          left + 1 < own.right &&
          own.left + 1 < right &&
          top + 1 < own.bottom &&
          own.top + 1 < bottom;
        // A pod may pass under it on the way to its node.
        if (isCovered && each.getAnimations().length === 0)
          seen.faults.add(`${bubble.textContent} covers ${each.ariaLabel}`);
      }
    };

    look();
    return seen;
  });

  return () =>
    found.evaluate(({ sentences, faults }) => ({ count: sentences.size, faults: [...faults] }));
}
