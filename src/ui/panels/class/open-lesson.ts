// Opens a lesson at the step that a teacher's link names.
import { continueLesson, lessonStore, startLesson } from '../lesson/lesson-store.ts';

/**
 * `step` counts from 1. A learner who has already reached it continues where they were, so a reload
 * loses nothing.
 */
export async function openLessonAt(id: string, step: number): Promise<void> {
  const reached = lessonStore.getState().progress.left[id]?.place.step ?? -1;
  if (reached >= step - 1) return continueLesson(id);
  await startLesson(id, step - 1);
}
