// Places the nodes as columns, each with its agents above the runtime that holds its pods.
import type { MachineRecord } from '#scene/history/records.ts';
import type { Form } from './content.ts';
import { standing, tileIn, tilesAlong } from './control-plane-layout.ts';
import { bottomOf, clamp, leftOf, midX, midY, right, rightOf } from './geometry.ts';
import { rounded, topOf, type Line } from './geometry.ts';
import { spread, type Band, type Column, type Frame, type Tile } from './plan.ts';

const maxColumns = 16;
const minColumnWidth = 72;
const maxColumnWidth = 340;
/** In a narrower column, the two agents are stacked. */
const sideBySideWidth = 150;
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
  const slots = clamp(Math.floor((width - side + gap) / (minColumnWidth + gap)), 3, maxColumns);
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
export function columnHeights(width: number, form: Form | undefined, notesHeight: number) {
  const isStacked = width < sideBySideWidth && form !== 'folded';
  const header = form === 'roomy' ? 30 : 26;
  const agent = form === 'roomy' && !isStacked ? 30 : 23;
  const sideBySide = agent + (form === 'folded' ? 4 : 9);
  const agents = isStacked ? 2 * agent + 4 + 7 : sideBySide;
  const hasWell = form !== 'folded';

  const toNotes = header + (form === undefined ? 0 : agents);
  const toWell = toNotes + notesHeight;
  const wellHeader = form === undefined ? 8 : 22;
  const toRows = toWell + (hasWell ? wellHeader : 2);
  return {
    isStacked,
    header,
    agent,
    hasAgents: form !== undefined,
    hasWell,
    toNotes,
    toWell,
    toRows,
  };
}

type Heights = ReturnType<typeof columnHeights>;

export function createColumn(place: ColumnPlace, y: number, h: number, heights: Heights): Column {
  const { header, toWell, hasAgents, hasWell } = heights;
  const inset = place.w > 180 && hasWell ? 8 : 4;
  const well = { x: place.x + inset, y: y + toWell, w: place.w - 2 * inset, h: h - toWell - inset };
  return { ...place, y, h, headerHeight: header, well, hasAgents, hasWell };
}

export interface NodeBand extends Band {
  /** Each client of the API, and the line to it from the band's upper edge. */
  readonly entrances: readonly { readonly tile: Tile; readonly line: Line }[];
}

function runtimeOf(column: Column): Tile {
  const { x, y, w } = column.well;
  return tileIn(column, 'containerd', { x: x + 2, y: y + 2, w: Math.min(76, w - 4), h: 18 });
}

function sideBySideAgents(column: Column, heights: Heights): NodeBand {
  const { header, agent: h, toNotes, toWell } = heights;
  const { well } = column;
  const [y, w] = [column.y + header, (well.w - 12) / 2];
  const kubelet = tileIn(column, 'kubelet', { x: well.x, y, w, h });
  const proxy = tileIn(column, 'kube-proxy', { x: right(well) - w, y, w, h });
  const runtime = runtimeOf(column);
  const fork = { x: midX(column), y: midY(kubelet) };

  const straight = [bottomOf(kubelet), { x: midX(kubelet), y: well.y }];
  const x = column.x + 3;
  const aroundNotes = [
    leftOf(kubelet),
    { x, y: midY(kubelet) },
    { x, y: midY(runtime) },
    leftOf(runtime),
  ];

  return {
    boxes: [column],
    tiles: [kubelet, proxy, runtime],
    edges: [standing(kubelet, runtime, toWell > toNotes ? rounded(aroundNotes) : straight)],
    entrances: [
      { tile: kubelet, line: rounded([topOf(column), fork, rightOf(kubelet)]) },
      { tile: proxy, line: rounded([topOf(column), fork, leftOf(proxy)]) },
    ],
  };
}

/** Each edge that passes the other agent takes one of the column's margins. */
function stackedAgents(column: Column, { header, agent: h }: Heights): NodeBand {
  const [x, y, w] = [column.x + 8, column.y + header, column.w - 16];
  const kubelet = tileIn(column, 'kubelet', { x, y, w, h });
  const proxy = tileIn(column, 'kube-proxy', { x, y: y + h + 4, w, h });
  const runtime = runtimeOf(column);

  const [leftMargin, rightMargin] = [x - 4, x + w + 4];
  const toRuntime = [
    leftOf(kubelet),
    { x: leftMargin, y: midY(kubelet) },
    { x: leftMargin, y: midY(runtime) },
    { x: column.well.x + 1, y: midY(runtime) },
  ];
  const toProxy = [
    topOf(column),
    { x: midX(column), y: y - 3 },
    { x: rightMargin, y: y - 3 },
    { x: rightMargin, y: midY(proxy) },
    rightOf(proxy),
  ];

  return {
    boxes: [column],
    tiles: [kubelet, proxy, runtime],
    edges: [standing(kubelet, runtime, rounded(toRuntime))],
    entrances: [
      { tile: kubelet, line: [topOf(column), topOf(kubelet)] },
      { tile: proxy, line: rounded(toProxy) },
    ],
  };
}

/** The kubelet is in the middle, where the column's edge comes in. */
function foldedAgents(column: Column, { header, agent: h }: Heights): NodeBand {
  const area = { x: column.x + 5, y: column.y + header, w: column.w - 10, h };
  const shares = { 'kube-proxy': 1, kubelet: column.w > 140 ? 1.4 : 1, containerd: 1 };
  const [proxy, kubelet, runtime] = tilesAlong(column, area, shares) as [Tile, Tile, Tile];
  const y = area.y - 3;
  const toProxy = [topOf(column), { x: midX(column), y }, { x: midX(proxy), y }, topOf(proxy)];

  return {
    boxes: [column],
    tiles: [kubelet, proxy, runtime],
    edges: [standing(kubelet, runtime, [rightOf(kubelet), leftOf(runtime)])],
    entrances: [
      { tile: kubelet, line: [topOf(column), topOf(kubelet)] },
      { tile: proxy, line: rounded(toProxy, 3) },
    ],
  };
}

export function layoutAgents(column: Column, heights: Heights): NodeBand {
  if (column.kind === 'node' && !heights.hasWell) return foldedAgents(column, heights);
  if (column.kind === 'node')
    return (heights.isStacked ? stackedAgents : sideBySideAgents)(column, heights);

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
