// A minority of etcd is gone, or cut off: the others elect a leader if they must, and go on. Told
// from the real messages of Raft.
import { defineTexts } from '#actions/text.ts';
import type { MessageEvent, TraceEvent } from '#kernel/world.ts';
import type { Sentence } from '../../sentences.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { leaderOf } from '../leaders.ts';
import { listOf, shortMachine } from '../names.ts';
import {
  machineThing,
  partThing,
  type Letter,
  type Offer,
  type Thing,
  type StoryStep,
} from '../story.ts';
import { letter, Teller, type StoryContext } from '../teller.ts';
import type { EtcdGroup } from '../../etcd-group.ts';
import { tellSameSide } from './same-side.ts';
import { elected, type Subject } from '../../closeups/subject.ts';
import { sharedLabels } from '../shared-texts.ts';

const titles = defineTexts('title', {
  'member-off': { en: '{{node}} has no power', ko: '{{node}}의 전원이 나갔어요' },
  'member-cut': { en: 'You cut {{node}} off', ko: '{{node, 을}} 고립시켰어요' },
  'member-freeze': { en: 'etcd on {{node}} is frozen', ko: '{{node}}의 etcd가 멈췄어요' },
  'member-kill': { en: 'etcd on {{node}} is killed', ko: '{{node}}의 etcd를 강제 종료했어요' },
});

const labels = defineTexts('letter', {
  'i-lead': { en: 'I lead', ko: '내가 리더' },
  'vote-for-me': { en: 'Vote for me?', ko: '저를 뽑아 줄래요?' },
  check: { en: 'Are you well?', ko: '괜찮아요?' },
  yes: { en: 'yes', ko: '찬성' },
});

const memberTexts = defineTexts('member', {
  'led-cut': {
    en: '{{node}} was the leader of etcd. Now nobody hears it.',
    ko: '{{node, 은}} etcd의 리더였어요. 이제 아무도 {{node}}의 소식을 듣지 못해요.',
  },
  'led-off': {
    en: '{{node}} was the leader of etcd. Now it has no power.',
    ko: '{{node, 은}} etcd의 리더였어요. 이제 꺼졌어요.',
  },
  'led-freeze': {
    en: '{{node}} was the leader of etcd. Now its etcd is frozen.',
    ko: '{{node, 은}} etcd의 리더였어요. 이제 멈춰 버렸어요.',
  },
  'led-kill': {
    en: '{{node}} was the leader of etcd. Now its etcd is gone.',
    ko: '{{node, 은}} etcd의 리더였어요. 이제 사라졌어요.',
  },
  'followed-cut': {
    en: '{{node}} hears nobody any more. {{leader}} leads etcd, and still reaches the others.',
    ko: '{{node, 은}} 이제 아무 소식도 듣지 못해요. etcd의 리더 {{leader, 은}} 나머지와 여전히 통해요.',
  },
  'followed-off': {
    en: '{{node}} has no power. {{leader}} still leads etcd.',
    ko: '{{node, 이}} 꺼졌어요. etcd의 리더 {{leader, 은}} 멀쩡해요.',
  },
  'followed-freeze': {
    en: 'The etcd on {{node}} is frozen. {{leader}} leads, and is well.',
    ko: '{{node}}의 etcd가 멈췄어요. 리더 {{leader, 은}} 멀쩡해요.',
  },
  'followed-kill': {
    en: 'The etcd on {{node}} is gone. {{leader}} leads, and is well.',
    ko: '{{node}}의 etcd가 사라졌어요. 리더 {{leader, 은}} 멀쩡해요.',
  },
  calls: {
    en: '{{node}} goes on calling: "I lead." Nothing arrives.',
    ko: '{{node, 은}} 계속 "내가 리더"라고 알려요. 하지만 전달되지 않아요.',
  },
  unheard: {
    en: '{{leader}} goes on calling {{node}}. No answer comes.',
    ko: '{{leader, 은}} 계속 {{node, 을}} 불러요. 대답이 없어요.',
  },
  asks: {
    en: '{{next}} has heard no leader for {{seconds}} seconds. It asks whether it could win.',
    ko: '{{seconds}}초를 기다린 {{next, 이}} 자기가 이길 수 있을지 먼저 물어봐요.',
  },
  chosen: {
    en: '{{next}} gets a vote from {{voters, and}}. {{needed, word, capital}} of {{members, word}} is a majority: {{next}} leads.',
    ko: '{{voters, and, 이}} 찬성해요. {{members}}표 중 {{needed}}표면 과반수니까 {{next, 이}} 리더예요.',
  },
  'writes-again': {
    en: 'Writes work again. etcd was without a leader for {{seconds}} seconds.',
    ko: '다시 기록할 수 있어요. etcd에 리더가 없던 시간은 {{seconds}}초예요.',
  },
  'writes-on': {
    en: '{{count, word, capital}} of {{members, word}} have the next write on disk. That is enough: work goes on.',
    ko: '다음 쓰기가 {{members}}곳 중 {{count}}곳의 디스크에 남아요. 그걸로 충분해서 일은 계속돼요.',
  },
  'gives-up': {
    en: '{{node}} hears no majority. So it stops calling itself the leader.',
    ko: '{{node, 은}} 과반수의 대답을 듣지 못해요. 그래서 스스로 리더를 그만둬요.',
  },
  'in-vain': {
    en: '{{node}} asks for votes, too. Its messages are lost.',
    ko: '{{node, 도}} 투표를 요청해요. 하지만 메시지가 닿지 않아요.',
  },
  'no-truth': {
    en: 'Without a majority, {{node}} commits nothing. So the two sides can never disagree.',
    ko: '과반수가 없는 {{node, 은}} 아무것도 확정하지 못해요. 그래서 양쪽 데이터가 어긋나지 않아요.',
  },
  balancer: {
    en: 'The load balancer stops sending commands to {{node}}, and uses the other masters.',
    ko: '로드 밸런서가 응답 없는 {{node, 을}} 빼고 다른 마스터로만 요청을 보내요.',
  },
  'kube-scheduler': {
    en: 'The scheduler on {{node}} led, too. Its lease runs out: {{next}} takes over.',
    ko: '{{node}}의 스케줄러도 리더였어요. 리스가 만료돼서 {{next, 이}} 넘겨받아요.',
  },
  'kube-controller-manager': {
    en: 'The controllers on {{node}} led, too. Their lease runs out: {{next}} takes over.',
    ko: '{{node}}의 컨트롤러도 리더였어요. 리스가 만료돼서 {{next, 이}} 넘겨받아요.',
  },
  campaigns: {
    en: 'It could. So {{next}} begins a new term, and asks for real votes.',
    ko: '이길 수 있어요. 그래서 {{next, 이}} 새 임기를 시작하고 진짜 표를 요청해요.',
  },
});

const endings = defineTexts('end', {
  'member-cut': {
    en: 'The side with the majority keeps working; the other side waits. Reconnect them and see {{node}} catch up.',
    ko: '과반수 쪽은 계속 일하고, 나머지는 기다려요. 다시 연결해서 {{node, 이}} 따라잡는 모습을 보세요.',
  },
  'member-lost': {
    en: '{{needed, word, capital}} of {{members, word}} are enough to go on. What if one more goes?',
    ko: '{{members}}곳 중 {{needed}}곳이면 계속 일할 수 있어요. 하나가 더 사라지면 어떻게 될까요?',
  },
  'member-back': {
    en: '{{node}} is back, and copies what it missed.',
    ko: '{{node, 이}} 돌아와서 놓친 것을 복제해요.',
  },
});

export type Loss = 'off' | 'cut' | 'freeze' | 'kill';

const etcd = (machine: string): Thing => partThing(machine, 'etcd');

export class MemberLost extends Teller {
  private readonly how: Loss;
  private readonly group: EtcdGroup;
  /** The machine that was lost. If several were, it is the leader's, or else the first. */
  private readonly lost: string;
  private readonly hasLed: boolean;
  /**
   * Other roles that must move: the scheduler and controller manager that led there, and the load
   * balancer's backend.
   */
  private readonly awaitingFailover = new Set<string>();
  private readonly voters = new Set<string>();
  private leader = '';
  /** The time from the fault to the new leader's election. */
  private leaderlessMs = 0;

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
        if (leaderOf(context.store.records(), program) === this.lost)
          this.awaitingFailover.add(program);
      if (
        context.store.get('machine:load-balancer') !== undefined &&
        context.store.get(`process:${this.lost}/kube-apiserver`) !== undefined
      )
        this.awaitingFailover.add('load-balancer');
    }
    this.tell(
      root,
      'silence',
      memberTexts[`${this.hasLed ? 'led' : 'followed'}-${how}`](this.names),
      [machineThing(this.lost), etcd(this.lost)],
    );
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
    return titles[`member-${this.how}`](this.names);
  }
  protected get beats(): readonly string[] {
    const beats = this.hasLed ? ['silence', 'election', 'goes-on'] : ['silence', 'goes-on'];
    if (this.how === 'cut') beats.push('no-split');
    if (this.awaitingFailover.size > 0 || this.has('deputies')) beats.push('deputies');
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
        memberTexts.calls(this.names),
        [etcd(this.lost)],
        others
          .slice(0, 3)
          .map((each) => letter(etcd(this.lost), etcd(each), labels['i-lead'](), true)),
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
        memberTexts.unheard(this.names),
        [etcd(this.leader), etcd(this.lost)],
        [letter(etcd(this.leader), etcd(this.lost), labels['i-lead'](), true)],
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
      memberTexts.asks({ ...this.names, next: shortMachine(candidate), seconds }),
      [etcd(candidate)],
      others
        .slice(0, 3)
        .map((each) => letter(etcd(candidate), etcd(each), sharedLabels['would-you']())),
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
      memberTexts.campaigns({ next: shortMachine(candidate) }),
      [etcd(candidate)],
      others
        .slice(0, 3)
        .map((each) => letter(etcd(candidate), etcd(each), labels['vote-for-me']())),
    );
  }

  private asksInVain(event: TraceEvent): void {
    if (this.how !== 'cut' || !this.has('writes')) return;
    const others = this.group.members.filter((each) => each !== this.lost);
    if (this.once('in-vain'))
      this.tell(
        event,
        'no-split',
        memberTexts['in-vain'](this.names),
        [etcd(this.lost)],
        others
          .slice(0, 3)
          .map((each) => letter(etcd(this.lost), etcd(each), sharedLabels['would-you'](), true)),
      );
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (
      this.has('in-vain') &&
      event.atMs > (this.steps.at(-1)?.atMs ?? 0) + 100 &&
      this.once('no-truth')
    ) {
      this.tell(event, 'no-split', memberTexts['no-truth'](this.names), [etcd(this.lost)]);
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
          this.tell(event, 'no-split', memberTexts['gives-up'](this.names), [etcd(this.lost)]);
        return;
      // A new leader first commits an empty entry, which is no write yet.
      case 'etcd.revision':
        if (event.machine === this.leader && event.machine !== this.lost && this.once('writes'))
          this.wrote(event);
        return;
      case 'lb.backend-down':
        // It may notice before the first write. The story then goes on without this step.
        if (this.awaitingFailover.delete('load-balancer') && this.has('writes')) {
          const balancer = machineThing(event.machine);
          const server = partThing(this.lost, 'kube-apiserver');
          const check = letter(balancer, server, labels.check(), true);
          this.deputy(event, memberTexts.balancer, balancer, [check]);
        }
        return;
      case 'lease.acquired':
        for (const program of elected)
          if (data.lease.endsWith(`/${program}`) && this.awaitingFailover.delete(program))
            this.deputy(event, memberTexts[program], partThing(event.machine, program));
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
    this.leaderlessMs = event.atMs - this.root.atMs;
    const voters = [...this.voters].filter((each) => each !== this.leader);
    const params = {
      ...this.names,
      voters: listOf(voters.map(shortMachine)),
      next: shortMachine(this.leader),
    };
    this.tell(
      event,
      'election',
      memberTexts.chosen(params),
      [etcd(this.leader), ...voters.map(etcd)],
      voters.slice(0, 3).map((each) => letter(etcd(each), etcd(this.leader), labels.yes())),
    );
  }

  private wrote(event: TraceEvent): void {
    const others = this.group.together.filter((each) => each !== this.leader);
    const seconds = (this.leaderlessMs / 1000).toFixed(1);
    this.tell(
      event,
      'goes-on',
      (this.hasLed ? memberTexts['writes-again'] : memberTexts['writes-on'])({
        ...this.names,
        seconds,
      }),
      this.group.together.map(etcd),
      others.slice(0, 3).map((each) => letter(etcd(this.leader), etcd(each), sharedLabels.copy())),
    );
    this.judgeEnd();
  }

  private deputy(
    event: TraceEvent,
    text: (params: MemberLost['names'] & { next: string }) => Sentence,
    thing: Thing,
    letters: readonly Letter[] = [],
  ): void {
    this.once('deputies');
    const sentence = text({ ...this.names, next: shortMachine(event.machine) });
    this.tell(event, 'deputies', sentence, [thing], letters);
    this.judgeEnd();
  }

  private judgeEnd(): void {
    if (
      !this.has('writes') ||
      this.awaitingFailover.size > 0 ||
      (this.how === 'cut' && !this.has('no-truth'))
    )
      return;
    this.finish(
      (this.how === 'cut' ? endings['member-cut'] : endings['member-lost'])(this.names),
      this.remedy,
    );
  }

  private returned(event: TraceEvent, data: TracedEvent): void {
    const isBack =
      data.type === 'fault.removed'
        ? this.how === 'cut'
        : event.machine === this.lost &&
          (data.type === 'machine.on' || ('name' in data && data.name === 'etcd'));
    if (!isBack) return;
    this.remedy = undefined;
    if (this.how === 'kill') return this.invalidate();
    this.finish(endings['member-back'](this.names));
  }
}
