// Serves the built page as any static host would: `npm start`, `terrarium page`, and
// `node serve.mjs` in a copy of the build.
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { parseArgs } from 'node:util';
import { pageServer } from '../static-page.ts';

function fail({ code, message }: NodeJS.ErrnoException): never {
  console.error(code === 'EADDRINUSE' ? 'the port is taken: choose another with --port' : message);
  console.error('flags: --port N (5173), --host ADDRESS (127.0.0.1)');
  process.exit(2);
}

export function serveFolder(folder: string, args: string[]): void {
  const server = createServer(pageServer(folder)).on('error', fail);
  try {
    const options = {
      port: { type: 'string', default: '5173' },
      host: { type: 'string' },
    } as const;
    const { port, host } = parseArgs({ args, options }).values;
    server.listen(Number(port), host ?? '127.0.0.1', () =>
      console.log(
        `Terrarium: http://${host ?? 'localhost'}:${(server.address() as AddressInfo).port}/`,
      ),
    );
  } catch (error) {
    fail(error as Error);
  }
}
