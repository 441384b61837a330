// The cluster as it is drawn now. `applyFrame` and `restart` are the only writers; everything else
// reads. Tables are replaced only when they changed, and the lists per machine only for machines
// that changed, so that a component that selects one machine's pods renders again only when those
// pods did. The tables with an entry for each pod are too large to copy in every frame and change
// in place: select a record from them, never the table (decision 310).
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import type {
  FaultRecord,
  MachineRecord,
  NodeRecord,
  ObjectRecord,
  PodRecord,
  ProcessRecord,
  SceneDiff,
  SceneRecord,
  TrafficRecord,
  WireRecord,
} from '#scene/records.ts';
import { podThing, type Thing } from '#scene/story/story.ts';
import { phoneWidth } from '../design/size.ts';
import { createPodSlots, type Ghost } from './pod-slots.ts';
import { isSystem } from './system-pods.ts';

/** `slot`: its place among the pods of its node. */
export type PlacedPod = PodRecord & { readonly slot: number };

export interface SceneState {
  readonly machines: ReadonlyMap<string, MachineRecord>;
  /** Changes in place. */
  readonly processes: ReadonlyMap<string, ProcessRecord>;
  readonly processesByMachine: ReadonlyMap<string, readonly ProcessRecord[]>;
  readonly nodes: ReadonlyMap<string, NodeRecord>;
  /** Changes in place. */
  readonly pods: ReadonlyMap<string, PodRecord>;
  /** By the name that stories use. Changes in place. */
  readonly podsByThing: ReadonlyMap<Thing, PodRecord>;
  /**
   * By node name; '' holds those that have none yet. Pods that are drawn as a process chip are left
   * out.
   */
  readonly podsByNode: ReadonlyMap<string, readonly PlacedPod[]>;
  /**
   * By node name: the ready system pods that a phone only counts, because a cloud has so many. They
   * are not in `podsByNode`.
   */
  readonly foldedByNode: ReadonlyMap<string, readonly PodRecord[]>;
  readonly ghosts: ReadonlyMap<string, readonly Ghost[]>;
  readonly objects: ReadonlyMap<string, ObjectRecord>;
  readonly wires: ReadonlyMap<string, WireRecord>;
  readonly faults: ReadonlyMap<string, FaultRecord>;
  readonly traffic: ReadonlyMap<string, TrafficRecord>;
  /** Counts restarts: everything known before is void. */
  readonly epoch: number;
}

export const thingOfPod = (pod: PodRecord): Thing => podThing(`${pod.namespace}/${pod.name}`);

const emptyScene = (epoch: number): SceneState => ({
  epoch,
  machines: new Map(),
  processes: new Map(),
  processesByMachine: new Map(),
  nodes: new Map(),
  pods: new Map(),
  podsByNode: new Map(),
  foldedByNode: new Map(),
  podsByThing: new Map(),
  ghosts: new Map(),
  objects: new Map(),
  wires: new Map(),
  faults: new Map(),
  traffic: new Map(),
});

/**
 * Pods that a master or worker runs as one of its own processes: drawn as that process, not as a
 * pod mark.
 */
export function isChipPod(pod: PodRecord): boolean {
  if (pod.namespace !== 'kube-system') return false;
  if (pod.isStatic) return true;
  const app = pod.labels['k8s-app'];
  return app === 'kube-proxy' || app === 'calico-node';
}

const tableNames = {
  machine: 'machines',
  process: 'processes',
  node: 'nodes',
  pod: 'pods',
  object: 'objects',
  wire: 'wires',
  fault: 'faults',
  traffic: 'traffic',
} as const;
const keyOf = (record: SceneRecord) =>
  record.table === 'machine' || record.table === 'node' ? record.name : record.id;

/** The record of anything that can be selected, by its id. */
export function recordOf({ machines, processes, pods, wires, objects }: SceneState, id: string) {
  return (
    machines.get(id.replace(/^machine:/, '')) ??
    processes.get(id) ??
    pods.get(id) ??
    wires.get(id) ??
    objects.get(id)
  );
}

/** The main process of one container of a pod. */
export function containerProcess(
  state: SceneState,
  pod: PodRecord,
  container: string,
): ProcessRecord | undefined {
  return state.processesByMachine
    .get(pod.node)
    ?.find((process) => process.pod === pod.id && process.name.split('/')[0] === container);
}

export function hasStandIn(state: SceneState, pod: PodRecord): boolean {
  return (
    state.processesByMachine
      .get(pod.node)
      ?.some((each) => each.pod === pod.id && each.program === 'stand-in') === true
  );
}

export function createSceneStore(isPhone = () => false) {
  const store = createStore<SceneState>(() => emptyScene(0));
  const byNode = new Map<string, Map<string, PlacedPod>>();
  const byMachine = new Map<string, Map<string, ProcessRecord>>();
  const folded = new Map<string, Map<string, PodRecord>>();
  const slots = createPodSlots();
  let foldsSystemPods = false;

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

  /** One batch of changes, written at once. */
  function write(state: SceneState, diffs: readonly SceneDiff[], realMs: number): SceneState {
    const next: { -readonly [K in keyof SceneState]: SceneState[K] } = { ...state };
    const touchedNodes = new Set<string>();
    const touchedMachines = new Set<string>();

    const podsByThing = state.podsByThing as Map<Thing, PodRecord>;

    /** Copies a small table on its first change in this batch. */
    const tableOf = (record: SceneRecord): Map<string, SceneRecord> => {
      const name = tableNames[record.table];
      const isLarge = name === 'pods' || name === 'processes';
      if (!isLarge && next[name] === state[name])
        Object.assign(next, { [name]: new Map<string, SceneRecord>(state[name]) });
      return next[name] as Map<string, SceneRecord>;
    };
    const unplace = (pod: PodRecord, asGhost: boolean): void => {
      index(byNode, pod.node, pod.id, undefined);
      index(folded, pod.node, pod.id, undefined);
      slots.leave(pod, asGhost, realMs);
      touchedNodes.add(pod.node);
    };
    const put = (record: SceneRecord): void => {
      if (record.table === 'process') {
        index(byMachine, record.machine, record.id, record);
        touchedMachines.add(record.machine);
      }
      if (record.table === 'pod' && !isChipPod(record)) {
        const before = next.pods.get(record.id);
        const isFolded = foldsSystemPods && record.mark === 'ready' && isSystem(record);
        if (before !== undefined && (before.node !== record.node || isFolded))
          unplace(before, false);
        index(folded, record.node, record.id, isFolded ? record : undefined);
        if (!isFolded)
          index(byNode, record.node, record.id, { ...record, slot: slots.enter(record) });
        touchedNodes.add(record.node);
      }
      if (record.table === 'pod') podsByThing.set(thingOfPod(record), record);
      tableOf(record).set(keyOf(record), record);
    };
    const drop = (record: SceneRecord): void => {
      if (record.table === 'process') {
        index(byMachine, record.machine, record.id, undefined);
        touchedMachines.add(record.machine);
      }
      if (record.table === 'pod' && !isChipPod(record)) unplace(record, record.node !== '');
      if (record.table === 'pod') podsByThing.delete(thingOfPod(record));
      tableOf(record).delete(keyOf(record));
    };

    for (const diff of diffs) {
      for (const record of diff.removed) drop(record);
      for (const record of diff.added) put(record);
      for (const after of diff.updated) put(after);
    }

    if (touchedMachines.size > 0) {
      const groups = new Map(state.processesByMachine);
      for (const machine of touchedMachines)
        groups.set(machine, [...(byMachine.get(machine)?.values() ?? [])]);
      next.processesByMachine = groups;
    }
    if (touchedNodes.size > 0) {
      const groups = new Map(state.podsByNode);
      for (const node of touchedNodes) groups.set(node, [...(byNode.get(node)?.values() ?? [])]);
      next.podsByNode = groups;
      if (foldsSystemPods)
        next.foldedByNode = new Map([...folded].map(([node, pods]) => [node, [...pods.values()]]));
      next.ghosts = slots.ghosts();
    }
    return next;
  }

  return {
    store,
    /** The only way in while a run goes on. */
    applyFrame(diffs: readonly SceneDiff[], realMs: number): void {
      if (
        diffs.every((diff) => diff.added.length + diff.updated.length + diff.removed.length === 0)
      )
        return;
      store.setState((state) => write(state, diffs, realMs), true);
    },
    /** Replaces all records for a new run. */
    restart(records: readonly SceneRecord[]): void {
      byNode.clear();
      byMachine.clear();
      folded.clear();
      slots.clear();
      foldsSystemPods =
        isPhone() &&
        records.some((record) => record.table === 'machine' && record.provider !== undefined);
      const epoch = store.getState().epoch + 1;
      store.setState(
        write(emptyScene(epoch), [{ added: records, updated: [], removed: [] }], 0),
        true,
      );
    },
    /** Everything that is drawn now, flat. */
    *records(): Iterable<SceneRecord> {
      for (const name of Object.values(tableNames)) yield* store.getState()[name].values();
    },
    /** Frees the slots of pods that were deleted a while ago. Returns true while some remain. */
    sweepGhosts(realMs: number): boolean {
      if (slots.sweep(realMs)) store.setState({ ghosts: slots.ghosts() });
      return slots.ghosts().size > 0;
    },
  };
}

export const scene = createSceneStore(() => globalThis.innerWidth < phoneWidth);

export function useScene<T>(select: (state: SceneState) => T): T {
  return useStore(scene.store, select);
}
