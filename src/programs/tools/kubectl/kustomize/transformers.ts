// The fields of a kustomization that change every object: its namespace, name, labels, annotations,
// replicas and images.
import type { Json } from '#api/meta/object.ts';
import { isList, isObject } from '#lib/json.ts';
import { groupVersion, kinds as builtInKinds } from '#api/registry.ts';
import { InputError } from '../errors.ts';
import { asJson, asObject } from '../objects.ts';
import type { Image, Kustomization, Manifest, Resource } from './kustomization.ts';
import { matchesWhole } from './patches.ts';

/** A map in objects of some kinds. Its path goes through every item of a list. */
interface Place {
  readonly kinds?: readonly string[];
  readonly path: string;
  /** The map is changed only where it exists. */
  readonly ifPresent?: true;
}

const sets = ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet'];
const scaled = ['Deployment', 'ReplicaSet', 'StatefulSet', 'ReplicationController'];

const inTemplates = (field: string): readonly Place[] => [
  { kinds: [...sets, 'ReplicationController', 'Job'], path: `spec.template.metadata.${field}` },
  { kinds: ['CronJob'], path: `spec.jobTemplate.metadata.${field}` },
  { kinds: ['CronJob'], path: `spec.jobTemplate.spec.template.metadata.${field}` },
];

const templateLabels: readonly Place[] = [
  ...inTemplates('labels'),
  { kinds: ['StatefulSet'], path: 'spec.volumeClaimTemplates[].metadata.labels' },
];

const optionalSelectors = (kinds: readonly string[], paths: readonly string[]) =>
  paths.map((path): Place => ({ kinds, path: `spec.${path}.matchLabels`, ifPresent: true }));

const placementTerms = ['podAffinity', 'podAntiAffinity']
  .flatMap((field) => [
    `affinity.${field}.preferredDuringSchedulingIgnoredDuringExecution[].podAffinityTerm`,
    `affinity.${field}.requiredDuringSchedulingIgnoredDuringExecution[]`,
  ])
  .concat('topologySpreadConstraints[]');

const selectors: readonly Place[] = [
  { kinds: ['Service', 'ReplicationController'], path: 'spec.selector' },
  { kinds: sets, path: 'spec.selector.matchLabels' },
  ...optionalSelectors(['Job', 'PodDisruptionBudget'], ['selector']),
  ...optionalSelectors(['CronJob'], ['jobTemplate.spec.selector']),
  ...optionalSelectors(
    ['NetworkPolicy'],
    ['podSelector', 'ingress[].from[].podSelector', 'egress[].to[].podSelector'],
  ),
  ...optionalSelectors(
    ['Deployment', 'StatefulSet'],
    placementTerms.map((term) => `template.spec.${term}.labelSelector`),
  ),
];

const serviceReferences: readonly Place[] = [
  { kinds: ['APIService'], path: 'spec.service' },
  {
    kinds: ['CustomResourceDefinition'],
    path: 'spec.conversion.webhook.clientConfig.service',
    ifPresent: true,
  },
];

type Pairs = Readonly<Record<string, string | number>>;

function addAt(value: Json, steps: readonly string[], pairs: Pairs, creates: boolean): Json {
  if (isList(value)) return value.map((item) => addAt(item, steps, pairs, creates));
  if (!isObject(value)) return value;

  const [step, ...rest] = steps;
  if (step === undefined) return { ...value, ...pairs };

  // A missing list is never created.
  const key = step.replace('[]', '');
  const inner = value[key] ?? (creates && key === step ? {} : undefined);
  return inner === undefined ? value : { ...value, [key]: addAt(inner, rest, pairs, creates) };
}

function add(object: Manifest, places: readonly Place[], pairs: Pairs = {}): Manifest {
  if (Object.keys(pairs).length === 0) return object;

  let result: Json = asJson(object);
  for (const { kinds, path, ifPresent } of places)
    if (kinds?.includes(object.kind) ?? true)
      result = addAt(result, path.split('.'), pairs, !ifPresent);

  return asObject(result);
}

const metadata = [{ path: 'metadata' }];

/** Kustomize asks no cluster, and takes a kind to be namespaced unless it's in its own old list. */
const newerKinds =
  /Admission(Policy|PolicyBinding)$|Review$|^(FlowSchema|PriorityLevelConfiguration|IPAddress|ServiceCIDR|DeviceClass|ResourceSlice|VolumeAttributesClass)$/;

function isClusterScoped({ apiVersion, kind }: Manifest): boolean {
  const known = builtInKinds.find(
    (each) => each.kind === kind && groupVersion(each) === apiVersion,
  );

  return known?.namespaced === false && !newerKinds.test(kind);
}

function inNamespace(object: Manifest, namespace: string): Manifest {
  if (object.kind === 'Namespace' && object.apiVersion === 'v1')
    return add(object, metadata, { name: namespace });

  return add(object, isClusterScoped(object) ? serviceReferences : metadata, { namespace });
}

/** Sets the namespace, the name's prefix and suffix, the labels and the annotations. */
export function withMetadata(object: Manifest, k: Kustomization): Manifest {
  let result = k.namespace ? inNamespace(object, k.namespace) : object;

  const { namePrefix = '', nameSuffix = '' } = k;
  if (!['Namespace', 'CustomResourceDefinition', 'APIService'].includes(object.kind))
    result = add(result, metadata, { name: namePrefix + object.metadata.name + nameSuffix });

  const common = { pairs: k.commonLabels, includeSelectors: true, includeTemplates: true };
  for (const { pairs, includeSelectors, includeTemplates } of [...k.labels, common]) {
    result = add(result, [{ path: 'metadata.labels' }], pairs);
    if (includeSelectors || includeTemplates) result = add(result, templateLabels, pairs);
    if (includeSelectors) result = add(result, selectors, pairs);
  }

  // Kustomize quotes `port: 8080` here, which the API server would reject.
  const quoted = Object.entries(object.metadata.annotations ?? {}).map(([key, value]) => [
    key,
    String(value),
  ]);
  result = add(result, [{ path: 'metadata.annotations' }], Object.fromEntries(quoted));

  const annotations = [{ path: 'metadata.annotations' }, ...inTemplates('annotations')];
  return add(result, annotations, k.commonAnnotations);
}

export function withReplicas(
  resources: readonly Resource[],
  { name = '', count }: Kustomization['replicas'][number],
): Resource[] {
  const isMeant = ({ object, names }: Resource) =>
    scaled.includes(object.kind) && names.includes(name);
  if (!resources.some(isMeant))
    throw new InputError(
      `resource with name ${name} does not match a config with the following GVK [Deployment StatefulSet ReplicaSet ReplicationController]`,
    );

  return resources.map((each) =>
    isMeant(each)
      ? { ...each, object: add(each.object, [{ path: 'spec' }], { replicas: count }) }
      : each,
  );
}

function changeImage(text: string, { name = '', newName, newTag, digest }: Image): string {
  // The name is a regular expression, and so never matches a CI placeholder such as `${IMAGE}`.
  if (!matchesWhole(`${name}(:[\\w.{}-]*)?(@sha256:[\\w.{}-]*)?`, text)) return text;

  const [, oldName = '', oldVersion = ''] = /^(.*?)((?::[^:/@]*)?(?:@.*)?)$/s.exec(text) ?? [];
  const version = (newTag ? `:${newTag}` : '') + (digest ? `@${digest}` : '');
  return (newName || oldName) + (version || oldVersion);
}

/** Changes the images of all containers. `key` is the field that holds `value`. */
export function withImages(value: Json, images: readonly Image[], key = ''): Json {
  if (isList(value)) return value.map((item) => withImages(item, images, key));
  if (!isObject(value)) return value;

  const { image } = value;
  if (typeof image === 'string' && (key === 'containers' || key === 'initContainers'))
    return { ...value, image: images.reduce(changeImage, image) };

  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => [name, withImages(inner, images, name)]),
  );
}
