// Tells the page about the story that the playhead is in, whenever that changes.
import type { Story } from '#scene/tell/story/story.ts';
import { isInStory, type Playhead, type Timeline } from './playhead.ts';
import type { ShownStory } from '../protocol.ts';

/** Hides the later steps, and the end of the story, until the user gets there. */
function showUpTo(playhead: Playhead, story: Story): ShownStory {
  const isSearching = playhead.kind === 'awaiting';
  const step = 'step' in playhead ? playhead.step : story.steps.length;
  const steps = story.steps.slice(0, isSearching ? Math.max(0, step - 1) : step);
  const isOver = story.isOver && steps.length === story.steps.length;

  const nowMs = steps.at(-1)?.atMs ?? 0;
  const beforeMs = steps.at(-2)?.atMs ?? nowMs;
  return {
    story: { ...story, steps, unfolded: undefined, bursts: undefined, isOver },
    sinceMs: playhead.kind === 'end' ? playhead.waitedMs : nowMs - beforeMs,
    isAtEnd: playhead.kind === 'end',
    isSearching,
  };
}

const keyOf = (shown: ShownStory | null): string =>
  shown === null
    ? ''
    : [
        shown.story.root,
        shown.story.steps.length,
        shown.story.isOver,
        shown.isAtEnd,
        shown.isSearching,
      ].join();

export class StoryUpdates {
  private sentKey: string | undefined = '';

  /** Undefined if nothing has changed since the last call, and null if no story is open. */
  take(playhead: Playhead, timeline: Timeline): ShownStory | null | undefined {
    const story = isInStory(playhead) ? timeline.story(playhead.root) : undefined;
    const shown = story === undefined ? null : showUpTo(playhead, story);
    if (keyOf(shown) === this.sentKey) return undefined;

    this.sentKey = keyOf(shown);
    return shown;
  }

  /** The page has asked for a story, and needs an answer even if there is none. */
  expectAnswer(): void {
    this.sentKey = undefined;
  }
}
