// Decides when the picture changes. Frames are applied once per animation frame.
import type { Dot, Frame, ShownStory } from '#session/protocol.ts';
import { say } from '../../i18n/say.ts';
import type { RunStore } from './run-store.ts';
import type { SceneStore } from './scene-store.ts';
import type { StoryStore } from './story-store.ts';
import { span } from '../../i18n/format.ts';
import type { NoticeStore } from '../base/notice-store.ts';
import type { ActivityStore } from './activity-store.ts';
import { pageLabels } from '../../labels/page.ts';

/** With more pods than this, the scene changes at most once every `crowdGapMs`. */
const crowdPods = 150;
const crowdGapMs = 110;
/**
 * That limit also applies at this speed and above, because individual frames are too fast to follow
 * and the worker needs the CPU.
 */
const crowdSpeed = 100;
/** A shorter skip gets no notice, which would cover the caption of what it skipped to. */
const notableSkipMs = 10_000;

type DotListener = (dots: readonly Dot[]) => void;

const hasFailed = (dot: Dot): boolean => Boolean(dot.kind === 'call' ? dot.failure : dot.lost);

interface Dependencies {
  readonly activity: ActivityStore;
  readonly notices: NoticeStore;
  readonly run: RunStore;
  readonly scene: SceneStore;
  readonly story: StoryStore;
}

/** `page.presentation`: applies the session's frames to the stores. */
export class Presentation {
  private readonly activity: ActivityStore;
  private readonly notices: NoticeStore;
  private readonly run: RunStore;
  private readonly scene: SceneStore;
  private readonly story: StoryStore;
  private readonly dotListeners = new Set<DotListener>();
  private pendingFrames: Frame[] = [];
  private animationFrame = 0;
  private lastApplyMs = 0;
  private isOnScreen = true;
  private isResting = false;

  constructor({ activity, notices, run, scene, story }: Dependencies) {
    this.activity = activity;
    this.notices = notices;
    this.run = run;
    this.scene = scene;
    this.story = story;
  }

  /** Sets whether an embedded page's frame is visible. */
  setOnScreen(isSeen: boolean): void {
    this.isOnScreen = isSeen;
  }

  /** Subscribes to the sampled messages and calls. None arrive while nobody can see them. */
  onDots(listener: DotListener): () => void {
    this.dotListeners.add(listener);
    return () => this.dotListeners.delete(listener);
  }

  private get isSeen(): boolean {
    return !document.hidden && this.isOnScreen;
  }

  /** While it's resting, the map draws only the dots of what fails. */
  setResting(isResting: boolean): void {
    this.isResting = isResting;
  }

  showDots(all: readonly Dot[]): void {
    const dots = this.isResting ? all.filter(hasFailed) : all;
    if (dots.length > 0 && this.isSeen) for (const listener of this.dotListeners) listener(dots);
  }

  /**
   * Shows a frame at the next paint. A story's step and its scene are shown together, immediately.
   */
  receiveFrame(frame: Frame): void {
    this.showDots(frame.dots);
    if (frame.skippedMs !== undefined && frame.skippedMs >= notableSkipMs)
      this.notices.showNews(say(pageLabels['time.skipped']({ span: span(frame.skippedMs) })));
    this.pendingFrames.push(frame);
    if (frame.story !== undefined) return this.showStory(frame.story);
    // A hidden tab and an off-screen iframe get no animation frames.
    if (this.isSeen) this.schedule();
    else this.applyAll();
  }

  private showStory(told: ShownStory | null): void {
    this.applyAll();
    if (told === null) {
      this.story.clearStory();
      this.story.stopAwaitingStory();
    } else this.story.showStep(told);
  }

  /** Drops the pending frames and the story, because another run is starting. */
  clear(): void {
    this.pendingFrames = [];
    this.story.clearStory();
    this.activity.clear();
    this.story.showMotion(undefined);
    this.story.offerStory(undefined);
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

    if (this.pendingFrames.length > 0) this.schedule();
  }

  /** Shows every frame that has arrived, without waiting for a paint. */
  applyPending(): void {
    if (this.pendingFrames.length > 0) this.applyAll();
  }

  private applyAll(): void {
    const frames = this.pendingFrames;
    this.pendingFrames = [];
    this.scene.applyFrame(frames.map((frame) => frame.diff));
    this.run.showFrames(frames);
    if (frames.some(({ entries }) => entries !== undefined))
      this.activity.update(frames.flatMap((frame) => frame.entries ?? []));
    for (const { outages } of frames) if (outages !== undefined) this.activity.showOutages(outages);

    const outcome = frames.findLast((frame) => frame.outcome !== undefined)?.outcome;
    if (outcome !== undefined) this.activity.showOutcome(outcome);

    const motion = frames.findLast((frame) => frame.motion !== undefined)?.motion;
    if (motion === undefined) return;

    if (motion.root !== this.story.state.motion?.root) this.notices.dismissNews();
    this.story.showMotion(motion);
  }
}
