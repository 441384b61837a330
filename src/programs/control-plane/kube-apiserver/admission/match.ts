// Whether a webhook or a policy matches a request: its rules, and the labels of the object and of
// its namespace.
import type {
  MatchResources,
  NamedRuleWithOperations,
} from '#api/generated/admissionregistration-v1.ts';
import { matchesLabelSelector } from '#api/meta/labels.ts';
import { isEmptySelector } from '#api/validation/selector.ts';
import { decodeKind } from '../kind-registry.ts';
import type { Task } from '#kernel/task.ts';
import type { ServedResource } from '../registry/resources.ts';
import { fromStorageForm, convertVersions, toStorageVersion } from '../registry/storage-version.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import type { WatchCaches } from '../storage/watch-caches.ts';
import type { AdmissionContext, AdmissionRequest } from './plugin.ts';

/**
 * The resource that matched. With match policy Equivalent, it may be another version of the
 * requested resource.
 */
export interface Match {
  readonly resource: ServedResource;
}

const configurations = new Set([
  'validatingwebhookconfigurations',
  'mutatingwebhookconfigurations',
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'mutatingadmissionpolicies',
  'mutatingadmissionpolicybindings',
]);

/** Admission configuration is exempt, so that a broken webhook or policy can always be removed. */
export const isConfiguration = ({ group, resource }: AdmissionRequest): boolean =>
  group === 'admissionregistration.k8s.io' && configurations.has(resource);

export function matchResources(
  match: MatchResources | undefined,
  request: AdmissionRequest,
  context: AdmissionContext,
): Match | undefined {
  const own = ownResource(request, context);
  if (match === undefined) return { resource: own };
  if (!selects(match, request, context)) return undefined;

  const candidates =
    match.matchPolicy === 'Exact' ? [own] : [own, ...equivalents(request, context)];
  const by = (rules: readonly NamedRuleWithOperations[] | undefined): ServedResource | undefined =>
    candidates.find(
      (candidate) => rules?.some((rule) => ruleMatches(rule, request, candidate)) === true,
    );
  if (by(match.excludeResourceRules) !== undefined) return undefined;

  // A binding may narrow the match with selectors only.
  const found =
    match.resourceRules === undefined || match.resourceRules.length === 0
      ? own
      : by(match.resourceRules);

  return found === undefined ? undefined : { resource: found };
}

export function ownResource(
  { group, version, resource }: AdmissionRequest,
  { resources }: AdmissionContext,
): ServedResource {
  return resources.find(group, version, resource) as ServedResource;
}

/** Resources that expose the same objects under another name: autoscaling v1 and v2, and events. */
function equivalents(
  { group, version, resource, declaration }: AdmissionRequest,
  { resources }: AdmissionContext,
): readonly ServedResource[] {
  return resources
    .all()
    .filter(
      (each) =>
        each.declaration.storagePrefix === declaration.storagePrefix &&
        each.declaration.resource === resource &&
        !(each.declaration.group === group && each.declaration.version === version),
    );
}

/**
 * Calls the conversion webhook, if there is one. Must run before `convert` is used on these
 * objects.
 */
export function* prepareConversion(
  objects: readonly (StoredObject | undefined)[],
  from: ServedResource,
  to: ServedResource,
): Task<void> {
  if (from === to || from.prepare === undefined) return;

  const present = objects.filter((each) => each !== undefined);
  yield* convertVersions(from, present, 'stored');
  yield* convertVersions(
    to,
    present.map((each) => toStorageVersion(from, each)),
    'served',
  );
}

/** `prepareConversion` for a request that matched through another version of its resource. */
export function* prepareMatch(
  match: Match | undefined,
  request: AdmissionRequest,
  context: AdmissionContext,
): Task<void> {
  if (match !== undefined)
    yield* prepareConversion(
      [request.object, request.old],
      ownResource(request, context),
      match.resource,
    );
}

export function convert(
  object: StoredObject | undefined,
  from: ServedResource,
  to: ServedResource,
): StoredObject | undefined {
  if (object === undefined || from === to) return object;
  return {
    ...fromStorageForm(to, toStorageVersion(from, object)),
    apiVersion: to.groupVersion,
    kind: to.declaration.kind,
  };
}

/**
 * Decodes a mutated object again: checks types, drops unknown fields and applies defaults. Returns
 * a string on error.
 */
export function decodeMutated(
  value: StoredObject,
  request: AdmissionRequest,
  { declaration }: ServedResource,
): StoredObject | string {
  // Bindings, evictions and stream options have their own kinds.
  if (request.subresource !== '' && request.subresource !== 'status') return value;

  const decoded = decodeKind(value, declaration);
  if (decoded.error !== undefined)
    return `${declaration.kind} in version ${JSON.stringify(declaration.version)} cannot be handled as a ${declaration.kind}: ${decoded.error}`;
  return declaration.defaults(decoded.object as StoredObject) as StoredObject;
}

function ruleMatches(
  rule: NamedRuleWithOperations,
  request: AdmissionRequest,
  { declaration }: ServedResource,
): boolean {
  const has = (values: readonly string[] | undefined, wanted: string): boolean =>
    values !== undefined && (values.includes('*') || values.includes(wanted));
  if (
    !has(rule.operations, request.operation) ||
    !has(rule.apiGroups, declaration.group) ||
    !has(rule.apiVersions, declaration.version)
  )
    return false;

  const clusterWide =
    request.namespace === '' || (request.group === '' && request.resource === 'namespaces');
  if (rule.scope === 'Namespaced' ? clusterWide : rule.scope === 'Cluster' && !clusterWide)
    return false;
  if (
    (rule.resourceNames ?? []).length > 0 &&
    rule.resourceNames?.includes(nameOf(request)) !== true
  )
    return false;
  return (rule.resources ?? []).some((each) => {
    const slash = each.indexOf('/');
    const [resource, subresource] =
      slash < 0 ? [each, ''] : [each.slice(0, slash), each.slice(slash + 1)];

    return (
      (resource === '*' || resource === declaration.resource) &&
      (subresource === '*' || subresource === request.subresource)
    );
  });
}

export const nameOf = (request: AdmissionRequest): string =>
  request.name !== '' ? request.name : (request.object?.metadata.name ?? '');

function selects(
  {
    namespaceSelector,
    objectSelector,
  }: Pick<MatchResources, 'namespaceSelector' | 'objectSelector'>,
  request: AdmissionRequest,
  { watchCaches }: AdmissionContext,
): boolean {
  if (!isEmptySelector(namespaceSelector)) {
    const isNamespace = request.group === '' && request.resource === 'namespaces';
    const of = namespaceObjectOf(request, isNamespace, watchCaches);
    // A namespace selector always matches cluster-scoped objects.
    if (
      (isNamespace || request.namespace !== '') &&
      !matchesLabelSelector(namespaceSelector, of?.metadata.labels ?? {})
    )
      return false;
  }

  if (isEmptySelector(objectSelector)) return true;
  return [request.object, request.old].some(
    (object) =>
      object !== undefined && matchesLabelSelector(objectSelector, object.metadata.labels ?? {}),
  );
}

/** The Namespace whose labels a namespace selector is matched against. */
function namespaceObjectOf(
  request: AdmissionRequest,
  isNamespace: boolean,
  watchCaches: WatchCaches,
): StoredObject | undefined {
  if (isNamespace)
    return request.operation === 'DELETE' || request.subresource !== ''
      ? (request.old ?? request.object)
      : request.object;
  if (request.namespace === '') return undefined;
  return watchCaches.get('namespaces', '', request.namespace);
}
