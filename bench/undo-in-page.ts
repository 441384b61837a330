// Undo and one command in the built page, with the shop of the first visit: early in the run, and
// after a skip to minute 30.
import { readFileSync } from 'node:fs';
import type { Browser, Page } from '@playwright/test';
import { encodeLink } from '#session/encode-link.ts';
import type { Opening } from '#session/opening.ts';
import { buildOnce, launch, serve } from './browser.ts';

/** The time between a person's last input and their Undo. */
const thinkingMs = 30_000;

export async function measureUndoInPage(): Promise<Record<string, number>> {
  buildOnce();
  const browser = await launch();
  const { server, url } = await serve();
  try {
    const undoEarlyMs = await timeUndo(browser, url, 60_000);
    const undoAtMinute30Ms = await timeUndo(browser, url, 1_800_000);
    return { undoEarlyMs, undoAtMinute30Ms };
  } finally {
    await browser.close();
    server.kill();
  }
}

async function timeUndo(browser: Browser, url: string, momentMs: number): Promise<number> {
  const { run } = JSON.parse(
    readFileSync('src/ui/generated/openings/shop.json', 'utf8'),
  ) as Opening;
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  page.setDefaultTimeout(300_000);
  await page.goto(`${url}#run=${encodeLink({ run, momentMs })}`);
  await page.locator('[data-run="live"]').waitFor({ state: 'attached' });
  const play = page.getByRole('button', { name: 'Play', exact: true });
  if (await play.isVisible()) await play.click();
  if (!(await page.locator('#terminal-line').isVisible()))
    await page.getByRole('button', { name: 'Terminal', exact: true }).click();
  await type(page, 'kubectl get namespaces', 'kube-public');
  await page.waitForTimeout(thinkingMs);
  const began = performance.now();
  await page.locator('[data-undo]').click();
  await type(page, 'kubectl get nodes', 'control-plane');
  const tookMs = performance.now() - began;
  await page.close();
  return tookMs;
}

async function type(page: Page, text: string, answer: string): Promise<void> {
  const line = page.locator('#terminal-line');
  await line.fill(text);
  await line.press('Enter');
  await page.getByRole('log').getByText(answer).first().waitFor();
}
