// The history of the files that close-ups draw: images, charts, and etcd's snapshots and directories.
import type { TraceEvent } from '#kernel/world.ts';
import type { TracedEvent } from './describe-event.ts';

/** One version of a file. */
export interface StoredFile {
  readonly kind: 'image' | 'chart' | 'etcd' | 'snapshot';
  readonly machine: string;
  readonly path: string;
  /** Undefined for a removal. */
  readonly value: unknown;
  readonly atMs: number;
}

/** One process of etcd, with the virtual times of the first and the latest revision that it stored. */
export interface EtcdRun {
  readonly startedMs: number;
  firstMs: number;
  lastMs: number;
  revision: number;
}

/** A snapshot holds a whole cluster, so few versions of a file are kept. */
const maxVersions = 8;
const maxRuns = 50;

/** The image stores of docker, a registry and a node. */
export const imageFolder = /^\/var\/lib\/(docker\/images|registry|containerd\/images)\//;
/** A restore writes a member's snapshot at term 1, with one log entry for each member. */
const etcdFile = /\/(etcd\.yaml|member\/wal\/[^/]+\.wal|member\/snap\/0+1-0+\d\.snap)$/;
const chartFile = /\/(Chart|values|templates\/.+)\.yaml$/;

/** A snapshot that went through a pipe is text. */
function isSnapshot(value: unknown): boolean {
  if (typeof value === 'string') return /^\{\s*"etcdSnapshot"/.test(value);
  return typeof value === 'object' && value !== null && 'etcdSnapshot' in value;
}

function kindOf(path: string, value: unknown): StoredFile['kind'] | undefined {
  if (imageFolder.test(path)) return 'image';
  // This runs for every write, and nearly all of them end here.
  if (!/\.(yaml|wal|snap)$/.test(path)) return isSnapshot(value) ? 'snapshot' : undefined;
  if (etcdFile.test(path)) return 'etcd';
  if (chartFile.test(path)) return 'chart';
  return isSnapshot(value) ? 'snapshot' : undefined;
}

export class FileLog {
  /** By machine, then by path. */
  private readonly disks = new Map<string, Map<string, readonly StoredFile[]>>();
  private readonly runs = new Map<string, readonly EtcdRun[]>();

  put(machine: string, path: string, value: unknown, atMs: number): void {
    const disk = this.disks.get(machine);
    const versions = disk?.get(path);
    // A snapshot that is overwritten with anything else is a damaged snapshot.
    const kind = versions?.[0]?.kind ?? kindOf(path, value);
    if (kind === undefined) return;

    const kept = [...(versions ?? []), { kind, machine, path, value, atMs }].slice(-maxVersions);
    this.disks.set(machine, (disk ?? new Map()).set(path, kept));
  }

  /** Follows etcd's writes, which don't reach `put` because they're appended to a log. */
  see(event: TraceEvent): void {
    const { machine, atMs } = event;
    const data = event.data as TracedEvent;
    if (data.type === 'process.started' && data.name === 'etcd') this.startRun(machine, atMs);
    if (data.type !== 'etcd.revision') return;

    const run = this.etcdRuns(machine).at(-1) ?? this.startRun(machine, 0);
    run.firstMs = Math.min(run.firstMs, atMs);
    run.lastMs = atMs;
    run.revision = data.revision;
  }

  etcdRuns(machine: string): readonly EtcdRun[] {
    return this.runs.get(machine) ?? [];
  }

  /** The files that exist at a virtual time, oldest first. */
  at(atMs: number): readonly StoredFile[] {
    return [...this.disks.values()]
      .flatMap((disk) => [...disk.values()])
      .flatMap((versions) => versions.findLast((each) => each.atMs <= atMs) ?? [])
      .filter(({ value }) => value !== undefined)
      .sort((a, b) => a.atMs - b.atMs);
  }

  /** Drops the files that were removed before this time. */
  forget(untilMs: number): void {
    for (const disk of this.disks.values())
      for (const [path, versions] of disk) {
        const { value, atMs = 0 } = versions.at(-1) ?? {};
        if (value === undefined && atMs < untilMs) disk.delete(path);
      }
  }

  private startRun(machine: string, startedMs: number): EtcdRun {
    const run = { startedMs, firstMs: Infinity, lastMs: 0, revision: 0 };
    this.runs.set(machine, [...this.etcdRuns(machine), run].slice(-maxRuns));
    return run;
  }
}
