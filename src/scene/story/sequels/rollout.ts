// A new version replaces the old one pod by pod; one that cannot start stops the rollout by itself.
import type { TraceEvent } from '../../../kernel/world.ts';
import type { Decision } from '../../../programs/kube-controller-manager/events.ts';
import { text } from '../teller.ts';
import { isWhole, WorkloadSequel, type Workload } from './workload.ts';
import { runningPods } from '../faults/running-pods.ts';

export class Rollout extends WorkloadSequel {
  readonly title = text('title.rollout', { name: this.request.name });
  readonly beats = ['new-version', 'choose', 'run', 'report', 'old-goes'];
  override readonly askKey = 'ask.template';
  override readonly answerKey = 'record.changed';
  override readonly answerWord = 'changed';
  override readonly storedKey = 'rollout.stored';

  protected decided(event: TraceEvent, decision: Decision, _key: string): void {
    const { teller } = this;
    const old = this.owned.oldPods.size;
    if (decision.says === 'new-set' && teller.once('new-set'))
      this.control(event, 'new-version', 'rollout.new-set', { count: decision.replicas }, 'object', {
        kind: 'ReplicaSet',
        name: this.request.name,
      });
    else if (decision.says === 'too-few' && teller.once('first-new')) {
      this.pods.wanted = decision.count;
      this.control(event, 'new-version', 'rollout.first', { count: decision.count }, 'pods');
    } else if (decision.says === 'scale-set' && decision.to < decision.from && teller.has('report.ready') && teller.once('old-goes'))
      this.control(event, 'old-goes', 'rollout.old-goes', { count: old }, 'fewer-pods', { count: decision.from - decision.to });
    else if (decision.says === 'scale-set' && decision.to < decision.from && !teller.has('report.ready') && teller.once('spare'))
      teller.tellNow(event, 'rollout.spare', { count: decision.from - decision.to }, [this.controllers]);
    else if (decision.says === 'scale-set' && decision.to > decision.from && teller.has('old-goes') && teller.once('again'))
      this.control(event, 'old-goes', 'rollout.again', {}, 'pods', { count: decision.to - decision.from });
  }

  protected judge(event: TraceEvent, workload: Workload): void {
    if (!isWhole(workload, this.wanted) || workload.status?.updatedReplicas !== this.wanted || !this.teller.has('old-goes')) return;
    this.teller.tell(event, 'old-goes', 'rollout.done', { count: this.wanted }, [this.controllers, ...this.podThings]);
    this.teller.finish('rollout', {}, this.undo);
  }

  protected override stuck(event: TraceEvent): void {
    // maxUnavailable lets some old pods go at once: only those that still serve count.
    const old = runningPods(this.teller.context.store.records()).filter((pod) => this.owned.oldPods.has(pod.slice('pod:'.length)));
    this.teller.tell(event, 'run', 'rollout.stops', { count: old.length }, old.slice(0, 8));
    this.teller.fail('rollout-stuck', {}, this.undo);
  }

  private get undo() {
    const { name, resource } = this.request;
    return this.offer('undo', { name }, `kubectl rollout undo ${resource.replace(/s$/, '')}/${name}`);
  }
}
