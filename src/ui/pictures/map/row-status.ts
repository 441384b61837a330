// On the map, each workload is a row of pods. In a closed (collapsed) row, a pod can be too small
// to show a status such as CrashLoopBackOff, so the user would see red without a reason. This adds
// one note with that status to the row.
//
// It looks for a gap between the things that are already placed, and tries ever shorter wordings:
// with the number of pods, without it, abbreviated, and finally cut off with an ellipsis.
//
// Invariants: the note never moves anything or makes the row taller, so the map doesn't jump when a
// pod fails. It covers no pod, and repeats no status that a pod shows. Sizes are in pixels.
import { quote } from '#scene/draw/map/layer.ts';
import { failingOf, shortStatusOf } from './layout/cell-layout.ts';
import type { MapContent } from './content/content.ts';
import { bottom, right, type Rect } from './layout/geometry.ts';
import type { Note, PodMark } from './layout/plan.ts';
import { measure, wrapFacts } from './layout/wrap.ts';

const padding = 6;
const minWidth = 24;
const gap = 2;

/** The widest part of `line` that nothing covers. */
function freePart(line: Rect, taken: readonly Rect[]): Rect {
  const across = taken
    .filter((each) => each.y < bottom(line) && bottom(each) > line.y)
    .toSorted((a, b) => a.x - b.x);

  // An obstacle just past the end closes the last free part.
  const end = { ...line, x: right(line) + gap, w: 0 };
  let widest = { ...line, w: 0 };
  let x = line.x;
  for (const each of [...across, end]) {
    const w = Math.min(each.x - gap, right(line)) - x;
    if (w > widest.w) widest = { ...line, x, w };
    x = Math.max(x, right(each) + gap);
  }

  return widest;
}

function cutToFit(words: string, width: number): string {
  let cut = words;
  while (measure(cut) > width && cut.length > 1) cut = `${cut.replace(/.…?$/, '')}…`;
  return cut;
}

/**
 * Returns one note, or none if it isn't needed or has no room. `marks` are the drawn pods, and
 * `lines` the strips where the note may go, best first. It never covers `taken`, and covers
 * `yielding` (the row's pod count) only if no wording fits otherwise.
 */
export function placeStatus(
  marks: readonly PodMark[],
  lines: readonly Rect[],
  taken: readonly Rect[],
  yielding: readonly Rect[],
  { say }: MapContent,
): readonly Note[] {
  const failing = failingOf(marks.flatMap(({ pods }) => pods));
  const unlabeled = failing.find((pod) =>
    marks.every(({ status, pods }) => status === undefined || pods[0].status !== pod.status),
  );
  if (unlabeled === undefined) return [];

  const count = failing.filter(({ status }) => status === unlabeled.status).length;
  const wordings = [`${count} ${unlabeled.status}`, unlabeled.status, shortStatusOf(unlabeled)];
  const choices = [[...taken, ...yielding], taken].flatMap((obstacles) => {
    const rooms = lines.map((line) => freePart(line, [...marks, ...obstacles]));
    return wordings.flatMap((words) =>
      rooms.map((room) => ({ words, room, w: measure(words) + padding })),
    );
  });

  // If nothing fits, take the widest room. `>=` picks its last choice, the shortest wording.
  const { words, room, w } =
    choices.find((each) => each.w <= each.room.w) ??
    choices.reduce((best, each) => (each.room.w >= best.room.w ? each : best));
  if (room.w < minWidth) return [];

  const texts = wrapFacts(
    [quote(cutToFit(words, room.w - padding), { tone: 'bad' })],
    Infinity,
    say,
  );

  return [{ ...room, w: Math.min(w, room.w), id: 'status', look: 'status', texts }];
}
