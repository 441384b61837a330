// Moves through the current story on behalf of a link or a script, which must know when a step has
// been reached.
import { nextStep, settledStory, tell } from './telling.ts';
import type { Page } from './page.ts';

/**
 * Shows step `step` (from 1), running the cluster as far as needed. A step past the last one shows
 * the story's end.
 */
export async function goToStep(page: Page, step: number): Promise<void> {
  let told = await settledStory(page);
  if (told === undefined || (told.story.steps.length === step && !told.isAtEnd)) return;
  tell(page, told.story.root, step);
  for (
    told = await settledStory(page);
    told?.isAtEnd === false && told.story.steps.length < step;
    told = await settledStory(page)
  )
    nextStep(page);
}
