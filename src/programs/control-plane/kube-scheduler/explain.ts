// The part of a scheduling cycle that is kept for "why there?". Its size is bounded, because the
// trace keeps one for every pod.
import type { Outcome, Scored } from './decide.ts';
import type { CpuAndMemory, Decision, NodeRefusal } from './events.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import type { Resources } from './resources.ts';

/**
 * The maximum number of feasible nodes that are listed in full. The same limit applies to rejected
 * nodes.
 */
const maxListed = 24;

/**
 * The scores by node name. With many nodes, it keeps only the chosen one, one that tied with it,
 * and the runner-up.
 */
export function explainScores(
  { nodes, scores, sums }: Scored,
  chosen: string,
  limit = maxListed,
): Pick<Decision, 'scores' | 'totals'> {
  const listed =
    nodes.length <= limit
      ? [...nodes.keys()]
      : contenders(
          sums,
          nodes.findIndex(({ name }) => name === chosen),
        );

  const byName = (values: readonly number[]) => {
    const named: Record<string, number> = {};
    for (const index of listed) named[nodes[index]?.name ?? ''] = values[index] ?? 0;
    return named;
  };

  return {
    scores: Object.fromEntries([...scores].map(([plugin, values]) => [plugin, byName(values)])),
    totals: byName(sums),
  };
}

function contenders(sums: readonly number[], chosen: number): readonly number[] {
  const best = sums[chosen] ?? 0;
  const second = sums.reduce((highest, sum) => (sum < best && sum > highest ? sum : highest), -1);
  return [
    chosen,
    sums.findIndex((sum, index) => sum === best && index !== chosen),
    sums.indexOf(second),
  ].filter((index) => index >= 0);
}

/** The first rejections by node name, and the total numbers of feasible and rejected nodes. */
export function explainFilters(
  outcome: Outcome,
  nodes: readonly NodeInfo[],
): Pick<Decision, 'filters' | 'feasibleCount' | 'refusedCount'> {
  const { feasible, refused, preFilterRefusal } = outcome;
  const filters = new Map<string, NodeRefusal>([...refused].slice(0, maxListed));
  if (preFilterRefusal !== undefined)
    for (const node of nodes) {
      if (filters.size === maxListed) break;
      if (!refused.has(node.name) && !feasible.includes(node))
        filters.set(node.name, preFilterRefusal);
    }

  const refusedCount =
    preFilterRefusal === undefined ? refused.size : nodes.length - feasible.length;

  return { filters: Object.fromEntries(filters), feasibleCount: feasible.length, refusedCount };
}

const amountOf = ({ milliCpu, memory }: Resources): CpuAndMemory => ({
  cpuMilli: milliCpu,
  memoryBytes: memory,
});

/** The pod's request, and the capacity of these nodes. Call it before the pod is assumed. */
export function explainCapacity(
  pod: PodInfo,
  nodes: readonly NodeInfo[],
): Pick<Decision, 'request' | 'room'> {
  const room = nodes.map(({ name, allocatable, requested }) => [
    name,
    { allocatable: amountOf(allocatable), requested: amountOf(requested) },
  ]);

  return { request: amountOf(pod.requests), room: Object.fromEntries(room) };
}
