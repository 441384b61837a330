// Tests the informer against a scripted server: which requests it sends, and what its handlers
// receive.
import { expect, it } from 'vitest';
import type { ApiObject } from '#api/meta/object.ts';
import type { Host } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import type { ApiClient, RequestOptions } from './contract.ts';
import { startInformer } from './informer.ts';
import { runTask } from './testing/run-task.ts';

const pod = (name: string, resourceVersion: string, app = 'web'): ApiObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default', resourceVersion, labels: { app } },
});

/** Starts an informer on pods a and b at revision 2. */
function* start(host: Host) {
  const server = { items: [pod('a', '1'), pod('b', '2')], revision: '2', isDown: false };
  const requests: string[] = [];
  const times: number[] = [];
  const events = host.tasks.mailbox<unknown>();

  function note(verb: string, { query }: RequestOptions): void {
    requests.push(`${verb} ${query?.['resourceVersion'] ?? 'latest'}`);
    times.push(host.clock.nowMs());
    if (server.isDown) throw new NetworkError('ECONNREFUSED', 'connection refused');
  }

  function* receive(): Task<unknown> {
    const event = yield* events.take();
    if (event instanceof NetworkError) throw event;
    return event;
  }

  const client = {
    *list(_ref: unknown, _namespace: string, options: RequestOptions) {
      note('list', options);
      return {
        apiVersion: 'v1',
        kind: 'PodList',
        metadata: { resourceVersion: server.revision },
        items: server.items,
      };
    },
    *stream(_method: string, _path: string, options: RequestOptions) {
      note('watch', options);
      return { receive, close() {} };
    },
  } as unknown as ApiClient;
  const indexers = { app: ({ metadata }: ApiObject) => [metadata.labels?.['app'] ?? ''] };
  const informer = startInformer(
    host,
    client,
    { group: '', version: 'v1', resource: 'pods' },
    { indexers },
  );
  yield* informer.waitForSync();

  const changes: string[] = [];
  informer.onChange(({ type, object }) => changes.push(`${type} ${object.metadata.name}`));

  function* send(...sent: readonly unknown[]): Task<void> {
    for (const event of sent) events.put(event);
    yield* host.clock.sleep(5000);
  }

  yield* send();
  return { server, informer, requests, times, changes, send };
}

const reset = new NetworkError('ECONNRESET', 'connection reset by peer');

it('lists from the cache, watches from the list, and replays existing objects to a late handler', () =>
  runTask(function* (host) {
    const { requests, changes } = yield* start(host);
    expect(requests).toEqual(['list 0', 'watch 2']);
    expect(changes).toEqual(['add a', 'add b']);
  }));

it('keeps its lists and indexes in step with the events', () =>
  runTask(function* (host) {
    const { informer, send } = yield* start(host);
    expect([
      informer.list().length,
      informer.list('default').length,
      informer.byIndex('app', 'web').length,
    ]).toEqual([2, 2, 2]);

    const moved = pod('a', '3', 'db');
    yield* send({ type: 'MODIFIED', object: moved }, { type: 'DELETED', object: pod('b', '4') });
    expect([informer.list(), informer.list('default'), informer.byIndex('app', 'db')]).toEqual([
      [moved],
      [moved],
      [moved],
    ]);
    expect(informer.byIndex('app', 'web')).toEqual([]);
  }));

it('resumes a broken watch at the last bookmark, without a list', () =>
  runTask(function* (host) {
    const { requests, changes, send } = yield* start(host);
    yield* send({ type: 'BOOKMARK', object: pod('', '9') }, reset);
    expect(requests.slice(2)).toEqual(['watch 9']);
    expect(changes.slice(2)).toEqual([]);
  }));

it('lists again after 410 Gone and reports exactly the changes that it missed', () =>
  runTask(function* (host) {
    const { server, requests, changes, send } = yield* start(host);
    Object.assign(server, { items: [pod('a', '1'), pod('c', '7')], revision: '8' });
    yield* send({ type: 'ERROR', object: { kind: 'Status', code: 410, reason: 'Expired' } });
    expect(requests.slice(2)).toEqual(['list latest', 'watch 8']);
    expect(changes.slice(2)).toEqual(['add c', 'delete b']);
  }));

it('keeps its objects while the server is down, backs off to between 30 and 60 s, and is silent once stopped', () =>
  runTask(function* (host) {
    const { server, informer, times, send } = yield* start(host);
    server.isDown = true;
    yield* send(reset);
    yield* host.clock.sleep(600_000);
    expect(informer.list()).toHaveLength(2);

    const [previousMs = 0, lastMs = 0] = times.slice(-2);
    expect(lastMs - previousMs).toBeGreaterThanOrEqual(30_000);
    expect(lastMs - previousMs).toBeLessThan(60_000);
    informer.stop();
    yield* host.clock.sleep(600_000);
    expect(times.at(-1)).toBe(lastMs);
  }));
