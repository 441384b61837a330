// Measures how long a learner waits after clicking a lesson, an incident or a task. All are opened
// in sequence in the same page.
import { startCpuWatch, withPage } from './browser.ts';

const every = Number(process.env['BENCH_EVERY'] ?? 8);

/** Runs in the page, so that the driver's overhead does not count. */
async function timeClick(id: string): Promise<number> {
  const began = performance.now();
  document.querySelector<HTMLElement>(`[data-lesson="${id}"]`)?.click();
  while (
    document.querySelector(
      `[data-lesson-taken="${id}"][data-lesson-phase="running"] [data-step]`,
    ) === null
  )
    await new Promise(requestAnimationFrame);
  return performance.now() - began;
}

export const measureLessons = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
    page.setDefaultTimeout(120_000);
    await page.goto(`${url}#progress=`);
    await page.locator('[data-run="live"]').waitFor({ state: 'attached' });

    const times: { readonly id: string; readonly ms: number }[] = [];
    const cpuTimes: number[] = [];
    for (const shelf of ['course', 'tasks', 'onCall']) {
      await page.locator(`[data-shelf="${shelf}"]`).click();

      const ids = await page
        .locator('[data-lesson]')
        .evaluateAll((all) => all.map((each) => each.getAttribute('data-lesson') ?? ''));

      for (const id of ids.filter((_, at) => at % every === 0)) {
        const cpuMs = await startCpuWatch(browser);
        times.push({ id, ms: await page.evaluate(timeClick, id) });
        cpuTimes.push(await cpuMs());
        await page.locator('[data-lessons]').click();
        await page.locator(`[data-shelf="${shelf}"]`).click();
      }
    }

    times.sort((a, b) => b.ms - a.ms);

    const slowest = times.slice(0, 5).map(({ id, ms }) => `${id} ${Math.round(ms)}`);
    console.error(`  the slowest: ${slowest.join(', ')}`);
    return {
      lessonReadyMs: times[times.length >> 1]?.ms ?? NaN,
      lessonReadyCpuMs: cpuTimes.sort((a, b) => a - b)[cpuTimes.length >> 1] ?? NaN,
      lessonReadyWorstMs: times[0]?.ms ?? NaN,
    };
  });
