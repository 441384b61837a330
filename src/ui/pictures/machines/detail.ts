// How much of the cluster the map draws. A lesson hides what it hasn't taught yet.
import { useMemo } from 'react';
import { detailAt } from '#lesson/controls.ts';
import type { MapDetail } from '#lesson/lesson.ts';
import type { MachineRecord } from '#scene/records.ts';
import { isSystem } from '../../store/system-pods.ts';
import { useLesson, useScene, useStory } from '../../store/use-page.ts';
import { isNodeRole } from './layout.ts';

/** A story may mention any component, so it gets the whole map. */
export function useMapDetail(): MapDetail {
  const isTold = useStory((story) => story.openStory !== undefined);
  const detail = useLesson(({ phase, lesson, stepIndex }) =>
    detailAt(phase === 'list' ? undefined : lesson, phase === 'finished' ? Infinity : stepIndex),
  );

  return isTold ? 'programs' : detail;
}

/**
 * The machines to lay out. If no worker runs one of the learner's pods, the first worker is shown.
 */
export function useDrawnMachines(): readonly MachineRecord[] {
  const isNarrowed = useMapDetail() === 'hosts';
  const machines = useScene((scene) => scene.machines);
  const hosts = useScene(({ podsByNode }) => {
    const nodes = isNarrowed ? [...podsByNode] : [];
    return nodes.flatMap(([node, pods]) => (pods.every(isSystem) ? [] : node)).join(' ');
  });

  return useMemo(() => {
    const all = [...machines.values()];
    if (!isNarrowed) return all;

    const workers = all.filter(({ role }) => role === 'worker');
    const busy = workers.filter(({ name }) => hosts.split(' ').includes(name));
    const outside = all.filter(({ role }) => !isNodeRole(role));
    return [...outside, ...(busy.length > 0 ? busy : workers.slice(0, 1))];
  }, [machines, hosts, isNarrowed]);
}
