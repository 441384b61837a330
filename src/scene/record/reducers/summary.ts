// Summarizes an object in one short line that needs no translation. It contains only numbers, names
// and kubectl column headings.
import { shortAddress } from '../names.ts';
import type { Stored } from './stored-object.ts';
import { fieldsOf, type Fields } from '#api/meta/untyped-fields.ts';

function number(value: unknown): number {
  return typeof value === 'number' ? value : 0;
}

function text(value: unknown): string {
  if (typeof value === 'string') return value;
  return typeof value === 'number' ? String(value) : '';
}

function list(value: unknown): readonly Fields[] {
  return Array.isArray(value) ? value.map(fieldsOf) : [];
}

const firstThree = (items: readonly Fields[], field: string) =>
  items.slice(0, 3).map((item) => text(item[field]));

/** An endpoint without the condition counts as ready. */
const isReadyEndpoint = ({ conditions }: Fields): boolean =>
  fieldsOf(conditions)['ready'] !== false;

const replicated = new Set(['Deployment', 'StatefulSet', 'ReplicationController', 'ReplicaSet']);

/** A workload's desired pod count, or undefined for any other object. */
export function wantedPodsOf(object: Stored): number | undefined {
  const { spec, status } = fieldsOf(object);
  if (object.kind === 'DaemonSet') return number(fieldsOf(status)['desiredNumberScheduled']);
  return replicated.has(object.kind ?? '') ? number(fieldsOf(spec)['replicas'] ?? 1) : undefined;
}

/** See `ObjectRecord.revision`. */
export function revisionOf(object: Stored): string | undefined {
  if (object.kind === 'StatefulSet')
    return text(fieldsOf(fieldsOf(object)['status'])['updateRevision']) || undefined;
  return object.metadata?.annotations?.['deployment.kubernetes.io/revision'];
}

/** See `ObjectRecord.readyPods`. */
export function readyPodsOf(object: Stored): readonly string[] | undefined {
  if (object.kind !== 'EndpointSlice') return undefined;
  return list(fieldsOf(object)['endpoints'])
    .filter(isReadyEndpoint)
    .map((endpoint) => text(fieldsOf(endpoint['targetRef'])['name']));
}

/** See `ObjectRecord.tcpPorts`. */
export function tcpPortsOf(object: Stored): readonly number[] | undefined {
  if (object.kind !== 'Service') return undefined;
  return list(fieldsOf(fieldsOf(object)['spec'])['ports'])
    .filter(({ protocol }) => (text(protocol) || 'TCP') === 'TCP')
    .map(({ port }) => number(port));
}

/** See `ObjectRecord.routes`. */
export function routesOf(object: Stored) {
  if (object.kind !== 'Ingress') return undefined;

  const { rules, defaultBackend } = fieldsOf(fieldsOf(object)['spec']);
  const backends = list(rules).flatMap(({ host, http }) =>
    list(fieldsOf(http)['paths']).map(({ backend }) => ({ host, backend })),
  );

  return [...backends, { host: '', backend: defaultBackend }]
    .map(({ host, backend }) => ({
      host: text(host),
      service: text(fieldsOf(fieldsOf(backend)['service'])['name']),
    }))
    .filter(({ service }) => service !== '');
}

/**
 * An autoscaler's first metric as in kubectl's TARGETS, e.g. `cpu: 170%/50%`. Empty unless it is a
 * utilization.
 */
function firstMetric(spec: Fields, status: Fields): string {
  const resource = (metrics: unknown) => fieldsOf(list(metrics)[0]?.['resource']);
  const wanted = resource(spec['metrics']);
  const target = text(fieldsOf(wanted['target'])['averageUtilization']);
  const current = text(
    fieldsOf(resource(status['currentMetrics'])['current'])['averageUtilization'],
  );

  return target === '' ? '' : `${text(wanted['name'])}: ${current || '?'}%/${target}%`;
}

/** `NodePort 10.104.155.95 80:31299/TCP,53/UDP` */
function serviceSummary(spec: Fields, status: Fields): string {
  const ports = list(spec['ports']).map(({ port, nodePort, protocol }) => {
    const numbers = text(nodePort) === '' ? text(port) : `${text(port)}:${text(nodePort)}`;
    return `${numbers}/${text(protocol) || 'TCP'}`;
  });

  const [ingress = {}] = list(fieldsOf(status['loadBalancer'])['ingress']);
  const external = ingress['ip'] ?? ingress['hostname'] ?? '<pending>';
  const address = text(spec['type'] === 'LoadBalancer' ? external : spec['clusterIP']);

  return `${text(spec['type'])} ${shortAddress(address)} ${ports.join(',')}`.trim();
}

/** `2/3 10.0.1.4,10.0.2.7`: how many endpoints are ready, and the first few of their addresses. */
function sliceSummary(endpoints: readonly Fields[]): string {
  const ready = endpoints.filter(isReadyEndpoint);
  const count = `${ready.length}/${endpoints.length}`;
  if (ready.length === 0) return count;

  const shown = ready
    .slice(0, 4)
    .map(({ addresses }) => (Array.isArray(addresses) ? text(addresses[0]) : ''));

  return `${count} ${shown.join(',')}`;
}

/** `2/3`: how many of a workload's pods are ready, or have succeeded. Undefined for other kinds. */
function progressOf(object: Stored, spec: Fields, status: Fields): string | undefined {
  if (object.kind === 'Job')
    return `${number(status['succeeded'])}/${number(spec['completions'] ?? 1)}`;

  const wanted = wantedPodsOf(object);
  const ready = status[object.kind === 'DaemonSet' ? 'numberReady' : 'readyReplicas'];
  return wanted === undefined ? undefined : `${number(ready)}/${wanted}`;
}

export function summaryOf(object: Stored): string {
  // etcdctl can store anything, so no field can be trusted to have its declared type.
  const all = fieldsOf(object);
  const spec = fieldsOf(all['spec']);
  const status = fieldsOf(all['status']);

  const progress = progressOf(object, spec, status);
  if (progress !== undefined) return progress;

  switch (object.kind) {
    case 'CronJob':
      return text(spec['schedule']);
    case 'Service':
      return serviceSummary(spec, status);
    case 'EndpointSlice':
      return sliceSummary(list(all['endpoints']));
    case 'Endpoints': {
      const addresses = list(all['subsets']).flatMap((subset) => list(subset['addresses']));
      return firstThree(addresses, 'ip').join(',');
    }
    case 'Lease':
      return text(spec['holderIdentity']);
    case 'Namespace':
    case 'PersistentVolume':
    case 'PersistentVolumeClaim':
      return text(status['phase']);
    case 'ConfigMap':
    case 'Secret':
      return `DATA ${Object.keys(fieldsOf(all['data'])).length}`;
    case 'ClusterRole':
    case 'Role':
      return `RULES ${list(all['rules']).length}`;
    case 'ClusterRoleBinding':
    case 'RoleBinding': {
      const subjects = firstThree(list(all['subjects']), 'name');
      return `${text(fieldsOf(all['roleRef'])['name'])} <- ${subjects.join(', ')}`;
    }
    case 'HorizontalPodAutoscaler': {
      const range = `${number(spec['minReplicas'] ?? 1)}..${number(spec['maxReplicas'])}`;
      return `${firstMetric(spec, status)} (${range})`.trim();
    }
    case 'PodDisruptionBudget':
      return `ALLOWED ${number(status['disruptionsAllowed'])}`;
    default:
      return '';
  }
}

/** The pod selector of a Service or workload. */
export function selectorOf(object: Stored): Readonly<Record<string, string>> | null {
  const spec = fieldsOf((object as unknown as { readonly spec?: unknown }).spec);
  if (object.kind === 'NetworkPolicy') {
    const { matchLabels, matchExpressions } = fieldsOf(spec['podSelector']);
    return matchExpressions === undefined
      ? (fieldsOf(matchLabels) as Readonly<Record<string, string>>)
      : null;
  }

  const { selector } = spec;
  if (typeof selector !== 'object' || selector === null) return null;
  if (!('matchLabels' in selector) && object.kind !== 'Service') return null;

  const labels = 'matchLabels' in selector ? selector.matchLabels : selector;
  return typeof labels === 'object' && labels !== null
    ? (labels as Readonly<Record<string, string>>)
    : null;
}
