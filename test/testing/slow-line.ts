// Simulates a slow connection to the page's server. Headers and bodies pass through unchanged.
import { createServer, get, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { buffer } from 'node:stream/consumers';

const bytesPerMs = 1_600_000 / 8 / 1000;
const roundTripMs = 150;
const sliceBytes = 4096;

export interface SlowLine {
  readonly url: string;
  /**
   * The transfer size of the scripts that have been fully sent so far. Boot snapshots count as
   * scripts.
   */
  scriptBytes(): number;
  close(): void;
}

/** Proxies `origin` at 1.6 Mbit/s, shared by all requests. */
export async function slowLine(origin: string): Promise<SlowLine> {
  let freeAt = 0;
  let scriptBytes = 0;
  const pass = async (
    { url: path = '/', headers }: IncomingMessage,
    outgoing: ServerResponse,
  ): Promise<void> => {
    const answer = await new Promise<IncomingMessage>((resolve, reject) =>
      get(new URL(path, origin), { headers }, resolve).on('error', reject),
    );
    const body = await buffer(answer);
    await wait(roundTripMs);
    outgoing.writeHead(answer.statusCode ?? 502, answer.headers);
    for (let at = 0; at < body.length && !outgoing.destroyed; at += sliceBytes) {
      const slice = body.subarray(at, at + sliceBytes);
      // Timers fire late on a busy machine, so allow catching up by 250 ms.
      freeAt = Math.max(freeAt, performance.now() - 250) + slice.length / bytesPerMs;
      await wait(Math.max(0, freeAt - performance.now()));
      outgoing.write(slice);
    }

    if (path.endsWith('.js')) scriptBytes += body.length;
    outgoing.end();
  };

  const server = createServer(
    (incoming, outgoing) => void pass(incoming, outgoing).catch(() => outgoing.destroy()),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    scriptBytes: () => scriptBytes,
    close: () => server.close(),
  };
}
