// The lifecycle of an embedded scene. It starts once, can restart, and pauses while it isn't
// visible.
import { openAddress } from '../open-address.ts';
import { openingRun } from '../../clusters/opening.ts';
import { prefersReducedMotion } from '../../design/media.ts';
import { componentsStart } from '../../figures/components.ts';
import type { RunToOpen } from '../../clusters/read-run.ts';
import { Store } from '../../store/base/store.ts';
import type { Page } from '../../store/page.ts';
import { messageOf } from '../../store/base/errors.ts';
import { runThenTell } from '../../store/commands/run-then-explain.ts';
import { leaveStory } from '../../store/commands/story-navigation.ts';
import { checkMoment, findAddressProblem } from './check-address.ts';

export interface EmbedState {
  readonly phase: 'poster' | 'starting' | 'running';
  /** Why the scene cannot be shown, in the reader's language. */
  readonly problem: string | undefined;
  /** Whether the author provided a command, whose output the scene shows. */
  readonly hasCommand: boolean;
  /** Whether the poster has its picture, or is known to have none. Its button waits for that. */
  readonly isPosterDrawn: boolean;
}

/** An embedded page's scene. Use with `page.part(EmbedStore)`. */
export class EmbedStore extends Store<EmbedState> {
  private readonly page: Page;
  private started: Promise<void> | undefined;
  private resumesInView = false;
  private isRunningCommand = false;

  constructor(page: Page) {
    super({
      phase: 'poster',
      problem: undefined,
      hasCommand: page.address.command !== undefined,
      isPosterDrawn: false,
    });
    this.page = page;
  }

  /**
   * Starts the scene if it hasn't already started. Never rejects: a failure becomes the store's
   * `problem`.
   */
  startScene(): Promise<void> {
    return (this.started ??= this.restartScene());
  }

  /**
   * Shows an invalid attribute as the scene's problem. Returns whether all attributes are valid.
   */
  checkAddress(): boolean {
    const problem = findAddressProblem(this.page.address);
    if (problem !== undefined) this.setState({ problem });
    return problem === undefined;
  }

  notePosterDrawn(): void {
    this.setState({ isPosterDrawn: true });
  }

  async run(line: string): Promise<void> {
    this.setState({ hasCommand: true });
    this.isRunningCommand = true;
    await runThenTell(this.page, line).finally(() => (this.isRunningCommand = false));
  }

  async restartScene(): Promise<void> {
    if (!this.checkAddress()) return;
    try {
      this.page.connect();
      this.setState({ phase: 'starting' });

      const before = this.page.run.state.run;
      await checkMoment(this.page.address);
      await openAddress(this.page, await this.firstRun());
      await this.page.run.waitFor(({ run, isRecorded }) => run !== before && !isRecorded);
      if (this.isForTyping()) leaveStory(this.page);
      this.setState({ phase: 'running' });
      if (this.opensPlaying()) this.setPlaying(true);
    } catch (error) {
      this.setState({ problem: messageOf(error) });
    }
  }

  /** The story of the author's manifest would hold the clock, with no button to get past it. */
  private isForTyping(): boolean {
    const { embed, story, step } = this.page.address;
    const has = (...names: string[]) =>
      embed?.controls.some((each) => names.includes(each)) === true;
    const isUnasked = this.isInStory() && (story ?? step) === undefined;
    return isUnasked && has('failures', 'terminal', 'yaml') && !has('subtitle', 'caption');
  }

  private opensPlaying(): boolean {
    const { autoplay = false, controls = [] } = this.page.address.embed ?? {};
    if (autoplay && !prefersReducedMotion()) return true;

    // A link opens paused, but failure buttons are for a running cluster, which may have no Play.
    return controls.includes('failures') && !this.isInStory();
  }

  private async firstRun(): Promise<RunToOpen> {
    const opening = await openingRun(this.page);
    if (this.page.address.embed?.isFigure !== true) return opening;

    const { run, untilMs } = componentsStart(opening.run.preset);
    return { run, options: { untilMs } };
  }

  private isInStory(): boolean {
    return this.page.story.state.openStory?.isAtEnd === false;
  }

  /**
   * In a story, whether its steps advance automatically. Otherwise, whether the cluster's clock is
   * running.
   */
  isPlaying(): boolean {
    return this.isInStory() ? this.page.story.state.autoAdvances : this.page.run.state.playing;
  }

  setPlaying(playing: boolean): void {
    this.resumesInView = false;
    if (this.isInStory()) this.page.story.setAutoAdvances(playing);
    else this.page.session.control({ control: playing ? 'play' : 'pause' });
  }

  /**
   * Starts the scene when it scrolls into view, and pauses it while it is off-screen or its tab is
   * hidden.
   */
  followVisibility(): void {
    let isOnScreen = false;
    const update = (): void => {
      const isSeen = isOnScreen && !document.hidden;
      if (isSeen && this.resumesInView) this.setPlaying(true);
      if (
        isSeen ||
        this.isRunningCommand ||
        this.state.phase !== 'running' ||
        this.page.story.state.isComing ||
        !this.isPlaying()
      )
        return;
      this.setPlaying(false);
      this.resumesInView = true;
    };

    new IntersectionObserver((entries) => {
      isOnScreen = entries.at(-1)?.isIntersecting === true;
      this.page.presentation.setOnScreen(isOnScreen);
      if (isOnScreen && this.page.address.embed?.start === 'view')
        this.page.errors.catch(this.startScene());
      update();
    }).observe(document.body);
    document.addEventListener('visibilitychange', update);
    for (const store of [this.page.run, this.page.story, this]) store.subscribe(update);
  }
}
