// The cluster as currently drawn. Only `applyFrame` and `restart` change its records. Tables and
// per-machine lists are replaced only when they change, so a component that selects one machine's
// pods re-renders only when those pods change. Tables with an entry per pod are too large to copy
// on every frame and are mutated in place, so select a record from them, never the table itself
// (decision 21).
import type {
  ConnectionRecord,
  FaultRecord,
  FolderRecord,
  MachineRecord,
  NodeRecord,
  ObjectRecord,
  PodRecord,
  ProcessRecord,
  RequestsRecord,
  SceneDiff,
  SceneRecord,
  TrafficRecord,
  WaitRecord,
  WireRecord,
} from '#scene/record/records.ts';
import { containerOfProcess } from '#scene/record/well-known.ts';
import { podElementId, type ElementId } from '#scene/tell/story/story.ts';
import { Store } from '../base/store.ts';
import { HiddenNamespace } from './hidden-namespace.ts';
import { isSystem } from './system-pods.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import { rankRecords } from '#scene/model/subject.ts';
import { factsOfRecords } from '#scene/model/facts/facts.ts';

export interface SceneState {
  readonly machines: ReadonlyMap<string, MachineRecord>;
  /** Mutated in place. */
  readonly processes: ReadonlyMap<string, ProcessRecord>;
  readonly processesByMachine: ReadonlyMap<string, readonly ProcessRecord[]>;
  readonly nodes: ReadonlyMap<string, NodeRecord>;
  /** Mutated in place. */
  readonly pods: ReadonlyMap<string, PodRecord>;
  /** Keyed by the name that stories use. Mutated in place. */
  readonly podsByElementId: ReadonlyMap<ElementId, PodRecord>;
  /**
   * Keyed by node name; '' holds unscheduled pods. Pods that are drawn as components are
   * excluded.
   */
  readonly podsByNode: ReadonlyMap<string, readonly PodRecord[]>;
  readonly objects: ReadonlyMap<string, ObjectRecord>;
  readonly wires: ReadonlyMap<string, WireRecord>;
  readonly connections: ReadonlyMap<string, ConnectionRecord>;
  readonly faults: ReadonlyMap<string, FaultRecord>;
  readonly traffic: ReadonlyMap<string, TrafficRecord>;
  readonly waits: ReadonlyMap<string, WaitRecord>;
  readonly folders: ReadonlyMap<string, FolderRecord>;
  readonly requests: ReadonlyMap<string, RequestsRecord>;
  /** Incremented on each restart. Anything derived from an earlier epoch is stale. */
  readonly epoch: number;
}

/** The name that stories use to refer to a pod. */
export const elementIdOfPod = (pod: PodRecord): ElementId =>
  podElementId(`${pod.namespace}/${pod.name}`);

const emptyScene = (epoch: number): SceneState => ({
  epoch,
  machines: new Map(),
  processes: new Map(),
  processesByMachine: new Map(),
  nodes: new Map(),
  pods: new Map(),
  podsByNode: new Map(),
  podsByElementId: new Map(),
  objects: new Map(),
  wires: new Map(),
  connections: new Map(),
  faults: new Map(),
  traffic: new Map(),
  waits: new Map(),
  folders: new Map(),
  requests: new Map(),
});

/** Whether the map draws the pod as a component of its machine, like etcd or kube-proxy. */
export const isComponentPod = ({ namespace, isStatic, labels }: PodRecord): boolean =>
  namespace === 'kube-system' && (isStatic || labels['k8s-app'] === 'kube-proxy');

const tableNames = {
  machine: 'machines',
  process: 'processes',
  node: 'nodes',
  pod: 'pods',
  object: 'objects',
  wire: 'wires',
  connection: 'connections',
  fault: 'faults',
  traffic: 'traffic',
  wait: 'waits',
  folder: 'folders',
  requests: 'requests',
} as const;
const keyOf = (record: SceneRecord) =>
  record.table === 'machine' || record.table === 'node' ? record.name : record.id;

/** Looks up the record of any selectable element by id. */
export function recordOf({ machines, processes, pods, wires, objects }: SceneState, id: string) {
  return (
    machines.get(id.replace(/^machine:/, '')) ??
    processes.get(id) ??
    pods.get(id) ??
    wires.get(id) ??
    objects.get(id)
  );
}

/** What the user cares about in the drawn scene. It's a new object for each frame, so select from it. */
export const rankScene = memoizeByIdentity(({ objects, pods, traffic }: SceneState) =>
  rankRecords([...objects.values(), ...pods.values(), ...traffic.values()]),
);

/**
 * The facts about the drawn machines and the control plane. They're read in every frame, so they
 * leave out the pods and the workers' processes, of which there may be thousands.
 */
export const machineFacts = memoizeByIdentity(
  ({ machines, nodes, faults, processesByMachine }: SceneState) => {
    const all = [...machines.values()];
    const processes = all.flatMap(({ name, role }) =>
      role === 'worker' ? [] : (processesByMachine.get(name) ?? []),
    );

    return factsOfRecords([...all, ...nodes.values(), ...processes, ...faults.values()]);
  },
);

/** Whether the id is that of a dot, or of a pod or an object that doesn't exist now. */
export const isGone = (scene: SceneState, id = ''): boolean =>
  /^(pod|object|message|call):/.test(id) && recordOf(scene, id) === undefined;

/** The main process of one of a pod's containers. */
export function containerProcess(
  state: SceneState,
  pod: PodRecord,
  container: string,
): ProcessRecord | undefined {
  return state.processesByMachine
    .get(pod.node)
    ?.find((process) => process.pod === pod.id && containerOfProcess(process.name) === container);
}

/** Whether a stand-in runs in place of one of the pod's images. */
export function hasStandIn(state: SceneState, pod: PodRecord): boolean {
  return (
    state.processesByMachine
      .get(pod.node)
      ?.some((each) => each.pod === pod.id && each.program === 'stand-in') === true
  );
}

export const workloadKinds = new Set([
  'Deployment',
  'ReplicaSet',
  'ReplicationController',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
]);

/** The number of `owner-n` colors in design/tokens.css. */
const ownerColors = 7;

function index<T>(
  groups: Map<string, Map<string, T>>,
  group: string,
  id: string,
  value: T | undefined,
): void {
  let members = groups.get(group);
  if (value === undefined) {
    members?.delete(id);
    return;
  }

  if (members === undefined) groups.set(group, (members = new Map()));
  members.set(id, value);
}

/** `page.scene`. Components read it with `useScene`. */
export class SceneStore extends Store<SceneState> {
  private readonly byNode = new Map<string, Map<string, PodRecord>>();
  private readonly byMachine = new Map<string, Map<string, ProcessRecord>>();
  private readonly colors = new Map<string, number>();
  private readonly versions: string[] = [];
  /** What an embed's author has left out of the pictures. */
  readonly hidden: HiddenNamespace | undefined;

  constructor(hiddenNamespace?: string) {
    super(emptyScene(0));
    this.hidden = hiddenNamespace === undefined ? undefined : new HiddenNamespace(hiddenNamespace);
  }

  /** One batch of changes, written together. */
  private write(state: SceneState, diffs: readonly SceneDiff[]): SceneState {
    const next: { -readonly [K in keyof SceneState]: SceneState[K] } = { ...state };
    const touchedNodes = new Set<string>();
    const touchedMachines = new Set<string>();

    const podsByElementId = state.podsByElementId as Map<ElementId, PodRecord>;

    /** Copies a small table on its first change in this batch. */
    const tableOf = (record: SceneRecord): Map<string, SceneRecord> => {
      const name = tableNames[record.table];
      const isLarge = name === 'pods' || name === 'processes';
      if (!isLarge && next[name] === state[name])
        Object.assign(next, { [name]: new Map<string, SceneRecord>(state[name]) });
      return next[name] as Map<string, SceneRecord>;
    };

    const unplace = (pod: PodRecord): void => {
      index(this.byNode, pod.node, pod.id, undefined);
      touchedNodes.add(pod.node);
    };

    const put = (record: SceneRecord): void => {
      if (record.table === 'process') {
        index(this.byMachine, record.machine, record.id, record);
        touchedMachines.add(record.machine);
      }

      if (record.table === 'pod' && !isComponentPod(record)) {
        const before = next.pods.get(record.id);
        if (before !== undefined && before.node !== record.node) unplace(before);
        index(this.byNode, record.node, record.id, record);
        touchedNodes.add(record.node);
      }

      if (record.table === 'pod') podsByElementId.set(elementIdOfPod(record), record);
      tableOf(record).set(keyOf(record), record);
    };

    const drop = (record: SceneRecord): void => {
      if (record.table === 'process') {
        index(this.byMachine, record.machine, record.id, undefined);
        touchedMachines.add(record.machine);
      }

      if (record.table === 'pod' && this.byNode.get(record.node)?.has(record.id) === true)
        unplace(record);
      if (record.table === 'pod') podsByElementId.delete(elementIdOfPod(record));
      tableOf(record).delete(keyOf(record));
    };

    // A process may be drawn before its pod is known, so a hidden record is dropped.
    const update = (record: SceneRecord) => (this.hidden?.has(record) ? drop : put)(record);

    for (const diff of diffs) {
      this.hidden?.notePods(diff.added);
      for (const record of diff.removed) drop(record);
      for (const record of diff.added) update(record);
      for (const after of diff.updated) update(after);
    }

    if (touchedMachines.size > 0) {
      const groups = new Map(state.processesByMachine);
      for (const machine of touchedMachines)
        groups.set(machine, [...(this.byMachine.get(machine)?.values() ?? [])]);
      next.processesByMachine = groups;
    }

    if (touchedNodes.size > 0) {
      const groups = new Map(state.podsByNode);
      for (const node of touchedNodes)
        groups.set(node, [...(this.byNode.get(node)?.values() ?? [])]);
      next.podsByNode = groups;
    }

    return next;
  }

  /** Applies the diffs from frames. */
  applyFrame(diffs: readonly SceneDiff[]): void {
    if (diffs.every((diff) => diff.added.length + diff.updated.length + diff.removed.length === 0))
      return;
    this.setState((state) => this.write(state, diffs), true);
  }

  /** Replaces all records for a new run. */
  restart(records: readonly SceneRecord[]): void {
    this.byNode.clear();
    this.byMachine.clear();
    this.assignColors(records);

    const epoch = this.state.epoch + 1;
    this.setState(
      this.write(emptyScene(epoch), [{ added: records, updated: [], removed: [] }]),
      true,
    );
  }

  /** All current records, as a flat list. */
  *records(): Iterable<SceneRecord> {
    for (const name of Object.values(tableNames)) yield* this.state[name].values();
  }

  /** Sets the numbers of the workloads' colors, by `namespace/name`, until the next restart. */
  setColors(colors: Readonly<Record<string, number>>): void {
    for (const [key, number] of Object.entries(colors)) this.colors.set(key, number);
  }

  /**
   * The name of a color in design/tokens.css. Workloads are assigned colors in order of appearance,
   * and keep them in both pictures.
   */
  workloadColor(namespace: string, name: string): string {
    const key = `${namespace}/${name}`;
    const number = this.colors.get(key) ?? Math.max(-1, ...this.colors.values()) + 1;
    this.colors.set(key, number);
    return `owner-${number % ownerColors}`;
  }

  /** Likewise for the Versions layer, where each version of anything takes the next color. */
  versionColor(version: string): string {
    if (!this.versions.includes(version)) this.versions.push(version);
    return `owner-${this.versions.indexOf(version) % ownerColors}`;
  }

  /**
   * Undo and a reload bring all workloads at once. Those that were here before keep their colors,
   * and the others get theirs by age, whichever is drawn first.
   */
  private assignColors(records: readonly SceneRecord[]): void {
    const workloads = records
      .filter((record) => record.table === 'object')
      .filter((each) => workloadKinds.has(each.kind) && each.owner === null && !isSystem(each))
      .sort((a, b) => a.createdMs - b.createdMs);

    const kept = workloads
      .filter(({ id, uid }) => this.state.objects.get(id)?.uid === uid)
      .map(({ namespace, name }) => `${namespace}/${name}`);
    for (const key of this.colors.keys()) if (!kept.includes(key)) this.colors.delete(key);

    for (const { namespace, name } of workloads) this.workloadColor(namespace, name);
  }
}
