// Continues the story of `kubectl delete pod` after the API server has stored the request: the
// kubelet stops the pod, and its controller creates another. The quoted keys name sentences in
// ui/i18n/*/story.json.
import type { TraceEvent } from '#kernel/world.ts';
import type { Decision } from '#programs/control-plane/kube-controller-manager/events.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import type { PodRecord } from '../../records.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { shortMachine, shortPod } from '../names.ts';
import { PodSteps } from '../pod-steps.ts';
import { partThing, podThing, type StoryStep } from '../story.ts';
import { letter, text } from '../teller.ts';
import { Sequel } from './sequel.ts';
import type { Subject } from '../../closeups/subject.ts';
import { refOf } from '../../apps/catalog.ts';

export class DeletedPod extends Sequel {
  readonly title = text('title.deleted-pod', { pod: shortPod(this.request.name) });
  override readonly answerKey = 'record.deleted';
  override readonly answerWord = 'deleted';
  override readonly storedKey = 'record.marked';
  private readonly podKey = `${this.request.namespace}/${this.request.name}`;
  /** The controller that replaces the pod; null if the pod has none. */
  private readonly owner =
    [...this.teller.context.store.records()].find(
      (record): record is PodRecord =>
        record.table === 'pod' && `${record.namespace}/${record.name}` === this.podKey,
    )?.owner ?? null;
  private readonly replacement = new PodSteps(this.teller);
  private isGone = false;

  get beats(): readonly string[] {
    return this.owner === null ? ['noticed'] : ['noticed', 'choose', 'run', 'report'];
  }

  override closeUpFor(step: StoryStep): Subject | undefined {
    if (this.owner === null) return super.closeUpFor(step);
    const ref = refOf(this.owner.kind, this.request.namespace, this.owner.name);
    return super.closeUpFor(step) ?? { name: 'loop', ref };
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (data.type === 'controller.decided') this.decided(event, data.decision, data.key);
    else if (
      data.type === 'kubelet.container-killing' &&
      data.pod === this.podKey &&
      this.teller.once('killing')
    ) {
      const [kubelet, pod] = [partThing(event.machine, 'kubelet'), podThing(this.podKey)];
      this.teller.tell(
        event,
        'noticed',
        'leave.asked',
        { node: shortMachine(event.machine), pod: shortPod(this.podKey) },
        [kubelet, pod],
        [letter(kubelet, pod, 'please-end')],
      );
    }
    this.replacement.see(event);
    if (this.replacement.stuck !== undefined)
      this.teller.fail(`stuck-${this.replacement.stuck}`, { pod: this.replacement.followedName });
  }

  private decided(event: TraceEvent, decision: Decision, key: string): void {
    const owner = this.owner?.name ?? '';
    if (key !== `${this.request.namespace}/${owner}` || !this.teller.once('replaced')) return;
    const controllers = partThing(event.machine, 'kube-controller-manager');
    const server =
      this.teller.serverOf(event.machine, 'kube-controller-manager') ??
      partThing(this.request.server, 'kube-apiserver');
    const lit = [controllers, server];
    if (decision.says === 'too-few') {
      const { count, wanted } = decision;
      this.teller.tell(
        event,
        'noticed',
        'create.missing',
        { count, wanted, there: wanted - count },
        lit,
        [letter(controllers, server, 'pods', { count })],
      );
    } else
      this.teller.tell(event, 'noticed', 'create.again', { kind: this.owner?.kind ?? '' }, lit, [
        letter(controllers, server, 'pods', { count: 1 }),
      ]);
  }

  override changed(event: TraceEvent, { parts, before, after }: ObjectChange): void {
    const name = `${parts.namespace}/${parts.name}`;
    if (parts.resource !== 'pods') return;
    if (name === this.podKey && after === null) {
      this.isGone = true;
      this.teller.tellNow(
        event,
        this.owner === null ? 'leave.gone-for-good' : 'leave.gone',
        { pod: shortPod(this.podKey) },
        [podThing(this.podKey)],
      );
      if (this.owner === null) this.teller.finish('deleted-alone', {});
    }
    const owner = this.owner?.uid;
    if (
      before === null &&
      owner !== undefined &&
      after?.metadata?.ownerReferences?.some((each) => each.uid === owner) === true
    )
      this.replacement.add(name);
    if (!this.isGone || !this.teller.has('report.ready') || !this.replacement.pods.has(name))
      return;
    const machine = this.replacement.followedNode;
    const label = text('offer.power-off', { node: shortMachine(machine) });
    this.teller.finish('deleted-pod', {}, { label, command: { do: 'power', machine, on: false } });
  }
}
