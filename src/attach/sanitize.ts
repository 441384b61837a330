// Prepares real objects for a simulated cluster. Every field that commonly holds a password is
// removed: annotations (which include kubectl's last applied manifest), environment values,
// commands and volume options. Secrets are never read at all. Probes and hooks keep their timings,
// and a pod keeps its stand-in annotations and the names of the Services that it calls.
import { findNamedHosts } from '#api/core/named-hosts.ts';
import {
  isStandInAnnotation,
  parseStandInAnnotations,
  standInPrefix,
} from '#api/core/stand-in-annotations.ts';
import { matchesMap, type Labels } from '#api/meta/labels.ts';
import { copiedImagePrefix } from '#api/meta/well-known.ts';
import type {
  Container,
  LifecycleHandler,
  PodSpec,
  PodTemplateSpec,
  Probe,
  Service,
  ServiceSpec,
  Volume,
} from '#api/generated/core-v1.ts';
import type { ApiObject } from './resources.ts';

const placeholder = 'not-copied';
type Fields = Readonly<Record<string, unknown>>;
const pick = <T extends object>(from: T, ...keys: readonly (keyof T)[]) =>
  Object.fromEntries(keys.map((key) => [key, from[key]]));
const omit = (from: object, ...keys: readonly string[]) =>
  Object.fromEntries(Object.entries(from).filter(([key]) => !keys.includes(key)));

/**
 * Rewrites every object inside a JSON value, innermost first. `key` is the name of the field that
 * holds it.
 */
function rewrite(
  value: unknown,
  change: (fields: Fields, key: string) => unknown,
  key = '',
): unknown {
  if (Array.isArray(value)) return value.map((item) => rewrite(item, change, key));
  if (typeof value !== 'object' || value === null) return value;
  return change(
    Object.fromEntries(
      Object.entries(value).map(([name, item]) => [name, rewrite(item, change, name)]),
    ),
    key,
  );
}

/** `services` determine which ports the stand-ins listen on and which Services they call. */
export function sanitize(object: ApiObject, services: readonly Service[]): ApiObject {
  const nearby = services.filter(
    ({ metadata }) => metadata?.namespace === object.metadata?.namespace,
  );

  return rewrite(omit(object, 'status', 'secrets', 'imagePullSecrets'), (fields, key) => {
    if (key === 'metadata')
      return { ...pick(fields, 'name', 'namespace', 'labels'), annotations: forStandIns(fields) };
    // The simulated API server gives a Job a new uid, and derives its selector and labels from
    // that.
    if (key === 'labels')
      return omit(fields, 'controller-uid', 'batch.kubernetes.io/controller-uid');
    if (key === 'spec' && object.kind === 'Job')
      return omit(fields, 'selector', 'manualSelector', 'managedBy');
    if (key === 'spec' && object.kind === 'Service') return serviceSpec(fields);
    // Claims use the simulated cluster's default StorageClass, which provisions local volumes.
    if (key === 'spec' && 'accessModes' in fields)
      return { accessModes: ['ReadWriteOnce'], resources: fields['resources'] };

    const { metadata, spec } = fields as Partial<PodTemplateSpec>;
    if (spec?.containers === undefined) return fields;

    const calls = findCalls(spec, object.metadata?.namespace, metadata?.labels ?? {}, services);
    const annotations =
      calls.length === 0
        ? metadata?.annotations
        : { [`${standInPrefix}calls`]: calls.join(', '), ...metadata?.annotations };
    const servedPorts = targetPorts(nearby, metadata?.labels ?? {});
    return {
      ...fields,
      metadata: { ...metadata, annotations },
      spec: podSpec(spec, servedPorts, annotations),
    };
  }) as ApiObject;
}

function forStandIns({ annotations = {} }: { readonly annotations?: Labels }): Labels | undefined {
  const kept = Object.entries(annotations).filter(([key, text]) => isStandInAnnotation(key, text));
  return kept.length === 0 ? undefined : Object.fromEntries(kept);
}

/**
 * Finds the copied Services that a pod's environment and arguments refer to. Every name and port
 * comes from the Service, never from the pod.
 */
function findCalls(
  { containers }: PodSpec,
  own: string | undefined,
  labels: Labels,
  services: readonly Service[],
): readonly string[] {
  const settings = containers.flatMap(({ env = [], command = [], args = [] }) => [
    ...env.map(({ name: key, value = '' }) => ({ key, value })),
    { key: '', value: [...command, ...args].join(' ') },
  ]);

  return findNamedHosts(settings).flatMap(({ name, namespace = own, port }) => {
    const { metadata, spec } =
      services.find(
        (each) => each.metadata.name === name && each.metadata.namespace === namespace,
      ) ?? {};
    if (spec?.selector === undefined || (namespace === own && matchesMap(spec.selector, labels)))
      return [];

    const offered =
      spec.clusterIP === 'None' ? undefined : spec.ports?.find((each) => each.port === port)?.port;

    return `${metadata?.name}.${metadata?.namespace}${offered === undefined ? '' : `:${offered}`}`;
  });
}

function serviceSpec(spec: ServiceSpec): Fields {
  return {
    ...pick(
      spec,
      'type',
      'selector',
      'externalName',
      'sessionAffinity',
      'publishNotReadyAddresses',
      'internalTrafficPolicy',
    ),
    ports: spec.ports?.map((port) => omit(port, 'nodePort')),
    clusterIP: spec.clusterIP === 'None' ? 'None' : undefined,
  };
}

function targetPorts(services: readonly Service[], labels: Fields): readonly number[] {
  return services
    .filter(
      ({ spec }) =>
        spec?.selector !== undefined &&
        Object.entries(spec.selector).every(([key, value]) => labels[key] === value),
    )
    .flatMap(({ spec }) => spec?.ports?.map(({ targetPort }) => targetPort) ?? [])
    .filter((port) => typeof port === 'number');
}

function podSpec(
  spec: PodSpec,
  servedPorts: readonly number[],
  annotations: Labels | undefined,
): Fields {
  const { containers = [], initContainers } = spec;
  const declared = [...containers, ...(initContainers ?? [])].flatMap(({ ports = [] }) =>
    ports.map(({ containerPort }) => containerPort),
  );
  const undeclared = [...new Set(servedPorts)].filter((port) => !declared.includes(port));
  return {
    ...pick(
      spec,
      'nodeSelector',
      'affinity',
      'tolerations',
      'topologySpreadConstraints',
      'priorityClassName',
      'schedulingGates',
      'resources',
    ),
    ...pick(
      spec,
      'restartPolicy',
      'terminationGracePeriodSeconds',
      'serviceAccountName',
      'securityContext',
      'hostNetwork',
      'subdomain',
    ),
    containers: containers.map((each, at) =>
      container(each, at === 0 ? undeclared : [], annotations),
    ),
    initContainers: initContainers?.map((each) => container(each, [], annotations)),
    volumes: spec.volumes?.map(volume),
  };
}

function container(
  real: Container,
  morePorts: readonly number[],
  annotations: Labels | undefined,
): Fields {
  const deepPaths = parseStandInAnnotations(annotations, real).behavior['deep-checks'] ?? [];
  // The simulated registries serve a stand-in for an unknown image.
  const image = (real.image ?? '')
    .replace(/@.*/, '')
    .replace(/.*\//, '')
    .replaceAll('private', 'own');

  return {
    ...pick(
      real,
      'name',
      'resources',
      'restartPolicy',
      'securityContext',
      'volumeMounts',
      'envFrom',
      'imagePullPolicy',
    ),
    image: `${copiedImagePrefix}${image}`,
    startupProbe: probe(real.startupProbe, deepPaths),
    readinessProbe: probe(real.readinessProbe, deepPaths),
    livenessProbe: probe(real.livenessProbe, deepPaths),
    lifecycle: real.lifecycle && {
      postStart: hook(real.lifecycle.postStart),
      preStop: hook(real.lifecycle.preStop),
    },
    ports: [...(real.ports ?? []), ...morePorts.map((containerPort) => ({ containerPort }))],
    env: real.env?.map(({ name, valueFrom }) =>
      valueFrom === undefined ? { name, value: placeholder } : { name, valueFrom },
    ),
  };
}

/** In a stand-in, any command that its pod specifies succeeds. */
const unknownCommand = { exec: { command: [placeholder] } };

/** A probe keeps its path only if the `deep-checks` annotation lists it. */
function probe(real: Probe | undefined, deepPaths: readonly string[]): Fields | undefined {
  if (real === undefined) return undefined;

  const port = (real.httpGet ?? real.tcpSocket ?? real.grpc)?.port;
  const path = deepPaths.find((each) => each === real.httpGet?.path);
  if (path !== undefined) return { ...real, httpGet: { port, path } };
  return {
    ...omit(real, 'httpGet', 'grpc', 'exec'),
    ...(port === undefined ? unknownCommand : { tcpSocket: { port } }),
  };
}

function hook(real: LifecycleHandler | undefined): Fields | undefined {
  if (real === undefined) return undefined;

  const seconds =
    real.sleep?.seconds ??
    /\bsleep (\d{1,4})s?(?!\w)/.exec(real.exec?.command?.join(' ') ?? '')?.[1];

  // A `sleep` command may exceed the grace period, but the `sleep` field may not.
  return seconds === undefined ? unknownCommand : { exec: { command: ['sleep', String(seconds)] } };
}

function volume(real: Volume): Fields {
  const source = (
    [
      'configMap',
      'secret',
      'projected',
      'downwardAPI',
      'persistentVolumeClaim',
      'ephemeral',
    ] as const
  ).find((key) => key in real);

  return source === undefined ? { name: real.name, emptyDir: {} } : pick(real, 'name', source);
}

/**
 * The Secrets and ConfigMaps that `objects` refer to, with a placeholder for each referenced key.
 */
export function placeholdersFor(objects: readonly ApiObject[]): readonly ApiObject[] {
  const found = new Map<string, ApiObject & { data: Record<string, string> }>();
  for (const object of objects)
    rewrite(object, (fields, field) => {
      const {
        secretName,
        name = secretName,
        key,
        items = [],
      } = fields as { secretName?: string; name?: string; key?: string; items?: { key: string }[] };
      if (
        !/^(secret|configMap)(Ref|KeyRef)?$/.test(field) ||
        name === undefined ||
        name === 'kube-root-ca.crt'
      )
        return fields;

      const kind = field.startsWith('secret') ? 'Secret' : 'ConfigMap';
      const namespace = object.metadata?.namespace ?? '';
      const id = `${kind}/${namespace}/${name}`;
      const entry = found.get(id) ?? {
        apiVersion: 'v1',
        kind,
        metadata: { namespace, name },
        data: {},
      };
      for (const item of key === undefined ? items : [{ key }])
        entry.data[item.key] = kind === 'Secret' ? btoa(placeholder) : placeholder;
      found.set(id, entry);
      return fields;
    });
  return [...found.values()];
}
