// What the paths of requests have in common in both pictures. A dot is gone in a second, so a still
// would show none.
import { defineTexts } from '#text/text.ts';
import type { TracedRequest } from '#scene/tell/story/traced-requests.ts';
import type { ElementId } from '#scene/tell/story/story.ts';
import { hasReached, isStopped, legId, showWhole } from '#scripted/requests.ts';
import { requestStages, type RequestStage, type ShownRequest } from '#scripted/script.ts';
import { lengthOf, partOf, type Line, type Point, type Rect } from '../map/layout/geometry.ts';

export const pathTexts = defineTexts('figurePath', {
  client: 'Client',
  ingress: 'Ingress controller',
  gateway: 'Gateway',
});

/** One stretch of a request's path. Lengths are in CSS pixels, from the top left of the figure's picture. */
export interface Leg {
  readonly stage: RequestStage;
  readonly line: Line;
  /** Undefined if the next leg goes on from its end. */
  readonly end?: 'arrow' | 'cross' | undefined;
}

export interface PlacedPath {
  readonly request: TracedRequest;
  readonly legs: readonly Leg[];
  readonly hasFailed: boolean;
  readonly isEarlier: boolean;
}

/** Something on a path that the picture wouldn't draw otherwise. */
export interface Stopover extends Rect {
  readonly kind: 'client' | 'port' | 'router' | 'rule';
  readonly text: string;
  readonly isLit: boolean;
}

export interface Paths {
  readonly lines: readonly PlacedPath[];
  readonly stopovers: readonly Stopover[];
}

/** The style sheet sets a number this far to the left of its spot, and above it. */
const numberShift = { x: 5, y: 2 };

export const noPaths: Paths = { lines: [], stopovers: [] };

/** With the calls that their pods made, once those have been told. */
export const withOnward = (requests: readonly ShownRequest[]): readonly ShownRequest[] =>
  requests.flatMap((shown) => {
    const onward = hasReached(shown, 'onward') ? shown.request.onward.map(showWhole) : [];
    return [shown, ...withOnward(onward).map((each) => ({ ...shown, ...each }))];
  });

/** The part of a whole path that has been told. If the request ends there, so does its path, with a cross. */
export function revealPath(shown: ShownRequest, whole: readonly Leg[]): PlacedPath {
  const { request, isEarlier = false } = shown;
  const hasFailed = isStopped(request) && hasReached(shown, 'arrival');
  const legs = whole.filter(({ stage, line }) => hasReached(shown, stage) && line.length > 1);
  const last = legs.pop();
  if (last) legs.push({ ...last, end: hasFailed ? 'cross' : 'arrow' });

  return { request, legs, hasFailed, isEarlier };
}

/** One of each, however many requests took the same path. The first request stands for them, and a lit stopover wins. */
export function collectPaths(lines: readonly PlacedPath[], stopovers: readonly Stopover[]): Paths {
  const distinct = <T>(items: readonly T[], keyOf: (item: T) => unknown) => [
    ...new Map(items.map((item) => [JSON.stringify(keyOf(item)), item])).values(),
  ];

  return {
    lines: distinct(lines.toReversed(), ({ legs, isEarlier }) => [legs, isEarlier])
      .reverse()
      .filter(({ legs }) => legs.length > 0),
    stopovers: distinct(
      stopovers.toSorted((a, b) => Number(a.isLit) - Number(b.isLit)),
      ({ kind, x, y, w }) => [kind, x + w / 2, y],
    ),
  };
}

/** Where the number of a request's stop stands: beside its own leg, or else at the end of the path. */
export function spotOn({ lines }: Paths, id: ElementId): Point | undefined {
  for (const { request, legs } of lines) {
    const stage = requestStages.find((each) => legId(request, each) === id);
    if (stage === undefined) continue;

    // A lookup has no leg, so its number stands where the path begins.
    if (stage === 'lookup') return legs[0]?.line[0];

    const own = legs.findLast((leg) => leg.stage === stage && stage !== 'arrival');
    const { line } = own ?? (legs.at(-1) as Leg);
    const { x, y } = partOf(line, own ? 0.45 : 1).at(-1) as Point;
    // A number would hide a short leg, and a cross.
    const aside = own && lengthOf(line) > 90 ? 0 : 21;
    return { x: x + aside + numberShift.x, y: y + numberShift.y - (own ? 0 : 8) };
  }

  return undefined;
}

export const centeredAt = ({ x, y }: Point, w: number, h: number): Rect => ({
  x: x - w / 2,
  y: y - h / 2,
  w,
  h,
});
