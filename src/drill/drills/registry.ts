// No registry answers for a minute, while the node with the most pods is drained.
import { waitsForImage } from '../blame.ts';
import { wholeCluster, type Drill } from '../drill.ts';
import { drainLine } from './drain.ts';

const outageMs = 60_000;

export const registry: Drill = {
  dependsOnLuck: true,
  targets: ({ workers }) => (workers.length > 1 ? wholeCluster : []),
  perform(stage) {
    const [node = ''] = stage.workers
      .map(({ name }) => name)
      .sort((a, b) => stage.podsOn([b]).length - stage.podsOn([a]).length);
    const registries = stage.machinesOf('registry');
    for (const machine of registries) stage.do({ do: 'power', machine, on: false });
    stage.struck = [node];
    // A budget may hold the drain back. The drill `drain` reports that.
    const line = stage.type(`${drainLine(node)} --timeout=${outageMs / 1000}s`);
    stage.until(
      () =>
        line.exitCode() !== undefined &&
        stage.workloads.every((workload) => stage.isWhole(workload)),
      outageMs,
    );
    const waiting = stage.workloads.find(({ pods }) => pods.some(waitsForImage));
    for (const machine of registries) stage.do({ do: 'power', machine, on: true });
    stage.settle();
    if (waiting !== undefined)
      return { remark: { key: 'remark.waits', params: { workload: stage.nameOf(waiting) } } };
    return { remark: { key: 'remark.registry', params: { node } } };
  },
};
