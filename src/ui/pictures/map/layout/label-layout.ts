// Places what is left of a row's pods: its name, its count, its Service and its pods without a node.
import type { PodRecord } from '#scene/record/records.ts';
import { placeWaiting, widthToWait } from './cell-layout.ts';
import type { MapContent } from '../content/content.ts';
import { bottom, type Rect } from './geometry.ts';
import type { Label } from './plan.ts';
import type { Row, ServiceLine } from '../content/rows.ts';
import { headings, notes } from '../texts.ts';
import { lineHeight, measure, wrap } from './wrap.ts';

interface LabelContext {
  readonly content: MapContent;
  readonly side: number;
  readonly inTray: ReadonlySet<PodRecord>;
}

export const handleHeight = 16;
const nameHeight = 18;
/** The line below a name, for what has no room beside it. */
export const belowHeight = 14;

/** A wide label starts with a chevron. */
export const indentOf = (side: number): number => (side >= 112 ? 12 : 2);

/** A Service's line turns down between its handle and the first column. */
const endOf = (side: number) => side - (side >= 112 ? 12 : 8);

/** The type of a Service that can be reached from outside the cluster. */
export const publicTypeOf = ({ services }: ServiceLine): string | undefined =>
  services.flatMap(({ summary }) => /^(?:NodePort|LoadBalancer)/.exec(summary) ?? [])[0];

/** From the longest to the shortest. A name that doesn't fit is in the tooltip. */
function titlesOf(line: ServiceLine, row: Row, { content, side }: LabelContext): readonly string[] {
  const { services, hasIngress } = line;
  const type = publicTypeOf(line);
  const shortest = side >= 112 ? [] : ['svc'];
  if (type !== undefined) return type === 'NodePort' ? [type, ...shortest] : [type, 'LB'];

  const [{ name }] = services;
  const own = name === row.name || row.kind === 'service' ? 'Service' : name;
  const title = services.length > 1 ? content.say(notes.services({ count: services.length })) : own;
  if (hasIngress) return [`Ingress › ${title}`, 'Ingress'];
  return [title, 'Service', ...shortest];
}

export interface Handle extends Rect {
  readonly title: string;
}

/** A Service's mark, with the longest title that starts after `x`, or else with its shortest. */
export function placeHandle(
  line: ServiceLine,
  row: Row,
  x: number,
  y: number,
  context: LabelContext,
): Handle {
  const handles = titlesOf(line, row, context).map((title) => {
    const w = measure(title) + 10;
    return { title, x: endOf(context.side) - w, y, w, h: handleHeight };
  });

  return handles.find((each) => each.x >= x) ?? (handles.at(-1) as Handle);
}

/** A long name wraps. Its count follows the last line, or hangs below the label. */
export function placeLabel(row: Row, prefix: string, y: number, { side, content }: LabelContext) {
  const indent = indentOf(side);
  const w = Math.max(0, side - 4);
  const unnamed = row.kind === 'unknown' ? headings.unknown() : headings.unowned();
  const name = row.name === '' ? content.say(unnamed) : row.name.slice(prefix.length);
  const lines = side === 0 ? [] : wrap(name, w - indent, true);

  const hasCount = row.kind === 'workload' && row.object?.kind !== 'CronJob';
  const countWidth = hasCount
    ? measure(`${row.desired ?? 9}/${row.desired ?? 9}`.replaceAll('1', '0')) + 3
    : 0;
  const nameEnd = indent + Math.max(0, ...lines.map((line) => measure(line, true))) + 2;
  const h = nameHeight + Math.max(0, lines.length - 1) * lineHeight;

  const isCountBelow = hasCount && nameEnd + countWidth > w;
  const label: Label = { x: 0, y, w, h, lines, hasCount, isCountBelow };
  return { label, nameEnd, countWidth };
}

/**
 * A closed row has its first Service beside its name, or below a name that leaves no room. Pods
 * without a node take what is left, if need be the count's place, so that they move nothing.
 */
export function placeClosedLabel(row: Row, prefix: string, y: number, context: LabelContext) {
  const { label, nameEnd, countWidth } = placeLabel(row, prefix, y, context);
  const [indent, end] = [indentOf(context.side), endOf(context.side)];
  const [line] = row.lines;

  const beside = line && placeHandle(line, row, nameEnd + countWidth, y + 2, context);
  const isBelow = line !== undefined && beside !== undefined && beside.x < nameEnd;
  const handle = isBelow
    ? placeHandle(line, row, indent + widthToWait(9), bottom(label), context)
    : beside;
  const w = handle === undefined || isBelow ? label.w : handle.x;
  const isCountBelow = label.hasCount && nameEnd + countWidth > w;
  const count = isCountBelow
    ? [{ x: indent, y: bottom(label), w: countWidth, h: belowHeight }]
    : [];
  const placed = { label: { ...label, w, isCountBelow }, handle, marks: [], count };

  const pending = row.pods.filter((pod) => pod.node === '' && !context.inTray.has(pod));
  if (pending.length === 0) return placed;

  const wanted = widthToWait(pending.length);
  const x = Math.min(w - 3, end) - wanted;
  if (x >= nameEnd + countWidth) {
    const marks = placeWaiting(row, pending, { x, y, w: wanted, h: nameHeight });
    return { label: { ...label, w: x }, handle, marks, count };
  }

  const room = Math.max(12, (handle && isBelow ? handle.x - 2 : end) - indent);
  // A map without labels has room beside its one column.
  const area = {
    x: indent,
    y: bottom(label),
    w: context.side === 0 ? wanted : room,
    h: belowHeight,
  };

  return {
    label: { ...placed.label, hasCount: label.hasCount && !isCountBelow },
    handle,
    marks: placeWaiting(row, pending, area),
    count: [],
  };
}
