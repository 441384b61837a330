// What a first visit downloads, and what happens if the worker's second download fails (decision 5).
import { statSync } from 'node:fs';
import { expect, test } from './page.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const deferredCode = /deferred-modules-/;
/** It was 1,333 kB before the live map, which was allowed another 50, and the timeline with Details 40. */
const maxGzippedScriptBytes = 1_420_000;

test('with a core to spare, the worker gets its run before the first picture', async ({
  terrarium,
  page,
}) => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, 'hardwareConcurrency', { value: 4 });

    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (message: { control?: { control: string } }) {
      if (message.control?.control === 'start') performance.mark('run-sent');
      post.call(this, message);
    };
  });

  await terrarium.open();
  await terrarium.up(['w1-k8s']);

  const marks = await page.evaluate(() => performance.getEntriesByType('mark').map((m) => m.name));
  expect(marks.slice(0, 2)).toEqual(['run-sent', 'first-node']);
});

test('the first answer needs no deferred code, and a retry loses nothing', async ({
  terrarium,
  context,
}) => {
  const { page } = terrarium;
  const scripts = new Set<string>();
  let isOffline = true;
  await context.route(/\/assets\/.*\.js/, (route) => {
    const { pathname } = new URL(route.request().url());
    if (isOffline && deferredCode.test(pathname)) return route.abort();
    scripts.add(pathname);
    return route.continue();
  });

  const line = page.locator('#terminal-line');
  const printed = (text: string) => page.getByRole('log').getByText(text);

  await terrarium.open();
  await terrarium.panel('terminal');
  await line.fill('kubectl get nodes');
  await line.press('Enter');
  await expect(printed('control-plane').first()).toBeVisible();

  const bytes = [...scripts].reduce((sum, path) => sum + statSync(`dist${path}.gz`).size, 0);
  expect(bytes).toBeLessThan(maxGzippedScriptBytes);

  const notice = page.locator('[data-kept="download"]');
  await expect(notice).toBeVisible();

  // A command also retries the download.
  const failedAgain = context.waitForEvent('requestfailed', (each) =>
    deferredCode.test(each.url()),
  );
  await line.fill('kubectl create configmap typed-offline | grep created');
  await line.press('Enter');
  await failedAgain;
  isOffline = false;
  await notice.getByRole('button').click();
  await expect(printed('configmap/typed-offline created')).toHaveCount(1);
  await expect(printed('control-plane').first()).toBeAttached();
  await expect(notice).toBeHidden();
});
