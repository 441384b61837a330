// Measures Undo and a reload in the built page, each until a command is answered: early in a first
// visit, and after the user has read for a while.
import type { Browser, Page } from '@playwright/test';
import { readSavedMs } from '../e2e/helpers/saved-work.ts';
import { withPage } from './browser.ts';
import { type } from './undo-in-page.ts';

/** Real time for the spare worlds to catch up, since the reading is played at high speed. */
const catchUpMs = 30_000;

async function setSpeed(page: Page, speed: number, key: string): Promise<void> {
  await page.locator('#terminal-line').blur();
  while ((await page.locator('[data-run]').getAttribute('data-speed')) !== String(speed)) {
    await page.keyboard.press(key);
    await page.waitForTimeout(300);
  }
}

async function applyAndRead(browser: Browser, url: string, minutes: number): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  page.setDefaultTimeout(300_000);
  await page.goto(url);
  await page.locator('[data-tab="terminal"]').click();
  await type(page, 'kubectl apply -f hello.yaml', 'hello created');
  await page.waitForTimeout(5000);
  if (minutes === 0) return page;

  const untilMs = (await readSavedMs(page)) + minutes * 60_000;
  await setSpeed(page, 50, 'BracketRight');
  while ((await readSavedMs(page)) < untilMs) await page.waitForTimeout(1000);
  await setSpeed(page, 1, 'BracketLeft');
  return page;
}

async function timeUntilAnswer(page: Page, act: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await act();
  await type(page, 'kubectl get nodes', 'control-plane');

  const tookMs = performance.now() - began;
  await page.close();
  return tookMs;
}

export const measureAfterReading = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    // A command between two Undos would be the next thing to undo, so they're timed together.
    const undo = async (minutes: number, clickCount: number) => {
      const page = await applyAndRead(browser, url, minutes);
      await page.waitForTimeout(catchUpMs);
      await type(page, 'kubectl scale deployment hello --replicas=1', 'hello scaled');
      if (minutes === 0) await page.waitForTimeout(catchUpMs);
      return timeUntilAnswer(page, () => page.locator('[data-undo]').click({ clickCount }));
    };

    const reload = async (minutes: number) => {
      const page = await applyAndRead(browser, url, minutes);
      return timeUntilAnswer(page, () => page.reload());
    };

    return {
      earlyUndoMs: await undo(0, 1),
      undoAfterReadingMs: await undo(10, 1),
      twoUndosAfterReadingMs: await undo(10, 2),
      earlyReloadMs: await reload(0),
      reloadAfterReadingMs: await reload(20),
    };
  });

/** From a click until Activity has this many entries. */
const timeUntilEntries = (page: Page, button: string, count: number): Promise<number> =>
  page.locator(button).evaluate(async (element: HTMLElement, wanted) => {
    const began = performance.now();
    element.click();
    while (document.querySelectorAll('[data-entry]').length !== wanted)
      await new Promise(requestAnimationFrame);
    return performance.now() - began;
  }, count);

export const measureRedo = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    const page = await applyAndRead(browser, url, 19);
    await page.locator('[data-tab="activity"]').click();
    await page.waitForTimeout(5000);

    return {
      redoItsUndoMs: await timeUntilEntries(page, '[data-undo]', 0),
      redoMs: await timeUntilEntries(page, '[data-redo]:enabled', 1),
    };
  });
