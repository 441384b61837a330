// Shares out the map's space. The window and the machines decide how large things are, and the rows
// decide only what is folded.
import { controlPlaneId, shows } from '#scene/draw/map/focus.ts';
import type { Size } from '../../../design/size.ts';
import { isSystem } from '../../../store/mirror/system-pods.ts';
import type { Fit, MapContent } from '../content/content.ts';
import { clamp } from './geometry.ts';
import { emptyRowsHeight, layoutMap, markerHeight, minWindowHeight } from './layout.ts';
import type { MapLayout } from './plan.ts';
import { usualRowHeight } from './row-layout.ts';
import { handOutHeight, heightOf, widestGap, type SpareOptions } from './spare-height.ts';

const zooms = [2.4, 2, 1.7, 1.45, 1.3, 1.25, 1.15];
/** A magnified map keeps columns this wide, so that it says no less than before. */
const columnWidth = 215;
const minWidth = 440;
/** The height that must be left for rows, for the machines to be whole, to be roomy and to be magnified. */
const rowsRoom = { least: 88, roomy: 6 * usualRowHeight, magnified: 7.5 * usualRowHeight };
/** Leaves room for an outline around the outermost machines. */
export const margin = 3;

/** The size of a pane in the map's own pixels. */
export const roomIn = ({ width, height }: Size, zoom: number): Size => ({
  width: Math.max(260, Math.floor((width - 2 * margin) / zoom)),
  height: Math.floor(height / zoom),
});

/** The width of the labels at the left. A long name wraps, because it mustn't move the columns. */
export function sideOf({ rows, focus, details }: MapContent, width: number): number {
  const own = rows.filter((row) => !isSystem(row));
  // A learner who has only just met pods doesn't know about their owners yet.
  const isBare = own.every(({ kind, lines }) => kind === 'unowned' && lines.length === 0);
  // Without masters or namespaces either, the labels' column would be empty, and push the nodes off center.
  const hasLabels = shows(focus, 'masters') || own.some(({ namespace }) => namespace !== 'default');
  const isPlain = !shows(focus, 'workers') || !hasLabels;
  if (isBare && isPlain && (details?.layer ?? 'status') === 'status') return 0;

  // On a laptop, the columns need the room for their components' icons.
  return Math.round(clamp(width * 0.245, 84, clamp(width * 0.2, 168, 200)));
}

export interface FitOptions extends SpareOptions {
  /** The user's own magnification. */
  readonly scale?: number;
  /** Keeps the control plane open, unless the user has folded it or it leaves no room for a row. */
  readonly needsControlPlane?: boolean;
  /** A lesson's step is sized and centered for what it shows, and avoids scrolling. */
  readonly isComposed?: boolean;
}

const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);

/**
 * The height that a fit leaves for rows, and what `all` of them need. With the `least`, they scroll
 * only because some are open.
 */
function measureRows(content: MapContent, size: Size, fit: Fit) {
  const { width, height } = roomIn(size, fit.zoom);
  const layout = layoutMap(
    { ...content, reservesRow: false },
    { width, height: Infinity },
    { ...fit, minRowsHeight: 0 },
  );
  const { rows } = layout;
  const all = sum(rows.map((row) => heightOf(row, layout)));
  const closed = sum(rows.map(({ frame, h }) => (frame ? usualRowHeight : h)));
  // What a few pods may need later isn't worth moving the machines for.
  const heights = rows.map((each) =>
    each.row.pods.length > layout.columns.length ? heightOf(each, layout) : each.h,
  );
  const tallest = Math.max(0, ...heights);

  return {
    room: height - (layout.height - layout.window.h),
    all,
    least: Math.min(all, Math.max(closed, tallest + markerHeight)),
  };
}

function widthToMagnify({ machines, focus }: MapContent, side: number): number {
  const counts = ['master', 'worker'].map(
    (role) => machines.filter((machine) => machine.role === role).length,
  );
  const columns = shows(focus, 'workers') ? Math.max(...counts) : 1;
  return Math.max(minWidth, side + Math.min(columns, 5) * columnWidth);
}

/** The largest picture with nothing folded. */
function chooseSize(content: MapContent, size: Size, { scale = 1, isComposed }: FitOptions): Fit {
  const measured = isComposed
    ? content
    : { ...content, rows: [], details: undefined, hasVisitors: true };
  const fitAt = (zoom: number, form: Fit['agents'] = 'roomy'): Fit => ({
    controlPlane: form,
    agents: form,
    areExtrasFolded: isComposed === true,
    side: sideOf(content, roomIn(size, zoom).width),
    zoom,
    top: 0,
  });

  const leaves = (fit: Fit, usual: number) => {
    const { room, all } = measureRows(measured, size, fit);
    return room >= (isComposed ? Math.max(all, emptyRowsHeight) : usual);
  };

  const magnified = zooms
    .map((zoom) => fitAt(zoom * scale))
    .filter(({ zoom, side }) => size.width / zoom >= widthToMagnify(content, side))
    .find((fit) =>
      // In free play, magnification gets only what the gaps and the tray leave.
      leaves(isComposed ? fit : { ...fit, gap: widestGap, hasTray: true }, rowsRoom.magnified),
    );
  const fit = magnified ?? fitAt(scale, leaves(fitAt(scale), rowsRoom.roomy) ? 'roomy' : 'compact');
  return { ...fit, areExtrasFolded: false };
}

/** Folds the add-ons and the untouched namespaces, and then the control plane, until the rows fit. */
function fold(content: MapContent, size: Size, full: Fit, options: FitOptions): Fit {
  const { needsControlPlane, isComposed, current } = options;
  const { subject, folded } = content.focus;
  const lean = { controlPlane: 'folded', agents: 'compact' } as const;
  const isNeeded =
    needsControlPlane === true && measureRows(content, size, full).room >= minWindowHeight;
  const staysOpen = isNeeded || subject.includes(controlPlaneId);
  const staysFolded =
    folded.includes(controlPlaneId) || (current?.controlPlane === 'folded' && !staysOpen);

  const first = staysFolded ? { ...full, ...lean } : full;
  const whole = measureRows(content, size, first);
  if (whole.all <= whole.room && current?.areExtrasFolded !== true) return first;

  const second = { ...first, areExtrasFolded: true };
  const isInLayer = (content.details?.layer ?? 'status') !== 'status';
  const { room, all, least } = measureRows(content, size, second);
  return staysOpen || (isComposed || isInLayer ? all : least) <= room
    ? second
    : { ...second, ...lean };
}

/**
 * If even a folded control plane leaves no room for a few rows, the lane goes, and then the agents.
 * A story's arrows need both, so they stay for as long as all the rows fit.
 */
function omitForRows(content: MapContent, size: Size, fit: Fit, { current }: FitOptions): Fit {
  if (fit.controlPlane !== 'folded') return fit;

  const bare = { ...content, rows: [], details: undefined, hasVisitors: true };
  const all = current?.omits === undefined ? measureRows(content, size, fit).all : Infinity;
  const needed = clamp(all, minWindowHeight, rowsRoom.least);
  const fits: readonly Fit[] = [fit, { ...fit, omits: 'lane' }];
  const roomy = fits.find((each) => measureRows(bare, size, each).room >= needed);
  return roomy ?? { ...fit, omits: 'lane-and-agents' };
}

/** How to draw the map in a pane of `size` CSS pixels. Rows that still don't fit will scroll. */
export function chooseFit(content: MapContent, size: Size, options: FitOptions = {}): Fit {
  const folded = fold(content, size, chooseSize(content, size, options), options);
  const lean = options.isFreePlay === true ? omitForRows(content, size, folded, options) : folded;
  const fit = handOutHeight(content, roomIn(size, lean.zoom), lean, options);
  if (options.isComposed !== true || content.focus.only === undefined) return fit;

  const { room, all } = measureRows(content, size, fit);
  const spare = Math.max(0, room - Math.max(all, emptyRowsHeight));
  return { ...fit, minRowsHeight: emptyRowsHeight, top: (spare * fit.zoom) / 2 };
}

/** The height in CSS pixels at which nothing would scroll, or 0 if the pane has it. */
export function neededHeight(layout: MapLayout, paneHeight: number): number {
  const { height, rowsHeight, window, fit } = layout;
  const hidden = rowsHeight > window.h ? rowsHeight - window.h - markerHeight : 0;
  const needed = Math.ceil((height + hidden) * fit.zoom);
  return needed > Math.ceil(paneHeight) ? needed : 0;
}
