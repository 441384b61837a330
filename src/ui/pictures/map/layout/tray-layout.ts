// Places the tray "No node yet" over the lane, with as many of its pods as fit.
import type { PodRecord } from '#scene/record/records.ts';
import type { MapContent } from '../content/content.ts';
import type { Row } from '../content/rows.ts';
import { headings } from '../texts.ts';
import { placeInLine, placeWaiting } from './cell-layout.ts';
import { right, type Rect } from './geometry.ts';
import { hubId, type PodMark, type Tile, type Tray } from './plan.ts';
import { measure } from './wrap.ts';

const padding = 8;
/** Between the tray and the machines or tiles around it. */
const clearance = 4;
const maxHeight = 42;
/** A lower lane only separates the machines. */
const minLaneHeight = 36;
const podWidths = { least: 58, most: 136 };
const podGap = 5;
/** For `+5`. */
const restWidth = 30;
const reasonWidths = { least: 120, most: 300 };

/** The widest part of the lane without one of these tiles. */
function widestGap(lane: Rect, tiles: readonly Tile[]): Rect {
  const starts = [lane.x, ...tiles.map((tile) => Math.max(lane.x, right(tile) + clearance))];
  const gaps = starts.map((x) => {
    const ends = tiles.filter((tile) => right(tile) > x).map((tile) => tile.x - clearance);
    return { ...lane, x, w: Math.min(right(lane), ...ends) - x };
  });

  return gaps.reduce((widest, each) => (each.w > widest.w ? each : widest));
}

function placePods(pods: readonly PodRecord[], rowOf: (pod: PodRecord) => Row, area: Rect) {
  const fitIn = (w: number) => Math.floor((w + podGap) / (podWidths.least + podGap));
  const hasRest = fitIn(area.w) < pods.length;
  const room = hasRest ? area.w - restWidth - podGap : area.w;
  const count = Math.min(pods.length, fitIn(room));
  const w = Math.min(podWidths.most, (room + podGap) / count - podGap);

  const marks = placeInLine(pods.slice(0, count), rowOf, { ...area, w }, podGap);
  const [rest, last] = [pods.slice(count), marks.at(-1)];
  if (rest[0] === undefined || last === undefined) return marks;

  const place = { ...area, x: right(last) + podGap, w: restWidth };
  const others = placeWaiting(rowOf(rest[0]), rest, place);
  return [
    ...marks,
    ...others.map((mark): PodMark => ({ ...mark, ...place, name: `+${rest.length}` })),
  ];
}

/** `rows` are those that are drawn. Undefined if there are no such pods, or the lane has no room for one. */
export function layoutTray(
  { tray, say }: MapContent,
  rows: readonly Row[],
  lane: Rect,
  tiles: readonly Tile[],
): Tray | undefined {
  const rowOfPod = new Map(rows.flatMap((row) => row.pods.map((pod) => [pod, row])));
  const pods = (tray?.pods ?? []).flatMap((id) =>
    [...rowOfPod.keys()].filter((pod) => pod.id === id),
  );
  if (pods.length === 0 || lane.h < minLaneHeight) return undefined;

  // The tray may cover the load balancer, unless there is something to see there.
  const keptClear = tiles.filter(({ id, w }) => w > 0 && (id !== hubId || tray?.sparesHub));
  const free = widestGap(lane, keptClear);
  const h = Math.min(maxHeight, lane.h - 2 * clearance);
  const y = lane.y + (lane.h - h) / 2;

  const x = free.x + measure(say(headings.noNode()), true) + 2 * padding;
  const room = right(free) - padding / 2 - x;
  const { unschedulable } = pods.find((pod) => pod.unschedulable !== undefined) ?? {};
  const hasReason =
    unschedulable !== undefined &&
    room >= reasonWidths.least + podWidths.least + restWidth + podGap;
  const podsRoom = hasReason
    ? room - Math.max(reasonWidths.least, Math.min(reasonWidths.most, room / 2))
    : room;

  const area = { x, y: y + 4, w: podsRoom, h: h - 8 };
  const marks = placePods(pods, (pod) => rowOfPod.get(pod) as Row, area);
  const last = marks.at(-1);
  if (last === undefined) return undefined;
  if (!hasReason) return { x: free.x, y, w: right(last) + padding / 2 - free.x, h, marks };

  const start = right(last) + padding;
  const w = Math.min(right(free) - padding / 2 - start, measure(unschedulable) + 4);
  const reason = { x: start, y, w, h, text: unschedulable };
  return { x: free.x, y, w: right(reason) + padding / 2 - free.x, h, marks, reason };
}
