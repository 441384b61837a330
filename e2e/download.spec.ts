// What a first visit downloads, and what happens if the worker's second download fails (decision 5).
import { EventEmitter, once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test } from './helpers/page.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const deferredCode = /deferred-modules-/;
/** Everything that the first command waits for. */
const maxGzippedScriptBytes = 1_420_000;
/** The lessons and tasks are about half of it. */
const maxGzippedIdleBytes = 820_000;

/** Runs in the page. */
function saveData(): void {
  Object.defineProperty(navigator, 'connection', { value: { saveData: true } });
}

test('what loads when idle has a limit', async ({ terrarium, page }) => {
  await terrarium.open();
  await page.waitForFunction(() => performance.getEntriesByName('prefetch-end').length > 0);

  const paths = await page.evaluate(() => {
    const fromMs = performance.getEntriesByName('prefetch-start')[0]?.startTime ?? 0;
    return performance
      .getEntriesByType('resource')
      .filter(({ name, startTime }) => startTime >= fromMs && /\.(js|css|json)$/.test(name))
      .map(({ name }) => new URL(name).pathname);
  });
  const bytes = paths.reduce((sum, path) => sum + gzipSync(readFileSync(`dist${path}`)).length, 0);
  expect(bytes).toBeLessThan(maxGzippedIdleBytes);
});

test('nothing loads when idle in an embed, or if the browser saves data @long', async ({
  terrarium,
  page,
}) => {
  await page.clock.install();
  for (const address of ['?embed=v1&start=now', '']) {
    if (address === '') await page.addInitScript(saveData);

    const urls: string[] = [];
    page.on('request', (request) => urls.push(request.url()));
    await terrarium.open(address);
    await terrarium.up([]);
    await page.clock.runFor(8000);
    expect(urls.filter((url) => /own-faults|Annotator/.test(url))).toEqual([]);
  }
});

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
  await page.addInitScript(saveData);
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

test('on a slow network, input is acknowledged at once, and finds the open file', async ({
  terrarium,
  page,
  context,
}) => {
  const hold = async (url: RegExp) => {
    const gate = new EventEmitter();
    const opened = once(gate, 'open');
    await context.route(url, (route) => opened.then(() => route.continue()));
    return () => gate.emit('open');
  };

  const releaseWorker = await hold(/worker\.main-/);
  const releaseDeferredCode = await hold(deferredCode);
  const banner = page.locator('[data-progress]');
  await page.goto('/', { waitUntil: 'commit' });
  await terrarium.type('ls | grep yaml; kubectl apply -f ./hello.yaml');
  await expect(terrarium.terminal).toContainText('ls | grep yaml');
  await expect(banner).toContainText('The cluster is starting');

  releaseWorker();
  await terrarium.up([]);
  await expect(banner).toContainText('The cluster is starting');

  releaseDeferredCode();
  await expect(terrarium.terminal).toContainText('deployment.apps/hello created');
  await expect(banner).toHaveCount(0);

  await terrarium.type('rm hello.yaml; echo removed-$?');
  await expect(terrarium.terminal).toContainText('removed-0');
  await terrarium.type('cat hello.yaml');
  await expect(terrarium.terminal).toContainText('No such file');
});
