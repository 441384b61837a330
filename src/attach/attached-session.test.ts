// Tests the picture and stories derived from a cache, for clusters that differ from our own.
import { expect, test } from 'vitest';
import { applyDiff } from '#scene/record/diff.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import type { FromSession } from '#session/protocol.ts';
import { rolloutOf } from './rollout.ts';
import { AttachedSession } from './attached-session.ts';
import { ClusterCache } from './cache.ts';
import type { Kind } from './resources.ts';

function attach() {
  let nowMs = 0;
  const cache = new ClusterCache(() => nowMs);
  const session = new AttachedSession(cache);
  const scene = new Map<string, SceneRecord>();
  const messages: FromSession[] = [];
  session.listen((message) =>
    message.kind === 'frame' ? applyDiff(scene, message.frame.diff) : messages.push(message),
  );

  const put = (
    kind: Kind,
    name: string,
    fields: object = {},
    metadata: object = {},
    isWatched = true,
  ) =>
    cache
      .sink(kind)
      .put({ kind, metadata: { name, uid: name, ...metadata }, ...fields }, isWatched);

  /** Advances time, and returns a story's sentence keys. */
  const told = (afterMs = 100, index = 0) => {
    nowMs += afterMs;
    session.tick();

    const story = session.stories[index]?.story;
    return [...(story?.steps ?? []), story?.end]
      .flatMap((step) => step?.sentence.key.replace('real.', '') ?? [])
      .join(' ');
  };

  return { cache, session, scene, messages, put, told };
}

const ownedBy = (name: string) => ({ ownerReferences: [{ kind: 'StatefulSet', name, uid: name }] });
const ready = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
const rolledOut = (replicas: number) => ({
  spec: { replicas },
  status: { replicas, updatedReplicas: replicas, availableReplicas: replicas },
});

test('refuses commands', () => {
  const { session, messages } = attach();
  session.post({
    kind: 'command',
    id: 7,
    command: { do: 'run', machine: 'laptop', line: 'kubectl delete ns prod' },
  });
  expect(messages.at(-1)).toMatchObject({ kind: 'refused', id: 7 });
});

test('draws 1,000 nodes and 30,000 pods', () => {
  const { session, scene, put } = attach();
  for (let n = 0; n < 1000; n++) put('Node', `n${n}`, { status: ready });
  for (let n = 0; n < 30_000; n++)
    put('Pod', `p${n}`, { spec: { nodeName: `n${n % 1000}` } }, {}, false);
  session.tick();
  expect(scene.get('node:n777')).toMatchObject({ requested: { pods: 30 } });
  expect([...scene.values()].filter(({ table }) => table === 'pod')).toHaveLength(30_000);
});

test('a stuck rollout counts the old pod that is the available one', () => {
  const status = { replicas: 2, updatedReplicas: 1, availableReplicas: 1 };
  expect(rolloutOf({ kind: 'Deployment', spec: { replicas: 1 }, status })).toMatchObject({
    state: 'rolling',
    updated: 1,
    old: 1,
  });
});

test('the Lease decides which scheduler leads, until it expires', () => {
  const { session, scene, put, told } = attach();
  for (const name of ['cp1', 'cp10']) {
    put(
      'Node',
      `${name}.internal`,
      {},
      { labels: { 'node-role.kubernetes.io/control-plane': '' } },
    );
    put(
      'Pod',
      name,
      { spec: { nodeName: `${name}.internal` }, status: ready },
      { namespace: 'kube-system', labels: { component: 'kube-scheduler' } },
    );
  }

  put(
    'Lease',
    'kube-scheduler',
    { spec: { holderIdentity: 'cp10_3f2a', leaseDurationSeconds: 15 } },
    { namespace: 'kube-system' },
  );
  session.tick();
  expect([...scene.values()].filter(({ table }) => table === 'process')).toMatchObject([
    { name: 'cp1', standby: true },
    { name: 'cp10', lease: 'kube-system/kube-scheduler' },
  ]);
  put('Lease', 'another');
  told(16_000);
  expect(scene.get('process:cp10.internal/cp10')).toMatchObject({ lease: '' });
});

test('a story has the same steps whichever watch is ahead', () => {
  for (const isPodFirst of [true, false]) {
    const { put, told } = attach();
    const arrivals = [
      () => put('Pod', 'db-0', { spec: { nodeName: 'n1' }, status: ready }, ownedBy('db')),
      () => put('StatefulSet', 'db', rolledOut(1)),
    ];

    for (const arrive of isPodFirst ? arrivals : arrivals.reverse()) {
      arrive();
      told();
    }

    expect(told()).toBe('created-by-unknown stored pod bound ready progress end.done');
  }
});

test('a story quotes why a pod waits, and ends when its object changes again or is deleted', () => {
  const { cache, put, told } = attach();
  put('StatefulSet', 'db', { spec: { replicas: 1 } });
  put('Pod', 'db-0', {}, ownedBy('db'));
  put('Event', 'e', {
    type: 'Warning',
    reason: 'FailedScheduling',
    involvedObject: { uid: 'db-0' },
  });
  told();
  expect(told(60_000)).toBe('created-by-unknown stored pod event');
  put('StatefulSet', 'db', { spec: { replicas: 2 } });
  expect(told(100, 1)).toMatch(/event end.superseded$/);
  cache.sink('StatefulSet').remove('db');
  expect(told()).toBe('changed-by-unknown stored end.deleted');
});

test('a story survives a background tab, whose timer fires once a minute', () => {
  const { put, told } = attach();
  put('StatefulSet', 'db', { spec: { replicas: 1 } });
  put('Pod', 'db-0', {}, ownedBy('db'));
  expect(told(60_000)).toBe('created-by-unknown stored pod');
});

test('scaling down names the manager of the changed field and follows no pod', () => {
  const { session, put, told } = attach();
  const entry = (manager: string, field: string, time?: string) => ({
    manager,
    time,
    fieldsV1: { 'f:spec': { [`f:${field}`]: {} } },
  });
  put('StatefulSet', 'db', rolledOut(2), {}, false);
  put('Pod', 'db-0', {}, ownedBy('db'), false);
  put('StatefulSet', 'db', rolledOut(1), {
    managedFields: [entry('helm', 'template', 'then'), entry('kubectl', 'replicas')],
  });
  expect(told(3000)).toBe('changed stored progress end.done');
  expect(session.stories[0]?.manager).toBe('kubectl');
});
