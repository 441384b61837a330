// Implements session/protocol.ts for a real cluster. It only reads the cache, and rejects every
// command.
import { answerApps, type Apps } from '#scene/answer-apps.ts';
import { sameData, toDiff, type Change } from '#scene/record/diff.ts';
import type { SceneDiff, SceneRecord } from '#scene/record/records.ts';
import { protocolVersion } from '#actions/run.ts';
import type { Control, FromSession, Query, ToSession } from '#session/protocol.ts';
import {
  isInStory,
  livePlayhead,
  movePlayhead,
  type Move,
  type Timeline,
} from '#session/playback/playhead.ts';
import { StoryUpdates } from '#session/playback/story-updates.ts';
import { applicationOf } from './application.ts';
import type { ClusterCache, Workload } from './cache.ts';
import { changedFields, ChangeStory } from './change-story.ts';
import { drawCluster, workerNames } from './picture.ts';

const maxStories = 30;

export class AttachedSession {
  /** The latest changes, newest first. */
  stories: readonly ChangeStory[] = [];
  workers: readonly string[] = [];
  private readonly cache: ClusterCache;
  private readonly updates = new StoryUpdates();
  private playhead = livePlayhead;
  private send: ((message: FromSession) => void) | undefined;
  private drawn = new Map<string, SceneRecord>();
  private drawnVersion = -1;
  private seq = 0;
  private selected = '';

  constructor(cache: ClusterCache) {
    this.cache = cache;
    cache.onWatched = (after, before) => this.beginStory(after, before);
  }

  listen(send: (message: FromSession) => void): void {
    this.send = send;
    send({ kind: 'ready', version: protocolVersion });
  }

  post(message: ToSession): void {
    if (message.kind === 'command')
      this.send?.({ kind: 'refused', id: message.id, refusal: { key: 'no-run', params: {} } });
    else if (message.kind === 'query')
      this.send?.({ kind: 'answer', id: message.id, answer: this.answer(message.query) });
    else if (message.kind === 'control') this.control(message.control);
  }

  close(): void {
    this.send = undefined;
  }

  /** Adds an object to the scene, so that the canvas can mark its pods. */
  showObject(uid: string): void {
    this.selected = uid;
    this.drawnVersion = -1;
  }

  /**
   * Advances the stories, and sends a frame if anything has changed. Call it a few times per
   * second.
   */
  tick(): void {
    const { cache } = this;
    for (const story of this.stories) story.advance();
    if (cache.version !== this.drawnVersion) this.workers = workerNames(cache);
    this.move({ to: 'follow' });

    const story = this.updates.take(this.playhead, this.timeline);
    if (story === undefined && cache.version === this.drawnVersion) return;

    const nowMs = cache.nowMs();
    const time = {
      nowMs,
      endMs: nowMs,
      playing: true,
      speed: 1,
      actualSpeed: 1,
      playhead: this.playhead,
    };
    const frame = { ...time, seq: ++this.seq, diff: this.draw(), dots: [], moments: [] };
    this.send?.({ kind: 'frame', frame: story === undefined ? frame : { ...frame, story } });
  }

  private answer(query: Query): Apps | undefined {
    return query.query === 'apps'
      ? answerApps(applicationOf(this.cache, Date.now()), query)
      : undefined;
  }

  private get timeline(): Timeline {
    return {
      oldestMs: 0,
      nowMs: this.cache.nowMs(),
      story: (root) => this.stories.find(({ story }) => story.root === root)?.story,
    };
  }

  private move(move: Move): void {
    this.playhead = movePlayhead(this.playhead, move, this.timeline);
  }

  private control(control: Control): void {
    if (control.control === 'tell') {
      const { root, step = 1 } = control;
      this.move(root === undefined ? { to: 'live' } : { to: 'step', root, step });
    } else if (control.control === 'next-step' || control.control === 'previous-step')
      this.move({ to: control.control });
    else return;

    this.tick();
  }

  private beginStory(after: Workload, before: Workload | undefined): void {
    const isOwnedPod = after.kind === 'Pod' && after.metadata?.ownerReferences !== undefined;
    if (
      isOwnedPod ||
      after.kind === 'Lease' ||
      after.kind === 'ReplicaSet' ||
      changedFields(after, before).length === 0
    )
      return;

    const begun = new ChangeStory(
      this.cache,
      (this.stories[0]?.story.root ?? 0) + 1,
      after,
      before,
    );
    this.stories = [begun, ...this.stories].filter(
      ({ story }, at) =>
        at < maxStories || (isInStory(this.playhead) && story.root === this.playhead.root),
    );
  }

  private draw(): SceneDiff {
    const { cache, workers } = this;
    const records = drawCluster(cache, workers).concat(
      cache.objects.items.get(this.selected)?.record ?? [],
    );
    const next = new Map(records.map((record) => [record.id, record]));
    const changes = new Map<string, Change>();
    for (const id of [...this.drawn.keys(), ...next.keys()]) {
      const [before, after] = [this.drawn.get(id), next.get(id)];
      if (!sameData(before, after)) changes.set(id, { before, after });
    }

    this.drawn = next;
    this.drawnVersion = cache.version;
    return toDiff(changes);
  }
}
