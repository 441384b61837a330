import { describe, expect, test } from 'vitest';
import type { PodRecord } from '#scene/records.ts';
import { SceneStore } from './scene-store.ts';

function pod(name: string, node: string, more: Partial<PodRecord> = {}): PodRecord {
  return {
    table: 'pod',
    id: `pod:${name}`,
    uid: name,
    namespace: 'default',
    name,
    node,
    ip: '',
    phase: 'Running',
    status: 'Running',
    mark: 'ready',
    readyContainers: 1,
    totalContainers: 1,
    restarts: 0,
    containers: [],
    owner: null,
    labels: {},
    isStatic: false,
    createdMs: 0,
    ...more,
  };
}

const none = { added: [], updated: [], removed: [] };

describe('scene store', () => {
  test('a pod keeps its slot, and the slot of a gone one stays empty while its ghost is there', () => {
    const room = new SceneStore();
    room.restart([pod('a', 'n'), pod('b', 'n'), pod('c', 'n')]);
    room.applyFrame([{ ...none, removed: [pod('a', 'n')] }], 1000);
    room.applyFrame([{ ...none, added: [pod('d', 'n')] }], 1001);

    const slot = (name: string) =>
      room.state.podsByNode.get('n')?.find((each) => each.name === name)?.slot;
    expect([slot('b'), slot('c'), slot('d')]).toEqual([1, 2, 3]);
    room.sweepGhosts(60_000);
    room.applyFrame([{ ...none, added: [pod('e', 'n')] }], 60_001);
    expect([slot('b'), slot('e')]).toEqual([1, 0]);
  });

  test('a pod that is bound moves from waiting to its node', () => {
    const room = new SceneStore();
    room.restart([pod('a', '')]);
    room.applyFrame([{ ...none, updated: [pod('a', 'n')] }], 0);

    const { podsByNode } = room.state;
    expect([podsByNode.get('')?.length, podsByNode.get('n')?.length]).toEqual([0, 1]);
  });

  test("the system's own pods are drawn only while they fail, or when they are asked for", () => {
    const room = new SceneStore();
    const agent = pod('agent', 'n', { namespace: 'kube-system' });
    const names = () => room.state.podsByNode.get('n')?.map(({ name }) => name);
    room.restart([agent, pod('web', 'n')]);
    expect(names()).toEqual(['web']);
    room.applyFrame([{ ...none, updated: [{ ...agent, mark: 'failing' }] }], 0);
    expect(names()).toEqual(['web', 'agent']);
    room.applyFrame([{ ...none, updated: [agent] }], 0);
    expect(names()).toEqual(['web']);
    room.showSystemPods(true);
    expect(names()).toEqual(['web', 'agent']);
  });

  test('lists of machines that did not change stay the same', () => {
    const room = new SceneStore();
    room.restart([pod('a', 'n1'), pod('b', 'n2')]);

    const before = room.state.podsByNode.get('n1');
    room.applyFrame([{ ...none, added: [pod('c', 'n2')] }], 0);
    expect(room.state.podsByNode.get('n1')).toBe(before);
  });

  test('a pod is found by its name until it goes or the run restarts, and no frame copies the table', () => {
    const room = new SceneStore();
    room.restart([pod('a', 'n'), pod('b', 'n')]);

    const { pods } = room.state;
    const successor = pod('a', 'm', { id: 'pod:a2' });
    room.applyFrame([{ ...none, removed: [...pods.values()], added: [successor] }], 0);
    expect(room.state.pods).toBe(pods);
    expect([...room.state.podsByElementId]).toEqual([['pod:default/a', successor]]);
    room.restart([]);
    expect(room.state).toMatchObject({ pods: new Map(), podsByElementId: new Map() });
  });

  test('applying a diff and then its reverse gives the same scene', () => {
    const room = new SceneStore();
    room.restart([pod('a', 'n')]);

    const after = pod('a', 'n', { mark: 'failing' });
    room.applyFrame([{ added: [pod('b', 'n')], updated: [after], removed: [] }], 0);
    room.applyFrame([{ added: [], updated: [pod('a', 'n')], removed: [pod('b', 'n')] }], 0);
    expect([...room.state.pods.values()]).toEqual([pod('a', 'n')]);
  });
});
