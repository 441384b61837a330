// Opens a lesson at the step that a teacher's link names.
import { continueLesson, startLesson } from '../lesson/lesson-store.ts';
import type { Page } from '../../store/page.ts';

/**
 * `step` counts from 1. A learner who has already reached it continues where they were, so a reload
 * loses nothing.
 */
export async function openLessonAt(page: Page, id: string, step: number): Promise<void> {
  const reached = page.lesson.state.progress.left[id]?.place.step ?? -1;
  if (reached >= step - 1) return continueLesson(page, id);
  await startLesson(page, id, step - 1);
}
