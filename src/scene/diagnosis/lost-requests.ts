// Puts the tally of the visitors' lost requests into words: how many stopped where, and how.
import { defineTexts, type Sentence } from '#actions/text.ts';
import { shortMachine, shortList } from '../history/names.ts';
import type { LostRequests, Stop } from '../view/observations.ts';

const texts = defineTexts('lost', {
  unreachable: {
    en: '{{count, number}} got no answer from {{name}}',
    ko: '{{count}}개는 {{name}}의 응답을 받지 못함',
  },
  nameServer: {
    en: '{{count, number}} got no answer from name server {{name}}',
    ko: '{{count}}개는 네임 서버 {{name}}의 응답을 받지 못함',
  },
  'no-endpoints': {
    en: '{{count, number}} found no endpoint in {{name}}',
    ko: '{{count}}개는 {{name}}에서 엔드포인트를 찾지 못함',
  },
  'no-local-endpoints': {
    en: '{{count, number}} reached a node without a local endpoint of {{name}}',
    ko: '{{count}}개는 {{name}}의 로컬 엔드포인트가 없는 노드에 도착함',
  },
  'source-range': {
    en: "{{count, number}} came from an address that {{name}} doesn't allow",
    ko: '{{count}}개는 {{name}}에서 허용하지 않는 주소에서 전송됨',
  },
  'no-route': {
    en: '{{count, number}} found no route on {{name}}',
    ko: '{{count}}개는 {{name}}에서 경로를 찾지 못함',
  },
  'unused-address': {
    en: '{{count, number}} found no route to a {{name}} pod',
    ko: '{{count}}개는 {{name}} 파드로 가는 경로를 찾지 못함',
  },
  stopped: {
    en: '{{count, number}} went to a {{name}} pod that had stopped',
    ko: '{{count}}개는 종료된 {{name}} 파드로 전달됨',
  },
  closed: {
    en: '{{count, number}} went to a closed port behind {{name}}',
    ko: '{{count}}개는 {{name}}의 닫힌 포트로 전달됨',
  },
  dropped: {
    en: '{{count, number}} stopped at NetworkPolicy {{name}}',
    ko: '{{count}}개는 네트워크폴리시 {{name}}에서 차단됨',
  },
  'no-response': {
    en: '{{count, number}} reached {{name}} but got no response',
    ko: '{{count}}개는 {{name}}에 도착했지만 응답을 받지 못함',
  },
  http: {
    en: '{{count, number}} got status {{status}} from {{name}}',
    ko: '{{count}}개는 {{name}}에서 {{status}} 응답을 받음',
  },
  httpReason: {
    en: '{{count, number}} got status {{status}} from {{name}}: `{{reason}}`',
    ko: '{{count}}개는 {{name}}에서 {{status}} 응답을 받음: `{{reason}}`',
  },
  unknown: {
    en: '{{count, number}} failed for another reason',
    ko: '{{count}}개는 그 밖의 이유로 실패함',
  },
});

const withoutNamespace = (key: string): string => key.slice(key.indexOf('/') + 1);

/** Whether a Service or an ingress controller still sent the calls to a pod that had stopped serving. */
export const reachedStoppedPod = ({ failure: { kind }, hadListened, exited }: Stop): boolean =>
  kind === 'unused-address' ||
  (kind === 'closed-port' && hadListened) ||
  (kind === 'no-route' && exited !== undefined);

function describeStop({ stop, count }: LostRequests): Sentence {
  if (stop === undefined) return texts.unknown({ count });

  const { failure, service, machine, nameServer } = stop;
  if (nameServer !== undefined && failure.kind !== 'dropped')
    return texts.nameServer({ count, name: nameServer });

  const name = service === undefined ? shortMachine(machine) : withoutNamespace(service);
  switch (failure.kind) {
    case 'unreachable':
    case 'no-endpoints':
    case 'no-local-endpoints':
    case 'source-range':
    case 'no-route':
    case 'no-response':
    case 'unused-address':
      return texts[failure.kind]({ count, name });
    case 'closed-port':
      return reachedStoppedPod(stop)
        ? texts.stopped({ count, name })
        : texts.closed({ count, name });
    case 'dropped':
      return texts.dropped({ count, name: shortList(failure.policies.map(withoutNamespace)) });
    case 'http': {
      const { status, reason } = failure;
      return reason === undefined
        ? texts.http({ count, name, status })
        : texts.httpReason({ count, name, status, reason });
    }
    case 'unknown':
      return texts.unknown({ count });
  }
}

/** One phrase for each place and reason, the most frequent first. */
export function describeLost(lost: readonly LostRequests[]): readonly Sentence[] {
  const merged = new Map<string, LostRequests>();
  for (const each of lost) {
    const { key, params } = describeStop(each);
    const phrase = `${key} ${params['name']} ${params['status']}`;
    merged.set(phrase, { ...each, count: each.count + (merged.get(phrase)?.count ?? 0) });
  }

  return [...merged.values()].sort((a, b) => b.count - a.count).map(describeStop);
}
