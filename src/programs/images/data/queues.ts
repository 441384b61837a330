// Minimal memcached and RabbitMQ: they answer their own tools and `nc`, and store a little data.
import { formatMicroTime } from '../../../api/meta/time.ts';
import type { Host, Program } from '../../../kernel/host.ts';
import { NetworkError } from '../../../kernel/network/network-error.ts';
import type { Task } from '../../../kernel/task.ts';
import { serveApp } from '../http-app.ts';
import { imageProgram } from '../image-content.ts';
import { serveSessions, SessionClient } from './session-server.ts';

const memcached: Program = {
  name: imageProgram('memcached'),
  *main(host, args) {
    const values = new Map<string, string>();
    const startedMs = host.clock.nowMs();
    host.usage.memoryBytes = 3_000_000;
    const port = Number(args[args.indexOf('-p') + 1]);
    return yield* serveSessions<string, string>(host, {
      protocol: 'memcached',
      port: args.includes('-p') ? port : 11211,
      open: () => () => undefined,
      onText(text) {
        const [line = '', value = ''] = text.split(/\r?\n/);
        const [command = '', key = ''] = line.split(' ');
        if (command === 'set') {
          values.set(key, value);
          return 'STORED\r\n';
        }
        if (command === 'get') {
          const found = values.get(key);
          return found === undefined ? 'END\r\n' : `VALUE ${key} 0 ${found.length}\r\n${found}\r\nEND\r\n`;
        }
        if (command === 'version') return `VERSION ${host.env['TERRARIUM_VERSION'] ?? '1.6.40'}\r\n`;
        if (command !== 'stats') return command === 'quit' ? undefined : 'ERROR\r\n';
        const seconds = Math.floor((host.clock.nowMs() - startedMs) / 1000);
        return `STAT pid 1\r\nSTAT uptime ${seconds}\r\nSTAT curr_items ${values.size}\r\nEND\r\n`;
      },
    });
  },
};

const rabbitServer: Program = {
  name: imageProgram('rabbitmq-server'),
  *main(host) {
    const version = host.env['TERRARIUM_VERSION'] ?? '4.2.2';
    const log = (text: string): void =>
      host.output.write(`${formatMicroTime(host.clock.wallMs()).slice(0, 26).replace('T', ' ')}+00:00 [info] <0.9.0> ${text}\n`);
    host.usage.memoryBytes = 120_000_000;
    host.output.write(
      `\n  ##  ##      RabbitMQ ${version}\n  ##  ##\n  ##########  Copyright (c) Broadcom Inc\n` +
        '  ######  ##\n  ##########  Licensed under the MPL 2.0\n\n  Starting broker...\n',
    );
    yield* host.clock.sleep(3000);
    log('started TCP listener on [::]:5672');
    log('Server startup complete; 4 plugins started.');
    host.tasks.spawn(
      'management',
      serveApp(
        host,
        [15672],
        ({ path }) => management(path, version),
        () => undefined,
      ),
    );
    return yield* serveSessions<string, string>(host, { protocol: 'amqp', port: 5672, open: () => () => 'ok' });
  },
};

function management(path: string, version: string) {
  const isApi = path.startsWith('/api/');
  const body = isApi
    ? JSON.stringify({ rabbitmq_version: version, status: 'ok' })
    : '<!DOCTYPE html>\n<title>RabbitMQ Management</title>\n';
  return { status: 200, headers: { 'content-type': isApi ? 'application/json' : 'text/html' }, body };
}

/** Whether a server of ours listens on this port of the container. */
export function* isUp(host: Host, protocol: string, port: number): Task<boolean> {
  try {
    (yield* SessionClient.connect(host, protocol, '127.0.0.1', port, 3000)).close();
    return true;
  } catch (error) {
    if (error instanceof NetworkError) return false;
    throw error;
  }
}

const rabbitToolNamed = (name: string): Program => ({
  name: imageProgram(name),
  *main(host, args) {
    const command = args.find((arg) => !arg.startsWith('-')) ?? 'help';
    const node = `rabbit@${host.hostname}`;
    if (!(yield* isUp(host, 'amqp', 5672))) {
      host.output.error(
        `Error: unable to perform an operation on node '${node}'. Please see diagnostics information and suggestions below.\n`,
      );
      return 69;
    }
    if (command === 'ping')
      host.output.write(
        `Will ping ${node}. This only checks if the OS process is running and registered with epmd. Timeout: 60000 ms.\nPing succeeded\n`,
      );
    else if (command.startsWith('check_')) host.output.write(`Checking health of node ${node} ...\n`);
    else host.output.write(`Status of node ${node} ...\nRuntime\n\nRabbitMQ version: ${host.env['TERRARIUM_VERSION'] ?? '4.2.2'}\n`);
    return 0;
  },
});

export const queuePrograms: readonly Program[] = [
  memcached,
  rabbitServer,
  ...['rabbitmqctl', 'rabbitmq-diagnostics', 'rabbitmq-plugins'].map(rabbitToolNamed),
];
