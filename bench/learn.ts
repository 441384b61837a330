// Measures opening Learn, and how soon the results of its search follow a key.
import { withPage } from './browser.ts';

/** Runs in the page, so that the driver's overhead does not count. */
async function timeOpening(): Promise<number> {
  const began = performance.now();
  document.querySelector<HTMLElement>('[data-lessons]')?.click();
  while (document.querySelector('[data-chapter]') === null)
    await new Promise(requestAnimationFrame);
  return performance.now() - began;
}

/** Runs in the page. Types into the focused field, and returns the slowest key with its layout. */
async function timeKeys(text: string): Promise<number> {
  let worstMs = 0;
  for (const key of text) {
    await new Promise(requestAnimationFrame);

    const began = performance.now();
    document.execCommand('insertText', false, key);
    // React renders an input's change in a microtask.
    await Promise.resolve();
    document.body.getBoundingClientRect();
    worstMs = Math.max(worstMs, performance.now() - began);
  }

  return worstMs;
}

export const measureLearn = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, locale: 'en-US' });
    await page.goto(url);
    await page.locator('[data-run="live"]').waitFor({ state: 'attached' });

    const learnOpenMs = await page.evaluate(timeOpening);
    await page.getByRole('searchbox').fill('r');
    await page.getByRole('status').filter({ hasText: /^\d+ / }).waitFor();
    return {
      learnOpenMs,
      searchKeyWorstMs: await page.evaluate(timeKeys, 'oll back a deployment'),
    };
  });
