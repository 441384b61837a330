// Tests an offline classroom: a copy of the build under a subpath, its own server, a teacher's
// link, a submission, and an update.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, cpSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import sirv from 'sirv';
import { expect, Terrarium, test } from './helpers/page.ts';

test.use({ serviceWorkers: 'allow' });

const addressOf = async ({ stdout }: { stdout: NodeJS.ReadableStream }) =>
  /http\S+/.exec(String(await once(stdout, 'data')))?.[0];

async function openDialog(terrarium: Terrarium): Promise<void> {
  await terrarium.page.locator('[data-more]').click();
  await terrarium.page.getByRole('menuitem', { name: terrarium.t('panels:class.title') }).click();
}

async function saveForOffline(terrarium: Terrarium): Promise<void> {
  await openDialog(terrarium);
  await terrarium.page.locator('[data-offline] button').click();
  await expect(terrarium.page.locator('[data-offline="true"]')).toBeVisible({ timeout: 90_000 });
}

test("once saved, a teacher's link opens offline, and a handed-in file is listed", async ({
  terrarium,
}) => {
  const { page } = terrarium;
  const server = spawn('node', ['dist/serve.mjs', '--port', '0', '--host', '127.0.0.1']);
  const url = await addressOf(server);
  try {
    await page.goto(`${url}?preset=single`);
    await saveForOffline(terrarium);
  } finally {
    server.kill();
  }

  await page.goto(`${url}?lesson=declare&hide=course`);
  await expect(page.locator('[data-lesson-phase="running"]')).toBeVisible({ timeout: 60_000 });
  await expect(page.locator('[data-lessons]')).toHaveCSS('display', 'none');

  await openDialog(terrarium);
  await page.getByRole('textbox', { name: 'Name' }).fill('민지 <b>');

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    terrarium.press('panels:class.save'),
  ]);
  await page.getByRole('tab', { name: terrarium.t('panels:class.collect') }).click();
  await page
    .getByLabel(terrarium.t('panels:class.open'))
    .setInputFiles([await download.path(), 'public/icon.png']);
  await expect(page.getByRole('row', { name: '민지 <b>' })).toBeVisible();
  await expect(page.getByText(terrarium.t('panels:class.damaged', { links: 1 }))).toBeVisible();
});

test('below a blog that has its own service worker, only our own copy counts @long', async ({
  terrarium,
}) => {
  const { page } = terrarium;
  const serve = sirv('dist');
  const asked: string[] = [];
  const server = createServer((request, response) => {
    const { url = '' } = request;
    asked.push(url);
    if (url.startsWith('/terrarium/'))
      return serve(Object.assign(request, { url: url.slice('/terrarium'.length) }), response);

    const isWorker = url === '/sw.js';
    response.setHeader('content-type', isWorker ? 'text/javascript' : 'text/html');
    response.end(isWorker ? '' : "<script>navigator.serviceWorker.register('/sw.js')</script>");
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');

  const blog = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const expectUnsaved = async (controller: string) => {
    await page.goto(`${blog}terrarium/?preset=single`);
    await expect(page.locator('[data-run="live"]')).toBeAttached();
    expect(await page.evaluate(() => navigator.serviceWorker.controller?.scriptURL)).toBe(
      blog + controller,
    );
    await openDialog(terrarium);
    await expect(page.locator('[data-offline="false"] button')).toBeVisible();
  };

  try {
    await page.goto(blog);
    await page.evaluate(async () => void (await navigator.serviceWorker.ready));
    await expectUnsaved('sw.js');
    expect(asked).not.toContain('/terrarium/sw.js');

    await page.keyboard.press('Escape');
    await saveForOffline(terrarium);
    expect(
      await page.evaluate(
        async () => (await caches.match('index.html', { ignoreSearch: true }))?.ok,
      ),
    ).toBe(true);

    // A blog's service worker often deletes the caches that it doesn't know.
    await page.evaluate(async () =>
      Promise.all((await caches.keys()).map((name) => caches.delete(name))),
    );
    await expectUnsaved('terrarium/sw.js');
    await page.keyboard.press('Escape');
    await saveForOffline(terrarium);
    expect(
      await page.evaluate(
        async () => (await caches.match('index.html', { ignoreSearch: true }))?.ok,
      ),
    ).toBe(true);
  } finally {
    server.close().closeAllConnections();
  }
});

test('a download that is cut short shows its progress, and resumes by itself @long', async ({
  terrarium,
}) => {
  const { page } = terrarium;
  const serve = sirv('dist');
  const downloads: string[] = [];
  let cutOff: (() => void) | undefined;
  const server = createServer((request, response) => {
    const isDownload = request.headers.referer?.endsWith('/sw.js') === true;
    if (isDownload && downloads.push(request.url ?? '') === 50)
      cutOff = () => response.writeHead(503).end();
    else serve(request, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');

  try {
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/?preset=single`);
    await openDialog(terrarium);
    await page.locator('[data-offline] button').click();
    await expect(page.getByText(/Files saved: [1-9]\d/)).toBeVisible();
    await expect.poll(() => cutOff).toBeDefined();
    cutOff?.();

    await expect(page.locator('[data-offline="true"]')).toBeVisible({ timeout: 90_000 });
    expect(downloads.filter((url) => url === downloads[20])).toHaveLength(1);
  } finally {
    server.close().closeAllConnections();
  }
});

test('an update that is accepted in another tab loses no typed text @long', async ({
  terrarium,
}) => {
  const { page } = terrarium;
  const copy = mkdtempSync(join(tmpdir(), 'terrarium-'));
  cpSync('dist', copy, { recursive: true });

  const server = spawn('node', [join(copy, 'serve.mjs'), '--port', '0', '--host', '127.0.0.1']);
  try {
    const url = `${await addressOf(server)}?preset=single`;
    await page.goto(url);
    await saveForOffline(terrarium);
    await page.reload();
    await terrarium.panel('files');
    await terrarium.loadMonaco();
    await page.keyboard.insertText('# typed-text');

    const other = new Terrarium(await page.context().newPage(), 'desktop-en');
    await other.page.goto(url);
    // If the old service worker gets a request just as the update is accepted, Chromium keeps it until
    // it goes idle. With a debugger attached, as here, it never does.
    await expect(other.page.locator('[data-run="live"]')).toBeAttached();
    await other.page.waitForLoadState('networkidle');

    appendFileSync(join(copy, 'sw.js'), '\n// a newer build');
    await other.page.evaluate(
      async () => void (await (await navigator.serviceWorker.ready).update()),
    );
    await Promise.all([page.waitForEvent('load'), other.press('panels:offline.reload')]);
    await terrarium.panel('files');
    await expect(page.locator('[data-files]')).toContainText('typed-text');
  } finally {
    server.kill();
    rmSync(copy, { recursive: true });
  }
});

test("a teacher's link works offline, and progress can be handed in @long", async ({
  terrarium,
}) => {
  const { page } = terrarium;
  const stick = mkdtempSync(join(tmpdir(), 'stick-'));
  cpSync('dist', join(stick, 'course'), { recursive: true });
  cpSync('dist/serve.mjs', join(stick, 'serve.mjs'));

  const server = spawn('node', [join(stick, 'serve.mjs'), '--port', '0', '--host', '127.0.0.1']);
  try {
    await page.goto(`${await addressOf(server)}course/`);
    // A failed download can be retried.
    rmSync(join(stick, 'course/article.css'));
    await openDialog(terrarium);
    await page.locator('[data-offline] button').click();
    await expect(page.locator('[data-offline]')).toContainText('try again');
    await page.keyboard.press('Escape');
    cpSync('dist/article.css', join(stick, 'course/article.css'));
    await saveForOffline(terrarium);
    appendFileSync(join(stick, 'course/sw.js'), '\n// a newer build');
    await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
    await page.keyboard.press('Escape');
    await Promise.all([page.waitForEvent('load'), terrarium.press('panels:offline.reload')]);
  } finally {
    server.kill();
    rmSync(stick, { recursive: true });
  }

  // Play the lesson from start to finish after reloading with the server down.
  await page.evaluate(() => history.replaceState(null, '', '?lesson=declare'));
  await page.reload();
  await expect(page.locator('[data-lesson-phase] i:nth-child(1)[data-current="true"]')).toBeVisible(
    { timeout: 60_000 },
  );

  const card = page.locator('[data-lesson-phase]');
  await expect(async () => {
    for (const name of ['next', 'show-me', 'option']) {
      const button = card.locator(`[data-${name}]:enabled`).first();
      if (await button.isVisible()) await button.click({ timeout: 5000 });
    }

    expect(await card.getAttribute('data-lesson-phase')).toBe('finished');
  }).toPass({ timeout: 90_000 });

  await openDialog(terrarium);
  await page.getByRole('tab', { name: terrarium.t('panels:class.assign') }).click();
  await page.getByRole('combobox', { name: 'Lesson' }).selectOption('declare');
  await page.getByRole('combobox', { name: terrarium.t('panels:class.step') }).selectOption('3');
  await page.getByLabel(terrarium.t('panels:class.hide.course')).check();
  await page.goto(await page.locator('[data-share-text="class"]').inputValue());
  await expect(page.locator('[data-lesson-phase] i:nth-child(3)[data-current="true"]')).toBeVisible(
    { timeout: 60_000 },
  );
  await expect(page.locator('[data-lessons]')).toHaveCSS('display', 'none');

  await openDialog(terrarium);
  await page.getByRole('textbox', { name: 'Name' }).fill('민지 <b>');
  await page.goto(await page.locator('[data-share-text="report"]').inputValue());
  await expect(page.getByRole('row', { name: /민지 <b> Done/ })).toBeVisible();

  // The lesson hides the editor, so open it on a plain cluster.
  await page.goto(new URL('?preset=single', page.url()).href);
  await terrarium.loadMonaco();
});
