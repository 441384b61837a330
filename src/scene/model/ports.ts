// The ports that a pod was seen listening on.
import type { Pod } from '#api/generated/core-v1.ts';
import { parseAddress } from '#wire/address.ts';
import type { Application } from './application.ts';
import type { Entry } from './catalog.ts';

/** The TCP ports that a pod exposes to others. Undefined if unknown. */
export function openPorts(
  { observed }: Application,
  { object }: Entry<Pod>,
): readonly number[] | undefined {
  const addresses =
    object.spec?.hostNetwork === true
      ? undefined
      : observed.listenersOf(object.status?.podIP ?? '');
  if (addresses?.includes('0.0.0.0:*') === true) return undefined;
  return addresses
    ?.filter((address) => !/^(127\.|localhost)/.test(address))
    .map((address) => Number(parseAddress(address).port));
}

/** Whether a container's open ports are only our guess, and so prove nothing about its image. */
export function arePortsAssumed(
  { observed }: Application,
  pod: Entry<Pod>,
  container: string,
): boolean {
  const facts = observed.factsOf(pod.uid, container);
  return facts?.arePortsAssumed === true || (facts?.program ?? 'stand-in').endsWith('stand-in');
}

/** Whether the pod's open ports are those that its real images would open. */
export const arePortsKnown = (app: Application, pod: Entry<Pod>): boolean =>
  pod.object.spec.containers.every(({ name }) => !arePortsAssumed(app, pod, name));
