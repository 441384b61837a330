// The scheduler's view of the cluster: nodes, their pods, and assumed pods whose binding is not
// confirmed yet.
import type { Node, Pod } from '#api/generated/core-v1.ts';
import { append } from '#lib/collections.ts';
import { NodeInfo } from './node-info.ts';
import { podInfo, type PodInfo } from './pod-info.ts';

interface ImageState {
  /** The size that the first node reported: all nodes are assumed to have the same size. */
  readonly sizeBytes: number;
  readonly nodes: Set<string>;
}

export interface RequestedOnNode {
  readonly node: string;
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  readonly pods: number;
}

export class SchedulerCache {
  private readonly byName = new Map<string, NodeInfo>();
  private readonly zones = new Map<string, string[]>();
  private order: NodeInfo[] = [];
  private orderStale = false;
  private readonly placed = new Map<string, { info: PodInfo; node: string; assumed: boolean }>();
  /** Pods assigned to a node that isn't in the cache (yet). */
  private readonly podsOfUnknownNodes = new Map<string, Map<string, PodInfo>>();
  readonly images = new Map<string, ImageState>();
  /** The number of pods with required anti-affinity. Plugins skip their work while it is zero. */
  antiAffinityPods = 0;
  /** The node of each pod with any affinity, by uid. */
  private readonly affinityPods = new Map<string, string>();

  /** All nodes, interleaved by zone, so that a prefix of the list is spread over zones. */
  nodes(): readonly NodeInfo[] {
    if (this.orderStale) {
      this.order = [];

      const queues = [...this.zones.values()];
      for (let index = 0; this.order.length < this.byName.size; index++) {
        for (const queue of queues) {
          const name = queue[index];
          const info = name === undefined ? undefined : this.byName.get(name);
          if (info !== undefined) this.order.push(info);
        }
      }

      this.orderStale = false;
    }

    return this.order;
  }

  /** The nodes that have a pod with any affinity. */
  nodesWithAffinity(): readonly NodeInfo[] {
    return [...new Set(this.affinityPods.values())].flatMap((name) => this.byName.get(name) ?? []);
  }

  node(name: string): NodeInfo | undefined {
    return this.byName.get(name);
  }

  /** The pods' requests on each node, for the `requested` view. */
  requested(): readonly RequestedOnNode[] {
    return [...this.byName.values()].map(({ name, requested, pods }) => ({
      node: name,
      cpuMilli: requested.milliCpu,
      memoryBytes: requested.memory,
      pods: pods.size,
    }));
  }

  get size(): number {
    return this.byName.size;
  }

  get podCounts(): { readonly pods: number; readonly assumed_pods: number } {
    return {
      pods: this.placed.size,
      assumed_pods: [...this.placed.values()].filter(({ assumed }) => assumed).length,
    };
  }

  setNode(node: Node): void {
    const name = node.metadata.name;
    let info = this.byName.get(name);
    if (info === undefined) {
      info = new NodeInfo(node);
      this.byName.set(name, info);
      this.enterZone(zoneOf(node), name);
      for (const pod of this.podsOfUnknownNodes.get(name)?.values() ?? []) info.addPod(pod);
      this.podsOfUnknownNodes.delete(name);
    } else {
      const before = zoneOf(info.node);
      const after = zoneOf(node);
      this.forgetImages(info);
      info.setNode(node);
      if (before !== after) {
        this.leaveZone(before, name);
        this.enterZone(after, name);
      }
    }

    for (const { name: image, sizeBytes } of info.images) {
      const state = this.images.get(image);
      if (state === undefined) this.images.set(image, { sizeBytes, nodes: new Set([name]) });
      else state.nodes.add(name);
    }
  }

  removeNode(name: string): void {
    const info = this.byName.get(name);
    if (info === undefined) return;
    this.forgetImages(info);
    this.leaveZone(zoneOf(info.node), name);
    this.byName.delete(name);
    this.orderStale = true;
    for (const pod of info.pods.values()) this.keepForUnknownNode(name, pod);
  }

  /** Counts the pod on the node immediately, before the binding reaches the API server. */
  assume(info: PodInfo, node: string): void {
    this.place(info, node, true);
  }

  /** Binding failed. */
  forget(uid: string): void {
    if (this.placed.get(uid)?.assumed === true) this.remove(uid);
  }

  isAssumed(uid: string): boolean {
    return this.placed.get(uid)?.assumed === true;
  }

  /** Records a new or changed pod that has a node name. */
  setPod(pod: Pod): void {
    const node = pod.spec.nodeName ?? '';
    const uid = pod.metadata.uid ?? '';
    const before = this.placed.get(uid);
    if (before !== undefined) {
      // Most updates change only the status, which affects nothing that a plugin counts.
      if (before.node === node && sameForPlugins(before.info.pod, pod)) {
        before.assumed = false;
        return;
      }

      this.remove(uid);
    }

    this.place(podInfo(pod), node, false);
  }

  removePod(uid: string): void {
    this.remove(uid);
  }

  has(uid: string): boolean {
    return this.placed.has(uid);
  }

  private place(info: PodInfo, node: string, assumed: boolean): void {
    this.placed.set(info.uid, { info, node, assumed });
    if (info.hasAffinity) this.affinityPods.set(info.uid, node);
    this.antiAffinityPods += info.requiredAntiAffinity.length > 0 ? 1 : 0;

    const target = this.byName.get(node);
    if (target !== undefined) target.addPod(info);
    else this.keepForUnknownNode(node, info);
  }

  private remove(uid: string): void {
    const entry = this.placed.get(uid);
    if (entry === undefined) return;
    this.placed.delete(uid);
    this.affinityPods.delete(uid);
    this.antiAffinityPods -= entry.info.requiredAntiAffinity.length > 0 ? 1 : 0;
    this.byName.get(entry.node)?.removePod(uid);
    this.podsOfUnknownNodes.get(entry.node)?.delete(uid);
  }

  private keepForUnknownNode(node: string, info: PodInfo): void {
    let waiting = this.podsOfUnknownNodes.get(node);
    if (waiting === undefined) this.podsOfUnknownNodes.set(node, (waiting = new Map()));
    waiting.set(info.uid, info);
  }

  private forgetImages(info: NodeInfo): void {
    for (const { name } of info.images) {
      const state = this.images.get(name);
      state?.nodes.delete(info.name);
      if (state?.nodes.size === 0) this.images.delete(name);
    }
  }

  private enterZone(zone: string, name: string): void {
    append(this.zones, zone, name);
    this.orderStale = true;
  }

  private leaveZone(zone: string, name: string): void {
    const names = (this.zones.get(zone) ?? []).filter((other) => other !== name);
    if (names.length === 0) this.zones.delete(zone);
    else this.zones.set(zone, names);
    this.orderStale = true;
  }
}

function sameForPlugins(before: Pod, after: Pod): boolean {
  const sameSpec =
    before.spec === after.spec ||
    (before.metadata.generation !== undefined &&
      before.metadata.generation === after.metadata.generation);

  return (
    sameSpec &&
    before.metadata.deletionTimestamp === after.metadata.deletionTimestamp &&
    sameLabels(before.metadata.labels ?? {}, after.metadata.labels ?? {})
  );
}

export function sameLabels(
  before: Readonly<Record<string, string>>,
  after: Readonly<Record<string, string>>,
): boolean {
  if (before === after) return true;

  const names = Object.keys(before);
  return (
    names.length === Object.keys(after).length &&
    names.every((name) => before[name] === after[name])
  );
}

function zoneOf(node: Node): string {
  const labels = node.metadata.labels ?? {};
  return `${labels['topology.kubernetes.io/region'] ?? ''}:${labels['topology.kubernetes.io/zone'] ?? ''}`;
}
