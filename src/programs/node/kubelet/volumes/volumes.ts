// A pod's volumes as folders on the machine's disk, and each container's mounts.
import { configSourcesOf } from '#api/core/config-sources.ts';
import { expandVariables } from '#api/core/expand-variables.ts';
import type {
  Container,
  Pod,
  Volume,
  PersistentVolume,
  PersistentVolumeClaim,
} from '#api/generated/core-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { wholeValue } from '#api/meta/quantity.ts';
import { isRequestError } from '#client/api-error.ts';
import { refs } from '#client/resources.ts';
import type { PrivilegedHost } from '#kernel/host.ts';
import type { Task, TaskHandle } from '#kernel/task.ts';
import type { ContainerConfig, Mount } from '#wire/node/cri.ts';
import { mountNfs, type NfsMount } from '#wire/files/nfs.ts';
import {
  findLocalDevice,
  isListedIn,
  openDevice,
  recordMapped,
  requireFittingMode,
} from './block-volumes.ts';
import { ConfigError } from '#api/core/container-env.ts';
import type { KubeletEvent } from '../events.ts';
import { isOnDisk, prepareHostPath } from './host-path.ts';
import { hostsFileOf } from './hosts-file.ts';
import type { KubeletContext } from '../context.ts';
import { NodeFolders } from './node-folders.ts';
import { referencesOf } from './object-cache.ts';
import { mapSteps, MountError, ProjectedFiles } from './projected-files.ts';
import { podKey } from '../types.ts';
import { type CsiVolume, uniqueVolumeName } from '#api/storage/csi-names.ts';
import { folderMarker } from '#wire/files/folder-marker.ts';
import { keepExpanded, waitForAttach } from './attached-volumes.ts';

interface Dependencies extends KubeletContext {
  readonly workers: ReadonlyMap<string, { readonly volumes: PodVolumes }>;
}

export const podFolder = (uid: string): string => `/var/lib/kubelet/pods/${uid}`;

/** The volumes of one pod, for the pod's lifetime. */
export class PodVolumes {
  isMounted = false;
  /** Unique names of the attachable volumes that the pod has mounted or is about to mount. */
  inUse: readonly string[] = [];
  readonly #kubelet: Dependencies;
  readonly #host: PrivilegedHost;
  readonly #uid: string;
  readonly #folders = new Map<string, string>();
  readonly #files = new Set<string>();
  readonly #projected: ProjectedFiles;
  readonly #nodeFolders: NodeFolders;
  /** Keyed by claim. Set only for pods with a disk. */
  #expanders: Map<string, TaskHandle> | undefined;
  /** Keyed by folder. Set only for pods with NFS. */
  #nfsMounts: Map<string, NfsMount> | undefined;
  #failures = 0;
  #isAcquired = false;

  constructor(kubelet: Dependencies, uid: string) {
    this.#kubelet = kubelet;
    this.#host = kubelet.host;
    this.#uid = uid;
    this.#projected = new ProjectedFiles(kubelet);
    this.#nodeFolders = new NodeFolders(kubelet);
  }

  /** When the volumes must be mounted again to renew a service account token. */
  get refreshAtMs(): number {
    return this.#projected.refreshAtMs;
  }

  /** Starts watching the pod's ConfigMaps and Secrets. */
  acquire(pod: Pod): void {
    if (this.#isAcquired || this.#kubelet.objects === undefined) return;
    this.#isAcquired = true;
    this.#kubelet.objects.acquire(
      this.#uid,
      pod.metadata.namespace ?? 'default',
      referencesOf(pod),
    );
  }

  /** The folder of a mounted volume. */
  folderOf(volume: string): string | undefined {
    return this.#folders.get(volume);
  }

  /**
   * Mounts the volumes that a container uses, or refreshes their contents. Returns the backoff in
   * milliseconds after a failure, or else undefined. A volume that cannot be refreshed stays
   * mounted with its old contents.
   */
  *mount(pod: Pod): Task<number | undefined> {
    this.acquire(pod);

    const { objects } = this.#kubelet;
    const isSynced = objects === undefined || (yield* objects.waitFor(this.#uid, 60_000));
    this.#projected.refreshAtMs = Infinity;

    let hasFailed = false;
    for (const volume of pod.spec.volumes ?? []) {
      if (!isUsed(pod, volume.name)) continue;

      // Events refer to a claim's volume by the PersistentVolume's name.
      const source = { name: volume.name };
      try {
        if (!isSynced)
          throw new MountError(
            'failed to sync configmap cache: timed out waiting for the condition',
          );
        this.#folders.set(volume.name, yield* this.#mountOne(pod, volume, source));
      } catch (error) {
        if (!(error instanceof MountError || isRequestError(error))) throw error;
        hasFailed = true;

        const { reason, message } = describeFailure(source.name, error);
        if (reason !== undefined) this.#kubelet.record(pod, 'Warning', reason, message);
        this.#host.trace.emit<KubeletEvent>({
          type: 'kubelet.mount-failed',
          pod: podKey(pod),
          uid: this.#uid,
          message,
        });
      }
    }

    if (hasFailed) return Math.min(500 * (1 << Math.min(this.#failures++, 8)), 122_000);
    this.#failures = 0;
    if (!this.isMounted) {
      this.isMounted = true;
      this.#host.trace.emit<KubeletEvent>({
        type: 'kubelet.volumes-mounted',
        pod: podKey(pod),
        uid: this.#uid,
        volumes: [...this.#folders.keys()],
      });
    }

    return undefined;
  }

  unmount(): void {
    this.#nodeFolders.unmounted(() =>
      [...this.#kubelet.workers.values()].map(({ volumes }) => volumes.#nodeFolders),
    );
    this.#nfsMounts?.forEach(({ task }, folder) => {
      task.cancel();
      this.#host.disk.remove(folder);
    });
    this.#nfsMounts = undefined;
    for (const path of this.#files) this.#host.disk.remove(path);
    for (const path of this.#folders.values())
      if (path.includes('kubernetes.io~empty-dir')) this.#host.disk.remove(path);
    this.#files.clear();
    this.#folders.clear();
    this.#expanders?.forEach((task) => task.cancel());
    this.#expanders = undefined;
    this.inUse = [];
    this.isMounted = false;
    this.#kubelet.objects?.release(this.#uid);
    this.#isAcquired = false;
  }

  /**
   * The container's mounts. `podIP` goes into its hosts file; `env` expands `subPathExpr`. Throws
   * ConfigError.
   */
  mountsFor(
    pod: Pod,
    container: Container,
    podIP: string,
    env: ReadonlyMap<string, string>,
  ): ContainerConfig['mounts'] {
    const mounts: Mount[] = [];
    for (const mount of container.volumeMounts ?? []) {
      const folder = this.#folders.get(mount.name);
      if (folder === undefined)
        throw new ConfigError(
          `cannot find volume "${mount.name}" to mount into container "${container.name}"`,
        );

      const isReadOnly =
        mount.readOnly === true ||
        isReadOnlyVolume(pod, mount.name) ||
        this.#nfsMounts?.get(folder)?.isReadOnly === true;
      const subPath =
        mount.subPathExpr === undefined || mount.subPathExpr === ''
          ? (mount.subPath ?? '')
          : expandSubPath(mount.subPathExpr, env);
      const image = imageOf(pod, mount.name)?.reference;
      if (image !== undefined) {
        mounts.push({
          containerPath: mount.mountPath,
          hostPath: '',
          readonly: true,
          image,
          ...(subPath === '' ? {} : { imageSubPath: subPath }),
        });
        continue;
      }

      const place = `${folder}/${subPath}`;
      if (subPath !== '' && !this.#host.disk.exists(place)) {
        // A subPath inherits the volume's mode and group (subpath.SafeMakeDir).
        const { mode = 0o755, gid } = this.#host.disk.attributes(folder);
        this.#host.disk.setAttributes(place, { mode, ...(gid === undefined ? {} : { gid }) });
      }

      mounts.push({
        containerPath: mount.mountPath,
        hostPath:
          subPath === ''
            ? folder
            : this.#pinSubPath(place, `${mount.name}/${container.name}/${mounts.length}`),
        readonly: isReadOnly,
        propagation: mount.mountPropagation,
      });
    }

    for (const { name, devicePath } of container.volumeDevices ?? []) {
      const device = this.#folders.get(name);
      if (device === undefined)
        throw new ConfigError(
          `cannot find volume "${name}" to pass into container "${container.name}"`,
        );
      mounts.push({
        containerPath: devicePath,
        hostPath: device,
        readonly: isReadOnlyVolume(pod, name),
      });
    }

    if (!mounts.some((mount) => mount.containerPath === '/etc/hosts'))
      mounts.push({
        containerPath: '/etc/hosts',
        hostPath: this.#writeHosts(pod, podIP),
        readonly: false,
      });

    const messagePath = container.terminationMessagePath ?? '/dev/termination-log';
    if (messagePath !== '')
      mounts.push({
        containerPath: messagePath,
        hostPath: terminationLog(this.#uid, container.name),
        readonly: false,
      });
    return mounts;
  }

  /**
   * A subPath mount of kubelet-written files keeps the contents they had when the container
   * started. Returns the path to mount.
   */
  #pinSubPath(source: string, name: string): string {
    const { disk } = this.#host;
    const files = [...this.#files].filter(
      (path) => path === source || path.startsWith(`${source}/`),
    );
    if (files.length === 0) return source;

    const pinned = `${podFolder(this.#uid)}/volume-subpaths/${name}`;
    disk.remove(pinned);
    for (const path of files) {
      const copy = pinned + path.slice(source.length);
      this.#write(copy, disk.readText(path) ?? '');
      disk.setAttributes(copy, disk.attributes(path));
    }

    return pinned;
  }

  #writeHosts(pod: Pod, podIP: string): string {
    const path = `${podFolder(this.#uid)}/etc-hosts`;
    this.#write(path, hostsFileOf(this.#kubelet, pod, podIP));
    return path;
  }

  #write(path: string, text: string): void {
    this.#files.add(path);
    if (this.#host.disk.read(path) !== text) this.#host.disk.write(path, text);
  }

  *#mountOne(pod: Pod, volume: Volume, source: { name: string }): Task<string> {
    const folder = (type: string): string =>
      `${podFolder(this.#uid)}/volumes/kubernetes.io~${type}/${volume.name}`;

    if (volume.hostPath !== undefined) {
      prepareHostPath(this.#host.disk, volume.hostPath);
      this.#nodeFolders.mounted(pod, volume.name, null, volume.hostPath.path);
      return volume.hostPath.path;
    }

    // The runtime mounts image volumes. The image is pulled before the container starts.
    if (volume.image !== undefined) return '';
    if (volume.persistentVolumeClaim !== undefined)
      return yield* this.#mountClaim(pod, volume.persistentVolumeClaim.claimName, source);
    if (volume.ephemeral !== undefined)
      return yield* this.#mountClaim(pod, `${pod.metadata.name}-${volume.name}`, source);
    if (volume.configMap !== undefined)
      return yield* this.#writeFiles(pod, volume, folder('configmap'));
    if (volume.secret !== undefined) return yield* this.#writeFiles(pod, volume, folder('secret'));
    if (volume.downwardAPI !== undefined)
      return yield* this.#writeFiles(pod, volume, folder('downward-api'));
    if (volume.projected !== undefined)
      return yield* this.#writeFiles(pod, volume, folder('projected'));
    if (volume.emptyDir !== undefined)
      return this.#makeEmptyFolder(pod, folder('empty-dir'), volume.emptyDir);
    if (volume.nfs !== undefined) return yield* this.#mountNfs(volume.nfs, folder('nfs'));
    if (volume.csi !== undefined)
      throw new MountError(
        `kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name ${volume.csi.driver} not found in the list of registered CSI drivers`,
      );
    throw new MountError(
      `failed to get Plugin from volumeSpec for volume "${volume.name}" err=no volume plugin matched`,
      'lookup',
    );
  }

  *#mountNfs(
    { server, path, readOnly = false }: NonNullable<Volume['nfs']>,
    folder: string,
  ): Task<string> {
    if (this.#nfsMounts?.has(folder)) return folder;

    const mount = yield* mountNfs(this.#host, server, path, folder);
    if (typeof mount === 'string')
      throw new MountError(
        `mount failed: exit status 32\nMounting command: mount\nMounting arguments: -t nfs ${server}:${path} ${folder}\nOutput: mount.nfs: ${mount}\n`,
      );
    (this.#nfsMounts ??= new Map()).set(folder, {
      ...mount,
      isReadOnly: readOnly || mount.isReadOnly,
    });

    return folder;
  }

  /** Writes the volume's files into `path`, and removes those whose key is gone. */
  *#writeFiles(pod: Pod, volume: Volume, path: string): Task<string> {
    const files = yield* this.#projected.filesOf(pod, volume);
    const defaultMode =
      (volume.projected ?? volume.configMap ?? volume.secret ?? volume.downwardAPI)?.defaultMode ??
      0o644;
    let hasChanged = false;
    for (const [name, { text, mode, uid }] of files) {
      const file = `${path}/${name}`;
      hasChanged ||= this.isMounted && this.#host.disk.read(file) !== text;
      this.#write(file, text);
      this.#setOwnership(pod, file, mode ?? defaultMode, uid);
    }

    if (volume.configMap === undefined) this.#host.disk.setAttributes(path, { medium: 'tmpfs' });
    if (files.size === 0) this.#host.disk.setAttributes(path, { mode: 0o777 });
    for (const old of this.#files) {
      if (!old.startsWith(`${path}/`) || files.has(old.slice(path.length + 1))) continue;
      this.#host.disk.remove(old);
      this.#files.delete(old);
      hasChanged = true;
    }

    if (hasChanged) this.#traceUpdate(pod, volume);
    return path;
  }

  #traceUpdate(pod: Pod, volume: Volume): void {
    const sources = configSourcesOf(volume).map(
      ({ kind, name }) => `${kind}/${pod.metadata.namespace}/${name}`,
    );
    this.#host.trace.emit<KubeletEvent>({
      type: 'kubelet.volume-updated',
      pod: podKey(pod),
      sources,
    });
  }

  /** Creates a world-writable folder whose files belong to the pod's fsGroup. */
  #makeEmptyFolder(
    pod: Pod,
    path: string,
    { medium, sizeLimit }: NonNullable<Volume['emptyDir']>,
  ): string {
    const gid = pod.spec.securityContext?.fsGroup;
    this.#host.disk.setAttributes(path, {
      // The root of a tmpfs is sticky.
      mode: (medium === 'Memory' ? 0o1777 : 0o777) | (gid === undefined ? 0 : 0o2000),
      ...definedFields({ gid }),
      ...(medium === 'Memory'
        ? { medium: 'tmpfs' as const, sizeBytes: this.#memoryFor(pod, sizeLimit) }
        : {}),
    });

    return path;
  }

  /** The smallest of the node's allocatable memory, the pod's limit and the volume's sizeLimit. */
  #memoryFor(pod: Pod, sizeLimit: string | undefined): number {
    const limits = pod.spec.containers.map((container) => container.resources?.limits?.['memory']);
    const sizes = [wholeValue(this.#kubelet.allocatable()['memory'] ?? '0')];
    if (limits.every((limit) => limit !== undefined))
      sizes.push(limits.reduce((sum, limit) => sum + wholeValue(limit), 0));
    if (sizeLimit !== undefined && wholeValue(sizeLimit) > 0) sizes.push(wholeValue(sizeLimit));
    return Math.min(...sizes);
  }

  /** Makes a file readable by the pod's fsGroup, if it has one (volume.SetVolumeOwnership). */
  #setOwnership(pod: Pod, path: string, mode: number, uid: number | undefined): void {
    const gid = pod.spec.securityContext?.fsGroup;
    this.#host.disk.setAttributes(
      path,
      definedFields({ mode: gid === undefined ? mode : mode | 0o440, gid, uid }),
    );
  }

  /** The PersistentVolume of a bound claim. Throws MountError. */
  *#findVolume(namespace: string, claimName: string): Task<PersistentVolume> {
    const { client } = this.#kubelet;
    const refuse = (why: string): MountError =>
      new MountError(`error processing PVC ${namespace}/${claimName}: ${why}`, 'lookup');
    if (client === undefined) throw refuse('the kubelet runs without an API server');
    try {
      const { spec, status } = yield* client.get<PersistentVolumeClaim>(
        refs.claims,
        namespace,
        claimName,
      );
      if (spec.volumeName === undefined || status?.phase !== 'Bound')
        throw refuse('PVC is not bound');
      return yield* client.get<PersistentVolume>(refs.volumes, '', spec.volumeName);
    } catch (error) {
      throw isRequestError(error)
        ? refuse(`failed to fetch PVC from API server: ${error.message}`)
        : error;
    }
  }

  /**
   * Mounts or maps the volume of a bound claim, and writes the PersistentVolume's name into
   * `source`.
   */
  *#mountClaim(pod: Pod, claimName: string, source: { name: string }): Task<string> {
    const volume = yield* this.#findVolume(pod.metadata.namespace ?? 'default', claimName);
    requireFittingMode(pod, source.name, volume);

    const nameInPod = source.name;
    const isNew = !this.#folders.has(nameInPod);
    const { name } = volume.metadata;
    source.name = name;

    const { csi, hostPath, nfs, local, volumeMode } = volume.spec;
    if (volumeMode === 'Block') {
      const device =
        csi === undefined
          ? findLocalDevice(this.#host.disk, volume)
          : yield* this.#mountDisk(pod, claimName, volume, csi);
      if (isNew) recordMapped(this.#kubelet, pod, volume);
      return device;
    }

    if (csi !== undefined) return yield* this.#mountDisk(pod, claimName, volume, csi);

    const path = (local ?? hostPath)?.path;
    if (path === undefined)
      return yield* this.#mountOne(pod, { name, ...definedFields({ nfs }) }, source);

    if (hostPath !== undefined) prepareHostPath(this.#host.disk, hostPath);
    else if (!isOnDisk(this.#host.disk, path))
      throw new MountError(`path "${path}" does not exist`, 'NewMounter initialization');
    else if (isNew) this.#handToGroup(pod, name, path);
    this.#nodeFolders.mounted(pod, nameInPod, claimName, path);
    return path;
  }

  /** Returns the folder of an attached disk, or its device. */
  *#mountDisk(
    pod: Pod,
    claimName: string,
    { spec }: PersistentVolume,
    csi: CsiVolume,
  ): Task<string> {
    const { disk, tasks } = this.#host;
    this.inUse = [...new Set([...this.inUse, uniqueVolumeName(csi)])];

    const folder = yield* waitForAttach(this.#kubelet, csi);
    if (folder === undefined)
      throw new MountError('timed out waiting for the volume to be attached');

    const isBlock = spec.volumeMode === 'Block';
    const gid = isBlock ? undefined : pod.spec.securityContext?.fsGroup;
    // A new disk gets a file system of its full size, containing the one folder that mkfs.ext4
    // creates.
    if (!isBlock && disk.attributes(folder).sizeBytes === undefined)
      disk.write(`${folder}/lost+found/${folderMarker}`, '');

    const { mode = 0o755, sizeBytes = wholeValue(spec.capacity?.['storage']) } =
      disk.attributes(folder);
    disk.setAttributes(
      folder,
      gid === undefined ? { mode, sizeBytes } : { mode: mode | 0o2770, gid, sizeBytes },
    );

    const path = isBlock ? openDevice(disk, folder, sizeBytes) : folder;
    this.#expanders ??= new Map();
    if (!this.#expanders.has(claimName))
      this.#expanders.set(
        claimName,
        tasks.spawn('expand', keepExpanded(this.#kubelet, pod, claimName, path)),
      );
    return path;
  }

  /**
   * Unlike a hostPath, a local volume is assigned to the pod's fsGroup, unless another pod has it
   * mounted.
   */
  #handToGroup(pod: Pod, volume: string, path: string): void {
    const wanted = pod.spec.securityContext?.fsGroup;
    if (wanted === undefined) return;

    const { mode = 0o755, gid = 0 } = this.#host.disk.attributes(path);
    const isShared = [...this.#kubelet.workers.values()].some(({ volumes }) =>
      [...volumes.#folders.values()].includes(path),
    );
    const warning = `The requested fsGroup is ${wanted}, but the volume ${volume} has GID ${gid}. The volume may not be shareable.`;
    if (!isShared) this.#host.disk.setAttributes(path, { mode: mode | 0o2770, gid: wanted });
    else if (gid !== wanted) this.#kubelet.record(pod, 'Warning', 'AlreadyMountedVolume', warning);
  }
}

const isUsed = (pod: Pod, volume: string): boolean =>
  isListedIn(pod, 'volumeMounts', volume) || isListedIn(pod, 'volumeDevices', volume);

/** The files that the kubelet writes are always mounted read-only. */
function isReadOnlyVolume({ spec }: Pod, name: string): boolean {
  const volume = spec.volumes?.find((each) => each.name === name);
  const written = volume?.configMap ?? volume?.secret ?? volume?.downwardAPI ?? volume?.projected;
  return written !== undefined || volume?.persistentVolumeClaim?.readOnly === true;
}

function describeFailure(
  volume: string,
  error: Error,
): { readonly reason?: string; readonly message: string } {
  const step = error instanceof MountError ? error.step : 'SetUp';
  // If a volume type can't be a device, upstream only logs it.
  if (step === 'FindMapperPluginBySpec')
    return {
      message: `MapVolume.${step} failed to find BlockVolumeMapper plugin. ${error.message}`,
    };

  const failed = `${step} failed for volume "${volume}" : ${error.message}`;
  if (mapSteps.some((each) => each === step))
    return { reason: 'FailedMapVolume', message: `MapVolume.${failed}` };

  const lists = `unmounted volumes=[${volume}], unattached volumes=[], failed to process volumes=[${volume}]`;
  const message =
    step === 'lookup'
      ? `Unable to attach or mount volumes: ${lists}: ${error.message}`
      : `MountVolume.${failed}`;

  return { reason: 'FailedMount', message };
}

/** The image source of a volume, if it has one. */
export function imageOf(pod: Pod, volume: string): Volume['image'] {
  return pod.spec.volumes?.find(({ name }) => name === volume)?.image;
}

/**
 * As in the kubelet's makeMounts, every variable must have a value, and the result must be relative
 * and without `..`.
 */
function expandSubPath(text: string, env: ReadonlyMap<string, string>): string {
  const missing: string[] = [];
  const expanded = expandVariables(text, (name) => {
    const value = env.get(name);
    if (value === undefined || value === '') missing.push(name);
    return value;
  });
  if (missing.length > 0)
    throw new ConfigError(`missing value for ${[...new Set(missing)].sort().join(', ')}`);
  if (expanded.startsWith('/'))
    throw new ConfigError(`error SubPath \`${expanded}\` must not be an absolute path`);
  if (expanded.split('/').includes('..'))
    throw new ConfigError(`unable to provision SubPath \`${expanded}\`: must not contain '..'`);
  return expanded;
}

export const terminationLog = (uid: string, container: string): string =>
  `${podFolder(uid)}/containers/${container}/termination-log`;
