// Finds the pod that answered a command's HTTP request, for the Browser.
import type { EventId } from '#kernel/host.ts';
import type { Scene } from '#scene/scene.ts';
import { effectsOf } from '#scene/judge/effects/effect.ts';
import { isOwn } from '#scene/model/application.ts';

/** The first of the user's pods that the request reached. An ingress controller counts only if none did. */
export function findAnsweringPod(scene: Scene, root: EventId): string | undefined {
  const effects = scene.effects.get(root)?.effects ?? [];
  const [forwarding] = effectsOf(effects, 'kubectl.forwarding');
  if (forwarding !== undefined) return forwarding.data.pod.split('/')[1];

  const connections = effectsOf(effects, 'net.opened');
  const [first] = connections;
  if (first === undefined) return undefined;

  // A tunnel that the user opened ends on a pod's own localhost.
  const app = scene.applicationAt(first.atMs);
  const pods = connections.flatMap(
    ({ data }) => app.podAt(data.target) ?? app.podAt(data.source) ?? [],
  );

  return (pods.find(isOwn) ?? pods[0])?.name;
}
