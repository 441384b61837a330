// The life of an embedded scene: it starts once, can start over, and pauses while it is not
// visible.
import { createStore } from 'zustand/vanilla';
import { openAddress } from '../open-address.ts';
import { openingRun } from '../../store/opening.ts';
import { prefersReducedMotion, setOnScreen } from '../../store/presentation.ts';
import { runStore } from '../../store/run-store.ts';
import { connect, session, workerPort } from '../../store/session-client.ts';
import { storyStore, setPlaysOn } from '../../store/story-store.ts';
import { waitFor } from '../../store/wait-for.ts';
import { embedOptions } from '../../store/embed-options.ts';

export interface EmbedState {
  readonly phase: 'poster' | 'starting' | 'running';
  /** Why the scene cannot be shown, in the reader's language. */
  readonly problem: string | undefined;
}

export const embedStore = createStore<EmbedState>(() => ({ phase: 'poster', problem: undefined }));

let started: Promise<void> | undefined;

/**
 * Starts the scene unless it has been started. Never rejects: a failure becomes the store's
 * `problem`.
 */
export function startScene(): Promise<void> {
  return (started ??= restartScene());
}

export async function restartScene(): Promise<void> {
  try {
    if (embedStore.getState().phase === 'poster') connect(workerPort());
    embedStore.setState({ phase: 'starting' });
    const before = runStore.getState().run;
    await openAddress(await openingRun());
    await waitFor(runStore, ({ run, isRecorded }) => run !== before && !isRecorded);
    embedStore.setState({ phase: 'running' });
    if (embedOptions?.autoplay === true && !prefersReducedMotion.matches) setPlaying(true);
  } catch (error) {
    embedStore.setState({ problem: error instanceof Error ? error.message : String(error) });
  }
}

const isInStory = (): boolean => storyStore.getState().told?.isAtEnd === false;

/**
 * In a story: whether its steps advance by themselves. Otherwise: whether the cluster's time
 * passes.
 */
export function isPlaying(): boolean {
  return isInStory() ? storyStore.getState().playsOn : runStore.getState().playing;
}

let resumesInView = false;

export function setPlaying(playing: boolean): void {
  resumesInView = false;
  if (isInStory()) setPlaysOn(playing);
  else session.control({ control: playing ? 'play' : 'pause' });
}

/**
 * Starts the scene when it scrolls into view, and pauses it while it is off-screen or its tab is
 * hidden.
 */
export function followVisibility(): void {
  let isOnScreen = false;
  const update = (): void => {
    const isSeen = isOnScreen && !document.hidden;
    if (isSeen && resumesInView) setPlaying(true);
    if (
      isSeen ||
      embedStore.getState().phase !== 'running' ||
      storyStore.getState().isComing ||
      !isPlaying()
    )
      return;
    setPlaying(false);
    resumesInView = true;
  };
  new IntersectionObserver((entries) => {
    isOnScreen = entries.at(-1)?.isIntersecting === true;
    setOnScreen(isOnScreen);
    if (isOnScreen && embedOptions?.start === 'view') void startScene();
    update();
  }).observe(document.body);
  document.addEventListener('visibilitychange', update);
  for (const store of [runStore, storyStore, embedStore]) store.subscribe(update);
}
