// Measures how smoothly story steps change in a large cluster, and how soon a figure appears.
import type { Browser } from '@playwright/test';
import { buildOnce, launch, serve } from './browser.ts';
import { open, watchBlocks, type Seen } from './page.ts';

const line = 'kubectl create deployment web --image=nginx:1.27 --replicas=200';
/** Duration of a step's animations. */
const stepMs = 500;

/** Counts the paints and the longest block while each step appears. */
async function measureSteps(browser: Browser, url: string) {
  const page = await open(browser, `${url}?nodes=50&command=${encodeURIComponent(line)}`, 1);
  const subtitle = page.locator('[data-subtitle]');
  await page.locator('[data-closeup]').waitFor();
  await watchBlocks(page);

  const count = () =>
    page.evaluate(() => [(window as unknown as Seen).paints, performance.now()] as const);
  let [paints, tookMs] = [0, 0];
  for (let at; (at = await subtitle.getAttribute('data-at')) !== 'end';) {
    await page.keyboard.press('ArrowRight');
    await page.locator(`[data-subtitle]:not([data-at="${at}"])`).waitFor({ state: 'attached' });

    const before = await count();
    await page.waitForTimeout(stepMs);

    const after = await count();
    paints += after[0] - before[0];
    tookMs += after[1] - before[1];
  }

  const blocks = await page.evaluate(() => (window as unknown as Seen).blocks);
  await page.close();
  return { stepPaintsPerSecond: (1000 * paints) / tookMs, stepBlockMs: Math.max(0, ...blocks) };
}

/** Runs in each frame. Logs the time from the visit's start to the first map or close-up. */
function reportFirstPicture(): void {
  new MutationObserver((_, observer) => {
    if (document.querySelector('[data-closeup], [data-machine]') === null) return;
    observer.disconnect();

    const sinceVisitMs = performance.timeOrigin - (top ?? window).performance.timeOrigin;
    requestAnimationFrame(() => console.log(`drawn ${sinceVisitMs + performance.now()}`));
  }).observe(document, { childList: true, subtree: true });
}

/** The best of three first visits, from the request until the element is visible. */
async function timeVisit(browser: Browser, url: string): Promise<number> {
  const times = [];
  while (times.length < 3) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    // Playwright only polls for an element every few hundred milliseconds, so the page reports the
    // time itself.
    await page.addInitScript(reportFirstPicture);

    const report = page.waitForEvent('console', (message) => message.text().startsWith('drawn '));
    await page.goto(url, { waitUntil: 'commit' });
    times.push(Number((await report).text().split(' ')[1]));
    await page.close();
  }

  return Math.min(...times);
}

export async function measureCloseUps(): Promise<Record<string, number>> {
  buildOnce();

  const browser = await launch();
  const { server, url } = await serve();
  try {
    return {
      ...(await measureSteps(browser, url)),
      firstFigureMs: await timeVisit(browser, `${url}article.html`),
      firstMapMs: await timeVisit(browser, url),
    };
  } finally {
    await browser.close();
    server.kill();
  }
}
