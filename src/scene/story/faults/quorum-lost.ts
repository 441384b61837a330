// etcd has lost its quorum. The API rejects requests, but running pods keep running.
import type { MessageEvent, TraceEvent } from '#kernel/world.ts';
import type { Sentence } from '../../sentences.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { shortMachine } from '../names.ts';
import { machineThing, partThing, type Offer, type Thing, type StoryStep } from '../story.ts';
import { letter, Teller, text, type StoryContext } from '../teller.ts';
import type { EtcdGroup } from './etcd-group.ts';
import { runningPods } from './running-pods.ts';
import { elected, type Subject } from '../../closeups/subject.ts';

/** By then every client has received an error. */
const runsOnMs = 12_000;

export class QuorumLost extends Teller {
  protected readonly beats = ['majority-gone', 'refuses', 'runs-on'];
  private readonly group: EtcdGroup;
  private readonly survivor: string;

  constructor(
    root: TraceEvent,
    context: StoryContext,
    group: EtcdGroup,
    remedy: Offer | undefined,
  ) {
    super(root, context);
    this.group = group;
    this.remedy = remedy;
    this.survivor = group.together.includes(group.leader)
      ? group.leader
      : (group.together[0] ?? '');
    this.tell(
      root,
      'majority-gone',
      'quorum.gone',
      this.names,
      group.together.map((each) => partThing(each, 'etcd')),
    );
  }

  private get names() {
    const { members, together, needed } = this.group;
    return {
      node: shortMachine(this.survivor),
      count: together.length,
      members: members.length,
      needed,
    };
  }
  protected get title(): Sentence {
    return text('title.quorum', this.names);
  }
  private get etcd(): Thing {
    return partThing(this.survivor, 'etcd');
  }

  protected override closeUpFor(step: StoryStep): Subject | undefined {
    const { key, params } = step.sentence;
    const program = elected.find((each) => each === params['program']);
    if (key === 'quorum.lease' && program !== undefined) return { name: 'lease', program };
    // What the API server does, and what keeps running, is seen on the map.
    return step.beat === 'refuses' || step.beat === 'runs-on' ? undefined : { name: 'election' };
  }

  override raft(event: TraceEvent, { from, note }: MessageEvent): void {
    if (from.machine !== this.survivor || !/^(pre-)?vote for term/.test(note) || !this.once('asks'))
      return;
    const others = this.group.members.filter((each) => !this.group.together.includes(each));
    const letters = others
      .slice(0, 3)
      .map((each) => letter(this.etcd, partThing(each, 'etcd'), 'would-you', {}, true));
    this.tell(event, 'majority-gone', 'quorum.asks', this.names, [this.etcd], letters);
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    switch (data.type) {
      case 'etcd.role':
        if (
          event.machine === this.survivor &&
          data.role === 'follower' &&
          data.leader === '' &&
          this.group.leader === this.survivor &&
          this.once('gives-up')
        )
          this.tell(event, 'majority-gone', 'quorum.gives-up', this.names, [this.etcd]);
        if (data.role === 'leader') this.regained(event);
        return;
      case 'apiserver.ready':
        if (!data.ready && this.once('unready'))
          this.tell(event, 'refuses', 'quorum.unready', this.names, [
            partThing(event.machine, 'kube-apiserver'),
            this.etcd,
          ]);
        return;
      case 'apiserver.refused':
        if (data.stage === 'store' && data.code >= 500 && this.once('refused'))
          this.refused(event, data.code);
        return;
      case 'lease.lost': {
        const program = data.lease.slice(data.lease.indexOf('/') + 1);
        if (this.once('lease'))
          this.tell(
            event,
            'refuses',
            'quorum.lease',
            { program, node: shortMachine(event.machine) },
            [partThing(event.machine, program)],
          );
        return;
      }
      case 'traffic.second':
        if (
          this.has('refused') &&
          event.atMs > this.root.atMs + runsOnMs &&
          data.failed === 0 &&
          this.once('runs')
        )
          this.runsOn(event, 'quorum.traffic', { ok: data.ok }, machineThing(event.machine));
        return;
      default:
        // Without traffic, show the running pods instead.
        if (
          this.has('refused') &&
          event.atMs > this.root.atMs + runsOnMs + 2000 &&
          this.once('runs')
        )
          this.runsOn(event, 'quorum.pods', {}, undefined);
    }
  }

  private refused(event: TraceEvent, code: number): void {
    const server = partThing(event.machine, 'kube-apiserver');
    const letters = [letter(server, this.etcd, 'not-stored', { code }, true)];
    this.tell(event, 'refuses', 'quorum.refused', this.names, [server], letters);
  }

  private runsOn(
    event: TraceEvent,
    key: string,
    params: Readonly<Record<string, number>>,
    client: Thing | undefined,
  ): void {
    const pods = runningPods(this.context.store.records());
    this.tell(event, 'runs-on', key, { ...params, count: pods.length }, [
      ...(client === undefined ? [] : [client]),
      ...pods.slice(0, 12),
    ]);
    this.finish('quorum', this.names, this.remedy);
  }

  private regained(event: TraceEvent): void {
    this.remedy = undefined;
    this.tell(
      event,
      this.steps.at(-1)?.beat ?? '',
      'quorum.regained',
      { node: shortMachine(event.machine) },
      [partThing(event.machine, 'etcd')],
    );
    this.finish('quorum-regained', this.names);
  }
}
