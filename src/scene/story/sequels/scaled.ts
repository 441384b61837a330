// More or fewer pods are wanted: the number is passed on, and the gap is closed.
import type { TraceEvent } from '#kernel/world.ts';
import type { Decision } from '#programs/control-plane/kube-controller-manager/events.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import type { PodRecord } from '../../records.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { shortMachine, shortPod } from '../names.ts';
import { partThing, podThing } from '../story.ts';
import { letter, text } from '../teller.ts';
import { isWhole, WorkloadSequel, type Workload } from './workload.ts';

export class Scaled extends WorkloadSequel {
  private surplus = 0;
  private readonly leaving: string[] = [];
  private readonly to = (this.request.body as Workload | undefined)?.spec?.replicas;
  override readonly askKey = this.to === undefined ? undefined : 'ask.scale';
  override readonly askParams = { count: this.to ?? 0, there: this.owned.oldPods.size };
  override readonly answerKey = 'record.scaled';
  override readonly answerWord = 'scaled';
  override readonly storedKey = 'scale.stored';
  /** Pods as they were before any of them left. */
  private readonly before = [...this.teller.context.store.records()].filter(
    (record): record is PodRecord =>
      record.table === 'pod' && this.owned.oldPods.has(`${record.namespace}/${record.name}`),
  );

  get title() {
    return text(this.isDown ? 'title.scaled-down' : 'title.scaled-up', { name: this.request.name });
  }
  get beats(): readonly string[] {
    return this.isDown ? ['compare', 'leave', 'report'] : ['compare', 'choose', 'run', 'report'];
  }
  private get isDown(): boolean {
    return this.to !== undefined && this.to < this.owned.oldPods.size;
  }

  protected decided(event: TraceEvent, decision: Decision, _key: string): void {
    const { teller } = this;
    if (decision.says === 'scale-set' && teller.once('passed-on'))
      this.control(
        event,
        'compare',
        'scale.passed-on',
        { from: decision.from, to: decision.to },
        'number',
        {
          from: decision.from,
          to: decision.to,
        },
      );
    else if (decision.says === 'too-few' && teller.once('missing')) {
      const { count, wanted } = decision;
      this.pods.wanted = count;
      this.control(
        event,
        'compare',
        'create.missing',
        { count, wanted, there: wanted - count },
        'pods',
      );
    } else if (decision.says === 'too-many' && teller.once('surplus')) {
      const { count, wanted } = decision;
      this.surplus = count;
      this.control(
        event,
        'compare',
        'scale.surplus',
        { count, wanted, there: wanted + count },
        'fewer-pods',
      );
    } else if (decision.says === 'create' && decision.kind === 'Pod' && teller.once('missing')) {
      this.pods.wanted = 1;
      this.control(event, 'compare', 'scale.next-number', { name: decision.name }, 'object', {
        kind: 'Pod',
        name: decision.name,
      });
    } else if (decision.says === 'delete-surplus' && teller.once('surplus'))
      this.control(
        event,
        'compare',
        'scale.highest-number',
        { name: decision.name },
        'fewer-pods',
        { count: 1 },
      );
  }

  override changed(event: TraceEvent, change: ObjectChange): void {
    super.changed(event, change);
    const { parts, after, before } = change;
    const name = `${parts.namespace}/${parts.name}`;
    if (parts.resource !== 'pods' || !this.owned.oldPods.has(name)) return;
    if (
      after?.metadata?.deletionTimestamp === undefined ||
      before?.metadata?.deletionTimestamp !== undefined
    )
      return;
    this.leaving.push(name);
    if (this.leaving.length !== this.surplus) return;
    const params = { count: this.surplus, pods: this.leaving.map(shortPod).join(', ') };
    const key = this.surplus > 3 ? 'scale.leave-many' : `scale.leave-${this.reason()}`;
    this.teller.tell(event, 'leave', key, params, this.leaving.slice(0, 8).map(podThing));
  }

  /** The property that distinguishes the removed pods from the remaining ones. */
  private reason(): 'doubled' | 'newest' | 'any' {
    const leaving = this.before.filter((pod) =>
      this.leaving.includes(`${pod.namespace}/${pod.name}`),
    );
    const staying = this.before.filter((pod) => !leaving.includes(pod));
    if (staying.length === 0) return 'any';
    const copies = (node: string) => this.before.filter((pod) => pod.node === node).length;
    if (
      leaving.every((pod) => copies(pod.node) > 1) &&
      staying.some((pod) => copies(pod.node) === 1)
    )
      return 'doubled';
    const oldest = Math.min(...leaving.map((pod) => pod.createdMs));
    return staying.every((pod) => pod.createdMs < oldest) ? 'newest' : 'any';
  }

  override see(event: TraceEvent): void {
    super.see(event);
    const data = event.data as TracedEvent;
    if (
      data.type !== 'kubelet.container-killing' ||
      !this.leaving.includes(data.pod) ||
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

  protected judge(event: TraceEvent, workload: Workload): void {
    if (
      !isWhole(workload, this.wanted) ||
      (!this.teller.has('missing') && this.leaving.length < this.surplus)
    )
      return;
    if (!this.teller.has('missing') && !this.teller.has('surplus')) return;
    if (this.teller.has('missing') && !this.teller.has('report.ready')) return;
    this.teller.tell(event, 'report', 'report.all', { count: this.wanted }, [this.controllers]);
    const { name, kind } = this.request;
    const count = this.isDown ? this.wanted + 2 : 2;
    const next = this.offer(
      'scale',
      { name, count },
      `kubectl scale ${kind.toLowerCase()} ${name} --replicas=${count}`,
    );
    if (kind === 'StatefulSet') this.teller.finish('scaled-stateful', {}, next);
    else this.teller.finish(this.isDown ? 'scaled-down' : 'scaled-up', {}, next);
  }
}
