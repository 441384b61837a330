// A page without a browser, for testing lessons. It builds the scene from the same messages as the
// real page, on a clock that the test controls.
import type { Apps } from '#scene/answer-apps.ts';
import type { CloseUp, Subject } from '#scene/model/closeups/close-up.ts';
import { applyDiff } from '#scene/record/diff.ts';
import { measure } from '#scene/judge/goals/measure.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import type { Answers } from '#session/answers.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import type { Command } from '#actions/command.ts';
import type {
  Control,
  Frame,
  TerminalOutput,
  Trial,
  TrialOutcome,
  Watched,
} from '#session/protocol.ts';
import type { KeyMomentQuery } from '#scene/key-moment.ts';
import type { Moment } from '#scene/record/moments.ts';
import type { Run } from '#actions/run.ts';
import { newRun, openingMs } from '#session/run/opening.ts';
import type { SessionEvent } from '#session/connection.ts';
import { LocalSession } from '#session/local-session.ts';
import { commandOf, setupRun } from '../actions.ts';
import type { LessonView } from '../lesson-checker.ts';
import type { Action, Lesson } from '../lesson.ts';

/** One clock tick: the real time between two paints. */
const turnMs = 16;
const usualSpeed = 30;

export class HeadlessPage implements LessonView {
  nowMs = 0;
  inputs = 0;
  moments: Moment[] = [];
  watched: Watched | undefined;
  /** Real milliseconds between two paints. Frames wait for the next one, as on a busy device. */
  paintMs = 0;
  realMs = 0;
  /** A file with unsaved changes in the editor. */
  unsaved: string | undefined;
  editor: LessonView['editor'];
  /** Commands that the session rejected. */
  readonly refused: string[] = [];
  /** Terminal output, newest last. */
  readonly printed: { readonly id: number; readonly text: string }[] = [];
  /** Everything that the terminals have shown, including the commands. */
  readonly terminal: TerminalOutput[] = [];
  private readonly table = new Map<string, SceneRecord>();
  private readonly local = new LocalSession(
    { open: openCluster, realMs: () => this.realMs, budgetMs: 1000 },
    (event) => this.take(event),
  );
  private unpainted: Frame[] = [];
  private paintedMs = 0;
  private isPlaying = true;
  private seed = 0;
  private lesson: Pick<Lesson, 'files'> = { files: {} };

  /** Shows a run at the given time, as after a page reload. */
  start(run: Run, untilMs: number): void {
    this.seed = run.seed;
    this.control({ control: 'start', run, untilMs, playing: true, speed: usualSpeed });
  }

  /** Returns once any replay that it starts has finished. */
  control(control: Control): void {
    this.local.connection.control(control);
    this.local.settle();
  }

  try(trial: Trial): TrialOutcome {
    return this.local.query({ query: 'trial', trial }, () => this.local.settle()) as TrialOutcome;
  }

  records(): Iterable<SceneRecord> {
    return this.table.values();
  }

  findUnsaved(line: string): string | undefined {
    return line.split(' ').find((word) => word === this.unsaved);
  }

  closeUp(subject: Subject): CloseUp | undefined {
    return this.local.query({ query: 'close-up', subject });
  }

  overview(of: string): Answers['overview'] {
    return this.local.query({ query: 'overview', of });
  }

  timeline(lanes: readonly string[] | undefined): Answers['timeline'] | undefined {
    return this.local.query({ query: 'timeline', lanes });
  }

  keyMoment(query: KeyMomentQuery): Answers['key-moment'] {
    return this.local.query({ query: 'key-moment', ...query });
  }

  command(command: Command): void {
    this.local.connection.command(command, false, (reply) => {
      if (reply.kind === 'accepted') this.inputs++;
      else this.refused.push(`${reply.refusal.key} ${JSON.stringify(reply.refusal.params)}`);
    });
  }

  get hash(): string {
    return String(this.local.query({ query: 'hash' }));
  }
  get run(): Run {
    return this.local.query({ query: 'run' }) as Run;
  }
  get apps(): Apps {
    return this.local.query({ query: 'apps' }) as Apps;
  }
  get files(): Answers['files'] {
    return this.local.query({ query: 'files' }) as Answers['files'];
  }
  /** The real page also polls about once a second. */
  get problems(): Apps['problems'] {
    if (Math.abs(this.nowMs - this.diagnosed.atMs) >= 1000)
      this.diagnosed = { atMs: this.nowMs, problems: this.apps.problems };
    return this.diagnosed.problems;
  }
  private diagnosed = { atMs: -Infinity, problems: [] as Apps['problems'] };

  /** Shows the frames that have arrived, if it is time to paint. */
  private paint(): void {
    if (this.realMs - this.paintedMs < this.paintMs) return;
    this.paintedMs = this.realMs;
    for (const { diff, moments, nowMs, watched } of this.unpainted.splice(0)) {
      applyDiff(this.table, diff);
      this.moments.push(...moments);
      this.nowMs = nowMs;
      this.watched = watched ?? this.watched;
    }
  }

  private take(message: SessionEvent): void {
    switch (message.kind) {
      case 'restart':
        this.unpainted = [];
        this.watched = undefined;
        this.table.clear();
        for (const record of message.scene) this.table.set(record.id, record);
        this.moments = [...message.moments];
        this.nowMs = message.nowMs;
        this.inputs = message.run.inputs.length;
        break;
      case 'frame':
        this.isPlaying = message.frame.playing;
        this.unpainted.push(message.frame);
        this.paint();
        break;
      case 'terminal':
        this.terminal.push(message.output);
        if (message.output.kind === 'edit')
          this.editor = message.output.edit && {
            ...message.output.edit,
            text: message.output.text,
          };
        if (message.output.kind === 'edited') this.editor = undefined;
        if (message.output.kind === 'stdout' || message.output.kind === 'stderr')
          this.printed.push({ id: this.printed.length + 1, text: message.output.text });
        break;
      case 'crashed':
        throw new Error(message.message);
      default:
    }
  }

  /**
   * Advances virtual time until `done`, a pause, or `limitMs`, calling `look` after every paint.
   * Returns whether `done` became true.
   */
  pass(limitMs: number, done: () => boolean, look: () => void = () => {}): boolean {
    const until = this.nowMs + limitMs;
    for (let turns = 0; this.nowMs < until && turns < 2_000_000; turns++) {
      if (done()) return true;
      if (!this.isPlaying && this.unpainted.length === 0) break;
      this.realMs += turnMs;
      this.local.session.advance();
      this.paint();
      if (this.paintedMs === this.realMs) look();
    }

    return done();
  }

  /** Sets up the cluster for the start of the lesson. */
  prepare(lesson: Lesson, seed: number): boolean {
    const { cluster, until } = lesson.setup;
    const { run, atMs } = setupRun(lesson, newRun(cluster, seed), openingMs(cluster));
    this.lesson = lesson;
    this.start(run, atMs);
    return until === undefined || this.pass(60_000, () => measure(until, this).met);
  }

  /** Applies an action to the cluster. Use `pass` for waits. */
  do(action: Action): void {
    const command = commandOf(action, this.lesson, this, this.seed);
    if (command !== undefined) this.command(command);
  }

  /** The speed that a lesson step sets. Undefined means as fast as the goals can be watched. */
  set speed(speed: number | undefined) {
    this.control({ control: 'speed', speed: speed ?? usualSpeed });
  }
}
