// The close-up of a ConfigMap or Secret: a value at its source, and as a container sees it.
import { configSourcesOf } from '#api/core/config-sources.ts';
import { isActive, isTerminal } from '#api/core/pod-state.ts';
import type { ConfigMap, Pod, EnvFromSource } from '#api/generated/core-v1.ts';
import { parseRef, type Ref } from '../../catalog.ts';
import { podTile, truncate, type PodTile, type Truncated } from '../pod-tile.ts';
import { ofType, type Snapshot } from '../../snapshot.ts';
import { shorten } from '../annotated.ts';
import { downwardValues } from './downward-api.ts';

export interface ConfigSubject {
  readonly name: 'config';
  readonly ref: Ref;
  readonly pod?: string;
}

/** One way in which one key reaches a container. */
export interface ConfigUse {
  readonly how: 'env' | 'file' | 'subPath';
  readonly container: string;
  readonly key: string;
  /** The variable's name, or the file's path. */
  readonly target: string;
}

/** A Secret's values are masked, and long ones are shortened. Undefined means a missing value. */
export interface ConfigModel {
  readonly name: 'config';
  /** A pod is the source of the downward API. */
  readonly kind: 'ConfigMap' | 'Secret' | 'Pod';
  readonly source: string;
  readonly entries: Truncated<{
    readonly key: string;
    readonly value: string | undefined;
    readonly previous: string | undefined;
    readonly isChanged: boolean;
  }>;
  /** One of the pods that use it, and how many pods do. */
  readonly pod: PodTile | undefined;
  readonly podCount: number;
  readonly uses: Truncated<
    ConfigUse & { readonly value: string | undefined; readonly isStale: boolean }
  >;
}

export const maskedValue = '••••••';
const maxLength = 26;

/**
 * How the containers of a pod read these keys of a ConfigMap or Secret. `keysOf` has those of the
 * other sources, because `env` and a later `envFrom` hide a variable of the same name.
 */
export function* usesOf(
  { spec }: Pod,
  kind: string,
  name: string,
  keys: readonly string[],
  keysOf: (source: EnvFromSource) => readonly string[] = () => [],
): Iterable<ConfigUse> {
  const isSecret = kind === 'Secret';
  for (const each of [...spec.containers, ...(spec.initContainers ?? [])]) {
    const { name: container, env = [], envFrom = [], volumeMounts = [] } = each;
    for (const { name: volumeName, mountPath, subPath } of volumeMounts) {
      const volumes = (spec.volumes ?? []).filter((volume) => volume.name === volumeName);
      const files = volumes
        .flatMap(configSourcesOf)
        .filter((source) => source.kind === kind && source.name === name)
        .flatMap(({ items }) => items ?? keys.map((key) => ({ key, path: key })));

      const folder = mountPath.replace(/\/$/, '');
      for (const { key, path } of files) {
        if (!subPath) yield { how: 'file', container, key, target: `${folder}/${path}` };
        // A subPath names the file, or a directory above it.
        else if (`${path}/`.startsWith(`${subPath}/`))
          yield { how: 'subPath', container, key, target: folder + path.slice(subPath.length) };
      }
    }

    for (const { name: target, valueFrom } of env) {
      const source = isSecret ? valueFrom?.secretKeyRef : valueFrom?.configMapKeyRef;
      if (source?.name === name) yield { how: 'env', container, key: source.key, target };
    }

    for (const [at, { prefix = '', secretRef, configMapRef }] of envFrom.entries()) {
      if ((isSecret ? secretRef : configMapRef)?.name !== name) continue;

      const later = envFrom
        .slice(at + 1)
        .flatMap((source) => keysOf(source).map((key) => (source.prefix ?? '') + key));
      const hidden = [...later, ...env.map((variable) => variable.name)];
      for (const key of keys)
        if (!hidden.includes(prefix + key))
          yield { how: 'env', container, key, target: prefix + key };
    }
  }
}

/** When the kubelet last read the source for this use. Undefined if it has not yet. */
function readMsOf(snapshot: Snapshot, pod: Pod, ref: string, use: ConfigUse): number | undefined {
  const events = snapshot.eventsOfPod(pod);
  const read =
    use.how === 'file'
      ? ofType(events, 'kubelet.volumes-mounted', 'kubelet.volume-updated').findLast(
          ({ data }) => data.type === 'kubelet.volumes-mounted' || data.sources.includes(ref),
        )
      : ofType(events, 'kubelet.container-started').findLast(
          ({ data }) => data.container === use.container,
        );

  // A pod from the boot snapshot has no events, so assume that it started at time 0.
  return read?.atMs ?? (pod.status?.phase === 'Running' ? 0 : undefined);
}

function downwardModel(snapshot: Snapshot, podKey: string): ConfigModel | undefined {
  const pod = snapshot.pod(podKey)?.pod;
  const values = pod === undefined ? [] : downwardValues(snapshot, pod);
  if (pod === undefined || values.length === 0) return undefined;

  const entries = values.map(({ key, current }) => ({
    key,
    value: shorten(current, maxLength),
    previous: undefined,
    isChanged: false,
  }));
  const uses = values.map(({ value, current, ...use }) => ({
    ...use,
    value: shorten(value, maxLength),
    isStale: value !== current,
  }));
  const tile = podTile(snapshot, pod);
  return {
    name: 'config',
    kind: 'Pod',
    source: tile.name,
    entries: truncate(entries, 4),
    pod: tile,
    podCount: 1,
    uses: truncate(uses, 2),
  };
}

export function configModel(snapshot: Snapshot, subject: ConfigSubject): ConfigModel | undefined {
  const { kind, namespace, name } = parseRef(subject.ref);
  if (kind === 'Pod') return downwardModel(snapshot, `${namespace}/${name}`);
  if (kind !== 'ConfigMap' && kind !== 'Secret') return undefined;

  const versions = snapshot.versions<ConfigMap>(kind, namespace, name);
  if (versions.at(-1)?.object === undefined) return undefined;

  const data = versions.at(-1)?.object?.data ?? {};
  const old = versions.at(-2)?.object ? (versions.at(-2)?.object?.data ?? {}) : data;
  const keys = Object.keys({ ...old, ...data });
  const show = (value: string | undefined) => {
    if (value === undefined) return undefined;
    return kind === 'Secret' ? maskedValue : shorten(value, maxLength);
  };

  const keysOf = ({ secretRef, configMapRef }: EnvFromSource) => {
    const { name: other = '' } = secretRef ?? configMapRef ?? {};
    return Object.keys(
      snapshot.get<ConfigMap>(secretRef ? 'Secret' : 'ConfigMap', namespace, other)?.data ?? {},
    );
  };

  const isChosen = ({ metadata }: Pod) => `${namespace}/${metadata.name}` === subject.pod;
  // Binary values aren't shown, but a pod gets them. It can also mount a source without any keys.
  const binaryKeys = Object.keys(versions.at(-1)?.object?.binaryData ?? {});
  const anyKeys = [...keys, ...binaryKeys, ''];
  const users = snapshot
    .list<Pod>('Pod', namespace)
    .filter((each) => !isTerminal(each) && [...usesOf(each, kind, name, anyKeys)].length > 0);
  // A Terminating pod still has its files and variables, so it counts if there is no other.
  const pods = users.some(isActive) ? users.filter(isActive) : users;
  const pod = pods.find(isChosen) ?? pods[0];
  const allUses = pod ? [...usesOf(pod, kind, name, keys, keysOf)] : [];
  const textUses = allUses.filter(({ key }) => !binaryKeys.includes(key));
  const uses = textUses.map((use) => {
    const readMs = pod && readMsOf(snapshot, pod, subject.ref, use);
    if (readMs === undefined) return { ...use, value: undefined, isStale: false };

    const version = readMs === 0 ? versions[0] : versions.findLast(({ atMs }) => atMs <= readMs);
    const value = version?.object?.data?.[use.key];
    return { ...use, value: show(value), isStale: value !== data[use.key] };
  });
  const isChanged = (key: string) => old[key] !== data[key];
  const ranked = uses.toSorted((a, b) => Number(isChanged(b.key)) - Number(isChanged(a.key)));
  const entries = keys.map((key) => ({
    key,
    value: show(data[key]),
    previous: show(old[key]),
    isChanged: isChanged(key),
  }));

  return {
    name: 'config',
    kind,
    source: name,
    entries: truncate(entries, 4, (entry) => entry.isChanged),
    pod: pod && podTile(snapshot, pod),
    podCount: pods.length,
    // One use of each type is more instructive than two of the same type.
    uses: truncate(ranked, 2, (use) => ranked.find(({ how }) => how === use.how) === use),
  };
}
