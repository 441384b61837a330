// The workloads that are or were down, or have lost data: why, and which line would help. A row
// predicts only what the facts prove: a countdown needs a running timer, and "until w2 returns" a
// reason why no other node can take the pod.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { podVerdict } from '../../model/facts/verdicts.ts';
import { factsOf } from '../../model/facts/facts.ts';
import { recordOf, workloadState } from '../../model/facts/workload-state.ts';
import { shortList, shortMachine } from '../../record/names.ts';
import { findKeptConnections } from '../../judge/diagnosis/kept-connections.ts';
import { distinctName } from '../../judge/diagnosis/place-words.ts';
import { addedAnnotation } from '#api/add-ons/added.ts';
import { lengthOf, type Interval } from '../../record/request-counts.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import { adviseOnPods, type Advice } from '../../judge/settings/advice.ts';
import { adviseVolume, hasLostData, keepsDataOnNode, mayLoseData } from './lost-data.ts';
import { ofPinnedPod } from '../../judge/settings/lost-node.ts';
import type { Setting } from '../../judge/settings/setting.ts';
import { findDowntime, type DowntimeSources } from '../../judge/availability/downtime.ts';
import {
  hasEnded,
  isAlive,
  isLasting,
  isOwn,
  isRouter,
  type Application,
  type Workload,
} from '../../model/application.ts';
import type { Entry, Ref } from '../../model/catalog.ts';
import type { FaultSources } from './outcome.ts';

const texts = defineTexts('workload-outcome', {
  recovered: 'Was down for {{time}}',
  stillWaiting: '{{client}} is still waiting on its connection to the old pod.',
  emptied: 'Started again with an empty data directory',
  downAndEmptied: 'Was down for {{time}}, and started again with an empty data directory',
  leftBehind: 'Started again on another node, without the data in its old node’s hostPath',
  down: 'Down',
  starting: 'Down, and starting again',
  untilNode: {
    one: 'Down until {{nodes}} returns',
    other: 'Down until one of {{nodes, and}} returns',
  },
  untilControlPlane: 'Down at least until the control plane is back',
  evictedIn: 'Down, and evicted in {{time}}',
  goneSoon: 'Down, and gone after the eviction',
  gone: 'Gone',
  noControlPlane: 'Nothing can replace or restart its pods.',
  noOwner: 'It has no owner, so nothing replaces it.',
  ours: 'our add-on',
  addOn: 'add-on',
});

/** Worst first. Only the last two have a serving pod. */
const kinds = [
  'gone',
  'goneSoon',
  'untilNode',
  'untilControlPlane',
  'evictedIn',
  'down',
  'starting',
  'emptied',
  'recovered',
] as const;

/** One row of an outcome. It is plain data. */
export interface WorkloadOutcome {
  readonly kind: (typeof kinds)[number];
  readonly ref: Ref;
  /** With its namespace, if another workload has the same name. */
  readonly name: string;
  /** Whose it is, if it isn't the user's. */
  readonly owner?: Sentence | undefined;
  readonly state: Sentence;
  readonly reason?: Sentence | undefined;
  /** The line that keeps its pod on the lost node. */
  readonly setting?: Setting | undefined;
  readonly advice?: Advice | undefined;
}

type State = Omit<WorkloadOutcome, 'ref' | 'name' | 'owner'>;

/** A kubelet has reported a container's restart by then. What happens later isn't the fault's doing. */
const settleMs = 30_000;

function clock(ms: number): string {
  const seconds = Math.max(0, Math.ceil(Math.round(ms) / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** A pod is also a workload by itself if its owner is a Node or a custom resource. */
const whyNotReplaced = ({ object }: Workload): Sentence | undefined =>
  object.metadata.ownerReferences?.length ? undefined : texts.noOwner();

const gone = (pod: Workload): State => ({
  kind: 'gone',
  state: texts.gone(),
  reason: whyNotReplaced(pod),
});

const nodeOf = ({ object }: Entry<Pod>): string => object.spec.nodeName ?? '';

/** For a workload without a serving pod. */
export function explainOutage(app: Application, workload: Workload): State {
  const facts = factsOf(app);
  const pods = workload.pods.filter((pod) => !hasEnded(pod));
  const lost = pods.filter((pod) => facts.node(nodeOf(pod)).outages.length > 0);
  const elsewhere = pods.filter((pod) => isAlive(pod) && nodeOf(pod) !== '' && !lost.includes(pod));
  if (workload.kind === 'Pod' && !pods.some(isAlive)) return gone(workload);

  const isStopped = facts.etcd.state !== 'electing' && !facts.storesWrites;
  const lacksApi =
    isStopped || elsewhere.some((pod) => facts.obstaclesToApi(nodeOf(pod)).length > 0);
  // A running pod serves again once its node is connected, and a kubelet restarts a container by itself.
  const canRecover = (pod: Entry<Pod>) =>
    ['ready', 'running', 'exited', 'failing'].includes(podVerdict(recordOf(app, pod)));
  if (lacksApi && !pods.some(canRecover))
    return {
      kind: 'untilControlPlane',
      state: texts.untilControlPlane(),
      reason: texts.noControlPlane(),
    };

  const isBooting = lost.some((pod) => facts.node(nodeOf(pod)).outages[0]?.kind === 'boot');
  if (elsewhere.some((pod) => podVerdict(recordOf(app, pod)) === 'creating'))
    return { kind: 'starting', state: texts.starting() };
  if (isBooting || elsewhere.length > 0 || lost.length === 0)
    return { kind: 'down', state: texts.down() };

  const timers = lost.flatMap(
    ({ namespace, name }) => facts.timer('toleration', `${namespace}/${name}`) ?? [],
  );

  if (workload.kind === 'Pod') {
    const kind = timers.length > 0 ? 'goneSoon' : 'down';
    return { kind, state: texts[kind](), reason: whyNotReplaced(workload) };
  }

  const nodes = [...new Set(lost.map(nodeOf))];
  const names = shortList(nodes.map(shortMachine).sort());
  const pins = lost.map((pod) => ofPinnedPod(app, workload, pod));
  if (!pins.includes(undefined))
    return {
      kind: 'untilNode',
      state: texts.untilNode({ nodes: names, count: nodes.length }),
      ...pins[0],
    };

  const leftMs =
    Math.min(...timers.map(({ untilMs }) => untilMs)) + app.infrastructure.epochMs - app.nowMs;

  return timers.length > 0
    ? { kind: 'evictedIn', state: texts.evictedIn({ time: clock(leftMs) }) }
    : { kind: 'down', state: texts.down() };
}

/** For a database that has started without its data, after it was down for `time`. */
function describeLoss(app: Application, workload: Workload, time?: string): State {
  if (keepsDataOnNode(app, workload)) return { kind: 'emptied', state: texts.leftBehind() };

  const state = time ? texts.downAndEmptied({ time }) : texts.emptied();
  return { kind: 'emptied', state, advice: adviseVolume(app, workload) };
}

/** Undefined if the workload was never down, and has kept its data. */
function findState(
  { faults, mechanism, before, now }: FaultSources,
  sources: DowntimeSources,
  earlier: Workload,
): State | undefined {
  const [then, app] = [before.application(), now.application()];
  const workload = app.workloads.find(({ ref }) => ref === earlier.ref);
  if (workload === undefined && earlier.kind === 'Pod') return gone(earlier);
  if (workload === undefined || !isLasting(workload)) return undefined;

  // Once the user has changed the workload, they may have followed the advice.
  const isUnchanged = workload.object.metadata.generation === earlier.object.metadata.generation;
  const advice = isUnchanged ? adviseOnPods(then, earlier) : undefined;
  if (workloadState(app, workload).serving === 0) {
    const state = explainOutage(app, workload);
    return state.kind === 'untilNode' ? state : { ...state, advice };
  }

  const period = { fromMs: mechanism.sinceMs, toMs: Math.max(...faults.map(({ toMs }) => toMs)) };
  const downtime = findDowntime(sources, workload.ref, period, now);
  const time = downtime && lengthOf(downtime) > 0 ? clock(lengthOf(downtime)) : undefined;

  const endMs = Math.max(period.toMs, downtime?.toMs ?? 0) + settleMs;
  if (mayLoseData(then, earlier) && hasLostData(then, atLatest(endMs, now), workload.ref)) {
    return describeLoss(app, workload, time);
  }

  if (time === undefined) return undefined;

  const reason = findWaitingClient(app, workload, mechanism.workers);
  return { kind: 'recovered', state: texts.recovered({ time }), reason, advice };
}

/** For a client whose connection to one of these lost nodes is still open, the outage isn't over. */
function findWaitingClient(app: Application, { ref }: Workload, nodes: readonly string[]) {
  const client = findKeptConnections(app).find(
    ({ client, service, stuckSinceMs, from, to }) =>
      client !== undefined &&
      stuckSinceMs !== undefined &&
      nodes.includes(to.machine) &&
      !nodes.includes(from.machine) &&
      app.selectedBy(service).some((each) => each.ref === ref),
  )?.client;

  return client && texts.stillWaiting({ client: client.workload.name });
}

const atLatest = (atMs: number, now: Snapshot): Application =>
  (atMs < now.atMs ? now.at(atMs) : now).application();

function toRow(app: Application, workload: Workload, state: State): WorkloadOutcome {
  const { ref, object } = workload;
  const others = app.workloads.filter(isOwn).map((each) => each.ref);
  const isOurs = object.metadata.annotations?.[addedAnnotation] !== undefined;
  const owner = isOurs ? texts.ours() : texts.addOn();

  return {
    ...state,
    ref,
    name: distinctName(ref, others),
    owner: isOwn(workload) ? undefined : owner,
  };
}

/** A row for each workload that had a serving pod on the fault's nodes and suffered for it, worst first. */
export function workloadOutcomes(
  fault: FaultSources,
  sources: DowntimeSources,
): readonly WorkloadOutcome[] {
  const { mechanism, before } = fault;
  if (mechanism.workers.length === 0) return [];

  const then = before.application();
  const { compare, isHidden } = before.ranking;
  const wasServingThere = (pod: Entry<Pod>) =>
    mechanism.workers.includes(nodeOf(pod)) && factsOf(then).isServing(recordOf(then, pod));
  // An add-on matters here if requests pass through it.
  const isInStory = (each: Workload) =>
    isOwn(each)
      ? !isHidden(each)
      : isRouter(each) || sources.timeline.workloads.get(each.ref)?.hasLostRequests;

  return then.workloads
    .filter((each) => isInStory(each) && isLasting(each) && each.pods.some(wasServingThere))
    .sort(compare)
    .flatMap((workload) => {
      const state = findState(fault, sources, workload);
      return state ? toRow(then, workload, state) : [];
    })
    .sort((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind));
}

/** A row for each of these workloads whose data a command has lost, between its start and its story's end. */
export function lostDataOutcomes(
  workloads: readonly Workload[],
  { fromMs, toMs }: Interval,
  now: Snapshot,
): readonly WorkloadOutcome[] {
  const app = now.application();
  const databases = workloads.filter((each) => mayLoseData(app, each));
  if (databases.length === 0) return [];

  const [then, later] = [atLatest(fromMs, now), atLatest(toMs, now)];
  return databases
    .filter(({ ref }) => hasLostData(then, later, ref))
    .map((each) => toRow(app, each, describeLoss(app, each)));
}
