// The story that is told now, as the session says it, and the letters that travel in its present
// step.
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import type { ShownStory } from '#session/protocol.ts';
import type { Letter, Thing } from '#scene/story/story.ts';
import type { EventId } from './types.ts';

export interface StoryState {
  readonly told: ShownStory | undefined;
  /** A command was given whose story will be told as soon as the cluster has taken it. */
  readonly isComing: boolean;
  /** Under way now. The scene of their step is put in place when they have arrived. */
  readonly letters: readonly Letter[];
  /**
   * The things that the step of a story or a lesson highlights. While it is undefined, nothing is
   * dimmed.
   */
  readonly lit: ReadonlySet<Thing> | undefined;
  /** An action whose story is offered but not started: a typed line, or any action in a lesson. */
  readonly offered: { readonly root: EventId; readonly line: string } | undefined;
  /** Steps follow each other by themselves, slowly enough to read aloud. */
  readonly playsOn: boolean;
  /** Whether a button starts its story at once. In a lesson it only offers it. */
  readonly tellsAtOnce: boolean;
}

export const storyStore = createStore<StoryState>(() => ({
  told: undefined,
  isComing: false,
  letters: [],
  lit: undefined,
  offered: undefined,
  playsOn: false,
  tellsAtOnce: true,
}));

export function useStory<T>(select: (state: StoryState) => T): T {
  return useStore(storyStore, select);
}

/** Highlights things outside a story. An empty list ends that. */
export function lightThings(things: readonly Thing[]): void {
  const { told, lit = new Set() } = storyStore.getState();
  const next = new Set(things);
  if (told !== undefined || (next.size === lit.size && things.every((thing) => lit.has(thing))))
    return;
  storyStore.setState({ lit: next.size === 0 ? undefined : next });
}

export function awaitStory(): void {
  storyStore.setState({ isComing: true, offered: undefined, playsOn: false });
}
export function stopAwaitingStory(): void {
  storyStore.setState({ isComing: false });
}
/** Without `letters`, those under way travel on. */
export function showStep(
  told: ShownStory,
  lit: StoryState['lit'],
  letters = storyStore.getState().letters,
): void {
  storyStore.setState({ told, isComing: false, lit, letters });
}
export function landLetters(): void {
  storyStore.setState({ letters: [] });
}
export function clearStory(): void {
  storyStore.setState({ told: undefined, letters: [], lit: undefined });
}
export function offerStory(offered: StoryState['offered']): void {
  storyStore.setState({ offered });
}
export function setPlaysOn(playsOn: boolean): void {
  storyStore.setState({ playsOn });
}
export function setTellsAtOnce(tellsAtOnce: boolean): void {
  storyStore.setState({ tellsAtOnce });
}

/**
 * How a thing stands while a story is told: `lit` when the step speaks of it, `dim` when it does
 * not.
 */
export function useLight(thing: Thing): 'lit' | 'dim' | undefined {
  return useStory(({ lit }) => lightOf(lit, thing));
}

export function lightOf(
  lit: ReadonlySet<Thing> | undefined,
  thing: Thing,
): 'lit' | 'dim' | undefined {
  if (lit === undefined) return undefined;
  return lit.has(thing) ? 'lit' : 'dim';
}
