// Finds the elements that a story step mentions.
import { useCallback, useSyncExternalStore } from 'react';
import type { ElementId } from '#scene/tell/story/story.ts';
import { usePage, useLight, useStory, useView } from '../../store/hooks/use-page.ts';

const machineOfElement = (elementId: ElementId): string =>
  /^(?:machine|part):([^/]+)/.exec(elementId)?.[1] ?? '';

/**
 * Selects a value from the machines that contain a highlighted element. The component re-renders
 * only when the selected value changes, not at every step.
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
    const { highlighted = [] } = page.story.state;
    return select(
      [...highlighted].map(
        (elementId) =>
          page.scene.state.podsByElementId.get(elementId)?.node ?? machineOfElement(elementId),
      ),
    );
  });
}

/** `lit`: the step mentions the machine. `holds`: it mentions something on it. `dim`: neither. */
export function useMachineLight(machine: string): 'lit' | 'holds' | 'dim' | undefined {
  const own = useLight(`machine:${machine}`);
  const holds = useLitMachines((machines) => machines.includes(machine));
  return own === 'dim' && holds ? 'holds' : own;
}

/**
 * Whether the packet that the inspector is tracing passes through this program or pod. A static pod
 * is named after its program and machine.
 */
export function useIsOnWay(machine: string, name: string): boolean {
  return useView(({ packetPath }) =>
    packetPath.some(
      (place) => place.machine === machine && [name, `${name}-${machine}`].includes(place.process),
    ),
  );
}

/**
 * The laptop's program, such as `curl`, while a story follows its request to an app. That request
 * starts on the visitors' line, because kubectl's place is wired to the API.
 */
export function useAppClient(): string | undefined {
  return useStory(({ openStory }) => {
    const client = /^(curl|wget) /.exec(openStory?.story.line ?? '')?.[1];
    if (openStory === undefined || client === undefined) return undefined;

    const { steps } = openStory.story;
    const isFromLaptop = steps.some(({ highlighted }) => highlighted.includes('machine:laptop'));
    const callsApi = steps
      .flatMap(({ arrows }) => arrows)
      .some(({ from, to }) => from === 'machine:laptop' && to.endsWith('/kube-apiserver'));

    return isFromLaptop && !callsApi ? client : undefined;
  });
}
