// A workload as a card: its pods by version, its health, the objects that it uses and the policies
// around it.
import { nextTime, parseSchedule } from '#api/batch/cron-schedule.ts';
import type { HorizontalPodAutoscaler } from '#api/generated/autoscaling-v2.ts';
import type { CronJob, Job } from '#api/generated/batch-v1.ts';
import type { PersistentVolumeClaim, Pod, PodSpec } from '#api/generated/core-v1.ts';
import type { NetworkPolicyPeer } from '#api/generated/networking-v1.ts';
import type { Direction } from '#api/networking/policy-rules.ts';
import { formatLabelSelector, matchesLabelSelector } from '#api/meta/labels.ts';
import { limitsOf, policiesOf } from '../causes/policy-check.ts';
import { shortMachine, shortImage } from '../../record/names.ts';
import {
  containersOf,
  createdMs,
  isReady,
  type Application,
  type Workload,
  isLasting,
} from '../application.ts';
import { parseRef, type Entry, type Ref } from '../catalog.ts';
import { dataChipOf } from './database-storage.ts';
import type { Card, Chip, Drawn, PolicyBoundary, PodMark, PodSet } from './graph.ts';
import { referencesOf, type Reference } from '../relations.ts';
import { podVerdict } from '../facts/verdicts.ts';
import {
  jobHealth,
  recordOf,
  versionsOf,
  workloadState,
  type Version,
} from '../facts/workload-state.ts';
import { valueAt } from '#lib/value-at.ts';

const maxListedPods = 48;
const maxRuns = 5;

export const drawn = ({ ref, id, kind, name }: Entry<unknown>): Drawn => ({ ref, id, kind, name });

function markOf(app: Application, pod: Entry<Pod>): PodMark {
  const record = recordOf(app, pod);
  const { id, name, node, mark, status, restarts } = record;
  return { ref: pod.ref, id, name, node, mark, status, restarts, verdict: podVerdict(record) };
}

/**
 * The first container's image without its registry, and the number of other containers: `nginx:1.27
 * +1`.
 */
export function imagesOf(spec: PodSpec | undefined): string {
  const [first = '', ...others] = (spec?.containers ?? []).map(({ image = '' }) =>
    shortImage(image, 'tag'),
  );

  return others.length === 0 ? first : `${first} +${others.length}`;
}

function setsOf(
  app: Application,
  workload: Workload,
  versions: readonly Version[],
): readonly PodSet[] {
  const shown = versions.filter(({ isCurrent, pods }) => isCurrent || pods.length > 0);
  const kind =
    { Deployment: 'ReplicaSet', StatefulSet: 'revision', DaemonSet: 'revision' }[workload.kind] ??
    'none';

  return shown.map(({ owner, isCurrent, pods }) => {
    // If there are too many pods to list, unhealthy ones come first.
    const listed =
      pods.length <= maxListedPods
        ? pods
        : pods.toSorted((a, b) => Number(isReady(a)) - Number(isReady(b)));
    const age = isCurrent ? 'new' : 'old';
    return {
      ref:
        owner?.ref ??
        `${workload.ref}#${pods[0]?.object.metadata.labels?.['controller-revision-hash']}`,
      id: owner?.id ?? '',
      kind: kind as PodSet['kind'],
      age: shown.length === 1 ? 'only' : age,
      image: imagesOf(isCurrent ? workload.spec : pods[0]?.object.spec),
      pods: listed.slice(0, maxListedPods).map((pod) => markOf(app, pod)),
      more: Math.max(0, pods.length - maxListedPods),
      planned: 0,
    };
  });
}

/** The HorizontalPodAutoscalers that scale a workload. */
export const autoscalersOf = ({ catalog }: Application, workload: Ref) =>
  catalog
    .list('HorizontalPodAutoscaler', parseRef(workload).namespace)
    .filter(({ object }) => referencesOf(object)[0]?.target === workload);

function describeAutoscaler({ spec, status }: HorizontalPodAutoscaler): string {
  const range = `${spec?.minReplicas ?? 1}–${spec?.maxReplicas}`;
  const { name, target } = spec?.metrics?.[0]?.resource ?? {};
  const now = status?.currentMetrics?.[0]?.resource?.current.averageUtilization ?? '?';
  return target?.averageUtilization === undefined
    ? range
    : `${range} · ${name} ${now}/${target.averageUtilization} %`;
}

/** A claim's size, and its node if the volume is tied to one. For an unbound claim, its phase. */
export function describeClaim(
  { catalog }: Application,
  { spec, status }: PersistentVolumeClaim,
): string {
  if (status?.phase !== 'Bound') return status?.phase ?? '';

  const terms = catalog.get('PersistentVolume', '', spec?.volumeName ?? '')?.object.spec
    ?.nodeAffinity?.required?.nodeSelectorTerms;
  const place = terms?.[0]?.matchExpressions?.[0]?.values?.[0];
  return [status.capacity?.['storage'], place === undefined ? undefined : shortMachine(place)]
    .filter(Boolean)
    .join(' · ');
}

/**
 * The references of a workload and of its pods, because a StatefulSet's template does not reference
 * their claims.
 */
export function usesOf(workload: Workload): readonly Reference[] {
  const claims =
    workload.kind === 'StatefulSet'
      ? workload.pods.flatMap(({ object }) => referencesOf(object))
      : [];

  return [
    ...referencesOf(workload.object),
    ...claims.filter(({ target }) => target.startsWith('PersistentVolumeClaim/')),
  ];
}

function mountPathOf(workload: Workload, { field }: Reference): string {
  const volume = field.includes('volumes')
    ? valueAt(workload.object, [...field.slice(0, field.indexOf('volumes') + 2), 'name'])
    : '';

  return (
    containersOf(workload)
      .flatMap(({ container }) => container.volumeMounts ?? [])
      .find(({ name }) => name === volume)?.mountPath ?? ''
  );
}

const chipKinds = new Set(['ConfigMap', 'Secret', 'PersistentVolumeClaim', 'ServiceAccount']);
/** Whether Kubernetes itself creates this object in every namespace. */
export const isBuiltIn = (ref: Ref): boolean =>
  /^(ConfigMap\/[^/]+\/kube-root-ca\.crt|ServiceAccount\/[^/]+\/default)$/.test(ref);

/** The Roles that are bound to a workload's ServiceAccount, which is among `uses`. */
function rolesOf({ catalog }: Application, { namespace }: Workload, uses: readonly Ref[]): Chip[] {
  const roles = catalog.list('RoleBinding', namespace).flatMap(({ object }) => {
    const targets = referencesOf(object).map(({ target }) => target);
    return targets.some((target) => uses.includes(target)) ? targets : [];
  });

  return catalog
    .list('Role', namespace)
    .filter(({ ref }) => roles.includes(ref))
    .map((entry) => ({ ...drawn(entry), detail: '', isMissing: false }));
}

function chipsOf(app: Application, workload: Workload): readonly Chip[] {
  const { catalog } = app;
  const chips = new Map<Ref, Chip>();
  for (const reference of usesOf(workload)) {
    const { target: ref, beside } = reference;
    const { kind, name } = parseRef(ref);
    const entry = catalog.find(ref);
    const isMissing = entry === undefined && catalog.knows(kind);
    if (
      !chipKinds.has(kind) ||
      isBuiltIn(ref) ||
      chips.get(ref)?.detail ||
      (isMissing && beside.optional === true)
    )
      continue;

    const isClaim = entry?.kind === 'PersistentVolumeClaim';
    const detail = isClaim
      ? describeClaim(app, entry.object as PersistentVolumeClaim)
      : mountPathOf(workload, reference);
    chips.set(ref, { ref, id: entry?.id ?? '', kind, name, detail, isMissing });
  }

  return [
    ...chips.values(),
    ...rolesOf(app, workload, [...chips.keys()]),
    ...[dataChipOf(app, workload) ?? []].flat(),
    ...autoscalersOf(app, workload.ref).map((entry) => ({
      ...drawn(entry),
      detail: describeAutoscaler(entry.object),
      isMissing: false,
    })),
    ...budgetsOf(app, workload).map((entry) => {
      const { minAvailable, maxUnavailable } = entry.object.spec ?? {};
      return {
        ...drawn(entry),
        detail: minAvailable === undefined ? `≤ ${maxUnavailable ?? 0} ↓` : `≥ ${minAvailable}`,
        isMissing: false,
      };
    }),
  ];
}

/**
 * Names a policy's peer: by workload in the policy's own namespace, and otherwise by selector or
 * CIDR.
 */
function namePeer(
  app: Application,
  namespace: string,
  { ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer,
): readonly string[] {
  if (ipBlock !== undefined) return [ipBlock.cidr];
  if (namespaceSelector !== undefined) {
    const spaces = app.catalog
      .list('Namespace')
      .filter(({ object }) => matchesLabelSelector(namespaceSelector, object.metadata.labels));
    const pods = podSelector === undefined ? '*' : formatLabelSelector(podSelector);
    return spaces.length > 2 ? [`*/${pods}`] : spaces.map(({ name }) => `${name}/${pods}`);
  }

  return app
    .workloadsIn(namespace)
    .flatMap(({ name, labels }) => (matchesLabelSelector(podSelector, labels) ? [name] : []));
}

/**
 * The policies that select a workload, and the peers that they allow. Undefined if there are none.
 */
export function policyBoundaryOf(app: Application, workload: Workload): PolicyBoundary | undefined {
  const policies = policiesOf(app, workload);
  if (policies.length === 0) return undefined;

  const allowed = (direction: Direction) => {
    const { policies: limiting, rules } = limitsOf(app, workload, direction);
    const names = rules.flatMap(({ peers, ports }) => {
      if (peers.length > 0) return peers.flatMap((peer) => namePeer(app, workload.namespace, peer));
      return ports.length === 0 ? ['*'] : ports.map(({ port, protocol }) => `:${port ?? protocol}`);
    });

    return limiting.length === 0 ? undefined : [...new Set(names)];
  };

  return { policies: policies.map(drawn), from: allowed('ingress'), to: allowed('egress') };
}

/** The date of a CronJob's next run. Undefined if its schedule is invalid or never due. */
export function nextRunOf({ spec }: CronJob, afterMs: number): number | undefined {
  const schedule = parseSchedule(spec?.schedule ?? '');
  return 'problem' in schedule ? undefined : nextTime(schedule, afterMs, spec?.timeZone);
}

/** The time until then in minutes, rounded up. */
function minutesToNextRun({ nowMs }: Application, cronJob: CronJob): number | undefined {
  const dueMs = nextRunOf(cronJob, nowMs);
  return dueMs === undefined ? undefined : Math.ceil((dueMs - nowMs) / 60_000);
}

/** The data of a workload's card in the picture. */
export function cardOf(app: Application, workload: Workload): Card {
  const { health, wanted, settled, serving } = workloadState(app, workload);
  const isCronJob = workload.kind === 'CronJob';
  const most = autoscalersOf(app, workload.ref)[0]?.object.spec?.maxReplicas ?? wanted;
  const jobs = isCronJob
    ? app.catalog.ownedBy(workload, 'Job').toSorted((a, b) => createdMs(a) - createdMs(b))
    : [];

  return {
    ...drawn(workload),
    health,
    wanted,
    // A card doesn't count the pods that are only reported to be Ready.
    ready: isLasting(workload) ? Math.min(settled, serving) : settled,
    shape: 'card',
    // Leave room for a rolling update's default surge of 25%.
    places: workload.kind === 'Deployment' ? most + Math.ceil(most / 4) : most,
    sets: isCronJob ? [] : setsOf(app, workload, versionsOf(app, workload)),
    runs: jobs.slice(-maxRuns).map((job) => ({ ...drawn(job), health: jobHealth(job.object) })),
    nextInMinutes: isCronJob ? minutesToNextRun(app, workload.object as CronJob) : undefined,
    chips: chipsOf(app, workload),
    fence: policyBoundaryOf(app, workload),
  };
}

export function budgetsOf({ catalog }: Application, { namespace, labels }: Workload) {
  return catalog
    .list('PodDisruptionBudget', namespace)
    .filter(({ object }) => matchesLabelSelector(object.spec?.selector, labels));
}

/** A Job itself, or the Jobs of a CronJob. */
export const jobsOf = ({ catalog }: Application, workload: Workload): readonly Entry<Job>[] =>
  workload.kind === 'Job' ? [workload as Entry as Entry<Job>] : catalog.ownedBy(workload, 'Job');
