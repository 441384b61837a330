// etcd has lost its quorum. The API rejects requests, but running pods keep running.
import type { EventId } from '#kernel/host.ts';
import { defineTexts } from '#actions/text.ts';
import type { MessageEvent, TraceEvent } from '#kernel/world.ts';
import type { Sentence } from '../../sentences.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { shortMachine } from '../names.ts';
import { machineThing, partThing, type Offer, type Thing, type StoryStep } from '../story.ts';
import { letter, Teller, type StoryContext } from '../teller.ts';
import type { EtcdGroup } from '../../etcd-group.ts';
import { runningPods } from './running-pods.ts';
import { elected, type Subject } from '../../closeups/subject.ts';
import { sharedEndings, sharedLabels, sharedQuorumTexts } from '../shared-texts.ts';

const titles = defineTexts('title', {
  quorum: { en: 'etcd has no majority', ko: 'etcd가 과반수를 잃었어요' },
});

const quorumTexts = defineTexts('quorum', {
  gone: {
    en: {
      one: 'One of {{members, word}} etcd members is left. A majority would be {{needed, word}}.',
      other:
        '{{count, word, capital}} of {{members, word}} etcd members are left. A majority would be {{needed, word}}.',
    },
    ko: {
      one: 'etcd 멤버 {{members}}곳 중 한 곳만 남았어요. 과반수는 {{needed}}곳이에요.',
      other: 'etcd 멤버 {{members}}곳 중 {{count}}곳만 남았어요. 과반수는 {{needed}}곳이에요.',
    },
  },
  'gives-up': {
    en: '{{node}} led, but hears no majority. So it stops calling itself the leader.',
    ko: '리더였던 {{node, 은}} 과반수의 대답을 듣지 못해요. 그래서 스스로 리더를 그만둬요.',
  },
  asks: {
    en: '{{node}} asks for votes. Nobody answers.',
    ko: '{{node, 이}} 투표를 요청해요. 아무도 대답하지 않아요.',
  },
  unready: {
    en: 'The API server gets no answer from etcd. It reports that it is not ready.',
    ko: 'API 서버에게 대답해 줄 etcd가 없어요. 그래서 준비되지 않았다고 알려요.',
  },
  refused: {
    en: 'A write arrives. The API server cannot store it, and refuses it.',
    ko: '쓰기 요청이 들어와요. API 서버는 저장할 수 없어서 거절해요.',
  },
  traffic: {
    en: 'And your visitors? {{ok}} requests in the last second, all answered.',
    ko: '그럼 방문자는요? 방금 1초 동안 온 요청 {{ok}}개에 모두 대답했어요.',
  },
});

const endings = defineTexts('end', {
  quorum: {
    en: 'Refusing is safer than being wrong. Nobody can change anything now, but what runs keeps running.',
    ko: '틀리는 것보다 거절하는 편이 안전해요. 지금은 아무것도 바꿀 수 없지만, 돌던 것은 계속 돌아요.',
  },
});

const labels = defineTexts('letter', {
  'not-stored': { en: 'a write fails: {{code}}', ko: '쓰기 실패: {{code}}' },
});

/** By then every client has received an error. */
const runsOnMs = 12_000;

export class QuorumLost extends Teller {
  protected readonly beats = ['majority-gone', 'refuses', 'runs-on'];
  private readonly group: EtcdGroup;
  private readonly survivor: string;
  /** The arrival of the first write that could not be stored. */
  private refusedRequest: EventId | undefined;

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
      quorumTexts.gone(this.names),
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
    return titles.quorum();
  }
  private get etcd(): Thing {
    return partThing(this.survivor, 'etcd');
  }

  protected override closeUpFor(step: StoryStep): Subject | undefined {
    const { key, params } = step.sentence;
    const program = elected.find((each) => each === params['program']);
    if (key === 'quorum.lease' && program !== undefined) return { name: 'lease', program };
    if (key === 'quorum.refused' && this.refusedRequest !== undefined)
      return { name: 'request', arrival: this.refusedRequest };
    // What keeps running is seen on the map.
    return step.beat === 'runs-on' ? undefined : { name: 'election' };
  }

  override raft(event: TraceEvent, { from, note }: MessageEvent): void {
    if (from.machine !== this.survivor || !/^(pre-)?vote for term/.test(note) || !this.once('asks'))
      return;
    const others = this.group.members.filter((each) => !this.group.together.includes(each));
    const letters = others
      .slice(0, 3)
      .map((each) => letter(this.etcd, partThing(each, 'etcd'), sharedLabels['would-you'](), true));
    this.tell(event, 'majority-gone', quorumTexts.asks(this.names), [this.etcd], letters);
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
          this.tell(event, 'majority-gone', quorumTexts['gives-up'](this.names), [this.etcd]);
        if (data.role === 'leader') this.regained(event);
        return;
      case 'apiserver.ready':
        if (!data.ready && this.once('unready'))
          this.tell(event, 'refuses', quorumTexts.unready(), [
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
          this.tell(event, 'refuses', sharedQuorumTexts.lease({ program }), [
            partThing(event.machine, program),
          ]);
        return;
      }
      case 'traffic.second':
        if (
          this.has('refused') &&
          event.atMs > this.root.atMs + runsOnMs &&
          data.failed === 0 &&
          this.once('runs')
        )
          this.runsOn(
            event,
            () => quorumTexts.traffic({ ok: data.ok }),
            machineThing(event.machine),
          );
        return;
      default:
        // Without traffic, show the running pods instead.
        if (
          this.has('refused') &&
          event.atMs > this.root.atMs + runsOnMs + 2000 &&
          this.once('runs')
        )
          this.runsOn(event, (count) => sharedQuorumTexts.pods({ count }), undefined);
    }
  }

  private refused(event: TraceEvent, code: number): void {
    this.refusedRequest = this.context.requests.followRefused(event, this.context.store)?.id;
    const server = partThing(event.machine, 'kube-apiserver');
    const letters = [letter(server, this.etcd, labels['not-stored']({ code }), true)];
    this.tell(event, 'refuses', quorumTexts.refused(), [server], letters);
  }

  private runsOn(
    event: TraceEvent,
    describe: (runningPods: number) => Sentence,
    client: Thing | undefined,
  ): void {
    const pods = runningPods(this.context.store.records());
    this.tell(event, 'runs-on', describe(pods.length), [
      ...(client === undefined ? [] : [client]),
      ...pods.slice(0, 12),
    ]);
    this.finish(endings.quorum(), this.remedy);
  }

  private regained(event: TraceEvent): void {
    this.remedy = undefined;
    this.tell(
      event,
      this.steps.at(-1)?.beat ?? '',
      sharedQuorumTexts.regained({ node: shortMachine(event.machine) }),
      [partThing(event.machine, 'etcd')],
    );
    this.finish(sharedEndings['quorum-regained']());
  }
}
