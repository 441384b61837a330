// A node is drained, as for an upgrade. A drain that never ends is a finding too.
import { matchesLabelSelector } from '#api/meta/labels.ts';
import { secondsOf, type Drill } from '../drill.ts';
import type { Cause } from '../outcome.ts';
import type { Stage } from '../stage.ts';
import { findStuck } from './rollout.ts';

/** In a larger cluster, only the nodes with pods of the application are struck. */
const fewNodes = 5;

export const drainLine = (node: string): string =>
  `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --force`;

/** The budget that keeps a pod on the node. */
function findBudget(stage: Stage, node: string): Cause | undefined {
  for (const pod of stage.podsOn([node])) {
    const workload = stage.app.workloadOf(pod);
    const budgets = stage.app.catalog
      .list('PodDisruptionBudget', pod.namespace)
      .filter(({ object }) =>
        matchesLabelSelector(object.spec?.selector, pod.object.metadata.labels),
      );
    if (budgets[0] === undefined || workload === undefined || workload.kind === 'DaemonSet')
      continue;
    const { expectedPods: count = 0, desiredHealthy: desired = 0 } = budgets[0].object.status ?? {};
    const context = desired >= count ? '' : 'waits';
    const budget = budgets.map(({ name }) => name).join(', ');
    const params = {
      workload: stage.nameOf(workload),
      budget,
      pods: count,
      desired,
      context: budgets.length > 1 ? 'several' : context,
    };
    return { name: 'budget-blocks', workload: workload.ref, params, isAvoidable: true };
  }
  return undefined;
}

export const drain: Drill = {
  dependsOnLuck: true,
  strikesNodes: true,
  targets: (stage) =>
    stage.workers
      .filter(
        ({ name }) =>
          stage.workers.length > 1 &&
          (stage.workers.length <= fewNodes || stage.podsOn([name]).length > 0),
      )
      .map(({ name }) => ({ id: name, name })),
  perform(stage, node) {
    const startMs = stage.nowMs;
    const count = stage
      .podsOn([node])
      .filter((pod) => stage.app.workloadOf(pod)?.kind !== 'DaemonSet').length;
    stage.struck = [node];
    const line = stage.type(drainLine(node));
    stage.untilOrStuck(() => line.exitCode() !== undefined);
    const drainedMs = stage.nowMs - startMs;
    const obstacle = line.exitCode() === 0 ? undefined : findBudget(stage, node);
    const tookMs = obstacle === undefined ? stage.settle() : 0;
    if (tookMs === undefined)
      return { remark: { key: 'remark.short', params: findStuck(stage)?.params ?? {} } };
    const params = { count, node, seconds: secondsOf(drainedMs + tookMs) };
    return { remark: { key: count === 0 ? 'remark.empty' : 'remark.drain', params }, obstacle };
  },
};
