// Ramps traffic up to five times its rate, in steps that an autoscaler can follow.
import { defineTexts } from '#actions/text.ts';
import { wantedOf } from '#scene/apps/cards.ts';
import { wholeCluster, type Drill } from '../drill.ts';

const remarks = defineTexts('remark', {
  load: {
    en: 'No pod reached its limits. A request was assumed to take {{cpuMs}} ms of CPU.',
    ko: '리소스 상한에 도달한 파드가 없었어요. 요청 하나에 CPU {{cpuMs}}ms가 든다고 가정했어요.',
  },
  grew: {
    en: '{{workload}} scaled up to {{pods, pod|pods}}.',
    ko: '{{workload}} 파드가 {{pods}}개로 늘었어요.',
  },
});

const stepMs = 30_000;

export const load: Drill = {
  dependsOnLuck: false,
  targets: ({ visitors }) => (visitors.length === 0 ? [] : wholeCluster),
  perform(cluster, _target, { ratePerSecond, cpuPerRequestMs }) {
    const before = new Map(cluster.workloads.map((workload) => [workload.ref, wantedOf(workload)]));
    for (const times of [2, 3, 4, 5]) {
      for (const visitors of cluster.visitors) cluster.send(visitors, ratePerSecond * times);
      cluster.wait(stepMs);
    }

    cluster.untilOrStuck(() => cluster.hasStoppedLosing);

    const grown = cluster.workloads.find(
      (workload) => wantedOf(workload) > (before.get(workload.ref) ?? 0),
    );
    if (grown === undefined) return { remark: remarks.load({ cpuMs: cpuPerRequestMs }) };
    return {
      remark: remarks.grew({ workload: cluster.nameOf(grown), pods: wantedOf(grown) }),
    };
  },
};
