// Highlights the things that a story's step mentions and dims the rest.
import type { Letter, Thing } from '../../scene/story/story.ts';
import { useScene, type SceneState } from '../store/scene-store.ts';
import { useStory, type StoryState } from '../store/story-store.ts';
import { useView } from '../store/view-store.ts';

const machineOfThing = (thing: Thing): string => /^(?:machine|part):([^/]+)/.exec(thing)?.[1] ?? '';

/** The machines that hold something lit. */
export function litMachines(lit: ReadonlySet<Thing>, scene: SceneState): ReadonlySet<string> {
  return new Set([...lit].map((thing) => scene.podsByThing.get(thing)?.node ?? machineOfThing(thing)));
}

/** `dim`: a story is told and speaks of nothing on this machine. */
export function useMachineLight(machine: string): 'lit' | 'holds' | 'dim' | undefined {
  const lit = useStory((story) => story.lit);
  const holds = useScene((scene) => lit !== undefined && litMachines(lit, scene).has(machine));
  if (lit === undefined) return undefined;
  if (lit.has(`machine:${machine}`)) return 'lit';
  return holds ? 'holds' : 'dim';
}

/** Whether the packet that the inspector follows passes this program or pod. A static pod is named after its program and machine. */
export function useIsOnWay(machine: string, name: string): boolean {
  return useView(({ way }) => way.some((place) => place.machine === machine && [name, `${name}-${machine}`].includes(place.process)));
}

const isMember = (thing: Thing) => thing.startsWith('part:') && thing.endsWith('/etcd');
const isRaft = (letter: Letter) => isMember(letter.from) && isMember(letter.to);

/** Whether the step is between etcd members or mentions only them. Their logs are then shown. */
export function isAboutEtcd({ lit, told }: StoryState): boolean {
  if (lit === undefined || ![...lit].some(isMember)) return false;
  const letters = told?.story.steps.at(-1)?.letters ?? [];
  return letters.some(isRaft) || [...lit].every(isMember);
}
