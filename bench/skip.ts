// Measures the skip to an eviction in the built page, and what running ahead costs meanwhile.
import type { Browser, Page } from '@playwright/test';
import { withPage } from './browser.ts';
import { watchFrames } from './map.ts';

const readingMs = 10_000;
const skipButton = '[data-skip-countdown]';

async function openAndApply(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  page.setDefaultTimeout(300_000);
  await page.goto(url);
  await page.locator('[data-run="live"]').waitFor({ state: 'attached' });
  await page.locator('[data-choice="apply"]').click();
  await page.locator('[data-conclusion]').waitFor();
  return page;
}

/** Powers off a worker, and reads. Returns the frames per second meanwhile. */
async function loseWorker(page: Page): Promise<number> {
  await page.locator('[data-choice="worker"]').click();
  await page.locator('[data-countdown="node-heartbeat"]').first().waitFor();
  return (await watchFrames(page, readingMs)).perSecond;
}

/** From a click on Skip until the next chapter plays. It waits for the earlier chapters to end. */
const timeSkip = (page: Page): Promise<number> =>
  page.evaluate(async (selector) => {
    const find = (wanted: string) => document.querySelector<HTMLElement>(wanted);
    while (find(selector) === null || find('[data-replay]') !== null)
      await new Promise(requestAnimationFrame);

    const began = performance.now();
    find(selector)?.click();
    while (find('[data-replay]') === null) await new Promise(requestAnimationFrame);
    return performance.now() - began;
  }, skipButton);

interface Reply {
  readonly id?: number;
  readonly result?: Readonly<Record<string, number>>;
  readonly error?: { readonly message: string };
}

/** The heaps of the pages and their workers, without garbage. */
export async function readMegabytes(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { targetInfos } = await session.send('Target.getTargets');

  let [bytes, lastId] = [0, 0];
  for (const { targetId } of targetInfos.filter(({ type }) => /^(page|worker)$/.test(type))) {
    // Playwright has no session for a worker, so its messages go through the browser's.
    const { sessionId } = await session.send('Target.attachToTarget', { targetId });
    const call = async (method: string) => {
      const id = ++lastId;
      const reply = new Promise<Reply>((resolve) =>
        session.on('Target.receivedMessageFromTarget', ({ message }) => {
          const received = JSON.parse(message) as Reply;
          if (received.id === id) resolve(received);
        }),
      );
      const message = JSON.stringify({ id, method });
      await session.send('Target.sendMessageToTarget', { sessionId, message });

      const { result, error } = await reply;
      if (result === undefined) throw new Error(`${method}: ${error?.message}`);
      return result;
    };

    await call('HeapProfiler.collectGarbage');

    const { usedSize = NaN, backingStorageSize = 0 } = await call('Runtime.getHeapUsage');
    bytes += usedSize + backingStorageSize;
  }

  await session.detach();
  return bytes / 2 ** 20;
}

const timeUndo = (page: Page): Promise<number> =>
  page.locator('[data-undo]').evaluate(async (button: HTMLElement) => {
    const began = performance.now();
    button.click();
    while (document.querySelector('[data-countdown]') !== null)
      await new Promise(requestAnimationFrame);
    return performance.now() - began;
  });

export const measureSkip = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    const page = await openAndApply(browser, url);
    const countdownFramesPerSecond = await loseWorker(page);
    const skipToNotReadyMs = await timeSkip(page);
    await page.locator('[data-countdown="toleration"]').first().waitFor();
    await page.locator(skipButton).waitFor();

    const skipToEvictionMs = await timeSkip(page);
    await page.locator('[data-conclusion]').waitFor();

    const afterSkipMegabytes = await readMegabytes(browser);
    await page.close();

    const other = await openAndApply(browser, url);
    await loseWorker(other);

    const countdownMegabytes = await readMegabytes(browser);
    return {
      skipToEvictionMs,
      skipToNotReadyMs,
      countdownFramesPerSecond,
      countdownUndoMs: await timeUndo(other),
      countdownMegabytes,
      afterSkipMegabytes,
    };
  });
