// Finds the Services that nothing is known to call. An app may have their names in its code, which
// a stand-in can't know.
import type { Card, Space } from '#scene/model/apps/graph.ts';

/** Each Service with no line to the rest of its namespace, with the stand-ins that might call it. */
export function findIslands({ nodes, wires }: Space, isStandIn: (card: Card) => boolean) {
  const standIns = nodes.filter((node) => node.shape === 'card').filter(isStandIn);
  const sourcesOf = (ref: string) =>
    wires.filter(({ to, kind }) => to === ref && kind !== 'allowed').map(({ from }) => from);
  const isReached = (service: string) =>
    sourcesOf(service).length > 0 ||
    nodes.some((node) => node.ref === service && node.shape === 'pill' && node.role === 'entrance');
  const isConnected = (workload: string) =>
    sourcesOf(workload).some(isReached) ||
    wires.some(({ from, kind }) => from === workload && kind === 'call');

  return nodes.flatMap((service) => {
    const behind = wires
      .filter(({ from, kind }) => from === service.ref && kind === 'endpoints')
      .map(({ to }) => to);
    const callers = standIns.filter(({ ref }) => !behind.includes(ref));
    const isIsland = behind.length > 0 && !behind.some(isConnected);
    return isIsland && callers.length > 0 ? { service, callers } : [];
  });
}
