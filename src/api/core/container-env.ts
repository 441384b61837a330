// A container's environment variables: its own, those from ConfigMaps, Secrets and fields, and
// those for Services.
import { ascending } from '#lib/order.ts';
import { expandVariables, maxEnvLength } from './expand-variables.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import type {
  ConfigMap,
  ConfigMapEnvSource,
  Container,
  EnvVarSource,
  Pod,
  Service,
} from '../generated/core-v1.ts';
import { decodeBase64Bytes, decodeUtf8 } from '#lib/base64.ts';
import type { ApiObject } from '../meta/object.ts';
import { milliValue, wholeValue } from '../meta/quantity.ts';

/** A problem with a container's configuration: CreateContainerConfigError. */
export class ConfigError extends Error {}

export interface EnvSources {
  /** Returns a ConfigMap's or Secret's decoded data, or undefined if it doesn't exist. */
  readonly data: (
    kind: 'configmap' | 'secret',
    name: string,
  ) => Readonly<Record<string, string>> | undefined;
  /** Reads a file in one of the pod's volumes, along with its path on the node. */
  readonly readFile?: (
    volume: string,
    path: string,
  ) => { readonly path: string; readonly text: string | undefined };
  readonly services: readonly Service[];
  readonly podIP: string;
  readonly hostIP: string;
  readonly nodeName: string;
  readonly allocatable: Readonly<Record<string, string>>;
}

/**
 * Computes the container's environment: `envFrom`, then `env`, then Service variables. Throws
 * ConfigError.
 */
export function computeEnv(
  pod: Pod,
  container: Container,
  sources: EnvSources,
): { readonly name: string; readonly value: string }[] {
  const values = new Map<string, string>();
  for (const from of container.envFrom ?? []) {
    const kind = from.configMapRef === undefined ? 'secret' : 'configmap';
    const data = referencedData(sources, kind, from.configMapRef ?? from.secretRef ?? {});
    for (const key of Object.keys(data).sort())
      values.set(`${from.prefix ?? ''}${key}`, data[key] ?? '');
  }

  const services = computeServiceEnv(pod, sources.services);
  const lookUp = (name: string) => values.get(name) ?? services.get(name);
  let length = 0;
  for (const { name, value = '', valueFrom } of container.env ?? []) {
    const resolved =
      valueFrom === undefined
        ? expandVariables(value, lookUp)
        : resolveValueFrom(pod, container, valueFrom, sources);
    if (resolved !== undefined) values.set(name, resolved);
    length += resolved?.length ?? 0;
    if (length > maxEnvLength) throw new ConfigError(`env ${name}: argument list too long`);
  }

  // Service variables come last and never override the container's own.
  for (const [name, value] of services) if (!values.has(name)) values.set(name, value);
  return [...values].map(([name, value]) => ({ name, value }));
}

/** The data of a ConfigMap or Secret. A missing optional one counts as empty. */
function referencedData(
  sources: EnvSources,
  kind: 'configmap' | 'secret',
  { name = '', optional }: ConfigMapEnvSource,
) {
  const data = sources.data(kind, name);
  if (data === undefined && optional !== true) throw new ConfigError(`${kind} "${name}" not found`);
  return data ?? {};
}

/** Returns undefined if an optional reference is missing. */
function resolveValueFrom(
  pod: Pod,
  container: Container,
  from: EnvVarSource,
  sources: EnvSources,
): string | undefined {
  if (from.fieldRef !== undefined) return podField(pod, from.fieldRef.fieldPath, sources);
  if (from.resourceFieldRef !== undefined)
    return resourceField(pod, container, from.resourceFieldRef, sources.allocatable);
  if (from.fileKeyRef !== undefined) return valueInFile(from.fileKeyRef, sources);

  const ref = from.configMapKeyRef ?? from.secretKeyRef;
  if (ref === undefined) return undefined;

  const isSecret = from.configMapKeyRef === undefined;
  const value = referencedData(sources, isSecret ? 'secret' : 'configmap', ref)[ref.key];
  if (value !== undefined || ref.optional === true) return value;

  const namespace = pod.metadata.namespace ?? 'default';
  throw new ConfigError(
    `couldn't find key ${ref.key} in ${isSecret ? 'Secret' : 'ConfigMap'} ${namespace}/${ref.name}`,
  );
}

/** The file contains `KEY='value'` lines. An init container usually writes it. */
function valueInFile(
  { volumeName, path, key, optional }: NonNullable<EnvVarSource['fileKeyRef']>,
  sources: EnvSources,
): string | undefined {
  const file = sources.readFile?.(volumeName, path);
  const entries = [...(file?.text ?? '').matchAll(/^[ \t]*([^#=\s][^=\n]*)=(?:'([^']*)'|(.*))/gm)];
  const [, , value = '', unquoted = ''] = entries.find(([, name]) => name === key) ?? [];
  if (unquoted !== '' || (file?.text === undefined && optional !== true))
    throw new ConfigError("couldn't parse env file");
  if (value !== '' || optional === true) return value || undefined;
  throw new ConfigError(
    `environment variable key "${key}" not found in file "${file?.path ?? path}"`,
  );
}

/**
 * Always includes the `kubernetes` Service. With enableServiceLinks, also includes the Services in
 * the pod's namespace.
 */
function computeServiceEnv(pod: Pod, services: readonly Service[]): ReadonlyMap<string, string> {
  const namespace = pod.metadata.namespace ?? 'default';
  const links = pod.spec.enableServiceLinks !== false;
  const env = new Map<string, string>();
  for (const service of services) {
    const onControlPlane =
      service.metadata.namespace === 'default' && service.metadata.name === 'kubernetes';
    if (!onControlPlane && !(links && service.metadata.namespace === namespace)) continue;
    for (const [name, value] of variablesOf(service)) env.set(name, value);
  }

  return env;
}

const variablesOf = memoizeByIdentity((service: Service): ReadonlyMap<string, string> => {
  const env = new Map<string, string>();
  const ip = service.spec.clusterIP;
  const ports = service.spec.ports ?? [];
  const first = ports[0];
  if (ip === undefined || ip === '' || ip === 'None' || first === undefined) return env;

  const prefix = service.metadata.name.toUpperCase().replaceAll('-', '_');
  env.set(`${prefix}_SERVICE_HOST`, ip);
  env.set(`${prefix}_SERVICE_PORT`, String(first.port));
  for (const port of ports)
    if (port.name !== undefined && port.name !== '')
      env.set(
        `${prefix}_SERVICE_PORT_${port.name.toUpperCase().replaceAll('-', '_')}`,
        String(port.port),
      );
  const lower = (port: { readonly protocol?: string }): string =>
    (port.protocol ?? 'TCP').toLowerCase();
  env.set(`${prefix}_PORT`, `${lower(first)}://${ip}:${first.port}`);
  for (const port of ports) {
    const base = `${prefix}_PORT_${port.port}_${(port.protocol ?? 'TCP').toUpperCase()}`;
    env.set(base, `${lower(port)}://${ip}:${port.port}`);
    env.set(`${base}_PROTO`, lower(port));
    env.set(`${base}_PORT`, String(port.port));
    env.set(`${base}_ADDR`, ip);
  }

  return env;
});

/** The downward API: `metadata.labels['app']`, `status.podIP`... */
export function podField(
  pod: Pod,
  path: string,
  sources: Pick<EnvSources, 'podIP' | 'hostIP' | 'nodeName'>,
): string {
  const subscript = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(path);
  if (subscript !== null)
    return pod.metadata[subscript[1] as 'labels' | 'annotations']?.[subscript[2] ?? ''] ?? '';
  switch (path) {
    case 'metadata.name':
      return pod.metadata.name;
    case 'metadata.namespace':
      return pod.metadata.namespace ?? '';
    case 'metadata.uid':
      return pod.metadata.uid ?? '';
    case 'metadata.labels':
      return formatMap(pod.metadata.labels);
    case 'metadata.annotations':
      return formatMap(pod.metadata.annotations);
    case 'spec.nodeName':
      return sources.nodeName;
    case 'spec.serviceAccountName':
      return pod.spec.serviceAccountName ?? '';
    case 'status.hostIP':
    case 'status.hostIPs':
      return sources.hostIP;
    case 'status.podIP':
    case 'status.podIPs':
      return sources.podIP;
    default:
      throw new ConfigError(`unsupported fieldPath: ${path}`);
  }
}

function formatMap(map: Readonly<Record<string, string>> | undefined): string {
  const entries = Object.entries(map ?? {}).sort(([a], [b]) => ascending(a, b));
  return entries.map(([key, value]) => `${key}=${JSON.stringify(value)}`).join('\n');
}

export function resourceField(
  pod: Pod,
  container: Container,
  ref: { readonly containerName?: string; readonly resource: string; readonly divisor?: string },
  allocatable: Readonly<Record<string, string>>,
): string {
  const target =
    ref.containerName === undefined || ref.containerName === ''
      ? container
      : ([...pod.spec.containers, ...(pod.spec.initContainers ?? [])].find(
          (each) => each.name === ref.containerName,
        ) ?? container);
  const [kind, resource = ''] = ref.resource.split('.');
  const list = kind === 'limits' ? target.resources?.limits : target.resources?.requests;
  const value = list?.[resource] ?? (kind === 'limits' ? allocatable[resource] : undefined) ?? '0';
  const divisor = ref.divisor === undefined || ref.divisor === '0' ? '1' : ref.divisor;
  if (resource === 'cpu') return String(Math.ceil(milliValue(value) / milliValue(divisor)));
  return String(Math.ceil(wholeValue(value) / Math.max(1, wholeValue(divisor))));
}

/** Data of a ConfigMap or Secret object as text. */
export function dataOf(object: ApiObject): Readonly<Record<string, string>> {
  const { data, binaryData } = object as ConfigMap;
  if (object.kind !== 'Secret') return { ...data, ...decodeAll(binaryData) };
  return decodeAll(data);
}

function decodeAll(
  data: Readonly<Record<string, string>> | undefined,
): Readonly<Record<string, string>> {
  const decoded: Record<string, string> = {};
  for (const [key, value] of Object.entries(data ?? {}))
    decoded[key] = decodeUtf8(decodeBase64Bytes(value) ?? [], true);
  return decoded;
}
