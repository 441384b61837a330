// Minimal memcached and RabbitMQ. They respond to their own tools and `nc`, and store a little
// data.
import { notSimulated } from '#lib/not-simulated.ts';
import { formatMicroTime } from '#lib/time.ts';
import type { Host, Program } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { htmlResponse, jsonResponse } from '#wire/http/http-responses.ts';
import { formatBody } from '#wire/http/http-text.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import { serveApp } from '#images/http-app.ts';
import { otherFlags, reportIgnored } from '#images/ignored-settings.ts';
import { imageProgram } from '#images/image-content.ts';
import { serveSessions, SessionClient } from './session-server.ts';

const memcached: Program = {
  name: imageProgram('memcached'),
  *main(host, args) {
    const values = new Map<string, string>();
    const startedMs = host.clock.nowMs();
    host.usage.memoryBytes = 3_000_000;
    reportIgnored(host, otherFlags(args, ['-p']));

    const port = Number(args[args.indexOf('-p') + 1]);
    return yield* serveSessions<string, string>(host, {
      protocol: 'memcached',
      port: args.includes('-p') ? port : 11211,
      open: () => () => undefined,
      openText: () => (text) => {
        const [line = '', value = ''] = text.split(/\r?\n/);
        const [command = '', key = ''] = line.split(' ');
        if (command === 'set') {
          values.set(key, value);
          return 'STORED\r\n';
        }

        if (command === 'get') {
          const found = values.get(key);
          return found === undefined
            ? 'END\r\n'
            : `VALUE ${key} 0 ${found.length}\r\n${found}\r\nEND\r\n`;
        }

        if (command === 'version')
          return `VERSION ${host.env['TERRARIUM_VERSION'] ?? '1.6.40'}\r\n`;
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
      host.output.write(
        `${formatMicroTime(host.clock.wallMs()).slice(0, 26).replace('T', ' ')}+00:00 [info] <0.9.0> ${text}\n`,
      );
    host.usage.memoryBytes = 120_000_000;
    host.output.write(
      `\n  ##  ##      RabbitMQ ${version}\n  ##  ##\n  ##########  Copyright (c) Broadcom Inc\n` +
        '  ######  ##\n  ##########  Licensed under the MPL 2.0\n\n  Starting broker...\n',
    );
    yield* host.clock.sleep(3000);
    log('started TCP listener on [::]:5672');
    log('Server startup complete; 4 plugins started.');

    const queues = new Map<string, number>();
    host.tasks.spawn(
      'management',
      serveApp(
        host,
        [15672],
        (request) => manage(request, version, queues),
        () => undefined,
      ),
    );

    return yield* serveSessions<'queues', Queues>(host, {
      protocol: 'amqp',
      port: 5672,
      open: () => () => [...queues],
    });
  },
};

/** Each queue's name and number of messages. */
type Queues = readonly (readonly [string, number])[];

/**
 * The management API declares, lists and deletes queues, and counts what is published to them.
 * Every health check passes.
 */
function manage(
  { method, path, body }: HttpRequest,
  version: string,
  queues: Map<string, number>,
): HttpResponse {
  const json = (value: unknown): HttpResponse => jsonResponse(200, JSON.stringify(value));
  if (!path.startsWith('/api/'))
    return htmlResponse(200, '<!DOCTYPE html>\n<title>RabbitMQ Management</title>\n');
  if (path.endsWith('/publish')) {
    const key = /"routing_key"\s*:\s*"([^"]*)"/.exec(formatBody(body))?.[1] ?? '';
    if (queues.has(key)) queues.set(key, (queues.get(key) ?? 0) + 1);
    return json({ routed: queues.has(key) });
  }

  if (!path.startsWith('/api/queues')) return json({ rabbitmq_version: version, status: 'ok' });
  if (method === 'GET')
    return json([...queues].map(([name, messages]) => ({ name, messages, vhost: '/' })));

  const name = path.slice(path.lastIndexOf('/') + 1);
  const isNew = !queues.has(name);
  if (method === 'DELETE') queues.delete(name);
  else if (isNew) queues.set(name, 0);
  return { status: isNew ? 201 : 204, headers: {} };
}

/** Undefined if the broker in this container is not running. */
function* fetchQueues(host: Host): Task<Queues | undefined> {
  try {
    const client = yield* SessionClient.connect<'queues', Queues>(
      host,
      'amqp',
      '127.0.0.1',
      5672,
      3000,
    );
    const queues = yield* client.ask('queues', 'list_queues');
    client.close();
    return queues;
  } catch (error) {
    if (error instanceof NetworkError) return undefined;
    throw error;
  }
}

/** The output of a command; undefined for one that is not simulated. */
function report({ env, hostname }: Host, command: string, queues: Queues): string | undefined {
  const node = `rabbit@${hostname}`;
  if (/^check_|^node_health_check$/.test(command)) return `Checking health of node ${node} ...\n`;

  const rows = queues.length === 0 ? [] : [['name', 'messages'], ...queues];
  const user = env['RABBITMQ_DEFAULT_USER'] ?? env['RABBITMQ_USERNAME'] ?? 'guest';
  return new Map(
    Object.entries({
      ping: `Will ping ${node}. This only checks if the OS process is running and registered with epmd. Timeout: 60000 ms.\nPing succeeded\n`,
      status: `Status of node ${node} ...\nRuntime\n\nRabbitMQ version: ${env['TERRARIUM_VERSION'] ?? '4.2.2'}\n`,
      cluster_status: `Cluster status of node ${node} ...\nBasics\n\nCluster name: ${node}\n\nRunning Nodes\n\n${node}\n`,
      list_queues: `Timeout: 60.0 seconds ...\nListing queues for vhost / ...\n${rows.map((row) => `${row.join('\t')}\n`).join('')}`,
      list_users: `Listing users ...\nuser\ttags\n${user}\t[administrator]\n`,
      list_vhosts: 'Listing vhosts ...\nname\n/\n',
      await_startup: '',
    }),
  ).get(command);
}

const rabbitToolNamed = (name: string): Program => ({
  name: imageProgram(name),
  *main(host, args) {
    const command =
      args.find(
        (arg, at) =>
          !arg.startsWith('-') && !/^(-[npt]|--node|--timeout)$/.test(args[at - 1] ?? ''),
      ) ?? 'help';
    const queues = yield* fetchQueues(host);
    if (queues === undefined) {
      const node = `rabbit@${host.hostname}`;
      host.output.error(
        `Error: unable to perform an operation on node '${node}'. Please see diagnostics information and suggestions below.\n`,
      );

      return 69;
    }

    // Hooks call commands such as `stop_app` and `add_user`, and must not fail.
    host.output.write(
      report(host, command, queues) ??
        `${notSimulated(`${name} ${command}`, 'It has no effect here.')}\n`,
    );

    return 0;
  },
});

export const queuePrograms: readonly Program[] = [
  memcached,
  rabbitServer,
  ...['rabbitmqctl', 'rabbitmq-diagnostics', 'rabbitmq-plugins'].map(rabbitToolNamed),
];
