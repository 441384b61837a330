// An entry's outcome: where things stand at the shown moment. The entry only says what to ask about.
// Every answer comes from that moment's facts, and none from a step of its story, which is history.
import { joinSentences } from '#actions/formats.ts';
import { defineTexts, type Sentence } from '#actions/text.ts';
import { healthOf, progressOf } from '../apps/cards.ts';
import { findProblems } from '../diagnosis/find-problems.ts';
import { describeComponents, describeEtcd } from '../facts/control-plane.ts';
import { factsOf } from '../facts/facts.ts';
import { describeNodes } from '../facts/node.ts';
import { describeApp, describeWorkloads, recordOf, workloadFacts } from '../facts/workload.ts';
import { isActiveAt, type LoggedFault } from '../history/fault-log.ts';
import { shortList, shortMachine } from '../history/names.ts';
import { sumOf } from '../history/request-counts.ts';
import { findObjects } from '../story/conclusion.ts';
import { effectsOf, type Recording } from '../story/effects/effect.ts';
import { findUnanswered } from '../story/effects/unanswered.ts';
import { describeObstacle, describeUndone } from '../story/explainers/blocked.ts';
import { describeFault } from '../story/explainers/fault-kinds.ts';
import { findBlockers, findRequestBlocker } from '../story/find-blockers.ts';
import { statusesOf, statusHeading, type Subjects } from '../story/status.ts';
import type { Result, Story } from '../story/story.ts';
import { problemsOf } from '../story/verdict.ts';
import {
  isAlive,
  isLasting,
  type Application,
  type Workload,
  wantedOf,
} from '../view/application.ts';
import { parseRef } from '../view/catalog.ts';
import { describeOutages } from '../view/infrastructure.ts';
import type { Snapshot } from '../view/snapshot.ts';
import type { Mechanism } from './mechanism.ts';
import { etcdRef } from '../story/result.ts';
import { memoizeByIdentity } from '#api/meta/memoize.ts';

const texts = defineTexts('outcome', {
  outside: "Kubernetes doesn't manage this machine, and can't repair it.",
  over: 'This fault is over.',
  updated: 'The new version has {{ready}} of {{wanted}}.',
  serving: '{{serving}}/{{wanted}} serving',
  earlier: 'Earlier',
  wasReady: { one: '{{names}} was Ready', other: '{{names}} were Ready' },
  wasNotReady: { one: '{{names}} was NotReady', other: '{{names}} were NotReady' },
});

type Parts = readonly (Sentence | undefined)[];

function join(parts: Parts): Sentence | undefined {
  const [first, ...others] = parts.filter((each) => each !== undefined);
  return first && joinSentences([first, ...others]);
}

/** What keeps the control plane from working, if anything does. */
function describeStandstill(now: Snapshot): Sentence | undefined {
  const facts = factsOf(now);
  if (facts.etcd.state === 'no-majority') return describeEtcd(facts).sentence;

  const components = describeComponents(facts);
  return components?.name === 'down' ? components.sentence : undefined;
}

/** A fault that silences no node, and costs the control plane no member and no leader. */
function describeOther(faults: readonly LoggedFault[], now: Snapshot): Parts {
  const fault = faults.find((each) => isActiveAt(each, now.atMs));
  if (fault === undefined) return [texts.over(), describeStandstill(now)];

  const { kind, machine, name = '', rule } = fault;
  const outages = rule
    ? now.infrastructure.outages.filter(
        (each) => each.remedy?.command.do === 'heal' && each.remedy.command.name === name,
      )
    : now.infrastructure.outagesOf(machine, name.split('/')[0] ?? '');
  const named = outages.length > 0 ? joinSentences(describeOutages(outages), '. ', '.') : undefined;
  const { reported } = factsOf(now).node(machine);
  const isNoticed = (reported ?? 'True') !== 'True';

  return [
    // What a fault breaks ends with whether Kubernetes notices, which it may have by now.
    isNoticed ? named : (describeFault(fault, now) ?? named),
    isNoticed ? describeNodes(factsOf(now), [machine])[0]?.sentence : undefined,
    kind === 'power' && reported === undefined ? texts.outside() : undefined,
    describeStandstill(now),
  ];
}

export interface FaultSources {
  /** Those that the entry began, or those that it ended. */
  readonly faults: readonly LoggedFault[];
  readonly mechanism: Mechanism;
  /** Just before those faults, and the shown moment. */
  readonly before: Snapshot;
  readonly now: Snapshot;
}

/** With `hasRows`, the workloads' own rows say how the app is doing. */
export function faultOutcome(
  { faults, mechanism, before, now }: FaultSources,
  hasRows: boolean,
): Sentence | undefined {
  const { hitsEtcd, lease, workers } = mechanism;
  const [facts, earlier] = [factsOf(now), factsOf(before)];
  const ofApp = hasRows ? undefined : describeApp(now.application(), before.application());

  if (hitsEtcd || lease !== undefined) {
    const isEtcdNews = facts.etcd.state === 'no-majority' || (hitsEtcd && facts.etcd.size > 1);
    const booting = faults.map(({ machine }) => machine);
    const ofControlPlane = join([
      describeNodes(facts, booting).find(({ name }) => name === 'booting')?.sentence,
      isEtcdNews ? describeEtcd(facts, earlier).sentence : undefined,
      describeComponents(facts, earlier)?.sentence,
    ]);

    return join([ofControlPlane ?? join(describeOther(faults, now)), ofApp]);
  }

  const ofNodes = describeNodes(facts, workers, earlier).map(({ sentence }) => sentence);
  return join([...(ofNodes.length > 0 ? ofNodes : describeOther(faults, now)), ofApp]);
}

function describeRollout(app: Application, workloads: readonly Workload[]): Sentence | undefined {
  const [only, ...others] = workloads;
  if (only === undefined || others.length > 0) return undefined;

  // `healthOf` doesn't count the pods that a rollout has yet to replace.
  const hasOldPods = healthOf(app, only).ready < workloadFacts(app, only).ready;
  return hasOldPods ? texts.updated(progressOf(app, only)) : undefined;
}

/** Workloads go by their pods, and other objects by their stored status. */
function describeObjects(objects: Subjects['objects'], now: Snapshot): Parts {
  const app = now.application();
  const all = app.workloads.filter(
    (each) =>
      objects.has(each.ref) &&
      (isLasting(each) || wantedOf(each) === 0) &&
      !each.object.metadata.deletionTimestamp,
  );
  const own = all.filter((each) => !now.ranking.isBackgroundDemo(each));
  const told = own.length > 0 ? own : all;
  if (told.length === 0) return [statusHeading({ objects, machines: [] }, now)];

  // That a Service was stored along with them is no news.
  const unsettled = statusesOf(objects, now).flatMap(({ ref, isSettled }) =>
    isSettled ? [] : ref,
  );
  const rest = [...objects].filter(
    ([ref, { isGone }]) =>
      (isGone || unsettled.includes(ref)) && !all.some((each) => each.ref === ref),
  );

  return [
    describeWorkloads(told.map((each) => workloadFacts(app, each))),
    describeRollout(app, told),
    statusHeading({ objects: new Map(rest), machines: [] }, now),
  ];
}

/** What is wrong with the objects themselves comes before what they wait for. */
function describeTrouble(story: Story, effects: Recording['effects'], now: Snapshot): Parts {
  const app = now.application();
  const writes = effectsOf(effects, 'write');
  // The rules take a while, which a large rollout that is going well can't spare in each frame.
  const isSuspect = story.result
    ? story.result.tone !== 'good'
    : writes.every(({ pod }) => pod === undefined);
  const problems = isSuspect
    ? findProblems(app).filter(({ object }) => !object.includes('//'))
    : [];
  const [problem] = problemsOf({ app, problems }, [
    ...(story.subjects ?? []),
    ...new Set(writes.flatMap(({ workload }) => workload ?? [])),
  ]);
  if (problem !== undefined) return [problem.sentence];

  const [blocker] = findBlockers(effects, now);
  return blocker ? [describeUndone(blocker, now), describeObstacle(blocker, now)] : [];
}

/** Undefined while there is nothing to say yet. */
export function commandOutcome(
  story: Story,
  recording: Recording,
  now: Snapshot,
): Sentence | undefined {
  const { rows = [], blockers = [] } = story;
  const end = now.atMs >= (story.end?.atMs ?? 0) ? story.end : undefined;
  const effects = recording.effects.filter(({ atMs }) => atMs <= now.atMs);

  // The rest of a file may have been stored, but the user has to act on what wasn't.
  const rejection = story.steps.find(
    ({ id, atMs, highlighted }) =>
      atMs <= now.atMs && id.startsWith('rejection:') && highlighted.includes('machine:laptop'),
  );
  if (rejection !== undefined && (!end || rows.some(({ state }) => state === 'refused')))
    return rejection.sentence;

  const isRunning = !effectsOf(effects, 'exit').some(({ data }) => data.isLast);
  const attempt =
    isRunning && blockers.length > 0 ? findUnanswered(recording, now.atMs) : undefined;
  const stop = attempt && findRequestBlocker(attempt, now);
  if (stop !== undefined) return join([describeUndone(stop, now), describeObstacle(stop, now)]);

  const objects = findObjects({ effects }, now);
  if (objects.size > 0)
    return join([
      end?.failure,
      ...describeObjects(objects, now),
      ...describeTrouble(story, effects, now),
    ]);

  return end?.failure && blockers.length > 0
    ? join([end.failure, describeStandstill(now)])
    : end?.sentence;
}

const troubledNamespaces = memoizeByIdentity((app: Application) => {
  const problems = findProblems(app).filter(({ level }) => level !== 'note');
  return new Set(problems.map(({ object }) => parseRef(object).namespace));
});

/** Whether a result told of trouble, and its objects have none now. */
function hasRecovered(
  { tone, about = [] }: Result,
  app: Application,
  workloads: readonly Workload[],
): boolean {
  const wasUnwell = tone === 'bad' || (tone === 'neutral' && workloads.length > 0);
  if (!wasUnwell || about.length === 0) return false;
  if (workloads.some((each) => healthOf(app, each).health !== 'ready')) return false;

  // The problem may have been a neighbor's, such as the Service of a workload that was scaled to 0.
  return about.every((ref) => !troubledNamespaces(app).has(parseRef(ref).namespace));
}

/** What an entry's badge says instead, if the status that it quotes no longer holds. */
export function correctResult(result: Result, now: Snapshot): Result | undefined {
  const { tone, about = [] } = result;
  const facts = factsOf(now);
  const asPast = { tone, label: joinSentences([texts.earlier(), result.label], ': ') };
  if (about.includes(etcdRef)) return facts.etcd.state === 'led' ? asPast : undefined;

  const nodes = about.map(parseRef).flatMap(({ kind, name }) => (kind === 'Node' ? name : []));
  const isOfProblem = result.label.key === 'title.result.problem';
  if (nodes.length > 0 && !isOfProblem && (tone === 'good' || tone === 'bad')) {
    const holds = nodes.every(
      (node) => (facts.node(node).reported === 'True') === (tone === 'good'),
    );
    const params = { names: shortList(nodes.map(shortMachine).sort()), count: nodes.length };
    return holds
      ? undefined
      : { tone: 'neutral', label: (tone === 'good' ? texts.wasReady : texts.wasNotReady)(params) };
  }

  // Pods that a later change is still starting don't make an earlier success untrue.
  const app = now.application();
  const workloads = app.workloads.filter((each) => about.includes(each.ref) && isLasting(each));
  const hasLostPod = workloads
    .flatMap(({ pods }) => pods.filter(isAlive).map((pod) => recordOf(app, pod)))
    .some(
      ({ actual, node }) =>
        actual === 'down' || facts.node(node).isCutOff || facts.node(node).reported === 'Unknown',
    );
  if (!hasLostPod) return hasRecovered(result, app, workloads) ? asPast : undefined;

  const counts = workloads.map((each) => workloadFacts(app, each));
  const label = texts.serving({
    serving: sumOf(counts, ({ serving }) => serving),
    wanted: sumOf(counts, ({ wanted }) => wanted),
  });

  return { tone: tone === 'bad' ? tone : 'waiting', label };
}
