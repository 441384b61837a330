// A machine is powered on or reconnected, or its etcd wakes. It catches up and removes its obsolete
// pods.
import type { TraceEvent } from '#kernel/world.ts';
import type { Moment } from '../../moments.ts';
import type { Sentence } from '../../sentences.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { leads } from '../leaders.ts';
import { listOf, shortMachine } from '../names.ts';
import { machineThing, partThing, podThing, type Thing, type StoryStep } from '../story.ts';
import { Teller, text, type StoryContext } from '../teller.ts';
import type { Subject } from '../../closeups/subject.ts';

/** Nothing more is expected after so long without news. */
const quietMs = 15_000;
const longestMs = 180_000;

export class Returned extends Teller {
  protected readonly beats = ['returns', 'catches-up'];
  private readonly node: string;
  private readonly wasReady: boolean;
  /** The machines that got their power back, this one first. */
  private readonly nodes: string[];
  /** The leader that this member has heard from. */
  private leader = '';

  constructor(
    root: TraceEvent,
    context: StoryContext,
    node: string,
    how: 'on' | 'healed' | 'thawed',
  ) {
    super(root, context);
    this.node = node;
    this.nodes = [node];
    this.wasReady = this.isReady;
    this.tell(root, 'returns', `back.${how}`, this.names, [this.machine]);
  }

  private get names() {
    return { node: shortMachine(this.node) };
  }
  private get machine(): Thing {
    return machineThing(this.node);
  }
  private get isReady(): boolean {
    const record = this.context.store.get(`node:${this.node}`);
    return record?.table === 'node' && record.ready === 'True';
  }
  protected get title(): Sentence {
    return text('title.back', {
      count: this.nodes.length,
      nodes: listOf(this.nodes.map(shortMachine)),
    });
  }

  protected override closeUpFor(step: StoryStep): Subject | undefined {
    return step.lit.some((thing) => thing.endsWith('/etcd')) ? { name: 'election' } : undefined;
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (event.machine === this.node) this.seeOwn(event, data);
    else if (data.type === 'machine.on') {
      this.nodes.push(data.name);
      this.tellNow(event, 'back.on-too', { node: shortMachine(data.name) }, [
        machineThing(data.name),
      ]);
    }
    this.tellLeader(event);
    if (!this.wasReady && this.isReady && this.once('ready'))
      this.tell(event, 'catches-up', 'back.ready', this.names, [
        this.machine,
        partThing(this.node, 'kubelet'),
      ]);
    const isSettled = this.wasReady || this.has('ready');
    if (
      (isSettled && event.atMs > this.latestMs + quietMs) ||
      event.atMs > this.root.atMs + longestMs
    )
      this.finish(this.outcome, this.names);
  }

  override moment(event: TraceEvent, { lane, level }: Moment): void {
    const names = { node: shortMachine(event.machine) };
    if (level !== 'good' || !this.once(lane)) return;
    if (lane === 'quorum')
      this.tellNow(event, 'quorum.regained', names, [partThing(event.machine, 'etcd')]);
    if (lane === 'api')
      this.tell(event, 'catches-up', 'back.api', names, [
        partThing(event.machine, 'kube-apiserver'),
      ]);
  }

  private get outcome(): string {
    if (this.has('quorum')) return 'quorum-regained';
    if (this.has('cleared')) return 'back-replaced';
    if (this.has('follows')) return 'back';
    const machine = this.context.store.get(this.machine);
    if (machine?.table === 'machine' && machine.role !== 'worker') return 'repaired';
    return this.wasReady ? 'back-unnoticed' : 'worker-back';
  }

  /** A new leader's messages may arrive before the picture shows that it leads. */
  private tellLeader(event: TraceEvent): void {
    const { leader } = this;
    if (leader === '' || this.has('follows')) return;
    const record = this.context.store.get(`process:${leader}/etcd`);
    if (record?.table !== 'process' || !leads(record) || !this.once('follows')) return;
    const lit = [this.node, leader].map((machine) => partThing(machine, 'etcd'));
    this.tellNow(event, 'back.follows', { ...this.names, leader: shortMachine(leader) }, lit);
  }

  private seeOwn(event: TraceEvent, data: TracedEvent): void {
    const etcd = partThing(this.node, 'etcd');
    switch (data.type) {
      case 'etcd.role':
        if (data.role === 'follower' && data.leader !== this.node) this.leader = data.leader;
        return;
      case 'etcd.appended':
        if (data.from !== data.member && this.has('follows') && this.once('copies'))
          this.tell(event, 'catches-up', 'back.copies', this.names, [etcd]);
        return;
      case 'kubelet.pod-removed':
        if (this.once('cleared'))
          this.tell(event, 'catches-up', 'back.clears', this.names, [
            partThing(this.node, 'kubelet'),
            podThing(data.pod),
          ]);
        return;
      default:
    }
  }
}
