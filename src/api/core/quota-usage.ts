// An object's quota usage and scopes, shared by admission and the quota controller
// (pkg/quota/v1/evaluator/core).
import { isTerminalPhase } from './pod-state.ts';
import { podTotal } from './pod-resources.ts';
import { ascending } from '#lib/order.ts';
import type {
  Container,
  ResourceQuotaSpec,
  PersistentVolumeClaimSpec,
  PodSpec,
  ServiceSpec,
} from '../generated/core-v1.ts';
import type { ApiObject } from '../meta/object.ts';
import {
  addQuantity,
  compareQuantity,
  quantityFromWhole,
  quantityOf,
  type Quantity,
} from '../meta/quantity.ts';
import { parseTime } from '#lib/time.ts';
import { podQosClass } from './pod-qos.ts';
import type { ResourceClaimSpec } from '../generated/resource-v1.ts';
import { alternativesOf, maxDevicesPerClaim } from '../resource/claims.ts';

export type Usage = ReadonlyMap<string, Quantity>;

const one = quantityFromWhole(1);
/** Core resources that a quota may also name without `count/`. */
const legacyCountNames = new Set([
  'configmaps',
  'persistentvolumeclaims',
  'pods',
  'replicationcontrollers',
  'resourcequotas',
  'secrets',
  'services',
]);

type Object = ApiObject & { readonly spec?: unknown; readonly status?: unknown };

/**
 * The quota usage of one object. A terminating pod stops counting once `wallMs` is past its grace
 * period.
 */
export function usageOf(group: string, resource: string, object: Object, wallMs: number): Usage {
  const usage = new Map<string, Quantity>([
    [`count/${group === '' ? resource : `${resource}.${group}`}`, one],
  ]);
  if (group === 'resource.k8s.io' && resource === 'resourceclaims')
    addDevices(usage, object.spec as ResourceClaimSpec);
  if (group !== '') return usage;
  if (resource === 'pods' && !isCharged(object, wallMs)) return usage;
  if (legacyCountNames.has(resource)) usage.set(resource, one);
  if (resource === 'pods') addPod(usage, object.spec as PodSpec);
  if (resource === 'services') addService(usage, object.spec as ServiceSpec);
  if (resource === 'persistentvolumeclaims')
    addClaim(usage, object.spec as PersistentVolumeClaimSpec);
  return usage;
}

function isCharged(pod: Object, wallMs: number): boolean {
  const phase = (pod.status as { readonly phase?: string } | undefined)?.phase;
  if (isTerminalPhase(phase)) return false;

  const deletedMs = parseTime(pod.metadata.deletionTimestamp);
  return deletedMs === undefined || wallMs <= deletedMs;
}

const basic = new Set(['cpu', 'memory', 'ephemeral-storage']);

function addPod(usage: Map<string, Quantity>, spec: PodSpec): void {
  for (const [name, text] of Object.entries(podTotal(spec, 'requests'))) {
    const value = quantityOf(text);
    const huge = name.startsWith('hugepages-');
    if (basic.has(name) || huge) usage.set(name, value);
    if (basic.has(name) || huge || name.includes('/')) usage.set(`requests.${name}`, value);
  }

  for (const [name, text] of Object.entries(podTotal(spec, 'limits')))
    if (basic.has(name)) usage.set(`limits.${name}`, quantityOf(text));
}

function addService(usage: Map<string, Quantity>, spec: ServiceSpec | undefined): void {
  const ports = spec?.ports ?? [];
  const balanced = spec?.type === 'LoadBalancer';
  if (balanced) usage.set('services.loadbalancers', one);
  if (spec?.type !== 'NodePort' && !balanced) return;

  // A load balancer with node port allocation disabled is charged only for the ports that it
  // specifies.
  const count =
    balanced && spec.allocateLoadBalancerNodePorts === false
      ? ports.filter(({ nodePort }) => (nodePort ?? 0) !== 0).length
      : ports.length;
  usage.set('services.nodeports', quantityFromWhole(count));
}

const addTo = (sum: Quantity | undefined, value: Quantity): Quantity =>
  sum === undefined ? value : addQuantity(sum, value);

function raise(map: Map<string, Quantity>, name: string, value: Quantity): void {
  const known = map.get(name);
  if (known === undefined || compareQuantity(value, known) > 0) map.set(name, value);
}

const devicesSuffix = '.deviceclass.resource.k8s.io/devices';

/** Charges each class for the most devices that a request could get from it. */
function addDevices(usage: Map<string, Quantity>, spec: ResourceClaimSpec | undefined): void {
  for (const request of spec?.devices?.requests ?? []) {
    const most = new Map<string, Quantity>();
    for (const { deviceClassName, allocationMode, count = 1 } of alternativesOf(request))
      raise(
        most,
        deviceClassName + devicesSuffix,
        quantityFromWhole(allocationMode === 'All' ? maxDevicesPerClaim : count),
      );
    for (const [name, value] of most) usage.set(name, addTo(usage.get(name), value));
  }
}

function addClaim(usage: Map<string, Quantity>, spec: PersistentVolumeClaimSpec | undefined): void {
  const wanted = spec?.resources?.requests?.['storage'];
  const prefix = spec?.storageClassName
    ? `${spec.storageClassName}.storageclass.storage.k8s.io/`
    : undefined;
  if (prefix !== undefined) usage.set(`${prefix}persistentvolumeclaims`, one);
  if (wanted === undefined) return;
  usage.set('requests.storage', quantityOf(wanted));
  if (prefix !== undefined) usage.set(`${prefix}requests.storage`, quantityOf(wanted));
}

/**
 * Maps a quota resource name to the API resource that it counts: `pods`, `count/deployments.apps`,
 * `requests.cpu`, `gold.storageclass.storage.k8s.io/requests.storage`.
 */
export function countedResource(name: string): {
  readonly group: string;
  readonly resource: string;
} {
  if (name.startsWith('count/')) {
    const dot = name.indexOf('.');
    return dot < 0
      ? { group: '', resource: name.slice(6) }
      : { group: name.slice(dot + 1), resource: name.slice(6, dot) };
  }

  if (legacyCountNames.has(name)) return { group: '', resource: name };
  if (name.endsWith(devicesSuffix)) return { group: 'resource.k8s.io', resource: 'resourceclaims' };
  if (name.startsWith('services.')) return { group: '', resource: 'services' };
  if (name === 'requests.storage' || name.includes('.storageclass.storage.k8s.io/'))
    return { group: '', resource: 'persistentvolumeclaims' };
  return { group: '', resource: 'pods' };
}

type Term = {
  readonly scopeName: string;
  readonly operator: string;
  readonly values?: readonly string[];
};

/** Whether an object falls under a quota's scopes; quotas without scopes match everything. */
export function isInScopes(
  spec: ResourceQuotaSpec | undefined,
  group: string,
  resource: string,
  object: Object,
): boolean {
  const terms: readonly Term[] = [
    ...(spec?.scopes ?? []).map((scopeName) => ({ scopeName, operator: 'Exists' })),
    ...((spec?.scopeSelector?.matchExpressions ?? []) as readonly Term[]),
  ];
  if (terms.length === 0) return true;
  if (group !== '') return false;
  if (resource === 'pods') return terms.every((term) => podMatches(object.spec as PodSpec, term));

  const attributes = (object.spec as { readonly volumeAttributesClassName?: string } | undefined)
    ?.volumeAttributesClassName;

  return (
    resource === 'persistentvolumeclaims' &&
    terms.every(
      (term) => term.scopeName === 'VolumeAttributesClass' && nameMatches(attributes, term),
    )
  );
}

/**
 * Whether the pod falls under the scope Terminating: it has a deadline. The only scope that an
 * update can move a pod into.
 */
export const isTerminating = (spec: PodSpec): boolean => (spec.activeDeadlineSeconds ?? -1) >= 0;

function podMatches(spec: PodSpec, term: Term): boolean {
  const terminating = isTerminating(spec);
  switch (term.scopeName) {
    case 'Terminating':
      return terminating;
    case 'NotTerminating':
      return !terminating;
    case 'BestEffort':
      return podQosClass(spec) === 'BestEffort';
    case 'NotBestEffort':
      return podQosClass(spec) !== 'BestEffort';
    case 'PriorityClass':
      return nameMatches(spec.priorityClassName, term);
    case 'CrossNamespacePodAffinity':
      return crossesNamespaces(spec);
    default:
      return false;
  }
}

function nameMatches(name: string | undefined, { operator, values }: Term): boolean {
  const given = name !== undefined && name !== '';
  if (operator === 'Exists') return given;
  if (operator === 'DoesNotExist') return !given;

  const inside = given && (values ?? []).includes(name);
  return operator === 'In' ? inside : !inside;
}

function crossesNamespaces({ affinity }: PodSpec): boolean {
  const sides = [affinity?.podAffinity, affinity?.podAntiAffinity];
  const terms = sides.flatMap((side) => [
    ...(side?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(side?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
      (each) => each.podAffinityTerm,
    ),
  ]);

  return terms.some(
    (term) => (term?.namespaces ?? []).length > 0 || term?.namespaceSelector !== undefined,
  );
}

/**
 * Lists the containers that omit a CPU or memory value limited by the quota, e.g. `requests.cpu
 * for: a,b`.
 */
export function missingConstraints(spec: PodSpec, hard: readonly string[]): readonly string[] {
  const wanted = hard
    .map((name) => ({
      name,
      limits: name.startsWith('limits.'),
      resource: name.replace(/^(requests|limits)\./, ''),
    }))
    .filter(({ resource, name }) => (resource === 'cpu' || resource === 'memory') && name !== '');

  return wanted
    .map(({ name, limits, resource }) => ({
      name,
      without: [...(spec.containers ?? []), ...(spec.initContainers ?? [])]
        .filter(
          (container: Container) =>
            container.resources?.[limits ? 'limits' : 'requests']?.[resource] === undefined,
        )
        .map((container) => container.name),
    }))
    .filter(({ without }) => without.length > 0)
    .sort((a, b) => ascending(a.name, b.name))
    .map(({ name, without }) => `${name} for: ${[...new Set(without)].sort().join(',')}`);
}
