// A pod that the user creates directly: no controller takes part. The scheduler places it, and a
// kubelet starts it.
import type { Pod } from '#api/generated/core-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import { PodSteps } from '../pod-steps.ts';
import type { Request } from '../request.ts';
import { text, type Teller } from '../teller.ts';
import { Sequel } from './sequel.ts';

export class NewPod extends Sequel {
  readonly title = text('title.new-pod');
  readonly beats = ['choose', 'run', 'report'];
  private readonly steps = new PodSteps(this.teller);

  constructor(teller: Teller, request: Request) {
    super(teller, request);
    this.steps.add(`${request.namespace}/${request.name}`);
  }

  override see(event: TraceEvent): void {
    const { teller, steps } = this;
    const { name: pod, namespace } = this.request;
    steps.see(event);
    if (steps.stuck !== undefined) teller.fail(`stuck-${steps.stuck}`, { pod });
    if (!teller.has('report.ready')) return;
    const line = `kubectl delete pod ${pod} -n ${namespace}`;
    teller.finish(
      'new-pod',
      {},
      { label: text('offer.delete-pod', { pod }), command: { do: 'run', machine: 'laptop', line } },
    );
  }

  override changed(_event: TraceEvent, { parts, after }: ObjectChange): void {
    if (parts.resource !== 'pods' || !this.steps.pods.has(`${parts.namespace}/${parts.name}`))
      return;
    const phase = (after as Pod | null)?.status?.phase;
    if (phase === 'Succeeded') this.teller.finish('pod-ended');
    if (phase === 'Failed') this.teller.fail('pod-ended');
  }
}
