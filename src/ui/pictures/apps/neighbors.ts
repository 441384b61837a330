// On a phone, the picture shows one workload and its neighbors, with its callers above and what it
// calls below.
import type { Ref } from '#scene/model/catalog.ts';
import type { AppNode, Card, Space } from '#scene/model/apps/graph.ts';

const mostCallees = 6;
/** Callers share one row. */
const mostCallers = 2;

/** The workloads in request order: those behind an entry point first, then those that they call. */
export function orderWorkloads(
  spaces: readonly Space[],
): readonly { readonly space: Space; readonly card: Card }[] {
  return spaces.flatMap((space) => {
    const starts = space.nodes.filter(
      (node) => node.shape === 'pill' && (node.role === 'visitors' || node.role === 'entrance'),
    );
    const order = new Set(starts.map(({ ref }) => ref));
    for (const ref of order)
      for (const { from, to } of space.wires) if (from === ref) order.add(to);
    const jobsLast = space.nodes.toSorted(
      (a, b) => Number(a.kind.endsWith('Job')) - Number(b.kind.endsWith('Job')),
    );
    const nodes = [...new Set([...order, ...jobsLast.map(({ ref }) => ref)])].map((ref) =>
      space.nodes.find((node) => node.ref === ref),
    );

    return nodes.flatMap((card) =>
      card?.shape === 'card' && !space.isSystem ? [{ space, card }] : [],
    );
  });
}

const isLooseEntrance = ({ wires }: Space, node: AppNode): boolean =>
  node.shape === 'pill' && node.role === 'entrance' && !wires.some(({ from }) => from === node.ref);

/** Other workloads become pills that link to them. An entry point that leads to no workload yet is on every page. */
export function around(space: Space, focus: Card): Space {
  const kept = new Set<Ref>([focus.ref]);
  const isCard = (ref: Ref) =>
    space.nodes.some((node) => node.ref === ref && node.shape === 'card');
  for (const ref of kept)
    if (ref === focus.ref || !isCard(ref))
      for (const { from, to } of space.wires) if (to === ref) kept.add(from);
  const callers = [...kept].filter((ref) => ref !== focus.ref && isCard(ref));
  const callees = space.wires.filter(({ from }) => from === focus.ref);
  const services = space.wires
    .filter(({ to, kind }) => to === focus.ref && kind === 'endpoints')
    .map(({ from }) => from);
  // Include the Service's other workloads, or this one would appear to get every request.
  const shared = space.wires.filter(({ from, to }) => services.includes(from) && to !== focus.ref);
  const nodes = space.nodes.flatMap((node): AppNode[] => {
    if (isLooseEntrance(space, node)) return [node];
    // Omit the ports, so that two Services fit side by side.
    if (node.shape === 'pill' && services.length > 1 && services.includes(node.ref))
      return [{ ...node, detail: '' }];
    if (!kept.has(node.ref) && ![...callees, ...shared].some(({ to }) => to === node.ref))
      return [];
    if (
      node === focus ||
      (node.shape === 'pill' && (kept.has(node.ref) || node.role === 'missing'))
    )
      return [node];

    const { ref, id, kind, name } = node;
    // Show only the name if the pill is beside the card or among many others.
    const isAmongMany = kept.has(ref) ? callers.length > mostCallers : callees.length > mostCallees;
    const isCramped = isAmongMany || shared.some(({ to }) => to === ref);
    return [
      {
        ref,
        id,
        kind,
        name,
        shape: 'pill',
        role: 'elsewhere',
        title: name,
        detail: isCramped ? '' : kind,
      },
    ];
  });
  const wires = space.wires.filter(
    ({ from, to }) =>
      from === focus.ref || (kept.has(from) && kept.has(to) && (to === focus.ref || !isCard(to))),
  );

  return { ...space, nodes, wires: [...wires, ...shared], unused: [] };
}

/** The workload that tapping a pill opens. */
export function workloadBehind(spaces: readonly Space[], ref: Ref): Ref {
  return (
    spaces
      .flatMap(({ wires }) => wires)
      .find(({ from, kind }) => from === ref && kind === 'endpoints')?.to ?? ref
  );
}
