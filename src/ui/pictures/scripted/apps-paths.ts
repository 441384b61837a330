// A request's path in Apps, where it follows the picture's own connections.
import { wireId, type Pill, type Space, type Wire } from '#scene/model/apps/graph.ts';
import type { TracedRequest } from '#scene/tell/story/traced-requests.ts';
import { refOf, type Ref } from '#scene/model/catalog.ts';
import type { ShownRequest } from '#scripted/script.ts';
import type { Say } from '../../i18n/say.ts';
import type { AppsLayout, PlacedWire } from '../apps/layout.ts';
import { fenceGap } from '../apps/shapes.ts';
import { strandsOf } from '../apps/strands.ts';
import { bezier, partOf, type Line, type Point } from '../map/layout/geometry.ts';
import { measure } from '../map/layout/wrap.ts';
import { centeredAt, collectPaths, pathTexts, revealPath } from './paths.ts';
import { withOnward, type Leg, type Paths, type Stopover } from './paths.ts';

const clientRef = refOf('Client', '', 'client');
/** The middle of a connection's label is this far above its end. */
const labelRise = 13.5;

const callerOf = ({ caller }: TracedRequest): Ref => caller?.workload ?? clientRef;

/** The first drawn object that the request comes to. */
function doorOf(request: TracedRequest, drawn: readonly { ref: Ref; kind: string }[]) {
  const { routing, service, callee } = request;
  // No rule names the Ingress that lacks one.
  const ofKind = routing && !routing.rule && drawn.find(({ kind }) => kind === routing.kind);
  const doors = [routing?.gateway, routing?.rule?.route, ofKind && ofKind.ref, service?.ref];
  return (
    [...doors, callee?.workload].find((door) => drawn.some(({ ref }) => ref === door)) || undefined
  );
}

/** Adds the client, and each caller's connection. The page draws that only while its calls are recent. */
export function withCallers(
  spaces: readonly Space[],
  requests: readonly ShownRequest[],
  say: Say,
): readonly Space[] {
  const title = say(pathTexts.client());
  const names = { ref: clientRef, id: '', kind: 'Client', name: title };
  const client: Pill = { ...names, shape: 'pill', role: 'custom', title, detail: '' };

  return spaces.map((space) => {
    const [nodes, wires] = [[...space.nodes], [...space.wires]];
    for (const { request } of withOnward(requests)) {
      const [from, to] = [callerOf(request), doorOf(request, space.nodes)];
      if (to === undefined || from === to) continue;
      if (from === clientRef && !nodes.includes(client)) nodes.push(client);

      const wire: Wire = { id: wireId(from, to), from, to, kind: 'call', label: '', pods: [] };
      const isNew = !wires.some(({ id }) => id === wire.id);
      if (isNew && nodes.some(({ ref }) => ref === from)) wires.push(wire);
    }

    return { ...space, nodes, wires };
  });
}

const findWire = ({ wires, hubWires }: AppsLayout, from: Ref = '', to: Ref = '') =>
  [...wires, ...hubWires].find(({ wire }) => wire.id === wireId(from, to));

/** The same curves as the connection's own line. */
const smooth = (points: Line): Line =>
  points.slice(1).flatMap((to, at) => {
    const from = points[at] as Point;
    const y = (from.y + to.y) / 2;
    return from.x === to.x ? [from, to] : bezier([from, { ...from, y }, { ...to, y }, to], 16);
  });

/** A dropped request ends at the card's fence, and to one side, so that it hides none that has passed. */
function lineToFence({ wire, points, target }: PlacedWire): Line {
  const [start, end] = [points[0] as Point, points.at(-1) as Point];
  if (wire.kind === 'endpoints') {
    const x = target.x + target.width - 40;
    return [...points.slice(0, -2), { x, y: target.y - fenceGap.side }];
  }

  return [...points.slice(0, -2), { x: end.x + (start.x < end.x ? -44 : 44), y: end.y - 8 }];
}

/** A Service's line leads to the pod, or to its card if the pods share one. */
function lineAlong(placed: PlacedWire, { callee, failure }: TracedRequest): Line {
  const isDropped = failure?.kind === 'dropped' && failure.direction === 'ingress';
  if (isDropped && placed.target.node.shape === 'card') return smooth(lineToFence(placed));

  const pod = refOf('Pod', callee?.namespace ?? '', callee?.name ?? '');
  return smooth((strandsOf(placed).find(({ ends }) => ends.includes(pod)) ?? placed).points);
}

function legsOf(request: TracedRequest, layout: AppsLayout): readonly Leg[] {
  const { routing, service, failure, callee } = request;
  const drawn = layout.nodes.flatMap(({ node, badges }) => [node, ...badges]);
  const route = routing?.rule?.route;
  const isHeldBack = failure?.kind === 'dropped' && failure.direction === 'egress';
  const along = (stage: Leg['stage'], from: Ref | undefined, to: Ref | undefined): Leg[] => {
    const wire = findWire(layout, from, to);
    return wire ? [{ stage, line: lineAlong(wire, request), end: 'arrow' }] : [];
  };

  const [call] = along('call', callerOf(request), doorOf(request, drawn));
  if (call && isHeldBack && !routing) return [{ ...call, line: partOf(call.line, 0.4) }];

  return [
    ...(call ? [call] : []),
    ...along('rule', routing?.gateway, route),
    ...along('rule', route, service?.ref),
    ...along('service', service?.ref, isHeldBack ? undefined : callee?.workload),
  ];
}

/** `place` converts the layout's pixels to the figure's. */
export function placeInApps(
  requests: readonly ShownRequest[],
  layout: AppsLayout,
  place: (point: Point) => Point,
): Paths {
  const labels: Stopover[] = [];

  const lines = withOnward(requests).map((shown) => {
    const { request } = shown;
    const legs = legsOf(request, layout).map((leg) => ({ ...leg, line: leg.line.map(place) }));
    const path = revealPath(shown, legs);

    // The path would strike its rule's label through.
    const { wire, points } =
      findWire(layout, request.routing?.rule?.route, request.service?.ref) ?? {};
    const end = points?.at(-1);
    if (wire?.label && end && path.legs.some(({ stage }) => stage === 'rule')) {
      const middle = place({ x: end.x, y: end.y - labelRise });
      const rect = centeredAt(middle, measure(wire.label, true) + 14, 20);
      labels.push({ ...rect, kind: 'rule', text: wire.label, isLit: !path.isEarlier });
    }

    return path;
  });

  return collectPaths(lines, labels);
}
