// The close-up of the scheduler's choice: the filters, the scores that differ, and the winner.
import type { Node, Pod } from '#api/generated/core-v1.ts';
import { ascending } from '#lib/order.ts';
import type {
  CpuAndMemory,
  Decision,
  NodeCapacity,
} from '#programs/control-plane/kube-scheduler/events.ts';
import { shortMachine, shortPod } from '../../../record/names.ts';
import { truncate, podTile, type Truncated, type PodTile } from '../pod-tile.ts';
import { ofType, type Snapshot } from '../../snapshot.ts';
import { sumOf } from '../../../record/request-counts.ts';

export type ChoiceSubject =
  /** `isFiltering` hides the scores and the winner, which come in the next step. */
  | { readonly name: 'choice'; readonly pod: string; readonly isFiltering?: boolean }
  /** The scheduler's latest decision. */
  | { readonly name: 'choice'; readonly pod?: undefined; readonly isFiltering?: undefined };

/** One resource of a node, in millicores or in bytes. */
export interface Capacity {
  readonly resource: keyof CpuAndMemory;
  readonly allocatable: number;
  /** The amount that the node's other pods had already requested. */
  readonly requested: number;
}

/** Nodes that one filter rejected for the same reason. */
export interface RefusedNodes {
  readonly nodes: Truncated<string>;
  readonly plugin: string;
  /** The scheduler's original message. */
  readonly reason: string;
  /** The key of a taint that these nodes have, if the pod was rejected because of a taint. */
  readonly taint: string | undefined;
  /** Set if the pod is too large. It describes the node with the most free capacity. */
  readonly room: Capacity | undefined;
}

/** A node that passed the scheduler's filters. */
export interface FeasibleNode {
  readonly name: string;
  readonly room: Capacity | undefined;
  /** One score for each of the model's `plugins`. */
  readonly scores: readonly number[];
  readonly isChosen: boolean;
}

/** The scheduler's latest decision for one pod. */
export interface ChoiceModel {
  readonly name: 'choice';
  readonly pod: PodTile;
  readonly request: CpuAndMemory;
  readonly refused: readonly RefusedNodes[];
  readonly feasible: readonly FeasibleNode[];
  /** The numbers of feasible and rejected nodes that have no row. */
  readonly unlisted: { readonly feasible: number; readonly refused: number };
  /** The plugins whose scores differ between nodes. If none does, those that gave any points. */
  readonly plugins: readonly string[];
  /** The number of remaining plugins, which gave every node the same score. */
  readonly equalPlugins: number;
  /** Several nodes tied for the highest score, so the scheduler picked one at random. */
  readonly isTie: boolean;
  /** The scores and the winner are not shown yet. */
  readonly isFiltering: boolean;
  readonly preemption: { readonly node: string; readonly victims: readonly string[] } | undefined;
  /** Whether each listed machine passed the filters, for the map. */
  readonly verdicts: Readonly<Record<string, boolean>>;
}

const maxFeasibleRows = 4;
const maxRefusedRows = 4;
const maxNamesInRow = 3;

function capacityOf(
  room: NodeCapacity | undefined,
  resource: keyof CpuAndMemory,
): Capacity | undefined {
  if (room === undefined) return undefined;
  return { resource, allocatable: room.allocatable[resource], requested: room.requested[resource] };
}

function refusedRows(snapshot: Snapshot, { filters, room }: Decision): readonly RefusedNodes[] {
  const groups = new Map<string, Omit<RefusedNodes, 'nodes' | 'room'> & { nodes: string[] }>();
  for (const [node, { plugin, reasons: own }] of Object.entries(filters)) {
    // The scheduler's message does not identify the taint, so if there are several we can't tell
    // which one it was.
    const taints = (snapshot.get<Node>('Node', '', node)?.spec?.taints ?? []).filter(
      ({ effect }) => effect !== 'PreferNoSchedule',
    );
    const [key, ...otherKeys] = new Set(taints.map((taint) => taint.key));
    const taint = plugin === 'TaintToleration' && otherKeys.length === 0 ? key : undefined;
    const reason = own.join(', ');
    const id = `${reason} ${taint}`;

    const group = groups.get(id) ?? { plugin, reason, taint, nodes: [] };
    group.nodes.push(node);
    groups.set(id, group);
  }

  const rows = [...groups.values()].map(({ nodes, ...group }) => {
    const { reason } = group;
    const lacking = reason.includes('Insufficient cpu') ? 'cpuMilli' : 'memoryBytes';
    const rooms = /Insufficient (cpu|memory)/.test(reason)
      ? nodes.flatMap((node) => capacityOf(room[node], lacking) ?? [])
      : [];
    const free = ({ allocatable, requested }: Capacity) => allocatable - requested;
    return {
      nodes: truncate(nodes.sort(ascending).map(shortMachine), maxNamesInRow),
      ...group,
      room: rooms.sort((a, b) => free(b) - free(a))[0],
    };
  });
  const firstName = ({ nodes }: RefusedNodes) => nodes.shown[0] ?? '';
  return rows.sort((a, b) => ascending(firstName(a), firstName(b))).slice(0, maxRefusedRows);
}

export function choiceModel(snapshot: Snapshot, subject: ChoiceSubject): ChoiceModel | undefined {
  const pod = subject.pod === undefined ? lastDecided(snapshot) : snapshot.pod(subject.pod)?.pod;
  if (pod === undefined) return undefined;

  const events = snapshot.eventsOfPod(pod);
  const decided = ofType(events, 'scheduler.decided').at(-1);
  if (decided === undefined) return undefined;

  const decision = decided.data;
  const { node: chosen, totals, scores, request } = decision;

  // A single feasible node is not scored.
  const passed = [...new Set([...Object.keys(totals), chosen])].filter((name) => name !== '');
  const total = (name: string) => totals[name] ?? 0;
  const listed = passed
    .toSorted((a, b) => Number(b === chosen) - Number(a === chosen) || total(b) - total(a))
    .slice(0, maxFeasibleRows)
    .sort(ascending);
  const scoring = Object.keys(scores).filter((plugin) =>
    listed.some((name) => (scores[plugin]?.[name] ?? 0) > 0),
  );
  const differing = scoring.filter(
    (plugin) => new Set(listed.map((name) => scores[plugin]?.[name])).size > 1,
  );
  const plugins = differing.length > 0 ? differing : scoring;
  const resource = request.cpuMilli === 0 && request.memoryBytes > 0 ? 'memoryBytes' : 'cpuMilli';
  const refused = refusedRows(snapshot.at(decided.atMs), decision);
  const refusedInRows = sumOf(refused, ({ nodes }) => nodes.shown.length + nodes.more);
  const preemption = ofType(events, 'scheduler.preempting').at(-1)?.data;
  return {
    name: 'choice',
    pod: podTile(snapshot, pod),
    request,
    refused,
    feasible: listed.map((name) => ({
      name: shortMachine(name),
      room: capacityOf(decision.room[name], resource),
      scores: plugins.map((plugin) => scores[plugin]?.[name] ?? 0),
      isChosen: name === chosen,
    })),
    unlisted: {
      feasible: decision.feasibleCount - listed.length,
      refused: decision.refusedCount - refusedInRows,
    },
    plugins,
    // Only the listed nodes' scores were compared.
    equalPlugins: decision.feasibleCount > listed.length ? 0 : scoring.length - plugins.length,
    isTie: passed.some((name) => name !== chosen && total(name) === total(chosen)),
    isFiltering: subject.isFiltering === true,
    preemption: preemption && {
      node: shortMachine(preemption.node),
      victims: preemption.victims.map(shortPod),
    },
    verdicts: Object.fromEntries([
      ...Object.keys(decision.filters).map((name) => [name, false]),
      ...passed.map((name) => [name, true]),
    ]),
  };
}

function lastDecided(snapshot: Snapshot): Pod | undefined {
  const decisions = snapshot
    .list<Pod>('Pod', '')
    .flatMap((pod) =>
      ofType(snapshot.eventsOfPod(pod), 'scheduler.decided').map(({ atMs }) => ({ pod, atMs })),
    );

  return decisions.sort((a, b) => a.atMs - b.atMs).at(-1)?.pod;
}
