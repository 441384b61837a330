// The scheduler filters and scores nodes, and may preempt pods.
import { defineTexts, type Sentence, findSentence } from '#text/text.ts';
import type { Node } from '#api/generated/core-v1.ts';
import {
  choiceModel,
  type ChoiceModel,
  type FeasibleNode,
} from '../../../model/closeups/control-plane/choice.ts';
import {
  effectsOf,
  hasType,
  isAction,
  versionsOf,
  type Effect,
} from '../../../judge/effects/effect.ts';
import {
  latestOf,
  defineExplainer,
  settingsOfPod,
  isFollowed,
  isInFocus,
  nameOf,
  objectsOf,
  type Draft,
  type Group,
  type StoryContext,
} from '../explainer.ts';
import { shortList, shortMachine, shortPod } from '../../../record/names.ts';
import { messageLabels } from '../../../record/message-kinds.ts';
import { maxAlike } from '../diagram.ts';
import { actorElementId, apiServerElementId, arrow, arrowLabels, watchArrow } from '../step.ts';
import { machineElementId, podElementId } from '../story.ts';
import { describePodSeen, watchOfPod } from './pod-start.ts';
import { ofPreemption } from '../../../judge/settings/eviction.ts';
import { ofToleration, ofUnschedulable } from '../../../judge/settings/scheduling.ts';
import { momentTexts } from '../../../record/moments.ts';

const texts = defineTexts('explain.scheduling', {
  filters: 'The scheduler finds that {{feasible}} of {{total, node|nodes}} can run {{pod}}.',
  untolerated:
    "The scheduler rules out {{nodes, and}}, because {{pod}} doesn't tolerate the taint `{{taint}}`.",
  aboutFit:
    '**Scoring** counts both CPU and memory, and assumes small requests for containers that set none.',
  aboutFilter: '**Filtering** rules out nodes by taints, labels, free resources and volumes.',
  aboutRefused: '**Filtering** rules out {{nodes, and}}: `{{reason}}`.',
  best: 'The scheduler assigns {{pod}} to {{node}}, which has the highest score.',
  tie: 'The scheduler assigns {{pod}} to {{node}}, which ties for the highest score.',
  only: 'The scheduler assigns {{pod}} to {{node}}, the only node that passed filtering.',
  aboutScore:
    '**Scoring** ranks the nodes that are left. The scheduler only records its choice in the pod.',
  aboutBinding:
    'The scheduler only records this **binding** in the pod. The kubelet does the rest.',
  unbound: "The scheduler picks {{nodes, and}} for {{names, pods}}, but hasn't recorded that yet.",
  several: 'The scheduler assigns {{names, pods}} to {{nodes, and}}.',
  none: 'The scheduler finds no suitable node for {{names, pods}}.',
  aboutNone:
    'An **unschedulable** pod stays Pending. The scheduler tries again when the cluster changes.',
  preempts: 'The scheduler preempts {{names, pods}} to make room.',
  aboutPreemption: '**Preemption** removes lower-priority pods when no node has room for a pod.',
  did: 'Chose {{names, and}} for the pods',
  didNot: 'Found no node for {{names, pods}}',
});

/** What each scoring plugin favors. */
const leads = defineTexts('explain.scoring', {
  NodeResourcesFit: '**Scoring** favors {{node}} mainly for its unrequested CPU and memory.',
  ImageLocality: '**Scoring** favors {{node}} mainly because it already has the image.',
  PodTopologySpread: '**Scoring** favors {{node}} mainly to spread the pods out.',
  NodeAffinity: "**Scoring** favors {{node}} mainly because of the pod's node affinity.",
  InterPodAffinity: '**Scoring** favors {{node}} mainly for pod affinity or anti-affinity.',
  TaintToleration: '**Scoring** favors {{node}} mainly for its fewer PreferNoSchedule taints.',
});

const sum = (scores: readonly number[]) => scores.reduce((total, score) => total + score, 0);

const freeOf = ({ room }: FeasibleNode) => (room ? room.allocatable - room.requested : 0);

/** Names the plugin that puts the winner furthest ahead of the runner-up. */
function aboutScores({ feasible, plugins, isTie }: ChoiceModel): Sentence | undefined {
  const winner = feasible.find(({ isChosen }) => isChosen);
  const [second] = feasible
    .filter((node) => node !== winner)
    .sort((a, b) => sum(b.scores) - sum(a.scores));
  if (isTie || winner === undefined || second === undefined) return undefined;

  const gains = winner.scores.map((score, at) => score - (second.scores[at] ?? 0));
  const plugin = plugins[gains.indexOf(Math.max(...gains))];
  // The picture shows what is free of one resource, which isn't all that this plugin counts.
  if (plugin === 'NodeResourcesFit' && freeOf(winner) <= freeOf(second)) return texts.aboutFit();
  return findSentence(leads, plugin ?? '', { node: winner.name });
}

/** A filter that the pod's own settings ran into. Every pod is kept off the control plane. */
function findOwnFilter({ refused, pod }: ChoiceModel) {
  if (pod.owner?.kind === 'DaemonSet') return undefined;

  const row = refused.find(({ taint }) => taint !== 'node-role.kubernetes.io/control-plane');
  if (row === undefined) return undefined;

  const { shown, more } = row.nodes;
  return { ...row, nodes: (more > 0 ? [...shown, `+${more}`] : shown).join(', ') };
}

const aboutRefused = ({ nodes, reason }: { nodes: string; reason: string }): Sentence =>
  texts.aboutRefused({ nodes, reason });

/** The first half of a decision: which nodes can run the pod, and which of its settings decided that. */
function describeFilters(decision: Effect<'scheduler.decided'>, story: StoryContext): Draft {
  const { pod: key, feasibleCount: feasible, refusedCount } = decision.data;
  const pod = shortPod(key);
  const now = story.at(decision);
  const model = choiceModel(now, { name: 'choice', pod: key });
  const filter = model && findOwnFilter(model);

  const passed = Object.entries(model?.verdicts ?? {}).flatMap(([name, hasPassed]) =>
    hasPassed ? (now.get<Node>('Node', '', name) ?? []) : [],
  );
  const settings = [
    ...((filter && settingsOfLabels(decision, model)) ?? []),
    ...(hasPlacementRules(decision)
      ? settingsOfPod(decision, (each) => ofToleration(each, passed))
      : []),
  ];
  const server = apiServerElementId(decision.place.machine);

  return {
    at: decision,
    isRoutine: filter === undefined,
    sentence: filter?.taint
      ? texts.untolerated({ pod, nodes: filter.nodes, taint: filter.taint })
      : { ...texts.filters({ pod, feasible, total: feasible + refusedCount }), topic: 'filtering' },
    settings,
    about: filter && !filter.taint ? aboutRefused(filter) : texts.aboutFilter(),
    closeUp: { name: 'choice', isFiltering: true },
    arrows: [watchArrow(server, actorElementId(decision), pod)],
  };
}

/** The selector or the affinity that kept a pod off some nodes. */
function settingsOfLabels(decision: Effect, model: ChoiceModel | undefined) {
  const row = model?.refused.find(({ reason }) => reason.includes("Pod's node affinity"));
  if (row === undefined || model?.unlisted.refused !== 0) return undefined;

  const count = row.nodes.shown.length + row.nodes.more;
  return settingsOfPod(decision, (pod) => ofUnschedulable(pod, `${count} ${row.reason}`));
}

/** Whether the scheduler writes a node into a pod. */
export function isBinding(effect: Effect<'write'>): boolean {
  const { before, after } = versionsOf(effect, 'Pod');
  return effect.actor === 'kube-scheduler' && !before?.spec.nodeName && !!after?.spec.nodeName;
}

/** A decision is told once it's stored, because only then does the map show the pod on its node. */
const bindingOf = (decision: Effect, group: Group): Effect =>
  effectsOf(group, 'write').find(({ object }) => object === decision.object) ?? decision;

/** A binding may come much later than its decision, for example after a volume is provisioned. */
const isBound = (decision: Effect, group: Group): boolean =>
  bindingOf(decision, group) !== decision;

const bindingArrow = (decision: Effect, pods: string, nodes: string) => ({
  ...arrow(
    actorElementId(decision),
    apiServerElementId(decision.place.machine),
    arrowLabels.binds({ nodes }),
  ),
  purpose: messageLabels.bind({ name: `${pods} → ${nodes}` }),
});

function describeChoice(
  effect: Effect<'scheduler.decided'>,
  group: Group,
  story: StoryContext,
): Draft {
  const { pod, node, feasibleCount } = effect.data;
  let text = feasibleCount === 1 ? texts.only : texts.best;
  const model = choiceModel(story.at(effect), { name: 'choice', pod });
  if (model?.isTie) text = texts.tie;
  return {
    at: bindingOf(effect, group),
    sentence: isBound(effect, group)
      ? text({ pod: shortPod(pod), node: shortMachine(node) })
      : texts.unbound({ names: shortPod(pod), nodes: shortMachine(node) }),
    about:
      feasibleCount === 1
        ? texts.aboutBinding()
        : ((model && aboutScores(model)) ?? texts.aboutScore()),
    closeUp: 'choice',
    highlighted: [actorElementId(effect), podElementId(pod), machineElementId(node)],
    arrows: [bindingArrow(effect, shortPod(pod), shortMachine(node))],
  };
}

/** The story has said that this pod fits nowhere, so it must also say how that ends. */
const isLate = (effect: Effect, story: StoryContext): boolean =>
  !isInFocus(effect, story) &&
  effectsOf(story.effects, 'scheduler.decided').some(
    ({ object, data }) => object === effect.object && data.node === '',
  );

/** Whether the pod says where it wants to run. Admission adds tolerations for dead nodes to all. */
function hasPlacementRules({ pod, workload }: Effect): boolean {
  // A DaemonSet's controller writes an affinity for one node into each pod, and has its own step.
  if (workload?.startsWith('DaemonSet/')) return false;

  const { nodeSelector, affinity, topologySpreadConstraints, tolerations = [] } = pod?.spec ?? {};
  const hasToleration = tolerations.some(({ key }) => !key?.startsWith('node.kubernetes.io/'));
  return hasToleration || (nodeSelector ?? affinity ?? topologySpreadConstraints) !== undefined;
}

/** Adds the stage that follows a binding, folded away: each pod's kubelet is notified. */
function withKubeletStage(step: Draft, group: Group): Draft {
  const seen = effectsOf(group, 'kubelet.pod-seen').slice(0, maxAlike);
  const [first] = seen;
  if (first === undefined) return step;

  const stage = { ...describePodSeen(first), arrows: seen.map(watchOfPod), highlighted: [] };
  return { ...step, details: [step, { ...stage, beat: 'kubelet' }] };
}

export const scheduling = defineExplainer({
  name: 'scheduling',
  on: ['scheduler.decided', 'write', 'kubelet.pod-seen'],
  beat: 'scheduler',
  kind: 'scheduling',
  matches(effect, { followed }) {
    if (hasType(effect, 'write')) return isBinding(effect);
    return hasType(effect, 'scheduler.decided')
      ? effect.data.node !== ''
      : followed.pod === undefined;
  },
  key: (effect, story) => (isLate(effect, story) ? 'late' : String(isInFocus(effect, story))),
  *explain(group, story) {
    if (!isInFocus(group[0], story) && !isLate(group[0], story)) return;

    const isRoutine = !hasPlacementRules(group[0]) && !isLate(group[0], story);
    const decisions = effectsOf(group, 'scheduler.decided');
    const followed = decisions.find((each) => isFollowed(each, story));
    if (followed !== undefined) {
      const filters = describeFilters(followed, story);
      yield { ...filters, isRoutine: isRoutine && filters.isRoutine === true };
      yield { ...describeChoice(followed, group, story), isRoutine };
    }

    const others = decisions.filter((each) => each !== followed);
    const [first, last] = [others[0], latestOf(others)];
    if (first === undefined || last === undefined) return;

    // A pod that the story follows gets steps of its own for its kubelet.
    const fold = (step: Draft) =>
      followed ? { ...step, isRoutine } : withKubeletStage(step, group);
    if (others.length === 1) return yield fold(describeChoice(last, group, story));

    // The earlier steps of a new pod or a fault have already said which nodes are out.
    const isKnown = followed !== undefined || story.effects[0]?.data.type === 'fault';
    const choice = { name: 'choice', pod: first.data.pod } as const;
    const model = isKnown ? undefined : choiceModel(story.at(last), choice);
    const filter = model && findOwnFilter(model);
    const nodesOf = (all: typeof decisions) =>
      shortList(all.map(({ data }) => shortMachine(data.node)));
    const nodes = nodesOf(others);
    const bindings = effectsOf(group, 'write').filter(({ object }) => object !== followed?.object);
    const isDone = bindings.length >= others.length;
    yield fold({
      at: isDone ? latestOf(bindings) : last,
      sentence: (isDone ? texts.several : texts.unbound)({ ...objectsOf(others), nodes }),
      about: filter ? aboutRefused(filter) : texts.aboutBinding(),
      object: first.object,
      closeUp: 'choice',
      // The map shows every pod on its node by now, so the arrow stands for all of the bindings.
      arrows: [bindingArrow(last, `Pod ×${decisions.length}`, nodesOf(decisions))],
    });
  },
  summarize: ({ data }) =>
    data.type === 'scheduler.decided'
      ? { text: texts.did, name: shortMachine(data.node) }
      : undefined,
});

export const unschedulable = defineExplainer({
  name: 'unschedulable',
  on: ['scheduler.decided'],
  beat: 'scheduler',
  kind: 'unschedulable',
  matches: ({ data }) => data.node === '',
  key: ({ workload = '' }) => workload,
  *explain(group) {
    const [first] = group;
    yield {
      at: first,
      sentence: texts.none(objectsOf(group)),
      settings: settingsOfPod(first, (pod) => ofUnschedulable(pod, first.data.message)),
      about: texts.aboutNone(),
      closeUp: 'choice',
      stillArrows: [
        watchArrow(
          apiServerElementId(first.place.machine),
          actorElementId(first),
          nameOf(first.object),
        ),
      ],
    };
  },
  summarize: () => ({ text: texts.didNot }),
});

export const preemption = defineExplainer({
  name: 'preemption',
  on: ['write'],
  beat: 'eviction',
  matches: (effect) => effect.actor === 'kube-scheduler' && isAction(effect, 'delete', 'Pod'),
  *explain(group, { effects }) {
    const [{ pod: victim }] = group;
    const decision = effectsOf(effects, 'scheduler.decided').findLast(
      ({ data }) => data.nominated === victim?.spec.nodeName,
    );
    yield {
      sentence: texts.preempts(objectsOf(group)),
      settings: decision && victim && settingsOfPod(decision, (pod) => ofPreemption(pod, victim)),
      about: texts.aboutPreemption(),
      closeUp: 'change',
    };
  },
});

export const nodeScaleUp = defineExplainer({
  name: 'node-scale-up',
  on: ['autoscaler.scale-up'],
  beat: 'node',
  kind: 'node-autoscaler',
  *explain([{ data }], story) {
    const sentence = momentTexts['scale-up']({ from: data.from, to: data.to });
    const decisions = effectsOf(story.effects, 'scheduler.decided');
    const { object } = decisions.find((each) => each.data.node === '') ?? {};
    yield { sentence, object, closeUp: 'choice', waitMs: 180_000 };
  },
});
