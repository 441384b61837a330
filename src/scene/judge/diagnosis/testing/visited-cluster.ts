// A running cluster with a small application that has visitors.
import type { PresetName } from '#actions/run.ts';
import { newRun } from '#session/run/opening.ts';
import { Workbench } from '../../../draw/apps/testing/workbench.ts';

export function visitedCluster(preset: PresetName, seed?: number): Workbench {
  const bench = new Workbench(newRun(preset, seed));
  bench.run(
    'kubectl create deploy web --image=nginx --replicas=3 && kubectl expose deploy web --port=80',
  );
  bench.wait(15);
  bench.live.perform({ do: 'traffic', name: 'web', target: 'web.default:80', ratePerSecond: 5 });
  bench.wait(5);
  return bench;
}
