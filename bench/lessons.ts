// Measures how long a learner waits after clicking a lesson, an incident or a task. All are opened
// in sequence in the same page. Also measures how soon a step's close-up follows its text.
import type { Locator } from '@playwright/test';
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

      const entries: { readonly chapter: Locator; readonly id: string }[] = [];
      await page.locator('[data-chapter]').first().waitFor();
      for (const chapter of await page.locator('[data-chapter]').all()) {
        await chapter.click();
        for (const row of await page.locator('li > [data-lesson]').all())
          entries.push({ chapter, id: (await row.getAttribute('data-lesson')) ?? '' });
      }

      for (const { chapter, id } of entries.filter((_, at) => at % every === 0)) {
        await chapter.click();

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

/** For each result, a step that opens with that close-up. */
export const closeUpSteps = {
  serviceStepMs: 'lesson=expose&step=5',
  identityStepMs: 'lesson=certificates&step=3',
  backupsStepMs: 'lesson=snapshot&step=4',
  imagesStepMs: 'lesson=images&step=2',
  chartStepMs: 'lesson=helm&step=4',
};

/** Runs in the page. It leaves out the replay of the earlier steps, which differs by lesson. */
async function reportCloseUp(): Promise<void> {
  const timeOf = async (selector: string): Promise<number> => {
    while (document.querySelector(selector) === null) await new Promise(requestAnimationFrame);
    return performance.now();
  };

  const began = await timeOf('[data-lesson-phase="running"] [data-step]');
  console.log(`drawn ${(await timeOf('[data-closeup]')) - began}`);
}

export const measureCloseUpSteps = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    const best: Record<string, number> = {};
    for (let round = 0; round < 3; round++)
      for (const [name, query] of Object.entries(closeUpSteps)) {
        const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
        page.setDefaultTimeout(120_000);
        await page.addInitScript(reportCloseUp);

        const report = page.waitForEvent('console', (each) => each.text().startsWith('drawn '));
        await page.goto(`${url}?${query}`, { waitUntil: 'commit' });
        best[name] = Math.min(best[name] ?? Infinity, Number((await report).text().split(' ')[1]));
        await page.close();
      }

    return best;
  });
