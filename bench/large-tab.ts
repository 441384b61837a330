// Benchmarks 1,000 nodes in Chromium: startup, a rollout, and then drawing while the cluster runs.
import { execFileSync } from 'node:child_process';
import type { Browser, Page } from '@playwright/test';
import { withPage } from './browser.ts';
import { watchFrames } from './map.ts';
import { rolledOut, thenWait } from './page.ts';
import { podsPerNode } from './size.ts';

const nodes = 1000;
/** It only stops a page that hangs. 30,000 pods take minutes. */
const limitMs = 15 * 60_000;

export const measureLargeTab = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
    page.setDefaultTimeout(limitMs);
    page.on('pageerror', ({ message }) => void page.close({ reason: message }));

    const began = performance.now();
    await page.goto(`${url}?nodes=${nodes}`);
    await page.locator('[data-run="live"]').waitFor({ state: 'attached' });

    const tab1000NodesUsableMs = performance.now() - began;
    await page.locator(`[data-thing="machine:w${nodes}-k8s"][data-state="ready"]`).waitFor();

    const up = {
      tab1000NodesUsableMs,
      tab1000NodesUpMs: performance.now() - began,
      tab1000NodesUpCpuMs: (await tabUsage(browser)).cpuMs,
    };
    const pods = nodes * podsPerNode;
    if (pods > 0) await rollOut(page, pods);

    const frames = await watchFrames(page, 5000);
    return {
      ...up,
      tab1000NodesFramesPerSecond: frames.perSecond,
      tab1000NodesPods: pods,
      tab1000NodesMegabytes: (await tabUsage(browser)).megabytes,
    };
  });

async function rollOut(page: Page, pods: number): Promise<void> {
  await page.locator('[data-tab="terminal"]').click();

  const line = page.locator('#terminal-line');
  await line.fill(
    `kubectl create deployment web --image=nginx:1.27 --replicas=${pods} ${thenWait}`,
  );
  await line.press('Enter');
  await rolledOut(page).waitFor();
}

/** CPU time and resident memory of the tab's process, which includes the worker. */
async function tabUsage(
  browser: Browser,
): Promise<{ readonly cpuMs: number; readonly megabytes: number }> {
  const { processInfo } = await (
    await browser.newBrowserCDPSession()
  ).send('SystemInfo.getProcessInfo');
  const [tab] = processInfo
    .filter(({ type }) => type === 'renderer')
    .sort((a, b) => b.cpuTime - a.cpuTime);
  if (tab === undefined) throw new Error('the browser has no tab');
  return {
    cpuMs: tab.cpuTime * 1000,
    megabytes: Number(execFileSync('ps', ['-o', 'rss=', '-p', String(tab.id)])) / 1024,
  };
}
