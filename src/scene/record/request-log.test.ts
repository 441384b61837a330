// Which events belong to a request that a story follows.
import { expect, it } from 'vitest';
import type { TraceEvent } from '#kernel/world.ts';
import { RequestLog } from './request-log.ts';
import { createRequest } from '../model/closeups/testing/literal-history.ts';

type Row = readonly [isKept: boolean, type: string, data?: object, event?: Partial<TraceEvent>];
const key = '/registry/deployments/shop/web';

/** An event descends from the request whose id is its `cause`, unless it's a message. */
function follow(rows: readonly Row[], request = createRequest) {
  const events = rows.map(
    ([, type, data, rest], at) =>
      ({
        id: 10 + at,
        atMs: 0,
        machine: 'm1',
        cause: 1,
        data: { type, ...data },
        ...rest,
      }) as TraceEvent,
  );
  const trace = { ancestor: (id: number) => events[id - 10]?.cause };
  const log = new RequestLog(trace as unknown as ConstructorParameters<typeof RequestLog>[0]);
  log.follow(request, 0, true);
  for (const event of events) log.see(event);
  const followed = log.find(1, 0);
  expect(followed?.events).toEqual(events.filter((_, at) => rows[at]?.[0]));
  return followed;
}

it("keeps the API server's stages of this request only", () => {
  const stages = ['authenticated', 'authorized', 'mutated', 'validated', 'webhook', 'refused'];
  follow([
    ...stages.flatMap((stage): Row[] => [
      [true, `apiserver.${stage}`],
      [false, `apiserver.${stage}`, {}, { cause: 2 }],
    ]),
    [false, 'apiserver.received'],
    [false, 'apiserver.responded', { request: 2 }],
    [true, 'apiserver.responded', { request: 1 }],
    [false, 'etcd.proposed', { key, index: 7 }],
  ]);
});

it('follows a write through each etcd member to the watchers', () =>
  expect(
    follow([
      [false, 'etcd.appended', { index: 6 }],
      [false, 'etcd.proposed', { index: 4 }],
      [false, 'etcd.proposed', { key: '/registry/deployments/shop/db', index: 5 }],
      [false, 'etcd.proposed', { key: '/registry/pods/shop/web', index: 6 }],
      [true, 'etcd.proposed', { key, index: 7 }],
      [false, 'etcd.proposed', { key, index: 8 }],
      [false, 'etcd.appended', { index: 6 }],
      [true, 'etcd.appended', { index: 7 }],
      [false, 'etcd.appended', { index: 8 }],
      [true, 'etcd.appended', { index: 8 }, { machine: 'm2' }],
      [true, 'etcd.committed', { index: 7 }],
      [false, 'etcd.revision', { revision: 40, changes: [{ key: '/registry/pods/shop/web' }] }],
      [true, 'etcd.revision', { revision: 41, changes: [{ key }] }],
      [false, 'etcd.revision', { revision: 42, changes: [{ key }] }],
      [true, 'apiserver.watch-sent', { revision: 41 }, { id: 99 }],
      [false, 'apiserver.watch-sent', { revision: 42 }, { id: 98 }],
      [true, 'net.message', {}, { cause: 99 }],
      [false, 'net.message', {}, { cause: 98 }],
      [false, 'net.message', {}, { cause: 14 }],
    ]),
  ).toMatchObject({ entry: { key, index: 7 }, revision: 41 }));

it('takes any name for a request with generateName', () =>
  void follow([[true, 'etcd.proposed', { key, index: 7 }]], { ...createRequest, name: '' }));

it('stops following after thirty seconds', () =>
  void follow([
    [true, 'apiserver.webhook', {}, { atMs: 30_000 }],
    [false, 'apiserver.webhook', {}, { atMs: 30_001 }],
    [false, 'apiserver.webhook'],
  ]));

it("finds a command's latest main request", () => {
  const log = new RequestLog(undefined as never);
  for (const id of [1, 2, 3, 4]) log.follow({ ...createRequest, id }, id * 10, id !== 3);
  expect([5, 20, 39, 40].map((atMs) => log.find(undefined, atMs)?.request.id)).toEqual([
    undefined,
    2,
    2,
    4,
  ]);
  expect(log.find(3, 0)?.atMs).toBe(30);
});
