// Reads who kubectl is on a machine, and which server it calls.
import { readKubeconfig } from '#client/kubeconfig.ts';
import type { World } from '#kernel/world.ts';

/** Returns no key or token. Undefined if the kubeconfig is missing or invalid. */
export function readClientIdentity(world: World, machine: string) {
  const readText = (path: string) => {
    const file = world.machine(machine).readFile(path);
    return typeof file === 'string' ? file : undefined;
  };

  const path = '/root/.kube/config';
  const text = readText(path);
  if (text === undefined) return undefined;

  try {
    const { context, namespace, server, user, tls } = readKubeconfig(text, readText, path);
    const subject = tls.own?.certificate.subject;
    return {
      context,
      namespace,
      server,
      user: subject?.commonName ?? user,
      groups: subject?.organizations ?? [],
    };
  } catch {
    // The user can write anything into that file.
    return undefined;
  }
}
