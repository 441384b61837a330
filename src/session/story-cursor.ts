// The user's position in the current story. The player uses it to decide which moment to show.
import type { EventId } from '#kernel/host.ts';
import type { Story, StoryStep } from '#scene/story/story.ts';
import type { ShownStory } from './protocol.ts';

/** Looks up a story in the displayed run. */
type FindStory = (root: EventId) => Story | undefined;

/** Tracks which story is open and at which step, and builds story updates for the page. */
export class StoryCursor {
  root: EventId | undefined;
  /** The index of the current step, or -1 before the first. */
  at = -1;
  isAtEnd = false;
  private waitedMs = 0;
  private sent: ShownStory | undefined;
  /** Whether the requested story doesn't exist and the page must be notified. */
  private isMissing = false;

  begin(root: EventId | undefined): void {
    this.root = root;
    this.at = -1;
    this.isAtEnd = false;
  }

  /**
   * Sets the next step to `step` (1-based). Of the steps that haven't happened yet, only the first
   * can be next.
   */
  placeBefore(step: number, find: FindStory): void {
    const happened = this.story(find)?.steps.length ?? 0;
    const passed = Math.min(Math.max(0, step - 1), happened);
    this.at = passed - 1;
  }

  /** Records that the event has no story. */
  miss(): void {
    this.begin(undefined);
    this.isMissing = true;
  }

  story(find: FindStory): Story | undefined {
    return this.root === undefined ? undefined : find(this.root);
  }

  /** The step after the current one, if it has already happened. */
  next(find: FindStory): StoryStep | undefined {
    return this.story(find)?.steps[this.at + 1];
  }

  forward(): void {
    this.at++;
  }

  /**
   * `waitedMs` is how much virtual time the player ran before finding that there are no more steps.
   */
  end(waitedMs = 0): void {
    this.waitedMs = waitedMs;
    this.isAtEnd = true;
  }

  /**
   * Goes back one step, or from the conclusion to the last step. Returns the step to show, or
   * undefined if there is no earlier one.
   */
  back(find: FindStory): StoryStep | undefined {
    if (this.isAtEnd) this.isAtEnd = false;
    else if (this.at > 0) this.at--;
    else return undefined;
    return this.story(find)?.steps[this.at];
  }

  /**
   * The update for the page: undefined if nothing has changed since the last call, null if the
   * story was closed.
   */
  takeUpdate(find: FindStory, isSearching: boolean): ShownStory | null | undefined {
    const story = this.story(find);
    if (story === undefined) {
      const had = this.sent !== undefined || this.isMissing;
      this.isMissing = false;
      this.sent = undefined;
      return had ? null : undefined;
    }

    const { sent, at, isAtEnd } = this;
    const isSame =
      sent !== undefined &&
      sent.story.root === story.root &&
      sent.story.steps.length === at + 1 &&
      sent.isAtEnd === isAtEnd &&
      sent.isSearching === isSearching &&
      sent.story.isOver === (story.isOver && at + 1 === story.steps.length);
    if (isSame) return undefined;

    const steps = story.steps.slice(0, at + 1);
    const nowMs = steps.at(-1)?.atMs ?? 0;
    const beforeMs = steps.at(-2)?.atMs ?? nowMs;
    this.sent = {
      // Hide later steps, and the end of the story, until the user gets there.
      story: {
        ...story,
        steps,
        unfolded: undefined,
        bursts: undefined,
        isOver: story.isOver && steps.length === story.steps.length,
      },
      sinceMs: isAtEnd ? this.waitedMs : nowMs - beforeMs,
      isAtEnd,
      isSearching,
    };

    return this.sent;
  }

  /** Forces a full update, for a new page or run. */
  forget(): void {
    this.sent = undefined;
  }
}
