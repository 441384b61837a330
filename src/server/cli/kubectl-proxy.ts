// Starts the user's `kubectl proxy` where only this process uses it.
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { spawnTethered } from './tether.ts';

export interface ProxyAddress {
  readonly target:
    | { readonly socketPath: string }
    | { readonly host: string; readonly port: number };
  /** What the API's paths start with, without a trailing slash. */
  readonly prefix: string;
}

/** Other users can read a command line, but can't enter the socket's folder. */
function onSocket() {
  const folder = mkdtempSync(join(tmpdir(), 'terrarium-attach-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

  const socketPath = join(folder, 'proxy');
  return {
    flags: [`--unix-socket=${socketPath}`],
    addressOf: (): ProxyAddress => ({ target: { socketPath }, prefix: '' }),
  };
}

/** Node has no Unix sockets on Windows, where only administrators see other users' command lines. */
function onPort() {
  const prefix = `/${randomBytes(16).toString('hex')}`;
  const host = '127.0.0.1';
  return {
    flags: [`--address=${host}`, '--port=0', `--api-prefix=${prefix}/`],
    addressOf: (printed: string): ProxyAddress => ({
      target: { host, port: Number(printed.split(':').at(-1)) },
      prefix,
    }),
  };
}

/** Resolves once the proxy is listening. This process exits when the proxy does. */
export function startKubectlProxy(kubectl: string, args: readonly string[]): Promise<ProxyAddress> {
  const { flags, addressOf } = process.platform === 'win32' ? onPort() : onSocket();
  const proxy = spawnTethered(kubectl, [...args, ...flags]);
  proxy.on('exit', (code) => process.exit(code ?? 1));

  return new Promise((resolve) =>
    createInterface(proxy.stdout).on('line', (line) => {
      const printed = /^Starting to serve on (.+)/.exec(line)?.[1];
      if (printed === undefined) console.error(line);
      else resolve(addressOf(printed));
    }),
  );
}
