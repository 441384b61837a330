// The runtime's records of sandboxes and containers. Every change creates a new record and writes
// it to disk, so that containerd can recover its containers after a restart. They are processes of
// the machine, not of containerd.
import { definedFields } from '#lib/defined-fields.ts';
import type { Disk, PrivilegedHost, ProcessHandle } from '#kernel/host.ts';
import type { ImageFacts } from '#images/image-facts.ts';
import type {
  ContainerConfig,
  ContainerStatus,
  PodSandboxConfig,
  PodSandboxStatus,
} from '#wire/node/cri.ts';

export const stateFolder = '/var/lib/containerd/io.containerd.grpc.v1.cri';

/** Identifies a process across a runtime restart. The pid alone could be reused. */
export interface ProcessMark {
  readonly pid: number;
  readonly startedMs: number;
}

export interface SandboxRecord {
  readonly id: string;
  readonly config: PodSandboxConfig;
  readonly state: PodSandboxStatus['state'];
  readonly createdAtMs: number;
  /** '' if it uses the host network. */
  readonly ip: string;
  readonly namespace: string;
  readonly process: ProcessMark | undefined;
}

export interface ContainerRecord {
  readonly id: string;
  readonly sandboxId: string;
  readonly podUid: string;
  readonly config: ContainerConfig;
  readonly program: string;
  readonly args: readonly string[];
  readonly argv0?: string;
  readonly workingDir?: string | undefined;
  readonly imageEnv: Readonly<Record<string, string>>;
  /** The path that its image declares as a VOLUME. */
  readonly imageVolume?: string;
  /** Shared with the stored image, not copied. */
  readonly imageFiles?: Readonly<Record<string, string>> | undefined;
  /** The uid of the image's own user, e.g. `1234`. Root if absent. */
  readonly imageUser?: number;
  /** See `imageGroupsOf`. */
  readonly imageGroups?: readonly number[];
  /** Set for an image with its own programs, or an unknown image. */
  readonly imageFacts?: ImageFacts;
  readonly image: string;
  readonly imageRef: string;
  readonly state: ContainerStatus['state'];
  readonly createdAtMs: number;
  readonly startedAtMs: number;
  readonly finishedAtMs: number;
  readonly exitCode: number;
  readonly signal?: string;
  readonly reason: string;
  readonly message: string;
  readonly process: ProcessMark | undefined;
  readonly isStandIn?: true;
}

export const rootOf = (containerId: string): string =>
  `/run/containerd/io.containerd.runtime.v2.task/k8s.io/${containerId}/rootfs`;
export const cgroupOf = (containerId: string): string =>
  `/sys/fs/cgroup/system.slice/cri-containerd-${containerId}.scope`;
/** The cgroup shared by all containers without resource settings. */
export const unlimited = 'besteffort';
/** The folder that a container sees as /sys/fs/cgroup. */
export const cgroupSeenBy = ({ id, config }: ContainerRecord): string =>
  cgroupOf(config.resources === undefined ? unlimited : id);
export const sandboxFolder = (sandboxId: string): string =>
  `${stateFolder}/sandbox-files/${sandboxId}`;
export const sandboxPath = (id: string): string => `${stateFolder}/sandboxes/${id}`;
export const containerPath = (id: string): string => `${stateFolder}/containers/${id}`;

export function readSandboxes(disk: Disk): readonly SandboxRecord[] {
  return disk.list(`${stateFolder}/sandboxes`).map((path) => disk.read(path) as SandboxRecord);
}

export function readContainers(disk: Disk): readonly ContainerRecord[] {
  return disk.list(`${stateFolder}/containers`).map((path) => disk.read(path) as ContainerRecord);
}

/** The marked process, if it is still alive. */
export function findProcess(
  host: PrivilegedHost,
  mark: ProcessMark | undefined,
): ProcessHandle | undefined {
  if (mark === undefined) return undefined;

  const status = host.os.processes().find((each) => each.pid === mark.pid);
  if (status === undefined || status.startedMs !== mark.startedMs || status.state === 'exited')
    return undefined;
  return host.os.process(mark.pid);
}

export function sandboxStatus(record: SandboxRecord): PodSandboxStatus {
  return {
    id: record.id,
    metadata: record.config.metadata,
    state: record.state,
    createdAtMs: record.createdAtMs,
    ip: record.ip,
    labels: record.config.labels,
    hostNetwork: record.config.hostNetwork,
  };
}

export function containerStatus(record: ContainerRecord): ContainerStatus {
  return {
    id: record.id,
    podSandboxId: record.sandboxId,
    metadata: record.config.metadata,
    state: record.state,
    createdAtMs: record.createdAtMs,
    startedAtMs: record.startedAtMs,
    finishedAtMs: record.finishedAtMs,
    exitCode: record.exitCode,
    ...definedFields({ signal: record.signal }),
    reason: record.reason,
    message: record.message,
    image: record.image,
    imageRef: record.imageRef,
    logPath: record.config.logPath,
    labels: record.config.labels,
    pid: record.process?.pid ?? 0,
    ...definedFields({ isStandIn: record.isStandIn }),
  };
}

export const podOf = (config: PodSandboxConfig): string =>
  `${config.metadata.namespace}/${config.metadata.name}`;
