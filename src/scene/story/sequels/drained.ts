// A node is drained: it is cordoned and its pods are evicted one by one, unless a disruption budget
// blocks that.
import type { Pod } from '#api/generated/core-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import type { PodRecord } from '../../records.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { listOf, shortMachine, shortPod } from '../names.ts';
import { machineThing, partThing, podThing, type Offer } from '../story.ts';
import { letter, text } from '../teller.ts';
import { Sequel } from './sequel.ts';

const mostRefusals = 3;

export class Drained extends Sequel {
  /** If the node is cordoned already, the first request is an eviction. */
  private readonly firstPod = [...this.teller.context.store.records()].find(
    (record): record is PodRecord =>
      record.table === 'pod' &&
      record.namespace === this.request.namespace &&
      record.name === this.request.name,
  );
  private readonly node = this.firstPod?.node ?? this.request.name;
  readonly title = text('title.drained', { node: shortMachine(this.node) });
  readonly beats = ['leave', 'elsewhere'];
  override readonly askKey = this.firstPod === undefined ? 'ask.cordon' : 'ask.cordoned';
  override readonly storedKey = 'drain.closed';
  override readonly answerKey = 'drain.done';
  override readonly answerWord = 'drained';
  /** namespace/name of evicted pods; and of those that came instead -> their nodes. */
  private readonly left = new Set<string>();
  private readonly owners = new Set<string>();
  private readonly arrived = new Map<string, string>();
  private isAnswered = false;
  private refusals = 0;

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (
      data.type === 'apiserver.received' &&
      data.resource === 'pods/eviction' &&
      this.teller.once('asked') &&
      this.firstPod === undefined
    ) {
      const pod = `${data.namespace}/${data.name}`;
      const server = partThing(event.machine, 'kube-apiserver');
      this.teller.tell(
        event,
        'leave',
        'drain.asks',
        { pod: shortPod(pod) },
        [server, podThing(pod)],
        [
          letter(machineThing(this.teller.root.machine), server, 'may-leave', {
            pod: shortPod(pod),
          }),
        ],
      );
    }
    if (data.type === 'apiserver.refused' && data.code === 429 && this.teller.has('budget'))
      this.refusedAgain(event);
    if (data.type === 'apiserver.refused' && data.code === 429 && this.teller.once('budget'))
      this.teller.tell(
        event,
        'leave',
        'drain.budget',
        {},
        [partThing(event.machine, 'kube-apiserver')],
        [
          letter(
            partThing(event.machine, 'kube-apiserver'),
            machineThing(this.teller.root.machine),
            'not-now',
          ),
        ],
      );
    if (data.type === 'scheduler.bound' && this.arrived.has(data.pod)) {
      this.arrived.set(data.pod, data.node);
      if (this.teller.once('elsewhere'))
        this.teller.tellNow(
          event,
          'drain.elsewhere',
          { pod: shortPod(data.pod), node: shortMachine(data.node) },
          [partThing(event.machine, 'kube-scheduler'), podThing(data.pod), machineThing(data.node)],
        );
    }
  }

  /** Refused often enough to say that it will not change by itself. */
  private refusedAgain(event: TraceEvent): void {
    if (++this.refusals < mostRefusals || this.left.size > 0) return;
    this.teller.tell(event, 'leave', 'drain.blocked', {}, [
      partThing(event.machine, 'kube-apiserver'),
    ]);
    this.teller.fail(
      'drain-blocked',
      {},
      {
        label: text('offer.interrupt'),
        command: { do: 'interrupt', machine: this.teller.root.machine },
      },
    );
  }

  override changed(event: TraceEvent, { parts, before, after }: ObjectChange): void {
    if (parts.resource !== 'pods') return;
    const name = `${parts.namespace}/${parts.name}`;
    const pod = (after ?? before) as Pod;
    const owners = pod.metadata?.ownerReferences?.map((owner) => owner.uid) ?? [];
    if (pod.spec?.nodeName === this.node && pod.metadata?.deletionTimestamp !== undefined) {
      if (
        !this.left.has(name) &&
        this.left.size > 0 &&
        this.teller.has('budget') &&
        this.teller.once('budget-allows')
      )
        this.teller.tell(event, 'leave', 'drain.allows', { pod: shortPod(name) }, [podThing(name)]);
      this.left.add(name);
      for (const uid of owners) this.owners.add(uid);
    } else if (before === null && owners.some((uid) => this.owners.has(uid)))
      this.arrived.set(name, '');
    if (this.isAnswered) this.judge(event);
  }

  override answered(event: TraceEvent, exitCode: number): void {
    if (exitCode !== 0) {
      const key = this.teller.has('asked') ? 'drain.stopped' : 'drain.refused';
      this.teller.tell(event, 'leave', key, {}, [
        machineThing(this.teller.root.machine),
        machineThing(this.node),
      ]);
      return this.teller.fail('drain-failed', { node: shortMachine(this.node) }, this.uncordon);
    }
    this.isAnswered = true;
    this.judge(event);
  }

  private judge(event: TraceEvent): void {
    const { store } = this.teller.context;
    for (const name of this.arrived.keys())
      for (const record of store.records())
        if (
          record.table === 'pod' &&
          `${record.namespace}/${record.name}` === name &&
          record.mark !== 'ready'
        )
          return;
    const nodes = listOf(
      [...this.arrived.values()].filter((node) => node !== '').map(shortMachine),
    );
    if (nodes !== '')
      this.teller.tell(
        event,
        'elsewhere',
        'drain.moved',
        { count: this.arrived.size, nodes },
        [...this.arrived.keys()].slice(0, 8).map(podThing),
      );
    this.teller.finish('drained', { node: shortMachine(this.node) }, this.uncordon);
  }

  private get uncordon(): Offer {
    return {
      label: text('offer.uncordon', { node: shortMachine(this.node) }),
      command: { do: 'run', machine: 'laptop', line: `kubectl uncordon ${this.node}` },
    };
  }
}
