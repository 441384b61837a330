// Drains and uncordons the nodes one at a time, as in an upgrade. A drain that never finishes is
// also a finding.
import { defineTexts } from '#actions/text.ts';
import { matchesLabelSelector } from '#api/meta/labels.ts';
import { makeCause, type Cause } from '../causes.ts';
import { secondsOf, wholeCluster, type Drill, type DrillTarget } from '../drill.ts';
import type { DrillCluster } from '../drill-cluster.ts';
import { findStuck } from './rollout.ts';

/** What happened, for a run without findings. Only the `power` drill uses `empty`. */
export const remarks = defineTexts('remark', {
  drain: {
    en: '{{nodes}} nodes were drained and uncordoned one at a time in {{seconds}} s.',
    ko: '노드 {{nodes}}대가 {{seconds}}초 동안 차례로 드레인됐다가 uncordon됐어요.',
  },
  empty: {
    en: 'There were no pods to evict from {{node}}.',
    ko: '{{node}}에는 축출할 파드가 없었어요.',
  },
});

/** In a larger cluster, only the nodes that run the application's pods are drained. */
const fewNodes = 5;

export const drainLine = (node: string): string =>
  `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --force`;

/** Returns a cause for the PodDisruptionBudget that keeps a pod on the node, if there is one. */
function findBudget(cluster: DrillCluster, node: string): Cause | undefined {
  for (const pod of cluster.podsOn([node])) {
    const workload = cluster.app.workloadOf(pod);
    const budgets = cluster.app.catalog
      .list('PodDisruptionBudget', pod.namespace)
      .filter(({ object }) =>
        matchesLabelSelector(object.spec?.selector, pod.object.metadata.labels),
      );
    if (budgets[0] === undefined || workload === undefined || workload.kind === 'DaemonSet')
      continue;

    const { expectedPods: count = 0, desiredHealthy: desired = 0 } = budgets[0].object.status ?? {};
    const blamed = { ref: workload.ref, name: cluster.nameOf(workload) };
    const budget = budgets.map(({ name }) => name).join(', ');
    if (budgets.length > 1) return makeCause('budget-blocks', 'several', blamed, { budget });
    if (desired < count) return makeCause('budget-blocks', 'waits', blamed, { budget });
    return makeCause('budget-blocks', 'usual', blamed, { budget, desired, pods: count });
  }

  return undefined;
}

/** The workers to drain or power off. There are none if the cluster has only one worker. */
export const findTargetWorkers = (cluster: DrillCluster): readonly DrillTarget[] =>
  cluster.workers
    .filter(
      ({ name }) =>
        cluster.workers.length > 1 &&
        (cluster.workers.length <= fewNodes || cluster.podsOn([name]).length > 0),
    )
    .map(({ name }) => ({ id: name, name }));

/** A drained node stays cordoned this long. The next drain starts even if pods are not ready. */
const upgradeMs = 30_000;

export const drain: Drill = {
  dependsOnLuck: true,
  targets: ({ workers }) => (workers.length > 1 ? wholeCluster : []),
  perform(cluster) {
    const startMs = cluster.nowMs;
    const nodes = findTargetWorkers(cluster).map(({ name }) => name);
    const remark = () =>
      remarks.drain({ nodes: nodes.length, seconds: secondsOf(cluster.nowMs - startMs) });

    for (const node of nodes) {
      cluster.failedNodes = [...cluster.failedNodes, node];

      const line = cluster.type(drainLine(node));
      if (!cluster.untilOrStuck(() => line.exitCode() !== undefined) || line.exitCode() !== 0) {
        // If the budget is only waiting for a moved pod, it's more useful to report why that pod
        // isn't ready.
        const budget = findBudget(cluster, node);
        const stuck = budget?.variant === 'waits' ? findStuck(cluster) : undefined;
        return { remark: remark(), obstacle: stuck ?? budget ?? findStuck(cluster) };
      }

      cluster.wait(upgradeMs);
      cluster.run(`kubectl uncordon ${node}`);
    }

    const obstacle = cluster.settle() === undefined ? findStuck(cluster) : undefined;
    return { remark: remark(), obstacle };
  },
};
