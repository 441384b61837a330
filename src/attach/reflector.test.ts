// Tests the reflector against scripted responses: pagination, bookmarks, expiry, errors and a lost
// connection.
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { ClusterCache } from './cache.ts';
import { reflect } from './reflector.ts';
import { SocketTrial } from './socket-trial.ts';

afterEach(() => void vi.unstubAllGlobals());

const pod = (name: string, resourceVersion = '1') => ({
  metadata: { name, uid: name, resourceVersion },
});
const page = (names: string[], resourceVersion: string, next = '') =>
  Response.json({
    items: names.map((name) => pod(name)),
    metadata: { resourceVersion, continue: next },
  });
const event = (type: string, object: object) =>
  new Response(`${JSON.stringify({ type, object })}\n`);
const refusal = (status: number) => Response.json({ message: 'no' }, { status });

/** Serves the responses in order. Returns each request, and the state and pods at each pause. */
async function play(responses: (Response | Error)[], hasSockets: boolean): Promise<string[]> {
  const log: string[] = [];
  const stop = new AbortController();
  const answer = async (url: string) => {
    const query = new URL(url).searchParams;
    log.push(
      query.has('watch')
        ? `watch ${query.get('resourceVersion')}`
        : `list ${query.get('continue')}`.trim(),
    );

    const next = responses.shift();
    if (responses.length === 0) stop.abort();
    return next instanceof Response ? next : Promise.reject(next);
  };

  vi.stubGlobal('fetch', answer);
  vi.stubGlobal('WebSocket', function (url: string) {
    const socket = {
      onopen() {},
      onclose() {},
      onmessage(_event: { data: string }) {},
      close() {},
    };
    queueMicrotask(async () => {
      if (hasSockets && responses[0] instanceof Response && responses[0].ok) {
        socket.onopen();
        socket.onmessage({ data: await (await answer(url)).text() });
      }

      socket.onclose();
    });

    return socket;
  });

  const cache = new ClusterCache(() => 0);
  const sleep = async () =>
    void log.push(
      `${cache.connections.get('Pod')?.state} [${[...cache.pods.items.keys()].join('')}]`,
    );
  await reflect('Pod', cache.sink('Pod'), {
    base: 'http://127.0.0.1',
    namespace: '',
    sockets: new SocketTrial(),
    signal: stop.signal,
    sleep,
  });

  return log;
}

const cases: [string, () => (Response | Error)[], string][] = [
  [
    'pages, then resumes from events and bookmarks',
    () => [
      page(['a'], '5', 'more'),
      page(['b'], '5'),
      event('BOOKMARK', pod('', '9')),
      event('DELETED', pod('a', '10')),
    ],
    'list, list more, watch 5, live [ab], watch 9, live [b]',
  ],
  [
    'lists again after 410 and drops what was deleted meanwhile',
    () => [
      page(['a'], '5'),
      event('ERROR', { code: 410 }),
      page(['b'], '20'),
      event('ADDED', pod('c', '21')),
    ],
    'list, watch 5, loading [a], list, watch 20, live [bc]',
  ],
  [
    'restarts a list whose continue token has expired',
    () => [
      page(['a'], '5', 'more'),
      refusal(410),
      page(['b'], '20'),
      event('BOOKMARK', pod('', '21')),
    ],
    'list, list more, loading [a], list, watch 20, live [b]',
  ],
  [
    'keeps its objects through an outage and resumes without a list',
    () => [
      page(['a'], '5'),
      new TypeError('Failed to fetch'),
      refusal(401),
      event('ADDED', pod('b', '6')),
    ],
    'list, watch 5, lost [a], watch 5, lost [a], watch 5, live [ab]',
  ],
  [
    'forgets its objects when the right to list is taken away',
    () => [page(['a'], '5'), refusal(403), refusal(403)],
    'list, watch 5, forbidden [a], list, forbidden []',
  ],
];

test.each(cases)('%s', async (_name, responses, expected) => {
  for (const hasSockets of [true, false])
    expect((await play(responses(), hasSockets)).join(', ')).toBe(expected);
});

test('if the first socket hangs, every kind goes live over HTTP without trying another', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());

  let opened = 0;
  vi.stubGlobal('fetch', async (url: string) =>
    url.includes('watch=') ? new Response('') : page([], '5'),
  );
  vi.stubGlobal('WebSocket', function () {
    opened++;

    const socket = { onclose() {}, close: () => socket.onclose() };
    return socket;
  });

  const cache = new ClusterCache(() => 0);
  const stop = new AbortController();
  const options = {
    base: 'http://127.0.0.1',
    namespace: '',
    sockets: new SocketTrial(),
    signal: stop.signal,
  };
  const kinds = ['Pod', 'Node', 'Service'] as const;
  const running = Promise.all(kinds.map((kind) => reflect(kind, cache.sink(kind), options)));

  await vi.advanceTimersByTimeAsync(4000);
  expect(kinds.map((kind) => cache.connections.get(kind)?.state)).toEqual(['live', 'live', 'live']);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(opened).toBe(1);

  stop.abort();
  await Promise.all([running, vi.runAllTimersAsync()]);
});
