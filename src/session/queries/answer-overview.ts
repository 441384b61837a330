// Gives the overviews of Details what they read: the scene, and the memory of running processes.
import { readClientIdentity } from '#cluster/client-identity.ts';
import type { Overview, SelectedCall, Sources } from '#scene/draw/overview/model.ts';
import { overviewOf } from '#scene/draw/overview/overview.ts';
import { isUsers, type LiveRun } from '../run/live-run.ts';

/** `atMs` is the displayed moment, or Infinity at the end of the run. */
export function answerOverview(
  { scene, world, nowMs }: LiveRun,
  of: string | SelectedCall,
  atMs: number,
): Overview | undefined {
  const { trace } = scene;
  const present = scene.snapshot(nowMs);
  const sources: Sources = {
    present,
    shown: atMs < nowMs ? scene.snapshot(atMs) : present,
    trace,
    snapshotAt: (momentMs) => scene.snapshot(momentMs),
    view: <T>(machine: string, process: string, name: string) =>
      world.view(machine, process, name) as T | undefined,
    kubeconfig: (machine) => readClientIdentity(world, machine),
    isUsers(event) {
      const root = trace.event(trace.root(event));
      return root !== undefined && isUsers(root);
    },
  };

  return overviewOf(sources, of);
}
