// Decides which control loop gets the room for its name, on a master that is too narrow for both.
import { componentElementId, type ElementId } from '#scene/tell/story/story.ts';
import type { SceneState } from '../../../store/mirror/scene-store.ts';
import { chipProcess, controlLoops, processLook } from '../machines/looks.ts';

function loopToName(scene: SceneState, master: string, lit: readonly ElementId[]) {
  const isOn = scene.machines.get(master)?.on === true;
  const loops = controlLoops.map((program) => ({
    id: componentElementId(master, program),
    look: processLook(chipProcess(scene.processesByMachine.get(master), program), isOn),
  }));

  const acting = loops.filter(({ id }) => lit.includes(id));
  const failing = loops.filter(({ look }) => ['exited', 'frozen', 'refusing'].includes(look));
  const urgent = acting.length > 0 ? acting : failing;
  if (urgent.length === 0) return loops.find(({ look }) => look === 'leads')?.id;

  // Two that matter alike share the room, and each gets a tag with its name.
  return urgent.length === 1 ? urgent[0]?.id : undefined;
}

/** At most one loop of each master: the one among `lit`, or else the failing one, or else an active one. */
export function namedLoopsOf(scene: SceneState, lit: readonly ElementId[]): readonly ElementId[] {
  return [...scene.machines.values()]
    .filter(({ role }) => role === 'master')
    .flatMap(({ name }) => loopToName(scene, name, lit) ?? []);
}
