// How long a visitor of the built page waits: for the first picture, the running cluster, the
// answer to a first command.
import type { Browser, Page } from '@playwright/test';
import { buildOnce, launch, serve } from './browser.ts';
import { slowLine } from './slow-line.ts';

const limitMs = 120_000;

/** CPU slowdown factor that approximates an ordinary phone. */
export const weakProcessor = 4;

export async function measureStart(): Promise<Record<string, number>> {
  buildOnce();
  const browser = await launch();
  const { server, url } = await serve();
  const slow = await slowLine(url);
  try {
    const named = (times: Record<string, number>, ending: string) =>
      Object.fromEntries(
        Object.entries(times).map(([name, value]) => [name.replace(/Ms$/, `${ending}Ms`), value]),
      );
    return {
      ...(await start(browser, url)),
      ...named(await start(browser, slow.url), 'Slow'),
      ...named(await start(browser, url, weakProcessor), 'Weak'),
    };
  } finally {
    slow.close();
    await browser.close();
    server.kill();
  }
}

/** Times from the moment at which the page is asked for. Each visit begins with empty caches. */
async function start(browser: Browser, url: string, slowdown = 1): Promise<Record<string, number>> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  if (slowdown > 1)
    await (
      await page.context().newCDPSession(page)
    ).send('Emulation.setCPUThrottlingRate', { rate: slowdown });
  page.setDefaultTimeout(limitMs);
  // A visitor's browser is already open: its own start is not part of the figure.
  await page.waitForTimeout(2000);
  const began = performance.now();
  const since = async (happened: Promise<unknown>): Promise<number> => {
    await happened;
    return performance.now() - began;
  };
  await page.goto(url, { waitUntil: 'commit' });
  const firstPictureMs = await firstPicture(page);
  const [runningClusterMs, firstCommandAnsweredMs] = await Promise.all([
    since(page.locator('[data-run="live"]').waitFor({ state: 'attached' })),
    since(firstAnswer(page)),
  ]);
  await page.close();
  return { firstPictureMs, runningClusterMs, firstCommandAnsweredMs };
}

/** Types as soon as the terminal is there. */
async function firstAnswer(page: Page): Promise<void> {
  const line = page.locator('#terminal-line');
  const button = page.getByRole('button', { name: 'Terminal', exact: true });
  await line.or(button).first().waitFor();
  if (!(await line.isVisible())) await button.click();
  await line.fill('kubectl get nodes');
  await line.press('Enter');
  await page.getByRole('log').getByText('control-plane').first().waitFor();
}

/**
 * By the page's own clock, and without locators: Playwright's scripts for them would compete with
 * the first render.
 */
function firstPicture(page: Page): Promise<number> {
  return page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        new PerformanceObserver((marks) => {
          const [mark] = marks.getEntriesByName('first-node');
          if (mark !== undefined) resolve(mark.startTime);
        }).observe({ type: 'mark', buffered: true });
      }),
  );
}
