// A minority of etcd is gone, or cut off: the others elect a leader if they must, and go on. Told
// from the real messages of Raft.
import type { MessageEvent, TraceEvent } from '#kernel/world.ts';
import type { Sentence } from '../../sentences.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { leaderOf } from '../leaders.ts';
import { listOf, shortMachine } from '../names.ts';
import { machineThing, partThing, type Offer, type Thing, type StoryStep } from '../story.ts';
import { letter, Teller, text, type StoryContext } from '../teller.ts';
import type { EtcdGroup } from './etcd-group.ts';
import { tellSameSide } from './same-side.ts';
import { elected, type Subject } from '../../closeups/subject.ts';

export type Loss = 'off' | 'cut' | 'freeze' | 'kill';

const etcd = (machine: string): Thing => partThing(machine, 'etcd');

export class MemberLost extends Teller {
  private readonly how: Loss;
  private readonly group: EtcdGroup;
  /** The machine that was lost; of several the one that led. */
  private readonly lost: string;
  private readonly hasLed: boolean;
  /**
   * Other roles that must move: the scheduler and controller manager that led there, and the load
   * balancer's backend.
   */
  private readonly deputies = new Set<string>();
  private readonly voters = new Set<string>();
  private leader = '';

  constructor(
    root: TraceEvent,
    context: StoryContext,
    how: Loss,
    lost: readonly string[],
    group: EtcdGroup,
    remedy: Offer | undefined,
  ) {
    super(root, context);
    this.how = how;
    this.group = group;
    this.remedy = remedy;
    this.hasLed = lost.includes(group.leader);
    this.lost = this.hasLed ? group.leader : (lost[0] ?? '');
    this.leader = this.hasLed ? '' : group.leader;
    if (how === 'off' || how === 'cut') {
      for (const program of elected)
        if (leaderOf(context.store.records(), program) === this.lost) this.deputies.add(program);
      if (
        context.store.get('machine:load-balancer') !== undefined &&
        context.store.get(`process:${this.lost}/kube-apiserver`) !== undefined
      )
        this.deputies.add('load-balancer');
    }
    this.tell(root, 'silence', `member.${this.hasLed ? 'led' : 'followed'}-${how}`, this.names, [
      machineThing(this.lost),
      etcd(this.lost),
    ]);
    tellSameSide(this, this.lost);
  }

  private get names() {
    const { members, together, needed } = this.group;
    return {
      node: shortMachine(this.lost),
      leader: shortMachine(this.leader),
      count: together.length,
      members: members.length,
      needed,
    };
  }
  protected get title(): Sentence {
    return text(`title.member-${this.how}`, this.names);
  }
  protected get beats(): readonly string[] {
    const beats = this.hasLed ? ['silence', 'election', 'goes-on'] : ['silence', 'goes-on'];
    if (this.how === 'cut') beats.push('no-split');
    if (this.deputies.size > 0 || this.has('deputies')) beats.push('deputies');
    return beats;
  }

  protected override closeUpFor(step: StoryStep): Subject | undefined {
    if (step.beat !== 'deputies') return { name: 'election' };
    const program = elected.find((each) => step.sentence.key === `member.${each}`);
    return program && { name: 'lease', program };
  }

  override raft(event: TraceEvent, { from, to, note, lost }: MessageEvent): void {
    const isLost = from.machine === this.lost;
    if (lost && isLost && note === 'heartbeat' && this.hasLed && this.once('calls')) {
      const others = this.group.members.filter((each) => each !== this.lost);
      this.tell(
        event,
        'silence',
        'member.calls',
        this.names,
        [etcd(this.lost)],
        others.slice(0, 3).map((each) => letter(etcd(this.lost), etcd(each), 'i-lead', {}, true)),
      );
    }
    if (
      lost &&
      to.machine === this.lost &&
      /^(heartbeat|append)/.test(note) &&
      !this.hasLed &&
      this.once('unheard')
    )
      this.tell(
        event,
        'silence',
        'member.unheard',
        this.names,
        [etcd(this.leader), etcd(this.lost)],
        [letter(etcd(this.leader), etcd(this.lost), 'i-lead', {}, true)],
      );
    if (note === 'vote: yes' && !isLost) this.voters.add(from.machine);
    if (/^(pre-)?vote for term/.test(note)) {
      if (!isLost) this.asksForVotes(event, from.machine);
      else if (lost) this.asksInVain(event);
    }
  }

  private asksForVotes(event: TraceEvent, candidate: string): void {
    if (!this.hasLed || !this.once('asks')) return;
    const others = this.group.together.filter((each) => each !== candidate);
    const seconds = ((event.atMs - this.root.atMs) / 1000).toFixed(1);
    this.tell(
      event,
      'election',
      'member.asks',
      { ...this.names, next: shortMachine(candidate), seconds },
      [etcd(candidate)],
      others.slice(0, 3).map((each) => letter(etcd(candidate), etcd(each), 'would-you')),
    );
  }

  /** A majority has answered the pre-vote with yes. */
  private campaigns(event: TraceEvent, candidate: string): void {
    if (!this.hasLed || !this.once('campaigns')) return;
    this.voters.clear();
    const others = this.group.together.filter((each) => each !== candidate);
    this.tell(
      event,
      'election',
      'member.campaigns',
      { next: shortMachine(candidate) },
      [etcd(candidate)],
      others.slice(0, 3).map((each) => letter(etcd(candidate), etcd(each), 'vote-for-me')),
    );
  }

  private asksInVain(event: TraceEvent): void {
    if (this.how !== 'cut' || !this.has('writes')) return;
    const others = this.group.members.filter((each) => each !== this.lost);
    if (this.once('in-vain'))
      this.tell(
        event,
        'no-split',
        'member.in-vain',
        this.names,
        [etcd(this.lost)],
        others
          .slice(0, 3)
          .map((each) => letter(etcd(this.lost), etcd(each), 'would-you', {}, true)),
      );
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (
      this.has('in-vain') &&
      event.atMs > (this.steps.at(-1)?.atMs ?? 0) + 100 &&
      this.once('no-truth')
    ) {
      this.tell(event, 'no-split', 'member.no-truth', this.names, [etcd(this.lost)]);
      this.judgeEnd();
    }
    switch (data.type) {
      case 'etcd.role':
        // Its connections may be closed already, so it campaigns without sending a message.
        if (event.machine === this.lost && /candidate/.test(data.role)) this.asksInVain(event);
        if (data.role === 'candidate' && event.machine !== this.lost)
          this.campaigns(event, event.machine);
        if (data.role === 'leader' && event.machine !== this.lost && this.leader === '')
          this.chosen(event);
        else if (
          event.machine === this.lost &&
          data.role === 'follower' &&
          data.leader === '' &&
          this.hasLed &&
          this.has('writes') &&
          this.once('gives-up')
        )
          this.tell(event, 'no-split', 'member.gives-up', this.names, [etcd(this.lost)]);
        return;
      case 'etcd.committed':
        if (event.machine === this.leader && event.machine !== this.lost && this.once('writes'))
          this.wrote(event);
        return;
      case 'lb.backend-down':
        // It may notice before the first write. The story then goes on without this step.
        if (this.deputies.delete('load-balancer') && this.has('writes'))
          this.deputy(event, 'member.balancer', machineThing(event.machine));
        return;
      case 'lease.acquired':
        for (const program of elected)
          if (data.lease.endsWith(`/${program}`) && this.deputies.delete(program))
            this.deputy(event, `member.${program}`, partThing(event.machine, program));
        return;
      case 'machine.on':
      case 'process.thawed':
      case 'process.started':
      case 'fault.removed':
        this.returned(event, data);
        return;
      default:
    }
  }

  private chosen(event: TraceEvent): void {
    this.leader = event.machine;
    const voters = [...this.voters].filter((each) => each !== this.leader);
    const params = {
      ...this.names,
      voters: listOf(voters.map(shortMachine)),
      next: shortMachine(this.leader),
    };
    this.tell(
      event,
      'election',
      'member.chosen',
      params,
      [etcd(this.leader), ...voters.map(etcd)],
      voters.slice(0, 3).map((each) => letter(etcd(each), etcd(this.leader), 'yes')),
    );
  }

  private wrote(event: TraceEvent): void {
    const others = this.group.together.filter((each) => each !== this.leader);
    const seconds = ((event.atMs - this.root.atMs) / 1000).toFixed(1);
    this.tell(
      event,
      'goes-on',
      this.hasLed ? 'member.writes-again' : 'member.writes-on',
      { ...this.names, seconds },
      this.group.together.map(etcd),
      others.slice(0, 3).map((each) => letter(etcd(this.leader), etcd(each), 'copy')),
    );
    this.judgeEnd();
  }

  private deputy(event: TraceEvent, key: string, thing: Thing): void {
    this.once('deputies');
    this.tell(event, 'deputies', key, { ...this.names, next: shortMachine(event.machine) }, [
      thing,
    ]);
    this.judgeEnd();
  }

  private judgeEnd(): void {
    if (
      !this.has('writes') ||
      this.deputies.size > 0 ||
      (this.how === 'cut' && !this.has('no-truth'))
    )
      return;
    this.finish(this.how === 'cut' ? 'member-cut' : 'member-lost', this.names, this.remedy);
  }

  private returned(event: TraceEvent, data: TracedEvent): void {
    const isBack =
      data.type === 'fault.removed'
        ? this.how === 'cut'
        : event.machine === this.lost &&
          (data.type === 'machine.on' || ('name' in data && data.name === 'etcd'));
    if (!isBack) return;
    this.remedy = undefined;
    if (this.how === 'kill') return this.renew();
    this.finish('member-back', this.names);
  }
}
