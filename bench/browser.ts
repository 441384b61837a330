// A browser and a server of the built page, for measurements.
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chromium, type Browser } from '@playwright/test';

export function buildOnce(): void {
  if (!existsSync('dist/index.html'))
    execFileSync('npm', ['run', '-s', 'build'], { stdio: ['ignore', 'ignore', 'inherit'] });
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

/** On a port of its own, so that no other server of a page is measured by mistake. */
export function serve(): Promise<{ readonly server: ChildProcess; readonly url: string }> {
  return new Promise((resolve, reject) => {
    const server = spawn(
      process.execPath,
      ['scripts/run.mjs', 'scripts/serve-static.ts', '--port', '0'],
      {
        stdio: ['ignore', 'pipe', 'inherit'],
      },
    );
    server.stdout.once('data', (text: Buffer) => {
      const port = /:(\d+)\//.exec(text.toString())?.[1];
      if (port === undefined) reject(new Error(`the page's server says ${text.toString()}`));
      else resolve({ server, url: `http://127.0.0.1:${port}/` });
    });
    server.once('exit', (code) => reject(new Error(`the page's server ended with code ${code}`)));
  });
}
