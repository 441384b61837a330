// Measures what a long visit costs to open, and whether it slows down the editor and Apply.
import type { Browser, Page } from '@playwright/test';
import type { Run } from '#actions/run.ts';
import { encodeLink } from '#session/links/encode-link.ts';
import { readShop, startCpuWatch, withPage } from './browser.ts';
import { clickToFrameMs } from './map.ts';
import { readMegabytes } from './skip.ts';

const firstInputMs = 70_000;
const betweenInputsMs = 500;
const typed = '# a comment, typed one key at a time';

function shopWithEntries(count: number): Run {
  const shop = readShop();
  const inputs = Array.from({ length: count }, (_, index) => {
    const line = `kubectl label namespace default visit=${index} --overwrite`;
    const command = { do: 'run', machine: 'laptop', line } as const;
    return { atMs: firstInputMs + index * betweenInputsMs, command };
  });

  return { ...shop, inputs: [...shop.inputs, ...inputs] };
}

/** After a link has opened, the spare world replays it too, which a visit would have done on the way. The page must be paused. */
async function waitUntilCalm(browser: Browser, page: Page): Promise<void> {
  const sampleMs = 2000;
  for (let tries = 0; tries < 90; tries++) {
    const cpuMs = await startCpuWatch(browser);
    await page.waitForTimeout(sampleMs);
    if ((await cpuMs()) < sampleMs / 10) return;
  }

  throw new Error('the page stays busy');
}

async function visit(browser: Browser, url: string, count: number) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  page.setDefaultTimeout(300_000);

  const momentMs = firstInputMs + count * betweenInputsMs + 30_000;
  const cpuMs = await startCpuWatch(browser);
  await page.goto(`${url}#run=${encodeLink({ run: shopWithEntries(count), momentMs })}`);
  await page.locator('[data-entry]', { hasText: `visit=${count - 1} ` }).waitFor();
  await waitUntilCalm(browser, page);

  const opened = {
    [`open${count}EntriesCpuMs`]: await cpuMs(),
    [`open${count}EntriesMegabytes`]: await readMegabytes(browser),
  };

  await page.locator('[data-editor]').click();
  await page.locator('[data-editor="monaco"]').waitFor();

  const play = page.getByRole('button', { name: 'Play', exact: true });
  if (await play.isVisible()) await play.click();
  await page.locator('[data-editor]').click();
  await page.keyboard.press('Control+End');
  await page.keyboard.press('Enter');

  const began = performance.now();
  for (const key of typed) {
    await page.keyboard.type(key);
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }

  const keyMs = (performance.now() - began) / typed.length;
  const applyMs = await clickToFrameMs(page, '[data-choice="apply"]', '[data-token]');
  await page.close();
  return {
    ...opened,
    [`keyWith${count}EntriesMs`]: keyMs,
    [`applyWith${count}EntriesMs`]: applyMs,
  };
}

export const measureActivity = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => ({
    ...(await visit(browser, url, 1)),
    ...(await visit(browser, url, 500)),
  }));
