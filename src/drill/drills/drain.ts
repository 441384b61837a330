// A node is drained, as for an upgrade. A drain that never ends is a finding too.
import { defineTexts } from '#actions/text.ts';
import { matchesLabelSelector } from '#api/meta/labels.ts';
import { makeCause, type Cause } from '../causes.ts';
import { secondsOf, type Drill } from '../drill.ts';
import type { Stage } from '../stage.ts';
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
    const blamed = { ref: workload.ref, name: stage.nameOf(workload) };
    const budget = budgets.map(({ name }) => name).join(', ');
    if (budgets.length > 1) return makeCause('budget-blocks', 'several', blamed, { budget });
    if (desired < count) return makeCause('budget-blocks', 'waits', blamed, { budget });
    return makeCause('budget-blocks', 'usual', blamed, { budget, desired, pods: count });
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
      return { remark: remarks.short({ workload: findStuck(stage)?.workloadName ?? '' }) };
    const seconds = secondsOf(drainedMs + tookMs);
    return {
      remark: count === 0 ? remarks.empty({ node }) : remarks.drain({ count, seconds }),
      obstacle,
    };
  },
};
