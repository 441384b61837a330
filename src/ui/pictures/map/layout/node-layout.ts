// Places the nodes as columns, each with its agents above the runtime that holds its pods.
import type { MachineRecord } from '#scene/record/records.ts';
import { showsComponent, type Focus } from '#scene/draw/map/focus.ts';
import type { Fit, MapContent } from '../content/content.ts';
import { standing, tileIn } from './control-plane-layout.ts';
import { bottom, clamp, midX, overlap, right, topOf, type Line } from './geometry.ts';
import { insetOf, isPoweredOff, spread } from './plan.ts';
import type { Band, Box, Column, Frame, MapLayout, Tile } from './plan.ts';

export const minColumns = 3;
const maxColumns = 16;
const minColumnWidth = 72;
const maxColumnWidth = 340;
/** In a narrow column, the kubelet keeps its name for as long as kube-proxy has room for its icon. */
const agentWidths = { kubelet: 51, icon: 18 };
const agentGap = 8;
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
 * `notesHeight` is for what the layer says about the node, and `gap` is that of the control plane.
 */
export function columnHeights(form: Fit['agents'] | undefined, notesHeight: number, gap = 0) {
  const hasAgents = form !== undefined;
  const [header, agent] = form === 'roomy' ? [30, 30] : [26, 24];

  const toNotes = header + (hasAgents ? agent + 8 : 0);
  // The kubelet's arrow to the runtime grows with the control plane's, up to 30 pixels.
  const arrowRoom = hasAgents ? clamp(Math.round(gap * 0.7) - 13, 0, 22) : 0;
  const toWell = toNotes + Math.max(notesHeight, arrowRoom);
  const toRows = toWell + (hasAgents ? 22 : 8);
  return { header, agent, hasAgents, hasNotes: notesHeight > 0, toNotes, toWell, toRows };
}

type Heights = ReturnType<typeof columnHeights>;

function kubeletWidthOf(place: ColumnPlace, focus: Focus): number {
  const both = place.w - 2 * insetOf(place) - agentGap;
  const hasProxy = showsComponent(focus, 'kube-proxy');
  const hasName = both >= agentWidths.kubelet + (hasProxy ? agentWidths.icon : 0);
  return Math.max(both / 2, hasName ? agentWidths.kubelet : 0);
}

/** Below a control plane in one box, a kubelet without kube-proxy takes the column's width. */
const isKubeletWide = (focus: Focus): boolean =>
  !showsComponent(focus, 'kube-proxy') && focus.narrowed?.isOneBox === true;

/** The agents' edges pass between the header's name and its status, and enter their tiles from above. */
function crossingsOf(place: ColumnPlace, focus: Focus) {
  if (isKubeletWide(focus)) return { crossingX: place.w / 2, lastCrossingX: place.w / 2 };

  const end = insetOf(place) + kubeletWidthOf(place, focus);
  // In a narrow column, kube-proxy's edge makes way for the power button.
  const lastCrossingX = clamp(place.w - 26, end + agentGap, end + agentGap + 6);
  return { crossingX: end - clamp(place.w * 0.055, 5, 11), lastCrossingX };
}

/** On a narrow node, a badge hides the kubelet's edge. That edge's cross then goes between the name and the power button. */
export const hasCrossInHeader = ({ kind, w, crossingX = 0 }: Box): boolean =>
  kind === 'node' && w < 120 && crossingX >= 44;

const wrappedCountdownHeight = 30;

/** Whether a countdown can take two lines at the column's foot. Rows that scroll can bring any pod there. */
export function hasFreeFoot({ rows, rowsHeight, window }: MapLayout, column: Column): boolean {
  const foot = { ...column, y: bottom(column) - wrappedCountdownHeight, h: wrappedCountdownHeight };
  const isCovered = rows.some(({ marks }) => marks.some((mark) => overlap(mark, foot) > 0));
  return rowsHeight <= window.h && !isCovered;
}

export function createColumn(
  place: ColumnPlace,
  { y, h }: Pick<Column, 'y' | 'h'>,
  heights: Heights,
  focus: Focus,
): Column {
  const { header, toWell, hasAgents } = heights;
  const inset = insetOf(place);
  const well = { x: place.x + inset, y: y + toWell, w: place.w - 2 * inset, h: h - toWell - inset };
  const crossings = hasAgents && place.kind === 'node' && crossingsOf(place, focus);
  return { ...place, ...crossings, y, h, headerHeight: header, well, hasAgents };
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

function agentsOf(column: Column, heights: Heights, content: MapContent): NodeBand {
  const { focus } = content;
  const { header, agent: h, hasNotes } = heights;
  const { well, crossingX = 0, lastCrossingX = 0 } = column;
  const y = column.y + header;
  const w = isKubeletWide(focus) ? well.w : kubeletWidthOf(column, focus);
  const kubelet = tileIn(column, 'kubelet', { x: well.x, y, w, h });
  // In a figure of a request, kube-proxy is the only component, and has room for its name.
  const isProxyAlone = focus.narrowed?.components.join() === 'kube-proxy';
  const span = isProxyAlone
    ? { x: well.x, w: Math.min(well.w, 120) }
    : { x: right(kubelet) + agentGap, w: well.w - agentGap - w };
  const proxy = tileIn(column, 'kube-proxy', { ...span, y, h });
  const runtime = runtimeOf(column);

  // What a layer says about the node is between the two, and the edge passes to the left of it.
  const x = hasNotes ? column.x + notesIndent(column) - 4 : midX(kubelet);
  const toRuntime = [
    { x, y: y + h },
    { x, y: well.y },
  ];

  const ys = isPoweredOff(content, column.machines[0]) ? [column.y] : [column.y, y];
  const entranceAt = (offset: number): Line =>
    ys.map((each) => ({ x: column.x + offset, y: each }));

  return {
    boxes: [column],
    tiles: [kubelet, proxy, runtime],
    edges: [standing(kubelet, runtime, toRuntime)],
    entrances: [
      { tile: kubelet, line: entranceAt(crossingX) },
      { tile: proxy, line: entranceAt(lastCrossingX) },
    ],
  };
}

export function layoutAgents(column: Column, heights: Heights, content: MapContent): NodeBand {
  if (column.kind === 'node') return agentsOf(column, heights, content);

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
