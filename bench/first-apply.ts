// Measures a fresh visit's first Apply, which also switches to a cluster without the demo.
import type { BrowserContextOptions } from '@playwright/test';
import { withPage } from './browser.ts';
import { clickToFrameMs } from './map.ts';
import { readMegabytes } from './skip.ts';

const desktop = { viewport: { width: 1440, height: 900 } };
const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const apply = '[data-choice="apply"]:visible >> nth=0';
const readingMs = 3000;

export const measureFirstApply = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    const visit = async (
      screen: BrowserContextOptions,
      isImmediate: boolean,
      measure: 'token' | 'memory',
    ) => {
      const page = await browser.newPage({ ...screen, locale: 'en-US' });
      await page.goto(url);
      if (!isImmediate) {
        await page.locator('[data-run="live"]').waitFor({ state: 'attached' });
        await page.waitForTimeout(readingMs);
      }

      const result = await (measure === 'token'
        ? clickToFrameMs(page, apply, '[data-token]')
        : readMegabytes(browser));
      await page.close();
      return result;
    };

    return {
      firstApplyMs: await visit(desktop, false, 'token'),
      firstApplyOnPhoneMs: await visit(phone, false, 'token'),
      immediateApplyMs: await visit(desktop, true, 'token'),
      // A phone has no spare worlds, so the standby is its only other one.
      firstScreenMegabytes: await visit(phone, false, 'memory'),
    };
  });
