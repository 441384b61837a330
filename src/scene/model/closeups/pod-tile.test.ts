// When a close-up draws a pod as dead.
import { expect, it } from 'vitest';
import type { Pod } from '#api/generated/core-v1.ts';
import { podTile } from './pod-tile.ts';
import { LiteralHistory, namespace } from './testing/literal-history.ts';

it('draws a pod as dead only once it is bound to the node without power', () => {
  const history = new LiteralHistory().powerOff('w1');
  history.pod('web', { spec: { nodeName: '' }, waiting: 'Pending' });
  history.trace('controller.node-silent').pod('web', { waiting: 'Pending' });

  // The step is about the traced event, which comes before the binding in the same instant.
  const tiles = [history.step(), history.snapshot()].map((snapshot) =>
    podTile(snapshot, snapshot.get<Pod>('Pod', namespace, 'web') as Pod),
  );
  expect(tiles.map(({ state }) => state === 'down')).toEqual([false, true]);
});
