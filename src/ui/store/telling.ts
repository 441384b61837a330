// Story navigation: start, next, back, leave.
import { t } from 'i18next';
import type { ShownStory } from '#session/protocol.ts';
import { showNews } from './notices.ts';
import { session } from './session-client.ts';
import { storyStore, offerStory, setPlaysOn } from './story-store.ts';
import type { EventId } from './types.ts';
import { waitFor } from './wait-for.ts';

/**
 * Tells the story that began with that event, from its first step or from the one named (counted
 * from 1).
 */
export function tell(root: EventId, step?: number): void {
  offerStory(undefined);
  setPlaysOn(false);
  session.control({ control: 'tell', root, ...(step === undefined ? {} : { step }) });
}
/** As `tell`, for a press on a past action. It says so if the action has no story. */
export async function retell(root: EventId): Promise<void> {
  tell(root);
  if ((await settledStory()) === undefined) showNews(t('story.none', { ns: 'page' }));
}
/**
 * The current story, once the session has handled everything sent so far and has found the step it
 * was looking for.
 */
export async function settledStory(): Promise<ShownStory | undefined> {
  // The session handles messages in order, so any answer means that earlier controls have been
  // handled.
  await session.query({ query: 'presets' });
  return (
    await waitFor(storyStore, ({ told, isComing }) => !isComing && told?.isSearching !== true)
  ).told;
}
/** Leaves the story; the cluster goes on. */
export function leaveStory(): void {
  setPlaysOn(false);
  session.control({ control: 'tell', root: undefined });
}
/** Leaves any story and stands still at a moment of the run. */
export function pauseAt(toMs: number): void {
  if (storyStore.getState().told !== undefined) leaveStory();
  session.control({ control: 'pause' });
  session.control({ control: 'seek', toMs });
}
export function nextStep(): void {
  session.control({ control: 'next-step' });
}
export function previousStep(): void {
  setPlaysOn(false);
  session.control({ control: 'previous-step' });
}
