// Starts a browser and a server for the built page, for benchmarks.
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { chromium, type Browser, type Page } from '@playwright/test';
import type { Run } from '#actions/run.ts';
import type { Opening } from '#session/run/opening.ts';

/** The checkout whose build the browser opens. To compare two commits, set it to the other one's folder. */
export const checkout = process.env['BENCH_CHECKOUT'] ?? '.';

export function buildOnce(): void {
  if (!existsSync(`${checkout}/dist/index.html`))
    execFileSync('npm', ['run', '-s', 'build'], {
      cwd: checkout,
      stdio: ['ignore', 'ignore', 'inherit'],
    });
}

export async function launch(): Promise<Browser> {
  const path =
    process.env['CHROMIUM_PATH'] ??
    (existsSync('/usr/bin/chromium') ? '/usr/bin/chromium' : undefined);

  try {
    return await chromium.launch({
      ...(path === undefined ? {} : { executablePath: path }),
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
      ],
    });
  } catch (error) {
    console.error(
      `  no Chromium could be started (CHROMIUM_PATH, or npx playwright install chromium): ${(error as Error).message.split('\n')[0]}`,
    );
    process.exit(1);
  }
}

/**
 * Starts a stopwatch for the CPU time of the browser's pages and their workers, in milliseconds.
 * Unlike wall time, it hardly grows on a busy machine. Chromium counts it in steps of 10 ms.
 */
export async function startCpuWatch(
  browser: Browser,
  types = ['renderer'],
): Promise<() => Promise<number>> {
  const session = await browser.newBrowserCDPSession();
  const readSeconds = async (): Promise<Map<number, number>> => {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    const watched = processInfo.filter(({ type }) => types.includes(type));
    return new Map(watched.map(({ id, cpuTime }) => [id, cpuTime]));
  };

  const before = await readSeconds();
  return async () => {
    let seconds = 0;
    for (const [id, now] of await readSeconds()) seconds += now - (before.get(id) ?? 0);
    return seconds * 1000;
  };
}

/** Rests the pointer on a button for about as long as a user does before the click. */
export async function pointAt(page: Page, selector: string): Promise<void> {
  await page.hover(selector);
  await page.waitForTimeout(300);
}

/** Uses its own port, so that we don't measure another page server by mistake. */
export function serve(): Promise<{ readonly server: ChildProcess; readonly url: string }> {
  return new Promise((resolve, reject) => {
    const server = spawn(process.execPath, ['dist/serve.mjs', '--port', '0'], {
      cwd: checkout,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    server.stdout.once('data', (text: Buffer) => {
      const port = /:(\d+)\//.exec(text.toString())?.[1];
      if (port === undefined) reject(new Error(`the page's server says ${text.toString()}`));
      else resolve({ server, url: `http://127.0.0.1:${port}/` });
    });
    server.once('exit', (code) => reject(new Error(`the page's server ended with code ${code}`)));
  });
}

/** Calls `measure` with a new browser and the address of the built page, and closes both. */
export async function withPage<T>(
  measure: (browser: Browser, url: string) => Promise<T>,
): Promise<T> {
  buildOnce();

  const browser = await launch();
  const { server, url } = await serve();
  try {
    return await measure(browser, url);
  } finally {
    await browser.close();
    server.kill();
  }
}

/** The run of a first visit, as recorded by the build. */
export const readShop = (): Run =>
  (JSON.parse(readFileSync('src/ui/generated/openings/shop.json', 'utf8')) as Opening).run;
