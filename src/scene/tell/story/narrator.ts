// Runs the stages of one story: effects, outline, explainers, summary. It runs only when the story
// is requested, and its result depends only on the run, not on when or how often it's requested.
import { sameJson } from '#lib/equality.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { EventId } from '#kernel/host.ts';
import { isSystemNamespace } from '../../model/application.ts';
import { parseRef, type Ref } from '../../model/catalog.ts';
import { Births } from './births.ts';
import { CauseTree } from './cause-tree.ts';
import type { StoryPlace } from './contents.ts';
import { Commands, isClientSide, type LineCommand } from './commands.ts';
import { needsRepair, type Blocker } from '../../judge/effects/blocker.ts';
import { findBlockers, findRequestBlocker } from '../../judge/find-blockers.ts';
import {
  withCurrentOffers,
  hasSucceeded,
  conclude,
  remedyOf,
  titleOf,
  type Conclusion,
} from './conclusion.ts';
import { longestStoryMs } from '../../judge/effects/effect-log.ts';
import {
  createsWorkload,
  effectsOf,
  hasType,
  reopensStory,
  userWrites,
  type Effect,
  type Recording,
} from '../../judge/effects/effect.ts';
import { findUnanswered } from '../../judge/effects/unanswered.ts';
import { lastOf, type Draft, type Explainer, type StoryContext } from './explainer.ts';
import { anyChange } from './explainers/any-change.ts';
import { blocked } from './explainers/blocked.ts';
import { anchorOf, findBurst, groupSiblings, pauseMs, type Siblings } from './outline.ts';
import { justBeforeMs } from '../../record/series.ts';
import { patienceMs } from './pending.ts';
import { toStep } from './step.ts';
import { StepList, type ToldStep } from './step-list.ts';
import { type Burst, type Story, wasBlocked } from './story.ts';
import { StoryEffects, type ResumeSources } from './story-effects.ts';
import { wavesOf } from './waves.ts';
import { isUsersPod } from '../../model/closeups/match/nodes.ts';
import { endsLastTerminatingEndpoint, failureDelayMs } from '../../judge/effects/traffic-watch.ts';
import type { Sentence } from '#text/text.ts';
import { Workloads } from './workloads.ts';
import { ranks } from '../../model/subject.ts';
import { withoutRepeats } from '../../judge/settings/setting.ts';

export interface NarratorSources extends ResumeSources {
  readonly explainers: readonly Explainer[];
  /** The user has created no workload before, so they haven't seen the usual flow. */
  readonly isFirstCreation: boolean;
  causeOf(event: EventId): EventId;
  /** The run's latest fault or repair. */
  latestFault?(): EventId;
}

/** Beyond this limit, effects appear only in the summary. Blockers and outages are always told. */
const maxSteps = 26;
const maxGroupsOfMechanism = 5;
/**
 * How long a running command may be idle: just over the API server's request timeout. Its next
 * request reopens the story.
 */
const commandPatienceMs = 65_000;
/** After this long without an effect, the story looks for work that is blocked. */
const stallMs = 1000;
/** It looks again this often and at its end, because a fault may begin or change meanwhile. */
const recheckMs = 10_000;
/** These don't refer to a workload, but every workload's story needs them. */
const sharedByWorkloads = ['controller.decided', 'containerd.pulled', 'exit', 'blocked'];
const creationBeats = ['request', 'etcd', 'controllers', 'scheduler', 'kubelet', 'ready'];

/** Whether the effect is on one of the user's pods or volumes. */
const concernsUser = ({ pod, object = '' }: Effect): boolean =>
  pod === undefined ? object.startsWith('PersistentVolume') : isUsersPod(pod);

/** Whether a controller removes all of a node's pods, so that a count must include the system's. */
const clearsNode = ({ actor, data }: Effect): boolean =>
  ['node-controller', 'pod-garbage-collector'].includes(actor) &&
  data.type === 'write' &&
  data.action === 'delete';

/**
 * Invariants: each group of effects is told once per command, and an explainer of the cluster's
 * reactions sees no effect later than its own. So a story reads the same while it happens and later.
 */
export class Narrator {
  private readonly recording: Recording;
  private readonly incoming: StoryEffects;
  private readonly sources: NarratorSources;
  /**
   * Set if this is the story of one workload in a file. Holds the write that created the workload.
   */
  private readonly part: Effect | undefined;
  private readonly effects: Effect[] = [];
  private readonly followed: { workload?: Ref | undefined; pod?: Ref | undefined } = {};
  private readonly commands = new Commands();
  private readonly workloads = new Workloads();
  private readonly tree: CauseTree;
  private readonly list = new StepList();
  private readonly births = new Births();
  private readonly removals: Effect[] = [];
  /** Whether the usual flow is folded. Decided by the burst that creates the followed workload. */
  private folds: boolean | undefined;
  private readonly bursts: Burst[] = [];
  private readonly drafts: Draft[] = [];
  private readonly answers: { readonly sentence: Sentence; readonly command: LineCommand }[] = [];
  private readonly errors: string[] = [];
  /** The groups narrated so far, by id. */
  private readonly told = new Map<string, Siblings>();
  /**
   * Each mechanism paired with each object that it has acted on. Repeats don't extend the story.
   */
  private readonly seen = new Set<string>();
  private readonly objects = new Map<Ref, ApiObject>();
  private readonly pods = new Set<Ref>();
  private readonly namespaces = new Set<string>();
  /** System pods are a distraction, unless they are all that a command affects. */
  private hidesSystemPods: boolean;
  private isRunning: boolean;
  private isDraining = false;
  /** What was blocked at the latest check. */
  private blockers: readonly Blocker[] = [];
  private checkedMs = 0;
  private nextCheckMs = Infinity;
  /** The latest check of its offers, which is too slow for each frame. */
  private updated: { atMs: number; fault?: EventId | undefined; story?: Story } = { atMs: 0 };
  /** When the line's previous command ended. */
  private exitedMs = -1;
  private countedSteps = 0;
  private consumed = 0;
  private nextBurstMs = 0;
  private latestNewsMs: number;
  private timersEndMs = 0;
  private plannedEndMs: number;

  private story: Story | undefined;

  constructor(recording: Recording, sources: NarratorSources, part?: Effect) {
    const { root } = recording;
    this.recording = recording;
    this.incoming = new StoryEffects(recording, sources);
    this.sources = sources;
    this.part = part;
    this.tree = new CauseTree(root, sources.causeOf);
    this.isRunning = root.data.type === 'shell.line';
    this.hidesSystemPods = recording.effects[0]?.data.type === 'fault';
    this.latestNewsMs = root.atMs;
    this.plannedEndMs = root.atMs + commandPatienceMs;
  }

  /** The story up to a virtual time. Returns the same object as long as nothing changes. */
  tell(nowMs: number): Story {
    const effects = this.incoming.read();
    for (let next = effects[this.consumed]; next !== undefined; next = effects[this.consumed]) {
      this.checkUntil(Math.min(next.atMs, nowMs));

      if (next.atMs > this.endMs && !reopensStory(next)) {
        this.consumed++;
        continue;
      }

      if (nowMs < this.nextBurstMs) break;

      const { end, settledMs } = findBurst(effects, this.consumed);
      this.nextBurstMs = settledMs;
      if (nowMs < settledMs) break;

      const burst = effects.slice(this.consumed, end).flatMap((each) => this.withInferred(each));
      this.hidesSystemPods ||= burst.some(concernsUser);
      this.tellBurst(burst.filter((each) => this.take(each)));
      this.consumed = end;
    }

    if (this.consumed >= effects.length) this.checkUntil(nowMs);

    const isOver = this.consumed >= effects.length && nowMs > this.endMs;
    if (this.story?.isOver !== isOver) this.story = this.assemble(isOver);

    const { updated } = this;
    const fault = this.sources.latestFault?.();
    const mayExpire =
      this.story.remedy !== undefined || (this.story.hasFailed && wasBlocked(this.story));
    const isStale = mayExpire && nowMs - updated.atMs >= stallMs;
    if (isStale || fault !== updated.fault || this.story !== updated.story) {
      this.story = withCurrentOffers(this.story, this.contextOf(this.commands.latest), nowMs);
      this.updated = { atMs: nowMs, fault, story: this.story };
    }

    return this.story;
  }

  private get endMs(): number {
    return Math.min(this.plannedEndMs, (this.recording.replacedMs ?? Infinity) - justBeforeMs);
  }

  private inferred(data: Effect['data'], atMs: number, event: EventId = 0): Effect {
    return { event, atMs, actor: 'cluster', place: this.recording.root, data };
  }

  private findRequestBlocker(atMs: number): Blocker | undefined {
    const attempt = findUnanswered(this.recording, atMs);
    if (attempt === undefined || attempt.atMs <= this.exitedMs) return undefined;

    return findRequestBlocker(attempt, this.sources.at({ atMs }));
  }

  /** Adds where the request of a failed command stopped. */
  private withInferred(effect: Effect): readonly Effect[] {
    const { data, atMs, event } = effect;
    const stop = data.type === 'exit' ? this.findRequestBlocker(atMs) : undefined;
    if (data.type === 'exit') this.exitedMs = atMs;
    return stop === undefined ? [effect] : [this.inferred(stop, atMs, event), effect];
  }

  /** Runs the checks for blocked work that are due before this time, and tells what is new. */
  private checkUntil(untilMs: number): void {
    while (this.nextCheckMs < untilMs) {
      const atMs = this.nextCheckMs;
      if (atMs >= (this.recording.replacedMs ?? Infinity)) return;
      if (this.isOvertakenAt(atMs)) {
        this.plannedEndMs = Math.max(this.checkedMs, this.effects.at(-1)?.atMs ?? 0);
        this.nextCheckMs = Infinity;
        return;
      }

      this.checkedMs = atMs;

      const request = this.isRunning ? this.findRequestBlocker(atMs) : undefined;
      const wasBlocked = this.blockers.length > 0;
      const isChange = this.effects.some(
        ({ actor, data }) => (actor === 'user' && data.type === 'write') || data.type === 'fault',
      );
      const ofWork = isChange ? findBlockers(this.effects, this.sources.at({ atMs })) : [];
      this.blockers = request ? [request] : ofWork;

      const burst = this.blockers.map((blocker) => this.inferred(blocker, atMs));
      this.tellBurst(burst.filter((each) => this.take(each)));
      if (wasBlocked && burst.length === 0) this.planEnd(atMs + recheckMs);

      const dueMs = atMs + (request ? stallMs : recheckMs);
      this.nextCheckMs = atMs < this.endMs ? Math.min(dueMs, this.endMs) : Infinity;
    }
  }

  /** A command that has succeeded stops waiting for probes when a fault begins, whose damage isn't its result. */
  private isOvertakenAt(atMs: number): boolean {
    const { effects, checkedMs, sources } = this;
    if (this.isRunning || checkedMs === 0 || this.blockers.length > 0) return false;

    const { outages, epochMs } = sources.at({ atMs }).infrastructure;
    const hasNewFault = outages.some(({ sinceMs }) => sinceMs - epochMs >= checkedMs);
    return (
      hasNewFault &&
      hasSucceeded({ root: this.recording.root, effects }, sources.at({ atMs: checkedMs }))
    );
  }

  /** The step or stage that tells the write in this event. Call `tell` first. */
  placeOfWrite(event: EventId): StoryPlace | undefined {
    const groups = [...this.told.values()].filter(({ group }) =>
      group.some((effect) => effect.event === event && hasType(effect, 'write')),
    );
    const places = this.list.steps
      .flatMap((whole, at) => {
        const stages = (whole.details ?? []).map((told, stage) => ({ told, stage }));
        // A fold repeats one of its stages.
        const isFold = stages.some(({ told }) => told.id === whole.id);
        return (isFold ? stages : [{ told: whole, stage: undefined }]).map((each) => ({
          ...each,
          step: at + 1,
        }));
      })
      .filter(({ told }) => groups.some(({ id }) => told.id.startsWith(`${id}#`)));

    const found =
      places.findLast(({ told }) => told.event === event) ??
      places.findLast(({ told }) => told.arrows.length > 0);

    return found && { step: found.step, stage: found.stage };
  }

  /** The time of the first effect whose burst hasn't ended yet. */
  get untoldSinceMs(): number | undefined {
    return this.incoming.read()[this.consumed]?.atMs;
  }

  /** What an explainer knows when it explains `effect`. Without one, the whole story so far. */
  private readonly contextOf = (command: LineCommand, effect?: Effect): StoryContext => {
    const { recording, effects, followed, sources } = this;
    const upToEffect = (all: readonly Effect[]) =>
      effect === undefined || isClientSide(effect)
        ? all
        : all.slice(0, all.lastIndexOf(effect) + 1);

    // Most explainers read neither list, so they aren't copied for each effect.
    let known: readonly Effect[] | undefined;
    return {
      get effects() {
        return (known ??= upToEffect(effects));
      },
      get command() {
        return upToEffect(command.effects);
      },
      isMainCommand: this.commands.isMain(command),
      root: recording.root,
      followed,
      at: sources.at,
    };
  };

  /** Adds the effect to the story's context. Returns false if it isn't relevant to this story. */
  private take(effect: Effect): boolean {
    const { actor, object = '', workload, data } = effect;
    const isOthers = this.part !== undefined && workload !== this.part.workload;
    if (isOthers && !sharedByWorkloads.includes(data.type)) return false;

    const { namespace } = parseRef(object);
    // A drain evicts system pods too, but it isn't about them.
    if (data.type === 'kubectl.parsed') this.isDraining = data.command === 'drain';
    if (actor === 'user' && !this.isDraining) this.namespaces.add(namespace);

    if (this.isHidden(effect)) return false;

    const isSystems = isSystemNamespace(namespace) && !this.namespaces.has(namespace);
    const isTarget = this.recording.root.process.endsWith(`/${effect.pod?.metadata.name}`);
    // A fault's chapters all count the apps' pods, which are those that its picture draws.
    const isCounted = clearsNode(effect) && this.recording.effects[0]?.data.type !== 'fault';
    const isShownPod = effect.pod !== undefined && (isTarget || !this.hidesSystemPods || isCounted);
    if (isSystems && !isShownPod && data.type !== 'rejection') return false;
    this.effects.push(effect);
    this.commands.add(effect);
    this.workloads.add(effect);
    if (data.type === 'exit' && data.isLast) this.isRunning = false;
    if (createsWorkload(effect)) this.followed.workload ??= workload;
    if (effect.pod !== undefined && workload === this.followed.workload)
      this.followed.pod ??= object;
    if (hasType(effect, 'write')) {
      if (effect.data.isGone) this.objects.delete(object);
      else this.objects.set(object, effect.data.object);
      if (effect.data.object.kind === 'Pod') this.pods.add(object);
    }

    return true;
  }

  /** No picture shows a hidden namespace, so only a command that names it tells of it. */
  private isHidden({ rank, object }: Effect): boolean {
    const isNamed = object !== undefined && this.namespaces.has(parseRef(object).namespace);
    return rank === ranks.hidden && !isNamed;
  }

  private tellBurst(burst: readonly Effect[]): void {
    const last = burst.at(-1);
    if (last === undefined) return;

    const { explainers } = this.sources;
    const told = burst.filter((effect) => this.workloads.isTold(effect));
    const groups = groupSiblings(told, explainers, anyChange, this.commands, this.contextOf);
    const known = this.seen.size;
    // The summary has the status of the other workloads too, so the story waits for them.
    for (const effect of burst)
      if (!this.workloads.isTold(effect)) this.seen.add(`${effect.data.type} ${effect.object}`);

    const steps: ToldStep[] = [];
    for (const siblings of groups) {
      for (const { object } of siblings.group) this.seen.add(`${siblings.id} ${object}`);
      if (this.hasRoomFor(siblings)) steps.push(...this.tellGroup(siblings));
    }

    this.addBurst(burst, steps);
    this.tree.add(burst, groups, (id) =>
      this.told.has(id) && !this.list.isWaiting(`${id}#0`)
        ? this.list.numberOf(`${id}#0`)
        : undefined,
    );
    if (this.seen.size > known) this.latestNewsMs = last.atMs;

    for (const effect of this.seen.size > known ? burst : burst.filter(endsLastTerminatingEndpoint))
      this.timersEndMs = Math.max(this.timersEndMs, effect.atMs + failureDelayMs(effect));

    if (!hasType(last, 'blocked')) this.blockers = [];
    this.planEnd(last.atMs);
    this.nextCheckMs = Math.min(last.atMs + stallMs, this.endMs);
  }

  /** The story waits for a request and for a failover, but not for objects that need a repair. */
  private planEnd(lastMs: number): void {
    // A pull still has to time out and back off, and after a fault the traffic has to recover.
    const isFault = this.effects[0]?.data.type === 'fault';
    const lasting = this.blockers.filter((each) => needsRepair(each) && each.stage !== 'registry');
    const stuck = new Set(isFault ? [] : lasting.flatMap(({ objects }) => objects));
    let waitMs = this.isRunning && stuck.size === 0 ? commandPatienceMs : pauseMs;
    for (const [ref, object] of this.objects)
      if (!stuck.has(ref)) waitMs = Math.max(waitMs, patienceMs(object));

    const isDelayed = this.blockers.some((each) => !needsRepair(each) || each.objects.length === 0);
    const delayedMs = isDelayed ? lastMs + recheckMs : 0;
    const wantedMs = Math.max(this.latestNewsMs + waitMs, this.timersEndMs, delayedMs);
    const actedMs = this.effects.findLast(({ actor }) => actor === 'user')?.atMs ?? lastMs;
    this.plannedEndMs = Math.max(lastMs, Math.min(wantedMs, actedMs + longestStoryMs));
    this.story = undefined;
  }

  private addBurst(effects: readonly Effect[], told: readonly ToldStep[]): void {
    const steps = this.list.addBurst(told, this.decideFolding(told));
    const waves = wavesOf(effects, this.removals);
    const births = this.births.of(effects);
    if (steps.length + waves.length + births.length === 0) return;

    this.bursts.push({
      steps,
      waves,
      births,
      stepNumber: this.list.unfolded.at(-1)?.number ?? 1,
      isFirstCreation: this.sources.isFirstCreation && this.followed.workload !== undefined,
    });
  }

  /** For a user's first creation, if there is nothing special about it, the flow is the point. */
  private decideFolding(steps: readonly ToldStep[]): boolean {
    if (this.followed.workload === undefined) return false;

    const isPlain =
      this.effects.filter(createsWorkload).length === 1 &&
      steps.every(
        ({ isRoutine, isSideNote, beat }) =>
          isRoutine || isSideNote || beat === 'command' || beat === 'request',
      );
    this.folds ??= !(isPlain && this.sources.isFirstCreation);
    return this.folds;
  }

  private hasRoomFor({ id, explainer, command }: Siblings): boolean {
    const isAlwaysTold = explainer === blocked || explainer.beat === 'traffic';
    if (this.told.has(id) || (this.countedSteps >= maxSteps && !isAlwaysTold)) return false;

    const told = [...this.told.values()];
    if (explainer.isLastResort)
      return told.every((each) => each.explainer.isSupplementary || each.command !== command);
    return told.filter((each) => each.explainer === explainer).length < maxGroupsOfMechanism;
  }

  private *tellGroup(siblings: Siblings): Iterable<ToldStep> {
    const { id, explainer, group } = siblings;
    const context = this.contextOf(siblings.command, lastOf(group));
    const drafts = this.explain(siblings, context);
    const anchor = anchorOf(siblings, this.contextOf(siblings.command));
    if (drafts.length > 0) this.told.set(id, siblings);

    const isRelapse = hasType(group[0], 'traffic') && Boolean(group[0].data.relapses);
    const mayRepeat = explainer === blocked || isRelapse;
    for (const [index, draft] of drafts.entries()) {
      if (!mayRepeat && this.isRepetition(draft)) continue;

      const step = toStep(`${id}#${index}`, explainer, draft, group, {
        at: context.at,
        effects: context.effects,
        pods: this.pods,
      });
      const firstEvent = Math.min(step.event, anchor.event);
      const quoted = this.drafts.flatMap(({ settings = [] }) => settings);
      const settings = withoutRepeats(draft.settings, quoted);
      const isRoutine = draft.isRoutine === true && settings === undefined;
      const { isSideNote, awaitsBeat } = draft;
      yield { ...step, settings, firstEvent, isRoutine, isSideNote, awaitsBeat };

      this.drafts.push(draft);
      if (explainer !== blocked) this.countedSteps++;
      if (draft.answer !== undefined)
        this.answers.push({ sentence: draft.answer, command: siblings.command });
      this.timersEndMs = Math.max(this.timersEndMs, step.atMs + (draft.waitMs ?? 0));
    }
  }

  /** A fault that comes and goes, such as a slow disk, has the same effects again and again. */
  private isRepetition({ sentence }: Draft): boolean {
    const isFault = this.effects[0]?.data.type === 'fault';
    return isFault && this.drafts.some((each) => sameJson(each.sentence, sentence));
  }

  /** A bug in one explainer must not break the whole story. Tests check `Story.errors`. */
  private explain({ explainer, group }: Siblings, context: StoryContext): readonly Draft[] {
    try {
      return [...explainer.explain(group, context)];
    } catch (error) {
      this.errors.push(`${explainer.name}: ${String(error)}`);
      return hasType(group[0], 'write') ? [...anyChange.explain([group[0]], context)] : [];
    }
  }

  private assemble(isOver: boolean): Story {
    const context = this.contextOf(this.commands.latest);
    const { part, recording, drafts, endMs } = this;
    const answer = this.answers.find(({ command }) => this.commands.isMain(command))?.sentence;
    const outcome = {
      answer,
      drafts,
      endMs,
      rows: this.tree.rows(),
      isIncomplete: recording.isIncomplete,
    };
    const end: Conclusion | undefined = isOver ? conclude(context, outcome) : undefined;
    if (isOver) this.list.finish();

    const steps = [...this.list.steps, ...(end?.steps ?? [])];
    const planned = this.followed.workload === undefined || isOver ? [] : creationBeats;
    const told = steps.map(({ beat }) => beat);
    const reached = planned.findLastIndex((beat) => told.includes(beat));
    const workloads = this.workloads.writes;
    const written = userWrites(this.effects);
    return {
      root: part?.event ?? recording.root.id,
      ...titleOf(context),
      beats: [...new Set([...told, ...planned.slice(reached + 1), 'summary'])],
      steps,
      unfolded: [...this.list.unfolded],
      bursts: [...this.bursts],
      isOver,
      hasFailed: end?.hasFailed ?? false,
      end: end?.end,

      blockers: effectsOf(
        [...this.told.values()].map(({ group }) => group[0]),
        'blocked',
      ).map(({ data }) => data),
      remedy: end
        ? end.remedy
        : remedyOf(
            { at: context.at, effects: recording.effects },
            Math.max(this.latestNewsMs, this.checkedMs),
            this.blockers.find(needsRepair),
          ),
      subjects: [...new Set(written.flatMap(({ object }) => object ?? []))],
      objectStories:
        workloads.length > 1
          ? workloads.map(({ event, object = '' }) => ({ root: event, object }))
          : [],
      partOf: part && recording.root.id,
      errors: this.errors,
    };
  }
}
