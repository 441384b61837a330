// A new Deployment, StatefulSet, DaemonSet or Job comes to life: controllers create pods, the
// scheduler places them, kubelets start them.
import type { TraceEvent } from '#kernel/world.ts';
import type { Decision } from '#programs/control-plane/kube-controller-manager/events.ts';
import { text } from '../teller.ts';
import { isWhole, WorkloadSequel, type Workload } from './workload.ts';
import type { Subject } from '../../closeups/subject.ts';
import type { StoryStep } from '../story.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { ServiceSteps } from './service-steps.ts';

export class NewWorkload extends WorkloadSequel {
  readonly title = text('title.new-workload');
  /** Set if a Service selects the new pods. */
  private service: ServiceSteps | undefined;
  private isWhole = false;

  get beats(): readonly string[] {
    const beats = ['create', 'choose', 'run', 'report'];
    return this.service === undefined ? beats : [...beats, 'behind', 'rules'];
  }

  override see(event: TraceEvent): void {
    super.see(event);
    const { type } = event.data;
    // A file may list its Service after the workload, so look when the first pod has its node.
    if (type === 'scheduler.bound' && this.request.kind !== 'Job') this.findService();
    this.service?.see(event);
    const mayHaveNews = ['kube-proxy.rules', 'apiserver.stored'].includes(type);
    if (this.isWhole && mayHaveNews) this.tellService(event);
  }

  private findService(): void {
    const pod = this.teller.context.keys.at(`/registry/pods/${this.pods.followed}`, Infinity);
    const labels = (pod as Pod | undefined)?.metadata.labels;
    if (labels !== undefined)
      this.service ??= ServiceSteps.find(this.teller, this.request.namespace, labels);
  }

  override closeUpFor(step: StoryStep): Subject | undefined {
    const { beat } = step;
    if (this.service === undefined || (beat !== 'behind' && beat !== 'rules'))
      return super.closeUpFor(step);
    return { name: 'service', ref: this.service.ref, focus: beat === 'behind' ? 'slice' : 'rules' };
  }

  protected decided(event: TraceEvent, decision: Decision, _key: string): void {
    const { name, kind } = this.request;
    switch (decision.says) {
      case 'new-set':
        if (this.teller.once('create.set'))
          this.control(event, 'create', 'create.set', {}, 'object', { kind: 'ReplicaSet', name });
        return;
      case 'too-few':
        if (this.teller.once('create.pods'))
          this.control(
            event,
            'create',
            'create.pods',
            {
              kind: kind === 'Deployment' ? 'ReplicaSet' : kind,
              count: decision.count,
              wanted: decision.wanted,
            },
            'pods',
          );
        return;
      case 'nodes':
        if (decision.creating > 0 && this.teller.once('create.pods'))
          this.control(event, 'create', 'create.each-node', { count: decision.creating }, 'pods');
        return;
      case 'create':
        if (decision.kind === 'Pod' && this.teller.once('create.pods'))
          this.control(
            event,
            'create',
            kind === 'StatefulSet' ? 'create.in-order' : 'create.one',
            { kind, name: decision.name },
            'object',
            { kind: 'Pod', name: decision.name },
          );
        return;
      default:
    }
  }

  protected judge(event: TraceEvent, workload: Workload): void {
    const { status } = workload;
    this.pods.wanted =
      this.request.kind === 'StatefulSet' ? 1 : (status?.desiredNumberScheduled ?? this.wanted);
    if (this.request.kind === 'Job') {
      if ((status?.failed ?? 0) > 0) return this.teller.fail('job-failed');
      if ((status?.succeeded ?? 0) === 0) return;
      this.teller.tell(event, 'report', 'report.job', { pod: this.pods.followedName }, [
        this.controllers,
        ...this.podThings,
      ]);
      this.teller.finish('job', {});
      return;
    }
    if (this.wanted === 0 && status?.observedGeneration !== undefined)
      return this.teller.finish('no-pods');
    const count = status?.desiredNumberScheduled ?? this.wanted;
    const isDone =
      status?.desiredNumberScheduled === undefined
        ? isWhole(workload, this.wanted)
        : count > 0 && status.numberReady === count;
    if (!isDone || !this.teller.has('report.ready') || this.isWhole) return;
    this.isWhole = true;
    this.teller.tell(event, 'report', 'report.all', { count }, [
      this.controllers,
      ...this.podThings,
    ]);
    this.tellService(event);
  }

  private tellService(event: TraceEvent): void {
    if (this.service?.tell(event, [...this.pods.ready]) === false) return;
    const name = this.pods.followed.slice(this.pods.followed.indexOf('/') + 1);
    this.teller.finish(
      'new-workload',
      {},
      this.offer('delete-pod', { pod: this.pods.followedName }, `kubectl delete pod ${name}`),
    );
  }
}
