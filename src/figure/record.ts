// Plays a script in a session whose clock it owns, and keeps what the map would draw in each frame.
// Nothing here reads the real time, so a script gives the same recording on every machine.
import type { Command } from '#actions/command.ts';
import { formatText } from '#actions/formats.ts';
import type { Sentence } from '#actions/text.ts';
import { commandOf } from '#lesson/actions.ts';
import type { Action } from '#lesson/lesson.ts';
import { applyDiff, sameData } from '#scene/history/diff.ts';
import type { SceneDiff, SceneRecord } from '#scene/history/records.ts';
import { isRowId, shows } from '#scene/map/focus.ts';
import type { SessionEvent } from '#session/connection.ts';
import { LocalSession } from '#session/local-session.ts';
import type { OpenWorld } from '#session/open-world.ts';
import { openingMs } from '#session/opening.ts';
import type { Control, Dot, Motion, Watched } from '#session/protocol.ts';
import { findPart, stage, usualNames } from './parts.ts';
import { frameMs, limits, manifestFile } from './script.ts';
import type { RecordedFrame, Recording, Script, Step } from './script.ts';
import { fail, mistakes, type Mistake } from './texts.ts';

const minuteMs = 60_000;
/** The map is still for this long, in the figure's time, before a step ends or skips ahead. */
const calmMs = 800;
/** Each frame of a wait covers this much more time than the one before, up to `maxTicks` frames' worth. */
const skipping = { growth: 1.25, maxTicks: 150 };
/** A step without a goal waits this long, in simulated time, for pods that are starting or stopping. */
const settleMs = 45_000;
/** After this much of the figure's time, the rest of a step's replay is left out. */
const maxReplayMs = 40_000;
const lastFrameMs = 1200;
const noChange: SceneDiff = { added: [], updated: [], removed: [] };

/** The time to read a caption once. Korean says more with each character. */
const readingMs = (text: string): number => 900 + text.length * (/[가-힣]/.test(text) ? 70 : 38);

/** A session, and what its frames have said so far. */
class Cluster {
  readonly table = new Map<string, SceneRecord>();
  nowMs = 0;
  sceneMs = 0;
  motion: Motion | undefined;
  watched: Watched | undefined;
  dots: Dot[] = [];
  readonly local: LocalSession;
  private clockMs = 0;
  private crash: string | undefined;

  constructor(open: OpenWorld) {
    // The clock stands still while the session works, so the session never runs out of its budget.
    this.local = new LocalSession({ open, realMs: () => this.clockMs }, (event) =>
      this.take(event),
    );
  }

  private take(event: SessionEvent): void {
    if (event.kind === 'crashed') this.crash = event.message;
    if (event.kind === 'restart')
      for (const record of event.scene) this.table.set(record.id, record);
    if (event.kind !== 'frame') return;

    const { diff, nowMs, slowedMs, motion, watched, dots } = event.frame;
    applyDiff(this.table, diff);
    this.nowMs = nowMs;
    this.sceneMs = slowedMs ?? nowMs;
    this.motion = motion ?? this.motion;
    this.watched = watched ?? this.watched;
    this.dots.push(...dots);
  }

  records(): readonly SceneRecord[] {
    return [...this.table.values()];
  }

  control(control: Control): void {
    this.local.connection.control(control);
    this.local.settle();
  }

  /** Advances by one frame's time. `line` is for the error, if the simulation crashes. */
  tick(line: number): void {
    this.clockMs += frameMs;
    this.local.session.advance();
    if (this.crash !== undefined) fail(line, mistakes.stopped({ why: this.crash }));
  }

  get isReplaying(): boolean {
    return this.motion?.hop !== undefined || this.sceneMs < this.nowMs;
  }
}

function diffBetween(before: ReadonlyMap<string, SceneRecord>, after: typeof before): SceneDiff {
  const changed = [...after.values()].filter((record) => before.get(record.id) !== record);
  return {
    added: changed.filter(({ id }) => !before.has(id)),
    updated: changed.filter(({ id }) => before.has(id)),
    removed: [...before.values()].filter(({ id }) => !after.has(id)),
  };
}

class Recorder {
  readonly frames: RecordedFrame[] = [];
  readonly warnings: Mistake[] = [];
  private readonly cluster: Cluster;
  private shown: ReadonlyMap<string, SceneRecord> = new Map();
  private readonly foundNames = new Set<string>();
  /** The state of the current step. `staleMotion` is that of the step before. */
  private current = { number: 0, startMs: 0, line: '', hasSkipped: false };
  private staleMotion: Motion | undefined;
  private caption = { text: '', readAtFrame: 0 };

  constructor(
    private readonly script: Script,
    open: OpenWorld,
    private readonly onFirstFrame: (recording: Recording) => void,
  ) {
    const { run } = script;
    this.cluster = new Cluster(open);
    this.cluster.control({
      control: 'start',
      run,
      untilMs: openingMs(run.preset),
      playing: true,
      speed: 1,
    });
  }

  record(): Recording {
    const { steps } = this.script;
    for (const step of steps) {
      this.begin(step);
      if (step.isHidden) this.runHidden(step);
      else this.runShown(step);
      this.checkCommand(step);
    }

    this.holdUntil(this.frames.length + lastFrameMs / frameMs);

    const names = steps.flatMap(({ show, highlight, notes }) => [...show, ...highlight, ...notes]);
    const lost = names.find(({ name }) => !this.foundNames.has(name));
    if (lost !== undefined)
      fail(lost.line, mistakes.noPart({ name: lost.name, known: usualNames }));

    return this.recording;
  }

  private get recording(): Recording {
    const run = this.cluster.local.query({ query: 'run' }) ?? this.script.run;
    return { run, frames: this.frames, warnings: this.warnings };
  }

  // ------------------------------------------------------------ one step

  private begin(step: Step): void {
    const { cluster } = this;
    const { action, until, isHidden } = step;
    cluster.control({ control: 'motion', isSlow: !isHidden });
    cluster.dots = [];

    const command = action && this.commandFor(action, step.line);
    const line = command?.do === 'run' ? command.line.trim() : '';
    const number = this.current.number + Number(!isHidden);
    this.current = { number, startMs: cluster.nowMs, line, hasSkipped: false };
    if (command !== undefined || isHidden) this.staleMotion = cluster.motion;

    const goals = until === undefined ? [] : [until];
    const watch = () =>
      cluster.control({ control: 'watch', watch: { key: '', goals, pauses: false } });
    watch();
    // The first frame is the poster, so it comes before anything has happened.
    if (!isHidden && this.frames.length === 0) this.capture(step);
    if (command === undefined) return;

    const refusals: string[] = [];
    cluster.local.connection.command(command, false, (reply) => {
      if (reply.kind === 'refused') refusals.push(reply.refusal.key);
    });
    if (refusals.length > 0) fail(step.line, mistakes.refused({ why: refusals.join() }));

    // A goal such as "etcd has a leader" must not be met by the state before the fault.
    if (command.do !== 'run') watch();
  }

  private commandFor(action: Action, line: number): Command | undefined {
    const { manifest = '', run } = this.script;
    const command = commandOf(action, { files: {} }, this.cluster, run.seed);
    if (command?.do === 'run' && action.do === 'apply')
      return { ...command, file: { name: manifestFile, text: manifest } };

    const machines = this.cluster
      .records()
      .flatMap((each) => (each.table === 'machine' ? each.name : []));
    const [name] =
      command?.do === 'fault' ? command.rule.from : [(command as { machine?: string })?.machine];
    if (name !== undefined && !machines.includes(name))
      fail(line, mistakes.noMachine({ name, known: machines.join(', ') }));

    return command;
  }

  private get isCommandRunning(): boolean {
    const turns = this.cluster.watched?.turns ?? [];
    return this.current.line !== '' && (turns.length === 0 || turns.some((turn) => turn.isRunning));
  }

  /** Whether the step's goal, command, wait or pods need more simulated time. Throws at its limit. */
  private isWaiting({ until, action, line }: Step): boolean {
    const { cluster } = this;
    const passedMs = cluster.nowMs - this.current.startMs;
    const { stepMinutes, commandMinutes, sceneMinutes, playSeconds } = limits;
    if (
      cluster.nowMs > sceneMinutes * minuteMs ||
      this.frames.length * frameMs > playSeconds * 1000
    )
      fail(line, mistakes.tooLong({ seconds: playSeconds, minutes: sceneMinutes }));

    const pods = cluster.records().filter((each) => each.table === 'pod');
    if (pods.length > limits.pods) fail(line, mistakes.tooMuch({ key: 'pods', most: limits.pods }));

    if (action?.do === 'wait' && passedMs < action.ms) return true;
    if (until !== undefined) {
      const isMet = cluster.watched?.memory.tracked.some(([, { isLatched }]) => isLatched) === true;
      if (!isMet && passedMs > stepMinutes * minuteMs)
        fail(line, mistakes.neverMet({ minutes: stepMinutes }));
      return !isMet;
    }

    if (this.isCommandRunning && passedMs > commandMinutes * minuteMs)
      fail(line, mistakes.unfinished({ minutes: commandMinutes }));

    const isSettling =
      this.current.line !== '' &&
      pods.some(({ mark }) => ['creating', 'running', 'terminating'].includes(mark));

    return this.isCommandRunning || (isSettling && passedMs < settleMs);
  }

  private runHidden(step: Step): void {
    // Controllers need a moment to react, also between two waves of pods.
    for (let restedMs = 0; restedMs < 2000;) {
      this.cluster.tick(step.line);
      restedMs = this.isWaiting(step) ? 0 : restedMs + frameMs;
    }
  }

  private runShown(step: Step): void {
    const { cluster, frames } = this;
    const firstFrame = frames.length;
    let stillMs = 0;
    let ticks = 1;

    for (;;) {
      const playedMs = (frames.length - firstFrame) * frameMs;
      if (playedMs > maxReplayMs && cluster.isReplaying) cluster.control({ control: 'catch-up' });

      this.advance(step, ticks);
      this.capture(step);
      stillMs = cluster.isReplaying ? 0 : stillMs + frameMs;

      const isWaiting = this.isWaiting(step);
      if (!isWaiting && stillMs >= calmMs && frames.length >= this.caption.readAtFrame) return;

      const skips = isWaiting && stillMs >= calmMs / 2;
      ticks = skips ? Math.min(skipping.maxTicks, ticks * skipping.growth) : 1;
      this.current.hasSkipped ||= ticks > 10;
    }
  }

  /** Advances by several frames' time, but stops where there is something to see. */
  private advance(step: Step, ticks: number): void {
    const { cluster } = this;
    cluster.tick(step.line);

    const dots = [...cluster.dots];
    for (let done = 1; done < skipping.maxTicks; done++) {
      const mayWait = done + 1 <= ticks && !cluster.motion?.hop && this.isWaiting(step);
      if (!mayWait && !this.isHopHidden(step)) break;
      cluster.tick(step.line);
    }

    // One frame's worth of dots keeps their usual density.
    cluster.dots = dots;
  }

  /** Whether the hop is only about components, and the picture has none. */
  private isHopHidden({ say }: Step): boolean {
    const hop = this.cluster.motion?.hop;
    const focus = this.frames.at(-1)?.staging.focus;
    if (hop === undefined || focus === undefined || say === undefined) return false;
    if (shows(focus, 'control-plane') || shows(focus, 'agents')) return false;

    return !hop.acting.some((id) => id.startsWith('pod:'));
  }

  private checkCommand({ line, isHidden, until }: Step): void {
    const { hasFailed, output = '' } = this.command ?? {};
    if (hasFailed !== true || until !== undefined) return;

    const sentence = mistakes.failed({ output });
    if (isHidden) fail(line, sentence);
    this.warnings.push({ line, sentence });
  }

  // ------------------------------------------------------------ frames

  private get command(): RecordedFrame['command'] {
    const [first = '', ...others] = this.current.line.split('\n');
    if (first === '') return undefined;

    const turns = this.cluster.watched?.turns ?? [];
    const failed = turns.find(({ exitCode = 0 }) => exitCode !== 0);
    const output = (failed ?? turns.at(-1))?.output.trim().split('\n').at(-1) ?? '';
    const line = others.length === 0 ? first : `${first} …`;
    return {
      line: line.slice(0, 200),
      output: output.slice(0, 200),
      hasFailed: failed !== undefined,
    };
  }

  private say({ text, params }: Sentence): string {
    const { run, language } = this.script;
    return formatText(text, { runtime: run.runtime ?? 'containerd', ...params }, language);
  }

  /** Repeats the last frame, without advancing the cluster. */
  private holdUntil(frameCount: number): void {
    const last = this.frames.at(-1);
    while (last !== undefined && this.frames.length < frameCount)
      this.frames.push({ ...last, diff: noChange, dots: [] });
  }

  /** A new caption waits until the one before it has been read. */
  private updateCaption({ say, action }: Step, motion: Motion | undefined): void {
    const told = motion?.hop?.sentence ?? motion?.conclusion;
    const isNewAction = action !== undefined && this.frames.at(-1)?.step !== this.current.number;
    const untold = isNewAction && action.do !== 'wait' ? '' : this.caption.text;
    const text = say ?? (told === undefined ? untold : this.say(told));
    if (text === this.caption.text) return;

    this.holdUntil(this.caption.readAtFrame);

    const frameCount = text === '' ? 0 : Math.ceil(readingMs(text) / frameMs);
    this.caption = { text, readAtFrame: this.frames.length + frameCount };
  }

  private capture(step: Step): void {
    const { cluster, frames, current } = this;
    const motion = cluster.motion?.root === this.staleMotion?.root ? undefined : cluster.motion;
    this.updateCaption(step, motion);

    const records = cluster.records();
    for (const { name } of [...step.show, ...step.highlight, ...step.notes])
      if (!this.foundNames.has(name) && findPart(name, records)) this.foundNames.add(name);

    const last = frames.at(-1);
    const staged = stage(step, records);
    const staging = last !== undefined && sameData(last.staging, staged) ? last.staging : staged;
    const diff = diffBetween(this.shown, cluster.table);
    this.shown = new Map(cluster.table);

    frames.push({
      step: current.number,
      diff,
      sceneMs: cluster.sceneMs,
      laterMs: current.hasSkipped ? cluster.sceneMs - current.startMs : undefined,
      motion,
      dots: cluster.dots.splice(0),
      staging,
      details: this.detailsFor({ staging, diff }, last),
      caption: this.caption.text,
      command: this.command,
    });
    if (frames.length === 1) this.onFirstFrame(this.recording);
  }

  private detailsFor(
    { staging, diff }: Pick<RecordedFrame, 'staging' | 'diff'>,
    last?: RecordedFrame,
  ) {
    const { subject, layer } = staging.focus;
    if (layer === 'status' && !subject.some(isRowId)) return undefined;

    const changed = [...diff.added, ...diff.updated, ...diff.removed];
    const isStale = changed.some(({ table }) => ['pod', 'object', 'node'].includes(table));
    if (!isStale && staging === last?.staging) return last.details;

    return this.cluster.local.query({ query: 'apps', map: { subject, layer } })?.map;
  }
}

/**
 * Runs the whole script, which takes a few seconds. `onFirstFrame` gets the poster before that.
 * @throws a `ScriptError` if an action is refused, a name or a goal is never found, or a limit is hit.
 */
export function recordScript(
  script: Script,
  open: OpenWorld,
  onFirstFrame: (recording: Recording) => void = () => undefined,
): Recording {
  return new Recorder(script, open, onFirstFrame).record();
}
