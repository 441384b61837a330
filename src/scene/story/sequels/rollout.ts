// A new version replaces the old one pod by pod; one that cannot start stops the rollout by itself.
import type { TraceEvent } from '#kernel/world.ts';
import type { Decision } from '#programs/control-plane/kube-controller-manager/events.ts';
import { text } from '../teller.ts';
import { podThing, type StoryStep } from '../story.ts';
import { isWhole, storedSpec, WorkloadSequel, type Workload } from './workload.ts';
import { runningPods } from '../faults/running-pods.ts';
import type { Subject } from '../../closeups/subject.ts';
import { podCloseUp } from '../pod-steps.ts';

export class Rollout extends WorkloadSequel {
  private readonly stored = storedSpec(this.teller, this.request);
  private readonly isRecreated = this.stored?.strategy?.type === 'Recreate';
  /** `kubectl rollout undo` sends a JSON patch that replaces the whole template. */
  private readonly isUndo =
    Array.isArray(this.request.body) && this.request.body[0]?.path === '/spec/template';
  readonly title = text(this.isUndo ? 'title.rollback' : 'title.rollout', {
    name: this.request.name,
  });
  readonly beats = ['new-version', 'choose', 'run', 'report', 'old-goes'];
  override readonly askKey = 'ask.template';
  override readonly answerKey = 'record.changed';
  override readonly answerWord = 'changed';
  override readonly storedKey = 'rollout.stored';

  override closeUpFor(step: StoryStep): Subject | undefined {
    if (step.sentence.key === 'rollout.new-set') return { name: 'loop', ref: this.ref };
    return podCloseUp(step) ?? { name: 'rollout', ref: this.ref };
  }

  protected decided(event: TraceEvent, decision: Decision, _key: string): void {
    const { teller } = this;
    const set = { kind: 'ReplicaSet', name: this.request.name };
    if (decision.says === 'new-set' && teller.once('set'))
      this.control(
        event,
        'new-version',
        'rollout.new-set',
        { count: decision.replicas },
        'object',
        set,
      );
    else if (decision.says === 'too-few' && teller.once('first-new')) {
      this.pods.wanted = decision.count;
      this.control(
        event,
        'new-version',
        this.isRecreated ? 'rollout.all-new' : 'rollout.first',
        { count: decision.count },
        'pods',
      );
    } else if (decision.says === 'scale-set') {
      if (!this.isRecreated && teller.once('set'))
        this.control(event, 'new-version', 'rollout.known-set', {}, 'object', set);
      this.scaled(event, decision.to - decision.from);
    }
  }

  /** One of the ReplicaSets wants `change` more pods. */
  private scaled(event: TraceEvent, change: number): void {
    const { teller, controllers } = this;
    const old = [...this.owned.oldPods].slice(0, 8).map(podThing);
    const count = Math.abs(change);
    if (change > 0) {
      if (teller.has('old-goes') && teller.once('again'))
        this.control(event, 'old-goes', 'rollout.again', {}, 'pods', { count }, this.podThings);
    } else if (this.isRecreated) {
      if (teller.once('spare'))
        this.control(event, 'new-version', 'rollout.recreate', {}, 'fewer-pods', { count }, old);
    } else if (teller.has('report.ready')) {
      const lit = [podThing(this.pods.followed)];
      if (teller.once('old-goes'))
        this.control(
          event,
          'old-goes',
          'rollout.old-goes',
          { count: old.length },
          'fewer-pods',
          { count },
          lit,
        );
    } else if (teller.once('spare'))
      teller.tellNow(event, this.isUndo ? 'rollout.shrinks' : 'rollout.spare', { count }, [
        controllers,
      ]);
  }

  protected judge(event: TraceEvent, workload: Workload): void {
    if (!isWhole(workload, this.wanted) || (workload.status?.updatedReplicas ?? 0) !== this.wanted)
      return;
    if (this.wanted === 0) return this.teller.finish('rollout-empty');
    this.teller.tell(event, 'old-goes', 'rollout.done', { count: this.wanted }, [
      this.controllers,
      ...this.podThings,
    ]);
    if (this.isUndo) this.teller.finish('rollback');
    else this.teller.finish(this.isRecreated ? 'rollout-recreated' : 'rollout', {}, this.undo);
  }

  override answered(): void {
    if (this.stored?.paused === true)
      this.teller.finish(
        'rollout-paused',
        {},
        this.offer('resume', {}, `kubectl rollout resume deployment/${this.request.name}`),
      );
  }

  protected override stuck(event: TraceEvent): void {
    // maxUnavailable lets some old pods go at once: only those that still serve count.
    const old = runningPods(this.teller.context.store.records()).filter((pod) =>
      this.owned.oldPods.has(pod.slice('pod:'.length)),
    );
    this.teller.tell(event, 'run', 'rollout.stops', { count: old.length }, old.slice(0, 8));
    this.teller.fail('rollout-stuck', {}, this.undo);
  }
}
