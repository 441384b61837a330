// Tests the two worker failures of a first visit, on the demo shop.
import { expect, it } from 'vitest';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { effectsOf } from '#scene/judge/effects/effect.ts';
import { shop } from '../../clusters/first-visit.ts';
import { SceneStore } from '../../store/mirror/scene-store.ts';
import { harderFailure } from './first-offer.ts';
import { ownFaults } from './own-faults.ts';

it('powers off a worker that the shop recovers from within a minute, and then offers the other', () => {
  const bench = new Workbench(shop.run);
  const records = () => [...bench.live.scene.store.records()];
  const offerAfter = (revived: string) => {
    const scene = new SceneStore();
    scene.restart(records());
    return harderFailure(scene.state, revived);
  };

  bench.wait(60);

  const [machine = ''] = ownFaults(records()).find(({ id }) => id === 'worker')?.machines ?? [];
  const { event } = bench.live.perform({ do: 'power', machine, on: false });
  bench.wait(70);

  const effects = bench.live.scene.effects.get(event)?.effects ?? [];
  const { state, outageMs } = effectsOf(effects, 'traffic').at(-1)?.data ?? {};
  expect(state).toBe('recovered');
  expect(outageMs).toBeLessThanOrEqual(60_000);

  bench.live.perform({ do: 'power', machine, on: true });
  bench.wait(40);

  const cart = records().find((each) => each.table === 'pod' && each.labels['app'] === 'cart');
  const cartNode = cart?.table === 'pod' ? cart.node : '';
  expect(offerAfter(machine)?.command).toEqual({ do: 'power', machine: cartNode, on: false });
  expect(offerAfter(cartNode), "the user has just seen that one's failure").toBeUndefined();
});
