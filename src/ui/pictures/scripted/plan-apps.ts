// Lays out the Apps picture for every frame of a recording, with one height and one level of detail.
import type { RecordedFrame, Recording } from '#scripted/script.ts';
import type { AppNode, Card, Space } from '#scene/model/apps/graph.ts';
import { rowId } from '#scene/draw/map/focus.ts';
import { layOutApps, type AppsLayout } from '../apps/layout.ts';
import { refOfElement, refsOn } from '../apps/marks.ts';
import { mark, type Detail, type Typesetting } from '../apps/shapes.ts';
import { placeInApps, withCallers } from './apps-paths.ts';
import { spotOn } from './paths.ts';
import { placeNotes, type FigurePlan, type Shot } from './shot.ts';

export interface AppsShot extends Shot {
  readonly apps: AppsLayout;
  readonly left: number;
  readonly zoom: number;
}

/** Room for a ring or a note's number. */
const margin = 8;
/** A taller picture gets compact cards. */
const maxFullHeight = 640;
/** Readers count a figure's pods, so a compact card may fill this share of the width with them. */
const marksShare = 0.4;

/** The workloads that `show` names, with the Services, Ingresses and visitors that lead to them. */
function spacesOf({ apps, staging }: RecordedFrame): readonly Space[] {
  const rows = staging.focus.narrowed?.rows;
  if (rows === undefined) return apps?.spaces.filter(({ isSystem }) => !isSystem) ?? [];

  return (apps?.spaces ?? []).flatMap((space) => {
    const isNamed = ({ kind, name }: AppNode) => rows.includes(rowId(kind, space.name, name));
    const pills = space.nodes.filter(({ shape }) => shape === 'pill').map(({ ref }) => ref);
    const kept = new Set(space.nodes.filter(isNamed).map(({ ref }) => ref));
    for (const ref of kept)
      for (const { from, to } of space.wires)
        if (to === ref && pills.includes(from)) kept.add(from);

    const nodes = space.nodes.filter(({ ref }) => kept.has(ref));
    const wires = space.wires.filter(({ from, to }) => kept.has(from) && kept.has(to));
    return nodes.length === 0 ? [] : { ...space, nodes, wires, unused: [] };
  });
}

/** One of each item, at the place of its first version and with the contents of its last. */
const latestOf = <T>(items: readonly T[], keyOf: (item: T) => string): T[] => [
  ...new Map(items.map((item) => [keyOf(item), item])).values(),
];

const countPods = ({ sets }: Card): number =>
  sets.reduce((sum, { pods, more }) => sum + pods.length + more, 0);

/** Merges the versions of each namespace. A card gets room for the most pods that it ever has. */
function merge(versions: readonly Space[], maxMarks: number): readonly Space[] {
  return latestOf(versions, ({ name }) => name).map((space) => {
    const own = versions.filter(({ name }) => name === space.name);
    const all = own.flatMap(({ nodes }) => nodes);
    const cards = all.filter((node) => node.shape === 'card');

    const nodes = latestOf(all, ({ ref }) => ref).map((node) => {
      const counts = cards.filter(({ ref }) => ref === node.ref).map(countPods);
      return node.shape === 'card' ? { ...node, places: Math.max(1, ...counts), maxMarks } : node;
    });
    const wires = latestOf(
      own.flatMap((each) => each.wires),
      ({ id }) => id,
    );

    return { ...space, nodes, wires };
  });
}

/** The part of a layout that is in `spaces`. */
function keepOnly(spaces: readonly Space[], layout: AppsLayout): AppsLayout {
  const refs = new Set(spaces.flatMap(({ nodes }) => nodes.map(({ ref }) => ref)));
  const wires = new Set(spaces.flatMap((space) => space.wires));

  return {
    ...layout,
    frames: layout.frames.filter(({ space }) => spaces.some(({ name }) => name === space.name)),
    nodes: layout.nodes
      .filter(({ node }) => refs.has(node.ref))
      .map((placed) => ({ ...placed, badges: placed.badges.filter(({ ref }) => refs.has(ref)) })),
    wires: layout.wires.filter(({ wire }) => wires.has(wire)),
  };
}

/** Each frame keeps the places of what the others draw, so that nothing moves when an object appears. */
function layOutFrames({ frames }: Recording, type: Typesetting, width: number, detail: Detail) {
  const spacesIn = (frame: RecordedFrame) =>
    withCallers(spacesOf(frame), frame.requests ?? [], type.say);
  const changes = frames.filter((frame, at) =>
    (['apps', 'staging', 'requests'] as const).some((key) => frame[key] !== frames[at - 1]?.[key]),
  );
  const versions = changes.flatMap(spacesIn);
  const isOpen = Object.fromEntries(versions.map(({ name }) => [name, true]));
  // Compact cards side by side are better than full ones in a stack.
  const leastInRow = detail === 'full' ? 2 : 1;
  const options = { room: { width, height: maxFullHeight }, detail, isOpen, leastInRow };
  const maxMarks = Math.floor((marksShare * width) / (mark.size + mark.gap));

  let layout: AppsLayout | undefined;
  return frames.map((frame) => {
    if (layout !== undefined && !changes.includes(frame)) return layout;

    const spaces = spacesIn(frame);
    layout = keepOnly(spaces, layOutApps(type, merge([...versions, ...spaces], maxMarks), options));
    return layout;
  });
}

/** `width` is in CSS pixels. */
export function planApps(
  recording: Recording,
  width: number,
  type: Typesetting,
): FigurePlan<AppsShot> {
  const room = Math.max(200, width - margin);
  const full = layOutFrames(recording, type, room, 'full');
  const fits = full.every((each) => each.width <= room && each.height <= maxFullHeight);
  const layouts = fits ? full : layOutFrames(recording, type, room, 'compact');

  const zoom = Math.min(1, ...layouts.map((each) => room / each.width));
  const height = Math.ceil(zoom * Math.max(...layouts.map((each) => each.height))) + 2 * margin;

  const shots = layouts.map((apps, at): AppsShot => {
    const top = margin;
    const left = Math.round((width - apps.width * zoom) / 2);

    const { staging, requests = [] } = recording.frames[at] as RecordedFrame;
    const paths = placeInApps(requests, apps, ({ x, y }) => ({
      x: left + x * zoom,
      y: top + y * zoom,
    }));

    const notes = placeNotes(staging, (id) => {
      const spot = spotOn(paths, id);
      if (spot !== undefined) return spot;

      const [ref = ''] = refOfElement(id);
      const own = apps.nodes.find(({ node }) =>
        (node.shape === 'card' ? refsOn(node) : [node.ref]).includes(ref),
      );
      if (own !== undefined)
        return { x: left + (own.x + own.width - 3) * zoom, y: top + (own.y + 3) * zoom };

      // A compact card wears its Service in the middle of its top edge.
      const card = apps.nodes.find(({ badges }) => badges.some((each) => each.ref === ref));
      return card && { x: left + (card.x + card.width / 2) * zoom + 4, y: top + card.y * zoom };
    });

    return { apps, top, left, zoom, notes, paths };
  });

  return { height, shots };
}
