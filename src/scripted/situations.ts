// Names the state that a frame shows, compared with the start of its step, so that a script can caption it.
import { memoizeByIdentity } from '#lib/memoize.ts';
import type { PodRecord, SceneRecord } from '#scene/record/records.ts';
import { rowId, rowOf } from '#scene/draw/map/focus.ts';
import { isOwn } from '#scene/model/application.ts';
import { factsOfRecords } from '#scene/model/facts/facts.ts';
import { describeNodes } from '#scene/model/facts/node.ts';
import { describeComponents, describeEtcd } from '#scene/model/facts/control-plane.ts';
import type { ElementId } from '#scene/tell/story/story.ts';

export interface Situation {
  /** Its key in a script's `captions`. docs/embedding-reference.md lists them. */
  readonly name: string;
  /** Whether the cluster will move on by itself, so that the step should wait. */
  readonly isPassing?: boolean;
}

type Records = readonly SceneRecord[];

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
export interface Workload {
  /** Its name in a script. */
  readonly id: string;
  readonly row: ElementId;
  readonly namespace: string;
  readonly name: string;
  readonly wanted: number | undefined;
  readonly pods: readonly PodRecord[];
}

/** The user's workloads, oldest first. Each frame asks several times. */
export const workloadsIn = memoizeByIdentity(findWorkloads);

function findWorkloads(records: Records): readonly Workload[] {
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
        row,
      };

      return each.table === 'pod'
        ? { ...names, wanted: 1, pods: [each] }
        : { ...names, wanted: each.wantedPods, pods: pods.filter((pod) => rows.get(pod) === row) };
    });
}

const podsOf = (workloads: readonly Workload[]) => workloads.flatMap(({ pods }) => pods);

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
  if (lost.length === 0) return { name: 'silent', isPassing: true };

  const isEvictable = (pod: PodRecord) =>
    lost.includes(pod.node) && isStaying(pod) && pod.owner?.kind !== 'DaemonSet';
  const isPassing = podsOf(workloadsIn(now)).some(isEvictable);
  return { name: isPassing ? 'tolerating' : 'lost', isPassing };
}

/** While pods come and go. `old` and `pods` are those of the changed workloads, before and now. */
function ofTurnover(
  old: readonly PodRecord[],
  pods: readonly PodRecord[],
  now: Records,
): string | undefined {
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
  if (fresh.length === 0) return 'stopping';
  if (fresh.some(({ node }) => node === '')) return 'pending';
  if (areNewVersion(fresh, old)) return left.length === 0 ? 'surge' : 'rolling';
  if (left.length === 0) return 'starting';

  return left.every((pod) => isOnClosedNode(pod, now)) ? 'evicted' : 'replacing';
}

/** Once no pod is starting or stopping. */
function ofSettled(old: readonly PodRecord[], changed: readonly Workload[], now: Records) {
  const pods = podsOf(changed).filter(isStaying);
  if (pods.length === 0) return 'ready';
  if (pods.every(({ mark }) => mark === 'done')) return 'completed';
  if (areNewVersion(pods, old)) return 'updated';

  const isClosed = (pod: PodRecord) => isStaying(pod) && isOnClosedNode(pod, now);
  const hasNew = pods.some(({ uid }) => !old.some((each) => each.uid === uid));
  return hasNew && old.some(isClosed) && !pods.some(isClosed) ? 'moved' : 'ready';
}

/** A pod that keeps restarting changes by itself, whatever the step does. */
const stateOf = ({ pods }: Workload): string =>
  pods.map(({ uid, mark, restarts }) => `${uid} ${restarts > 0 ? 'failing' : mark}`).join();

function ofWorkloads(before: Records, now: Records): string | undefined {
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
  if (failing.length > 0) return 'failing';

  // The pods of a deleted workload outlive it.
  const uids = new Set(podsOf([...old, ...changed]).map(({ uid }) => uid));
  const pods = now.filter((each) => each.table === 'pod').filter(({ uid }) => uids.has(uid));
  const turnover = ofTurnover(podsOf(old), pods, now);
  if (turnover !== undefined) return turnover;
  if (pods.length === 0) return old.length === 0 ? 'stored' : 'gone';
  if (changed.length === 0) return undefined;

  return ofSettled(podsOf(old), changed, now);
}

/** The most important difference between two moments. Undefined if there's none to speak of. */
export function findSituation(before: Records, now: Records): Situation | undefined {
  const workers = ofWorkers(before, now);
  const workloads = ofWorkloads(before, now);
  // A lost node makes its pods unready, which is no news yet.
  if (workers?.isPassing === true && (workloads ?? 'ready') === 'ready') return workers;

  if (workloads !== undefined) return { name: workloads, isPassing: workloads === 'evicted' };
  return workers ?? ofControlPlane(before, now);
}

/** The state of a single pod, which a script may caption in place of the situation. */
export function findPodState(before: Records, now: Records): string | undefined {
  for (const { uid, restarts, mark, status, isPreempted } of podsOf(workloadsIn(now))) {
    const was = factsOfRecords(before).pod(uid);
    if (isPreempted) return 'preempted';
    if (restarts > (was?.restarts ?? 0)) return 'restarted';
    if (/^Init:\d/.test(status)) return 'initializing';
    if (was?.mark === 'ready' && mark === 'running') return 'unready';
  }

  return undefined;
}
