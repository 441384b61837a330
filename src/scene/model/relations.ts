// The table of fields that refer to other objects. The picture's chips and connections and the
// check for dangling references all use it. CONTRIBUTING.md explains how to add a relation.
import type { Ingress } from '#api/generated/networking-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import { refOf, type Ref } from './catalog.ts';
import { valueAt } from '#lib/value-at.ts';

/** A path into an object, as in `['spec', 'ports', 0, 'targetPort']`. */
export type Field = readonly (string | number)[];

/**
 * `pod` means the pod spec of any workload, and `container` means each of its containers. `*` is
 * every item of a list. A target that ends in `?` is only the default, and a `kind` field next to
 * the name overrides it.
 */
const relations: readonly (readonly [kind: string, field: string, target: string])[] = [
  ['container', 'env.*.valueFrom.configMapKeyRef.name', 'ConfigMap'],
  ['container', 'env.*.valueFrom.secretKeyRef.name', 'Secret'],
  ['container', 'envFrom.*.configMapRef.name', 'ConfigMap'],
  ['container', 'envFrom.*.secretRef.name', 'Secret'],
  ['pod', 'volumes.*.configMap.name', 'ConfigMap'],
  ['pod', 'volumes.*.secret.secretName', 'Secret'],
  ['pod', 'volumes.*.projected.sources.*.configMap.name', 'ConfigMap'],
  ['pod', 'volumes.*.projected.sources.*.secret.name', 'Secret'],
  ['pod', 'volumes.*.persistentVolumeClaim.claimName', 'PersistentVolumeClaim'],
  ['pod', 'imagePullSecrets.*.name', 'Secret'],
  ['pod', 'serviceAccountName', 'ServiceAccount'],
  ['pod', 'priorityClassName', 'PriorityClass'],
  ['pod', 'runtimeClassName', 'RuntimeClass'],
  ['ServiceAccount', 'imagePullSecrets.*.name', 'Secret'],
  ['StatefulSet', 'spec.serviceName', 'Service'],
  ['Ingress', 'spec.defaultBackend.service.name', 'Service'],
  ['Ingress', 'spec.rules.*.http.paths.*.backend.service.name', 'Service'],
  ['Ingress', 'spec.tls.*.secretName', 'Secret'],
  ['Ingress', 'spec.ingressClassName', 'IngressClass'],
  ['Gateway', 'spec.gatewayClassName', 'GatewayClass'],
  ['Gateway', 'spec.listeners.*.tls.certificateRefs.*.name', 'Secret?'],
  ['HTTPRoute', 'spec.parentRefs.*.name', 'Gateway?'],
  ['HTTPRoute', 'spec.rules.*.backendRefs.*.name', 'Service?'],
  ['GRPCRoute', 'spec.parentRefs.*.name', 'Gateway?'],
  ['GRPCRoute', 'spec.rules.*.backendRefs.*.name', 'Service?'],
  ['HorizontalPodAutoscaler', 'spec.scaleTargetRef.name', 'Deployment?'],
  ['PersistentVolumeClaim', 'spec.volumeName', 'PersistentVolume'],
  ['APIService', 'spec.service.name', 'Service'],
  ['MutatingWebhookConfiguration', 'webhooks.*.clientConfig.service.name', 'Service'],
  ['ValidatingWebhookConfiguration', 'webhooks.*.clientConfig.service.name', 'Service'],
  ['RoleBinding', 'roleRef.name', 'Role?'],
  ['RoleBinding', 'subjects.*.name', 'ServiceAccount?'],
  ['ClusterRoleBinding', 'roleRef.name', 'ClusterRole'],
  ['ClusterRoleBinding', 'subjects.*.name', 'ServiceAccount?'],
];

const clusterWide = new Set([
  'ClusterRole',
  'GatewayClass',
  'IngressClass',
  'PersistentVolume',
  'PriorityClass',
  'RuntimeClass',
]);
const notObjects = new Set(['User', 'Group']);

const template = ['spec', 'template'];
/** The path to each workload kind's pod template. A pod is its own template. */
export const templateFields: Readonly<Record<string, Field>> = {
  Deployment: template,
  StatefulSet: template,
  DaemonSet: template,
  ReplicaSet: template,
  ReplicationController: template,
  Job: template,
  CronJob: ['spec', 'jobTemplate', ...template],
  Pod: [],
};

/** The kinds, other than workloads, that refer to other objects. */
export const namingKinds: readonly string[] = [...new Set(relations.map(([kind]) => kind))].filter(
  (kind) => kind !== 'pod' && kind !== 'container' && !Object.hasOwn(templateFields, kind),
);

/** One field of an object that references another object. */
export interface Reference {
  readonly field: Field;
  readonly target: Ref;
  /** The relevant sibling fields of the name field. */
  readonly beside: {
    readonly optional?: boolean;
    readonly key?: string;
    readonly items?: readonly { readonly key: string; readonly path: string }[];
    readonly port?: number | { readonly number?: number; readonly name?: string };
    readonly weight?: number;
  };
}

function* expand(value: unknown, [step, ...rest]: Field, field: Field = []): Iterable<Field> {
  if (value === undefined || value === null) return;
  if (step === undefined) yield field;
  else if (step !== '*') yield* expand(valueAt(value, [step]), rest, [...field, step]);
  else if (Array.isArray(value))
    for (const [index, item] of value.entries()) yield* expand(item, rest, [...field, index]);
}

const patternsOf = (kind: string): readonly (readonly [Field, string])[] =>
  relations.flatMap(([from, path, target]) => {
    const pod = Object.hasOwn(templateFields, kind)
      ? [...(templateFields[kind] ?? []), 'spec']
      : undefined;
    const starts = from === kind ? [[]] : ([] as Field[]);
    if (pod !== undefined && from === 'pod') starts.push(pod);
    if (pod !== undefined && from === 'container')
      starts.push([...pod, 'initContainers', '*'], [...pod, 'containers', '*']);
    return starts.map((start) => [[...start, ...path.split('.')], target] as const);
  });

/** Every reference in an object, according to the relations table. */
export const referencesOf = memoizeByIdentity((object: ApiObject): readonly Reference[] =>
  patternsOf(object.kind).flatMap(([pattern, target]) =>
    [...expand(object, pattern)].flatMap((field) => {
      const name = valueAt(object, field);
      const beside = valueAt(object, field.slice(0, -1)) as Reference['beside'] & {
        readonly kind?: string;
        readonly namespace?: string;
      };
      const kind = target.endsWith('?') ? (beside.kind ?? target.slice(0, -1)) : target;
      if (typeof name !== 'string' || name === '' || notObjects.has(kind)) return [];

      const namespace = clusterWide.has(kind)
        ? ''
        : (beside.namespace ?? object.metadata.namespace ?? '');

      return [{ field, target: refOf(kind, namespace, name), beside }];
    }),
  ),
);

/**
 * A copy of `whole` with `value` at `field`. Missing intermediate objects are created, and an index
 * just past a list's end appends to it.
 */
export function withValue<T>(whole: T, [step, ...rest]: Field, value: unknown): T {
  if (step === undefined) return value as T;
  if (Array.isArray(whole))
    return whole.toSpliced(Number(step), 1, withValue(whole[Number(step)], rest, value)) as T;
  return {
    ...whole,
    [step]: withValue(
      (whole as Readonly<Record<string, unknown>> | undefined)?.[step],
      rest,
      value,
    ),
  };
}

/** Where each host and path of an Ingress leads. `service` is '' for a backend that isn't a Service. */
export const pathsOfIngress = ({ spec }: Ingress) =>
  (spec?.rules ?? []).flatMap(({ host = '*', http }) =>
    (http?.paths ?? []).map(({ path = '/', backend }) => ({
      host,
      path,
      service: backend.service?.name ?? '',
    })),
  );
