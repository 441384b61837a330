// Measures the live map in Chromium without a GPU: at rest, paused, and during slow motion.
import type { Page } from '@playwright/test';
import { buildOnce, launch, serve } from './browser.ts';

const restMs = 10_000;

async function mainThreadMs(page: Page): Promise<() => Promise<number>> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable');

  const read = async () => {
    const { metrics } = await devtools.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? NaN);
  };

  const startMs = await read();
  return async () => (await read()) - startMs;
}

/** The main thread's share of one core, in percent. Counting frames would itself keep it busy. */
async function loadOf(page: Page): Promise<number> {
  const usedMs = await mainThreadMs(page);
  await page.waitForTimeout(restMs);
  return (100 * (await usedMs())) / restMs;
}

/** The frame rate over a time, and the longest task. The browser reports only those of 50 ms or more. */
export const watchFrames = (page: Page, durationMs: number) =>
  page.evaluate(async (ms) => {
    let [frames, longestTaskMs] = [0, 0];
    new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries())
        longestTaskMs = Math.max(longestTaskMs, duration);
    }).observe({ type: 'longtask' });

    const began = performance.now();
    for (; performance.now() - began < ms; frames++) await new Promise(requestAnimationFrame);
    return { perSecond: (1000 * frames) / (performance.now() - began), longestTaskMs };
  }, durationMs);

/** From a click to the first frame in which `shown` matches something. */
export const clickToFrameMs = (page: Page, clicked: string, shown: string) =>
  page.locator(clicked).evaluate(async (element: HTMLElement, selector) => {
    const began = performance.now();
    element.click();
    while (document.querySelector(selector) === null) await new Promise(requestAnimationFrame);
    return performance.now() - began;
  }, shown);

async function measureClicks(page: Page) {
  const mapRowClickMs = await clickToFrameMs(
    page,
    '[data-workload="default/hello"]',
    '[data-workload][data-open]',
  );
  await page.locator('[data-choose-layer]').click();

  const item = '[role="menuitemcheckbox"]:has-text("Network")';
  return {
    mapRowClickMs,
    mapLayerClickMs: await clickToFrameMs(page, item, '[data-layer="network"]'),
    tabClickMs: await clickToFrameMs(page, '[data-tab="terminal"]', '#terminal-line'),
  };
}

export async function measureMap(): Promise<Record<string, number>> {
  buildOnce();

  const browser = await launch();
  const { server, url } = await serve();
  const open = async (query: string) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, locale: 'en-US' });
    await page.goto(url + query);
    await page.locator('[data-run="live"]').waitFor({ state: 'attached' });
    // The rest of the code is downloaded, and the spare world is built.
    await page.waitForTimeout(8000);
    return page;
  };

  try {
    const first = await open('');
    const idle = await watchFrames(first, restMs);
    await first.locator('[data-choice="apply"]').click();
    await first.locator('[data-conclusion]').waitFor();

    const clicks = await measureClicks(first);
    await first.locator('[data-play-pause]').click();

    const mapPausedPercent = await loadOf(first);
    await first.close();

    const failing = await open('');
    await failing.locator('[data-choice="master"]').click();

    const failure = await watchFrames(failing, restMs);
    await failing.close();

    const large = await open('?nodes=10');
    await large.getByRole('button', { name: 'Terminal', exact: true }).click();
    await large
      .locator('#terminal-line')
      .fill('kubectl create deployment web --image=nginx --replicas=100');
    await large.locator('#terminal-line').press('Enter');

    const slow = await watchFrames(large, restMs);
    await large.locator('[data-workload="default/web"]').click();
    await large.locator('#terminal-line').fill('kubectl set image deployment/web nginx=nginx:1.28');
    await large.locator('#terminal-line').press('Enter');
    await large.locator('[data-workload][data-open]').waitFor();

    const rollout = await watchFrames(large, restMs);
    return {
      ...clicks,
      mapRolloutFramesPerSecond: rollout.perSecond,
      mapRolloutLongestTaskMs: rollout.longestTaskMs,
      mapPausedPercent,
      mapIdleFramesPerSecond: idle.perSecond,
      mapFailureFramesPerSecond: failure.perSecond,
      mapSlowMotionFramesPerSecond: slow.perSecond,
      mapLongestTaskMs: Math.max(idle.longestTaskMs, slow.longestTaskMs),
    };
  } finally {
    await browser.close();
    server.kill();
  }
}
