// The program in one pod of a workload is killed.
import { defineTexts } from '#actions/text.ts';
import type { Workload } from '#scene/apps/application.ts';
import { secondsOf, type Drill } from '../drill.ts';

const remarks = defineTexts('remark', {
  crash: {
    en: 'The pod was back after {{seconds}} s.',
    ko: '파드가 {{seconds}}초 만에 돌아왔어요.',
  },
});

export const crash: Drill = {
  dependsOnLuck: true,
  targets: (stage) =>
    stage.workloads
      .filter((workload) => stage.serving(workload).length > 0)
      .map((workload) => ({ id: workload.ref, name: stage.nameOf(workload) })),
  perform(stage, target) {
    const workload = stage.workload(target) as Workload;
    const [pod] = stage.serving(workload);
    const { containers } = workload.spec;
    const container = containers.find(({ ports = [] }) => ports.length > 0) ?? containers[0];
    const { node = '', pids } = stage.witness.lives.get(pod?.uid ?? '') ?? {};
    const process = stage.recorded.world
      .machine(node)
      .processes()
      .find(({ pid }) => pid === pids?.get(container?.name ?? ''));
    stage.do({ do: 'kill', machine: node, process: process?.name ?? '' });
    stage.wait(1000);
    return {
      remark: remarks.crash({ seconds: secondsOf(1000 + (stage.settle() ?? 0)) }),
    };
  },
};
