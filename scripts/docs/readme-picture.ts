// Creates the README's animation with the built page's own export: `node scripts/run.mjs
// scripts/docs/readme-picture.ts`.
import { buildOnce, launch, serve } from '../../bench/browser.ts';

buildOnce();

const browser = await launch();
const { server, url } = await serve();
try {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  page.setDefaultTimeout(900_000);
  await page.goto(`${url}?story=apply&preset=ha`);
  await page.locator('[data-subtitle]').waitFor();
  await page.locator('[data-share]').click();
  await page.getByRole('tab', { name: 'Picture' }).click();
  await page.getByLabel('Width').selectOption({ label: '1200 px' });

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.locator('[data-save="animated"]').click(),
  ]);
  await download.saveAs('docs/screenshots/apply-story.svg');
} finally {
  await browser.close();
  server.kill();
}
