// Decides when the picture changes. Frames are applied once per animation frame. A story step waits
// until its letters arrive, so that no effect appears before its cause.
import type { Flight, Frame, ShownStory } from '#session/protocol.ts';
import { showFrames } from './run-store.ts';
import { scene } from './scene-store.ts';
import { storyStore, clearStory, landLetters, showStep, stopAwaitingStory } from './story-store.ts';
import { t } from 'i18next';
import { span } from '../i18n/format.ts';
import { showNews } from './notices.ts';

export const prefersReducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
/** How long a letter travels. */
export const letterMs = 1100;
/** From so many pods on, the scene is changed at most once in `crowdGapMs`. */
const crowdPods = 150;
const crowdGapMs = 110;
/**
 * The same from this speed on: single frames are too fast to follow, and the worker needs the
 * processor.
 */
const crowdSpeed = 100;

type FlightListener = (flights: readonly Flight[]) => void;
const flightListeners = new Set<FlightListener>();
let waiting: Frame[] = [];
let scheduled = 0;
let lastApplyMs = 0;
/** The letters of the present step are under way until then. */
let lettersUntilMs = 0;

let isOnScreen = true;

/** Tells an embedded page whether its frame is in view. */
export function setOnScreen(isSeen: boolean): void {
  isOnScreen = isSeen;
}

/** Messages as they leave, for those who draw them. They never delay the scene. */
export function onFlights(listener: FlightListener): () => void {
  flightListeners.add(listener);
  return () => flightListeners.delete(listener);
}

export function receiveFrame(frame: Frame): void {
  if (frame.flights.length > 0) for (const listener of flightListeners) listener(frame.flights);
  if (frame.story !== undefined) turnStory(frame.story);
  if (frame.skippedMs !== undefined)
    showNews(t('time.skipped', { ns: 'page', span: span(frame.skippedMs) }));
  waiting.push(frame);
  // A hidden tab and an off-screen iframe get no animation frames.
  if (document.hidden || !isOnScreen) applyAll();
  else schedule();
}

/** The sentence is there at once and its letters set out; the scene follows when they arrive. */
function turnStory(told: ShownStory | null): void {
  const before = storyStore.getState().told;
  // On a new step, first apply the frames that the previous one held back.
  catchUp();
  if (told === null) {
    lettersUntilMs = 0;
    clearStory();
    stopAwaitingStory();
    return;
  }
  const step = told.isAtEnd ? undefined : told.story.steps.at(-1);
  const isNew = step !== undefined && step.event !== before?.story.steps.at(-1)?.event;
  const goesOn = isNew && told.story.steps.length > (before?.story.steps.length ?? 0);
  const letters = goesOn && !prefersReducedMotion.matches ? step.letters : [];
  if (isNew || told.isAtEnd) lettersUntilMs = letters.length > 0 ? performance.now() + letterMs : 0;
  showStep(told, step && new Set(step.lit), isNew || told.isAtEnd ? letters : undefined);
}

export function clearPresentation(): void {
  waiting = [];
  lettersUntilMs = 0;
  clearStory();
}

function schedule(): void {
  if (scheduled === 0) scheduled = requestAnimationFrame(tick);
}

function tick(realMs: number): void {
  scheduled = 0;
  const isCrowd =
    scene.store.getState().pods.size > crowdPods || (waiting.at(-1)?.speed ?? 1) >= crowdSpeed;
  const mayApply =
    performance.now() >= lettersUntilMs && (!isCrowd || realMs - lastApplyMs >= crowdGapMs);
  if (waiting.length > 0 && mayApply) {
    lastApplyMs = realMs;
    applyAll();
  }
  const hasGhosts = scene.sweepGhosts(realMs);
  if (waiting.length > 0 || hasGhosts) schedule();
}

/** Shows every frame that has arrived, without waiting for a paint or a letter. */
export function catchUp(): void {
  if (waiting.length > 0) applyAll();
}

function applyAll(): void {
  const frames = waiting;
  waiting = [];
  scene.applyFrame(
    frames.map((frame) => frame.diff),
    performance.now(),
  );
  showFrames(frames);
  if (storyStore.getState().letters.length > 0) landLetters();
}
