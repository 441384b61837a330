// `agnhost port-forward-tester`: accepts one connection, checks the received data, and sends chunks
// of text, as configured by its environment.
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { isRefusal } from './serve.ts';

/** Throws an error with the variable's name if it is not a number. */
function numberOf(host: Host, name: string): number {
  const text = host.env[name] ?? '';
  if (!/^-?\d+$/.test(text))
    throw new BadVariable(
      `Error parsing ${name} ${JSON.stringify(text)}: strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`,
    );
  return Number(text);
}

class BadVariable extends Error {}

export function* testPortForward(host: Host): Task<number> {
  const say = (line: string): void => host.output.write(`${line}\n`);
  try {
    const listener = host.network.listen(
      `${host.env['BIND_ADDRESS'] || 'localhost'}:${host.env['BIND_PORT'] ?? ''}`,
      { family: 'data' },
    );
    const connection = yield* listener.accept();
    if (connection === undefined) return 1;
    say('Accepted client connection');

    const expected = host.env['EXPECTED_CLIENT_DATA'] ?? '';
    if (expected !== '') {
      const received = yield* connection.receive();
      const text = typeof received === 'string' ? received.slice(0, expected.length) : '';
      if (text.length !== expected.length) {
        const cause = received === undefined ? 'EOF' : '<nil>';
        say(
          `Expected to read ${expected.length} bytes from client, but got ${text.length} instead. err=${cause}`,
        );

        return 2;
      }

      if (text !== expected) {
        say(
          `Expect to read ${JSON.stringify(expected)}, but got ${JSON.stringify(text)}. err=<nil>`,
        );

        return 3;
      }

      say('Received expected client data');
    }

    const chunks = numberOf(host, 'CHUNKS');
    const chunk = 'x'.repeat(numberOf(host, 'CHUNK_SIZE'));
    const intervalMs = numberOf(host, 'CHUNK_INTERVAL');
    for (let sent = 1; sent <= chunks; sent++) {
      if (!connection.open) {
        say(
          `Expected to write ${chunk.length} bytes from client, but wrote 0 instead. err=write: broken pipe`,
        );

        return 4;
      }

      connection.send(chunk, `${chunk.length} bytes`);
      if (sent < chunks) yield* host.clock.sleep(intervalMs);
    }

    say('Shutting down connection');
    connection.close();
    yield* host.clock.sleep(500);
    say('Done');
    return 0;
  } catch (error) {
    if (error instanceof BadVariable) say(error.message);
    else if (isRefusal(error)) say(`Error listening: ${error.message}`);
    else throw error;
    return 1;
  }
}
