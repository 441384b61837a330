// A frozen scheduler or controller manager wakes: it believes that it still leads, and must not.
import type { TraceEvent } from '#kernel/world.ts';
import type { Sentence } from '../../sentences.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { leaderOf } from '../leaders.ts';
import { shortMachine } from '../names.ts';
import { partThing, type Thing } from '../story.ts';
import { Teller, text, type StoryContext } from '../teller.ts';
import type { Elected } from './lease-lost.ts';
import type { Subject } from '../../closeups/subject.ts';

export class LeaseWoken extends Teller {
  protected readonly beats = ['wakes', 'steps-down'];
  private readonly program: Elected;
  private readonly leader: string;

  constructor(root: TraceEvent, context: StoryContext, program: Elected) {
    super(root, context);
    this.program = program;
    this.leader = leaderOf(context.store.records(), program) ?? root.machine;
    this.tell(
      root,
      'wakes',
      this.leader === root.machine ? 'woken.alone' : 'woken.thinks',
      this.names,
      [this.part],
    );
  }

  private get part(): Thing {
    return partThing(this.root.machine, this.program);
  }
  private get names() {
    return {
      node: shortMachine(this.root.machine),
      next: shortMachine(this.leader),
      program: this.program,
    };
  }
  protected get title(): Sentence {
    return text('title.lease-woken', this.names);
  }

  protected override closeUpFor(): Subject | undefined {
    return { name: 'lease', program: this.program };
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    const isOwn = event.machine === this.root.machine;
    const isLease = isOwn && 'lease' in data && data.lease.endsWith(`/${this.program}`);
    if (data.type === 'lease.standby' && isLease && !this.has('restarted'))
      this.tell(event, 'wakes', 'woken.reads', this.names, [
        this.part,
        partThing(this.leader, this.program),
      ]);
    else if (data.type === 'lease.lost' && isLease)
      this.tell(event, 'steps-down', 'woken.lost', this.names, [this.part]);
    else if (
      data.type === 'process.started' &&
      isOwn &&
      data.name === this.program &&
      this.once('restarted')
    )
      this.tell(event, 'steps-down', 'woken.restarted', this.names, [
        partThing(this.root.machine, 'kubelet'),
        this.part,
      ]);
    else if (data.type === 'lease.standby' && isLease) {
      this.tell(event, 'steps-down', 'woken.waits', this.names, [this.part]);
      this.finish('lease-woken', this.names);
    } else if (this.leader === this.root.machine && event.atMs > this.root.atMs + 5000)
      this.finish('lease-woken-alone', this.names);
  }
}
