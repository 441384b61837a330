// Decides when the picture changes. Frames are applied once per animation frame.
import type { Flight, Frame, ShownStory } from '#session/protocol.ts';
import { t } from '../i18n/translate.ts';
import type { RunStore } from './run-store.ts';
import type { SceneStore } from './scene-store.ts';
import type { StoryStore } from './story-store.ts';
import { span } from '../i18n/format.ts';
import type { NoticeStore } from './notices.ts';

/** With more pods than this, the scene changes at most once every `crowdGapMs`. */
const crowdPods = 150;
const crowdGapMs = 110;
/**
 * That limit also applies at this speed and above, because individual frames are too fast to follow
 * and the worker needs the CPU.
 */
const crowdSpeed = 100;

type FlightListener = (flights: readonly Flight[]) => void;

interface Dependencies {
  readonly notices: NoticeStore;
  readonly run: RunStore;
  readonly scene: SceneStore;
  readonly story: StoryStore;
}

/** `page.presentation`: applies the session's frames to the stores. */
export class Presentation {
  private readonly notices: NoticeStore;
  private readonly run: RunStore;
  private readonly scene: SceneStore;
  private readonly story: StoryStore;
  private readonly flightListeners = new Set<FlightListener>();
  private pendingFrames: Frame[] = [];
  private animationFrame = 0;
  private lastApplyMs = 0;
  private isOnScreen = true;

  constructor({ notices, run, scene, story }: Dependencies) {
    this.notices = notices;
    this.run = run;
    this.scene = scene;
    this.story = story;
  }

  /** Sets whether an embedded page's frame is visible. */
  setOnScreen(isSeen: boolean): void {
    this.isOnScreen = isSeen;
  }

  /**
   * Subscribes to the cluster's network messages, for the layers that draw them. Listeners are
   * called when a frame arrives, before it is applied.
   */
  onFlights(listener: FlightListener): () => void {
    this.flightListeners.add(listener);
    return () => this.flightListeners.delete(listener);
  }

  /**
   * Shows a frame at the next paint. A story's step and its scene are shown together, immediately.
   */
  receiveFrame(frame: Frame): void {
    if (frame.flights.length > 0)
      for (const listener of this.flightListeners) listener(frame.flights);
    if (frame.skippedMs !== undefined)
      this.notices.showNews(t('time.skipped', { ns: 'page', span: span(frame.skippedMs) }));
    this.pendingFrames.push(frame);
    if (frame.story !== undefined) return this.showStory(frame.story);
    // A hidden tab and an off-screen iframe get no animation frames.
    if (document.hidden || !this.isOnScreen) this.applyAll();
    else this.schedule();
  }

  private showStory(told: ShownStory | null): void {
    this.applyAll();
    // Ghosts of deleted pods are cleaned up on later paints.
    this.schedule();
    if (told === null) {
      this.story.clearStory();
      this.story.stopAwaitingStory();
    } else this.story.showStep(told);
  }

  /** Drops the pending frames and the story, because another run is starting. */
  clear(): void {
    this.pendingFrames = [];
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
    const mayApply = !isCrowd || realMs - this.lastApplyMs >= crowdGapMs;
    if (this.pendingFrames.length > 0 && mayApply) {
      this.lastApplyMs = realMs;
      this.applyAll();
    }

    const hasGhosts = this.scene.sweepGhosts(realMs);
    if (this.pendingFrames.length > 0 || hasGhosts) this.schedule();
  }

  /** Shows every frame that has arrived, without waiting for a paint. */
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
  }
}
