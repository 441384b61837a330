// Measures the upload of a folder with as many files as the page accepts.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withPage } from './browser.ts';

export function measureUpload(): Promise<Record<string, number>> {
  const folder = mkdtempSync(join(tmpdir(), 'terrarium-upload-'));
  for (let at = 0; at < 1000; at++) {
    const part = join(folder, `part-${at % 50}`);
    const text = `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a${at}\n${'# text\n'.repeat(200)}`;
    mkdirSync(part, { recursive: true });
    writeFileSync(join(part, `${at}.yaml`), text);
  }

  return withPage(async (browser, url) => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
    page.setDefaultTimeout(120_000);
    await page.goto(url);
    await page.locator('[data-run="live"]').waitFor();

    const began = performance.now();
    await page.locator('[data-open-folder]').setInputFiles(folder);
    await page.locator('[data-apply-all]').waitFor();
    return { uploadMs: performance.now() - began };
  }).finally(() => rmSync(folder, { recursive: true }));
}
