// kube-controller-manager's /metrics. Names, labels and stability follow upstream's reference; only
// simulated values are included.
import { append } from '#lib/collections.ts';
import { ascending } from '#lib/order.ts';
import type { WorkQueue } from '#client/contract.ts';
import { leaderFamily, requestsFamily } from '#client/client-metrics.ts';
import type { Host } from '#kernel/host.ts';
import { family, processFamilies, type Family, type Sample, type Counter } from '#wire/metrics.ts';
import { buildFamily } from '#images/build-info.ts';
import { imageVersion } from '#images/releases.ts';

export interface ManagerState {
  readonly startedMs: number;
  readonly leads: boolean;
  readonly requests: Counter;
  readonly queues: readonly WorkQueue[];
}

export function controllerManagerMetrics(
  host: Host,
  { startedMs, leads, requests, queues }: ManagerState,
): readonly Family[] {
  const ofQueues = (value: (queue: WorkQueue) => number): readonly Sample[] =>
    [...byName(queues)].map(([name, all]) => ({
      labels: { name },
      value: all.reduce((sum, queue) => sum + value(queue), 0),
    }));

  return [
    ...processFamilies(host, startedMs),
    buildFamily(imageVersion(host)),
    leaderFamily('kube-controller-manager', leads),
    requestsFamily(requests),
    family(
      'counter',
      'workqueue_adds_total',
      '[ALPHA] Keys that were put into the queue.',
      ofQueues(({ counts }) => counts.adds),
    ),
    family(
      'gauge',
      'workqueue_depth',
      '[ALPHA] Keys that wait in the queue now.',
      ofQueues(({ length }) => length),
    ),
    family(
      'counter',
      'workqueue_retries_total',
      '[ALPHA] Keys that were to come back to the queue later.',
      ofQueues(({ counts }) => counts.retries),
    ),
  ];
}

/**
 * Groups the queues, because two controllers may use the same name (the certificate controllers
 * do).
 */
function byName(queues: readonly WorkQueue[]): ReadonlyMap<string, readonly WorkQueue[]> {
  const found = new Map<string, WorkQueue[]>();
  for (const queue of [...queues].sort((a, b) => ascending(a.name, b.name))) {
    append(found, queue.name, queue);
  }

  return found;
}
