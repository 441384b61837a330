// What follows the first screen's buttons: a Service for its Deployment, and a harder failure.
import { defineText } from '#actions/text.ts';
import { shortMachine } from '#scene/history/names.ts';
import { lonePods } from '#scene/story/workers.ts';
import type { Offer } from '#scene/view/offer.ts';
import type { SceneState } from '../../store/picture/scene-store.ts';

const expose: Offer = {
  label: defineText('offer.expose', { en: 'Add a Service', ko: '서비스 추가하기' })(),
  command: { do: 'run', machine: 'laptop', line: 'kubectl expose deployment hello --port=80' },
};

/** Only for the example's own image, because that is the one whose port we know. */
export function firstOffer({ objects, podsByNode }: SceneState): Offer | undefined {
  if (!objects.has('object:apps/deployments/default/hello')) return undefined;
  if (objects.has('object:/services/default/hello')) return undefined;

  const pod = [...podsByNode.values()].flat().find(({ labels }) => labels['app'] === 'hello');
  return pod?.mark === 'ready' && pod.containers[0]?.image === 'nginx' ? expose : undefined;
}

const powerOffOther = defineText('offer.power-off-other', {
  en: 'Power off {{machine}}, with the only {{app}} pod',
  ko: '하나뿐인 {{app}} 파드가 있는 {{machine}} 끄기',
});

/**
 * The first screen powers off a worker that the shop can spare. Once the shop is whole again, this
 * offers the one that it can't. `revived` is the machine that the user has just powered on.
 */
export function harderFailure(scene: SceneState, revived: string): Offer | undefined {
  const shop = [...scene.pods.values()].filter(({ namespace }) => namespace === 'shop');
  const isWhole = shop.every(({ mark, node }) => mark === 'ready' && scene.machines.get(node)?.on);
  const [lone] = lonePods(shop);
  const wasSpare = scene.machines.get(revived)?.role === 'worker' && revived !== lone?.node;
  if (lone === undefined || !isWhole || !wasSpare) return undefined;

  return {
    label: powerOffOther({
      machine: shortMachine(lone.node),
      app: lone.labels['app'] ?? lone.name,
    }),
    command: { do: 'power', machine: lone.node, on: false },
  };
}
