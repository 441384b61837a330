// Shared by the stories of objects that a controller takes up: a claim, an Ingress, an autoscaler.
import type { TraceEvent } from '#kernel/world.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import { leaderOf } from '../leaders.ts';
import { objectThing, partThing, type Thing } from '../story.ts';
import { text } from '../teller.ts';
import { isAbout } from '../verdict.ts';
import { Sequel } from './sequel.ts';

/** The other objects of a file are stored by then. */
const firstLookMs = 2000;
const lookEveryMs = 10_000;
/** A cloud's load balancer and the first metrics of a new pod take about two minutes. */
const patienceMs = 240_000;

export abstract class Awaited<T> extends Sequel {
  readonly title = text(`title.${this.request.resource}`, { name: this.request.name });
  override readonly answerKey = 'record.printed';
  protected readonly thing: Thing = objectThing(this.ref);
  private stored: T | undefined;
  private nextLookMs = this.teller.root.atMs + firstLookMs;

  /** The object was stored or changed. */
  protected abstract updated(event: TraceEvent, object: T): void;
  /** Some seconds have passed, and no problem explains the wait. */
  protected waited(_event: TraceEvent, _object: T): void {}

  override changed(event: TraceEvent, { parts, after }: ObjectChange): void {
    const { resource, namespace, name } = this.request;
    if (parts.resource !== resource || parts.namespace !== namespace || parts.name !== name) return;
    if (after === null) return this.teller.fail('gone');
    this.stored = after as T;
    this.updated(event, this.stored);
  }

  override see(event: TraceEvent): void {
    if (event.atMs < this.nextLookMs || this.stored === undefined) return;
    this.nextLookMs = event.atMs + lookEveryMs;
    // The verdict tells the problem.
    if (this.teller.context.judgeAt(event).problems.some((problem) => isAbout(problem, this.ref)))
      this.teller.finish('stored-plain');
    else if (event.atMs > this.teller.latestMs + patienceMs) this.teller.fail('unanswered');
    else this.waited(event, this.stored);
  }

  /** The instance of a control-plane program that holds its lease. */
  protected leading(program: 'kube-controller-manager' | 'kube-scheduler'): Thing {
    return partThing(
      leaderOf(this.teller.context.store.records(), program) ?? this.request.server,
      program,
    );
  }
}
