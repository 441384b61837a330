// A rolling update of one workload.
import type { Deployment, StatefulSet } from '#api/generated/apps-v1.ts';
import type { Workload } from '#scene/apps/application.ts';
import { wantedOf } from '#scene/apps/cards.ts';
import { kubectl } from '#scene/apps/problem.ts';
import { sentenceOf } from '#scene/story/verdict.ts';
import { secondsOf, type Drill } from '../drill.ts';
import type { Cause } from '../outcome.ts';
import type { Stage } from '../stage.ts';

/** Whether a new template replaces all its pods without anybody's help. */
function updatesItself({ kind, object }: Workload): boolean {
  const { type, rollingUpdate } = (object as StatefulSet).spec?.updateStrategy ?? {};
  const isHeld =
    (object as Deployment).spec?.paused === true ||
    type === 'OnDelete' ||
    (rollingUpdate?.partition ?? 0) > 0;
  return ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind) && !isHeld;
}

/** The first workload that has not got all its pods, and why. */
export function findStuck(stage: Stage): Cause | undefined {
  const workload = stage.workloads.find((each) => !stage.isWhole(each));
  if (workload === undefined) return undefined;
  const params = { workload: stage.nameOf(workload) };
  const [problem] = stage.problemsOf([workload.ref]);
  return {
    name: 'stuck',
    workload: workload.ref,
    params,
    isAvoidable: true,
    problem: problem && sentenceOf(problem),
  };
}

export const rollout: Drill = {
  dependsOnLuck: true,
  targets: (stage) =>
    stage.workloads
      .filter(updatesItself)
      .map((workload) => ({ id: workload.ref, name: stage.nameOf(workload) })),
  perform(stage, target) {
    const workload = stage.workload(target) as Workload;
    stage.run(kubectl(`rollout restart ${workload.kind.toLowerCase()}/${workload.name}`, workload));
    const tookMs = stage.settle();
    return {
      remark: {
        key: 'remark.rollout',
        params: { count: wantedOf(workload), seconds: secondsOf(tookMs) },
      },
      obstacle: tookMs === undefined ? findStuck(stage) : undefined,
    };
  },
};
