// Measures the map's layout alone, for 100 workloads with 1,000 pods on ten workers.
import { createTopology } from '#cluster/presets.ts';
import type { MachineRecord } from '#scene/record/records.ts';
import { chooseFit } from '#ui/pictures/map/layout/fit.ts';
import { layoutMap } from '#ui/pictures/map/layout/layout.ts';
import { rowsOf } from '#ui/pictures/map/content/rows.ts';
import { content, object, ownedBy, pod, service } from '#ui/pictures/map/testing/literals.ts';

const size = { width: 880, height: 548 };
const runs = 41;

function medianMs(work: () => unknown): number {
  const times = Array.from({ length: runs }, () => {
    const began = performance.now();
    work();
    return performance.now() - began;
  });

  return times.sort((a, b) => a - b)[runs >> 1] as number;
}

export function measureMapLayout(): Record<string, number> {
  const machines = createTopology('ha', { nodes: 10 }).machines.map((plan): MachineRecord => ({
    table: 'machine',
    id: plan.name,
    zone: '',
    on: true,
    images: [],
    ...plan,
  }));
  const names = Array.from({ length: 100 }, (_, at) => `workload-${at}`);
  const podsOf = (app: string) =>
    Array.from({ length: 10 }, (_, at) =>
      pod(`${app}-${at}`, `w${at + 1}-k8s`, { ...ownedBy('StatefulSet', app), labels: { app } }),
    );
  const objects = names.flatMap((app) => [
    object('StatefulSet', app, { wantedPods: 10 }),
    ...service(
      app,
      app,
      podsOf(app).map(({ name }) => name),
    ),
  ]);
  const pods = names.flatMap(podsOf);

  const shown = content(machines, rowsOf(pods, objects));
  const fit = chooseFit(shown, size);
  return {
    mapLayoutMs: medianMs(() => layoutMap(shown, size, fit)),
    mapRowsMs: medianMs(() => rowsOf(pods, objects)),
    mapFitMs: medianMs(() => chooseFit(shown, size, { current: fit })),
  };
}
