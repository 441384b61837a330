// Takes all registries down for a minute, while draining the node with the most pods.
import { defineTexts } from '#actions/text.ts';
import { waitsForImage } from '../blame.ts';
import { wholeCluster, type Drill } from '../drill.ts';
import { drainLine } from './drain.ts';

const remarks = defineTexts('remark', {
  registry: {
    en: 'No pod from {{node}} had to wait for an image.',
    ko: '{{node}}에서 옮긴 파드는 이미지를 기다릴 필요가 없었어요.',
  },
  waits: {
    en: 'One {{workload}} pod waited for its image, and the others kept running.',
    ko: '{{workload}} 파드 하나가 이미지를 기다리는 동안 나머지가 계속 실행됐어요.',
  },
});

const outageMs = 60_000;

export const registry: Drill = {
  dependsOnLuck: true,
  targets: ({ workers }) => (workers.length > 1 ? wholeCluster : []),
  perform(cluster) {
    const [node = ''] = cluster.workers
      .map(({ name }) => name)
      .sort((a, b) => cluster.podsOn([b]).length - cluster.podsOn([a]).length);
    const registries = cluster.machinesOf('registry');
    for (const machine of registries) cluster.do({ do: 'power', machine, on: false });
    cluster.failedNodes = [node];

    // A PodDisruptionBudget may block the drain. The `drain` drill reports that.
    const line = cluster.type(`${drainLine(node)} --timeout=${outageMs / 1000}s`);
    cluster.until(
      () =>
        line.exitCode() !== undefined &&
        cluster.workloads.every((workload) => cluster.isComplete(workload)),
      outageMs,
    );

    const waiting = cluster.workloads.find(({ pods }) => pods.some(waitsForImage));
    for (const machine of registries) cluster.do({ do: 'power', machine, on: true });
    cluster.settle();
    if (waiting !== undefined)
      return { remark: remarks.waits({ workload: cluster.nameOf(waiting) }) };
    return { remark: remarks.registry({ node }) };
  },
};
