// Each expectation is what nginx 1.22.1 did with that configuration. A number is the connection that
// carried a request to the upstream, and 502 or 504 is nginx's own response.
import { expect, it } from 'vitest';
import { run } from '#test/testing/commands.ts';
import { createWorld } from '#kernel/create-world.ts';
import type { Connection, Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { HttpFrame } from '#wire/http/http.ts';
import { shellPrograms } from '../tools/shell/programs.ts';
import { nginx } from './nginx.ts';

/** A path is a delay in milliseconds. On a reused connection, `/close` and `/hang` get no response. */
function* answer({ clock }: Host, connection: Connection, number: number): Task<void> {
  for (let isReused = false; ; isReused = true) {
    const frame = (yield* connection.receive()) as HttpFrame | undefined;
    if (frame?.kind !== 'request') return;

    const { path } = frame.request;
    if (isReused && path === '/close') return connection.close();
    if (isReused && path === '/hang') continue;

    yield* clock.sleep(Number(path.slice(1)) || 1);

    const response = { status: 200, headers: {}, body: `#${number}\n` };
    connection.send({ kind: 'response', stream: frame.stream, response, open: false });
  }
}

const backend: Program = {
  name: 'backend',
  *main(host) {
    const listener = host.network.listen(':81');
    for (let number = 1; ; number++)
      host.tasks.spawn('answer', answer(host, (yield* listener.accept()) as Connection, number));
  },
};

const both = 'proxy_http_version 1.1; proxy_set_header Connection "";';
const get = 'curl -s localhost';
const thrice = `${get}; ${get}; ${get}`;
const burst = `${get}/300 & sleep 0.02; ${get}/400 & sleep 0.02; ${get}/500; wait`;

function play({ upstream = 'keepalive 4;', server = '', location = both, line = thrice }): string {
  const config = `upstream u { server localhost:81; ${upstream} }
    server { ${server} location / { proxy_pass http://u; ${location} } }`;
  const world = createWorld({ seed: 1, programs: [nginx, backend, ...shellPrograms] });
  const files = { '/etc/nginx/conf.d/default.conf': config };
  world.addMachine({ name: 'm', address: '10.0.0.1', files }).powerOn();
  for (const program of ['backend', 'nginx']) world.spawn('m', { program });

  const { text } = run(world, 'm', 'sh', ['-c', `sleep 1; ${line}`]);
  return text.match(/(?<=^#|<title>)\d+/gm)?.join(' ') ?? text;
}

it.each([
  [{}, '1 1 1'],
  [{ upstream: '' }, '1 2 3'],
  [{ location: '' }, '1 2 3'],
  [{ location: 'proxy_http_version 1.1;' }, '1 2 3'],
  [{ location: 'proxy_set_header Connection "";' }, '1 2 3'],
  [{ location: 'proxy_set_header Connection keep-alive;' }, '1 1 1'],
  [{ location: 'proxy_http_version 1.1; proxy_set_header Connection upgrade;' }, '1 1 1'],
  [{ server: both, location: '' }, '1 1 1'],
  [{ server: both, location: 'proxy_set_header X a;' }, '1 2 3'],
  [{ server: 'keepalive_requests 2;' }, '1 1 1'],
])('keeps a connection only if the request asks for it: %j', (setup, expected) =>
  expect(play(setup)).toBe(expected),
);

it.each([
  ['keepalive 4; keepalive_requests 2;', `${thrice}; ${get}; ${get}`, '1 1 2 2 3'],
  [
    'keepalive 4; keepalive_timeout 1s;',
    `${get}; sleep 0.6; ${get}; sleep 0.6; ${get}; sleep 1.4; ${get}`,
    '1 1 1 2',
  ],
  [
    'keepalive 4; keepalive_time 1s;',
    `${get}; sleep 0.6; ${get}; sleep 0.6; ${get}; ${get}`,
    '1 1 1 2',
  ],
  ['keepalive 2;', `${burst}; ${get}; ${get}; ${burst}`, '1 2 3 3 3 3 2 4'],
])('obeys %s', (upstream, line, expected) => expect(play({ upstream, line })).toBe(expected));

it.each([
  [`${get}/close`, '1 2 2'],
  [`${get}/close -X POST`, '1 502 2'],
  [`${get}/hang`, '1 504 2'],
  [`${get}; nginx -s reload`, '1 1 2'],
])('reconnects after %s', (middle, expected) =>
  expect(play({ line: `${get}; ${middle}; ${get}` })).toBe(expected),
);
