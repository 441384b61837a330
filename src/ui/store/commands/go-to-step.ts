// Navigates the current story for a link or a script, which needs to know when a step has been
// reached.
import { nextStep, settledStory, tell } from './story-navigation.ts';
import type { Page } from '../page.ts';

/**
 * Shows step `step` (1-based), running the cluster as far as needed. A step past the last one shows
 * the end of the story.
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
