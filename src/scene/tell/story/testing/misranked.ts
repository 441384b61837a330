// Finds sentences that name the demo shop's pods, while they only count the user's.
import type { Sentence } from '#text/text.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { shortPod } from '../../../record/names.ts';
import type { Scene } from '../../../scene.ts';
import { isSystemNamespace } from '../../../model/application.ts';
import type { Story } from '../story.ts';
import { say } from './words.ts';

/** How far from its sentence a pod's change may be, in virtual milliseconds. */
const nearMs = 250;

/**
 * It doesn't use the ranking. A list leaves the user's pods out if it names only the shop's, has more,
 * and either a user's pod has the same part in that step, or the shop has too few pods to explain it.
 */
export function findMisranked(story: Story, scene: Scene, nowMs: number): readonly string[] {
  const versions = scene.snapshot(nowMs).histories<Pod>('Pod', '').flat();
  const shop = versions.flatMap(({ object }) =>
    object?.metadata.namespace === 'shop' ? object : [],
  );

  const isUsers = (id: string) => {
    const [, namespace] = /^(?:pod:|Pod\/)([^/]+)/.exec(id) ?? [];
    return namespace !== undefined && namespace !== 'shop' && !isSystemNamespace(namespace);
  };

  const isWrong = (sentence: Sentence, subjects: readonly string[], atMs: number) =>
    Object.values(sentence.params).some((value) => {
      const names = String(value).replaceAll('Pod ', '').split(', ');
      const more = Number(/^\+(\d+)$/.exec(names.pop() ?? '')?.[1] ?? 0);
      const isShops = (name: string) =>
        shop.some(({ metadata }) => shortPod(metadata.name) === name);
      if (more === 0 || !names.every(isShops)) return false;

      const near = versions.filter((each) => Math.abs(each.atMs - atMs) < nearMs);
      const changed = new Set(
        near.flatMap(({ object }) =>
          object ? `Pod/${object.metadata.namespace}/${object.metadata.name}` : [],
        ),
      );
      const ofShop = [...changed].filter((ref) => ref.startsWith('Pod/shop/')).length;
      const isExplained = ofShop >= names.length + more || ![...changed].some(isUsers);
      return subjects.some(isUsers) || !isExplained;
    });

  const waves = story.bursts?.flatMap((burst) => burst.waves) ?? [];
  const wrong = [
    ...story.steps.filter(({ sentence, highlighted, atMs }) =>
      isWrong(sentence, highlighted, atMs),
    ),
    ...waves.filter(({ sentence, toMs }) => isWrong(sentence, [], toMs)),
    ...(story.end?.summary?.rows ?? []).filter(({ sentence, objects }) =>
      isWrong(sentence, objects, -Infinity),
    ),
  ];

  return wrong.map(({ sentence }) => say('en', sentence));
}
