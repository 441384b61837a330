// Relations between records, and from them a forecast: what remains if a machine, a process or a
// pod fails.
import { isTerminalPhase } from '#api/core/pod-state.ts';
import { runtimes } from '#wire/runtimes.ts';
import type {
  MachineRecord,
  ObjectRecord,
  PodRecord,
  ProcessRecord,
  SceneRecord,
} from './records.ts';
import type { Sentence } from './sentences.ts';
import { etcdAfter, separates } from './story/faults/etcd-group.ts';
import { jobOf } from './well-known.ts';

/**
 * Whether the selector of a workload, a Service or a NetworkPolicy matches the pod. Only
 * `matchLabels` counts.
 */
export function selects(object: ObjectRecord | undefined, pod: PodRecord): boolean {
  if (object?.namespace !== pod.namespace || object.selector === null) return false;
  const labels = Object.entries(object.selector);
  // An empty selector means all pods for a policy, and none for a Service.
  return (
    (labels.length > 0 || object.kind === 'NetworkPolicy') &&
    labels.every(([key, value]) => pod.labels[key] === value)
  );
}

/**
 * The losses if the cluster is without a machine, a process or a pod, the most important first.
 * Keys are those of `story.json`.
 */
export function forecastLoss(
  records: readonly SceneRecord[],
  lost: MachineRecord | ProcessRecord | PodRecord,
): readonly Sentence[] {
  if (lost.table === 'pod')
    return [...forecastSuccessor(lost), ...forecastServices(records, (pod) => pod.id === lost.id)];
  if (lost.table === 'process') {
    const losses = lost.state === 'running' ? forecastProcess(records, lost) : [];
    return losses.length === 0 ? [] : [...losses, forecast('restarted')];
  }
  if (!lost.on) return [];
  const outside = forecastOutside(lost);
  if (outside !== undefined) return [outside];
  const servers = processesNamed(records, 'kube-apiserver');
  return [
    ...forecastEtcd(records, lost.name),
    ...(servers.some(({ machine }) => machine === lost.name)
      ? [forecastApi(records, lost.name)]
      : []),
    ...forecastServices(records, (pod) => pod.node === lost.name),
  ];
}

/**
 * The service that stops with a machine that serves the cluster from outside. Undefined for
 * masters, workers and etcd machines.
 */
export function forecastOutside(machine: MachineRecord): Sentence | undefined {
  const job = jobOf(machine);
  return job === 'master' || job === 'etcd' || job === 'worker' ? undefined : forecast(job);
}

const forecast = (what: string, params: Sentence['params'] = {}): Sentence => ({
  key: `forecast.${what}`,
  params,
});

const processesNamed = (records: readonly SceneRecord[], name: string): readonly ProcessRecord[] =>
  records.filter(
    (record): record is ProcessRecord => record.table === 'process' && record.name === name,
  );

const countOthers = (processes: readonly ProcessRecord[], machine: string): number =>
  processes.filter((each) => each.machine !== machine && each.state === 'running').length;

function forecastProcess(
  records: readonly SceneRecord[],
  { name, machine, standby }: ProcessRecord,
): readonly Sentence[] {
  switch (name) {
    case 'etcd':
      return forecastEtcd(records, machine);
    case 'kube-apiserver':
      return [forecastApi(records, machine)];
    case 'kube-scheduler':
    case 'kube-controller-manager':
      if (standby) return [forecast('standby')];
      return [
        forecast(countOthers(processesNamed(records, name), machine) > 0 ? 'takeover' : name),
      ];
    case 'kubelet':
    case 'kube-proxy':
      return [forecast(name)];
    default:
      return Object.values(runtimes).some(({ unit }) => unit === name) ? [forecast('runtime')] : [];
  }
}

function forecastEtcd(records: readonly SceneRecord[], machine: string): readonly Sentence[] {
  const { members, together, needed } = etcdAfter(records, { machine });
  if (!members.includes(machine)) return [];
  const loss = together.length === 0 ? 'no-member' : 'no-majority';
  return [
    forecast(together.length >= needed ? 'majority' : loss, {
      left: together.length,
      all: members.length,
    }),
  ];
}

function forecastApi(records: readonly SceneRecord[], machine: string): Sentence {
  const servers = processesNamed(records, 'kube-apiserver');
  const isCutOff = (server: ProcessRecord) =>
    records.some(
      (each) => each.table === 'fault' && separates(each.rule, 'laptop', server.machine),
    );
  const left = countOthers(
    servers.filter((server) => !isCutOff(server)),
    machine,
  );
  return forecast(left === 0 ? 'no-api' : 'api', { left, all: servers.length });
}

/**
 * One sentence for each Service that loses an endpoint. The user's Services come before the
 * system's.
 */
function forecastServices(
  records: readonly SceneRecord[],
  isLost: (pod: PodRecord) => boolean,
): readonly Sentence[] {
  const off = new Set(
    records.flatMap((record) => (record.table === 'machine' && !record.on ? [record.name] : [])),
  );
  const ready = records.filter(
    (record): record is PodRecord =>
      record.table === 'pod' && record.mark === 'ready' && !off.has(record.node),
  );
  return records
    .filter(
      (record): record is ObjectRecord => record.table === 'object' && record.kind === 'Service',
    )
    .sort((a, b) => Number(a.namespace === 'kube-system') - Number(b.namespace === 'kube-system'))
    .flatMap((service) => {
      const endpoints = ready.filter((pod) => selects(service, pod));
      const [all, left] = [endpoints.length, endpoints.filter((pod) => !isLost(pod)).length];
      return left === all
        ? []
        : [forecast(left === 0 ? 'no-endpoint' : 'endpoints', { name: service.name, left, all })];
    });
}

/**
 * Whether a deleted pod comes back. It says nothing of other owners, such as a Job that may have
 * finished.
 */
function forecastSuccessor({ owner, isStatic, mark, phase }: PodRecord): readonly Sentence[] {
  if (isStatic) return [forecast('static-pod')];
  if (isTerminalPhase(phase)) return [];
  if (owner === null) return [forecast('bare-pod')];
  const replaces = ['ReplicaSet', 'StatefulSet', 'DaemonSet', 'ReplicationController'].includes(
    owner.kind,
  );
  return replaces && mark !== 'terminating'
    ? [forecast('replaced', { kind: owner.kind, name: owner.name })]
    : [];
}
