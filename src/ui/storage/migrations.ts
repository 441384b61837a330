// Reads data in the forms that the page no longer writes.
import type { SavedStep } from '#lesson/attempt.ts';
import type { Lesson } from '#lesson/lesson.ts';
import type { PackedKinds } from './kind.ts';
import type { PageStorage } from './page-storage.ts';
import { stored } from './registry.ts';
import type { Drafts } from './saved-cluster.ts';
import { mergeProgress } from './progress.ts';
import { sameJson } from '#lib/equality.ts';

/** Takes in what a tab of format 1 has written. One may still be open, so call it on every load. */
export function migrate(storage: PageStorage): void {
  mergeProgress(storage);
  moveLessonDraft(storage);
}

/** Such a tab reads its draft once, and then overwrites whatever else has been stored there. */
function moveLessonDraft(storage: PageStorage): void {
  const old = storage.read(stored.oldLessonDraft);
  if (old === undefined) return;

  const { lessonDraft, earlierLessonDrafts: earlier } = stored;
  storage.update(lessonDraft, (draft) => draft ?? old);
  if (!sameJson(storage.read(lessonDraft), old))
    storage.update(earlier, (others) => earlier.merge([old], others));
  if (!storage.hasUnsavedWork) storage.write(stored.oldLessonDraft, undefined);
}

/** Removes and returns a lesson's unsaved text from before attempts had records of their own. */
export function takeOldDrafts(storage: PageStorage, lessonId: string): Drafts | undefined {
  const course = storage.read(stored.course);
  const { [lessonId]: taken, ...drafts } = course.drafts;
  if (taken !== undefined) storage.write(stored.course, { ...course, drafts });
  return taken;
}

/**
 * The first progress links were lists, such as `first-pod,dns!,declare:less`: what is done, what is
 * done unaided, and a step that was reached. A task's step has no seed, so it can't be resumed.
 */
export function readProgressList(
  list: string,
  lessons: readonly Lesson[],
  taskIds: readonly string[],
): PackedKinds {
  const parts = list.split(',');
  const ids = [...lessons.map(({ id }) => id), ...taskIds];
  const alone = ids.filter((id) => parts.includes(`${id}!`));
  const done = ids.filter((id) => parts.includes(id) || alone.includes(id));
  const places = lessons.flatMap(({ id, steps }): [string, SavedStep][] => {
    const step = steps.findLastIndex((each) => parts.includes(`${id}:${each.id}`));
    const stepId = steps[step]?.id ?? '';
    return step > 0 ? [[id, { stepId, place: { step, answers: {} }, attempt: {} }]] : [];
  });

  const course = { done, alone, left: Object.fromEntries(places), last: places.at(-1)?.[0] };
  const results = { doneFrom: Object.fromEntries(done.map((id) => [id, 0])) };
  return {
    [stored.course.key]: { version: 1, value: course },
    [stored.results.key]: { version: 1, value: results },
  };
}
