// No API server answers for a minute. The masters keep their power, because a small cluster also
// runs its DNS there.
import { wholeCluster, type Drill } from '../drill.ts';

const process = 'kube-apiserver';

export const controlPlane: Drill = {
  dependsOnLuck: false,
  targets: () => wholeCluster,
  perform(stage) {
    const masters = stage.machinesOf('master');
    for (const machine of masters) stage.do({ do: 'freeze', machine, process });
    stage.wait(60_000);
    for (const machine of masters) stage.do({ do: 'thaw', machine, process });
    stage.wait(20_000);
    stage.settle();
    return { remark: { key: 'remark.control-plane', params: {} } };
  },
};
