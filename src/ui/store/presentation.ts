// Decides when the picture changes. Frames are applied once per animation frame. A story step waits
// until its letters arrive, so that no effect appears before its cause.
import type { Flight, Frame, ShownStory } from '#session/protocol.ts';
import type { RunStore } from './run-store.ts';
import type { SceneStore } from './scene-store.ts';
import type { StoryStore } from './story-store.ts';
import { t } from 'i18next';
import { span } from '../i18n/format.ts';
import type { NoticeStore } from './notices.ts';
import { prefersReducedMotion } from '../design/media.ts';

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

interface Dependencies {
  readonly notices: NoticeStore;
  readonly run: RunStore;
  readonly scene: SceneStore;
  readonly story: StoryStore;
}

/** `page.presentation`: applies the frames of the session to the stores. */
export class Presentation {
  private readonly notices: NoticeStore;
  private readonly run: RunStore;
  private readonly scene: SceneStore;
  private readonly story: StoryStore;
  private readonly flightListeners = new Set<FlightListener>();
  private pendingFrames: Frame[] = [];
  private animationFrame = 0;
  private lastApplyMs = 0;
  /** The letters of the present step are under way until then. */
  private lettersUntilMs = 0;
  private isOnScreen = true;

  constructor({ notices, run, scene, story }: Dependencies) {
    this.notices = notices;
    this.run = run;
    this.scene = scene;
    this.story = story;
  }

  /** Tells an embedded page whether its frame is in view. */
  setOnScreen(isSeen: boolean): void {
    this.isOnScreen = isSeen;
  }

  /**
   * Subscribes to messages as they leave, for the layers that draw them. They never delay the
   * scene.
   */
  onFlights(listener: FlightListener): () => void {
    this.flightListeners.add(listener);
    return () => this.flightListeners.delete(listener);
  }

  /** Shows a frame's story at once, and its scene at the next paint that no letter delays. */
  receiveFrame(frame: Frame): void {
    if (frame.flights.length > 0)
      for (const listener of this.flightListeners) listener(frame.flights);
    if (frame.story !== undefined) this.showStory(frame.story);
    if (frame.skippedMs !== undefined)
      this.notices.showNews(t('time.skipped', { ns: 'page', span: span(frame.skippedMs) }));
    this.pendingFrames.push(frame);
    // A hidden tab and an off-screen iframe get no animation frames.
    if (document.hidden || !this.isOnScreen) this.applyAll();
    else this.schedule();
  }

  /** The sentence is there at once and its letters set out; the scene follows when they arrive. */
  private showStory(told: ShownStory | null): void {
    const before = this.story.state.told;
    // On a new step, first apply the frames that the previous one held back.
    this.applyPending();
    if (told === null) {
      this.lettersUntilMs = 0;
      this.story.clearStory();
      this.story.stopAwaitingStory();
      return;
    }
    const step = told.isAtEnd ? undefined : told.story.steps.at(-1);
    const isNew = step !== undefined && step.event !== before?.story.steps.at(-1)?.event;
    const goesOn = isNew && told.story.steps.length > (before?.story.steps.length ?? 0);
    const letters = goesOn && !prefersReducedMotion() ? step.letters : [];
    if (isNew || told.isAtEnd)
      this.lettersUntilMs = letters.length > 0 ? performance.now() + letterMs : 0;
    this.story.showStep(
      told,
      step && new Set(step.lit),
      isNew || told.isAtEnd ? letters : undefined,
    );
  }

  /** Drops the waiting frames and the story, because another run starts. */
  clear(): void {
    this.pendingFrames = [];
    this.lettersUntilMs = 0;
    this.story.clearStory();
  }

  private schedule(): void {
    if (this.animationFrame === 0)
      this.animationFrame = requestAnimationFrame((realMs) => this.tick(realMs));
  }

  private tick(realMs: number): void {
    this.animationFrame = 0;
    const isCrowd =
      this.scene.state.pods.size > crowdPods ||
      (this.pendingFrames.at(-1)?.speed ?? 1) >= crowdSpeed;
    const mayApply =
      performance.now() >= this.lettersUntilMs &&
      (!isCrowd || realMs - this.lastApplyMs >= crowdGapMs);
    if (this.pendingFrames.length > 0 && mayApply) {
      this.lastApplyMs = realMs;
      this.applyAll();
    }
    const hasGhosts = this.scene.sweepGhosts(realMs);
    if (this.pendingFrames.length > 0 || hasGhosts) this.schedule();
  }

  /** Shows every frame that has arrived, without waiting for a paint or a letter. */
  applyPending(): void {
    if (this.pendingFrames.length > 0) this.applyAll();
  }

  private applyAll(): void {
    const frames = this.pendingFrames;
    this.pendingFrames = [];
    this.scene.applyFrame(
      frames.map((frame) => frame.diff),
      performance.now(),
    );
    this.run.showFrames(frames);
    if (this.story.state.letters.length > 0) this.story.landLetters();
  }
}
