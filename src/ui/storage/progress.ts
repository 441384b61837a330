// A learner's progress as one value, read from and written to its two keys.
import { withExam } from '#lesson/exam.ts';
import { mapValues } from './kind.ts';
import type { PageStorage } from './page-storage.ts';
import type { StoredCourse, StoredResults } from './progress-fields.ts';
import { stored } from './registry.ts';
import { sameJson } from '#lib/equality.ts';

export type Progress = StoredCourse & Omit<StoredResults, 'best' | 'firstSteps'>;

/** Includes whatever a tab of format 1 has added to the first key, and restores what it has dropped. */
export function readProgress(storage: PageStorage): Progress {
  const course = storage.read(stored.course);
  const { best, firstSteps, ...results } = storage.read(stored.results);
  const left = mapValues(course.left, (saved, id) => {
    const firstStep = saved.attempt.firstStep ?? firstSteps[id] ?? 0;
    const isKnown = firstStep === 0 || firstStep > saved.place.step;
    return isKnown ? saved : { ...saved, attempt: { ...saved.attempt, firstStep } };
  });
  const finishedFrom = (id: string) =>
    results.doneFrom[id] ?? (id in left ? undefined : firstSteps[id]) ?? 0;

  return {
    ...course,
    ...results,
    left,
    scores: mapValues({ ...best, ...course.scores }, (score, key) =>
      Math.max(score, best[key] ?? 0),
    ),
    attempts: withExam(results.attempts, course.exam),
    doneFrom: Object.fromEntries(course.done.map((id) => [id, finishedFrom(id)])),
  };
}

/** Writes only the keys that change. */
export function writeProgress(storage: PageStorage, progress: Progress): void {
  const { attempts, doneFrom, earlierWork, helped, ...course } = progress;
  const results: StoredResults = {
    attempts: withExam(attempts, course.exam),
    doneFrom,
    earlierWork,
    helped,
    best: course.scores,
    firstSteps: mapValues(course.left, ({ attempt }) => attempt.firstStep),
  };

  if (!sameJson(results, storage.read(stored.results))) storage.write(stored.results, results);
  if (!sameJson(course, storage.read(stored.course))) storage.write(stored.course, course);
}

/** Brings each of the two keys up to date with the other. */
export function mergeProgress(storage: PageStorage): void {
  writeProgress(storage, readProgress(storage));
}

export const hasBegunCourse = ({ done, left }: Progress): boolean =>
  done.length + Object.keys(left).length > 0;
