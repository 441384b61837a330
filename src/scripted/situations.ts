// Says what a frame shows, compared with the start of its step. It reads only that frame's records
// and output, so its sentence is true for as long as it's returned.
import { joinSentences } from '#actions/formats.ts';
import { defineTexts, type Sentence, findSentence } from '#actions/text.ts';
import { shortMachine } from '#scene/history/names.ts';
import type { PodRecord, SceneRecord } from '#scene/history/records.ts';
import { rowId, rowOf } from '#scene/map/focus.ts';
import { isOwn } from '#scene/view/application.ts';
import { factsOfRecords } from '#scene/facts/facts.ts';
import { describeWorkloads } from '#scene/facts/workload.ts';
import { describeNodes } from '#scene/facts/node.ts';
import { describeComponents, describeEtcd } from '#scene/facts/control-plane.ts';

/** The keys are the names that a script's `captions` use. */
const texts = defineTexts('situation', {
  stored: 'etcd has stored the desired state. Creating its pods is up to the controllers.',
  pending: 'A new pod is Pending until the scheduler finds a node for it.',
  displaced: 'A replacement is Pending until the scheduler finds a node for it.',
  preempted: 'The scheduler preempts {{names, and}} to make room for a pod with a higher priority.',
  refused: 'A disruption budget has refused an eviction, so the drain waits and tries again.',
  unreplaced: 'Nothing replaces {{names, and}}, though.',
  starting: "Once a pod has a node, that node's kubelet starts it.",
  surge: 'The new version starts while the old pods keep running.',
  rolling: 'The rollout starts new pods and stops old ones.',
  recreating: 'The old pods have stopped, and the new version is still starting.',

  // One caption has to hold both before the taint and while its timer runs.
  tolerating: {
    one: '{{names}} is marked NotReady. Its pods stay at least until their toleration runs out.',
    other:
      '{{names, and}} are marked NotReady. Their pods stay at least until their toleration runs out.',
  },
  evicted: 'Pods are evicted from {{names, and}}, and their replacements start elsewhere.',
  replacing: 'A new pod starts for each one that was deleted.',
  stopping: "A deleted pod's containers stop, and then the pod is removed.",
  failing: { one: '{{names}} has a failing pod.', other: '{{names, and}} have failing pods.' },
  gone: 'No pods of {{names, and}} are left.',
  completed: 'The pods of {{names, and}} have completed.',

  updated: {
    one: '{{names}} has {{ready}} of {{wanted, pod|pods}} Ready, on the new version.',
    other: '{{names, and}} have {{ready}} of {{wanted, pod|pods}} Ready, on the new version.',
  },
  moved: {
    one: '{{names}} has {{ready}} of {{wanted, pod|pods}} Ready, on the other nodes.',
    other: '{{names, and}} have {{ready}} of {{wanted, pod|pods}} Ready, on the other nodes.',
  },
});

export interface Situation {
  /** The key of a text here, a node's or the control plane's state, or `start`, `failed` or `result`. */
  readonly name: string;
  readonly sentence?: Sentence;
  /** Whether the cluster will move on by itself, so that the step should wait. */
  readonly isPassing?: boolean;
  /** A more specific account of the same frame. A script may have a caption for either one. */
  readonly detail?: Situation;
}

type Records = readonly SceneRecord[];

const listOf = (all: readonly string[]) => {
  const names = [...new Set(all)];
  return { names: names.join(', '), count: names.length };
};

const isUnreachable = (machine: string, records: Records): boolean =>
  factsOfRecords(records).node(machine).outages.length > 0;

/** What has changed about etcd and the leaders. */
function ofControlPlane(before: Records, now: Records): Situation | undefined {
  const [earlier, facts] = [factsOfRecords(before), factsOfRecords(now)];
  const components = describeComponents(facts, earlier);
  if (components?.name === 'failover') return components;

  const etcd = describeEtcd(facts, earlier);
  // A master that has just booted needs a moment to start its member.
  const isReturning = facts.etcd.members.some(
    (name) => earlier.isDown(name) && !facts.isDown(name) && !facts.etcd.together.includes(name),
  );
  if (isReturning) return { ...etcd, isPassing: true };

  const isSameSize = facts.etcd.together.length === earlier.etcd.together.length;
  if (isSameSize && (etcd.name === 'minority' || etcd.name === 'quorum')) return undefined;
  return { ...etcd, isPassing: etcd.name === 'election' || components?.name === 'changing' };
}

/** A row of the map. A pod without an owner counts as a workload of its own. */
interface Workload {
  /** Its name in a script. */
  readonly id: string;
  readonly name: string;
  readonly wanted: number | undefined;
  readonly pods: readonly PodRecord[];
}

/** The user's workloads, oldest first. */
export function workloadsIn(records: Records): readonly (Workload & { namespace: string })[] {
  const stored = records
    .filter((each) => each.table === 'pod' || each.table === 'object')
    .filter(isOwn);
  const rows = new Map(stored.map((each) => [each, rowOf(each, stored)]));
  const pods = stored.filter((each) => each.table === 'pod');

  return stored
    .toSorted((a, b) => a.createdMs - b.createdMs)
    .flatMap((each) => {
      const { namespace, name } = each;
      const row = rowId(each.table === 'pod' ? 'Pod' : each.kind, namespace, name);
      if (rows.get(each) !== row || each.owner !== null) return [];

      const names = {
        id: namespace === 'default' ? name : `${namespace}/${name}`,
        name,
        namespace,
      };

      return each.table === 'pod'
        ? { ...names, wanted: 1, pods: [each] }
        : { ...names, wanted: each.wantedPods, pods: pods.filter((pod) => rows.get(pod) === row) };
    });
}

const podsOf = (workloads: readonly Workload[]) => workloads.flatMap(({ pods }) => pods);
const namesOf = (workloads: readonly Workload[]) => listOf(workloads.map(({ name }) => name));
const isStaying = ({ mark }: PodRecord): boolean => mark !== 'terminating';
export const revisionOf = ({ labels }: PodRecord) =>
  labels['pod-template-hash'] ?? labels['controller-revision-hash'];

const areNewVersion = (pods: readonly PodRecord[], old: readonly PodRecord[]): boolean =>
  old.length > 0 && pods.every((pod) => !old.map(revisionOf).includes(revisionOf(pod)));

/** Whether the pod's node is cordoned or NotReady. */
const isOnClosedNode = ({ node }: PodRecord, records: Records): boolean =>
  records.some(
    (each) =>
      each.table === 'node' && each.name === node && (each.unschedulable || each.ready !== 'True'),
  );

/** A finished Job lacks no pod, so it isn't counted. */
function countReady(
  workloads: readonly Workload[],
  now: Records,
  name: 'ready' | 'updated' | 'moved' = 'ready',
): Sentence {
  const counts = workloads.map((each) => {
    const pods = each.pods.filter(({ mark }) => mark !== 'done');
    return {
      name: each.name,
      wanted: each.wanted ?? pods.length,
      ...factsOfRecords(now).count(pods),
    };
  });

  const sentence = describeWorkloads(counts);
  return (
    (sentence.key === 'workload.ready' && findSentence(texts, name, sentence.params)) || sentence
  );
}

function ofWorkers(before: Records, now: Records): Situation | undefined {
  const [earlier, facts] = [factsOfRecords(before), factsOfRecords(now)];
  const { machines } = facts.infrastructure;
  const booting = machines
    .map(({ name }) => name)
    .filter((name) => facts.node(name).outages[0]?.kind === 'boot');
  const wereReady = machines.flatMap(({ name, role }) =>
    role === 'worker' && earlier.node(name).reported === 'True' ? name : [],
  );
  const lost = wereReady.filter((name) => (facts.node(name).reported ?? 'True') !== 'True');
  const silent = wereReady.filter(
    (name) => isUnreachable(name, now) && !isUnreachable(name, before),
  );

  const [state] = describeNodes(facts, [booting, lost].find((nodes) => nodes.length > 0) ?? silent);
  if (state === undefined) return undefined;

  // A script's captions know these nodes only as `silent`, `tolerating` or `lost`.
  if (state.name === 'booting') return { ...state, isPassing: true };
  if (lost.length === 0) return { ...state, name: 'silent', isPassing: true };

  const isEvictable = (pod: PodRecord) =>
    lost.includes(pod.node) && isStaying(pod) && pod.owner?.kind !== 'DaemonSet';
  const isPassing = podsOf(workloadsIn(now)).some(isEvictable);
  if (!isPassing) return { ...state, name: 'lost' };

  return {
    name: 'tolerating',
    sentence: texts.tolerating(listOf(lost.map(shortMachine))),
    isPassing,
  };
}

/** While pods come and go. `old` and `pods` are those of the changed workloads, before and now. */
function ofTurnover(
  old: readonly PodRecord[],
  pods: readonly PodRecord[],
  now: Records,
): Situation | undefined {
  const plain = (
    name: 'pending' | 'surge' | 'rolling' | 'starting' | 'replacing' | 'stopping',
  ) => ({
    name,
    sentence: texts[name](),
  });

  const fresh = pods.filter(({ uid }) => !old.some((each) => each.uid === uid && each.node !== ''));
  const left = old
    .filter(isStaying)
    .filter(({ uid }) => !pods.some((each) => each.uid === uid && isStaying(each)));
  const isStarting = fresh.some(({ mark }) => ['pending', 'creating', 'running'].includes(mark));
  const isStopping = pods.some((pod) => !isStaying(pod) && !isUnreachable(pod.node, now));
  // For an instant, a rollout's extra pod is Ready and no old one has been deleted.
  const hasSurplus =
    pods.length > Math.max(old.length, fresh.length) &&
    fresh.length > 0 &&
    areNewVersion(fresh, old);
  if (!isStarting && !isStopping && !hasSurplus) return undefined;
  if (fresh.length === 0) return plain('stopping');

  const pending = fresh.filter(({ node }) => node === '');
  const isReplacement = ({ owner }: PodRecord) =>
    owner !== null && left.some((each) => each.owner?.uid === owner.uid);
  if (pending.length > 0)
    return pending.every(isReplacement)
      ? { ...plain('pending'), detail: { name: 'displaced', sentence: texts.displaced() } }
      : plain('pending');

  if (areNewVersion(fresh, old)) {
    const haveStopped = pods.every(
      (pod) => fresh.includes(pod) || ['Succeeded', 'Failed'].includes(pod.phase),
    );
    if (haveStopped && isStarting) return { name: 'rolling', sentence: texts.recreating() };

    return plain(left.length === 0 ? 'surge' : 'rolling');
  }

  if (left.length === 0) return plain('starting');

  if (!left.every((pod) => isOnClosedNode(pod, now))) return plain('replacing');

  const nodes = listOf(left.map(({ node }) => shortMachine(node)));
  return { name: 'evicted', sentence: texts.evicted(nodes), isPassing: true };
}

/** Once no pod is starting or stopping. */
function ofSettled(old: readonly PodRecord[], changed: readonly Workload[], now: Records) {
  const pods = podsOf(changed).filter(isStaying);
  const remaining = changed.filter((each) => each.pods.some(isStaying));
  const count = (name: 'ready' | 'updated' | 'moved') => ({
    name,
    sentence: countReady(name === 'moved' ? remaining : changed, now, name),
  });
  if (pods.length === 0) return count('ready');
  if (pods.every(({ mark }) => mark === 'done'))
    return { name: 'completed', sentence: texts.completed(namesOf(changed)) } as const;
  if (areNewVersion(pods, old)) return count('updated');

  const isClosed = (pod: PodRecord) => isStaying(pod) && isOnClosedNode(pod, now);
  const hasNew = pods.some(({ uid }) => !old.some((each) => each.uid === uid));
  return count(hasNew && old.some(isClosed) && !pods.some(isClosed) ? 'moved' : 'ready');
}

/** A pod that keeps restarting changes by itself, whatever the step does. */
const stateOf = ({ pods }: Workload): string =>
  pods.map(({ uid, mark, restarts }) => `${uid} ${restarts > 0 ? 'failing' : mark}`).join();

function ofWorkloads(before: Records, now: Records): Situation | undefined {
  const [were, are] = [workloadsIn(before), workloadsIn(now)];
  const isNotIn = (others: readonly Workload[]) => (each: Workload) =>
    !others.some((other) => other.id === each.id && stateOf(other) === stateOf(each));
  const [old, changed] = [were.filter(isNotIn(are)), are.filter(isNotIn(were))];
  if (old.length + changed.length === 0) return undefined;

  // The pods that a fix is replacing aren't its failures.
  const isReplaced = (pod: PodRecord, { pods }: Workload) =>
    !areNewVersion([pod], podsOf(old)) && pods.some((each) => areNewVersion([each], podsOf(old)));
  const failing = changed.filter((each) =>
    each.pods.some((pod) => pod.mark === 'failing' && !isReplaced(pod, each)),
  );
  if (failing.length > 0) return { name: 'failing', sentence: texts.failing(namesOf(failing)) };

  // The pods of a deleted workload outlive it.
  const uids = new Set(podsOf([...old, ...changed]).map(({ uid }) => uid));
  const pods = now.filter((each) => each.table === 'pod').filter(({ uid }) => uids.has(uid));
  const victims = pods.filter(({ isPreempted }) => isPreempted).map(({ name }) => name);
  const turnover = ofTurnover(podsOf(old), pods, now);
  if (turnover !== undefined)
    return victims.length === 0
      ? turnover
      : { ...turnover, detail: { name: 'preempted', sentence: texts.preempted(listOf(victims)) } };

  if (pods.length === 0)
    return old.length === 0
      ? { name: 'stored', sentence: texts.stored() }
      : { name: 'gone', sentence: texts.gone(namesOf(old)) };
  if (changed.length === 0) return undefined;

  return ofSettled(podsOf(old), changed, now);
}

/** A bare pod has no controller, and a StatefulSet waits for word that its pod has stopped. */
function withUnreplaced(situation: Situation, before: Records, now: Records): Situation {
  const { name, sentence } = situation;
  if (sentence === undefined || !['evicted', 'replacing', 'moved'].includes(name)) return situation;

  const staying = podsOf(workloadsIn(now)).filter(isStaying);
  const isFinal = ({ owner, node }: PodRecord) =>
    owner === null || (owner.kind === 'StatefulSet' && isUnreachable(node, now));
  const lost = podsOf(workloadsIn(before))
    .filter((pod) => isStaying(pod) && isFinal(pod))
    .map((pod) => pod.name)
    .filter((pod) => !staying.some((each) => each.name === pod));
  if (lost.length === 0) return situation;

  const longer = joinSentences([sentence, texts.unreplaced(listOf(lost))]);
  return { detail: { name: 'unreplaced', sentence: longer }, ...situation };
}

/** A refusal changes no record, so it's read from the output of the drain that is still waiting. */
export function findRefusal(output: string, now: Records): Situation | undefined {
  const refusals = output.split('\n').filter((line) => line.includes('disruption budget'));
  const isHeld = (pod: PodRecord) =>
    isStaying(pod) && refusals.some((line) => line.includes(`"${pod.name}"`));

  return now.some((each) => each.table === 'pod' && isHeld(each))
    ? { name: 'refused', sentence: texts.refused() }
    : undefined;
}

/** The most important difference between two moments. Undefined if there's none to speak of. */
export function findSituation(before: Records, now: Records): Situation | undefined {
  const workers = ofWorkers(before, now);
  const workloads = ofWorkloads(before, now);
  // A lost node makes its pods unready, which is no news yet.
  if (workers?.isPassing === true && (workloads?.name ?? 'ready') === 'ready') return workers;

  if (workloads !== undefined) return withUnreplaced(workloads, before, now);
  return workers ?? ofControlPlane(before, now);
}

/** Describes the cluster before a step, by what `show` names. Undefined if there's nothing to say. */
export function describeOpening(records: Records, show: readonly string[]): Sentence | undefined {
  const shown = workloadsIn(records).filter(({ id }) => show.includes(id));
  if (shown.length > 0) return countReady(shown, records);

  const facts = factsOfRecords(records);
  const { state } = facts.etcd;
  const isAboutEtcd =
    state === 'no-majority' || (state === 'led' && show.join() === 'control-plane');

  return isAboutEtcd ? describeEtcd(facts).sentence : undefined;
}
