// The files of a scripted figure, the time to export them, and what a post with ten posters loads.
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { pointAt, withPage } from './browser.ts';

const gzippedKilobytes = (bytes: Buffer): number => gzipSync(bytes).length / 1000;

const ready = '[data-figure-ready="true"]';

/** Share's answers to an author who has powered a master off. They include Playwright's own delays. */
export const measureShare = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    const page = await browser.newPage({ locale: 'en-US' });
    page.setDefaultTimeout(300_000);
    await page.goto(url);
    await page.waitForSelector('[data-run="live"]');
    await page.click('[data-power="m1-k8s"]');
    await page.waitForTimeout(8000);

    const time = async (button: string, result: string) => {
      const startMs = performance.now();
      await page.dispatchEvent(button, button.includes('-tab') ? 'mousedown' : 'click');
      await page.waitForFunction((wanted) => document.querySelector(wanted) !== null, result);
      return performance.now() - startMs;
    };

    await pointAt(page, '[data-share]');
    return {
      shareDraftMs: await time('[data-share]', ready),
      shareCutMs: await time('[data-stop] input:checked', `${ready} [data-cut="true"]`),
      shareLinkMs: await time('[data-share-tab="link"]', '[data-copy="link"]'),
    };
  });

/** The example `worker-down` plays for about 20 seconds. */
export const measureFigures = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    const page = await browser.newPage({ locale: 'en-US' });
    page.setDefaultTimeout(300_000);
    await page.goto(`${url}?preset=default`);
    await page.click('[data-share]');
    await page.waitForSelector(ready);
    await page.selectOption('[data-figure-example]', 'worker-down');
    await page.waitForSelector(ready);

    const save = async (format: string) => {
      await page.selectOption('[data-figure-form]', format);

      const saved = page.waitForEvent('download');
      await page.click(`[data-save="${format}"]`);

      const startMs = performance.now();
      const download = await saved;
      return { bytes: readFileSync(await download.path()), ms: performance.now() - startMs };
    };

    const [gif, svg] = [await save('gif'), await save('animated')];
    const html = await save('html');
    const reader = await browser.newPage();
    await reader.setContent(String(html.bytes));
    await reader.click('#next');

    const script = await (await page.request.get(`${url}embed.js`)).body();

    return {
      figureGifKilobytes: gif.bytes.length / 1000,
      figureSvgKilobytes: gzippedKilobytes(svg.bytes),
      figureHtmlKilobytes: gzippedKilobytes(html.bytes),
      figureHtmlWorkers: reader.workers().length,
      figureHtmlExportMs: html.ms,
      figureExportMs: Math.max(gif.ms, svg.ms),
      figureScriptKilobytes: gzippedKilobytes(script),
      figureTenPostersKilobytes: gzippedKilobytes(script) + 10 * gzippedKilobytes(svg.bytes),
    };
  });
