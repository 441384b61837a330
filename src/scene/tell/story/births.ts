// A pod's birth, in three beats: a controller creates it, the scheduler places it, and a kubelet sets
// it up. Each beat rests on its own effects, so a pod that stays Pending has only the first.
import { defineTexts, type Sentence } from '#text/text.ts';
import { compareBytes } from '#lang/go/go-text.ts';
import { sameJson } from '#lib/equality.ts';
import { shortList, shortMachine } from '../../record/names.ts';
import { isSystemNamespace } from '../../model/application.ts';
import { parseRef, type Ref } from '../../model/catalog.ts';
import { effectsOf, hasType, isAction, versionsOf } from '../../judge/effects/effect.ts';
import type { Effect } from '../../judge/effects/effect.ts';
import { maxAlike } from './diagram.ts';
import { objectsOf } from './explainer.ts';
import { isPressureEviction } from './explainers/evictions.ts';
import { isBinding } from './explainers/scheduling.ts';
import { watchOfPod } from './explainers/pod-start.ts';
import { actorElementId, apiServerElementId, arrow, arrowLabels } from './step.ts';
import { elementIdOf, watchArrow } from './step.ts';
import { inWaves } from './waves.ts';
import type { Arrow, Birth, BirthBeat } from './story.ts';

const texts = defineTexts('birth', {
  created: 'The controllers create {{names, pods}}.',
  createdWithOwners: {
    one: 'The controllers create a {{kind}} and {{names, pods}}.',
    other: 'The controllers create {{count}} {{kind}}s and {{names, pods}}.',
  },
  stored: 'The API server stores {{names, pods}}.',
  placed: 'The scheduler assigns {{names, pods}} to {{nodes, and}}.',
  started: {
    one: 'The kubelet on {{nodes}} sets up {{names, pods}}.',
    other: 'The kubelets on {{nodes, and}} set up {{names, pods}}.',
  },
});

type Stage = BirthBeat['stage'];
type Effects = readonly [Effect, ...Effect[]];

const stages: readonly Stage[] = ['created', 'placed', 'started'];
/** By its third wave, an input only repeats itself. */
export const maxStagedWaves = 2;

const podOf = (effect: Effect) =>
  hasType(effect, 'write') ? versionsOf(effect, 'Pod').after : effect.pod;

const uidOf = (effect: Effect): string =>
  hasType(effect, 'kubelet.pod-seen') ? effect.data.uid : (podOf(effect)?.metadata.uid ?? '');

const nodesOf = (effects: Effects): readonly string[] => [
  ...new Set(effects.map((each) => shortMachine(podOf(each)?.spec.nodeName ?? each.place.machine))),
];

/** Also names the owners that a controller has created for these pods, such as their ReplicaSet. */
function describeCreation(effects: Effects, burst: readonly Effect[]): Sentence {
  const { names } = objectsOf(effects);
  const uids = new Set(effects.map((each) => podOf(each)?.metadata.ownerReferences?.[0]?.uid));
  const owners = effectsOf(burst, 'write')
    .filter(({ actor, data }) => actor !== 'user' && data.action === 'create')
    .filter(({ data }) => uids.has(data.object.metadata.uid));
  const [kind, other] = new Set(owners.map(({ data }) => data.object.kind));

  return kind === undefined || other !== undefined
    ? texts.created({ names })
    : texts.createdWithOwners({ kind, count: owners.length, names });
}

function describe(stage: Stage, effects: Effects, burst: readonly Effect[]): Sentence {
  if (stage === 'created') return describeCreation(effects, burst);

  const { names } = objectsOf(effects);
  const nodes = nodesOf(effects).toSorted();
  return stage === 'placed'
    ? texts.placed({ names, nodes: shortList(nodes) })
    : texts.started({ names, nodes: shortList(nodes), count: nodes.length });
}

/** The watch event that reached the actor, and its request. A kubelet is only notified. */
function arrowsOf(stage: Stage, effects: Effects): readonly Arrow[] {
  const [first] = effects;
  const count = effects.length;
  if (!hasType(first, 'write')) {
    const byNode = Map.groupBy(effects, ({ place }) => place.machine);
    return [...byNode.values()].slice(0, maxAlike).map((own) => ({
      ...watchOfPod(own[0] ?? first),
      text: arrowLabels.seesOwnPods({ count: own.length }),
    }));
  }

  const [actor, server] = [actorElementId(first), apiServerElementId(first.data.server)];
  const watch = watchArrow(server, actor);
  if (stage === 'created') return [watch, arrow(actor, server, arrowLabels.createsPods({ count }))];

  const nodes = shortList(nodesOf(effects).toSorted());
  return [
    { ...watch, text: arrowLabels.seesPods({ count }) },
    arrow(actor, server, arrowLabels.binds({ nodes })),
  ];
}

function toBeat(stage: Stage, effects: Effects, burst: readonly Effect[]): BirthBeat {
  const [first] = effects;
  const actors = new Set(effects.map(actorElementId));
  // In the order of their nodes, the pods' flights from the tray don't cross.
  const nodeOf = (effect: Effect) => podOf(effect)?.spec.nodeName ?? '';
  const pods = effects.toSorted((a, b) => compareBytes(nodeOf(a), nodeOf(b)));

  const beat = {
    stage,
    sentence: describe(stage, effects, burst),
    actor: actorElementId(first),
    highlighted: [...actors, ...effects.map(({ object = '' }) => elementIdOf(object))],
    arrows: arrowsOf(stage, effects),
    podIds: pods.map((each) => `pod:${uidOf(each)}`),
    workloads: [...new Set(effects.map((each) => elementIdOf(each.workload ?? each.object ?? '')))],
    fromMs: first.atMs,
    toMs: (effects.at(-1) ?? first).atMs,
  };
  if (!hasType(first, 'write') || effects.some(({ actor }) => actor !== 'user')) return beat;

  const actor = apiServerElementId(first.data.server);
  const highlighted = beat.highlighted.with(0, actor);
  return {
    ...beat,
    sentence: texts.stored(objectsOf(effects)),
    actor,
    highlighted,
    arrows: [],
    isBare: true,
  };
}

/** Finds the births in one story. Pass it each burst, in order. */
export class Births {
  /** The uids of the pods whose placement was staged. */
  private readonly placed = new Set<string>();
  private readonly rolledOut = new Set<Ref | undefined>();
  private readonly counts = { created: 0, placed: 0 };

  of(burst: readonly Effect[]): readonly Birth[] {
    for (const effect of burst) if (changesTemplate(effect)) this.rolledOut.add(effect.workload);

    const staged = burst.filter(
      (effect) =>
        stageOf(effect) !== undefined &&
        !isSystemNamespace(parseRef(effect.object ?? '').namespace),
    );

    return inWaves(staged).flatMap((wave) => {
      const [first, ...others] = stages.flatMap((stage) => this.beatOf(stage, wave, burst) ?? []);
      const isRollout = wave.every(({ workload }) => this.rolledOut.has(workload));
      return first ? [{ beats: [first, ...others], isRollout } satisfies Birth] : [];
    });
  }

  private beatOf(
    stage: Stage,
    wave: readonly Effect[],
    burst: readonly Effect[],
  ): BirthBeat | undefined {
    // A kubelet also sees its pods when it restarts, and those that never lacked a node.
    const refused = new Set(effectsOf(burst, 'kubelet.rejected').map(({ data }) => data.uid));
    // One that has just evicted a pod may refuse the next only after this burst.
    const evicting = effectsOf(burst, 'write')
      .filter(isPressureEviction)
      .map(({ place }) => place.machine);
    const isSetUp = (effect: Effect) =>
      this.placed.delete(uidOf(effect)) &&
      !refused.has(uidOf(effect)) &&
      !evicting.includes(effect.place.machine);
    const all = wave.filter(
      (each) => stageOf(each) === stage && (stage !== 'started' || isSetUp(each)),
    );
    // A file may have bare pods beside a workload's, and the controllers create only the latter.
    const ofCluster = all.filter(({ actor }) => actor !== 'user');
    const [first, ...others] = ofCluster.length > 0 ? ofCluster : all;
    if (first === undefined) return undefined;
    if (stage !== 'started' && ++this.counts[stage] > maxStagedWaves) return undefined;

    if (stage === 'placed') for (const each of [first, ...others]) this.placed.add(uidOf(each));
    return toBeat(stage, [first, ...others], burst);
  }
}

function stageOf(effect: Effect): Stage | undefined {
  if (hasType(effect, 'kubelet.pod-seen')) return 'started';
  if (!hasType(effect, 'write')) return undefined;
  if (isBinding(effect)) return 'placed';

  return isAction(effect, 'create', 'Pod') && !podOf(effect)?.spec.nodeName ? 'created' : undefined;
}

function changesTemplate(effect: Effect): boolean {
  if (!hasType(effect, 'write') || effect.object !== effect.workload) return false;

  const [before, after] = [effect.data.before, effect.data.object].map(
    (each) => (each as { spec?: { template?: unknown } } | undefined)?.spec?.template,
  );

  return before !== undefined && !sameJson(before, after);
}
