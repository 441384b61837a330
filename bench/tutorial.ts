// What a tutorial's reader downloads before touching anything, and how long the first click takes.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import type { Browser } from '@playwright/test';
import { withPage } from './browser.ts';
import { visit } from './start.ts';

/** Both pages run `kubectl get nodes` with empty caches. */
export const measureTutorial = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    const post = createServer((_, response) =>
      response.setHeader('content-type', 'text/html').end(
        `<!doctype html><html lang="en"><article><pre>kubectl get nodes</pre></article>
         <script src="${url}embed.js" data-run-blocks="article" defer></script>`,
      ),
    );
    await once(post.listen(0, '127.0.0.1'), 'listening');
    try {
      const figures = await read(
        browser,
        `http://localhost:${(post.address() as AddressInfo).port}/`,
      );
      const { firstCommandAnsweredMs = NaN } = await visit(browser, url);
      return { ...figures, tutorialMainPageAnswerMs: firstCommandAnsweredMs };
    } finally {
      post.close().closeAllConnections();
    }
  });

async function read(browser: Browser, url: string): Promise<Record<string, number>> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  const scripts: Promise<Buffer>[] = [];
  page.on('response', (response) => {
    if (/\.m?js$/.test(response.url())) scripts.push(response.body());
  });
  await page.goto(url);
  await page.waitForTimeout(2000);
  page.removeAllListeners('response');

  const bytes = (await Promise.all(scripts)).reduce((sum, body) => sum + gzipSync(body).length, 0);

  // A scripted click has no hover before it, like a tap, so the cluster gets no head start.
  const times = await page.locator('[data-run-block]').evaluate(async (button: HTMLElement) => {
    const root = button.getRootNode() as ShadowRoot;
    const began = performance.now();
    const paintedMs = async (selector: string) => {
      while (!root.querySelector(selector)?.textContent) await new Promise(requestAnimationFrame);
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      return performance.now() - began;
    };

    button.click();
    return {
      tutorialClickMs: await paintedMs('[role=status]'),
      tutorialFirstOutputMs: await paintedMs('[data-exit-code="0"]'),
    };
  });
  await page.close();
  return { tutorialScriptKilobytes: bytes / 1000, ...times };
}
