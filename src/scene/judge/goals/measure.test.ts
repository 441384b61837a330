// Tests that a lesson's check matches exactly what it specifies, and no near misses. The records
// have only the relevant fields.
import { expect, it } from 'vitest';
import type { SceneRecord } from '../../record/records.ts';
import type { CheckBody } from './goal.ts';
import { measure } from './measure.ts';

const on = (body: CheckBody, records: readonly object[]) =>
  measure(body, { records: () => records as readonly SceneRecord[] });
const exactly = (value: number) => ({ op: '=', value }) as const;

it('counts a node once, and only for a ready pod that the selector matches', () => {
  const pod = (node: string, mark = 'ready', app = 'web') => ({
    table: 'pod',
    namespace: 'default',
    node,
    mark,
    labels: { app },
  });
  const pods = [pod('a'), pod('a'), pod('b'), pod('c', 'failing'), pod('d', 'ready', 'db')];
  expect(
    on({ word: 'placed', namespace: 'default', selector: { app: 'web' }, nodes: exactly(2) }, pods)
      .met,
  ).toBe(true);
});

it('does not take a silent node for one that reports a problem, nor a missing node for either', () => {
  const nodes = [{ table: 'node', name: 'a', ready: 'Unknown' }];
  expect(on({ word: 'node', name: 'a', ready: 'Unknown' }, nodes).met).toBe(true);
  expect(on({ word: 'node', name: 'a', ready: 'False' }, nodes)).toEqual({
    met: false,
    now: { kind: 'ready', value: 'Unknown' },
  });
  expect(on({ word: 'node', name: 'b', ready: 'Unknown' }, nodes).met).toBe(false);
});

it('counts a process as restarted or standing by only while it runs', () => {
  const copy = (state: string, incarnation: number) => ({
    table: 'process',
    name: 'scheduler',
    state,
    incarnation,
    standby: true,
  });
  const copies = [copy('running', 1), copy('running', 2), copy('exited', 2), copy('frozen', 2)];
  expect(on({ word: 'restarted', process: 'scheduler', count: exactly(1) }, copies).met).toBe(true);
  expect(on({ word: 'standby', process: 'scheduler', count: exactly(2) }, copies).met).toBe(true);
});

it('calls etcd agreed only if the running members follow one leader in one term', () => {
  const member = (role: string, term: number, state = 'running') => ({
    table: 'process',
    state,
    raft: { role, term, leader: 'a' },
  });
  const check = { word: 'etcd', healthy: exactly(2), leader: true, agreed: true } as const;
  expect(
    on(check, [member('leader', 2), member('follower', 2), member('follower', 1, 'exited')]).met,
  ).toBe(true);
  expect(on(check, [member('leader', 2), member('follower', 2), member('follower', 1)]).met).toBe(
    false,
  );
  expect(
    on(check, [member('leader', 2, 'frozen'), member('follower', 2), member('follower', 2)]).met,
  ).toBe(false);
});

it('judges traffic by its last seconds, once there are enough of them, and never rounds up to 100 percent', () => {
  const after = (...failures: number[]) =>
    on({ word: 'http', target: 'web', success: exactly(100), seconds: 2 }, [
      {
        table: 'traffic',
        target: 'web',
        ratePerSecond: 200,
        seconds: failures.map((failed) => ({ ok: 200 - failed, failed })),
      },
    ]);
  expect(after()).toEqual({ met: false, now: undefined });
  expect(after(0)).toMatchObject({ met: false, now: { isEarly: true } });
  expect(after(200, 0, 0).met).toBe(true);
  expect(after(0, 1)).toMatchObject({ met: false, now: { value: 99 } });
});

it('does not reach an exact count on the way to another', () => {
  const pods = (...marks: string[]) =>
    marks.map((mark) => ({ table: 'pod', namespace: '', labels: {}, restarts: 0, mark }));
  const any = { namespace: '', selector: {}, node: '', notNode: '', status: '', image: '' };
  const two = { ...any, word: 'pods', restarts: exactly(0), count: exactly(2) } as const;
  const twoReady = { ...two, mark: 'ready' };
  expect(on(twoReady, pods('ready', 'ready', 'creating')).met).toBe(false);
  expect(on(twoReady, pods('ready', 'ready', 'pending', 'terminating')).met).toBe(true);

  const atLeastTwo = { ...twoReady, count: { op: '>=', value: 2 } } as const;
  expect(on(atLeastTwo, pods('ready', 'ready', 'creating')).met).toBe(true);
  expect(on({ ...two, mark: '' }, pods('ready', 'terminating')).met).toBe(false);
  expect(on({ ...two, mark: '' }, pods('ready', 'creating')).met).toBe(true);
});
