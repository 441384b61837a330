// Tests that a part of the page that fails to load or crashes shows an error and can be retried.
// The rest of the page keeps working.
import { expect, test } from './helpers/page.ts';

test('a missing chunk of a tool or a dialog is named, and comes with the next try', async ({
  page,
  terrarium,
}) => {
  const chunks = /\/(TerminalPanel|HelpDialog)-[\w-]+\.js$/;
  const notLoaded = (name: string) =>
    terrarium.t('failure.notLoaded', { part: terrarium.t(`failure.parts.${name}`) });
  await page.route(chunks, (route) => route.abort());
  await terrarium.open();
  await terrarium.up(['m-k8s']);

  await page.keyboard.press('Shift+Slash');

  const dialog = page.locator('[data-failed="dialog"]');
  await expect(dialog).toContainText(notLoaded('dialog'));
  await expect(terrarium.machine('m-k8s')).toBeVisible();
  await dialog.getByRole('button', { name: terrarium.t('failure.close') }).click();
  await expect(dialog).toHaveCount(0);

  await terrarium.panel('terminal');

  const terminal = page.locator('[data-failed="terminal"]');
  await expect(terminal).toContainText(notLoaded('terminal'));

  await page.unroute(chunks);

  const reloaded = page.waitForEvent('load');
  await terminal.getByRole('button', { name: terrarium.t('failure.reload') }).click();
  await reloaded;
  await terrarium.up(['m-k8s']);
  await terrarium.panel('terminal');
  await expect(page.locator('#terminal-line')).toBeVisible();
});

test('after a new deployment, the page says so, and a reload keeps the work @long', async ({
  page,
  terrarium,
}) => {
  await terrarium.open();
  await terrarium.type('kubectl create namespace mine');
  await expect(terrarium.terminal).toContainText('mine created');

  await page.route(/\/assets\/(HelpDialog|manifest-items)-/, (route) =>
    route.fulfill({ status: 404 }),
  );
  await page.route('/', (route) =>
    route.fulfill({ body: '<script type="module" src="./assets/newer.js"></script>' }),
  );
  await page.locator('[data-file-menu]').hover();
  await expect(page.locator('[data-update]')).toContainText('was updated');
  expect(terrarium.errors.splice(0)).toEqual([expect.stringContaining('manifest-items')]);

  await terrarium.menu(terrarium.t('page:top.help'));
  await expect(page.locator('[data-failed="dialog"]')).toContainText('was updated');

  await page.unrouteAll();
  await Promise.all([page.waitForEvent('load'), terrarium.press('failure.reload')]);
  await terrarium.panel('terminal');
  await expect(terrarium.terminal).toContainText('mine created');
});

test('a tool that crashes shows the error, and starts again without a reload @long', async ({
  page,
  terrarium,
}) => {
  const crashing = `export function EtcdPanel() {
    if (!globalThis.isFixed) throw new Error('planted');
    return 'mended';
  }`;
  await page.route(/\/EtcdPanel-[\w-]+\.js$/, (route) =>
    route.fulfill({ contentType: 'text/javascript', body: crashing }),
  );
  await terrarium.open();
  await terrarium.up(['m-k8s']);
  await terrarium.panel('etcd');

  const failure = page.locator('[data-failed="etcd"]');
  await expect(failure).toContainText(terrarium.t('failure.crashed', { part: 'etcd' }));
  await expect(failure).toContainText('planted');

  await page.evaluate(() => Object.assign(globalThis, { isFixed: true }));
  await failure.getByRole('button', { name: terrarium.t('failure.retry') }).click();
  await expect(page.locator('[data-tab-body="etcd"]')).toContainText('mended');
});

test('a missing chunk is reported when a button needs it, and when the start does @long', async ({
  page,
  terrarium,
}) => {
  await page.route(/\/(lesson-player|open-address)-[\w-]+\.js$/, (route) => route.abort());
  await terrarium.open();
  await terrarium.up(['m-k8s']);
  await page.locator('[data-lessons]').click();
  await expect(page.getByText(terrarium.t('failure.actionNotLoaded'))).toBeVisible();

  await terrarium.open('?story=apply');
  await expect(page.locator('[data-failed="page"]')).toBeVisible();
  // Both errors are also logged to the console. Remove them, because the fixture expects no errors.
  expect(terrarium.errors.splice(0)).toEqual([
    expect.stringContaining('lesson-player'),
    expect.stringContaining('open-address'),
  ]);
});

test('a JavaScript error in a program is called our bug, with a link to reproduce it', async ({
  terrarium,
  page,
}) => {
  await terrarium.open('?preset=default');
  await terrarium.up();
  await page.workers()[0]?.evaluate(() => {
    const { stringify } = JSON;
    JSON.stringify = (value, ...rest: never[]) => {
      if (value?.metadata?.name === 'trap') throw new TypeError('injected');
      return stringify(value, ...rest);
    };
  });
  await terrarium.type(
    'kubectl create configmap trap --dry-run=client -o yaml | kubectl apply -f -',
  );

  const health = page.locator('[data-health]').first();
  await expect(health).toContainText('a bug in Terrarium');
  await health.click();
  await expect(page.locator('[data-rule="terrarium-bug"]')).toContainText('TypeError: injected');
  await page.locator('[data-share-bug]').click();
  await expect(page.locator('[data-share-text="link"]')).toHaveValue(/#run=/);
});
