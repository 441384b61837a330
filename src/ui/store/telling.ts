// Story navigation: start, next, back, leave.
import { session } from './session-client.ts';
import { storyStore } from './story-store.ts';
import type { EventId } from './types.ts';

/** Tells the story that began with that event, from its first step or from the one named (counted from 1). */
export function tell(root: EventId, step?: number): void {
  storyStore.setState({ offered: undefined, playsOn: false });
  session.control({ control: 'tell', root, ...(step === undefined ? {} : { step }) });
}
/** Leaves the story; the cluster goes on. */
export function leaveStory(): void {
  storyStore.setState({ playsOn: false });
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
  storyStore.setState({ playsOn: false });
  session.control({ control: 'previous-step' });
}
