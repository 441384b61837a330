// Divides a step that has `captions` into segments: one for each chapter, and one for the result.
// Each frame also gets the names of the states that it shows.
import type { Command } from '#actions/command.ts';
import type { Sentence } from '#text/text.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import type { Chapter } from '#scene/tell/story/chapters.ts';
import { podElementId } from '#scene/tell/story/story.ts';
import type { InputOutcome } from '#session/answers.ts';
import type { Motion } from '#session/protocol.ts';
import {
  countDrawnPods,
  describeChapter,
  describeResult,
  drawnWorkloads,
  formatCaption,
  tellsDeletion,
  type Caption,
} from './captions.ts';
import type { Cluster } from './cluster.ts';
import { answeredRead, describeCosts, withTimes } from './faults.ts';
import { withOmittedSteps } from './omitted-steps.ts';
import {
  describeChanges,
  describeCordon,
  describeParallelism,
  describeUnready,
} from './remarks.ts';
import { showRequests } from './request-frames.ts';
import { describeAnswer, describeTraffic, findDecisions } from './requests.ts';
import { frameMs, type RecordedFrame, type Script, type Segment, type Staging } from './script.ts';
import {
  countOwnFrames,
  holdUntilStored,
  lightActor,
  promptMs,
  showMoments,
  type Start,
} from './segment-frames.ts';
import { findPodState, findSituation, type Situation } from './situations.ts';
import { repeatsOf } from './stops.ts';
import { sameData } from '#scene/record/diff.ts';
import { withSigterm } from './termination.ts';
import { describeTolerations } from './taints.ts';

/**
 * The map waits just before a hop, so it can pass an earlier moment of another story only afterward. A
 * chapter therefore begins no later than any that happened after it.
 */
function inOrderOfEvents<T extends { from: number; chapter: Chapter }>(starts: readonly T[]): T[] {
  return starts
    .toSorted((a, b) => a.chapter.atMs - b.chapter.atMs)
    .map((start, at, all) => ({
      ...start,
      from: Math.min(...all.slice(at).map(({ from }) => from)),
    }));
}

/** The stop at which the controllers create pods for the second time, as for a Job. A rollout has its own sentence for that. */
function findSecondWave(
  frames: readonly RecordedFrame[],
  starts: readonly Start[],
): Start | undefined {
  const first = starts.find(({ chapter }) => chapter?.kind === 'kubelet');
  if (first === undefined || first.chapter?.scope === 'ongoing') return undefined;

  const isCreation = ({ motion }: RecordedFrame) =>
    motion?.hop?.chapter?.kind === 'controllers' &&
    motion.root === first.root &&
    motion.heldPods.length > 0;
  const from = frames.findIndex((frame, at) => at > first.from && isCreation(frame));
  const { motion, sceneMs: atMs = 0 } = frames[from] ?? {};
  const { chapter, acting = [], arrows = [] } = motion?.hop ?? {};
  // It may have opened a chapter of its own.
  if (chapter === undefined || starts.some((start) => start.from === from)) return undefined;

  return {
    key: 'chapter-wave',
    from,
    root: first.root,
    chapter: { ...chapter, kind: 'wave', acting, arrows, atMs },
    caption: [chapter.sentence],
  };
}

/** Whether the picture can't show what the stop tells, or the next one tells the same. A fault needs no introduction. */
function isSpare(
  { key, chapter, caption }: Start,
  next: Start | undefined,
  isApps: boolean,
): boolean {
  if (next === undefined) return false;
  if (key === 'before') return next.chapter?.kind === 'fault';
  if (chapter === undefined) return key === 'action' && caption.every((each) => each === undefined);
  if (chapter.kind === 'completion') return next.key === 'result';
  if (chapter.sentence.topic === 'deletion' && next.caption.some(tellsDeletion)) return true;

  // Apps draws no component, but it does draw the pods that the controllers create.
  const isPlain = chapter.scope === 'usual' && caption.filter(Boolean).length === 1;
  return isApps && isPlain && !['controllers', 'wave'].includes(chapter.kind);
}

/** A step's place in a figure about a fault. */
interface FaultContext {
  /** The latest fault that the figure has shown. */
  readonly root: InputOutcome['root'];
  /** Whether the step has only read from the cluster meanwhile, with success. */
  readonly isRead: boolean;
  /** What it has meant for the app, if this is the last step. */
  readonly ending: Caption;
}

export class StepSegments {
  private readonly cluster: Cluster;
  private readonly command: Command | undefined;
  private readonly captions: Readonly<Record<string, string>>;
  situation: Situation = { name: 'start' };
  /** That of the latest frame. Only its states are known until `divide`. */
  segment: Segment = { key: 'before', states: [], text: '' };
  /** For how long the states and the chapter have been the same, in the figure's time. */
  playedMs = 0;
  private chapterCount = 0;
  private hasRequests = false;
  /** The simulated time at which a pod or the situation last changed. */
  private changedMs = 0;
  private readonly before: readonly SceneRecord[];
  private readonly startMs: number;

  /** Create it just before the step's action. */
  constructor(
    cluster: Cluster,
    command: Command | undefined,
    captions: Readonly<Record<string, string>>,
  ) {
    this.cluster = cluster;
    this.command = command;
    this.captions = captions;
    this.before = cluster.records();
    this.startMs = cluster.nowMs;
  }

  /** Call once for each frame. Returns whether that frame shows something new. */
  update(motion: Motion | undefined, hasFailed: boolean, hasCalled: boolean): boolean {
    const { before, cluster } = this;
    const records = cluster.records();
    const hasBegun = this.situation.name !== 'start';
    if (hasBegun || (this.playedMs > 0 && motion?.hop?.beat !== 'fault')) {
      const found = hasFailed ? { name: 'failed' } : findSituation(before, records);
      this.situation = found ?? { name: hasBegun || motion?.isOver ? 'unchanged' : 'start' };
    }

    const detail = hasCalled ? 'request' : findPodState(before, records);
    const states = [detail ?? [], this.situation.name].flat();
    const hasNewState = states.join() !== this.segment.states.join();
    if (hasNewState) this.segment = { ...this.segment, states };
    if (hasNewState || cluster.hasNews) this.changedMs = cluster.sceneMs;

    const chapterCount = motion?.chapters.length ?? 0;
    const isNew = hasNewState || chapterCount !== this.chapterCount;
    this.chapterCount = chapterCount;
    this.playedMs = (isNew ? 0 : this.playedMs) + frameMs;
    return isNew;
  }

  /** Whether the story is replaying a request, whose own stops take the place of that. */
  isReplayingRequest(motion: Motion | undefined): boolean {
    if (motion?.hop === undefined || motion.chapters.length > 0) return false;

    this.hasRequests ||= this.cluster.stepRequests().length > 0;
    return this.hasRequests;
  }

  /** An earlier input's story may go on during this step, as when its autoscaler reacts to new load. */
  private findChapters(frames: readonly RecordedFrame[], script: Script): readonly Start[] {
    const inputs = this.cluster.inputOutcomes().filter((each) => each !== undefined);
    const stories = [...inputs, ...frames.flatMap(({ motion }) => motion ?? [])];
    const byRoot = new Map(stories.map(({ root, chapters }) => [root, chapters]));

    const found = [...byRoot]
      .flatMap(([root, chapters]) => chapters.map((chapter) => ({ root, chapter })))
      .filter(({ chapter }) => chapter.atMs >= this.startMs)
      .map(({ root, chapter }) => {
        // Between hops, the map can pass a chapter's moment before its story has told it.
        const from = frames.findIndex(({ motion, sceneMs }) =>
          motion?.root === root && motion.hop
            ? motion.chapters.length >= chapter.number
            : sceneMs > chapter.atMs,
        );

        return { root, chapter, from, caption: describeChapter(chapter, this.cluster.records()) };
      })
      .filter(({ from }) => from > 0)
      .sort((a, b) => a.from - b.from);

    // Two stories can tell the same event.
    const distinct = found.filter(
      ({ chapter }, at) =>
        !found.slice(0, at).some((each) => sameData(each.chapter.sentence, chapter.sentence)),
    );
    const told = inOrderOfEvents(distinct);

    const starts: readonly Start[] = told.map((start, at) => {
      const { kind } = start.chapter;
      const { length } = told.slice(0, at).filter(({ chapter }) => chapter.kind === kind);
      return { ...start, key: length === 0 ? `chapter-${kind}` : `chapter-${kind}-${length + 1}` };
    });

    const wave = findSecondWave(frames, starts);
    const { staging } = frames.at(-1) as RecordedFrame;
    // No chapter tells a request's answer, because the page has the terminal for that.
    const lastLeg = starts.findLast(({ chapter }) =>
      /^(service|routing|policy)$/.test(chapter?.kind ?? ''),
    );
    const answer = describeAnswer(this.cluster.stepRequests().slice(0, 1));

    const all = withSigterm([...starts, ...(wave ? [wave] : [])], frames, this.cluster)
      .toSorted((a, b) => a.from - b.from)
      .map((start) => {
        const remark = start.key === lastLeg?.key ? answer : undefined;
        return { ...start, caption: [...start.caption, remark ?? this.remarkOn(start, staging)] };
      });

    return withTimes(withOmittedSteps(all, this.cluster), inputs, script);
  }

  /** Undefined until the figure has shown a fault. */
  private findFault(isLast: boolean): FaultContext | undefined {
    const { cluster, command } = this;
    const outcomes = cluster.inputOutcomes();
    const faults = cluster.shownInputs.filter((input) => outcomes[input]?.effect === 'fault');
    const [from] = faults;
    if (from === undefined) return undefined;

    const own = command?.do === 'run' ? outcomes[cluster.stepInput] : undefined;
    return {
      root: outcomes[faults.at(-1) ?? from]?.root ?? 0,
      isRead: own?.isRead === true && cluster.stepTurns.every(({ exitCode }) => exitCode === 0),
      ending: isLast ? describeCosts(cluster.local.query({ query: 'costs', from }) ?? []) : [],
    };
  }

  /** The result begins with the last change, but not before the last chapter is over. */
  private findResult(
    frames: readonly RecordedFrame[],
    last: Start,
    fault: FaultContext | undefined,
  ): Start {
    const { cluster, command } = this;
    const { staging } = frames.at(-1) as RecordedFrame;
    const earliest = last.from + (last.chapter ? countOwnFrames(frames.slice(last.from), last) : 1);
    const from = frames.findIndex(({ sceneMs }, at) => at >= earliest && sceneMs >= this.changedMs);

    // The point of new load is what became of the workload that it's aimed at.
    const mayBeLoad = command?.do === 'run' || command?.do === 'traffic';
    const root = mayBeLoad && this.situation.name !== 'failed' ? last.root : undefined;
    const outcome = cluster.outcomeOf(fault?.isRead ? fault.root : root);
    // The outcome of a failover that is over would only repeat its chapters.
    const isHandedOver =
      /^(vote|takeover)$/.test(last.chapter?.kind ?? '') && !this.situation.isPassing;
    const isNews = !isHandedOver && !sameData(outcome.sentence, last.chapter?.sentence);

    return {
      key: 'result',
      from: from < 0 ? frames.length - 1 : from,
      caption: describeResult(isNews ? outcome : {}, cluster.records(), staging.focus),
      ending: fault?.ending ?? [],
    };
  }

  /** The field that decided in a chapter, where the story has followed only one pod. */
  private remarkOn({ key, chapter }: Start, { focus }: Staging): Sentence | undefined {
    const { cluster } = this;
    const drawn = drawnWorkloads(cluster.records(), focus);
    const objectsOf = (...kinds: string[]) =>
      cluster.local.query({ query: 'objects', kinds }) ?? [];
    if (key === 'chapter-scheduler' && focus.layer === 'labels')
      return describeTolerations(objectsOf('Node', 'Pod'), drawn);
    if (chapter?.kind !== 'wave') return undefined;

    const pod = drawn
      .flatMap(({ pods }) => pods)
      .find(({ namespace, name }) => chapter.acting.includes(podElementId(`${namespace}/${name}`)));

    return pod && describeParallelism(objectsOf('Job'), pod);
  }

  /** What the outcome leaves unsaid. */
  private remarksOnResult(chapters: readonly Start[], frames: readonly RecordedFrame[]): Caption {
    const { focus } = (frames.at(-1) as RecordedFrame).staging;
    const records = this.cluster.records();
    const drawn = drawnWorkloads(records, focus);
    const hasProbe = chapters.some(({ chapter }) => chapter?.kind === 'probe');

    return [
      hasProbe ? describeUnready(this.before, drawn) : undefined,
      ...describeChanges(this.before, records, drawn),
    ];
  }

  /** All of a request's decisions take a moment, so its stops share one frame. */
  private findRequestStops(frames: readonly RecordedFrame[]): readonly Start[] {
    const requests = this.cluster.stepRequests();
    const decisions = findDecisions(requests);
    const sent = frames.findIndex(({ sceneMs }) => sceneMs >= (requests[0]?.atMs ?? 0));
    const from = Math.max(1, sent < 0 ? frames.length - 1 : sent);

    return decisions.map((decision, at) => {
      const { stage, sentences: caption } = decision;
      const { length } = decisions.slice(0, at).filter((each) => each.stage === stage);
      const key = length === 0 ? `request-${stage}` : `request-${stage}-${length + 1}`;
      const isAction = stage === 'call' && length === 0;
      const isOpening = isAction || at === 0;
      return { key: isAction ? 'action' : key, from: isOpening ? 1 : from, caption, decision };
    });
  }

  /** What an earlier input is still doing is beside the point, unless the script tells it. */
  private isOnlyRequest(frames: readonly RecordedFrame[], chapters: readonly Start[]): boolean {
    const hasOwnChapter = frames.some(({ motion }) => motion?.chapters[0] !== undefined);
    return !hasOwnChapter && !chapters.some(({ key }) => Object.hasOwn(this.captions, key));
  }

  /** A drain's cordon has a chapter only if no eviction follows at once. */
  private withCordon(first: Start): Start {
    const { chapter, caption } = first;
    if (chapter?.kind !== 'eviction' || this.command?.do !== 'run') return first;

    const records = this.cluster.local.query({ query: 'records', atMs: chapter.atMs }) ?? [];
    return { ...first, caption: [describeCordon(this.before, records), ...caption] };
  }

  private findStarts(
    frames: readonly RecordedFrame[],
    script: Script,
    fault: FaultContext | undefined,
  ): readonly Start[] {
    const { staging } = frames[0] as RecordedFrame;
    const before = {
      key: 'before',
      from: 0,
      caption: [countDrawnPods(this.before, staging.focus)],
    };
    const action = {
      key: 'action',
      from: 1,
      caption: [fault?.isRead ? answeredRead : describeTraffic(this.command)],
    };

    const chapters = this.findChapters(frames, script);
    const decisions = this.findRequestStops(frames);
    const call = decisions.find(({ key }) => key === 'action');
    const last = decisions.at(-1);
    // A figure of a request begins with its client, and ends where it arrives.
    if (last !== undefined && last !== call && this.isOnlyRequest(frames, chapters))
      return [
        { ...before, caption: [] },
        ...decisions.slice(0, -1),
        { ...last, key: 'result', ending: fault?.ending ?? [] },
      ];

    const outcome = this.findResult(frames, chapters.at(-1) ?? action, fault);
    const result = {
      ...outcome,
      caption: [...outcome.caption, ...this.remarksOnResult(chapters, frames)],
    };
    const [first, ...others] = chapters;
    if (
      fault?.isRead ||
      first?.chapter === undefined ||
      first.chapter.atMs - this.startMs > promptMs
    )
      return [before, call ?? action, ...chapters, result];

    return [before, { ...this.withCordon(first), from: 1 }, ...others, result];
  }

  /** Call with the step's frames once it's over. Returns them with their segments. */
  divide(
    recorded: readonly RecordedFrame[],
    script: Script,
    isLast: boolean,
  ): readonly RecordedFrame[] {
    const fault = this.findFault(isLast);
    const starts = this.findStarts(recorded, script, fault);
    const frames = holdUntilStored(showMoments(recorded, starts, this.before), starts, this.before);

    const isTimed = starts.some((start) => start.isTimed);
    let leftOver: readonly RecordedFrame[] = [];

    return starts.flatMap((start, at) => {
      const { key, from, caption, ending, chapter, decision } = start;
      const text = formatCaption(caption, script, ending);
      const first = frames[from] as RecordedFrame;
      const isResult = key === 'result';
      const spare = isSpare(start, starts[at + 1], script.view === 'apps');

      // Segments that begin in the same frame each get a copy of it.
      const opening = from === starts[at - 1]?.from ? repeatsOf(first, 1) : [first];
      const own = [...opening, ...frames.slice(from + 1, starts[at + 1]?.from)];

      const leadIn = leftOver;
      leftOver = own.splice(countOwnFrames(own, start));

      const shown = decision ? showRequests(own, decision.requests) : lightActor(own, chapter);
      return [...leadIn, ...shown].map((frame, index) => {
        const isLeadIn = index < leadIn.length;
        const { states = [] } = frame.segment ?? {};
        // A read's output would soon be out of date. Any other would give away the stops that follow.
        const command = fault?.isRead && key !== 'action' ? undefined : frame.command;
        const isEarly =
          !isResult && !fault?.isRead && (states[0] === 'start' || decision !== undefined);

        return {
          ...frame,
          segment: {
            key,
            states,
            text,
            isTimed,
            isLeadIn,
            isSpare: spare,
            chapter,
            leg: decision?.leg,
          },
          command: command && isEarly ? { ...command, output: '' } : command,
          // Once the result is there, the time that the author spent looking at it is no news.
          laterMs: (isResult && !isLeadIn && !this.situation.isPassing ? first : frame).laterMs,
        };
      });
    });
  }
}
