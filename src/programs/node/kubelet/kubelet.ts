// Connects the kubelet's parts, and passes the pods from both sources to their workers.
import { findCondition } from '#api/meta/conditions.ts';
import type { Service, Node, PersistentVolumeClaim, Pod } from '#api/generated/core-v1.ts';
import { refs } from '#client/resources.ts';
import { watchUsage } from './node/usage.ts';
import type { PrivilegedHost } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { formatTime } from '#lib/time.ts';
import type { ContainerEvent } from '#wire/node/cri.ts';
import type { ClosableApiClient } from '#client/rest-client.ts';
import { createEventRecorder, type EventRecorder } from '#client/event-recorder.ts';
import { type RunningInformer, startInformer } from '#client/informer.ts';
import { KubeletFiles } from './volumes/computed-files.ts';
import type { KubeletConfig } from './config.ts';
import { CsiNode } from './volumes/csi-node.ts';
import type { KubeletEvent } from './events.ts';
import { Images } from './containers/images.ts';
import { MirrorPods } from './pods/mirror-pods.ts';
import { NodeHeartbeat } from './node/node-heartbeat.ts';
import { computeCapacity, runtimeDown } from './node/node-status.ts';
import { extendedResources } from '#api/core/extended-resources.ts';
import { ObjectCache } from './volumes/object-cache.ts';
import { PodWorker } from './pods/pod-worker.ts';
import { RuntimeClient } from './containers/runtime-client.ts';
import type { Counter } from '#wire/metrics.ts';
import { awaitShutdown } from './node/shutdown.ts';
import { StatusManager } from './status/status-manager.ts';
import { isMirrorPod, podKey, uidOf } from './types.ts';
import { EvictionManager } from './node/eviction.ts';
import { concernsDevices, deviceCheckpoint, DeviceClaims } from './devices/device-claims.ts';
import type { KubeletContext } from './context.ts';
import { shareServices } from './services-file.ts';

export class Kubelet implements KubeletContext {
  readonly host: PrivilegedHost;
  readonly config: KubeletConfig;
  readonly client: ClosableApiClient | undefined;
  /** The API client's request counts. */
  readonly requests: Counter;
  readonly runtime: RuntimeClient;
  readonly images: Images;
  readonly statuses: StatusManager;
  readonly objects: ObjectCache | undefined;
  readonly mirrors: MirrorPods;
  readonly eviction = new EvictionManager(this);
  readonly workers = new Map<string, PodWorker>();
  readonly startedMs: number;
  readonly machineId: string;
  readonly bootId: string;
  /** Absent until the node has a DRA driver or a pod with claims. */
  devices: DeviceClaims | undefined;
  /** The node's CSINode. Upstream creates one on every node, but here only cloud nodes have one. */
  csiNode: CsiNode | undefined;
  isShuttingDown = false;
  readonly #recorder: EventRecorder | undefined;
  #nodes: RunningInformer<Node> | undefined;
  #services: RunningInformer<Service> | undefined;
  #pods: RunningInformer<Pod> | undefined;

  constructor(
    host: PrivilegedHost,
    config: KubeletConfig,
    client: ClosableApiClient | undefined,
    requests: Counter,
  ) {
    this.host = host;
    this.config = config;
    this.client = client;
    this.requests = requests;
    this.startedMs = host.clock.nowMs();
    this.runtime = new RuntimeClient(host, config.criSocket);
    this.images = new Images(this);
    this.statuses = new StatusManager(host, client);
    this.objects =
      client === undefined
        ? undefined
        : new ObjectCache(host, client, (uids) => this.#wakeLater(uids));
    this.mirrors = new MirrorPods(this);
    this.#recorder =
      client === undefined
        ? undefined
        : createEventRecorder(host, client, { component: 'kubelet', instance: config.nodeName });
    this.machineId = readMachineId(host);
    this.bootId = readBootId(host);
  }

  start(): void {
    const { tasks } = this.host;
    this.host.os.provideFiles(new KubeletFiles(this));
    this.runtime.onChange((uid, event) => this.#onRuntimeChange(uid, event));
    tasks.spawn('pleg', this.runtime.run());

    const heartbeat = new NodeHeartbeat(this);
    heartbeat.start();
    if (this.config.shutdownGroups.length > 0)
      tasks.spawn('shutdown', awaitShutdown(this, heartbeat));
    tasks.spawn('status manager', this.statuses.run());
    if (this.client === undefined) return;
    if (this.host.disk.read(deviceCheckpoint) !== undefined)
      this.devices ??= new DeviceClaims(this);
    if (this.config.hasCloudProvider) this.csiNode = new CsiNode(this);

    const { nodeName } = this.config;
    this.#nodes = startInformer(this.host, this.client, refs.nodes, {
      fieldSelector: `metadata.name=${nodeName}`,
    });
    this.#nodes.onChange(({ object }) => this.#onNode(object));
    this.#services = startInformer(this.host, this.client, refs.services);
    shareServices(this.host, this.#services);
    this.#pods = startInformer(this.host, this.client, refs.pods, {
      fieldSelector: `spec.nodeName=${nodeName}`,
    });
    this.#pods.onChange(({ type, object }) => this.#onApiPod(type, object));
    tasks.spawn('usage', watchUsage(this));
    tasks.spawn('clean up', this.#cleanUpOrphans());
  }

  // ---------------------------------------------------------------- the node

  get addresses(): readonly string[] {
    return this.config.nodeIPs;
  }

  node(): Node | undefined {
    return this.#nodes?.get(this.config.nodeName);
  }

  allocatable(): Readonly<Record<string, string>> {
    return {
      ...computeCapacity({
        config: this.config,
        cores: this.host.os.cores,
        memoryBytes: this.host.os.memoryBytes,
      }).allocatable,
      ...extendedResources(this.node()?.status?.capacity),
    };
  }

  services(): readonly Service[] {
    return this.#services?.list() ?? noServices;
  }

  get areServicesKnown(): boolean {
    return this.#services === undefined || this.#services.synced;
  }

  #podCidr = '';
  #hasNode = false;
  #onNode(node: Node): void {
    // A mirror pod needs its Node as owner, so mirror pods can be created from now on.
    if (!this.#hasNode) this.wakeAll();
    this.#hasNode = true;

    const podCidr = node.spec.podCIDR ?? '';
    if (podCidr !== '' && podCidr !== this.#podCidr) {
      this.#podCidr = podCidr;
      this.host.tasks.spawn('pod cidr', this.runtime.updatePodCidr(podCidr));
    }
  }

  timeText(): string {
    return formatTime(this.host.clock.wallMs());
  }

  // ---------------------------------------------------------------- events

  record(
    subject: Pod | PersistentVolumeClaim,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
    container?: string,
  ): void {
    if (this.#recorder === undefined) return;

    const { spec } = subject as Pod;
    const list = (['initContainers', 'ephemeralContainers'] as const).find((each) =>
      spec[each]?.some(({ name }) => name === container),
    );
    const fieldPath =
      container === undefined ? undefined : `spec.${list ?? 'containers'}{${container}}`;
    this.#recorder.event(
      subject,
      type,
      reason,
      message,
      fieldPath === undefined ? {} : { fieldPath },
    );
  }

  recordNode(type: 'Normal' | 'Warning', reason: string, message: string): void {
    const { nodeName } = this.config;
    // The kubelet refers to its node by name where other components use the uid.
    this.#recorder?.event(
      { apiVersion: 'v1', kind: 'Node', metadata: { name: nodeName, uid: nodeName } },
      type,
      reason,
      message,
    );
  }

  // ---------------------------------------------------------------- pods

  pullSecrets(pod: Pod): readonly Readonly<Record<string, string>>[] {
    const namespace = pod.metadata.namespace ?? 'default';
    const secrets = (pod.spec.imagePullSecrets ?? []).map((each) =>
      this.objects?.data('secret', namespace, each.name ?? ''),
    );

    return secrets.filter((secret) => secret !== undefined);
  }

  activePods(except: string): readonly Pod[] {
    const pods: Pod[] = [];
    for (const [uid, worker] of this.workers)
      if (uid !== except && worker.isActive) pods.push(worker.pod);
    return pods;
  }

  findPod(namespace: string, name: string): PodWorker | undefined {
    for (const worker of this.workers.values())
      if (
        worker.pod.metadata.name === name &&
        (worker.pod.metadata.namespace ?? 'default') === namespace
      )
        return worker;
    return undefined;
  }

  /** The changes to pods that came while the runtime was down, oldest first. */
  readonly #skipped: [type: 'add' | 'update' | 'delete', pod: Pod][] = [];

  /** A kubelet that has just started goes by what its Node last reported. */
  get #isRuntimeDown(): boolean {
    const { isSilent, isReady } = this.runtime;
    const { message = '' } = findCondition(this.node()?.status?.conditions, 'Ready') ?? {};
    return isSilent || (!isReady && message.includes(runtimeDown));
  }

  /** Handles the changes that have waited for the runtime, if it's back. */
  resumeSync(): void {
    if (this.#isRuntimeDown) return;
    for (const [type, pod] of this.#skipped.splice(0)) this.#onApiPod(type, pod);
  }

  /** syncLoop skips its work while the runtime is down, so a pod that was marked not Ready stays so. */
  #onApiPod(type: 'add' | 'update' | 'delete', pod: Pod): void {
    if (this.#skipped.length > 0 || this.#isRuntimeDown) {
      this.#skipped.push([type, pod]);
      return;
    }

    if (isMirrorPod(pod)) {
      this.mirrors.onApi(type, pod);
      return;
    }

    this.setPod(pod, 'api', type);
    if (type === 'update') this.statuses.observe(uidOf(pod), pod.status);
  }

  /** A pod appeared, changed or disappeared, in the API or in the manifests folder. */
  setPod(pod: Pod, source: 'api' | 'file', change: 'add' | 'update' | 'delete'): void {
    const uid = uidOf(pod);
    const worker = this.workers.get(uid);
    if (worker === undefined && change === 'delete') return;
    if (
      worker === undefined ||
      change === 'delete' ||
      pod.metadata.deletionTimestamp !== worker.pod.metadata.deletionTimestamp
    ) {
      const changeIfPresent = pod.metadata.deletionTimestamp === undefined ? change : 'delete';
      this.host.trace.emit<KubeletEvent>({
        type: 'kubelet.pod-seen',
        pod: podKey(pod),
        uid,
        source,
        change: change === 'delete' ? 'remove' : changeIfPresent,
      });
    }

    if (worker !== undefined) {
      worker.update(pod, change === 'delete');
      return;
    }

    if (concernsDevices(pod)) this.devices ??= new DeviceClaims(this);

    const made = new PodWorker(this, pod, source);
    this.workers.set(uid, made);
    made.start();
  }

  forgetWorker(uid: string): void {
    this.workers.delete(uid);
    this.statuses.forget(uid);
    this.images.forgetPod(uid);
  }

  wakeAll(): void {
    for (const worker of this.workers.values()) worker.wake();
  }

  #onRuntimeChange(uid: string, event: ContainerEvent | undefined): void {
    this.workers.get(uid)?.onRuntimeChange(event);
  }

  /**
   * Changes to ConfigMaps and Secrets reach their volumes on the pod's next sync: within a minute,
   * but never immediately.
   */
  #wakeLater(uids: readonly string[]): void {
    for (const uid of uids) {
      const worker = this.workers.get(uid);
      if (worker !== undefined)
        worker.remountLater(5000 + this.host.randomFor(`remount ${uid}`).below(55_000));
    }
  }

  /**
   * HandlePodCleanups: once all pod sources have synced, removes runtime pods that none of them
   * lists.
   */
  *#cleanUpOrphans(): Task<void> {
    const pods = this.#pods;
    if (pods === undefined) return;
    yield* pods.waitForSync();
    while (!this.runtime.isListed) yield* this.host.clock.sleep(500);
    yield* this.host.clock.sleep(2000);
    for (const uid of this.runtime.podUids())
      if (!this.workers.has(uid)) yield* this.runtime.removePod(uid);
    this.devices?.releaseOrphans();
  }
}

const noServices: readonly Service[] = [];

/** The machine id, which persists on disk. */
function readMachineId(host: PrivilegedHost): string {
  const path = '/etc/machine-id';
  const known = host.disk.readText(path);
  if (known !== undefined) return known.trim();

  const made = host.random.hex(32);
  host.disk.write(path, `${made}\n`);
  host.tasks.spawn('machine id', host.disk.sync(path));
  return made;
}

interface BootMark {
  readonly bootId: string;
  readonly bootNumber: number;
}

/** The boot id. The first kubelet after each power-on generates it. */
function readBootId({ disk, os, random }: PrivilegedHost): string {
  const path = '/run/kubelet/boot';
  const mark = disk.read(path) as BootMark | undefined;
  const { bootNumber } = os;
  const bootId =
    mark?.bootNumber === bootNumber
      ? mark.bootId
      : `${random.hex(8)}-${random.hex(4)}-${random.hex(4)}-${random.hex(4)}-${random.hex(12)}`;
  disk.write(path, { bootId, bootNumber } satisfies BootMark);
  return bootId;
}
