// The part of a story in which pods are scheduled and start. One pod is followed in detail, and the
// others are only counted.
import { defineTexts } from '#actions/text.ts';
import { ascending } from '#api/meta/order.ts';
import type { TraceEvent } from '#kernel/world.ts';
import { isSameImage, registryMachineOf } from '#wire/image-name.ts';
import type { TracedEvent } from '../describe-event.ts';
import { listOf, shortImage, shortMachine, shortPod } from './names.ts';
import { candidatesOf, reasonOf, type Decided } from './placement.ts';
import { machineThing, partThing, podThing, type StoryStep, type Thing } from './story.ts';
import { letter, watchLetter, type Teller } from './teller.ts';
import type { Subject } from '../closeups/subject.ts';
import { sharedLabels } from './shared-texts.ts';

const labels = defineTexts('letter', {
  pod: { en: '{{pod}}', ko: '{{pod}}' },
  placed: { en: '{{pod}} → {{node}}', ko: '{{pod}} → {{node}}' },
  image: { en: '{{image}}, {{megabytes}} MB', ko: '{{image}}, {{megabytes}} MB' },
  ready: { en: 'ready', ko: '준비됨' },
  'wants-image': { en: '{{image}}?', ko: '{{image}}?' },
});

const chooseTexts = defineTexts('choose', {
  open: {
    en: '{{pod}} has no node yet. {{fit, word, capital}} of {{nodes, word}} nodes would fit.',
    ko: '{{pod, 은}} 아직 자리가 정해지지 않았어요. 노드 {{nodes}}개 중 {{fit}}개가 후보예요.',
  },
  only: {
    en: 'The scheduler picks {{node}}: no other node fits.',
    ko: '스케줄러가 {{node, 을}} 골라요. 가능한 노드가 하나뿐이거든요.',
  },
  equal: {
    en: 'The scheduler picks {{node}}. All are equally good, so it draws lots.',
    ko: '스케줄러가 {{node, 을}} 골라요. 조건이 모두 같아서 제비를 뽑았어요.',
  },
  room: {
    en: 'The scheduler picks {{node}}: it has the most room.',
    ko: '스케줄러가 {{node, 을}} 골라요. 자리가 가장 넉넉하거든요.',
  },
  spread: {
    en: 'The scheduler picks {{node}}: the fewest copies run there.',
    ko: '스케줄러가 {{node, 을}} 골라요. 같은 파드가 가장 적거든요.',
  },
  image: {
    en: 'The scheduler picks {{node}}: the image is already there.',
    ko: '스케줄러가 {{node, 을}} 골라요. 이미지가 이미 있거든요.',
  },
  preferred: {
    en: 'The scheduler picks {{node}}: the pod prefers it.',
    ko: '스케줄러가 {{node, 을}} 골라요. 파드가 선호하는 노드거든요.',
  },
  score: {
    en: 'The scheduler picks {{node}}: it has the best score.',
    ko: '스케줄러가 {{node, 을}} 골라요. 점수가 가장 높거든요.',
  },
  others: {
    en: {
      one: 'The scheduler also places {{pods, and}}: on {{nodes, and}}.',
      other: 'The scheduler also places {{pods, and}}: on {{nodes, and}}.',
    },
    ko: {
      one: '스케줄러가 {{pods}} 파드도 {{nodes, and}}에 배치해요.',
      other: '스케줄러가 {{pods, and}} 파드도 {{nodes, and}}에 배치해요.',
    },
  },
  many: {
    en: {
      one: 'The scheduler spreads {{count}} more over {{nodes, and}}.',
      other: 'The scheduler spreads {{count}} more over {{nodes, and}}.',
    },
    ko: '스케줄러가 나머지 {{count}}개도 {{nodes, and}}에 나눠 배치해요.',
  },
  nowhere: {
    en: '{{pod}} finds no place on {{nodes, word}} nodes: {{why}}.',
    ko: '{{pod, 이}} 갈 수 있는 노드가 {{nodes}}개 중 하나도 없어요.',
  },
});

const runTexts = defineTexts('run', {
  seen: {
    en: 'The kubelet on {{node}} sees that a new pod is assigned to it.',
    ko: '{{node}}의 kubelet이 자기 몫의 파드를 발견해요.',
  },
  'address-other': {
    en: 'The pod network gives the pod an address: {{address}}.',
    ko: '파드 네트워크가 파드에 주소를 줘요. {{address, 이에요}}.',
  },
  address: {
    en: 'calico, the pod network, gives the pod an address: {{address}}.',
    ko: '네트워크를 맡은 calico가 파드에 주소를 줘요. {{address, 이에요}}.',
  },
  pulled: {
    en: '{{runtime}} downloads the {{image}} image: {{megabytes}} MB in {{seconds}} seconds.',
    ko: '{{runtime, 이}} {{image}} 이미지를 받아요. {{megabytes}}MB에 {{seconds}}초 걸렸어요.',
  },
  started: { en: 'The {{container}} container starts.', ko: '{{container}} 컨테이너가 시작돼요.' },
  'started-at-once': {
    en: 'The image is already on {{node}}, so {{container}} starts at once.',
    ko: '이미지가 이미 {{node}}에 있어서 {{container, 이}} 바로 시작돼요.',
  },
  probe: {
    en: 'The kubelet asks whether it is ready. It answers yes.',
    ko: 'kubelet이 준비됐는지 물어보고, 그렇다는 대답을 받아요.',
  },
  'no-image': {
    en: '{{registry}} answers: there is no image {{image}}.',
    ko: '{{registry}}에 물어보니 {{image}} 이미지는 없대요.',
  },
  'no-registry': {
    en: '{{runtime}} on {{node}} asks {{registry}} for {{image}}. Nobody answers.',
    ko: '{{node}}의 {{runtime, 이}} {{registry}}에 {{image}} 이미지를 요청해요. 대답이 없어요.',
  },
  'wait-registry': {
    en: 'The kubelet tries again in {{seconds}} seconds, and waits longer each time.',
    ko: 'kubelet이 {{seconds}}초 뒤에 다시 시도해요. 간격은 점점 길어져요.',
  },
  'wait-crash': {
    en: 'It ends again. The kubelet now waits {{seconds}} seconds before the next start.',
    ko: '또 끝나 버려요. kubelet은 {{seconds}}초를 기다렸다가 다시 시작해요.',
  },
  died: {
    en: 'The {{container}} container ends with an error: exit code {{code}}.',
    ko: '{{container}} 컨테이너가 오류로 끝나요. 종료 코드는 {{code, 이에요}}.',
  },
  ended: {
    en: 'The {{container}} container has done its work and ends.',
    ko: '{{container}} 컨테이너가 할 일을 마치고 끝나요.',
  },
  unready: {
    en: 'Two minutes later, {{pod}} is still not ready.',
    ko: '2분이 지났는데도 {{pod, 은}} 준비되지 않았어요.',
  },
  'no-limit': {
    en: '{{registry}} refuses: too many images were pulled without a password.',
    ko: '{{registry, 이}} 거절해요. 로그인하지 않고 받은 이미지가 너무 많거든요.',
  },
  'no-password': {
    en: '{{registry}} refuses {{image}}. Either it does not exist, or it needs a password.',
    ko: '{{registry, 이}} {{image}} 이미지를 내주지 않아요. 없는 이미지이거나 비밀번호가 필요해요.',
  },
});

const reportTexts = defineTexts('report', {
  ready: {
    en: 'The kubelet reports: {{pod}} is ready.',
    ko: 'kubelet이 {{pod, 이}} 준비됐다고 보고해요.',
  },
});

/** Why the pod that is followed does not get ready. */
export type Stuck = 'nowhere' | 'image' | 'registry' | 'limit' | 'password' | 'crash' | 'unready';

/** How long a story waits for a pod that has a node, and of which nothing is heard. */
const patienceMs = 120_000;

/**
 * The causes of a failed pull, by the runtime's message. Any other message means that the registry
 * did not answer.
 */
const pullProblems = [
  ['limit', /toomanyrequests/i],
  ['image', /not found/i],
  // Registries do not tell a private image from a missing one.
  ['password', /denied|unauthorized|authorization failed/i],
] as const;

/** The steps about a container that has already run. */
const lifeSteps = new Set(['run.died', 'run.ended', 'run.wait-crash', 'leave.asked']);

type Of<T extends TracedEvent['type']> = TracedEvent & { readonly type: T };

export class PodSteps {
  private readonly teller: Teller;
  /** namespace/name of every pod that the story is about -> its node, '' while it has none. */
  readonly pods = new Map<string, string>();
  readonly ready = new Set<string>();
  /** The pod that the story follows in detail. */
  followed = '';
  followedNode = '';
  /** Why the followed pod is stuck. It is set once a step has said so. */
  stuck: Stuck | undefined;
  /** The expected number of pods. The others get one step once all are scheduled. */
  wanted = 1;
  /** The number of scheduled pods. */
  private placed = 0;
  private readonly decisions = new Map<string, Decided>();
  private seen: TraceEvent | undefined;
  /** The image that the kubelet has asked for, for the followed pod. */
  private pulling: string | undefined;
  private pulled = false;
  private trouble: Stuck | undefined;

  constructor(teller: Teller) {
    this.teller = teller;
  }

  add(pod: string): void {
    if (!this.pods.has(pod)) this.pods.set(pod, '');
  }

  private get followedThing(): Thing {
    return podThing(this.followed);
  }
  /** The short name of the followed pod. */
  get followedName(): string {
    return shortPod(this.followed);
  }
  private get kubelet(): Thing {
    return partThing(this.followedNode, 'kubelet');
  }
  private get names() {
    return { pod: this.followedName, node: shortMachine(this.followedNode) };
  }

  see(event: TraceEvent): void {
    const data = event.data as TracedEvent;
    if (
      this.followedNode !== '' &&
      event.atMs > this.teller.latestMs + patienceMs &&
      !this.teller.has('report.ready')
    ) {
      this.teller.tell(event, 'run', runTexts.unready(this.names), [
        this.kubelet,
        this.followedThing,
      ]);
      this.stuck = 'unready';
    }
    switch (data.type) {
      case 'scheduler.decided':
        if (this.pods.has(data.pod)) this.decided(event, data);
        return;
      case 'scheduler.bound':
        if (this.pods.has(data.pod)) this.bound(event, data.pod, data.node);
        return;
      case 'kubelet.pod-seen':
        if (data.pod === this.followed && data.change === 'add') this.seen = event;
        this.tellSeen(event, false);
        return;
      case 'containerd.pulled':
        if (
          event.machine === this.followedNode &&
          isSameImage(data.image, this.pulling) &&
          !this.pulled
        )
          this.gotImage(event, data);
        return;
      case 'kubelet.status':
        if (data.ready && this.pods.has(data.pod)) this.reported(event, data.pod);
        return;
      default:
        if (this.followed !== '' && 'pod' in data && data.pod === this.followed)
          this.seeFollowed(event, data);
    }
  }

  private seeFollowed(event: TraceEvent, data: TracedEvent): void {
    const { teller } = this;
    const highlighted = [this.kubelet, this.followedThing];
    switch (data.type) {
      case 'kubelet.pulling':
        this.pulling = data.image;
        return;
      case 'calico.address':
        if (data.change === 'assigned') this.addressed(event, data.address);
        return;
      case 'kubelet.container-started':
        if (data.restart === 0 && teller.once('run.started'))
          teller.tell(
            event,
            'run',
            (this.pulled ? runTexts.started : runTexts['started-at-once'])({
              ...this.names,
              container: data.container,
            }),
            [partThing(this.followedNode, 'containerd'), this.followedThing],
          );
        return;
      case 'kubelet.probe':
        if (data.probe === 'readiness' && data.success && teller.once('run.probe'))
          teller.tell(event, 'run', runTexts.probe(), highlighted);
        return;
      case 'kubelet.pull-failed':
        this.pullFailed(event, data);
        return;
      case 'kubelet.container-died':
        if (!teller.once('run.died') || teller.has('report.ready')) return;
        this.trouble = 'crash';
        teller.tell(
          event,
          'run',
          (data.exitCode === 0 ? runTexts.ended : runTexts.died)({
            ...this.names,
            container: data.container,
            code: data.exitCode,
          }),
          highlighted,
        );
        return;
      case 'kubelet.backoff':
        if (this.trouble === undefined || this.stuck !== undefined) return;
        teller.tell(
          event,
          'run',
          (this.trouble === 'crash' ? runTexts['wait-crash'] : runTexts['wait-registry'])({
            ...this.names,
            seconds: Math.round(data.delayMs / 1000),
          }),
          highlighted,
        );
        this.stuck = this.trouble;
        return;
      default:
    }
  }

  private decided(event: TraceEvent, data: Decided): void {
    this.decisions.set(data.pod, data);
    const isFirst = this.followed === '';
    if (isFirst) this.followed = data.pod;
    if (data.pod !== this.followed) return;
    const { nodes, fit } = candidatesOf(data);
    const scheduler = partThing(event.machine, 'kube-scheduler');
    const highlighted = [scheduler, this.followedThing];
    const server = this.teller.serverOf(event.machine, 'kube-scheduler');
    const letters =
      server === undefined
        ? []
        : [watchLetter(server, scheduler, labels.pod({ pod: this.followedName }))];
    if (data.node === '') {
      if (this.teller.once('choose.nowhere'))
        this.teller.tell(
          event,
          'choose',
          chooseTexts.nowhere({ pod: this.followedName, nodes, why: reasonsOf(data) }),
          highlighted,
          letters,
        );
      this.stuck = 'nowhere';
      return;
    }
    if (this.stuck === 'nowhere') this.stuck = undefined;
    if (isFirst)
      this.teller.tell(
        event,
        'choose',
        chooseTexts.open({ pod: this.followedName, nodes, fit }),
        highlighted,
        letters,
      );
  }

  private bound(event: TraceEvent, pod: string, node: string): void {
    const decided = this.decisions.get(pod);
    if (this.pods.get(pod) === '') this.placed++;
    this.pods.set(pod, node);
    const scheduler = partThing(event.machine, 'kube-scheduler');
    if (pod === this.followed) {
      const server = this.teller.serverOf(event.machine, 'kube-scheduler');
      this.followedNode = node;
      const params = { pod: shortPod(pod), node: shortMachine(node) };
      const letters =
        server === undefined ? [] : [letter(scheduler, server, labels.placed(params))];
      const why = decided === undefined ? 'score' : reasonOf(decided);
      this.teller.tell(
        event,
        'choose',
        chooseTexts[why](params),
        [scheduler, podThing(pod), machineThing(node)],
        letters,
      );
    }
    if (this.placed === this.pods.size && this.pods.size >= Math.max(2, this.wanted))
      this.tellOthers(event, scheduler);
    this.tellSeen(event, false);
  }

  private tellOthers(event: TraceEvent, scheduler: Thing): void {
    if (!this.teller.once('choose.others')) return;
    // By node, so that both lists of the sentence have the same order.
    const others = [...this.pods]
      .filter(([each]) => each !== this.followed)
      .sort(([, a], [, b]) => ascending(a, b));
    const server = this.teller.serverOf(event.machine, 'kube-scheduler');
    const nodes = listOf(others.map(([, node]) => shortMachine(node)));
    const params = {
      count: others.length,
      pods: others.map(([each]) => shortPod(each)).join(', '),
      nodes,
    };
    const highlighted = [scheduler, ...others.slice(0, 8).map(([each]) => podThing(each))];
    const letters =
      server === undefined ? [] : [letter(scheduler, server, sharedLabels['to-nodes']({ nodes }))];
    this.teller.tell(
      event,
      'choose',
      (others.length > 2 ? chooseTexts.many : chooseTexts.others)(params),
      highlighted,
      letters,
    );
  }

  /**
   * Tells that the kubelet has seen the pod. This step waits until the other pods are scheduled,
   * unless `isLast` says that it cannot wait any longer.
   */
  private tellSeen(event: TraceEvent, isLast: boolean): void {
    if (
      this.seen === undefined ||
      (!isLast && this.wanted > 1 && !this.teller.has('choose.others'))
    )
      return;
    if (!this.teller.once('run.seen')) return;
    const server = this.teller.serverOf(this.followedNode, 'kubelet');
    const letters =
      server === undefined
        ? []
        : [watchLetter(server, this.kubelet, labels.pod({ pod: this.followedName }))];
    this.teller.tell(
      event,
      'run',
      runTexts.seen(this.names),
      [this.kubelet, this.followedThing],
      letters,
    );
  }

  private addressed(event: TraceEvent, address: string): void {
    this.tellSeen(event, true);
    const isCalico = event.process.startsWith('cni-calico');
    if (this.teller.once('run.address'))
      this.teller.tell(
        event,
        'run',
        (isCalico ? runTexts.address : runTexts['address-other'])({
          address,
        }),
        [partThing(this.followedNode, isCalico ? 'calico-node' : 'containerd'), this.followedThing],
      );
  }

  private gotImage(
    event: TraceEvent,
    { image, registry, sizeBytes, tookMs, isCached }: Of<'containerd.pulled'>,
  ): void {
    // The node had every layer, and has only asked the registry whether the tag is still the same.
    if (isCached) return;
    this.pulled = true;
    const params = {
      image: shortImage(image),
      megabytes: Math.round(sizeBytes / 1e6),
      seconds: Math.round(tookMs / 100) / 10,
    };
    const runtime = partThing(this.followedNode, 'containerd');
    const from = machineThing(registryMachineOf(registry));
    this.teller.tell(
      event,
      'run',
      runTexts.pulled(params),
      [from, runtime, this.followedThing],
      [letter(from, runtime, labels.image(params))],
    );
  }

  private pullFailed(event: TraceEvent, { image, message }: Of<'kubelet.pull-failed'>): void {
    if (!this.teller.once('run.no-image')) return;
    const trouble = pullProblems.find(([, pattern]) => pattern.test(message))?.[0] ?? 'registry';
    this.trouble = trouble;
    const host = /^[^/]+\.[^/]+(?=\/)/.exec(image)?.[0] ?? 'docker.io';
    const [registry, runtime] = [
      machineThing(registryMachineOf(host)),
      partThing(this.followedNode, 'containerd'),
    ];
    const params = {
      ...this.names,
      registry: host,
      image: image.slice(image.lastIndexOf('/') + 1),
    };
    this.teller.tell(
      event,
      'run',
      runTexts[`no-${trouble}`](params),
      [registry, runtime, this.followedThing],
      [letter(runtime, registry, labels['wants-image'](params), trouble === 'registry')],
    );
  }

  private reported(event: TraceEvent, pod: string): void {
    this.ready.add(pod);
    if (pod !== this.followed || !this.teller.once('report.ready')) return;
    const server = this.teller.serverOf(this.followedNode, 'kubelet');
    const letters = server === undefined ? [] : [letter(this.kubelet, server, labels.ready())];
    this.teller.tell(
      event,
      'report',
      reportTexts.ready({ pod: this.followedName }),
      [this.kubelet, this.followedThing],
      letters,
    );
  }
}

/** The most common reason for which the filters refused a node, such as `Insufficient cpu`. */
function reasonsOf({ filters }: Decided): string {
  const counts = new Map<string, number>();
  for (const { reasons } of Object.values(filters))
    for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  const [most] = [...counts].sort(([, a], [, b]) => b - a);
  return most?.[0] ?? '';
}

/** The close-up for a step about one pod's node, start or end. Undefined for any other step. */
export function podCloseUp({ highlighted, sentence: { key } }: StoryStep): Subject | undefined {
  const pod = highlighted.find((thing) => thing.startsWith('pod:'))?.slice('pod:'.length);
  if (pod === undefined) return undefined;
  if (key.startsWith('choose.')) return { name: 'choice', pod, isFiltering: key === 'choose.open' };
  if (lifeSteps.has(key)) return { name: 'life', pod };
  return key.startsWith('run.') || key === 'report.ready' ? { name: 'start', pod } : undefined;
}
