// Records the README's animation from the built page: Apply, a rollout, and then two masters fail.
// `node scripts/run.mjs scripts/docs/readme-picture.ts`, on a machine that isn't busy.
import { writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { encodeGif, type Still } from '#ui/pictures/image/gif.ts';
import { buildOnce, launch, serve } from '../../bench/browser.ts';

const viewport = { width: 1280, height: 720 };
const frameMs = 100;

interface Shot {
  /** A PNG file, in base64. */
  readonly data: string;
  readonly atMs: number;
}

async function play(page: Page): Promise<void> {
  await page.waitForTimeout(2500);
  await page.locator('[data-choice="apply"]').click();
  await page.mouse.move(0, 0);
  await page.locator('[data-conclusion]').waitFor();
  await page.waitForTimeout(1500);

  await page.locator('[data-workload="default/hello"]').click();
  await page.mouse.move(0, 0);
  await page.waitForTimeout(1500);
  await page.locator('[data-row-action="new-version"]').click();
  await page.locator('[data-row-question] input').fill('nginx:1.28');
  await page.waitForTimeout(1000);
  await page.keyboard.press('Enter');
  await page.mouse.move(0, 0);
  await page.locator('[data-pod][data-old="true"]').first().waitFor();
  await page.locator('[data-conclusion]').waitFor();
  await page.waitForTimeout(1000);

  for (const shownMs of [7000, 5000]) {
    await page.locator('[data-choice="master"]').click();
    await page.mouse.move(0, 0);
    await page.waitForTimeout(shownMs);
  }
}

async function record(page: Page): Promise<readonly Shot[]> {
  const shots: Shot[] = [];
  const devtools = await page.context().newCDPSession(page);
  devtools.on('Page.screencastFrame', async ({ data, metadata, sessionId }) => {
    const atMs = 1000 * (metadata.timestamp ?? 0);
    if (atMs - (shots.at(-1)?.atMs ?? 0) >= frameMs) shots.push({ data, atMs });
    // The last frame may arrive after the page has closed.
    await devtools.send('Page.screencastFrameAck', { sessionId }).catch(() => undefined);
  });

  await devtools.send('Page.startScreencast', { format: 'png' });
  await play(page);
  await devtools.send('Page.stopScreencast');
  return shots;
}

/** Node can't decode a PNG, so a blank page does. */
async function* decode(page: Page, shots: readonly Shot[]): AsyncIterable<Still> {
  for (const [index, { data, atMs }] of shots.entries()) {
    const url = await page.evaluate(async (png) => {
      const image = await createImageBitmap(
        await (await fetch(`data:image/png;base64,${png}`)).blob(),
      );
      const paint = new OffscreenCanvas(image.width, image.height).getContext('2d');
      paint?.drawImage(image, 0, 0);

      const reader = new FileReader();
      reader.readAsDataURL(
        new Blob([paint?.getImageData(0, 0, image.width, image.height).data ?? '']),
      );
      await new Promise((resolve) => reader.addEventListener('load', resolve));
      return reader.result as string;
    }, data);

    const bytes = new Uint8Array(Buffer.from(url.slice(url.indexOf(',') + 1), 'base64'));
    const durationMs = (shots[index + 1]?.atMs ?? atMs + 2000) - atMs;
    yield { pixels: new Uint32Array(bytes.buffer), durationMs };
  }
}

buildOnce();

const browser = await launch();
const { server, url } = await serve();
try {
  const page = await browser.newPage({ viewport, locale: 'en-US' });
  await page.goto(url);
  await page.locator('[data-run="live"]').waitFor({ state: 'attached' });

  const shots = await record(page);
  await page.goto('about:blank');

  const gif = await encodeGif(viewport.width, viewport.height, decode(page, shots));
  writeFileSync('docs/screenshots/live-map.gif', gif);
} finally {
  await browser.close();
  server.kill();
}
