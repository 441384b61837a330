// Plays a script in a session whose clock it owns, and keeps what the map would draw in each frame.
// Nothing here reads the real time, so a script gives the same recording on every machine.
import type { Command } from '#actions/command.ts';
import { textsIn } from '#actions/credentials.ts';
import { findSecretValues, type StoredSecret } from '#actions/secret-values.ts';
import { commandOf } from '#lesson/actions.ts';
import type { Goal } from '#scene/judge/goals/goal.ts';
import { compare, type CurrentValue } from '#scene/judge/goals/measure.ts';
import { sameData } from '#scene/record/diff.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import { isRowId, shows, type Focus } from '#scene/draw/map/focus.ts';
import type { ElementId } from '#scene/tell/story/story.ts';
import { isSystemNamespace } from '#scene/model/application.ts';
import type { OpenWorld } from '#session/run/open-world.ts';
import { openingMs } from '#session/run/opening.ts';
import type { Dot, Motion } from '#session/protocol.ts';
import { addOnKinds, findNeededAddOns } from '#tutorial/needed-add-ons.ts';
import { claimsOf } from '#tutorial/claims.ts';
import { Cluster } from './cluster.ts';
import { chooseColors } from './colors.ts';
import { choosePrintedLine } from './printed-line.ts';
import { showWhole } from './requests.ts';
import { StepSegments } from './segments.ts';
import { findPart, isDrawn, stage, troubledRows, usualNames } from './parts.ts';
import { frameMs, limits, manifestFile, maxSegmentMs, setupStep, shownSteps } from './script.ts';
import type { Footage, RecordedFrame, Recording, Script, Step } from './script.ts';
import { Schedule } from './schedule.ts';
import { StepVisitors } from './step-visitors.ts';
import { applyCaptions, diffBetween, framesToRead, lookUpCaption, repeatsOf } from './stops.ts';
import { fail, mistakes, type Mistake } from './texts.ts';
import { workloadsIn } from './situations.ts';
import { fixedGroups } from '#scene/judge/availability/timeline.ts';
import { describeChapter, describeResult, formatCaption } from './captions.ts';

const minuteMs = 60_000;
/** The map is still for this long, in the figure's time, before a step ends or skips ahead. */
const calmMs = 800;
/** Each frame of a wait covers this much more time than the one before, up to `maxTicks` frames' worth. */
const skipping = { growth: 1.25, maxTicks: 150 };
/** A step without a goal waits this long, in simulated time, for pods that are starting or stopping. */
const settleMs = 45_000;
/** After this much of the figure's time, the rest of a step's replay is left out. */
const maxReplayMs = 40_000;
/** A count that has been right for this long, in simulated time, has stopped changing. */
const steadyMs = 15_000;
/** A segment plays for this long before it skips ahead or ends its step, whatever its caption says. */
const segmentMs = 2000;
/** In simulated time. It's enough for the eviction from a lost node. */
const maxAwaitMs = 7 * minuteMs;
/** After this long, a request no longer counts in either picture. */
const recentSeconds = 6;
/** The page holds a hop until its chapter has been read. A figure holds it only this long after its arrows. */
const hopRestMs = 700;
const addOnCheckMs = 10_000;

function hasTarget(dot: Dot, focus: Focus): boolean {
  // A control plane in one box has no connections on which heartbeats could travel.
  if (dot.kind !== 'call') return !focus.narrowed?.isOneBox;

  // System pods are drawn with the agents. Without them, a DNS query would seem to go to the first row.
  return !dot.service?.startsWith('kube-system/') || shows(focus, 'agents');
}

const timelineLeadMs = 3000;

/** The ellipsis also lets a mask recognize the start of a secret. */
const shorten = (text: string): string => (text.length > 200 ? `${text.slice(0, 199)}…` : text);

/** Ends a recording, which must start over with these hidden steps first. */
class MissingAddOns extends Error {
  readonly steps: readonly Step[];

  constructor(steps: readonly Step[]) {
    super('the script needs add-ons');
    this.steps = steps;
  }
}

class Recorder {
  private readonly script: Script;
  private readonly cluster: Cluster;
  private readonly onFirstFrame: (footage: Footage) => void;
  readonly frames: RecordedFrame[] = [];
  readonly warnings: Mistake[] = [];
  /** Set if the steps have `at`. */
  private readonly schedule: Schedule | undefined;
  private visitors = new StepVisitors(0);
  private shown: ReadonlyMap<string, SceneRecord> = new Map();
  private readonly foundNames = new Set<string>();
  private readonly drawnNames = new Set<string>();
  /** The `namespace/name` of each workload, in the order in which they appeared. */
  private readonly workloads = new Set<string>();
  /** The Secrets after each step, since a later one may change or delete them. */
  private readonly secrets = new Set<StoredSecret>();
  private hasPoster = false;
  /** Set while a step has `captions`. */
  private segments: StepSegments | undefined;
  /** A row stays open once it has had trouble, so that a crash loop doesn't make it flicker. */
  private readonly openRows = new Set<ElementId>();
  /** The state of the current step. `busyMs` is the last time at which its command was running. */
  private current = { number: 0, startMs: 0, line: '', busyMs: 0, hasSkipped: false };
  /** The goal's measured value, and when it last changed. */
  private measured: { readonly now?: CurrentValue | undefined; readonly sinceMs: number } = {
    sinceMs: 0,
  };
  /** The motion of the step before. */
  private staleMotion: Motion | undefined;
  private caption = { text: '', readAtFrame: 0 };
  private readonly readCaptions = new Set<string>();
  private addOnsCheckedMs = 0;
  /** The simulated time of the last frame in which a pod changed. */
  private newsMs = 0;

  constructor(script: Script, cluster: Cluster, onFirstFrame: (footage: Footage) => void) {
    this.script = script;
    this.cluster = cluster;
    this.onFirstFrame = onFirstFrame;

    const { run, steps } = script;
    const firstMs = steps[0]?.atMs;
    if (firstMs !== undefined)
      this.schedule = new Schedule(steps, this.cluster, (step) => {
        const command = this.commandFor(step);
        if (command !== undefined) this.cluster.send(command, step.line);
      });

    this.cluster.control({
      control: 'start',
      run,
      untilMs: Math.min(openingMs(run.preset), firstMs ?? Infinity),
      playing: true,
      speed: 1,
    });
  }

  record(): Footage {
    const { steps } = this.script;
    for (const step of steps) {
      if (step.isHidden && this.schedule) continue;

      this.schedule?.reach(step);
      this.begin(step);
      if (step.isHidden) this.runHidden(step);
      else this.runShown(step);
      this.checkAddOns();
      this.checkCommand(step);
      this.finishSegments(step);
      this.noteSecrets();
    }

    this.checkNames();
    return this.footage;
  }

  private checkNames(): void {
    const { steps, colors, view, lanes = [] } = this.script;
    const names = steps.flatMap(({ show, highlight, notes }) => [...show, ...highlight, ...notes]);
    const colored = [
      ...Object.keys(colors),
      ...lanes.filter((name) => !fixedGroups.includes(name)),
    ].map((name) => ({ name, line: 0 }));
    const lost =
      names.find(({ name }) => !this.foundNames.has(name)) ??
      colored.find(({ name }) => ![...this.workloads].some((id) => `/${id}`.endsWith(`/${name}`)));
    if (lost !== undefined)
      fail(lost.line, mistakes.noPart({ name: lost.name, known: usualNames }));

    const hidden = names.find(({ name }) => !this.drawnNames.has(name));
    if (hidden === undefined) return;

    // The map still makes sense without one highlight or note.
    const sentence = mistakes.notDrawn({ name: hidden.name });
    if (view === 'apps') fail(hidden.line, sentence);
    this.warnings.push({ line: hidden.line, sentence });
  }

  private get lines(): readonly string[] {
    return this.script.steps.flatMap(({ action }) => (action?.do === 'run' ? action.line : []));
  }

  /** As in a lab, an add-on starts once something needs it, unless one of the steps installs it. */
  private checkAddOns(): void {
    // Steps with `at` repeat a run, to which nothing may be added.
    if (this.schedule) return;

    const { lines } = this;
    const objects = this.cluster.local.query({ query: 'objects', kinds: addOnKinds }) ?? [];
    const steps = findNeededAddOns(objects, lines.join('\n'), lines).map(({ line, stdin = '' }) =>
      setupStep({ do: 'run', machine: 'laptop', line: `{ ${line}; } <<'END'\n${stdin}\nEND` }),
    );

    this.addOnsCheckedMs = this.cluster.nowMs;

    // An add-on that the script removes again isn't installed twice, or this would never end.
    const untried = steps.filter((step) => !this.script.steps.some((each) => sameData(each, step)));
    if (untried.length > 0) throw new MissingAddOns(untried);
  }

  private noteSecrets(): void {
    for (const secret of this.cluster.local.query({ query: 'objects', kinds: ['Secret'] }) ?? [])
      this.secrets.add(secret);
  }

  private get footage(): Footage {
    const run = this.cluster.local.query({ query: 'run' }) ?? this.script.run;
    const { frames, warnings, script } = this;
    const colors = chooseColors([...this.workloads], script.colors);
    const printed = new Set(frames.map(({ command }) => command?.output ?? ''));
    const texts = [...textsIn(run), { text: [script.manifest, ...printed].join('\n') }];
    return {
      run,
      secretValues: findSecretValues(texts, [...this.secrets]),
      frames,
      warnings,
      colors,
      timeline: this.timeline,
      language: script.language,
    };
  }

  private get timeline(): Recording['timeline'] {
    const { view, lanes } = this.script;
    if (view !== 'timeline') return undefined;

    // A little of the time before the first step shows what it changes.
    const fromMs = (this.frames[0]?.sceneMs ?? 0) - timelineLeadMs;
    const toMs = this.frames.at(-1)?.sceneMs ?? 0;
    return this.cluster.local.query({
      query: 'timeline',
      range: { fromMs, toMs },
      lanes,
      bars: 70,
    });
  }

  // ------------------------------------------------------------ one step

  private begin(step: Step): void {
    const { cluster } = this;
    const { until, isHidden, captions } = step;
    if (!this.schedule) {
      this.forwardPorts(step);
      this.letRequestsFade(step);
    }

    cluster.control({ control: 'motion', isSlow: this.isSlow(step) });
    cluster.dots = [];
    if (!this.isDuringFault) this.visitors = new StepVisitors(cluster.nowMs);
    this.readCaptions.clear();

    const command = this.commandFor(step);
    const line = command?.do === 'run' ? command.line.trim() : '';
    const number = (this.frames.at(-1)?.step ?? 0) + 1;
    this.current = { number, startMs: cluster.nowMs, line, busyMs: 0, hasSkipped: false };
    this.measured = { sinceMs: cluster.nowMs };
    if (command !== undefined || isHidden) this.staleMotion = cluster.motion;

    const goals = until === undefined ? [] : [until];
    const watch = () =>
      cluster.control({ control: 'watch', watch: { key: '', goals, pauses: false } });
    watch();
    this.segments =
      captions && !isHidden ? new StepSegments(cluster, command, captions) : undefined;
    if (!isHidden) this.captureOpening(step);
    if (command === undefined) return;

    cluster.sendForStep(command, step.line);
    if (!isHidden) cluster.shownInputs.push(cluster.stepInput);

    // A goal such as "etcd has a leader" must not be met by the state before the fault.
    if (command.do !== 'run') watch();
  }

  /** In a draft, the visitors' count goes on from a fault that it has shown, like the total in its last caption. */
  private get isDuringFault(): boolean {
    const { cluster, schedule } = this;
    const outcomes = schedule ? cluster.inputOutcomes() : [];
    const latest = outcomes.findLastIndex((each) => each?.effect !== undefined);
    return outcomes[latest]?.effect === 'fault' && cluster.shownInputs.includes(latest);
  }

  /** Slow motion gives each chapter its own moment. Without `captions`, it's only for hops between components. */
  private isSlow(step: Step): boolean {
    const { view } = this.script;
    if (step.isHidden) return false;
    if (step.captions !== undefined) return true;
    if (view === 'timeline') return false;
    if (!this.schedule) return true;

    const { focus } = stage(step, this.cluster.records(), this.openRows, view);
    return view === 'machines' && (shows(focus, 'control-plane') || shows(focus, 'agents'));
  }

  private forwardPorts({ action, line }: Step): void {
    if (action?.do !== 'run' || !/localhost|127\.0\.0\.1/.test(action.line)) return;

    const claims = this.lines.flatMap(claimsOf);
    this.cluster.forwardPorts((port) => claims.includes(`port ${port}`), line);
  }

  /** Apps draws a request for a few seconds. Under the next command, it would seem to be that one's. */
  private letRequestsFade({ action, line }: Step): void {
    if (
      this.script.view !== 'apps' ||
      action?.do !== 'run' ||
      !/\b(curl|wget) /.test(this.current.line)
    )
      return;

    for (let passedMs = 0; passedMs < recentSeconds * 1000; passedMs += frameMs)
      this.cluster.tick(line);
  }

  /** The first frame is the poster, so it comes before anything has happened. */
  private captureOpening(step: Step): void {
    if (step.captions !== undefined) this.capture(step, false);
    else if (this.frames.length === 0) this.capture(step);
  }

  private finishSegments(step: Step): void {
    const { frames, segments } = this;
    if (segments === undefined) return;

    const own = frames.splice(frames.findIndex((frame) => frame.step === this.current.number));
    for (const frame of segments.divide(
      own,
      this.script,
      step === shownSteps(this.script).at(-1),
    )) {
      frames.push(frame);

      // The next step keeps the last caption, if it has none of its own.
      const { caption, isCut } = lookUpCaption(step, frame);
      if (!isCut) this.caption = { text: caption, readAtFrame: 0 };
    }
  }

  private commandFor({ action, input, line }: Step): Command | undefined {
    if (action === undefined) return input;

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
    const turns = this.cluster.stepTurns;
    return this.current.line !== '' && (turns.length === 0 || turns.some((turn) => turn.isRunning));
  }

  /**
   * A lesson doesn't accept an exact count while a pod is starting. But a pod that fails its
   * readiness probe seems to be starting forever, so a steady count is accepted too.
   */
  private isMet({ forMs = 0 }: Goal): boolean {
    const { nowMs, watched } = this.cluster;
    const { isLatched = false, now } = watched?.memory.tracked[0]?.[1] ?? {};
    if (!sameData(now, this.measured.now)) this.measured = { now, sinceMs: nowMs };

    const isSteady = nowMs - this.measured.sinceMs > steadyMs + forMs;
    return isLatched || (isSteady && now?.kind === 'count' && compare(now.value, now.comparison));
  }

  /** How long the step has taken. Making sure that a count is steady is our delay, not the cluster's. */
  private elapsedMs({ until, action }: Step): number {
    const { sceneMs, watched } = this.cluster;
    const { startMs, busyMs } = this.current;
    const { now, sinceMs } = this.measured;
    const isRight = now?.kind === 'count' && compare(now.value, now.comparison);
    if (!isRight || watched?.memory.tracked[0]?.[1].isLatched || action?.do === 'wait')
      return sceneMs - startMs;

    const reachedMs = Math.max(sinceMs + (until?.forMs ?? 0), this.newsMs, busyMs);
    return Math.min(sceneMs, reachedMs) - startMs;
  }

  private tick({ line }: Step): void {
    if (this.isCommandRunning) this.current.busyMs = this.cluster.nowMs;
    if (this.cluster.nowMs - this.addOnsCheckedMs > addOnCheckMs) this.checkAddOns();
    this.schedule?.update();
    this.cluster.tick(line);
  }

  /** Whether the step's goal, command, wait or pods need more simulated time. Throws at its limit. */
  private isWaiting({ until, action, line, withinMs = Infinity }: Step): boolean {
    const { cluster } = this;
    const passedMs = cluster.nowMs - this.current.startMs;
    const { stepMinutes, commandMinutes, sceneMinutes, playSeconds } = limits;
    // How long a step with `captions` plays depends on what is cut.
    const playedMs = this.frames.filter(({ segment }) => segment === undefined).length * frameMs;
    const isLong = playedMs > playSeconds * 1000 || this.frames.length > limits.frames;
    if (cluster.nowMs > sceneMinutes * minuteMs || isLong)
      fail(line, mistakes.tooLong({ seconds: playSeconds, minutes: sceneMinutes }));

    const pods = cluster.records().filter((each) => each.table === 'pod');
    if (pods.length > limits.pods) fail(line, mistakes.tooMuch({ key: 'pods', most: limits.pods }));

    const isScheduled = this.schedule?.isWaiting;
    if (isScheduled !== undefined) return isScheduled;

    if (passedMs >= withinMs) return false;
    if (action?.do === 'wait' && passedMs < action.ms) return true;
    if (until !== undefined) {
      const isMet = this.isMet(until);
      if (isMet || passedMs <= stepMinutes * minuteMs) return !isMet;

      const value = this.measured.now?.value;
      if (value === undefined) fail(line, mistakes.neverMet({ minutes: stepMinutes }));
      fail(line, mistakes.stuckAt({ minutes: stepMinutes, value }));
    }

    if (this.isCommandRunning && passedMs > commandMinutes * minuteMs)
      fail(line, mistakes.unfinished({ minutes: commandMinutes }));

    const isSettling =
      this.current.line !== '' &&
      pods.some(({ mark }) => ['creating', 'running', 'terminating'].includes(mark));

    return (
      this.isCommandRunning || (isSettling && passedMs < settleMs) || this.awaitsSegment(passedMs)
    );
  }

  private awaitsSegment(passedMs: number): boolean {
    if (this.segments === undefined) return false;

    // The visitors' label covers the last few seconds, and a figure shouldn't end on a stale failure.
    const hasFailures = this.cluster
      .records()
      .some(
        (each) =>
          each.table === 'traffic' &&
          each.seconds.slice(-recentSeconds).some(({ failed }) => failed > 0),
      );
    if (hasFailures && passedMs < settleMs) return true;

    const { name, isPassing = false } = this.segments.situation;
    const hasStory = this.motion !== undefined;
    return passedMs < maxAwaitMs && (isPassing || (name === 'start' && hasStory));
  }

  /** The motion of the current step's action. */
  private get motion(): Motion | undefined {
    const { motion } = this.cluster;
    return motion?.root === this.staleMotion?.root ? undefined : motion;
  }

  /** Whether the command is still trying to get past a fault. Its retries would all look alike. */
  private get isRetrying(): boolean {
    if (!this.isCommandRunning || this.segments?.situation.name !== 'start') return false;

    const { blockers = [], subjects = [] } = this.cluster.stepStory() ?? {};
    return blockers.length > 0 && subjects.length === 0;
  }

  /** Where a failed command's request stopped. It stays in the picture for as long as its caption. */
  private get stoppedRequest(): Motion | undefined {
    const { cluster, segments } = this;
    if (segments?.situation.name !== 'failed' || cluster.motion === undefined) return undefined;

    const step = cluster
      .stepStory()
      ?.steps.findLast(({ arrows }) => arrows.some(({ isLostAtEnd }) => isLostAtEnd));
    if (step === undefined) return undefined;

    const { beat, arrows } = step;
    return {
      ...cluster.motion,
      hop: { beat, arrows, acting: [], number: 0, travelMs: calmMs },
    };
  }

  private runHidden(step: Step): void {
    // Controllers need a moment to react, also between two waves of pods.
    for (let restedMs = 0; restedMs < 2000;) {
      this.tick(step);
      restedMs = this.isWaiting(step) ? 0 : restedMs + frameMs;
    }
  }

  private runShown(step: Step): void {
    const { cluster, frames, segments } = this;
    let stillMs = 0;
    let ticks = 1;
    /** The simulated time at which the wait ended, and how long the map has been past it. */
    let reachedMs = Infinity;
    let pastMs = 0;
    // What follows a goal belongs to the next step.
    const endsAtGoal = step.until !== undefined && step !== this.script.steps.at(-1);

    for (let playedMs = 0; ; playedMs += frameMs) {
      if (playedMs > maxReplayMs && cluster.isReplaying) cluster.control({ control: 'catch-up' });

      const shownMs = cluster.sceneMs;
      this.advance(step, ticks);

      // The map waits for the narrator, which can't close a burst once the cluster has stopped.
      const isStuck = cluster.sceneMs === shownMs && cluster.isReplaying && !cluster.motion?.hop;
      if (isStuck && this.schedule?.isWaiting === false) cluster.control({ control: 'catch-up' });

      this.visitors.narrow(cluster.table);
      if (cluster.hasNews) this.newsMs = cluster.sceneMs;
      if (segments === undefined) this.capture(step);
      else this.captureSegment(step, segments);
      stillMs = cluster.isReplaying || cluster.hasNews ? 0 : stillMs + frameMs;
      cluster.hasNews = false;

      const isWaiting = this.isWaiting(step);
      reachedMs = isWaiting ? Infinity : Math.min(reachedMs, cluster.nowMs);
      pastMs = cluster.sceneMs >= reachedMs ? pastMs + frameMs : 0;

      const isOver =
        !isWaiting && !cluster.motion?.hop && (endsAtGoal ? pastMs : stillMs) >= calmMs;
      // Rewording a stop must not change the simulation, or the other captions could turn false.
      const isFresh = segments !== undefined && segments.playedMs < segmentMs;
      const isRead = segments === undefined ? frames.length >= this.caption.readAtFrame : !isFresh;
      if (isOver && isRead) return;

      // A draft's captions get their reading time from `applyCaptions`.
      const lingers = isFresh && !this.schedule;
      const skips = isWaiting && !lingers && stillMs >= calmMs / 2;
      ticks = skips ? Math.min(skipping.maxTicks, ticks * skipping.growth) : 1;
      this.current.hasSkipped ||= ticks > 10;
    }
  }

  /** Advances by several frames' time, but stops where there is something to see. */
  private advance(step: Step, ticks: number): void {
    const { cluster } = this;
    this.tick(step);

    const dots = [...cluster.dots];
    for (let done = 1; done < skipping.maxTicks; done++) {
      const hop = cluster.motion?.hop;
      const isHeld = hop !== undefined && cluster.hopMs > hop.travelMs + hopRestMs;
      const isQuiet = !hop && !cluster.hasNews;
      const mayWait = done + 1 <= ticks && isQuiet && this.isWaiting(step);
      if (!mayWait && !isHeld && (step.say === undefined || !this.isHopHidden)) break;
      this.tick(step);
    }

    // One frame's worth of dots keeps their usual density.
    cluster.dots = dots;
  }

  /** Whether the hop is only about components or system pods, and the picture has none. */
  private get isHopHidden(): boolean {
    const hop = this.cluster.motion?.hop;
    const focus = this.frames.at(-1)?.staging.focus;
    if (hop === undefined || focus === undefined) return false;

    const hasComponents = shows(focus, 'control-plane') || shows(focus, 'agents');
    if (hasComponents && this.script.view === 'machines') return false;

    const namespaces = hop.acting.flatMap((id) => /^pod:(.*)\//.exec(id)?.[1] ?? []);
    return namespaces.every((each) => isSystemNamespace(each));
  }

  private checkCommand({ line, isHidden, until }: Step): void {
    // A step with captions shows a failure only if it lists that stop.
    if (this.segments !== undefined) return;

    const { hasFailed, output = '' } = this.command ?? {};
    if (hasFailed !== true || until !== undefined) return;

    if (isHidden) fail(line, mistakes.failed({ output }));
    this.warnings.push({ line, sentence: mistakes.failedUnasked({ output }) });
  }

  // ------------------------------------------------------------ frames

  private get command(): RecordedFrame['command'] {
    const [first = '', ...others] = this.current.line.split('\n');
    if (first === '') return undefined;

    // The map runs behind the cluster, and the output must not give away what it's about to show.
    const { stepTurns, sceneMs } = this.cluster;
    const turns = sceneMs < this.current.busyMs ? [] : stepTurns;
    const failed = turns.find(({ exitCode = 0 }) => exitCode !== 0);
    const output = choosePrintedLine((failed ?? turns.at(-1))?.output ?? '');
    const line = others.length === 0 ? first : `${first} …`;
    return {
      line: shorten(line),
      output: shorten(output),
      hasFailed: failed !== undefined,
    };
  }

  /** The latest chapter, and the outcome once the story is over. */
  private narrate(): string | undefined {
    const { motion, cluster, script } = this;
    const focus = this.frames.at(-1)?.staging.focus;
    if (motion?.isOver && focus)
      return formatCaption(
        describeResult(cluster.outcomeOf(motion.root), cluster.records(), focus),
        script,
      );

    const chapter = motion?.chapters.at(-1);
    return chapter && formatCaption(describeChapter(chapter, cluster.records()), script);
  }

  private captionOf({ say, action, input }: Step): string {
    const isNewAction =
      (action ?? input) !== undefined && this.frames.at(-1)?.step !== this.current.number;
    const untold = isNewAction && action?.do !== 'wait' ? '' : this.caption.text;
    return say ?? this.narrate() ?? untold;
  }

  /** A new caption waits until the one before it has been read. */
  private updateCaption(text: string): void {
    if (text === this.caption.text) return;

    const last = this.frames.at(-1);
    if (last) this.frames.push(...repeatsOf(last, this.caption.readAtFrame - this.frames.length));

    const frameCount = framesToRead(text, this.readCaptions.has(text));
    this.readCaptions.add(text);
    this.caption = { text, readAtFrame: this.frames.length + frameCount };
  }

  private captureSegment(step: Step, segments: StepSegments): void {
    const { cluster } = this;
    // An earlier step's story may go on, but it isn't drawn, so it mustn't take any time.
    if (this.motion === undefined && cluster.motion?.hop) cluster.control({ control: 'catch-up' });

    if (this.isRetrying && segments.playedMs >= segmentMs) {
      cluster.dots = [];
      return;
    }

    const hasCalled = this.requestsAfter(this.frames.at(-1))?.[0] !== undefined;
    const isNew = segments.update(this.motion, this.command?.hasFailed === true, hasCalled);

    const isOverlong = segments.playedMs > maxSegmentMs && cluster.motion?.hop !== undefined;
    const isDull = this.isHopHidden || isOverlong || segments.isReplayingRequest(this.motion);

    if (isNew || cluster.hasNews || !isDull) this.capture(step);
    else cluster.dots = [];
  }

  private noteWorkloads(records: readonly SceneRecord[]): void {
    for (const { namespace, name } of workloadsIn(records))
      this.workloads.add(`${namespace}/${name}`);
  }

  private noteNames(
    { show, highlight, notes }: Step,
    records: readonly SceneRecord[],
    focus: Focus,
  ): void {
    for (const { name } of [...show, ...highlight, ...notes]) {
      const part = this.drawnNames.has(name) ? undefined : findPart(name, records);
      if (part === undefined) continue;

      this.foundNames.add(name);
      if (isDrawn(part, focus, this.script.view)) this.drawnNames.add(name);
    }
  }

  private capture(step: Step, hasCommand = true): void {
    const { cluster, frames, current } = this;
    const segment = this.segments?.segment;
    if (segment === undefined) this.updateCaption(this.captionOf(step));

    const records = cluster.records();

    const hasProbeFailed = this.motion?.chapters.some(({ kind }) => kind === 'probe') === true;
    for (const row of troubledRows(records, cluster.sceneMs, hasProbeFailed))
      this.openRows.add(row);

    const last = frames.at(-1);
    const staged = stage(step, records, this.openRows, this.script.view);
    const staging = last !== undefined && sameData(last.staging, staged) ? last.staging : staged;
    const table = this.visitors.narrow(cluster.table);
    const diff = diffBetween(this.shown, table);
    this.shown = table;

    this.noteNames(step, records, staging.focus);
    if (diff.added.some(({ table }) => table === 'object' || table === 'pod'))
      this.noteWorkloads(records);

    const frame = {
      step: current.number,
      diff,
      sceneMs: cluster.sceneMs,
      laterMs: current.hasSkipped ? this.elapsedMs(step) : undefined,
      motion: this.stoppedRequest ?? this.motion,
      dots: cluster.dots.splice(0).filter((dot) => hasTarget(dot, staging.focus)),
      requests: hasCommand ? this.requestsAfter(last) : undefined,
      staging,
      details: this.detailsFor({ staging, diff }, last),
      caption: segment === undefined ? this.caption.text : '',
      segment,
      command: hasCommand ? this.command : undefined,
      apps: this.appsAfter(last),
    };
    frames.push(frame);

    // Which chapter a frame is in is only known after its step, so such a poster has no caption.
    const hasChapters = Object.keys(step.captions ?? {}).some((key) => key.startsWith('chapter-'));
    if (this.hasPoster || (lookUpCaption(step, frame).isCut && !hasChapters)) return;

    this.hasPoster = true;
    this.onFirstFrame(this.footage);
  }

  /** Like a command's output, they wait for the map. */
  private requestsAfter(last?: RecordedFrame): RecordedFrame['requests'] {
    const { line, busyMs, number } = this.current;
    if (line === '' || this.isCommandRunning || this.cluster.sceneMs < busyMs) return undefined;

    const known = last?.step === number ? last.requests : undefined;
    return known ?? this.cluster.stepRequests().map(showWhole);
  }

  /** Frames share an answer that hasn't changed, so that it's laid out only once. */
  private appsAfter(last?: RecordedFrame): RecordedFrame['apps'] {
    if (this.script.view !== 'apps') return undefined;

    const apps = this.cluster.local.query({ query: 'apps' });
    return sameData(apps, last?.apps) ? last?.apps : apps;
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
 * If the script needs an add-on, it runs again with that installed first. `cluster` must be unused.
 * @throws a `ScriptError` if an action is refused, a name or a goal is never found, or a limit is hit.
 */
export function recordFootage(
  script: Script,
  open: OpenWorld,
  onFirstFrame: (footage: Footage) => void = () => undefined,
  cluster = new Cluster(open),
): Footage {
  try {
    return new Recorder(script, cluster, onFirstFrame).record();
  } catch (error) {
    if (!(error instanceof MissingAddOns)) throw error;

    const steps = [...error.steps, ...script.steps];
    return recordFootage({ ...script, steps }, open, onFirstFrame);
  }
}

/** The finished figure. Throws like `recordFootage`. */
export const recordScript = (script: Script, open: OpenWorld): Recording =>
  applyCaptions(recordFootage(script, open), script);
