// Lists the fields that refer to other objects, so that they can be updated when an object is
// renamed.
import { ascending } from '#api/meta/order.ts';
import type { ApiObject, Json } from '#api/meta/object.ts';
import { isObject, isList, type JsonObject } from '#api/meta/patch/values.ts';
import { asJson, asObject } from '../objects.ts';
import type { Resource } from './kustomization.ts';
import { kinds } from '#api/registry.ts';

/** Maps `Kind/old name` to the new name. */
type Renames = ReadonlyMap<string, string>;

/** The final names of the objects that `from` can refer to. Of two namesakes, the closer one wins. */
export function renamesFor(from: Resource, all: readonly Resource[]): Renames {
  const { kind, metadata } = from.object;
  const isBeside = ({ namespaces }: Resource) => namespaces.at(-1) === from.namespaces.at(-1);
  const isVisible = (other: Resource) =>
    isBeside(other) ||
    !metadata.namespace ||
    !other.object.metadata.namespace ||
    kind === 'RoleBinding';
  const sharedAffixes = ({ affixes }: Resource) =>
    affixes.filter((each) => from.affixes.includes(each)).length;

  return new Map(
    all
      .filter(isVisible)
      .sort(
        (a, b) =>
          Number(isBeside(a)) - Number(isBeside(b)) ||
          sharedAffixes(a) - sharedAffixes(b) ||
          b.affixes.length - a.affixes.length,
      )
      .flatMap(({ object, names }) =>
        names.map((name) => [`${object.kind}/${name}`, object.metadata.name] as const),
      ),
  );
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
const typed = new Set(['roleRef', 'subjects', 'scaleTargetRef']);

/** Kustomize doesn't know the fields of custom kinds, and leaves them alone. */
export const renameReferences = (object: ApiObject, renames: Renames): ApiObject =>
  !kinds.some(({ kind }) => kind === object.kind)
    ? object
    : asObject(renamed(asJson(object), renames, ''));

function renamed(value: Json, renames: Renames, key: string): Json {
  if (isList(value)) return value.map((item) => renamed(item, renames, key));
  if (key === 'resourceNames')
    return renames.get(`ConfigMap/${value}`) ?? renames.get(`Secret/${value}`) ?? value;
  if (!isObject(value)) return value;

  const fields = Object.entries(value).map(([name, inner]) => {
    const kind = referencedKind(key, value, name);
    const isReference = kind !== undefined && typeof inner === 'string';
    return [
      name,
      isReference ? (renames.get(`${kind}/${inner}`) ?? inner) : renamed(inner, renames, name),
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
