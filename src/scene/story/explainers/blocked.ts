// Where a change has stopped or is waiting, and why. `find-blockers.ts` decides both.
import { joinSentences } from '#actions/formats.ts';
import { defineTexts, type Sentence } from '#actions/text.ts';
import { isReady } from '#api/core/pod-state.ts';
import type { Node, Pod } from '#api/generated/core-v1.ts';
import { sameJson } from '#api/meta/equality.ts';
import { kindAndName } from '../../closeups/match/objects.ts';
import { readControlPlane } from '../../diagnosis/control-plane.ts';
import { quorumOf } from '../../history/etcd-group.ts';
import { shortList, shortMachine } from '../../history/names.ts';
import { describeOutages } from '../../view/infrastructure.ts';
import type { Snapshot } from '../../view/snapshot.ts';
import type { Beat } from '../beats.ts';
import { needsRepair, type Blocker, type Stage } from '../blocker.ts';
import { effectsOf, type Effect } from '../effects/effect.ts';
import { defineExplainer, nameOf, type Draft, type StoryContext } from '../explainer.ts';
import { isAbout } from '../find-blockers.ts';
import { apiServerElementId, arrow, elementIdOf } from '../step.ts';
import { componentElementId, machineElementId, type Arrow, type ElementId } from '../story.ts';
import { listByRank, usersFirst } from '../../view/subject.ts';
import { parseRef, type Ref } from '../../view/catalog.ts';

/** The keys are the values of `Blocker.work`. */
const undone = defineTexts('explain.blocked', {
  connect: {
    en: 'The request gets no answer from the API load balancer.',
    ko: '요청이 API 로드 밸런서의 응답을 받지 못해요.',
  },
  dial: {
    en: "The request waits at the load balancer, which is trying an API server that doesn't answer.",
    ko: '로드 밸런서가 응답 없는 API 서버에 연결을 시도하는 동안 요청이 대기해요.',
  },
  forward: {
    en: 'The request stops at the load balancer, which has no healthy API server.',
    ko: '정상인 API 서버가 없어서 요청이 로드 밸런서에서 멈춰요.',
  },
  answer: {
    en: 'The request gets no answer from the API server on {{machines}}.',
    ko: '요청이 {{machines}}의 API 서버에서 응답을 받지 못해요.',
  },
  read: {
    en: "The request reaches the API server on {{machines}}, which can't read from etcd.",
    ko: '요청이 {{machines}}의 API 서버에 도착하지만, etcd에서 읽지 못해요.',
  },
  commit: {
    en: "The request reaches the API server on {{machines}}, but etcd hasn't confirmed the write.",
    ko: '요청이 {{machines}}의 API 서버에 도착하지만, etcd가 쓰기를 확인해 주지 않아요.',
  },
  stream: {
    en: "The API server has to pass this request to the kubelet on {{machines}}, which doesn't answer.",
    ko: 'API 서버가 이 요청을 {{machines}}의 kubelet에 전달해야 하는데, 응답이 없어요.',
  },
  'roll-out': {
    en: "The rollout of {{names, and}} can't go on without its controller.",
    ko: '컨트롤러가 없어서 {{names, and}}의 롤아웃이 진행되지 않아요.',
  },
  'clean-up': {
    en: "The deletion of {{names, and}} can't finish without its controller.",
    ko: '컨트롤러가 없어서 {{names, and}} 삭제가 끝나지 않아요.',
  },
  reconcile: {
    en: 'The change is stored, but no controller has acted on {{names, and}} yet.',
    ko: '변경은 저장됐지만 아직 어떤 컨트롤러도 {{names, and, 을}} 처리하지 않았어요.',
  },
  detect: {
    en: 'For now, no node controller can mark {{names, and}} NotReady or evict any pods.',
    ko: '지금은 {{names, and, 을}} NotReady로 표시하거나 파드를 축출할 노드 컨트롤러가 없어요.',
  },
  schedule: {
    en: {
      one: '{{names}} stays Pending, without a node.',
      other: '{{names, and}} stay Pending, without a node.',
    },
    ko: '{{names, and, 이}} 노드를 배정받지 못하고 Pending 상태로 남아요.',
  },
  start: {
    en: {
      one: '{{names}} stays Pending until the kubelet on {{machines}} reports it running.',
      other:
        '{{names, and}} stay Pending on {{machines, and}} until their kubelet reports them running.',
    },
    ko: '{{machines, and}}의 kubelet이 실행을 보고할 때까지 {{names, and, 이}} Pending 상태로 남아요.',
  },
  stop: {
    en: {
      one: '{{names}} stays Terminating until the kubelet on {{machines}} confirms the shutdown.',
      other:
        '{{names, and}} stay Terminating on {{machines, and}} until their kubelet confirms the shutdown.',
    },
    ko: '{{machines, and}}의 kubelet이 종료를 확인할 때까지 {{names, and, 이}} Terminating 상태로 남아요.',
  },
  report: {
    en: {
      one: "{{names}} on {{machines}} isn't Ready, but counts as a replica until it's evicted.",
      other:
        "{{names, and}} on {{machines, and}} aren't Ready, but count as replicas until they're evicted.",
    },
    ko: '{{machines, and}}의 {{names, and, 은}} Ready가 아니지만 축출될 때까지 레플리카 수에 포함돼요.',
  },
  route: {
    en: "The endpoints of {{names, and}} haven't been updated yet.",
    ko: '{{names, and}}의 엔드포인트가 아직 갱신되지 않았어요.',
  },
  sync: {
    en: "The rules on {{machines, and}} don't have the latest endpoints of {{names, and}}.",
    ko: '{{machines, and}}의 규칙에 {{names, and}}의 최신 엔드포인트가 반영되지 않았어요.',
  },
  pull: {
    en: "{{names, and}} can't start until the registry answers the image pull.",
    ko: '레지스트리가 이미지 요청에 응답해야 {{names, and, 이}} 시작될 수 있어요.',
  },
});

const texts = defineTexts('explain.obstacle', {
  noQuorum: {
    en: 'etcd has {{left}} of {{members}} members, and needs {{needed}}',
    ko: 'etcd 멤버가 {{members}}개 중 {{left}}개뿐인데, {{needed}}개가 필요해요',
  },
  onlyMemberDown: { en: 'etcd’s only member is down', ko: '하나뿐인 etcd 멤버가 멈췄어요' },
  electing: { en: 'etcd is electing a leader', ko: 'etcd가 리더를 선출하는 중이에요' },
  failover: {
    en: 'The next {{program, part}} has to wait for the Lease to expire',
    ko: '다음 {{program, part, 은}} 리스가 만료되기를 기다려야 해요',
  },
  notReady: {
    en: "etcd has a leader, but the API server isn't ready yet",
    ko: 'etcd에는 리더가 있지만, API 서버가 아직 준비되지 않았어요',
  },
  healthChecks: {
    en: "An API server is up, but hasn't passed the load balancer's health checks yet",
    ko: 'API 서버는 동작하지만, 아직 로드 밸런서의 헬스 체크를 통과하지 못했어요',
  },
  noNode: { en: 'No worker is Ready', ko: 'Ready 상태인 워커가 없어요' },
  looksReady: {
    en: 'The scheduler still sees {{nodes, and}} as Ready',
    ko: '스케줄러에는 {{nodes, and, 이}} 아직 Ready로 보여요',
  },
  stillRuns: {
    en: 'The containers of {{names, and}} are still running',
    ko: '{{names, and}}의 컨테이너는 아직 실행 중이에요',
  },
  aboutTimeout: {
    en: 'A write that **times out** may still be committed later. Check before you repeat it.',
    ko: '**타임아웃**된 쓰기도 나중에 커밋될 수 있어요. 다시 실행하기 전에 확인하세요.',
  },
  resumed: {
    en: {
      one: '{{names}} has been waiting for this repair.',
      other: '{{names, and}} have been waiting for this repair.',
    },
    ko: '{{names, and, 이}} 이 복구를 기다리고 있었어요.',
  },
  unnoticed: {
    en: 'The control plane has yet to notice that {{names, and}} stopped reporting.',
    ko: '컨트롤 플레인은 {{names, and}}의 보고가 끊긴 것을 아직 몰라요.',
  },
});

const beats: Readonly<Record<Stage, Beat>> = {
  balancer: 'request',
  'api-server': 'request',
  etcd: 'etcd',
  controller: 'controllers',
  scheduler: 'scheduler',
  kubelet: 'kubelet',
  registry: 'kubelet',
  endpoints: 'service',
  'kube-proxy': 'service',
};

const programOf = ({ stage }: Blocker) =>
  stage === 'scheduler' ? 'kube-scheduler' : 'kube-controller-manager';

function mentionsOf(refs: readonly Ref[], { ranking }: Snapshot) {
  const spoken = (ref: Ref) => (/^(Pod|Node)\//.test(ref) ? nameOf(ref) : kindAndName(ref));
  return refs.map((ref) => ({ ref, name: spoken(ref), rank: ranking.rankOf(parseRef(ref)) }));
}

function paramsOf({ objects, machines }: Blocker, now: Snapshot) {
  return {
    names: listByRank(mentionsOf(objects, now)),
    count: objects.length,
    machines: shortList(machines.map(shortMachine).sort()),
  };
}

/** What the control plane gets wrong about a node that it can't hear from. */
function describeNode({ work, objects, machines }: Blocker, now: Snapshot): Sentence | undefined {
  const ready = machines.filter((name) => isReady(now.get<Node>('Node', '', name)));
  if (work === 'start' && ready.length > 0)
    return texts.looksReady({ nodes: shortList(ready.map(shortMachine).sort()) });
  if (work !== 'stop') return undefined;

  const { catalog } = now.application();
  const live = new Set(
    now.records('process').flatMap(({ state, pod }) => (state === 'running' ? pod : [])),
  );
  const running = objects.filter((ref) => live.has(`pod:${catalog.find(ref)?.uid}`));
  return running.length > 0
    ? texts.stillRuns({ names: listByRank(mentionsOf(running, now)) })
    : undefined;
}

function describeState(blocker: Blocker, now: Snapshot): Sentence | undefined {
  const { together, size } = readControlPlane(now.application().infrastructure).etcd;
  switch (blocker.state) {
    case 'no-quorum':
      if (size === 1) return blocker.outages.length > 0 ? undefined : texts.onlyMemberDown();
      return texts.noQuorum({ left: together.length, members: size, needed: quorumOf(size) });
    case 'electing':
      return texts.electing();
    case 'failover':
      return texts.failover({ program: programOf(blocker) });
    case 'not-ready':
      return texts.notReady();
    case 'health-checks':
      return texts.healthChecks();
    case 'no-node':
      return texts.noNode();
    case 'down':
      return describeNode(blocker, now);
  }
}

/** The faults behind a blocker, and the state that they have put its component in. */
export function describeObstacle(blocker: Blocker, now: Snapshot): Sentence {
  const state = describeState(blocker, now);
  return joinSentences([...describeOutages(blocker.outages), ...(state ? [state] : [])], '. ', '.');
}

function viewOf(blocker: Blocker): Pick<Draft, 'closeUp' | 'object'> {
  const {
    state,
    work,
    machines: [node = ''],
  } = blocker;
  if (state === 'down' && work === 'stop')
    return { closeUp: { name: 'clocks' }, object: `Node//${node}` };
  if (state === 'failover') return { closeUp: { name: 'lease', program: programOf(blocker) } };
  return {
    closeUp: state === 'no-quorum' || state === 'electing' ? { name: 'election' } : undefined,
  };
}

/** The message that doesn't get through, so that the map's token stops at the stage. */
const labels = defineTexts('letter.blocked', {
  request: { en: 'request', ko: '요청' },
  standby: { en: 'standby', ko: '대기' },
});

function arrowsOf({ data, place }: Effect<'blocked'>, now: Snapshot): readonly Arrow[] {
  const { stage, work, outages } = data;
  const [machine = ''] = data.machines;
  const [server] = readControlPlane(now.application().infrastructure).servers;
  const client = machineElementId(place.machine);
  const stopped = (from: ElementId, to: ElementId, label: string | Sentence) => [
    { ...arrow(from, to, label, true), isLostAtEnd: true },
  ];

  switch (stage) {
    case 'balancer':
      return stopped(client, machineElementId(machine), labels.request());
    case 'api-server':
      return stopped(client, apiServerElementId(machine), labels.request());
    case 'etcd':
      return stopped(apiServerElementId(machine), componentElementId(machine, 'etcd'), work);
    case 'kubelet':
    case 'kube-proxy': {
      if (server === undefined) return [];

      const label = work === 'stream' ? labels.request() : 'watch';
      return stopped(apiServerElementId(server.machine), componentElementId(machine, stage), label);
    }
    case 'registry': {
      const pod = now.application().catalog.find(data.objects[0] ?? '')?.object as Pod | undefined;
      const runtime = componentElementId(pod?.spec.nodeName ?? '', 'containerd');
      return stopped(runtime, machineElementId(machine), 'pull');
    }
    default: {
      const program = programOf(data);
      const stoppedOn = (name: string, label: string | Sentence) =>
        stopped(apiServerElementId(name), componentElementId(name, program), label);
      const leader = outages.find((each) => each.program === program)?.machines[0];
      if (leader !== undefined) return stoppedOn(leader, 'watch');

      // The leader's API server is lost too, so the change gets only as far as a standby.
      return server && data.state === 'failover' ? stoppedOn(server.machine, labels.standby()) : [];
    }
  }
}

/** Enough to reconnect or to elect leaders. Noticing a silent node takes a grace period more. */
export const resumeMs = 45_000;
const noticeMs = 55_000;

export const blocked = defineExplainer({
  name: 'blocked',
  on: ['blocked'],
  beat: 'request',
  isAside: true,
  key: ({ data }) => `${data.stage} ${data.work} ${needsRepair(data)}`,
  *explain([effect], story) {
    const { data } = effect;
    const now = story.at(effect);
    const broken = data.outages.flatMap(({ machines, program }) =>
      machines.map((name) =>
        program ? componentElementId(name, program) : machineElementId(name),
      ),
    );
    const [subject] = mentionsOf(data.objects, now).sort(usersFirst);
    const pod = data.work === 'stop' ? subject?.ref : undefined;
    const step = { beat: beats[data.stage], arrows: arrowsOf(effect, now) };
    const earlier = effectsOf(story.effects, 'blocked').findLast((each) => each !== effect);
    // A request that stays where it is, for a new reason, needs only that reason.
    const isRepeat = data.objects.length === 0 && earlier?.data.work === data.work;

    if (!isRepeat)
      yield {
        ...step,
        sentence: now.ranking.locate(
          undone[data.work](paramsOf(data, now)),
          data.objects.map(parseRef),
        ),
        about: data.work === 'commit' ? texts.aboutTimeout() : undefined,
        closeUp: pod === undefined ? undefined : 'life',
        ...(pod !== undefined && { object: pod }),
        highlighted: data.objects.slice(0, 12).map(elementIdOf),
        waitMs: data.work === 'detect' && !needsRepair(data) ? resumeMs + noticeMs : 0,
      };

    const said = earlier && describeObstacle(earlier.data, story.at(earlier));
    if (sameJson(said, describeObstacle(data, now))) return;

    // A fault's own story has begun with it, and another stage may just have named it.
    const faults = effectsOf(story.effects, 'fault').filter((each) => !each.data.isRepair);
    const isTold =
      data.outages.every((each) => isAbout(each, faults)) ||
      (earlier?.atMs === effect.atMs && sameJson(earlier.data.outages, data.outages));
    const outages = isTold ? [] : data.outages;
    if (outages.length === 0 && describeState(data, now) === undefined) return;

    const sentence = describeObstacle({ ...data, outages }, now);
    yield { ...step, ...viewOf(data), sentence, highlighted: broken };
  },
});

/** A story that has said so must also say how that ends. */
export const hasWaitedForRepair = ({ object = '' }: Effect, story: StoryContext): boolean =>
  story.root.data.type !== 'shell.line' &&
  effectsOf(story.effects, 'resumed').some(({ data }) => data.blocker.objects.includes(object));

/** The work of an earlier input that a repair lets go on. Its effects follow in the repair's story. */
export const resumed = defineExplainer({
  name: 'resumed',
  on: ['resumed'],
  beat: 'recovery',
  matches: ({ data }) => data.command === undefined,
  key: ({ data }) => String(data.blocker.work === 'detect'),
  *explain(group, story) {
    const [first] = group;
    const objects = [...new Set(group.flatMap(({ data }) => data.blocker.objects))];
    const isUnnoticed = first.data.blocker.work === 'detect';
    const text = isUnnoticed ? texts.unnoticed : texts.resumed;
    const now = story.at(first);
    const backoffsMs = now
      .records('wait')
      .filter(
        ({ reason, subject }) => reason === 'pull-backoff' && objects.includes(`Pod/${subject}`),
      )
      .map(({ untilMs }) => untilMs - first.atMs);

    yield {
      sentence: now.ranking.locate(
        text(paramsOf({ ...first.data.blocker, objects }, now)),
        objects.map(parseRef),
      ),
      closeUp: undefined,
      highlighted: objects.slice(0, 12).map(elementIdOf),
      waitMs: resumeMs + Math.max(isUnnoticed ? noticeMs : 0, ...backoffsMs),
    };
  },
});
