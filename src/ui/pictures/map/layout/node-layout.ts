// Places the nodes as columns, each with its agents above the runtime that holds its pods.
import type { MachineRecord } from '#scene/record/records.ts';
import { showsComponent, type Focus } from '#scene/draw/map/focus.ts';
import type { Fit } from '../content/content.ts';
import { standing, tileIn } from './control-plane-layout.ts';
import { clamp, leftOf, midX, midY, right, rightOf } from './geometry.ts';
import { rounded, topOf, type Line } from './geometry.ts';
import { insetOf, spread, type Band, type Column, type Frame, type Tile } from './plan.ts';

export const minColumns = 3;
const maxColumns = 16;
const minColumnWidth = 72;
const maxColumnWidth = 340;
/** In a narrow column, the kubelet keeps its name for as long as kube-proxy has room for its icon. */
const agentWidths = { kubelet: 51, icon: 18 };
/** With more machines than this, the shared column takes most of the width. */
const crowd = 60;

/** The x range of each column. */
export type ColumnPlace = Pick<Column, 'id' | 'kind' | 'machines' | 'x' | 'w'>;

/**
 * Gives each node a column. If they don't fit, those in `involved` (most important first) and then
 * the first ones keep theirs, and the rest share one.
 */
export function placeColumns(
  nodes: readonly MachineRecord[],
  involved: readonly string[],
  { width, side, gap }: Frame,
): readonly ColumnPlace[] {
  const names = nodes.map(({ name }) => name);
  const slots = clamp(
    Math.floor((width - side + gap) / (minColumnWidth + gap)),
    minColumns,
    maxColumns,
  );
  const own = (name: string, place: { x: number; w: number }): ColumnPlace => ({
    id: `node:${name}`,
    kind: 'node',
    machines: [name],
    ...place,
  });
  if (names.length <= slots)
    return spread(side, width, names.length, gap, maxColumnWidth).map((place, index) =>
      own(names[index] as string, place),
    );

  const wantedSlots = names.length > crowd ? slots - 3 : Math.ceil((names.length - slots) / 12);
  const ownCount = slots - clamp(wantedSlots, 1, slots - 2);
  const ranked = new Set([...involved.filter((name) => names.includes(name)), ...names]);
  const kept = new Set([...ranked].slice(0, ownCount));
  const [first = '', ...others] = names.filter((name) => !kept.has(name));

  const places = spread(side, width, slots, gap, Infinity);
  const { x = 0 } = places[ownCount] ?? {};
  return [
    ...names
      .filter((name) => kept.has(name))
      .map((name, index) => own(name, places[index] as (typeof places)[number])),
    { id: 'shared', kind: 'shared', machines: [first, ...others], x, w: width - x },
  ];
}

/**
 * The heights in a column, above its first row of pods. Without a `form` it has no agents.
 * `notesHeight` is for what the layer says about the node.
 */
export function columnHeights(form: Fit['agents'] | undefined, notesHeight: number) {
  const hasAgents = form !== undefined;
  const [header, agent] = form === 'roomy' ? [30, 30] : [26, 24];

  const toNotes = header + (hasAgents ? agent + 8 : 0);
  const toWell = toNotes + notesHeight;
  return { header, agent, hasAgents, toNotes, toWell, toRows: toWell + (hasAgents ? 22 : 8) };
}

type Heights = ReturnType<typeof columnHeights>;

export function createColumn(place: ColumnPlace, y: number, h: number, heights: Heights): Column {
  const { header, toWell, hasAgents } = heights;
  const inset = insetOf(place);
  const well = { x: place.x + inset, y: y + toWell, w: place.w - 2 * inset, h: h - toWell - inset };
  return { ...place, y, h, headerHeight: header, well, hasAgents };
}

export interface NodeBand extends Band {
  /** Each client of the API, and the line to it from the band's upper edge. */
  readonly entrances: readonly { readonly tile: Tile; readonly line: Line }[];
}

export const notesIndent = ({ w }: ColumnPlace): number => (w > 120 ? 19 : 14);

function runtimeOf(column: Column): Tile {
  const { x, y, w } = column.well;
  return tileIn(column, 'containerd', { x: x + 2, y: y + 2, w: Math.min(76, w - 4), h: 18 });
}

function agentsOf(column: Column, heights: Heights, focus: Focus): NodeBand {
  const hasProxy = showsComponent(focus, 'kube-proxy');
  // Below a control plane in one box, an edge is an arrow, whose head needs a straight way in.
  const isWide = !hasProxy && focus.narrowed?.isOneBox === true;
  const { header, agent: h, toNotes, toWell } = heights;
  const { well } = column;
  const y = column.y + header;
  const gap = 8;
  const both = well.w - gap;
  const hasName = both >= agentWidths.kubelet + (hasProxy ? agentWidths.icon : 0);
  const w = isWide ? well.w : Math.max(both / 2, hasName ? agentWidths.kubelet : 0);
  const kubelet = tileIn(column, 'kubelet', { x: well.x, y, w, h });
  // In a figure of a request, kube-proxy is the only component, and has room for its name.
  const isProxyAlone = focus.narrowed?.components.join() === 'kube-proxy';
  const span = isProxyAlone
    ? { x: well.x, w: Math.min(well.w, 120) }
    : { x: right(kubelet) + gap, w: both - w };
  const proxy = tileIn(column, 'kube-proxy', { ...span, y, h });
  const runtime = runtimeOf(column);
  const fork = { x: right(kubelet) + gap / 2, y: midY(kubelet) };
  const door = { x: fork.x, y: column.y };

  // What a layer says about the node is between the two, and the edge passes to the left of it.
  const x = toWell > toNotes ? column.x + notesIndent(column) - 4 : midX(kubelet);
  const toRuntime = [
    { x, y: y + h },
    { x, y: well.y },
  ];

  return {
    boxes: [column],
    tiles: [kubelet, proxy, runtime],
    edges: [standing(kubelet, runtime, toRuntime)],
    entrances: [
      {
        tile: kubelet,
        line: isWide ? [topOf(column), topOf(kubelet)] : rounded([door, fork, rightOf(kubelet)]),
      },
      { tile: proxy, line: rounded([door, fork, leftOf(proxy)]) },
    ],
  };
}

export function layoutAgents(column: Column, heights: Heights, focus: Focus): NodeBand {
  if (column.kind === 'node') return agentsOf(column, heights, focus);

  // The shared column has one edge for all of its machines.
  const [machine] = column.machines;
  const door = { ...topOf(column), w: 0, h: 0 };
  const tile = {
    id: column.id,
    machine,
    program: undefined,
    box: column,
    isJunction: true,
    ...door,
  };

  return {
    boxes: [column],
    tiles: [tile],
    edges: [],
    entrances: [{ tile, line: [topOf(column)] }],
  };
}

/** The line on which a request enters or leaves a column, to the right of its pods. */
export const gutterOf = ({ well }: Column): number => right(well) - 5;

/** The squares of the shared column's machines, relative to the column. */
export function cellsOf({ machines, w, y, well, headerHeight }: Column) {
  const [width, height] = [w - 12, Math.max(12, well.y - y - headerHeight - 2)];
  let rows = 1;
  while (Math.floor(width / Math.min(24, height / rows)) * rows < machines.length) rows++;

  const size = Math.min(24, height / rows);
  const perRow = Math.floor(width / size);
  const side = size - Math.max(1, size / 7);
  return machines.map((machine, index) => ({
    machine,
    x: 6 + (index % perRow) * size,
    y: headerHeight + Math.floor(index / perRow) * size,
    w: side,
    h: side,
  }));
}
