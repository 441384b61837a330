// The close-up of etcd's copies: a member's data directories, the one that its manifest names, and
// the snapshot files.
import type { Pod } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { ascending } from '#lib/order.ts';
import { tryParseYaml } from '#lang/yaml/parse-yaml.ts';
import { checksumOf } from '#wire/etcd/etcd-weight.ts';
import { isSystemNamespace } from '../../application.ts';
import type { StoredFile } from '../../../record/file-log.ts';
import type { Snapshot } from '../../snapshot.ts';
import { truncate, type Truncated } from '../pod-tile.ts';

export interface EtcdContents {
  /** Undefined for an earlier moment of a directory that etcd was writing to. */
  readonly revision: number | undefined;
  /** The names of the user's Deployments, as a sample of the objects. */
  readonly deployments: Truncated<string>;
}

export interface DataDirectory {
  readonly path: string;
  /** Undefined if it's unknown, as for a directory that was copied by hand. */
  readonly contents: EtcdContents | undefined;
  readonly isInUse: boolean;
}

export interface SnapshotFile {
  readonly machine: string;
  readonly path: string;
  /** Undefined if the file is damaged. */
  readonly contents: EtcdContents | undefined;
  /** Whether it was saved from the member that is drawn. A copy of such a file wasn't. */
  readonly isSaved: boolean;
  /** The directories that it was restored into. */
  readonly restoredTo: readonly string[];
}

export interface BackupsModel {
  readonly name: 'backups';
  readonly machine: string;
  /** `directory` is where it puts etcd's data on the machine. */
  readonly manifest: { readonly path: string; readonly directory: string } | undefined;
  readonly directories: Truncated<DataDirectory>;
  readonly snapshots: Truncated<SnapshotFile>;
}

/** The part of etcd's saved state that is drawn. A deletion has the version 0. */
interface SavedState {
  readonly store: {
    readonly revision: number;
    readonly records: readonly {
      readonly key: string;
      readonly versions: readonly { readonly version: number; readonly modRevision: number }[];
    }[];
  };
}

const staticPod = '/etc/kubernetes/manifests/etcd.yaml';
const maxShown = 3;

function listDeployments(all: readonly { namespace?: string; name: string }[]): Truncated<string> {
  const own = all.filter(({ namespace = '' }) => !isSystemNamespace(namespace));
  return truncate(own.map(({ name }) => name).sort(ascending), maxShown);
}

function contentsOf({ store }: SavedState): EtcdContents {
  const deployments = store.records.flatMap(({ key, versions }) => {
    const [, namespace = '', name] = /^\/registry\/deployments\/(.+)\/(.+)/.exec(key) ?? [];
    return name !== undefined && versions.at(-1)?.version !== 0 ? { namespace, name } : [];
  });

  return { revision: store.revision, deployments: listDeployments(deployments) };
}

/** The user can write anything into these files. */
function unlessMalformed<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof TypeError) return undefined;
    throw error;
  }
}

/** Undefined if the file is damaged. */
function stateOfSnapshot({ value }: StoredFile): SavedState | undefined {
  return unlessMalformed(() => {
    const file = (typeof value === 'string' ? JSON.parse(value) : value) as {
      etcdSnapshot: boolean;
      hash: number;
      snapshot: SavedState;
    };

    return file.etcdSnapshot && file.hash === checksumOf(file.snapshot) ? file.snapshot : undefined;
  });
}

const stateOfRestore = ({ value }: StoredFile) =>
  unlessMalformed(() => (value as { snapshot: { data: SavedState } }).snapshot.data);

/** The latest write of an object that still exists. Unlike the revision, a restore can't change it. */
const lastWriteOf = (state: SavedState | undefined) =>
  unlessMalformed(() =>
    state?.store.records
      .flatMap(({ versions }) => versions.slice(-1))
      .reduce((last, each) => (each.version === 0 ? last : Math.max(last, each.modRevision)), 0),
  );

/** The snapshots among `files`, oldest first, with their links to the member on `machine`. */
function readSnapshots(files: readonly StoredFile[], machine: string): readonly SnapshotFile[] {
  const snapshots = files
    .filter(({ kind }) => kind === 'snapshot')
    .slice(-maxShown)
    .map((file) => {
      const state = stateOfSnapshot(file);
      return { file, state, lastWrite: lastWriteOf(state) };
    });
  const restores = files
    .filter((each) => each.machine === machine && each.path.includes('/member/snap/'))
    .map((file) => ({ file, lastWrite: lastWriteOf(stateOfRestore(file)) }));

  return snapshots.map(({ file, state, lastWrite }) => {
    const isHere = file.machine === machine && lastWrite !== undefined;
    const original = snapshots.find((each) => each.lastWrite === lastWrite)?.file;
    const restored = restores.filter(
      (each) => isHere && each.lastWrite === lastWrite && each.file.atMs >= file.atMs,
    );

    return {
      machine: file.machine,
      path: file.path,
      contents: state && unlessMalformed(() => contentsOf(state)),
      isSaved: isHere && file === original,
      restoredTo: restored.map((each) => each.file.path.replace(/\/member\/snap\/.*/, '')),
    };
  });
}

/** Follows `--data-dir` through the container's mounts to a path on the machine. */
function directoryOf({ spec }: Pod): string | undefined {
  const { command = [], args = [], volumeMounts = [] } = spec?.containers[0] ?? {};
  const inside = /--data-dir[= ](\S+)/.exec([...command, ...args].join(' '))?.[1] ?? '';
  const mount = volumeMounts.find(({ mountPath }) => `${inside}/`.startsWith(`${mountPath}/`));
  const outside = spec?.volumes?.find(({ name }) => name === mount?.name)?.hostPath?.path;
  return outside && (outside + inside.slice(mount?.mountPath.length)).replace(/\/$/, '');
}

/** The static pod's manifest, or the latest copy while it's moved aside. */
function manifestOn(snapshot: Snapshot, machine: string): BackupsModel['manifest'] {
  const all = snapshot
    .files()
    .filter((each) => each.machine === machine && each.path.endsWith('/etcd.yaml'));
  const { path = '', value } = all.find((each) => each.path === staticPod) ?? all.at(-1) ?? {};
  const pod: unknown = typeof value === 'string' ? tryParseYaml(value).value : value;
  const directory = unlessMalformed(() => directoryOf(pod as Pod));
  return directory === undefined ? undefined : { path, directory };
}

function readDirectory(snapshot: Snapshot, machine: string, path: string): DataDirectory {
  const files = snapshot.files().filter((each) => each.machine === machine);
  const restored = files.find((each) => each.path.startsWith(`${path}/member/snap/`));
  const runs = snapshot.etcdRuns(machine);
  const own = runs.filter(
    ({ startedMs }) =>
      startedMs >= (restored?.atMs ?? 0) &&
      manifestOn(snapshot.at(startedMs), machine)?.directory === path,
  );

  const run = own.at(-1);
  if (run === undefined) {
    const state = restored && stateOfRestore(restored);
    return { path, contents: state && unlessMalformed(() => contentsOf(state)), isInUse: false };
  }

  // A directory holds the cluster as it was at the member's last write.
  const objects = snapshot
    .at(Math.min(run.lastMs, snapshot.atMs))
    .list<ApiObject>('Deployment', '');
  const contents = {
    revision: run.lastMs <= snapshot.atMs ? run.revision : undefined,
    deployments: listDeployments(objects.map(({ metadata }) => metadata)),
  };
  const isInUse =
    run === runs.at(-1) &&
    snapshot
      .records('process')
      .some(
        (each) =>
          each.machine === machine &&
          each.name === 'etcd' &&
          ['running', 'frozen'].includes(each.state),
      );

  return { path, contents, isInUse };
}

/** Draws the member that the user last worked on. Undefined if there's none that they can log in to. */
export function backupsModel(snapshot: Snapshot): BackupsModel | undefined {
  const files = snapshot.files();
  const hidden = snapshot.records('machine').filter(({ provider }) => provider !== undefined);
  const logs = files.filter(
    ({ machine, path }) => path.endsWith('.wal') && hidden.every(({ name }) => name !== machine),
  );
  const touched = files.findLast(
    ({ kind, path, machine }) =>
      (kind === 'snapshot' || path.endsWith('.snap')) &&
      logs.some((each) => each.machine === machine),
  );
  const machine = (touched ?? logs[0])?.machine;
  if (machine === undefined) return undefined;

  const manifest = manifestOn(snapshot, machine);
  const paths = logs
    .filter((each) => each.machine === machine)
    .map(({ path }) => path.replace(/\/member\/wal\/.*/, ''));
  const directories = [...new Set(paths)]
    .sort(ascending)
    .map((path) => readDirectory(snapshot, machine, path));

  const saved = files.filter(({ kind }) => kind === 'snapshot');
  const shown = readSnapshots(files, machine);
  return {
    name: 'backups',
    machine,
    manifest,
    directories: truncate(directories, maxShown, ({ path }) => path === manifest?.directory),
    snapshots: { shown, more: saved.length - shown.length },
  };
}
