// Measures Undo and one command in the built page with the first-visit shop, both early in the run
// and after skipping to minute 30.
import type { Browser, Page } from '@playwright/test';
import { encodeLink } from '#session/links/encode-link.ts';
import { readShop, startCpuWatch, withPage } from './browser.ts';

/** The time between a user's last input and their Undo. */
const thinkingMs = 30_000;

export const measureUndoInPage = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    const early = await timeUndo(browser, url, 60_000);
    const late = await timeUndo(browser, url, 1_800_000);
    return {
      undoEarlyMs: early.wallMs,
      undoEarlyCpuMs: early.cpuMs,
      undoAtMinute30Ms: late.wallMs,
      undoAtMinute30CpuMs: late.cpuMs,
    };
  });

async function timeUndo(browser: Browser, url: string, momentMs: number) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  page.setDefaultTimeout(300_000);
  await page.goto(`${url}#run=${encodeLink({ run: readShop(), momentMs })}`);
  await page.locator('[data-run="live"]').waitFor({ state: 'attached' });

  const play = page.getByRole('button', { name: 'Play', exact: true });
  if (await play.isVisible()) await play.click();
  if (!(await page.locator('#terminal-line').isVisible()))
    await page.getByRole('button', { name: 'Terminal', exact: true }).click();
  await type(page, 'kubectl get namespaces', 'kube-public');
  await page.waitForTimeout(thinkingMs);

  const cpuMs = await startCpuWatch(browser);
  const began = performance.now();
  await page.locator('[data-undo]').click();
  await type(page, 'kubectl get nodes', 'control-plane');

  const took = { wallMs: performance.now() - began, cpuMs: await cpuMs() };
  await page.close();
  return took;
}

export async function type(page: Page, text: string, answer: string): Promise<void> {
  const line = page.locator('#terminal-line');
  await line.fill(text);
  await line.press('Enter');
  await page.getByRole('log').getByText(answer).first().waitFor();
}
