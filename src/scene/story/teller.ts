// Builds one story as it happens. It receives every event after the root and adds a step at the
// event that makes its sentence true.
import type { EventId } from '#kernel/host.ts';
import type { MessageEvent, TraceEvent } from '#kernel/world.ts';
import type { Observations } from '../apps/observations.ts';
import type { TracedEvent } from '../describe-event.ts';
import type { Hop } from '../flow/hop-list.ts';
import type { Moment } from '../moments.ts';
import type { Sentence } from '../sentences.ts';
import type { ObjectChange } from '../folds/etcd.ts';
import type { KeyStore } from '../key-store.ts';
import type { SceneStore } from '../scene-store.ts';
import type { TraceStore } from '../trace-store.ts';
import {
  machineThing,
  partThing,
  type Letter,
  type Offer,
  type Story,
  type StoryStep,
  type Thing,
} from './story.ts';
import type { Judged } from './verdict.ts';
import type { RequestLog } from '../closeups/request-log.ts';
import type { Subject } from '../closeups/subject.ts';

/** The stores that a teller may read in addition to its events. */
export interface StoryContext {
  readonly trace: TraceStore;
  readonly store: SceneStore;
  readonly keys: KeyStore;
  readonly observations: Observations;
  readonly requests: RequestLog;
  /**
   * The application and its problems at this event. It reads every stored object, so ask rarely.
   */
  judgeAt(event: TraceEvent): Judged;
  /** Adds a story. One with the same root is replaced. */
  adopt(teller: Teller): void;
}

export interface Conclusion {
  readonly sentence: Sentence;
  readonly next: Offer | undefined;
  readonly hasFailed: boolean;
}

/** A labelled message of a step. With `lost`, it never arrives. */
export function letter(from: Thing, to: Thing, text: Sentence, lost = false): Letter {
  return { from, to, text, lost };
}

/** A change that the API server sends to a program that watches. */
export function watchLetter(server: Thing, watcher: Thing, text: Sentence): Letter {
  return { ...letter(server, watcher, text), isWatch: true };
}

export abstract class Teller {
  readonly root: TraceEvent;
  readonly context: StoryContext;
  protected readonly steps: StoryStep[] = [];
  protected abstract get title(): Sentence;
  protected abstract get beats(): readonly string[];
  protected remedy: Offer | undefined;
  private end: Story['end'];
  private over = false;
  private failed = false;
  private story: Story | undefined;
  private readonly told = new Set<string>();

  constructor(root: TraceEvent, context: StoryContext) {
    this.root = root;
    this.context = context;
  }

  /** Called with every event after the root, except network messages. */
  abstract see(event: TraceEvent): void;
  /** Called with every change of a stored object, except Leases and Events. */
  changed(_event: TraceEvent, _change: ObjectChange): void {}
  /** Messages between members of etcd. */
  raft(_event: TraceEvent, _message: MessageEvent): void {}

  /** Messages to and between applications. */
  message(_event: TraceEvent, _message: MessageEvent): void {}

  /** Every mark on the timeline after the root. */
  moment(_event: TraceEvent, _moment: Moment): void {}

  get isOver(): boolean {
    return this.over;
  }
  /** The virtual time of the latest step, or of the root if there is none. */
  get latestMs(): number {
    return this.steps.at(-1)?.atMs ?? this.root.atMs;
  }

  protected get line(): string {
    const data = this.root.data as TracedEvent;
    if (data.type === 'shell.line') return data.line;
    return data.type === 'gateway.request' ? (data.command ?? '') : '';
  }
  protected get extras(): Partial<Story> {
    return {};
  }
  protected get rest(): readonly Hop[] {
    return [];
  }

  /** The close-up that shows a step. */
  protected closeUpFor(_step: StoryStep): Subject | undefined {
    return undefined;
  }

  /**
   * Adds a step. Returns false and adds none if the story is over, or is already at a later beat.
   */
  tell(
    event: TraceEvent,
    beat: string,
    sentence: Sentence,
    highlighted: readonly Thing[],
    letters: readonly Letter[] = [],
  ): boolean {
    const last = this.steps.at(-1);
    if (
      this.over ||
      (last !== undefined && this.beats.indexOf(beat) < this.beats.indexOf(last.beat))
    )
      return false;
    const step = { event: event.id, atMs: event.atMs, beat, sentence, highlighted, letters };
    this.steps.push({ ...step, closeUp: this.closeUpFor(step) });
    this.context.trace.keep(event);
    this.invalidate();
    return true;
  }

  /** Adds a step to the current beat, for events that have no fixed place in the story. */
  tellNow(
    event: TraceEvent,
    sentence: Sentence,
    highlighted: readonly Thing[],
    letters: readonly Letter[] = [],
  ): boolean {
    return this.tell(event, this.currentBeat, sentence, highlighted, letters);
  }

  protected get currentBeat(): string {
    return this.steps.at(-1)?.beat ?? this.beats[0] ?? '';
  }

  /** As `finish`, for a story whose last beat did not succeed. */
  fail(sentence: Sentence, next?: Offer): void {
    this.conclude({ sentence, next, hasFailed: true });
  }

  finish(sentence: Sentence, next?: Offer): void {
    this.conclude({ sentence, next, hasFailed: false });
  }

  protected conclude({ sentence, next, hasFailed }: Conclusion): void {
    if (this.over) return;
    this.over = true;
    this.failed = hasFailed;
    this.end = { sentence, next };
    this.invalidate();
  }

  /** Ends the story without a conclusion. */
  stop(): void {
    this.over = true;
    this.invalidate();
  }

  /** Call this after changing the title, beats or remedy. */
  protected invalidate(): void {
    this.story = undefined;
  }

  /** Sets a flag, and returns true only the first time. `has` reads the flag. */
  once(key: string): boolean {
    if (this.told.has(key)) return false;
    this.told.add(key);
    return true;
  }
  has(key: string): boolean {
    return this.told.has(key);
  }

  /**
   * The API server that a program talks to, as its open connections say, or else the load balancer
   * in front of the API servers.
   */
  serverOf(machine: string, program: string): Thing | undefined {
    let balancer: Thing | undefined;
    for (const record of this.context.store.records()) {
      if (record.table !== 'wire') continue;
      const { from, to } = record;
      if (from.machine !== machine || from.process !== program) continue;
      if (to.process === 'kube-apiserver') return partThing(to.machine, 'kube-apiserver');
      if (to.process === 'load-balancer') balancer = machineThing(to.machine);
    }
    return balancer;
  }

  /** Whether `event` follows from `cause`, a few steps up its chain. */
  follows(event: TraceEvent, cause: EventId): boolean {
    const { trace } = this.context;
    for (
      let id = event.cause, steps = 0;
      id >= cause && id !== 0 && steps < 24;
      id = trace.cause(id), steps++
    )
      if (id === cause) return true;
    return false;
  }

  /** Undefined when nothing was told and nothing will be. */
  get(): Story | undefined {
    if (this.over && this.steps.length === 0) return undefined;
    this.story ??= {
      root: this.root.id,
      title: this.title,
      line: this.line,
      // A story may end early: beats that never came are no longer promised. `result` comes only if
      // something is wrong.
      beats: this.over
        ? this.beats.filter((beat) => this.steps.some((step) => step.beat === beat))
        : this.beats.filter((beat) => beat !== 'result'),
      steps: [...this.steps],
      isOver: this.over,
      hasFailed: this.failed,
      end: this.end,
      remedy: this.remedy,
      rest: this.rest,
      ...this.extras,
    };
    return this.story;
  }
}
