// Why visitors' requests fail, and when they succeed again.
import { defineTexts } from '#actions/text.ts';
import type { Service } from '#api/generated/core-v1.ts';
import type { Application } from '../../apps/application.ts';
import type { Entry } from '../../apps/catalog.ts';
import { outageOf } from '../../closeups/match/nodes.ts';
import type { Snapshot } from '../../closeups/snapshot.ts';
import {
  justBefore,
  defineExplainer,
  changeOf,
  nameOf,
  type Draft,
  type StoryContext,
} from '../explainer.ts';
import { shortList, shortMachine } from '../names.ts';
import { elementIdOf } from '../step.ts';
import { machineElementId } from '../story.ts';
import { kindTerms } from './kinds.ts';
import { dependenciesOf } from '../../diagnosis/routes.ts';
import { isTerminating } from '#api/core/pod-state.ts';
import type { Call } from '../../closeups/subject.ts';
import { effectsOf, endpointChange, type Effect } from '../effects/effect.ts';
import { isEmptied } from './services.ts';

const texts = defineTexts('explain.traffic', {
  onlyOff: {
    en: "Requests fail: every pod behind {{service}} is on {{nodes, and}}, which can't be reached.",
    ko: '요청이 실패해요. {{service}}의 파드가 모두 {{nodes, and}}에 있는데 연결이 안 돼요.',
  },
  someOff: {
    en: 'Some requests fail: {{dead}} of {{total}} endpoints of {{service}} point to {{nodes, and}}.',
    ko: '일부 요청이 실패해요. {{service}}의 엔드포인트 {{total}}개 중 {{dead}}개가 연결되지 않는 {{nodes, and}}에 있어요.',
  },
  aboutStale: {
    en: "A Service doesn't check its **endpoints**. It sends traffic to a pod for as long as it's listed as Ready.",
    ko: '서비스는 **엔드포인트**를 직접 검사하지 않아요. Ready로 표시된 파드에는 계속 트래픽을 보내요.',
  },
  empty: {
    en: 'Requests fail: Service {{service}} has no ready pod.',
    ko: '요청이 실패해요. {{service}} 서비스에 준비된 파드가 없어요.',
  },
  gap: {
    en: 'Requests failed while Service {{service}} had no ready pod.',
    ko: '{{service}} 서비스에 준비된 파드가 없는 동안 요청이 실패했어요.',
  },
  aboutEmpty: {
    en: 'A Service without **endpoints** rejects connections, so its callers fail too.',
    ko: '**엔드포인트**가 없는 서비스는 연결을 거부하고, 이를 호출하는 쪽도 함께 실패해요.',
  },
  dropped: {
    en: 'Requests fail: NetworkPolicy {{policy}} drops their packets.',
    ko: '요청이 실패해요. 네트워크폴리시 {{policy, 이}} 패킷을 버려요.',
  },
  stopped: {
    en: 'A request fails: Service {{service}} sent it to {{pod}}, which had already stopped.',
    ko: '요청이 실패해요. {{service}} 서비스가 이미 종료된 {{pod}}에 요청을 보냈어요.',
  },
  aboutLag: {
    en: 'A pod can stop before kube-proxy updates its rules. A short **preStop** sleep closes that gap.',
    ko: 'kube-proxy가 규칙을 갱신하기 전에 파드가 종료될 수 있어요. **preStop**에서 잠시 기다리면 막을 수 있어요.',
  },
  closed: {
    en: "A request fails: Service {{service}} sent it to {{pod}}, which wasn't listening on port {{port}}.",
    ko: '요청이 실패해요. {{service}} 서비스가 {{port}} 포트가 열려 있지 않은 {{pod}}에 요청을 보냈어요.',
  },
  fails: {
    en: 'Requests to {{target}} start failing: `{{error}}`.',
    ko: '{{target}} 요청이 실패하기 시작해요: `{{error}}`.',
  },
  recovered: {
    en: 'Requests to {{target}} succeed again.',
    ko: '{{target}} 요청이 다시 성공해요.',
  },
  unaffected: {
    en: 'Meanwhile, requests to {{target}} still succeed.',
    ko: '그동안에도 {{target}} 요청은 계속 성공해요.',
  },
  aboutDataPlane: {
    en: "Traffic needs only the pods and each node's rules. It doesn't pass through the **control plane**.",
    ko: '트래픽 처리에는 파드와 각 노드의 규칙만 필요해요. **컨트롤 플레인**은 거치지 않아요.',
  },
  didFail: { en: 'Requests to {{names, and}} failed', ko: '{{names, and}} 요청 실패' },
});
const causes = defineTexts('did.outage', {
  none: { en: '{{service}} had no working pod', ko: '{{service}}에 정상 파드가 없었음' },
  stale: {
    en: '{{service}} still listed an unreachable pod',
    ko: '{{service}}에 응답 없는 파드가 남아 있었음',
  },
  dropped: { en: 'a NetworkPolicy dropped them', ko: '네트워크폴리시가 차단함' },
  closed: { en: "{{pod}} wasn't listening", ko: '{{pod}}의 포트가 닫혀 있었음' },
});

/**
 * The working Services that a visitor's request depends on: its target, the target's dependencies,
 * and DNS.
 */
function servicesBehind(app: Application, target: string): readonly Entry<Service>[] {
  const fromOutside = app.observed.calls.filter(
    ({ source, sent }) => sent > 0 && !app.podAt(source),
  );
  const entrance =
    app.serviceNamed(target) ??
    fromOutside.map(({ remote }) => app.serviceAt(remote)).find(Boolean);
  if (entrance === undefined) return [];

  const refs = dependenciesOf(app, entrance);
  const called = app.catalog
    .list('Service')
    .filter((each) => each !== entrance && refs.has(each.ref) && app.endpointsOf(each).length > 0);
  const dns = called.length > 0 ? app.catalog.get('Service', 'kube-system', 'kube-dns') : undefined;
  return dns ? [entrance, ...called, dns] : [entrance, ...called];
}

function findCause(
  snapshot: Snapshot,
  services: readonly Entry<Service>[],
  calls: readonly Call[],
): Draft | undefined {
  const app = snapshot.application();
  const states = services.map((entry) => {
    const nodes = app.endpointsOf(entry).map(({ nodeName = '' }) => nodeName);
    const dead = nodes.filter((node) => outageOf(snapshot, node) !== undefined);
    return {
      entry,
      dead,
      total: nodes.length,
      share: nodes.length === 0 ? 1 : dead.length / nodes.length,
    };
  });
  const worst = states.find(({ share }) => share === 1) ?? states.find(({ share }) => share > 0);
  if (worst !== undefined) {
    const { entry, dead, total } = worst;
    const step = {
      closeUp: { name: 'match', ref: entry.ref },
      highlighted: [
        machineElementId('traffic'),
        elementIdOf(entry.ref),
        ...dead.map(machineElementId),
      ],
    } as const;
    const params = {
      service: entry.name,
      nodes: shortList(dead.map(shortMachine)),
      dead: dead.length,
      total,
    };
    const outageCause = (dead.length === total ? causes.none : causes.stale)(params);
    if (total === 0)
      return { ...step, sentence: texts.empty(params), about: texts.aboutEmpty(), outageCause };

    const call = calls.findLast(
      ({ remote, target }) =>
        app.serviceAt(remote)?.ref === entry.ref &&
        dead.includes(app.podAt(target)?.object.spec.nodeName ?? ''),
    );

    return {
      ...step,
      ...(call && { closeUp: { name: 'path', call } }),
      outageCause,
      sentence: dead.length === total ? texts.onlyOff(params) : texts.someOff(params),
      about: texts.aboutStale(),
    };
  }

  const policy = app.observed.drops[0]?.policies[0];
  if (policy === undefined) return undefined;

  const ref = `NetworkPolicy/${policy}`;
  return {
    sentence: texts.dropped({ policy: nameOf(ref) }),
    about: kindTerms.NetworkPolicy(),
    outageCause: causes.dropped(),
    closeUp: { name: 'match', ref },
  };
}

/** Finds one of these Services that had no endpoints a moment ago. */
function findGap(
  { atMs }: Effect,
  { effects }: StoryContext,
  services: readonly Entry<Service>[],
): Draft | undefined {
  const write = effectsOf(effects, 'write').findLast(
    (each) =>
      each.atMs <= atMs &&
      atMs - each.atMs < 10_000 &&
      services.some(({ ref }) => ref === each.workload) &&
      endpointChange(each).removed.length > 0 &&
      isEmptied(each),
  );

  return (
    write && {
      sentence: texts.gap({ service: nameOf(write.workload) }),
      about: texts.aboutEmpty(),
      closeUp: changeOf(write),
      outageCause: causes.none({ service: nameOf(write.workload) }),
    }
  );
}

/** Finds a connection that one of these Services routed to a pod that refused it. */
function findFailedCall(
  snapshot: Snapshot,
  services: readonly Entry<Service>[],
  calls: readonly Call[],
): Draft | undefined {
  for (const call of calls) {
    const app = snapshot.at(call.atMs ?? snapshot.atMs).application();
    const service = services.find(({ ref }) => ref === app.serviceAt(call.remote)?.ref);
    if (service === undefined || call.target === '') continue;

    const pod = app.podAt(call.target);
    const params = {
      service: service.name,
      pod: pod ? nameOf(pod.ref) : call.target,
      port: call.target.split(':')[1] ?? '',
    };
    const step = {
      closeUp: { name: 'path', call },
      highlighted: [machineElementId('traffic'), elementIdOf((pod ?? service).ref)],
      outageCause: causes.closed(params),
    } as const;
    if (pod === undefined || isTerminating(pod.object))
      return { ...step, sentence: texts.stopped(params), about: texts.aboutLag() };
    if (call.error === 'ECONNREFUSED')
      return { ...step, sentence: texts.closed(params), about: texts.aboutStale() };
  }

  return undefined;
}

export const traffic = defineExplainer({
  name: 'traffic',
  on: ['traffic'],
  beat: 'traffic',
  key: ({ data }) => data.state,
  *explain([effect], story) {
    const { state, target, error, calls = [] } = effect.data;
    const services = servicesBehind(story.at(justBefore(story.root)).application(), target);
    const closeUp = services[0] && ({ name: 'match', ref: services[0].ref } as const);
    if (state === 'failing') {
      const cause = findCause(story.at(effect), services, calls) ??
        findGap(effect, story, services) ??
        findFailedCall(story.at(effect), services, calls) ?? {
          sentence: texts.fails({ target, error }),
          closeUp,
        };
      yield { ...cause, waitMs: 20_000 };
    } else
      yield {
        sentence: texts[state]({ target }),
        about: state === 'unaffected' ? texts.aboutDataPlane() : undefined,
        closeUp,
      };
  },
  summarize: ({ data: { state, target } }) =>
    state === 'failing' ? { text: texts.didFail, name: target } : undefined,
});
