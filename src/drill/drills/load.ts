// The visitors grow to five times their number, in steps that an autoscaler can follow.
import { wantedOf } from '#scene/apps/cards.ts';
import { wholeCluster, type Drill } from '../drill.ts';

const stepMs = 30_000;

export const load: Drill = {
  dependsOnLuck: false,
  targets: ({ visitors }) => (visitors.length === 0 ? [] : wholeCluster),
  perform(stage, _target, { ratePerSecond, cpuPerRequestMs }) {
    const before = new Map(stage.workloads.map((workload) => [workload.ref, wantedOf(workload)]));
    for (const times of [2, 3, 4, 5]) {
      for (const visitors of stage.visitors) stage.send(visitors, ratePerSecond * times);
      stage.wait(stepMs);
    }
    stage.untilOrStuck(() => stage.isCalm);
    const grown = stage.workloads.find(
      (workload) => wantedOf(workload) > (before.get(workload.ref) ?? 0),
    );
    if (grown === undefined)
      return { remark: { key: 'remark.load', params: { cpuMs: cpuPerRequestMs } } };
    return {
      remark: {
        key: 'remark.grew',
        params: { workload: stage.nameOf(grown), pods: wantedOf(grown) },
      },
    };
  },
};
