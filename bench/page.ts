// Measures whether the page stutters in a real browser while 1,000 pods roll out.
import type { Browser, Page } from '@playwright/test';
import { buildOnce, launch, serve } from './browser.ts';
import { weakProcessor } from './start.ts';

const replicas = 1000;
const nodes = 20;
const limitMs = 300_000;

export async function measurePage(): Promise<Record<string, number>> {
  buildOnce();

  const browser = await launch();
  const { server, url } = await serve();
  try {
    const figures: Record<string, number> = {};
    for (const [slowdown, ending] of [
      [1, ''],
      [weakProcessor, 'Weak'],
    ] as const) {
      const storyBlockMs = await firstMinute(await open(browser, url, slowdown));
      // The time is the best of three, like the Node result that it's compared with. Blocks and
      // paints are the worst of three.
      const runs = [];
      while (runs.length < (slowdown === 1 ? 3 : 1))
        runs.push(await rollout(await open(browser, `${url}?nodes=${nodes}`, slowdown)));
      figures[`firstMinuteBlock${ending}Ms`] = storyBlockMs;
      figures[`longestMainThreadBlock${ending}Ms`] = Math.max(
        storyBlockMs,
        ...runs.map((run) => run.blockMs),
      );
      figures[`page1000Ready${ending}Ms`] = Math.min(...runs.map((run) => run.readyMs));
      figures[`paintsPerSecond${ending}`] = Math.min(...runs.map((run) => run.paintsPerSecond));
    }

    return figures;
  } finally {
    await browser.close();
    server.kill();
  }
}

/** Chromium slows down only the page's main thread, not its worker. */
export async function open(browser: Browser, url: string, slowdown: number): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  await page.goto(url);
  await page.locator('[data-run="live"]').waitFor({ state: 'attached', timeout: limitMs });
  if (slowdown > 1)
    await (
      await page.context().newCDPSession(page)
    ).send('Emulation.setCPUThrottlingRate', { rate: slowdown });
  return page;
}

/** The longest block from the click on the first choice to the end of its story. */
async function firstMinute(page: Page): Promise<number> {
  await watchBlocks(page);
  await page.locator('[data-choice="apply"]').click();
  await page.locator('[data-conclusion]').waitFor({ timeout: limitMs });
  await page.locator('[data-watch-story]').click();
  for (let presses = 0; ; presses++) {
    await page.waitForTimeout(600);
    if ((await page.locator('[data-story-end]').count()) > 0) break;
    if (presses === 100) throw new Error('the story did not end');
    await page.keyboard.press('ArrowRight');
  }

  const blocks = await page.evaluate(() => (window as unknown as Seen).blocks);
  await page.close();
  return Math.max(0, ...blocks);
}

/** Suffix for a command that creates the Deployment `web`. `rolledOut` matches its output. */
export const thenWait = '&& kubectl rollout status deployment web > /dev/null; echo rolled-out-$? ';
export const rolledOut = (page: Page) => page.getByRole('log').getByText('rolled-out-0');

/** Run at maximum speed, so that as many frames as possible contain changes. */
async function rollout(page: Page) {
  await page.getByRole('button', { name: 'Terminal', exact: true }).click();

  const line = page.locator('#terminal-line');
  await line.fill(
    `kubectl create deployment web --image=nginx:1.27 --replicas=${replicas} ${thenWait}`,
  );
  await watchBlocks(page);

  const began = performance.now();
  await line.press('Enter');
  await line.blur();
  for (let faster = 0; faster < 5; faster++) await page.keyboard.press('BracketRight');
  await rolledOut(page).waitFor({ timeout: limitMs });

  const readyMs = performance.now() - began;
  const { blocks, paints } = await page.evaluate(() => ({
    blocks: (window as unknown as Seen).blocks,
    paints: (window as unknown as Seen).paints,
  }));
  const drawn = await page.evaluate(() => document.querySelector('[data-pods]') !== null);
  if (!drawn || paints < 10)
    throw new Error(`the page was not drawn during the rollout: ${paints} paints`);
  // The browser reports only tasks of 50 ms or more.
  await page.close();
  return { blockMs: Math.max(0, ...blocks), readyMs, paintsPerSecond: (paints / readyMs) * 1000 };
}

export interface Seen {
  blocks: number[];
  paints: number;
}

/**
 * Starts recording long tasks and paints. A deliberate 100 ms block first verifies that detection
 * works.
 */
export async function watchBlocks(page: Page): Promise<void> {
  await page.evaluate(() => {
    const seen = window as unknown as Seen;
    seen.blocks = [];
    seen.paints = 0;
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) seen.blocks.push(entry.duration);
    }).observe({ entryTypes: ['longtask'] });
    setTimeout(() => {
      const until = performance.now() + 100;
      while (performance.now() < until);
    });
  });
  await page.waitForTimeout(500);

  const tried = await page.evaluate(() => {
    const seen = window as unknown as Seen;
    const longest = Math.max(0, ...seen.blocks);
    seen.blocks = [];

    const count = (): void => {
      seen.paints += 1;
      requestAnimationFrame(count);
    };

    requestAnimationFrame(count);
    return longest;
  });
  if (tried < 90) throw new Error(`a block of 100 ms was reported as ${tried} ms`);
}
