// A worker is off or unreachable. Its pods are replaced after two timers: the node grace period and
// the toleration.
import { answerWindowSeconds } from '../../diagnosis/visitors.ts';
import { defineTexts } from '#actions/text.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import type { Sentence } from '../../sentences.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import type { PodRecord } from '../../records.ts';
import type { TracedEvent } from '../../describe-event.ts';
import { leaderOf } from '../leaders.ts';
import { listOf, shortMachine } from '../names.ts';
import {
  machineThing,
  partThing,
  podThing,
  type Offer,
  type Thing,
  type StoryStep,
} from '../story.ts';
import { letter, Teller, type StoryContext } from '../teller.ts';
import { tellSameSide } from './same-side.ts';
import type { ClocksFocus, Subject } from '../../closeups/subject.ts';
import type { Ref } from '../../apps/catalog.ts';
import { sharedCreateTexts, sharedEndings, sharedLabels } from '../shared-texts.ts';

const titles = defineTexts('title', {
  'worker-off': { en: '{{node}} has no power', ko: '{{node}}의 전원이 나갔어요' },
  'worker-cut': { en: '{{node}} is cut off', ko: '{{node}}의 연결이 끊겼어요' },
});

const labels = defineTexts('letter', {
  'not-ready': { en: '{{node}}: NotReady', ko: '{{node}}: NotReady' },
});

const workerTexts = defineTexts('worker', {
  off: {
    en: '{{node}} has no power. The cluster still shows Ready: nobody knows yet.',
    ko: '{{node, 이}} 꺼졌어요. 하지만 아직 Ready로 보여요. 아무도 모르거든요.',
  },
  cut: {
    en: 'Nobody reaches {{node}}. The cluster still shows Ready: nobody knows yet.',
    ko: '아무도 {{node}}에 닿지 못해요. 하지만 아직 Ready로 보여요. 아무도 모르거든요.',
  },
  'some-fail': {
    en: {
      one: 'Every request runs into the lost machine.',
      other: 'One request in {{count, word}} still goes to {{node}}, and fails.',
    },
    ko: {
      one: '모든 요청이 사라진 머신으로 가서 실패해요.',
      other: '요청 {{count}}개 중 하나는 아직 {{node, 으로}} 가서 실패해요.',
    },
  },
  'all-fail': {
    en: 'Nearly every request still goes to {{node}}, and fails.',
    ko: '거의 모든 요청이 아직 {{node, 으로}} 가서 실패해요.',
  },
  'not-ready': {
    en: '{{seconds}} seconds without a sign of life: {{node}} is marked NotReady.',
    ko: '{{seconds}}초 동안 소식이 없어서 {{node, 이}} NotReady로 표시돼요.',
  },
  recovered: {
    en: 'Its pods leave the Service. Requests succeed again.',
    ko: '{{node}}의 파드가 서비스에서 빠져요. 요청이 다시 성공해요.',
  },
  'out-of-service': {
    en: 'Its pods leave the Service: no request goes there any more.',
    ko: '{{node}}의 파드가 서비스에서 빠져요. 이제 요청이 그리로 가지 않아요.',
  },
  'perhaps-cut': {
    en: 'Perhaps {{node}} only lost its wire. The cluster waits {{seconds}} seconds.',
    ko: '랜선만 빠졌을 수도 있어요. 클러스터는 {{seconds}}초를 기다려요.',
  },
  'perhaps-back': {
    en: 'Its pods may well run on. The cluster waits {{seconds}} seconds for it.',
    ko: '파드는 그 안에서 잘 돌고 있을지도 몰라요. 클러스터는 {{seconds}}초를 기다려요.',
  },
  'given-up': {
    en: {
      one: 'Time is up. The cluster gives up the one pod on {{node}}.',
      other: 'Time is up. The cluster gives up the {{count, word}} pods on {{node}}.',
    },
    ko: {
      one: '시간이 다 됐어요. 클러스터가 {{node}}의 파드를 포기해요.',
      other: '시간이 다 됐어요. 클러스터가 {{node}}의 파드 {{count}}개를 포기해요.',
    },
  },
  placed: {
    en: {
      one: 'The scheduler puts it on {{nodes, and}}.',
      other: 'The scheduler puts them on {{nodes, and}}.',
    },
    ko: '스케줄러가 새 파드를 {{nodes, and}}에 배치해요.',
  },
  whole: {
    en: {
      one: "The new pod is ready, and has taken the old one's place.",
      other: "The {{count, word}} new pods are ready, and have taken the old ones' places.",
    },
    ko: {
      one: '새 파드가 준비돼서 기존 파드의 자리를 채웠어요.',
      other: '새 파드 {{count}}개가 준비돼서 기존 파드의 자리를 채웠어요.',
    },
  },
  'back-early': {
    en: '{{node}} is back after {{seconds}} seconds. Nobody had noticed.',
    ko: '{{node, 이}} {{seconds}}초 만에 돌아왔어요. 아무도 눈치채지 못했어요.',
  },
  back: {
    en: '{{node}} reports again, and is Ready.',
    ko: '{{node, 이}} 다시 소식을 보내고 Ready가 돼요.',
  },
});

const endings = defineTexts('end', {
  'worker-lost-traffic': {
    en: 'Requests failed for {{seconds}} seconds, but replacing the pods took {{minutes}} minutes. Switch {{node}} on: do its pods return?',
    ko: '요청 실패는 {{seconds}}초 만에 그쳤지만 파드를 채우는 데는 {{minutes}}분이 걸렸어요. {{node}}의 전원을 켜면 파드도 돌아올까요?',
  },
  'worker-lost': {
    en: 'The cluster stops using a silent node quickly, but replaces its pods only minutes later. Bring {{node}} back: do they return?',
    ko: '소식이 끊긴 노드는 금방 제외하지만, 파드는 몇 분 기다린 뒤에야 새로 만들어요. {{node, 을}} 되살리면 파드도 돌아올까요?',
  },
  'worker-empty': {
    en: 'None of your pods ran on {{node}}, so nothing has to move.',
    ko: '{{node}}에는 옮겨야 할 파드가 없었어요. 그래서 아무 일도 일어나지 않아요.',
  },
  'worker-back-early': {
    en: 'A short absence costs nothing. Stay away for a minute and see what happens.',
    ko: '잠깐 자리를 비우는 건 괜찮아요. 1분 동안 꺼 두면 어떻게 될까요?',
  },
  'worker-unnoticed': {
    en: 'No controller is working, so nobody notices that {{node}} is gone. Its pods are not replaced.',
    ko: '일하는 컨트롤러가 없어서 {{node, 이}} 사라진 것을 아무도 몰라요. 파드도 교체되지 않아요.',
  },
  'worker-stateful': {
    en: 'A StatefulSet never runs two pods of one name. It waits until {{node}} confirms that the old one has ended.',
    ko: '스테이트풀셋은 이름이 같은 파드를 둘 실행하지 않아요. 기존 파드가 끝났다고 {{node, 이}} 확인해 줄 때까지 기다려요.',
  },
});

/**
 * The first seconds of a failure count timeouts twice, so the failure rate is measured after this
 * delay.
 */
const settleMs = 2000;
const measureMs = 8000;
/** By then a working control plane has noticed, also if it first had to elect a leader. */
const noticedMs = 120_000;

interface Slices {
  readonly endpoints?:
    | readonly { readonly nodeName?: string; readonly conditions?: { readonly ready?: boolean } }[]
    | null;
}
interface Tolerations {
  readonly spec?: {
    readonly tolerations?: readonly {
      readonly key?: string;
      readonly tolerationSeconds?: number;
    }[];
  };
}

const focusByStep: Readonly<Record<string, ClocksFocus>> = {
  'worker.all-fail': 'visitors',
  'worker.some-fail': 'visitors',
  'worker.not-ready': 'node',
  'worker.recovered': 'service',
  'worker.out-of-service': 'service',
  'worker.perhaps-back': 'toleration',
  'worker.perhaps-cut': 'toleration',
  'worker.given-up': 'pod',
  'worker.whole': 'replacement',
};

export class WorkerLost extends Teller {
  private readonly node: string;
  /** How the node was lost. It selects the texts. */
  private readonly how: 'off' | 'cut';
  /** The pods that the cluster will evict. DaemonSets' pods and static pods stay. */
  private readonly doomed: readonly PodRecord[];
  /** Those that get a replacement. A StatefulSet waits until the old pod is surely gone. */
  private readonly replaceable: readonly PodRecord[];
  private readonly replacements = new Map<string, { node: string; isReady: boolean }>();
  private readonly requests = { ok: 0, failed: 0 };
  private failingSinceMs = 0;
  private hurtMs = 0;
  private cleanSeconds = 0;
  private silentMs = 0;
  /** The master whose node controller has missed the heartbeats. */
  private noticedOn = '';
  private outOfService = false;
  private waitSeconds = 300;
  /** The first ReplicaSet or Job whose controller found too few pods. */
  private shortSet: Ref = '';

  constructor(
    root: TraceEvent,
    context: StoryContext,
    node: string,
    how: 'off' | 'cut',
    remedy: Offer,
  ) {
    super(root, context);
    this.node = node;
    this.how = how;
    this.remedy = remedy;
    this.doomed = [...context.store.records()].filter(
      (record): record is PodRecord =>
        record.table === 'pod' &&
        record.node === node &&
        !record.isStatic &&
        record.owner?.kind !== 'DaemonSet' &&
        record.mark !== 'done',
    );
    this.replaceable = this.doomed.filter(
      ({ owner }) => owner !== null && owner.kind !== 'StatefulSet',
    );
    this.tell(root, 'unnoticed', workerTexts[how](this.names), [this.machine]);
    tellSameSide(this, node);
  }

  private get names() {
    return { node: shortMachine(this.node) };
  }
  private get machine(): Thing {
    return machineThing(this.node);
  }
  protected get title(): Sentence {
    return titles[`worker-${this.how}`](this.names);
  }
  protected get beats(): readonly string[] {
    return this.doomed.length === 0
      ? ['unnoticed', 'first-clock']
      : ['unnoticed', 'first-clock', 'second-clock', 'replaced'];
  }

  protected override closeUpFor(step: StoryStep): Subject | undefined {
    const pod = step.highlighted.find((thing) => thing.startsWith('pod:'))?.slice('pod:'.length);
    if (step.sentence.key === 'worker.placed' && pod !== undefined) return { name: 'choice', pod };
    if (step.sentence.key === 'create.missing') return { name: 'loop', ref: this.shortSet };
    const focus = focusByStep[step.sentence.key];
    return { name: 'clocks', node: this.node, sinceMs: this.root.atMs, focus };
  }

  override see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    switch (data.type) {
      case 'traffic.second':
        this.second(event, data);
        break;
      case 'controller.node-silent':
        if (data.node === this.node) this.noticedOn = event.machine;
        break;
      case 'machine.on':
        if (data.name === this.node) this.returned(event);
        break;
      case 'fault.removed':
        if (
          this.root.data.type === 'fault.added' &&
          (this.root.data as { readonly fault?: string }).fault === data.fault
        )
          this.returned(event);
        break;
      case 'controller.decided':
        if (data.decision.says !== 'too-few' || !this.has('given-up')) break;
        if (!this.once('replaced.create')) break;
        this.shortSet = `${data.controller === 'job' ? 'Job' : 'ReplicaSet'}/${data.key}`;
        this.recreated(event, data.decision);
        break;
      case 'scheduler.bound':
        if (this.replacements.has(data.pod)) this.placed(event, data.pod, data.node);
        break;
      default:
    }
    this.judgeWait(event);
    const isOverdue =
      this.silentMs === 0 && event.atMs > this.root.atMs + noticedMs && this.once('overdue');
    if (
      isOverdue &&
      leaderOf(this.context.store.records(), 'kube-controller-manager') === undefined
    )
      this.finish(endings['worker-unnoticed'](this.names), this.remedy);
  }

  private second(
    event: TraceEvent,
    data: { readonly ok: number; readonly failed: number; readonly target: string },
  ): void {
    if (data.failed > 0) {
      if (this.failingSinceMs === 0) this.failingSinceMs = event.atMs;
      this.hurtMs = event.atMs - this.failingSinceMs + 1000;
    }
    const sinceMs = event.atMs - this.root.atMs;
    if (sinceMs > settleMs && !this.has('measured')) {
      this.requests.ok += data.ok;
      this.requests.failed += data.failed;
    }
    const { ok, failed } = this.requests;
    if (sinceMs >= measureMs && failed > 0 && this.once('measured')) {
      const client = machineThing(event.machine);
      const one = Math.round((ok + failed) / failed);
      this.tell(
        event,
        'unnoticed',
        (one < 2 ? workerTexts['all-fail'] : workerTexts['some-fail'])({
          ...this.names,
          count: one,
        }),
        [client, this.machine],
        [letter(client, this.machine, sharedLabels.request(), true)],
      );
    }
    // The map and the health line must already agree with the sentence.
    this.cleanSeconds = data.failed === 0 ? this.cleanSeconds + 1 : 0;
    if (
      this.cleanSeconds >= answerWindowSeconds &&
      this.silentMs > 0 &&
      this.has('measured') &&
      this.once('recovered')
    )
      this.tell(event, 'first-clock', workerTexts.recovered(this.names), [
        machineThing(event.machine),
        partThing(event.machine, 'kube-proxy'),
        this.machine,
      ]);
  }

  private silent(event: TraceEvent): void {
    this.silentMs = event.atMs;
    const controllers = partThing(this.noticedOn, 'kube-controller-manager');
    const server = this.serverOf(this.noticedOn, 'kube-controller-manager');
    const seconds = Math.round((event.atMs - this.root.atMs) / 1000);
    const letters =
      server === undefined ? [] : [letter(controllers, server, labels['not-ready'](this.names))];
    this.tell(
      event,
      'first-clock',
      workerTexts['not-ready']({ ...this.names, seconds }),
      [controllers, this.machine],
      letters,
    );
    if (this.doomed.length === 0) this.finish(endings['worker-empty'](this.names));
  }

  /** Introduces the second timer once all effects of the first have been shown. */
  private judgeWait(event: TraceEvent): void {
    if (this.silentMs === 0 || this.has('waits') || event.atMs < this.silentMs + settleMs) return;
    if (this.has('measured') && !this.has('recovered')) return;
    if (this.outOfService && !this.has('recovered') && this.once('out'))
      this.tell(event, 'first-clock', workerTexts['out-of-service'](this.names), [this.machine]);
    // The step comes when a third of the time has passed, so that the timer visibly drains.
    if (event.atMs < this.silentMs + (this.waitSeconds * 1000) / 3 || !this.once('waits')) return;
    const text = this.how === 'off' ? workerTexts['perhaps-cut'] : workerTexts['perhaps-back'];
    this.tell(event, 'second-clock', text({ ...this.names, seconds: this.waitSeconds }), [
      this.machine,
      ...this.doomed.slice(0, 8).map(thingOf),
    ]);
  }

  override changed(event: TraceEvent, { parts, after }: ObjectChange): void {
    if (after === null) return;
    if (
      parts.resource === 'nodes' &&
      parts.name === this.node &&
      this.noticedOn !== '' &&
      this.once('not-ready')
    )
      this.silent(event);
    if (parts.resource === 'endpointslices' && this.silentMs > 0)
      this.outOfService ||=
        (after as Slices).endpoints?.some(
          (each) => each.nodeName === this.node && each.conditions?.ready === false,
        ) === true;
    if (parts.resource === 'nodes' && parts.name === this.node && this.has('returned'))
      this.judgeReady(event);
    if (parts.resource !== 'pods') return;
    const pod = after as Pod;
    const name = `${parts.namespace}/${parts.name}`;
    if (pod.spec?.nodeName === this.node) {
      const seconds = (after as Tolerations).spec?.tolerations?.find(
        (each) => each.key === 'node.kubernetes.io/unreachable',
      )?.tolerationSeconds;
      if (seconds !== undefined) this.waitSeconds = seconds;
      const isDoomed = this.doomed.some((each) => `${each.namespace}/${each.name}` === name);
      if (
        isDoomed &&
        pod.metadata?.deletionTimestamp !== undefined &&
        this.silentMs > 0 &&
        this.once('given-up')
      )
        this.givenUp(event);
      return;
    }
    if (!this.has('given-up')) return;
    const owners = new Set(this.replaceable.map((each) => each.owner?.uid));
    if (pod.metadata?.ownerReferences?.some((owner) => owners.has(owner.uid)) !== true) return;
    const known = this.replacements.get(name);
    if (known === undefined && pod.spec?.nodeName === undefined)
      this.replacements.set(name, { node: '', isReady: false });
    if (known === undefined) return;
    known.isReady =
      pod.status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') ===
      true;
    const all = [...this.replacements.values()];
    if (all.length >= this.replaceable.length && all.every((each) => each.isReady))
      this.whole(event);
  }

  private givenUp(event: TraceEvent): void {
    this.tell(
      event,
      'replaced',
      workerTexts['given-up']({ ...this.names, count: this.doomed.length }),
      [this.machine, ...this.doomed.slice(0, 8).map(thingOf)],
    );
    if (this.replaceable.length > 0) return;
    this.finish(
      (this.doomed.some(({ owner }) => owner !== null)
        ? endings['worker-stateful']
        : sharedEndings['deleted-alone'])(this.names),
      this.remedy,
    );
  }

  private recreated(
    event: TraceEvent,
    { count, wanted }: { readonly count: number; readonly wanted: number },
  ): void {
    const controllers = partThing(event.machine, 'kube-controller-manager');
    const server = this.serverOf(event.machine, 'kube-controller-manager');
    const letters =
      server === undefined ? [] : [letter(controllers, server, sharedLabels.pods({ count }))];
    this.tell(
      event,
      'replaced',
      sharedCreateTexts.missing({ count, wanted, there: wanted - count }),
      [controllers],
      letters,
    );
  }

  private placed(event: TraceEvent, pod: string, node: string): void {
    const place = this.replacements.get(pod);
    if (place !== undefined) place.node = node;
    const all = [...this.replacements.values()];
    if (
      all.length < this.replaceable.length ||
      all.some((each) => each.node === '') ||
      !this.once('placed')
    )
      return;
    const scheduler = partThing(event.machine, 'kube-scheduler');
    const nodes = listOf(all.map((each) => shortMachine(each.node)));
    this.tell(
      event,
      'replaced',
      workerTexts.placed({ count: all.length, nodes }),
      [scheduler, ...[...this.replacements.keys()].slice(0, 8).map(podThing)],
      [
        letter(
          scheduler,
          this.serverOf(event.machine, 'kube-scheduler') ?? scheduler,
          sharedLabels['to-nodes']({
            nodes,
          }),
        ),
      ],
    );
  }

  private whole(event: TraceEvent): void {
    const pods = [...this.replacements.keys()];
    this.tell(
      event,
      'replaced',
      workerTexts.whole({ count: pods.length }),
      pods.slice(0, 8).map(podThing),
    );
    const minutes = Math.round((event.atMs - this.root.atMs) / 60_000);
    const params = { ...this.names, seconds: Math.round(this.hurtMs / 1000), minutes };
    this.finish(
      (this.hurtMs > 0 ? endings['worker-lost-traffic'] : endings['worker-lost'])(params),
      this.remedy,
    );
  }

  private returned(event: TraceEvent): void {
    this.remedy = undefined;
    const seconds = Math.round((event.atMs - this.root.atMs) / 1000);
    this.once('returned');
    if (this.silentMs > 0) return this.invalidate();
    this.tell(event, 'unnoticed', workerTexts['back-early']({ ...this.names, seconds }), [
      this.machine,
    ]);
    this.finish(endings['worker-back-early']());
  }

  private judgeReady(event: TraceEvent): void {
    const record = this.context.store.get(`node:${this.node}`);
    if (record?.table !== 'node' || record.ready !== 'True') return;
    this.tell(event, this.beats.at(-1) ?? '', workerTexts.back(this.names), [this.machine]);
    this.finish(sharedEndings['worker-back']());
  }
}

const thingOf = (pod: PodRecord): Thing => podThing(`${pod.namespace}/${pod.name}`);
