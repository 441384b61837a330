// Where one input stands at one moment. It covers only what the input changed, and what its work waits
// for. The badge, the outcome, a story's end and a figure's last caption are four wordings of it.
// `fault-standing.ts` adds what a fault has broken.
import { isReady } from '#api/core/pod-state.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { sameJson } from '#lib/equality.ts';
import { memoizeByIdentity } from '#lib/memoize.ts';
import { valueAt } from '#lib/value-at.ts';
import { isAlive, isLasting, wantedOf } from '../model/application.ts';
import type { Application, Workload } from '../model/application.ts';
import { budgetsOf } from '../model/apps/cards.ts';
import { parseRef, refOf, type Ref } from '../model/catalog.ts';
import { isUsersPod } from '../model/closeups/match/nodes.ts';
import { totalsOf } from '../model/facts/workload.ts';
import { workloadState } from '../model/facts/workload-state.ts';
import { templateFields } from '../model/relations.ts';
import type { Snapshot, Version } from '../model/snapshot.ts';
import { justBeforeMs } from '../record/series.ts';
import { isRollingOut, keepsDesiredState } from './attribution/work.ts';
import { changesField, fieldsOf } from './attribution/writers.ts';
import { findProblems } from './diagnosis/find-problems.ts';
import { problemsOf, type Problem } from './diagnosis/problem.ts';
import type { Blocker } from './effects/blocker.ts';
import { effectsOf, isHelmRecord, versionsOf, userWrites } from './effects/effect.ts';
import type { Effect, Recording } from './effects/effect.ts';
import { findUnanswered } from './effects/unanswered.ts';
import { findBlockers, findRequestBlocker } from './find-blockers.ts';

/** An object at the moment, or its last version if it's gone. */
export interface StoredObject {
  readonly object: ApiObject;
  readonly isGone: boolean;
  /** The input only labeled or annotated it, so how it's doing is no result of that input. */
  readonly isMerelyLabeled?: boolean;
}

/** An input's recording, or the part of it that a story has told. */
export interface Input extends Pick<Recording, 'root' | 'attempts'> {
  readonly effects: readonly Effect[];
}

export interface Override {
  readonly ref: Ref;
  /** Such as `spec.replicas`. */
  readonly field: string;
  readonly written: number;
  readonly stored: number;
}

/** These problems belong to whoever owns the failed requests. */
const symptomsOfTraffic = ['requests-fail', 'overloaded'];

export const settledProblemsIn = memoizeByIdentity((now: Snapshot) =>
  findProblems(now.application()),
);

/** A problem keeps this while its sentence changes, such as with a count or another node's verdict. */
const identityOf = ({ rule, object, places: [place] }: Problem): string =>
  [rule, object, ...(place?.field ?? [])].join(' ');

/** How many objects it affects, whether it breaks them, and how many pods they then lack. */
function harmOf(app: Application, { level, object, affects }: Problem): readonly number[] {
  const workloads = app.workloads.filter(({ ref }) => ref === object || affects.includes(ref));
  const { wanted, serving } = totalsOf(workloads.map((each) => workloadState(app, each)));
  return level === 'broken' ? [affects.length, 1, wanted - serving] : [affects.length];
}

/** The harm of each problem at a moment, by its identity. A note's is less than any other. */
function weighProblems(moment: Snapshot): ReadonlyMap<string, readonly number[]> {
  const app = moment.application();
  const weigh = (problem: Problem) => (problem.level === 'note' ? [-1] : harmOf(app, problem));
  return new Map(findProblems(app, 0).map((each) => [identityOf(each), weigh(each)]));
}

/** By an input's first event. The past doesn't change, so it's diagnosed only once. */
const problemsBefore = new WeakMap<Input['root'], ReturnType<typeof weighProblems>>();

/** Whether a command changed only metadata, and nothing followed. Applying a file asks for all of it. */
function onlyLabels(effects: readonly Effect[]): boolean {
  const writes = effectsOf(effects, 'write');
  const own = writes.filter(({ actor }) => actor === 'user');
  const keepsStatus = ({ data: { before, object } }: Effect<'write'>) =>
    sameJson(valueAt(before, ['status']), valueAt(object, ['status']));

  return (
    own.length > 0 &&
    own.every(keepsStatus) &&
    writes.every(({ data }) => keepsDesiredState(data)) &&
    effectsOf(effects, 'kubectl.loaded').length === 0
  );
}

/** The kinds whose state says whether an app works. A Namespace's, by contrast, depends on its labels. */
const hasHealth = ({ kind }: ApiObject): boolean =>
  kind === 'Node' || kind === 'Service' || Object.hasOwn(templateFields, kind);

/** What the user wrote, and the nodes and workloads that changed because of the input. */
function findObjects(effects: readonly Effect[], end: Snapshot): ReadonlyMap<Ref, StoredObject> {
  const writes = effectsOf(effects, 'write').filter((write) => !isHelmRecord(write));
  const objects = new Map<Ref, StoredObject>();
  const deleted = new Set(
    writes.flatMap(({ object, data }) => (data.action === 'delete' || data.isGone ? object : [])),
  );
  const own = writes.filter(({ actor }) => actor === 'user');
  const isLabel = onlyLabels(effects);

  for (const { object: ref = '', workload, pod, data } of own) {
    const versions = end.versionsOf<ApiObject>(data.key);
    // A new claim with the name of a deleted one isn't that claim. A pod's namesake does take its place.
    const isSame = ({ object: each }: Version<ApiObject>) =>
      each !== undefined &&
      (pod !== undefined || !deleted.has(ref) || each.metadata.uid === data.object.metadata.uid);
    const last = versions.findLast(isSame);
    const object = last?.object ?? data.object;
    const isGone = last === undefined || last !== versions.at(-1);

    // If another input has replaced a pod, its workload stands for it.
    const isReplaced =
      isGone && pod !== undefined && isUsersPod(pod) && workload !== ref && !deleted.has(ref);
    const isMerelyLabeled = isLabel && !isGone && hasHealth(object);
    if (!isReplaced) objects.set(ref, { object, isGone, isMerelyLabeled });
  }

  if (isLabel) return objects;

  // A kubelet also updates its Node when it has pulled an image, which is no result of a rollout.
  const isNodeNews = (write: Effect<'write'>) => {
    const { before, after } = versionsOf(write, 'Node');
    const hasChanged = before === undefined || isReady(before) !== isReady(after);
    return write.data.object.kind === 'Node' && (own.length === 0 || hasChanged);
  };

  for (const write of writes) {
    const { workload: ref = '', pod, data } = write;
    // Any change to a node makes the scheduler try each Pending pod again, and note that it failed.
    const isRetry = data.subresource === 'status' && !pod?.spec.nodeName;
    const isRelevant = pod === undefined ? isNodeNews(write) : isUsersPod(pod) && !isRetry;
    const entry = isRelevant && !objects.has(ref) ? end.application().catalog.find(ref) : undefined;
    if (entry !== undefined) objects.set(ref, { object: entry.object, isGone: false });
  }

  return objects;
}

/** The objects that the user asked for, except for those that the command deleted. */
function findSubjects(effects: readonly Effect[]): readonly Ref[] {
  const subjects = new Set<Ref>();
  for (const { actor, object = '', data } of effects) {
    if (data.type === 'kubectl.loaded')
      for (const { kind, namespace, name } of data.objects)
        subjects.add(refOf(kind, namespace, name));
    if (actor !== 'user' || data.type !== 'write') continue;
    if (data.action === 'delete' || data.isGone) subjects.delete(object);
    else subjects.add(object);
  }

  return [...subjects];
}

/** Each part is computed when it's asked for, because most entries need few of them in a frame. */
export class Standing {
  private readonly input: Input;
  private readonly now: Snapshot;
  private readonly effects: readonly Effect[];
  private found: ReadonlyMap<Ref, StoredObject> | undefined;

  constructor(input: Input, now: Snapshot) {
    this.input = input;
    this.now = now;
    this.effects = input.effects.filter(({ atMs }) => atMs <= now.atMs);
  }

  /** What the user wrote, and the nodes and workloads that changed because of that. */
  get objects(): ReadonlyMap<Ref, StoredObject> {
    return (this.found ??= findObjects(this.effects, this.now));
  }

  /** The objects that the user asked for and didn't delete, also those that were unchanged. */
  get subjects(): readonly Ref[] {
    return findSubjects(this.effects);
  }

  /** The workloads among `objects` that should keep running. */
  get workloads(): readonly Workload[] {
    return this.now
      .application()
      .workloads.filter(
        ({ ref, object }) => this.objects.has(ref) && !object.metadata.deletionTimestamp,
      )
      .filter(({ ref }) => !this.objects.get(ref)?.isMerelyLabeled)
      .filter((each) => isLasting(each) || wantedOf(each) === 0);
  }

  /** A number that the input stored in a `spec`, and that has been changed since, as by an autoscaler. */
  get overridden(): Override | undefined {
    const latest = new Map(userWrites(this.effects).map((write) => [write.object, write]));
    for (const [ref = '', write] of latest) {
      const { object, isGone } = this.objects.get(ref) ?? {};
      for (const field of isGone ? [] : fieldsOf(write)) {
        const path = field.split('/').filter(Boolean);
        const [written, stored] = [write.data.object, object].map((each) => valueAt(each, path));
        if (path[0] !== 'spec' || written === stored) continue;
        if (typeof written === 'number' && typeof stored === 'number')
          return { ref, field: path.join('.'), written, stored };
      }
    }

    return undefined;
  }

  /** Those of `all` that lie in what the input wrote or changed, and aren't another input's. */
  ownProblems(all: readonly Problem[]): readonly Problem[] {
    const { subjects } = this;
    const { catalog } = this.now.application();
    // Whatever is in a deleted namespace is meant to stop working.
    const touched = effectsOf(this.effects, 'write')
      .flatMap(({ workload }) => workload ?? [])
      .filter(
        (ref) =>
          !catalog.get('Namespace', '', parseRef(ref).namespace)?.object.metadata.deletionTimestamp,
      );

    return problemsOf(all, [...new Set([...subjects, ...touched])]).filter((problem) =>
      symptomsOfTraffic.includes(problem.rule) ? !this.isOthersOutage() : this.answersFor(problem),
    );
  }

  /** The worst of those. What a fault has broken is that fault's, and an eviction and a rejection are history. */
  get problem(): Problem | undefined {
    const current = settledProblemsIn(this.now).filter(
      ({ rule, object }) =>
        !['evicted', 'refused'].includes(rule) &&
        !['Node', 'Cluster'].includes(parseRef(object).kind),
    );

    return this.ownProblems(current)[0];
  }

  /**
   * `blocker` is what the command's request waits for while it hangs, and after that, what its work waits
   * for. `shortfall` only explains why a workload that has all it asked for still lacks a Ready pod.
   */
  get wait(): { readonly blocker?: Blocker | undefined; readonly shortfall?: Blocker | undefined } {
    const { input, effects, now } = this;
    const attempt = this.isRunning ? findUnanswered(input, now.atMs) : undefined;
    const ofRequest = attempt && findRequestBlocker(attempt, now);
    if (ofRequest !== undefined) return { blocker: ofRequest };

    // That evicted pods wait for their node isn't a fault's result.
    const isWrite = userWrites(effects).length > 0;
    const all = findBlockers(effects, now).filter(({ work }) => isWrite || work === 'detect');
    const blocker = all.find((each) => this.isHeldUpBy(each));
    return blocker ? { blocker } : { shortfall: all[0] };
  }

  /** The budget that a drain waits for, with its pods. A drain retries every refused eviction while it runs. */
  get budgetWait(): { readonly budget: string; readonly pods: readonly string[] } | undefined {
    const refused = effectsOf(this.effects, 'rejection')
      .filter(({ data }) => data.request.subresource === 'eviction' && data.code === 429)
      .map(({ data }) => data.request);
    if (refused.length === 0 || !this.isRunning) return undefined;

    const app = this.now.application();
    const pods = app.catalog
      .list('Pod')
      .filter((pod) =>
        refused.some((each) => each.namespace === pod.namespace && each.name === pod.name),
      )
      .filter(isAlive);
    const workload = app.workloadOf(pods[0]);
    const [budget] = workload ? budgetsOf(app, workload) : [];
    const held = pods.filter((pod) => app.workloadOf(pod) === workload);

    return budget && { budget: budget.name, pods: held.map(({ name }) => name) };
  }

  private get isRunning(): boolean {
    return !effectsOf(this.effects, 'exit').some(({ data }) => data.isLast);
  }

  /** An earlier pod on a lost node holds up only a workload that has yet to create or replace others. */
  private isHeldUpBy({ work, objects }: Blocker): boolean {
    const isUnfinished = (workload: Workload) =>
      isRollingOut(workload.object) || workload.pods.filter(isAlive).length < wantedOf(workload);

    return (
      work !== 'report' ||
      this.workloads.some(
        (each) => each.pods.some(({ ref }) => objects.includes(ref)) && isUnfinished(each),
      )
    );
  }

  /** An older problem is this input's only if the input wrote its field, as a failed repair does, or made it worse. */
  private answersFor(problem: Problem): boolean {
    const { root } = this.input;
    const wrote = ({ object, field }: Problem['places'][number]) =>
      userWrites(this.effects).some((each) => each.object === object && changesField(each, field));
    // Any edit may be an attempt to repair a broken object, but a warning without a field is about none.
    const places = problem.places.filter(
      ({ field }) => field.length > 0 || problem.level === 'broken',
    );
    if (places.some(wrote)) return true;

    const known = problemsBefore.get(root) ?? weighProblems(this.now.at(root.atMs - justBeforeMs));
    problemsBefore.set(root, known);

    const older = known.get(identityOf(problem));
    if (older === undefined) return true;

    // A problem can also get worse by itself. A label that nothing reacted to hasn't done that.
    if ([...this.objects.values()].some(({ isMerelyLabeled }) => isMerelyLabeled)) return false;

    const harm = harmOf(this.now.application(), problem);
    return harm.some((amount, at) => amount > (older[at] ?? 0));
  }

  /** Whether another input is known to have caused the requests that were lost since this one. */
  private isOthersOutage(): boolean {
    const { input, effects, now } = this;
    const roots = [input.root.id, ...effectsOf(effects, 'fault').map(({ event }) => event)];
    const culprits = now
      .application()
      .observed.lostRequests(now.atMs - input.root.atMs)
      .filter(({ visitors }) => now.isShown(visitors))
      .flatMap(({ culprit }) => culprit || []);

    return culprits.length > 0 && !culprits.some((culprit) => roots.includes(culprit));
  }
}

export const standingOf = (input: Input, moment: Snapshot): Standing => new Standing(input, moment);
