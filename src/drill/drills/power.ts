// Powers off a node permanently.
import { defineTexts } from '#actions/text.ts';
import { isConditionTrue } from '#api/meta/conditions.ts';
import type { Drill, DrillEnd } from '../drill.ts';
import { longestWaitMs, type DrillCluster } from '../drill-cluster.ts';
import { findTargetWorkers, remarks as drainRemarks } from './drain.ts';

const remarks = defineTexts('remark', {
  power: {
    en: 'The pods on the other nodes kept running.',
    ko: '다른 노드의 파드가 계속 실행됐어요.',
  },
});

/** The controller manager force-detaches a volume from a dead node only after this long. */
const detachMs = 6 * 60_000;

/**
 * Powers machines off. Waits until Kubernetes detects it, and then until every workload is serving
 * again or can't recover.
 */
export function switchOff(
  cluster: DrillCluster,
  machines: readonly string[],
  place: string,
): DrillEnd {
  const pods = cluster.podsOn(machines);
  cluster.failedNodes = machines;
  for (const machine of machines) cluster.do({ do: 'power', machine, on: false });
  const isReady = (node: string) =>
    isConditionTrue(cluster.app.catalog.get('Node', '', node)?.object.status?.conditions, 'Ready');
  cluster.until(() => !machines.some(isReady), 180_000);
  cluster.wait(5000);

  const tolerations = pods
    .flatMap(({ object }) => object.spec.tolerations ?? [])
    .filter(({ key }) => key?.endsWith('/unreachable'));
  const evictionMs =
    1000 * Math.max(0, ...tolerations.map(({ tolerationSeconds = 0 }) => tolerationSeconds));
  const hasCloudDisks = cluster.app.catalog
    .list('PersistentVolume')
    .some(({ object }) => object.spec?.csi !== undefined);
  cluster.until(
    () =>
      cluster.hasStoppedLosing &&
      cluster.drilled.length ===
        cluster.workloads.filter((workload) => cluster.serving(workload).length > 0).length,
    Math.min(longestWaitMs, evictionMs + (hasCloudDisks ? detachMs : 0) + cluster.stuckAfterMs),
  );

  return {
    remark: pods.length === 0 ? drainRemarks.empty({ node: place }) : remarks.power(),
  };
}

export const power: Drill = {
  dependsOnLuck: true,
  targetsNodes: true,
  targets: findTargetWorkers,
  perform: (cluster, node) => switchOff(cluster, [node], node),
};
