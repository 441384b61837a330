// The write close-up: replication, the commit and the watchers.
import { expect, it } from 'vitest';
import { writeModel } from './write.ts';
import { createRequest, LiteralHistory } from '../testing/literal-history.ts';

const key = '/registry/deployments/shop/web';

function write() {
  const history = new LiteralHistory();
  history.request = createRequest;
  for (const machine of ['m1', 'm2', 'm3']) history.process(machine, 'etcd');
  history.trace('etcd.role', { role: 'leader', term: 1 }, 'm2').cut('m2', 'm3');
  history.at(10).trace('etcd.proposed', { key }).trace('etcd.appended', {}, 'm2');
  history.at(20).trace('etcd.appended', {}, 'm1').trace('etcd.committed');
  return history.trace('etcd.revision', { revision: 77 });
}

const modelAt = (atMs: number, history = write()) =>
  writeModel(history.snapshot(atMs), { name: 'write', arrival: 1 });

it('shows only the members until the request reaches etcd', () => {
  expect(modelAt(9)).toBeUndefined();
  expect(writeModel(write().snapshot(9), { name: 'write' })).toMatchObject({
    entry: undefined,
    needed: 2,
  });
});

it("isn't committed while only the leader has the entry", () => {
  expect(modelAt(10)).toMatchObject({
    entry: { kind: 'Deployment', name: 'web', key },
    isCommitted: false,
    revision: undefined,
    members: [
      { isLeader: false, hasEntry: false, state: 'running' },
      { isLeader: true, hasEntry: true, state: 'running' },
      { isLeader: false, hasEntry: false, state: 'cut' },
    ],
  });
});

it('commits without the member that is cut off', () => {
  expect(modelAt(20)).toMatchObject({
    isCommitted: true,
    revision: 77,
    members: [{ hasEntry: true }, { hasEntry: true }, { hasEntry: false }],
  });
});

it('counts each watching process once, and skips the load balancer', () => {
  const history = write();
  for (const machine of ['w1', 'w2', 'w1'])
    history.trace('net.message', { to: { machine, process: 'kube-proxy/pod' } });
  history.trace('net.message', { to: { machine: 'lb', process: 'load-balancer' } });
  expect(modelAt(20, history)?.watchers).toEqual({
    shown: [{ program: 'kube-proxy', count: 2 }],
    more: 0,
  });
});
