// The user deletes a workload: the garbage collector deletes its dependents, and the kubelets stop
// the pods.
import type { TraceEvent } from '#kernel/world.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { shortMachine, shortPod } from '../names.ts';
import { partThing, podThing } from '../story.ts';
import { letter, text } from '../teller.ts';
import { Owned } from './owned.ts';
import { Sequel } from './sequel.ts';

export class DeletedWorkload extends Sequel {
  readonly title = text('title.deleted', { kind: this.request.kind, name: this.request.name });
  override readonly answerKey = 'record.printed';
  override readonly answerWord = 'deleted';
  private readonly owned = new Owned(this.request, this.teller.context.store.records());
  private readonly left = new Set(this.owned.oldPods);

  get beats(): readonly string[] {
    return this.owned.oldPods.size === 0 ? [] : ['orphans', 'leave'];
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (
      data.type === 'controller.decided' &&
      data.decision.says === 'no-owner' &&
      this.teller.once('orphan')
    ) {
      const controllers = partThing(event.machine, 'kube-controller-manager');
      this.teller.tell(event, 'orphans', 'leave.no-owner', { kind: data.decision.kind }, [
        controllers,
      ]);
    }
    if (
      data.type !== 'kubelet.container-killing' ||
      !this.owned.oldPods.has(data.pod) ||
      !this.teller.once('killing')
    )
      return;
    const [kubelet, pod] = [partThing(event.machine, 'kubelet'), podThing(data.pod)];
    this.teller.tell(
      event,
      'leave',
      'leave.asked',
      { node: shortMachine(event.machine), pod: shortPod(data.pod) },
      [kubelet, pod],
      [letter(kubelet, pod, 'please-end')],
    );
  }

  override changed(event: TraceEvent, { parts, after }: ObjectChange): void {
    if (
      after !== null ||
      !this.left.delete(`${parts.namespace}/${parts.name}`) ||
      this.left.size > 0
    )
      return;
    this.teller.tell(event, 'leave', 'leave.all-gone', { count: this.owned.oldPods.size }, [
      partThing(this.request.server, 'kube-apiserver'),
    ]);
    this.teller.finish('deleted', {});
  }

  override answered(): void {
    const { kind, body } = this.request;
    if (
      (body as { readonly propagationPolicy?: string } | undefined)?.propagationPolicy === 'Orphan'
    )
      this.teller.finish('deleted-owner');
    else if (['Namespace', 'Node', 'Service'].includes(kind))
      this.teller.finish(`deleted-${kind.toLowerCase()}`);
    else if (this.owned.oldPods.size === 0) this.teller.finish('deleted-plain');
  }
}
