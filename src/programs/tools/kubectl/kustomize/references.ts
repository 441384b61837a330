// Lists the fields that refer to other objects, so that they can be updated when an object is
// renamed.
import { append } from '#lib/collections.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { ascending } from '#lib/order.ts';
import type { ApiObject, Json } from '#api/meta/object.ts';
import { isObject, isList, type JsonObject } from '#lib/json.ts';
import { asJson, asObject } from '../objects.ts';
import type { Resource } from './kustomization.ts';
import { kinds } from '#api/registry.ts';

/** The objects that a reference may mean, by `Kind/name` for each name that they've had. The closest is last. */
type Referents = ReadonlyMap<string, readonly Resource[]>;

function referentsFor(from: Resource, all: readonly Resource[]): Referents {
  const { kind, metadata } = from.object;
  const isBeside = ({ namespaces }: Resource) => namespaces.at(-1) === from.namespaces.at(-1);
  const isVisible = (other: Resource) =>
    isBeside(other) ||
    !metadata.namespace ||
    !other.object.metadata.namespace ||
    kind === 'RoleBinding';
  const sharedAffixes = ({ affixes }: Resource) =>
    affixes.filter((each) => from.affixes.includes(each)).length;

  const sorted = all
    .filter(isVisible)
    .sort(
      (a, b) =>
        Number(isBeside(a)) - Number(isBeside(b)) ||
        sharedAffixes(a) - sharedAffixes(b) ||
        b.affixes.length - a.affixes.length,
    );

  const referents = new Map<string, Resource[]>();
  for (const each of sorted)
    for (const name of new Set(each.names)) append(referents, `${each.object.kind}/${name}`, each);
  return referents;
}

const finalName = (referents: Referents, kind: string, name: Json): string | undefined =>
  referents.get(`${kind}/${name}`)?.at(-1)?.object.metadata.name;

/** A reference with a namespace of its own follows only an object that has been in that namespace. */
function followed(reference: Json, kind: string, referents: Referents): Json {
  if (!isObject(reference)) return reference;

  const { name, namespace: wanted } = reference;
  const found = referents
    .get(`${kind}/${name}`)
    ?.findLast(
      ({ isMoved, namespaces }) => isMoved && (!wanted || namespaces.includes(String(wanted))),
    );
  if (found === undefined) return reference;

  const { metadata } = found.object;
  return { ...reference, ...definedFields({ name: metadata.name, namespace: metadata.namespace }) };
}

/** Keys whose value is an object's name, with that object's kind. */
const namedByKey: Readonly<Record<string, string>> = {
  serviceAccountName: 'ServiceAccount',
  claimName: 'PersistentVolumeClaim',
  policyName: 'ValidatingAdmissionPolicy',
  volumeName: 'PersistentVolume',
  'nginx.ingress.kubernetes.io/auth-secret': 'Secret',
  secretName: 'Secret',
  serviceName: 'Service',
  storageClassName: 'StorageClass',
  priorityClassName: 'PriorityClass',
  ingressClassName: 'IngressClass',
};
/** Keys whose `name` field refers to an object. */
const namedByParent: Readonly<Record<string, string>> = {
  configMap: 'ConfigMap',
  configMapRef: 'ConfigMap',
  configMapKeyRef: 'ConfigMap',
  secret: 'Secret',
  secretRef: 'Secret',
  secretKeyRef: 'Secret',
  imagePullSecrets: 'Secret',
  service: 'Service',
  secrets: 'Secret',
};
/** The fields whose reference has its own `kind`. */
const typed = new Set(['roleRef', 'scaleTargetRef']);

/** Kustomize doesn't know the fields of custom kinds, and leaves them alone. */
export function withReferencesUpdated(from: Resource, all: readonly Resource[]): ApiObject {
  const { object } = from;
  if (!kinds.some(({ kind }) => kind === object.kind)) return object;
  return asObject(renamed(asJson(object), referentsFor(from, all), '', object.kind));
}

/** `key` is the field that holds `value`, in an object of the kind `owner`. */
function renamed(value: Json, referents: Referents, key: string, owner: string): Json {
  if (isList(value)) return value.map((item) => renamed(item, referents, key, owner));
  if (key === 'resourceNames')
    return (
      finalName(referents, 'ConfigMap', value) ?? finalName(referents, 'Secret', value) ?? value
    );
  // Kustomize doesn't look at a subject's kind.
  if (key === 'subjects') return followed(value, 'ServiceAccount', referents);
  if (key === 'service' && owner.endsWith('WebhookConfiguration'))
    return followed(value, 'Service', referents);
  if (!isObject(value)) return value;

  const fields = Object.entries(value).map(([name, inner]) => {
    const kind = referencedKind(key, value, name);
    const isReference = kind !== undefined && typeof inner === 'string';
    return [
      name,
      isReference
        ? (finalName(referents, kind, inner) ?? inner)
        : renamed(inner, referents, name, owner),
    ];
  });

  return Object.fromEntries(fields);
}

/** The order in which kustomize prints kinds: dependencies first. */
const first = [
  'Namespace',
  'ResourceQuota',
  'StorageClass',
  'CustomResourceDefinition',
  'ServiceAccount',
  'PodSecurityPolicy',
  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
  'ConfigMap',
  'Secret',
  'Endpoints',
  'Service',
  'LimitRange',
  'PriorityClass',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Deployment',
  'StatefulSet',
  'CronJob',
  'PodDisruptionBudget',
];
const last = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'];

function rank(kind: string): number {
  const early = first.indexOf(kind);
  if (early >= 0) return early - first.length;
  return last.indexOf(kind) + 1;
}

/** krusty's legacy order: by kind, then by group, version and kind, then by namespace and name. */
export function inLegacyOrder(objects: readonly ApiObject[]): ApiObject[] {
  // A missing group or namespace comes last.
  const typeOf = ({ apiVersion = '', kind }: ApiObject): string => {
    const [version, group = '~G'] = String(apiVersion).split('/').reverse();
    return `${group}_${version}_${kind}`;
  };

  const nameOf = ({ metadata }: ApiObject) => `${metadata?.namespace ?? '~X'}|${metadata?.name}`;

  return objects.toSorted(
    (a, b) =>
      rank(a.kind) - rank(b.kind) ||
      ascending(typeOf(a), typeOf(b)) ||
      ascending(nameOf(a), nameOf(b)),
  );
}

/**
 * The kind of object that the field `name` of `value` refers to. `key` is the field that holds
 * `value`.
 */
function referencedKind(key: string, value: JsonObject, name: string): string | undefined {
  if (name === 'name' && typed.has(key))
    return typeof value['kind'] === 'string' ? value['kind'] : undefined;
  if (name === 'name' && key !== 'metadata') return namedByParent[key];
  return namedByKey[name];
}
