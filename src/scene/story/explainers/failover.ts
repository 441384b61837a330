// The rest of a highly available control plane: Leases, health checks and the load balancer.
import { parseAddress } from '#wire/address.ts';
import { defineTexts } from '#actions/text.ts';
import { elected } from '../../closeups/subject.ts';
import { readControlPlane } from '../../diagnosis/control-plane.ts';
import { effectsOf, type Effect } from '../effects/effect.ts';
import { defineExplainer, type StoryContext } from '../explainer.ts';
import { shortList, shortMachine } from '../../history/names.ts';
import { actorElementId, apiServerElementId } from '../step.ts';

const labels = defineTexts('letter', { healthCheck: { en: 'health check', ko: '헬스 체크' } });

const texts = defineTexts('explain.failover', {
  acquires: {
    en: 'The {{program, part}} on {{node}} acquires the Lease and takes over.',
    ko: '{{node}}의 {{program, part, 이}} 리스를 획득해 리더 역할을 이어받아요.',
  },
  aboutLease: {
    en: "If a **Lease** isn't renewed for 15 seconds, another instance can acquire it.",
    ko: '15초 동안 갱신되지 않은 **리스(Lease)**는 다른 인스턴스가 가져갈 수 있어요.',
  },
  loses: {
    en: "The {{program, part}} on {{node}} can't renew its Lease, so it exits.",
    ko: '{{node}}의 {{program, part, 이}} 리스를 갱신하지 못해 스스로 종료해요.',
  },
  aboutExit: {
    en: "In **leader election**, a leader that can't renew stops, to avoid two active leaders.",
    ko: '**리더 선출**에서는 리더가 둘이 되지 않도록, 리스를 갱신하지 못한 리더가 스스로 멈춰요.',
  },
  standsBy: {
    en: 'The {{program, part}} on {{node}} sees that {{holder}} holds the Lease.',
    ko: '{{node}}의 {{program, part, 이}} 현재 리스 보유자({{holder}})를 확인해요.',
  },
  aboutStandby: {
    en: 'An instance without the Lease is a **standby**. It takes over only if the Lease expires.',
    ko: '리스가 없는 인스턴스는 **대기(standby)** 상태이고, 리스가 만료될 때만 넘겨받아요.',
  },
  down: {
    en: 'Health checks of {{nodes, and}} fail, so the load balancer sends no API requests there.',
    ko: '헬스 체크가 실패해서 로드 밸런서가 {{nodes, and, 으로}} API 요청을 보내지 않아요.',
  },
  noQuorum: {
    en: 'Health checks of {{nodes, and}} fail, because an API server needs etcd to have a quorum.',
    ko: 'API 서버에는 etcd 쿼럼이 필요해서 {{nodes, and}}의 헬스 체크가 실패해요.',
  },
  alsoUp: {
    en: '{{nodes, and}} can now get API requests too.',
    ko: '이제 {{nodes, and}}도 API 요청을 받을 수 있어요.',
  },
  up: {
    en: 'The load balancer sends API requests to {{nodes, and}} again.',
    ko: '로드 밸런서가 다시 {{nodes, and, 으로}} API 요청을 보내요.',
  },
  aboutBalancer: {
    en: 'All API servers are active at once. **Health checks** decide which ones get requests.',
    ko: 'API 서버는 모두 동시에 동작해요. 어디로 요청을 보낼지는 **헬스 체크**로 정해요.',
  },
  removed: {
    en: "Taken out of the load balancer's rotation",
    ko: '로드 밸런서의 분배 대상에서 빠져요',
  },
  added: { en: "Back in the load balancer's rotation", ko: '로드 밸런서의 분배 대상으로 돌아와요' },
  didAcquire: { en: 'Took over on {{names, and}}', ko: '{{names, and}}에서 리더 인계' },
  didExit: { en: 'Lost its Lease on {{names, and}}', ko: '{{names, and}}에서 리스 상실' },
});

const rows = {
  'lease.acquired': texts.didAcquire,
  'lease.lost': texts.didExit,
  'lease.standby': undefined,
};

export const leaderLease = defineExplainer({
  name: 'leader-lease',
  on: ['lease.acquired', 'lease.lost', 'lease.standby'],
  beat: 'failover',
  matches: ({ data, place }, { root }) =>
    data.type !== 'lease.standby' ||
    (place.machine === root.machine && !data.holder.startsWith(`${place.machine}_`)),
  key: ({ data }) => (data.type === 'lease.acquired' ? data.lease : data.type),
  *explain([effect]) {
    const { data, actor, place } = effect;
    const program = elected.find((name) => name === actor);
    if (program === undefined) return;

    const params = { program, node: shortMachine(place.machine) };
    const step = {
      at: effect,
      closeUp: { name: 'lease', program },
      highlighted: [actorElementId(effect)],
    } as const;
    if (data.type === 'lease.acquired')
      yield { ...step, sentence: texts.acquires(params), about: texts.aboutLease() };
    else if (data.type === 'lease.lost')
      yield { ...step, sentence: texts.loses(params), about: texts.aboutExit() };
    else
      yield {
        ...step,
        sentence: texts.standsBy({
          ...params,
          holder: shortMachine(data.holder.split('_')[0] ?? ''),
        }),
        about: texts.aboutStandby(),
      };
  },
  summarize({ data, place }) {
    const text = rows[data.type];
    return text && { text, name: shortMachine(place.machine) };
  },
});

function healthText(check: Effect, servers: readonly string[], story: StoryContext) {
  if (check.data.type === 'lb.backend-up')
    return effectsOf(story.effects, 'lb.backend-up')[0] === check ? texts.up : texts.alsoUp;

  const { infrastructure } = story.at(check).application();
  const outages = servers.flatMap((server) => [
    ...infrastructure.outagesOf(server, 'kube-apiserver'),
    ...infrastructure.cutsBetween(check.place.machine, server),
  ]);
  const hasQuorum = readControlPlane(infrastructure).etcd.state !== 'no-majority';

  return hasQuorum || outages.length > 0 ? texts.down : texts.noQuorum;
}

export const balancerHealth = defineExplainer({
  name: 'balancer-health',
  on: ['lb.backend-down', 'lb.backend-up'],
  beat: 'failover',
  // Servers fail and pass their checks at different moments, and each of them has to be named.
  key: ({ data, atMs }) => `${data.type} ${Math.round(atMs / 100)}`,
  *explain(group, story) {
    const [first] = group;
    const isDown = first.data.type === 'lb.backend-down';
    const backends = group.map(({ data }) => parseAddress(data.backend).host);
    const machines = story
      .at(first)
      .records('machine')
      .filter(({ name, address }) => backends.includes(address) || backends.includes(name))
      .map(({ name }) => name);
    yield {
      sentence: healthText(
        first,
        machines,
        story,
      )({ nodes: shortList(machines.map(shortMachine)) }),
      about: texts.aboutBalancer(),
      closeUp: {
        name: 'annotated',
        lines: group.map(({ data }) => ({
          text: data.backend,
          sign: isDown ? '-' : '+',
          note: isDown ? texts.removed() : texts.added(),
        })),
      },
      arrows: machines.slice(0, 1).map((machine) => ({
        from: actorElementId(first),
        to: apiServerElementId(machine),
        text: labels.healthCheck(),
        lost: isDown,
      })),
    };
  },
});
