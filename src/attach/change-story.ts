// Follows one change in a real cluster through managed fields, owner references, status and events.
// There is no ordering across watches, so the story waits for states in the cache rather than for a
// sequence of watch events.
import { defineTexts } from '#text/text.ts';
import { isTerminalPhase } from '#api/core/pod-state.ts';
import { sameData } from '#scene/record/diff.ts';
import type { PodRecord } from '#scene/record/records.ts';
import { shortPod } from '#scene/record/names.ts';
import { podElementId, type Story, type ElementId } from '#scene/tell/story/story.ts';
import type { Sentence } from '#scene/record/sentences.ts';
import type { CachedEvent, ClusterCache, Workload } from './cache.ts';
import { kubeletOf, partsOf } from './picture.ts';
import { rolloutOf } from './rollout.ts';
import { endings, steps, titles } from './change-texts.ts';

/** A real cluster exposes only its objects, so each step cites its source. */
const sources = defineTexts('about', {
  ask: 'From managedFields, which identifies the client but not the user.',
  record: 'From resourceVersion. The earlier API server stages are not visible.',
  create: 'From ownerReferences. The messages between components are not visible.',
  choose: "From spec.nodeName and events. The scheduler's scores are not visible.",
  run: "From the pod's status and events.",
  report: "From the workload's status.",
});

/** One watch may be this far ahead of another. */
const watchSkewMs = 2000;
const maxQuote = 220;
const revisionOf = (object: Workload) =>
  object.metadata?.annotations?.['deployment.kubernetes.io/revision'];

/** The names of the fields of `spec` that differ. */
export function changedFields(after: Workload, before: Workload | undefined): readonly string[] {
  const now: Readonly<Record<string, unknown>> = after.spec ?? {};
  const then: Readonly<Record<string, unknown>> = before?.spec ?? {};
  return Object.keys({ ...then, ...now }).filter((field) => !sameData(now[field], then[field]));
}

/**
 * Finds the field manager that made a change: it owns a changed field, and its entry is new or has
 * a new timestamp.
 */
function managerOf(after: Workload, before: Workload | undefined): string | undefined {
  const fields = changedFields(after, before);
  return after.metadata?.managedFields?.find(({ manager, time, fieldsV1 }) => {
    const owned = (fieldsV1 as { 'f:spec'?: object } | undefined)?.['f:spec'] ?? {};
    if (!fields.some((field) => `f:${field}` in owned)) return false;
    // Entries for the scale subresource have no timestamp.
    return (
      !time ||
      before?.metadata?.managedFields?.some(
        (old) => old.manager === manager && old.time === time,
      ) !== true
    );
  })?.manager;
}

export class ChangeStory {
  story: Story;
  readonly uid: string;
  readonly manager: string | undefined;
  /** The node of the pod that the story follows. */
  private node: string | undefined;
  private object: Workload;
  private beat: keyof typeof sources = 'ask';
  private readonly cache: ClusterCache;
  private readonly beganMs: number;
  private readonly quoted = new Set<string>();
  private readonly script: Generator<void, void>;

  constructor(cache: ClusterCache, root: number, after: Workload, before: Workload | undefined) {
    this.cache = cache;
    this.object = after;
    this.uid = after.metadata?.uid ?? '';
    this.manager = managerOf(after, before);
    this.beganMs = cache.nowMs();

    const later = { Service: [], Pod: ['choose', 'run'] }[after.kind ?? ''] ?? [
      'create',
      'choose',
      'run',
      'report',
    ];
    const beats = ['ask', 'record', ...later].map((beat) => `real-${beat}`);
    const title = (before === undefined ? titles.created : titles.changed)(this.names);
    this.story = {
      root,
      title,
      line: '',
      beats,
      steps: [],
      isOver: false,
      hasFailed: false,
      end: undefined,
      remedy: undefined,
    };
    this.script = this.tell(before);
    this.advance();
  }

  /** Adds the steps that the cache now supports. */
  advance(): void {
    if (this.story.isOver) return;

    const cached = this.cache.objects.items.get(this.uid);
    if (cached === undefined && !this.cache.pods.items.has(this.uid))
      return this.end(endings.deleted(this.names));
    if (cached !== undefined && changedFields(cached.object, this.object).length > 0)
      return this.end(endings.superseded(this.names));
    this.object = cached?.object ?? this.object;
    this.script.next();
  }

  private *tell(before: Workload | undefined): Generator<void, void> {
    const { cache, manager } = this;
    const { kind, metadata } = this.object;
    const fields = changedFields(this.object, before)
      .map((field) => `spec.${field}`)
      .join(', ');
    const verb = before === undefined ? 'created' : 'changed';
    const params = { ...this.names, fields };
    this.say(
      manager === undefined
        ? steps[`${verb}-by-unknown`](params)
        : steps[verb]({ ...params, manager }),
      partsOf(cache, 'kube-apiserver'),
    );
    this.beat = 'record';
    this.say(steps.stored({ version: metadata?.resourceVersion ?? '' }), partsOf(cache, 'etcd'));
    if (kind === 'Service') return this.end(endings.stored(this.names));
    if (kind === 'Pod') {
      yield* this.followPod(this.uid);

      const pod = cache.pods.items.get(this.uid)?.record;
      return this.end(
        endings.pod({ ...this.names, status: pod?.status ?? '' }),
        pod?.phase === 'Failed',
      );
    }

    this.beat = 'create';
    while (rolloutOf(this.object).state === 'unseen') yield;
    const pod = yield* this.findNewPod();
    if (pod !== undefined) yield* this.followPod(pod.uid);
    this.beat = 'report';
    yield* this.followRollout();
  }

  private *findNewPod(): Generator<void, PodRecord | undefined> {
    const { cache, uid } = this;
    const controllers = partsOf(cache, 'kube-controller-manager');
    let owner = uid;
    if (this.object.kind === 'Deployment') {
      const replicaSet = yield* this.waitFor([uid], () =>
        cache.objects
          .group(uid)
          .find(({ object }) => revisionOf(object) === revisionOf(this.object)),
      );
      if (replicaSet === undefined) return undefined;
      owner = replicaSet.record.uid;
      this.say(
        steps['replica-set']({
          replicaSet: replicaSet.record.name,
          revision: revisionOf(this.object) ?? '',
        }),
        controllers,
      );
    }

    const found = yield* this.waitFor([uid, owner], () =>
      cache.pods.group(owner).find(({ appearedMs }) => appearedMs >= this.beganMs - watchSkewMs),
    );
    const pod = found?.record;
    if (pod?.owner)
      this.say(
        steps.pod({ pod: shortPod(pod.name), ownerKind: pod.owner.kind, owner: pod.owner.name }),
        [...controllers, elementIdOf(pod)],
      );
    return pod;
  }

  /**
   * Waits for `find`, quoting warnings about `uids` in the meantime. Gives up if the rollout ends
   * first.
   */
  private *waitFor<T>(
    uids: readonly string[],
    find: () => T | undefined,
  ): Generator<void, T | undefined> {
    const controllers = partsOf(this.cache, 'kube-controller-manager');
    for (let rollingMs = this.cache.nowMs(); ; yield) {
      const found = find();
      if (found !== undefined) return found;
      for (const uid of uids) this.quoteEvents(uid, isWarning, controllers);
      if (rolloutOf(this.object).state === 'rolling') rollingMs = this.cache.nowMs();
      else if (this.cache.nowMs() - rollingMs > watchSkewMs) return undefined;
    }
  }

  private *followPod(uid: string): Generator<void, void> {
    const scheduler = partsOf(this.cache, 'kube-scheduler');
    this.beat = 'choose';
    for (; rolloutOf(this.object).state !== 'failed'; yield) {
      const pod = this.cache.pods.items.get(uid)?.record;
      if (pod === undefined) return;

      const params = { pod: shortPod(pod.name), node: pod.node, status: pod.status };
      if (pod.node === '') {
        this.quoteEvents(uid, isWarning, [...scheduler, elementIdOf(pod)]);
        continue;
      }

      const highlighted = [...kubeletOf(pod.node), elementIdOf(pod)];
      if (this.node === undefined) this.say(steps.bound(params), [...scheduler, ...highlighted]);
      this.node = pod.node;
      this.beat = 'run';
      this.quoteEvents(uid, isAboutStart, highlighted);
      if (pod.mark === 'ready') return this.say(steps.ready(params), highlighted);
      if (isTerminalPhase(pod.phase)) return this.say(steps.ended(params), highlighted);
    }
  }

  private *followRollout(): Generator<void, void> {
    const controllers = partsOf(this.cache, 'kube-controller-manager');
    const isJob = this.object.kind === 'Job';
    const { wanted, updated, available, old } = rolloutOf(this.object);
    if (!isJob) this.say(steps.progress({ wanted, updated, available, old }), controllers);
    for (; ['rolling', 'unseen'].includes(rolloutOf(this.object).state); yield)
      for (const { record } of [
        ...this.cache.objects.group(this.uid),
        ...this.cache.podsOf(this.uid),
      ])
        this.quoteEvents(
          record.uid,
          isWarning,
          record.table === 'pod' ? [elementIdOf(record)] : controllers,
        );
    const rollout = rolloutOf(this.object);
    const params = { ...rollout, ...this.names };
    if (rollout.state === 'failed') this.end(endings.failed(params), true);
    else if (rollout.state === 'paused') this.end(endings.paused(params));
    else this.end((isJob ? endings.job : endings.done)(params));
  }

  /** Quotes recent events about an object, once for each reason. */
  private quoteEvents(
    uid: string,
    isWanted: (event: CachedEvent) => boolean,
    highlighted: readonly ElementId[],
  ): void {
    for (const event of this.cache.events.group(uid)) {
      const { reporter, reason, message, receivedMs } = event;
      if (!isWanted(event) || this.quoted.has(reason) || receivedMs < this.beganMs - watchSkewMs)
        continue;
      this.quoted.add(reason);
      this.say(
        steps.event({
          reporter,
          reason,
          message: message.length > maxQuote ? `${message.slice(0, maxQuote)}…` : message,
        }),
        highlighted,
      );
    }
  }

  private get names() {
    const { kind = '', metadata } = this.object;
    return { kind, name: metadata?.name ?? '', namespace: metadata?.namespace ?? '' };
  }

  private say(sentence: Sentence, highlighted: readonly ElementId[]): void {
    const before = this.story.steps;
    // A step has no arrows, because a real cluster doesn't expose its messages.
    const step = {
      id: String(before.length + 1),
      about: sources[this.beat](),
      event: before.length + 1,
      atMs: this.cache.nowMs(),
      beat: `real-${this.beat}`,
      sentence,
      highlighted,
      arrows: [],
    };
    this.story = { ...this.story, steps: [...before, step] };
  }

  private end(sentence: Sentence, hasFailed = false): void {
    const beats = [...new Set(this.story.steps.map(({ beat }) => beat))];
    this.story = {
      ...this.story,
      beats,
      isOver: true,
      hasFailed,
      end: { sentence, next: undefined },
    };
  }
}

const elementIdOf = (pod: PodRecord): ElementId => podElementId(`${pod.namespace}/${pod.name}`);
const isWarning = (event: CachedEvent): boolean => event.isWarning;
const isAboutStart = (event: CachedEvent): boolean =>
  event.isWarning ? event.reason !== 'FailedScheduling' : event.reason === 'Pulled';
