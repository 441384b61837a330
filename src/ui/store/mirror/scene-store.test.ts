import { describe, expect, test } from 'vitest';
import type { SceneRecord } from '#scene/record/records.ts';
import { object, pod } from '../../pictures/map/testing/literals.ts';
import { SceneStore } from './scene-store.ts';

const none = { added: [], updated: [], removed: [] };

describe('scene store', () => {
  test('a pod that is bound moves from waiting to its node', () => {
    const room = new SceneStore();
    room.restart([pod('a', '')]);
    room.applyFrame([{ ...none, updated: [pod('a', 'n')] }]);

    const { podsByNode } = room.state;
    expect([podsByNode.get('')?.length, podsByNode.get('n')?.length]).toEqual([0, 1]);
  });

  test('an embed can leave out the demo shop, with its processes, timers, visitors and calls', () => {
    const cart = { ...pod('cart', 'n'), namespace: 'shop' };
    const others = [
      { table: 'process', id: 'process:n/app/cart', machine: 'n', pod: cart.id },
      { table: 'wait', id: 'wait:cart', subject: 'shop/cart' },
      { table: 'traffic', id: 'traffic:web', target: 'web.shop:80' },
    ] as unknown as SceneRecord[];
    const own = pod('a', 'n');

    const scene = new SceneStore('shop');
    scene.restart([...others, cart, own]);
    scene.applyFrame([{ ...none, updated: [cart] }]);
    expect([...scene.records()]).toEqual([own]);

    const isHidden = (process: string, service: string) =>
      scene.hidden?.hasCall({ from: { machine: 'n', process }, service });
    expect(isHidden('client', 'shop/web')).toBe(true);
    expect(isHidden('app/cart', 'kube-system/kube-dns')).toBe(true);
    expect(isHidden('app/a', 'default/web')).toBe(false);
  });

  test('Undo keeps the colors, and a reload gives them by age, whichever is drawn first', () => {
    const web = object('Deployment', 'web', { createdMs: 1 });
    const db = object('StatefulSet', 'db', { createdMs: 2 });
    const scene = new SceneStore();
    scene.restart([db, web]);
    expect(scene.workloadColor('default', 'db')).toBe('owner-1');

    scene.restart([db]);
    expect(scene.workloadColor('default', 'db')).toBe('owner-1');
    expect(scene.workloadColor('default', 'new')).toBe('owner-2');

    scene.restart([{ ...db, uid: 'of another cluster' }]);
    expect(scene.workloadColor('default', 'db')).toBe('owner-0');
  });

  test('lists of machines that did not change stay the same', () => {
    const room = new SceneStore();
    room.restart([pod('a', 'n1'), pod('b', 'n2')]);

    const before = room.state.podsByNode.get('n1');
    room.applyFrame([{ ...none, added: [pod('c', 'n2')] }]);
    expect(room.state.podsByNode.get('n1')).toBe(before);
  });

  test('a pod is found by its name until it goes or the run restarts, and no frame copies the table', () => {
    const room = new SceneStore();
    room.restart([pod('a', 'n'), pod('b', 'n')]);

    const { pods } = room.state;
    const successor = pod('a', 'm', { id: 'pod:a2' });
    room.applyFrame([{ ...none, removed: [...pods.values()], added: [successor] }]);
    expect(room.state.pods).toBe(pods);
    expect([...room.state.podsByElementId]).toEqual([['pod:default/a', successor]]);
    room.restart([]);
    expect(room.state).toMatchObject({ pods: new Map(), podsByElementId: new Map() });
  });

  test('applying a diff and then its reverse gives the same scene', () => {
    const room = new SceneStore();
    room.restart([pod('a', 'n')]);

    const after = pod('a', 'n', { mark: 'failing' });
    room.applyFrame([{ added: [pod('b', 'n')], updated: [after], removed: [] }]);
    room.applyFrame([{ added: [], updated: [pod('a', 'n')], removed: [pod('b', 'n')] }]);
    expect([...room.state.pods.values()]).toEqual([pod('a', 'n')]);
  });
});
