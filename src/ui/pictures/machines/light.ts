// Highlights the things that a story's step mentions and dims the rest.
import { useCallback, useSyncExternalStore } from 'react';
import type { Letter, Thing } from '#scene/story/story.ts';
import type { StoryState } from '../../store/story-store.ts';
import { usePage, useLight, useView } from '../../store/use-page.ts';

const machineOfThing = (thing: Thing): string => /^(?:machine|part):([^/]+)/.exec(thing)?.[1] ?? '';

/**
 * Selects from the machines that hold something lit. The component renders only when the selected
 * value changes, not at every step.
 */
export function useLitMachines<T extends string | boolean>(
  select: (machines: readonly string[]) => T,
): T {
  const page = usePage();
  const onStepOrScene = useCallback(
    (changed: () => void) => {
      const stops = [page.story.subscribe(changed), page.scene.subscribe(changed)];
      return () => stops.forEach((stop) => stop());
    },
    [page],
  );
  return useSyncExternalStore(onStepOrScene, () => {
    const { lit = [] } = page.story.state;
    return select(
      [...lit].map(
        (thing) => page.scene.state.podsByThing.get(thing)?.node ?? machineOfThing(thing),
      ),
    );
  });
}

/** `dim`: a story is told and speaks of nothing on this machine. */
export function useMachineLight(machine: string): 'lit' | 'holds' | 'dim' | undefined {
  const own = useLight(`machine:${machine}`);
  const holds = useLitMachines((machines) => machines.includes(machine));
  return own === 'dim' && holds ? 'holds' : own;
}

/**
 * Whether the packet that the inspector follows passes this program or pod. A static pod is named
 * after its program and machine.
 */
export function useIsOnWay(machine: string, name: string): boolean {
  return useView(({ way }) =>
    way.some(
      (place) => place.machine === machine && [name, `${name}-${machine}`].includes(place.process),
    ),
  );
}

const isMember = (thing: Thing) => thing.startsWith('part:') && thing.endsWith('/etcd');
const isRaft = (letter: Letter) => isMember(letter.from) && isMember(letter.to);

/** Whether the step is between etcd members or mentions only them. Their logs are then shown. */
export function isAboutEtcd({ lit, told }: StoryState): boolean {
  if (lit === undefined || ![...lit].some(isMember)) return false;
  const letters = told?.story.steps.at(-1)?.letters ?? [];
  return letters.some(isRaft) || [...lit].every(isMember);
}
