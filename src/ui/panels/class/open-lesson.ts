// Opens a lesson at the step specified in a teacher's link.
import { continueLesson, startLesson } from '../lesson/lesson-player.ts';
import type { Page } from '../../store/page.ts';

/**
 * `step` is 1-based. A learner who has already reached it continues where they left off, so a
 * reload loses nothing.
 */
export async function openLessonAt(page: Page, id: string, step: number): Promise<void> {
  const reached = page.lesson.state.progress.left[id]?.place.step ?? -1;
  if (reached >= step - 1) return continueLesson(page, id);
  await startLesson(page, id, step - 1);
}
