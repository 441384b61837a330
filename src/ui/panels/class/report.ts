// A learner's progress as a link that a teacher can read. It isn't signed, so it can't be verified.
import * as v from 'valibot';
import { scoreKey } from '#lesson/exam.ts';
import { reportSchema, type Report } from '../../storage/classroom.ts';
import { mapValues } from '../../storage/kind.ts';
import type { Progress } from '../../storage/progress.ts';
import { isBegun, type SavedStep } from '#lesson/attempt.ts';

/** A finished lesson is reported as such, even while the learner repeats it. */
export function reportOf(progress: Progress, name: string, atMs: number): Report {
  const { done, alone, scores, left, doneFrom, attempts } = progress;
  const firstSteps = { ...mapValues(left, ({ attempt }) => attempt.firstStep), ...doneFrom };
  const graded = attempts.flatMap((each) =>
    each.percent === undefined
      ? []
      : [{ exam: scoreKey(each), atMs: each.endsAtMs, percent: each.percent }],
  );

  return {
    name,
    done: [...done],
    started: mapValues(left, (saved) => (hasWorkedIn(saved) ? saved.place.step + 1 : undefined)),
    alone: [...alone],
    scores,
    atMs,
    from: mapValues(firstSteps, (step) => (step > 0 ? step + 1 : undefined)),
    attempts: graded.toSorted((a, b) => a.atMs - b.atMs),
  };
}

/** Opening a teacher's link to a later step is no progress yet. */
function hasWorkedIn(saved: SavedStep): boolean {
  const { place, attempt, work } = saved;
  const firstStep = attempt.firstStep ?? 0;
  if (firstStep === 0) return isBegun(saved);
  return place.step > firstStep || (work?.inputs.length ?? 0) > 0;
}

/** The link's fragment: `#report=` followed by base64url-encoded JSON. */
export function encodeReport(report: Report): string {
  const base64 = btoa(String.fromCharCode(...new TextEncoder().encode(JSON.stringify(report))));
  return `#report=${base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
}

/** Finds the reports in any text, such as a chat log. */
export function findReports(text: string): {
  readonly reports: readonly Report[];
  readonly damaged: number;
} {
  const reports: Report[] = [];
  let damaged = 0;
  for (const [, packed = ''] of text.matchAll(/#report=([\w-]*)/g)) {
    try {
      const bytes = Uint8Array.from(
        atob(packed.replaceAll('-', '+').replaceAll('_', '/')),
        (letter) => letter.charCodeAt(0),
      );
      reports.push(v.parse(reportSchema, JSON.parse(new TextDecoder().decode(bytes))));
    } catch {
      damaged++;
    }
  }

  return { reports, damaged };
}
