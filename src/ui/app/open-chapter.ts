// What the picture's title names in Step through.
import type { Chapter } from '#scene/tell/story/chapters.ts';
import { chapterKindOf } from '#scene/tell/story/step-kinds.ts';
import type { StoryStep } from '#scene/tell/story/story.ts';

/**
 * The chapter of the step with this 1-based number. Several can begin at one step, and the steps of two can
 * alternate, so it needn't be the latest. Undefined for a step that is part of none.
 */
export function chapterOfStep<T extends Pick<Chapter, 'kind' | 'step'>>(
  chapters: readonly T[],
  step: Pick<StoryStep, 'kind' | 'beat'>,
  number: number,
): T | undefined {
  const begun = chapters.filter((each) => each.step <= number);
  return begun.findLast(({ kind }) => kind === chapterKindOf(step));
}
