// Tests the build in the system's Firefox and WebKitGTK. Playwright needs its own patched builds of
// both, so this file uses W3C WebDriver.
import { spawn, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect as baseExpect, test } from '@playwright/test';
import { deepOutput, deepScript } from '#test/testing/deep-input.ts';
import { labelIn } from './helpers/page.ts';
import { hashInBrowser, hashInNode, historyOf } from './helpers/history-hash.ts';

const expect = baseExpect.configure({ timeout: 90_000 });
const port = Number(process.env['E2E_PORT'] ?? 4199) + 1000;
/** A nonexistent proxy stops Firefox's background requests from leaving this machine. */
const prefs = {
  'network.proxy.type': 1,
  'network.proxy.socks': '127.0.0.1',
  'network.proxy.socks_port': 9,
  'network.proxy.failover_direct': false,
  'network.proxy.allow_bypass': false,
  // Headless Firefox reports no mouse, and would get the phone's editor.
  'ui.primaryPointerCapabilities': 6,
};
const engines = {
  firefox: {
    needs: ['firefox', 'geckodriver'],
    driver: 'geckodriver',
    options: { 'moz:firefoxOptions': { args: ['-headless'], prefs } },
  },
  webkit: {
    needs: ['WebKitWebDriver', 'xvfb-run'],
    driver: 'xvfb-run -a -s "-screen 0 1440x1000x24" WebKitWebDriver',
    options: {},
  },
};
let url = '';
let driverPid: number | undefined;

async function call<T>(path: string, body?: object): Promise<T> {
  const response = await fetch(
    url + path,
    body === undefined
      ? {}
      : {
          method: 'POST',
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify(body),
        },
  );
  const { value } = await response.json();
  if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`);
  return value;
}

const evaluate = (expression: string) =>
  call('/execute/sync', { script: `return ${expression}`, args: [] });
const eventually = (expression: string) => expect.poll(() => evaluate(expression), expression);
const find = async (value: string) =>
  `/element/${Object.values(await call<object>('/element', { using: 'css selector', value }))[0]}`;

/** Runs in the page. Whether the element stays in place for a moment, with nothing on top of it. */
async function isClickable(element: Element): Promise<boolean> {
  element.scrollIntoView({ block: 'nearest' });

  const before = element.getBoundingClientRect();
  await new Promise((resolve) => setTimeout(() => requestAnimationFrame(resolve), 200));

  const { x, y, width, height } = element.getBoundingClientRect();
  const top = document.elementFromPoint(x + width / 2, y + height / 2);
  return x === before.x && y === before.y && element.contains(top);
}

/** Unlike Playwright, WebDriver clicks at once, and misses a button whose dialog is still opening. */
async function clickWhenReady(using: string, value: string): Promise<void> {
  let element = {};
  await expect(async () => {
    element = await call<object>('/element', { using, value });

    const script = `return (${isClickable})(arguments[0])`;
    expect(await call('/execute/sync', { script, args: [element] }), value).toBe(true);
  }).toPass({ timeout: 90_000 });
  await call(`/element/${Object.values(element)[0]}/click`, {});
}

const click = (selector: string) => clickWhenReady('css selector', selector);
const press = (label: string) =>
  clickWhenReady('xpath', `//*[self::button or @role="menuitem"][normalize-space()="${label}"]`);
const textOf = (selector: string) =>
  eventually(`document.querySelector('${selector}')?.innerText ?? ''`);

/** Waits for the cluster, and opens the terminal if it is closed. */
async function openTerminal(): Promise<void> {
  // A page from the back/forward cache is inert until it has reloaded, which can interrupt a script.
  const isReady = `document.querySelector('body:not([inert]) [data-run="live"]') !== null`;
  await expect.poll(() => evaluate(isReady).catch(() => false)).toBe(true);

  const isOpen = await evaluate(
    `[...document.querySelectorAll('[aria-pressed="true"]')].some((each) => each.innerText.trim() === 'Terminal')`,
  );
  if (!isOpen) await press('Terminal');
}

async function createConfigMap(name: string): Promise<void> {
  await openTerminal();
  await call(`${await find('#terminal-line')}/value`, { text: `kubectl create cm ${name}\uE007` });
  await textOf('[data-terminal]').toContain(`configmap/${name} created`);
}

async function expectConfigMap(name: string): Promise<void> {
  await openTerminal();
  await textOf('[data-terminal]').toContain(`configmap/${name} created`);
}

/** Opens `address` as a returning visitor, whose requests go through the service worker. */
async function returnTo(address: string): Promise<void> {
  await call('/url', { url: new URL('?preset=single', address).href });
  await click('[data-more]');
  await press(labelIn('en', 'panels:class.title'));
  await click('[data-offline] button');
  await find('[data-offline="true"]');
  await eventually('navigator.serviceWorker.controller !== null').toBe(true);
  await call('/url', { url: address });
}

test.beforeEach(async () => {
  url = `http://127.0.0.1:${port}`;

  const { needs, driver, options } = engines[test.info().project.name as keyof typeof engines];
  for (const program of needs)
    expect(spawnSync('which', [program]).status, `${program} must be installed`).toBe(0);
  driverPid = spawn(`${driver} --port=${port}`, {
    shell: true,
    detached: true,
    stdio: 'ignore',
  }).pid;
  await expect(() => call('/status')).toPass();

  const capabilities = {
    alwaysMatch: { ...options, timeouts: { script: 280_000, implicit: 90_000 } },
  };
  url += `/session/${(await call<{ sessionId: string }>('/session', { capabilities })).sessionId}`;
  await call('/window/rect', { width: 1440, height: 940 });
});
test.afterEach(async () => {
  if (driverPid === undefined) return;
  try {
    writeFileSync(test.info().outputPath('last.png'), await call<string>('/screenshot'), 'base64');
    await fetch(url, { method: 'DELETE' });
  } finally {
    process.kill(-driverPid);
    driverPid = undefined;
  }
});

test('a ten-minute run has the same hash in Node and in this engine', async ({ baseURL }) => {
  const history = historyOf('ha');
  await call('/url', { url: `${baseURL}/?embed=v1&start=tap` });
  expect(await evaluate(`(${hashInBrowser})(${JSON.stringify(history)})`)).toBe(
    hashInNode(history),
  );
});

test('the terminal answers', async ({ baseURL }) => {
  await call('/url', { url: `${baseURL}/?embed=v1&controls=terminal` });
  await call(`${await find('#terminal-line')}/value`, { text: 'kubectl get nodes\uE007' });
  await eventually('document.querySelector("[data-terminal]").innerText').toMatch(/w3-k8s +Ready/);
});

test("deep input gets an error before the worker's stack is full", async ({ baseURL }) => {
  const script = Buffer.from(deepScript).toString('base64');
  await call('/url', { url: `${baseURL}/?embed=v1&controls=terminal` });

  const line = await find('#terminal-line');
  const text = `echo ${script} | base64 -d >deep.sh; bash deep.sh >result; cat result`;
  await evaluate(
    `(document.querySelector('#terminal-line').focus(), document.execCommand('insertText', false, ${JSON.stringify(text)}))`,
  );
  await call(`${line}/value`, { text: '\uE007' });
  await textOf('[data-terminal]').toContain(deepOutput.trim());
});

test('saved work survives a visit to another site, Back and Forward', async ({ baseURL }) => {
  const otherSite = `${baseURL?.replace('127.0.0.1', 'localhost')}/licenses.txt`;
  await call('/url', { url: `${baseURL}/?preset=single` });
  await createConfigMap('first');
  await call('/url', { url: otherSite });
  await call('/url', { url: baseURL });
  await expectConfigMap('first');

  await createConfigMap('second');
  await call('/back', {});
  await call('/forward', {});
  await expectConfigMap('second');

  await createConfigMap('third');
  await call('/refresh', {});
  await expectConfigMap('third');
});

test('a returning visitor exports a story as a styled PNG', async ({ baseURL }, info) => {
  await returnTo(`${baseURL}/?story=worker-dies&step=2`);
  await find('[data-subtitle][data-at="2"]');
  // WebDriver can't read downloads, so intercept the file before it's downloaded.
  await evaluate(`void (HTMLAnchorElement.prototype.click = function () {
    window.exported = Object.assign(new Image(), { src: this.href });
  })`);
  await click('[data-share]');
  await press(labelIn('en', 'panels:share.picture'));
  await click('[data-save="png"]:enabled');
  await eventually('window.exported?.naturalWidth ?? 0').toBeGreaterThan(0);

  const { png, ...image } = (await evaluate(`(() => {
    const { width, height } = exported;
    const canvas = Object.assign(document.createElement('canvas'), { width, height });
    const context = canvas.getContext('2d');
    context.drawImage(exported, 0, 0);
    const [red, , , alpha] = context.getImageData(8, height / 2, 1, 1).data;
    return { width, hasBackground: alpha === 255 && red > 200, png: canvas.toDataURL().split(',')[1] };
  })()`)) as { png: string };
  writeFileSync(info.outputPath('export.png'), png, 'base64');
  expect(image).toEqual({ width: 1400, hasBackground: true });
});

test('a returning visitor opens a lesson and the editor', async ({ baseURL }) => {
  await returnTo(`${baseURL}/?lesson=declare&step=2`);
  await find('[data-lesson-phase] i:nth-child(2)[data-current="true"]');
  await call('/url', { url: `${baseURL}/?preset=single` });
  await find('[data-run="live"]');
  await evaluate(
    `document.querySelector('[data-editor] textarea').dispatchEvent(new Event('focusin', { bubbles: true }))`,
  );
  await find('.monaco-editor .view-line');
});

test('three scenes in an article play, pause off-screen, and leave its focus and scroll alone', async ({
  baseURL,
}, info) => {
  const file = info.outputPath('article.html');
  const listen = `<script>var states = {}; addEventListener('state', (event) => (states[event.target.id] = event.detail), true)</script>`;
  writeFileSync(
    file,
    readFileSync('e2e/helpers/scenes.html', 'utf8').replace('./embed.js', `${baseURL}/embed.js`) +
      listen,
  );
  await call('/url', { url: pathToFileURL(file).href });

  const place = '[document.activeElement.id, scrollY]';
  // An element's id is a global variable.
  await evaluate('next.focus({ preventScroll: true })');
  await eventually('states.story ?? {}').toMatchObject({ started: true, step: 0 });
  await evaluate('story.play()');
  await eventually('states.story.playing && states.story.step > 1').toBe(true);
  expect(await evaluate(place)).toEqual(['next', 0]);

  await evaluate('end.scrollIntoView()');
  await eventually('states.story.playing').toBe(false);
  await click('#end');

  const before = await evaluate(place);
  await eventually('document.querySelector("output").value').toMatch(/^Done: /);
  await evaluate('lesson.play()');
  await eventually('states.lesson ?? {}').toMatchObject({ started: true, step: 1 });
  expect(await evaluate(place)).toEqual(before);
});

test("a post's code blocks run in a cluster from another origin", async ({ baseURL }, info) => {
  const file = info.outputPath('post.html');
  writeFileSync(
    file,
    `<!doctype html><html lang="en"><article><pre>kubectl create cm a</pre><pre>kubectl get cm a -o name</pre>
     </article><script src="${baseURL}/embed.js" data-run-blocks="article" defer></script>`,
  );
  await call('/url', { url: pathToFileURL(file).href });
  await find('terrarium-block');
  for (const [at, output] of ['configmap/a created\n', 'configmap/a\n'].entries()) {
    const block = `document.querySelectorAll('terrarium-block')[${at}].shadowRoot`;
    await evaluate(`${block}.querySelector('[data-run-block]').click()`);
    await eventually(`${block}.querySelector('[data-exit-code="0"]')?.textContent`).toBe(output);
  }
});
