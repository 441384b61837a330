// A node is drained, as for an upgrade. A drain that never ends is a finding too.
import { defineTexts } from '#actions/text.ts';
import { matchesLabelSelector } from '#api/meta/labels.ts';
import { makeCause, type Cause } from '../causes.ts';
import { secondsOf, type Drill } from '../drill.ts';
import type { DrillCluster } from '../drill-cluster.ts';
import { findStuck } from './rollout.ts';

/** What happened, for a run without findings. The drill `power` says `empty` too. */
export const remarks = defineTexts('remark', {
  drain: {
    en: {
      one: 'One pod moved to another node in {{seconds}} s.',
      other: '{{count}} pods moved to other nodes in {{seconds}} s.',
    },
    ko: {
      one: '파드 하나가 {{seconds}}초 만에 다른 노드로 옮겨 갔어요.',
      other: '파드 {{count}}개가 {{seconds}}초 만에 다른 노드로 옮겨 갔어요.',
    },
  },
  short: {
    en: 'A pod of {{workload}} cannot run elsewhere, and the others went on.',
    ko: '{{workload}} 파드 하나가 다른 곳에서 뜨지 못했지만 나머지는 계속 돌았어요.',
  },
  empty: { en: 'No pod had to leave {{node}}.', ko: '{{node}}에서 옮길 파드가 없었어요.' },
});

/** In a larger cluster, only the nodes with pods of the application are drained. */
const fewNodes = 5;

export const drainLine = (node: string): string =>
  `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --force`;

/** The budget that keeps a pod on the node. */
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

export const drain: Drill = {
  dependsOnLuck: true,
  targetsNodes: true,
  targets: (cluster) =>
    cluster.workers
      .filter(
        ({ name }) =>
          cluster.workers.length > 1 &&
          (cluster.workers.length <= fewNodes || cluster.podsOn([name]).length > 0),
      )
      .map(({ name }) => ({ id: name, name })),
  perform(cluster, node) {
    const startMs = cluster.nowMs;
    const count = cluster
      .podsOn([node])
      .filter((pod) => cluster.app.workloadOf(pod)?.kind !== 'DaemonSet').length;
    cluster.failedNodes = [node];
    const line = cluster.type(drainLine(node));
    cluster.untilOrStuck(() => line.exitCode() !== undefined);
    const drainedMs = cluster.nowMs - startMs;
    const obstacle = line.exitCode() === 0 ? undefined : findBudget(cluster, node);
    const tookMs = obstacle === undefined ? cluster.settle() : 0;
    if (tookMs === undefined)
      return { remark: remarks.short({ workload: findStuck(cluster)?.workloadName ?? '' }) };
    const seconds = secondsOf(drainedMs + tookMs);
    return {
      remark: count === 0 ? remarks.empty({ node }) : remarks.drain({ count, seconds }),
      obstacle,
    };
  },
};
