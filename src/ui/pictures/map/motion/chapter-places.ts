// Decides where the chapters' numbers go: at each of a chapter's actors, and at most one in a place.
import type { Chapter } from '#scene/tell/story/chapters.ts';
import { objectElementId, type ElementId } from '#scene/tell/story/story.ts';
import { right, type Point } from '../layout/geometry.ts';
import type { MapLayout } from '../layout/plan.ts';
import { placeOfActor } from './routes.ts';

/** Keeps a number at the map's edge whole. */
const inset = 10;

type Told = Pick<Chapter, 'kind' | 'actor' | 'acting'>;

/** Each node's agent acts for itself, and so does each machine that fails. The control plane's other instances only follow. */
function actorsOf({ kind, actor = '', acting }: Told): readonly ElementId[] {
  const agent = /\/(kubelet|kube-proxy)$/.exec(actor)?.[0];
  const isPeer = (id: ElementId) =>
    agent === undefined
      ? ['fault', 'recovery'].includes(kind) &&
        [id, actor].every((each) => each.startsWith('machine:'))
      : id.endsWith(agent);

  return [actor, ...acting.filter(isPeer)];
}

/** A chapter about a Service's endpoints has its number at that Service, unless the rows scroll. */
function serviceCorners({ rows, rowsHeight, window }: MapLayout, { kind, acting }: Told) {
  if (!['service', 'endpoints'].includes(kind) || rowsHeight > window.h) return [];

  return rows
    .flatMap(({ lines }) => lines)
    .filter(({ services }) =>
      services.some(({ namespace, name }) =>
        acting.includes(objectElementId(`Service/${namespace}/${name}`)),
      ),
    )
    .map(({ handle }) => ({ x: right(handle) + 2, y: handle.y - 5 }));
}

function cornersOf(layout: MapLayout, chapter: Told): readonly Point[] {
  const atServices = serviceCorners(layout, chapter);
  if (atServices.length > 0) return atServices;

  return actorsOf(chapter)
    .flatMap((actor) => placeOfActor(layout, actor) ?? [])
    .map(({ x, y }) => ({ x: Math.max(inset, x - 4), y: Math.max(inset, y - 2) }));
}

/** The middle of each number. A later chapter takes the place of an earlier one. */
export function placeChapters<T extends Told>(layout: MapLayout, chapters: readonly T[]) {
  const all = chapters.flatMap((chapter) =>
    cornersOf(layout, chapter).map((corner) => ({ ...corner, chapter })),
  );

  return [...new Map(all.map((each) => [`${each.x} ${each.y}`, each])).values()];
}
