// A pod's volumes as folders on the machine's disk, and each container's mounts.
import { memoize } from '../../api/meta/memoize.ts';
import type {
  Container,
  DownwardAPIVolumeFile,
  KeyToPath,
  Pod,
  Volume,
  PersistentVolume,
  PersistentVolumeClaim,
} from '../../api/generated/core-v1.ts';
import { definedFields } from '../../api/meta/defined-fields.ts';
import { wholeValue } from '../../api/meta/quantity.ts';
import type { PrivilegedHost } from '../../kernel/host.ts';
import type { Task } from '../../kernel/task.ts';
import { parseTime } from '../../api/meta/time.ts';
import { ApiError } from '../../client/api-error.ts';
import type { ResourceRef } from '../../client/contract.ts';
import { NetworkError } from '../../kernel/network/network-error.ts';
import type { ContainerConfig, Mount } from '../../wire/cri.ts';
import { ConfigError, expand, podField, resourceField } from './env.ts';
import type { KubeletEvent } from './events.ts';
import type { Kubelet } from './kubelet.ts';
import { referencesOf } from './object-cache.ts';
import { podKey, type VolumeSource } from './types.ts';
import { uniqueVolumeName } from '../../api/storage/csi-names.ts';
import { waitForAttach } from './attached-volumes.ts';

const serviceAccountsRef: ResourceRef = { group: '', version: 'v1', resource: 'serviceaccounts' };
const claimsRef: ResourceRef = { group: '', version: 'v1', resource: 'persistentvolumeclaims' };
const persistentRef: ResourceRef = { group: '', version: 'v1', resource: 'persistentvolumes' };

class MountError extends Error {}

interface TokenReply {
  readonly status?: { readonly token?: string; readonly expirationTimestamp?: string };
}

/** By path in the volume; without a mode of its own a file has the volume's. */
type CollectedFiles = Map<string, { readonly text: string; readonly mode: number | undefined; readonly uid?: number }>;

/** The uid that all containers declare, if they agree. Token files then belong to it (util.FsUserFrom). */
function commonUser({ spec }: Pod): number | undefined {
  const [first, ...others] = [...(spec.initContainers ?? []), ...spec.containers].map(
    (container) => container.securityContext?.runAsUser ?? spec.securityContext?.runAsUser,
  );
  return others.every((each) => each === first) ? first : undefined;
}

export const podFolder = (uid: string): string => `/var/lib/kubelet/pods/${uid}`;

/** The volumes of one pod while it lives. */
export class PodVolumes {
  isMounted = false;
  /** Unique names of the attachable volumes that the pod has mounted or is about to mount. */
  inUse: readonly string[] = [];
  /** When a service account token has to be asked for again. */
  refreshAtMs = Infinity;
  readonly #kubelet: Kubelet;
  readonly #host: PrivilegedHost;
  readonly #uid: string;
  readonly #folders = new Map<string, string>();
  readonly #files = new Set<string>();
  readonly #tokens = new Map<string, { readonly token: string; readonly refreshAtMs: number }>();
  #failures = 0;
  #isAcquired = false;

  constructor(kubelet: Kubelet, uid: string) {
    this.#kubelet = kubelet;
    this.#host = kubelet.host;
    this.#uid = uid;
  }

  /** Starts watching the pod's ConfigMaps and Secrets. */
  acquire(pod: Pod): void {
    if (this.#isAcquired || this.#kubelet.objects === undefined) return;
    this.#isAcquired = true;
    this.#kubelet.objects.acquire(this.#uid, pod.metadata.namespace ?? 'default', referencesOf(pod));
  }

  /** Mounts everything (again: contents may have changed). Returns how long to wait when something failed; undefined when all is well. */
  *mount(pod: Pod): Task<number | undefined> {
    this.acquire(pod);
    try {
      const { objects } = this.#kubelet;
      if (objects !== undefined && !(yield* objects.waitFor(this.#uid, 60_000)))
        throw new MountError('failed to sync configmap cache: timed out waiting for the condition');
      this.refreshAtMs = Infinity;
      for (const volume of pod.spec.volumes ?? []) {
        try {
          this.#folders.set(volume.name, yield* this.#mountOne(pod, volume));
        } catch (error) {
          if (error instanceof MountError || error instanceof ApiError || error instanceof NetworkError)
            throw new MountError(`MountVolume.SetUp failed for volume "${volume.name}" : ${error.message}`);
          throw error;
        }
      }
    } catch (error) {
      if (!(error instanceof MountError)) throw error;
      this.#kubelet.record(pod, 'Warning', 'FailedMount', error.message);
      this.#host.trace.emit<KubeletEvent>({ type: 'kubelet.mount-failed', pod: podKey(pod), uid: this.#uid, message: error.message });
      this.#failures++;
      return Math.min(500 * (1 << Math.min(this.#failures - 1, 8)), 122_000);
    }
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
    for (const path of this.#files) this.#host.disk.remove(path);
    for (const path of this.#folders.values()) if (path.includes('kubernetes.io~empty-dir')) this.#host.disk.remove(path);
    this.#files.clear();
    this.#folders.clear();
    this.inUse = [];
    this.isMounted = false;
    this.#kubelet.objects?.release(this.#uid);
    this.#isAcquired = false;
  }

  /** The container's mounts. `podIP` goes into its hosts file; `env` expands `subPathExpr`. Throws ConfigError. */
  mountsFor(pod: Pod, container: Container, podIP: string, env: ReadonlyMap<string, string>): ContainerConfig['mounts'] {
    const mounts: Mount[] = [];
    for (const mount of container.volumeMounts ?? []) {
      const folder = this.#folders.get(mount.name);
      if (folder === undefined) continue;
      const isReadOnly = mount.readOnly === true;
      const subPath =
        mount.subPathExpr === undefined || mount.subPathExpr === '' ? (mount.subPath ?? '') : expandSubPath(mount.subPathExpr, env);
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
        hostPath: subPath === '' ? folder : this.#pinSubPath(place, `${mount.name}/${container.name}/${mounts.length}`),
        readonly: isReadOnly,
        propagation: mount.mountPropagation,
      });
    }
    if (!mounts.some((mount) => mount.containerPath === '/etc/hosts'))
      mounts.push({ containerPath: '/etc/hosts', hostPath: this.#writeHosts(pod, podIP), readonly: false });
    const messagePath = container.terminationMessagePath ?? '/dev/termination-log';
    if (messagePath !== '')
      mounts.push({ containerPath: messagePath, hostPath: terminationLog(this.#uid, container.name), readonly: false });
    return mounts;
  }

  /** A subPath mount of files that the kubelet writes keeps the content that they had when the container started. Returns what to mount. */
  #pinSubPath(source: string, name: string): string {
    const { disk } = this.#host;
    const files = [...this.#files].filter((path) => path === source || path.startsWith(`${source}/`));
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
    let text: string;
    if (pod.spec.hostNetwork === true) text = hostNetworkHosts(this.#host.disk.readText('/etc/hosts') ?? '127.0.0.1\tlocalhost\n');
    else {
      text =
        '# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n' +
        'fe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n';
      const { name } = hostnameOf(pod, this.#kubelet.config.clusterDomain);
      const domain =
        pod.spec.subdomain === undefined
          ? ''
          : `\t${name}.${pod.spec.subdomain}.${pod.metadata.namespace ?? 'default'}.svc.${this.#kubelet.config.clusterDomain}`;
      if (podIP !== '') text += `${podIP}${domain}\t${name}\n`;
    }
    if ((pod.spec.hostAliases ?? []).length > 0) text += '\n# Entries added by HostAliases.\n';
    for (const alias of pod.spec.hostAliases ?? []) text += `${alias.ip}\t${(alias.hostnames ?? []).join('\t')}\n`;
    this.#write(path, text);
    return path;
  }

  #write(path: string, text: string): void {
    this.#files.add(path);
    if (this.#host.disk.read(path) !== text) this.#host.disk.write(path, text);
  }

  *#mountOne(pod: Pod, volume: Volume): Task<string> {
    const folder = (type: string): string => `${podFolder(this.#uid)}/volumes/kubernetes.io~${type}/${volume.name}`;
    if (volume.hostPath !== undefined) {
      const { path, type } = volume.hostPath;
      if (type === 'File' && this.#host.disk.read(path) === undefined)
        throw new MountError(`hostPath type check failed: ${path} is not a file`);
      // /tmp is world-writable and sticky, as on every distribution.
      if (path === '/tmp' && this.#host.disk.attributes(path).mode === undefined) this.#host.disk.setAttributes(path, { mode: 0o1777 });
      else if ((type === 'DirectoryOrCreate' || type === '' || type === undefined) && !this.#host.disk.exists(path))
        this.#host.disk.setAttributes(path, { mode: 0o755 });
      return path;
    }
    // The runtime mounts image volumes. The image is pulled before the container starts.
    if (volume.image !== undefined) return '';
    if (volume.persistentVolumeClaim !== undefined) return yield* this.#mountClaim(pod, volume.persistentVolumeClaim.claimName);
    if (volume.ephemeral !== undefined) return yield* this.#mountClaim(pod, `${pod.metadata.name}-${volume.name}`);
    if (
      volume.configMap !== undefined ||
      volume.secret !== undefined ||
      volume.downwardAPI !== undefined ||
      volume.projected !== undefined
    ) {
      let type = 'projected';
      if (volume.configMap !== undefined) type = 'configmap';
      else if (volume.secret !== undefined) type = 'secret';
      else if (volume.downwardAPI !== undefined) type = 'downward-api';
      const path = folder(type);
      const files: CollectedFiles = new Map();
      for (const source of volume.projected?.sources ?? [volume as VolumeSource]) yield* this.#collect(pod, source, files);
      const defaultMode = (volume.projected ?? volume.configMap ?? volume.secret ?? volume.downwardAPI)?.defaultMode ?? 0o644;
      for (const [name, { text, mode, uid }] of files) {
        this.#write(`${path}/${name}`, text);
        this.#mark(pod, `${path}/${name}`, mode ?? defaultMode, uid);
      }
      for (const old of this.#files) {
        if (!old.startsWith(`${path}/`) || files.has(old.slice(path.length + 1))) continue;
        this.#host.disk.remove(old);
        this.#files.delete(old);
      }
      return path;
    }
    if (volume.emptyDir !== undefined) return this.#makeEmptyFolder(pod, folder('empty-dir'), volume.emptyDir);
    throw new MountError(`no volume plugin matched name: ${Object.keys(volume).find((key) => key !== 'name') ?? ''}`);
  }

  /** Creates a world-writable folder whose files belong to the pod's fsGroup. */
  #makeEmptyFolder(pod: Pod, path: string, { medium, sizeLimit }: NonNullable<Volume['emptyDir']>): string {
    const gid = pod.spec.securityContext?.fsGroup;
    this.#host.disk.setAttributes(path, {
      mode: gid === undefined ? 0o777 : 0o2777,
      ...definedFields({ gid }),
      ...(medium === 'Memory' ? { medium: 'tmpfs' as const, sizeBytes: this.#memoryFor(pod, sizeLimit) } : {}),
    });
    return path;
  }

  /** The smallest of the node's allocatable memory, the pod's limit and the volume's sizeLimit. */
  #memoryFor(pod: Pod, sizeLimit: string | undefined): number {
    const limits = pod.spec.containers.map((container) => container.resources?.limits?.['memory']);
    const sizes = [wholeValue(this.#kubelet.allocatable()['memory'] ?? '0')];
    if (limits.every((limit) => limit !== undefined)) sizes.push(limits.reduce((sum, limit) => sum + wholeValue(limit), 0));
    if (sizeLimit !== undefined && wholeValue(sizeLimit) > 0) sizes.push(wholeValue(sizeLimit));
    return Math.min(...sizes);
  }

  /**
   * Files that the kubelet writes are root's, and readable for the pod's group where it has one (volume.SetVolumeOwnership). Such volumes
   * are tmpfs unless made of ConfigMaps.
   */
  #mark(pod: Pod, path: string, mode: number, uid: number | undefined): void {
    const gid = pod.spec.securityContext?.fsGroup;
    this.#host.disk.setAttributes(path, { ...(gid === undefined ? { mode } : { mode: mode | 0o440, gid }), ...definedFields({ uid }) });
  }

  *#collect(pod: Pod, source: VolumeSource, files: CollectedFiles): Task<void> {
    const namespace = pod.metadata.namespace ?? 'default';
    if (source.configMap !== undefined) this.#collectData('configmap', namespace, source.configMap.name ?? '', source.configMap, files);
    if (source.secret !== undefined)
      this.#collectData('secret', namespace, source.secret.secretName ?? source.secret.name ?? '', source.secret, files);
    if (source.downwardAPI !== undefined)
      for (const item of source.downwardAPI.items ?? []) files.set(item.path, { text: this.#downward(pod, item), mode: item.mode });
    if (source.serviceAccountToken !== undefined) {
      const uid = commonUser(pod);
      const isPrivate = uid !== undefined || pod.spec.securityContext?.fsGroup !== undefined;
      files.set(source.serviceAccountToken.path, {
        text: yield* this.#token(pod, source.serviceAccountToken),
        mode: isPrivate ? 0o600 : undefined,
        ...(uid === undefined ? {} : { uid }),
      });
    }
  }

  #collectData(
    kind: 'configmap' | 'secret',
    namespace: string,
    name: string,
    source: { readonly optional?: boolean; readonly items?: readonly KeyToPath[] },
    files: CollectedFiles,
  ): void {
    const data = this.#kubelet.objects?.data(kind, namespace, name);
    if (data === undefined) {
      if (source.optional === true) return;
      throw new MountError(`${kind} "${name}" not found`);
    }
    if (source.items === undefined) {
      for (const [key, text] of Object.entries(data)) files.set(key, { text, mode: undefined });
      return;
    }
    for (const item of source.items) {
      const value = data[item.key];
      if (value === undefined && source.optional !== true)
        throw new MountError(`references non-existent ${kind === 'secret' ? 'secret' : 'config'} key: ${item.key}`);
      if (value !== undefined) files.set(item.path, { text: value, mode: item.mode });
    }
  }

  #downward(pod: Pod, item: DownwardAPIVolumeFile): string {
    const node = this.#kubelet.addresses;
    if (item.fieldRef !== undefined)
      return podField(pod, item.fieldRef.fieldPath, { podIP: '', hostIP: node[0] ?? '', nodeName: this.#kubelet.config.nodeName });
    const first = pod.spec.containers[0];
    if (item.resourceFieldRef === undefined || first === undefined) return '';
    return resourceField(pod, first, item.resourceFieldRef, this.#kubelet.allocatable());
  }

  /** A token bound to this pod, asked for again when a fifth of its life is left. */
  *#token(pod: Pod, source: NonNullable<VolumeSource['serviceAccountToken']>): Task<string> {
    const { client } = this.#kubelet;
    if (client === undefined) throw new MountError('failed to fetch token: cannot use TokenManager when kubelet is in standalone mode');
    const nowMs = this.#host.clock.wallMs();
    const key = source.audience ?? '';
    const known = this.#tokens.get(key);
    if (known !== undefined && known.refreshAtMs > nowMs) {
      this.refreshAtMs = Math.min(this.refreshAtMs, known.refreshAtMs - nowMs + this.#host.clock.nowMs());
      return known.token;
    }
    const account = pod.spec.serviceAccountName ?? 'default';
    const expirationSeconds = source.expirationSeconds ?? 3600;
    const body = {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      metadata: {},
      spec: {
        audiences: source.audience === undefined ? [] : [source.audience],
        expirationSeconds,
        boundObjectRef: { kind: 'Pod', apiVersion: 'v1', name: pod.metadata.name, uid: pod.metadata.uid },
      },
    };
    let reply: TokenReply;
    try {
      reply = yield* client.subresource<TokenReply>(
        'POST',
        serviceAccountsRef,
        pod.metadata.namespace ?? 'default',
        account,
        'token',
        body,
      );
    } catch (error) {
      if (error instanceof ApiError || error instanceof NetworkError) throw new MountError(`failed to fetch token: ${error.message}`);
      throw error;
    }
    const token = reply.status?.token ?? '';
    const expiresMs = parseTime(reply.status?.expirationTimestamp) ?? nowMs + expirationSeconds * 1000;
    const refreshAtMs = nowMs + (expiresMs - nowMs) * 0.8;
    this.#tokens.set(key, { token, refreshAtMs });
    this.refreshAtMs = Math.min(this.refreshAtMs, refreshAtMs - nowMs + this.#host.clock.nowMs());
    return token;
  }

  /** A bound claim whose volume is a path of this node. */
  *#mountClaim(pod: Pod, claimName: string): Task<string> {
    const { client } = this.#kubelet;
    if (client === undefined) throw new MountError('persistent volume claims need an API server');
    const claim = yield* client.get<PersistentVolumeClaim>(claimsRef, pod.metadata.namespace ?? 'default', claimName);
    const volumeName = claim.spec?.volumeName;
    if (volumeName === undefined || claim.status?.phase !== 'Bound')
      throw new MountError(`PVC ${pod.metadata.namespace ?? 'default'}/${claimName} is not bound`);
    const volume = yield* client.get<PersistentVolume>(persistentRef, '', volumeName);
    if (volume.spec.csi !== undefined) {
      this.inUse = [...new Set([...this.inUse, uniqueVolumeName(volume.spec.csi)])];
      const folder = yield* waitForAttach(this.#kubelet, volume.spec.csi);
      if (folder === undefined) throw new MountError('timed out waiting for the volume to be attached');
      const gid = pod.spec.securityContext?.fsGroup;
      const { mode = 0o755 } = this.#host.disk.attributes(folder);
      this.#host.disk.setAttributes(folder, gid === undefined ? { mode } : { mode: mode | 0o2770, gid });
      return folder;
    }
    if (volume.spec?.hostPath !== undefined) return yield* this.#mountOne(pod, { name: volumeName, hostPath: volume.spec.hostPath });
    const path = volume.spec?.local?.path;
    if (path !== undefined && !this.#host.disk.exists(path))
      throw new MountError(`local volume "${volumeName}": path "${path}" does not exist`);
    if (path !== undefined) return path;
    throw new MountError(`no volume plugin matched name: ${Object.keys(volume.spec ?? {}).join(',')}`);
  }
}

/** The image that a volume is made of. */
export function imageOf(pod: Pod, volume: string): Volume['image'] {
  return pod.spec.volumes?.find(({ name }) => name === volume)?.image;
}

/** As kubelet's makeMounts: every variable must be known, the result relative and without `..`. */
function expandSubPath(text: string, env: ReadonlyMap<string, string>): string {
  const missing: string[] = [];
  const expanded = expand(text, (name) => {
    const value = env.get(name);
    if (value === undefined) missing.push(name);
    return value;
  });
  if (missing.length > 0)
    throw new ConfigError(`failed to prepare subPath for volumeMount: missing value for ${missing.map((name) => `"${name}"`).join(', ')}`);
  if (expanded.startsWith('/')) throw new ConfigError(`error SubPath \`${expanded}\` must not be an absolute path`);
  if (expanded.split('/').includes('..')) throw new ConfigError(`unable to provision SubPath \`${expanded}\`: must not contain '..'`);
  return expanded;
}

export const terminationLog = (uid: string, container: string): string => `${podFolder(uid)}/containers/${container}/termination-log`;

export function hostnameOf(pod: Pod, clusterDomain: string): { readonly name: string; readonly fqdn: string } {
  const name = (pod.spec.hostname ?? pod.metadata.name).slice(0, 63).replace(/[-.]+$/, '');
  const fqdn =
    pod.spec.subdomain === undefined ? name : `${name}.${pod.spec.subdomain}.${pod.metadata.namespace ?? 'default'}.svc.${clusterDomain}`;
  return { name, fqdn };
}

/** A node's hosts file lists every machine, so all pods share one copy. */
const hostNetworkHosts = memoize((hosts: string) => `# Kubernetes-managed hosts file (host network).\n${hosts}`, 8);
