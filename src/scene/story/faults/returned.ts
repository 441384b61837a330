// A machine is powered on or reconnected, or its etcd wakes. It catches up and removes its obsolete pods.
import type { TraceEvent } from '../../../kernel/world.ts';
import type { Moment, Sentence } from '../../../session/protocol.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { shortMachine } from '../names.ts';
import { machineThing, partThing, podThing, type Thing } from '../story.ts';
import { Teller, text, type StoryContext } from '../teller.ts';

/** Nothing more is expected after so long without news. */
const quietMs = 15_000;
const longestMs = 180_000;

export class Returned extends Teller {
  protected readonly beats = ['returns', 'catches-up'];
  private readonly node: string;
  private readonly wasReady: boolean;

  constructor(root: TraceEvent, context: StoryContext, node: string, how: 'on' | 'healed' | 'thawed') {
    super(root, context);
    this.node = node;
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
    return text('title.back', this.names);
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (event.machine === this.node) this.seeOwn(event, data);
    else if (data.type === 'machine.on') this.tellNow(event, 'back.on-too', { node: shortMachine(data.name) }, [machineThing(data.name)]);
    if (!this.wasReady && this.isReady && this.once('ready'))
      this.tell(event, 'catches-up', 'back.ready', this.names, [this.machine, partThing(this.node, 'kubelet')]);
    const isSettled = this.wasReady || this.has('ready');
    if ((isSettled && event.atMs > this.latestMs + quietMs) || event.atMs > this.root.atMs + longestMs)
      this.finish(this.outcome, this.names);
  }

  override moment(event: TraceEvent, { lane, level }: Moment): void {
    const names = { node: shortMachine(event.machine) };
    if (level !== 'good' || !this.once(lane)) return;
    if (lane === 'quorum') this.tellNow(event, 'quorum.regained', names, [partThing(event.machine, 'etcd')]);
    if (lane === 'api') this.tell(event, 'catches-up', 'back.api', names, [partThing(event.machine, 'kube-apiserver')]);
  }

  private get outcome(): string {
    if (this.has('quorum')) return 'quorum-regained';
    if (this.has('cleared')) return 'back-replaced';
    return this.wasReady && !this.has('follows') ? 'back-unnoticed' : 'back';
  }

  private seeOwn(event: TraceEvent, data: TracedEvent): void {
    const etcd = partThing(this.node, 'etcd');
    switch (data.type) {
      case 'etcd.role':
        if (data.role === 'follower' && data.leader !== '' && data.leader !== this.node && this.once('follows'))
          this.tell(event, 'returns', 'back.follows', { ...this.names, leader: shortMachine(data.leader) }, [
            etcd,
            partThing(data.leader, 'etcd'),
          ]);

        return;
      case 'etcd.appended':
        if (data.from !== data.member && this.has('follows') && this.once('copies'))
          this.tell(event, 'catches-up', 'back.copies', this.names, [etcd]);
        return;
      case 'kubelet.pod-removed':
        if (this.once('cleared'))
          this.tell(event, 'catches-up', 'back.clears', this.names, [partThing(this.node, 'kubelet'), podThing(data.pod)]);
        return;
      default:
    }
  }
}
