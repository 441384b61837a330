// The map's workload rows: which pods belong together, and which Services send to them.
import type { Sentence } from '#text/text.ts';
import { selects } from '#scene/judge/diagnosis/impact.ts';
import type { ObjectRecord, PodRecord } from '#scene/record/records.ts';
import { rowId } from '#scene/draw/map/focus.ts';
import type { ElementId } from '#scene/tell/story/story.ts';
import { parseRef } from '#scene/model/catalog.ts';
import { isComponentPod } from '../../../store/mirror/scene-store.ts';
import { workloadKinds } from '../../../store/mirror/scene-store.ts';
import { countReady, podVerdict } from '#scene/model/facts/verdicts.ts';
import { append } from '#lib/collections.ts';

/** One or more Services with the same endpoints, drawn as one line. */
export interface ServiceLine {
  readonly services: readonly [ObjectRecord, ...ObjectRecord[]];
  /** The ids of this row's pods that its EndpointSlices list as ready. */
  readonly endpoints: ReadonlySet<string>;
  /** No pod is ready for it, in this row or in any other. */
  readonly isEmpty: boolean;
  readonly hasIngress: boolean;
}

export interface Row {
  readonly id: string;
  /** What the focus calls it. */
  readonly elementId: ElementId;
  /**
   * `unowned` holds a namespace's pods without an owner, and `unknown` the pods that run although the
   * API doesn't have them. `service` is a Service that selects nothing, `namespace` a heading, and
   * `reserved` is for a first app. `coming` is a workload that slow motion hasn't reached yet.
   */
  readonly kind:
    | 'workload'
    | 'unowned'
    | 'unknown'
    | 'service'
    | 'namespace'
    | 'reserved'
    | 'coming';
  readonly namespace: string;
  readonly name: string;
  readonly object: ObjectRecord | undefined;
  /** The ReplicaSets or Jobs between the workload and its pods. */
  readonly owners: readonly ObjectRecord[];
  /** Oldest first. */
  readonly pods: readonly PodRecord[];
  /** The ids of the pods of an earlier revision. */
  readonly oldPods: ReadonlySet<string>;
  readonly ready: number;
  readonly desired: number | undefined;
  readonly lines: readonly ServiceLine[];
  /** The diagnosis says that it's broken, even if its pods only seem to be waiting. */
  readonly hasProblem?: boolean;
  /** For a heading: what it says in place of the word "namespace". */
  readonly caption?: Sentence | undefined;
}

export function createRow(kind: Row['kind'], id: string, fields: Partial<Row> = {}): Row {
  const { pods = [] } = fields;
  return {
    id,
    elementId: id,
    kind,
    namespace: '',
    name: '',
    object: undefined,
    owners: [],
    pods,
    oldPods: new Set(),
    ready: countReady(pods),
    desired: undefined,
    lines: [],
    ...fields,
  };
}

export const canOpen = ({ kind }: Row): boolean => kind === 'workload' || kind === 'unowned';

/** Such as `2/6`, for a Job. Its status lags behind its pods, and goes on counting those that were deleted. */
export function countCompletions({ object, pods }: Row): string | undefined {
  if (object?.kind !== 'Job') return undefined;

  const [reported = 0, wanted = 0] = object.summary.split('/').map(Number);
  const done = pods.filter((pod) => podVerdict(pod) === 'done').length;
  return `${Math.max(reported, Math.min(done, wanted))}/${wanted}`;
}

type Workloads = ReadonlyMap<string, ObjectRecord>;

/** The outermost workload that owns a pod or object, such as the Deployment behind a ReplicaSet. */
function outermostOwner({ owner }: PodRecord | ObjectRecord, workloads: Workloads) {
  const parent = workloads.get(owner?.uid ?? '');
  // No workload nests deeper than this, and owner references can be edited into a cycle.
  return workloads.get(parent?.owner?.uid ?? '') ?? parent;
}

function isOldRevision(pod: PodRecord, workload: ObjectRecord, workloads: Workloads): boolean {
  const revision =
    workload.kind === 'StatefulSet'
      ? pod.labels['controller-revision-hash']
      : workloads.get(pod.owner?.uid ?? '')?.revision;

  // A Deployment records its new revision just after creating that ReplicaSet.
  if (workload.kind === 'Deployment') return Number(revision) < Number(workload.revision);
  return (
    revision !== undefined && workload.revision !== undefined && revision !== workload.revision
  );
}

function groupPods(pods: readonly PodRecord[], objects: readonly ObjectRecord[]): readonly Row[] {
  const workloads: Workloads = new Map(
    objects.filter(({ kind }) => workloadKinds.has(kind)).map((each) => [each.uid, each]),
  );

  const byRow = new Map<string, PodRecord[]>();
  for (const pod of pods) {
    const unowned = rowId('Pod', pod.namespace, '');
    append(byRow, outermostOwner(pod, workloads)?.uid ?? pod.owner?.uid ?? unowned, pod);
  }

  const byOwner = new Map<string, ObjectRecord[]>();
  for (const workload of workloads.values())
    append(byOwner, outermostOwner(workload, workloads)?.uid ?? '', workload);

  const rows = (byOwner.get('') ?? []).map((object) => {
    const { uid, kind, namespace, name, wantedPods: desired } = object;
    const own = byRow.get(uid) ?? [];
    const old = own.filter((pod) => isOldRevision(pod, object, workloads));

    return createRow('workload', uid, {
      elementId: rowId(kind, namespace, name),
      namespace,
      name,
      object,
      owners: byOwner.get(uid) ?? [],
      desired,
      pods: own,
      oldPods: new Set(old.map(({ id }) => id)),
    });
  });

  // What is left has no owner, or one that isn't a workload, such as an operator's custom resource.
  for (const [id, own] of byRow) {
    const { owner, namespace } = own[0] as PodRecord;
    if (workloads.has(id)) continue;

    const { kind = 'Pod', name = '' } = owner ?? {};
    const fields = { elementId: rowId(kind, namespace, name), namespace, name, pods: own };
    rows.push(createRow(owner === null ? 'unowned' : 'workload', id, fields));
  }

  return rows;
}

/** A workload that is scaled to zero has no pods to match, so its own selector stands in for them. */
const labelSetsOf = ({ pods, object }: Row) =>
  pods.length > 0 ? pods.map(({ labels }) => labels) : [object?.selector ?? {}];

/** The rows by each `namespace/key=value` that one of their pods has. */
function indexByLabel(rows: readonly Row[]): ReadonlyMap<string, readonly Row[]> {
  const index = new Map<string, Row[]>();
  for (const row of rows) {
    const labels = labelSetsOf(row).flatMap((set) =>
      Object.entries(set).map((label) => label.join('=')),
    );
    for (const label of new Set(labels)) append(index, `${row.namespace}/${label}`, row);
  }

  return index;
}

function rowsBehind(service: ObjectRecord, index: ReturnType<typeof indexByLabel>): readonly Row[] {
  const { namespace, selector } = service;
  const [first = []] = Object.entries(selector ?? {});
  return (index.get(`${namespace}/${first.join('=')}`) ?? []).filter((row) =>
    labelSetsOf(row).some((labels) => selects(service, { namespace, labels })),
  );
}

/** The names of each Service's ready pods, by `namespace/name`. */
function readyPodsByService(objects: readonly ObjectRecord[]): Map<string, string[]> {
  const ready = new Map<string, string[]>();
  for (const { readyPods = [], namespace, labels } of objects)
    for (const pod of readyPods)
      append(ready, `${namespace}/${labels['kubernetes.io/service-name']}`, pod);
  return ready;
}

function withLine(
  row: Row,
  service: ObjectRecord,
  readyPods: ReadonlySet<string>,
  hasIngress: boolean,
): Row {
  const ids = row.pods
    .filter(({ namespace, name }) => namespace === service.namespace && readyPods.has(name))
    .map(({ id }) => id);

  const isEmpty = readyPods.size === 0;
  const same = row.lines.find(
    (line) =>
      line.isEmpty === isEmpty &&
      line.endpoints.size === ids.length &&
      ids.every((id) => line.endpoints.has(id)),
  );
  const line: ServiceLine = same
    ? { ...same, services: [...same.services, service], hasIngress: same.hasIngress || hasIngress }
    : { services: [service], endpoints: new Set(ids), isEmpty, hasIngress };

  const lines = same
    ? row.lines.map((each) => (each === same ? line : each))
    : [...row.lines, line];

  return { ...row, lines };
}

/** Every row, oldest first. Pods that the map draws as components, such as etcd, have none. */
export function rowsOf(allPods: Iterable<PodRecord>, all: Iterable<ObjectRecord>): readonly Row[] {
  const pods = [...allPods]
    .filter((pod) => !isComponentPod(pod))
    .sort((a, b) => a.createdMs - b.createdMs);
  const objects = [...all].filter(
    ({ id }) => id !== 'object:apps/daemonsets/kube-system/kube-proxy',
  );

  const workloads = groupPods(pods, objects);
  const index = indexByLabel(workloads);
  const rows = new Map(workloads.map((row) => [row.id, row]));

  const ready = readyPodsByService(objects);
  const backends = new Set(
    objects.flatMap(({ namespace, routes = [] }) =>
      routes.map((each) => `${namespace}/${each.service}`),
    ),
  );

  for (const service of objects) {
    if (service.kind !== 'Service' || service.selector === null) continue;

    const { id, namespace, name } = service;
    const readyPods = new Set(ready.get(`${namespace}/${name}`));
    const hasIngress = backends.has(`${namespace}/${name}`);
    const behind = rowsBehind(service, index);
    const own = { elementId: rowId('Service', namespace, name), namespace, name, object: service };
    for (const row of behind.length > 0 ? behind : [createRow('service', id, own)])
      rows.set(row.id, withLine(rows.get(row.id) ?? row, service, readyPods, hasIngress));
  }

  const createdMs = ({ object, pods: [first] }: Row) => (object ?? first)?.createdMs ?? 0;
  return [...rows.values()].sort((a, b) => createdMs(a) - createdMs(b));
}

/** Adds a row for each of these ids that has none yet, so that a file's workloads appear together. */
export function withComing(rows: readonly Row[], ids: readonly ElementId[]): readonly Row[] {
  const coming = ids
    .filter((id) => !rows.some(({ elementId }) => elementId === id))
    .map((id) => {
      const { namespace, name } = parseRef(id.slice('object:'.length));
      return createRow('coming', id, { namespace, name });
    });
  if (coming.length === 0) return rows;

  // A file's Services may be written a moment before their workloads, and wait for them.
  return [...rows.filter((row) => row.kind !== 'service' || row.hasProblem), ...coming];
}

/**
 * Whether its pods are on their way, so that a Service without endpoints is no cause for alarm. In
 * slow motion, that includes the moment between a pod's readiness and its endpoint.
 */
export function isStarting(row: Row, isSlowMotion: boolean): boolean {
  if (isFailing(row)) return false;
  if (row.ready > 0) return isSlowMotion;

  const isOnWay = (pod: PodRecord) => ['pending', 'creating'].includes(podVerdict(pod));
  return (row.desired ?? row.pods.length) > 0 && row.pods.every(isOnWay);
}

/**
 * A row is failing if one of its pods is, or if it should have pods and none is ready. A Job's
 * attempts count only until a later one has succeeded.
 */
export function isFailing({ pods, ready, desired = 0, object, hasProblem }: Row): boolean {
  if (hasProblem === true) return true;

  const since = object?.kind.endsWith('Job')
    ? pods.findLastIndex(({ mark }) => mark === 'done')
    : -1;

  const verdicts = pods.map(podVerdict);
  const hasStarted = verdicts.some((each) => ['running', 'exited', 'down'].includes(each));

  return verdicts.includes('failing', since + 1) || (ready === 0 && desired > 0 && hasStarted);
}
