// Captions for a command that sends requests: who calls whom, and how that ends.
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { Call } from '#scene/causes/call.ts';
import { shortList, shortMachine, shortPod } from '#scene/history/names.ts';
import type { SceneRecord } from '#scene/history/records.ts';

const texts = defineTexts('figureRequest', {
  toService: {
    en: '{{caller}} calls Service {{name}}.',
    ko: '{{caller}}에서 {{name}} 서비스로 요청을 보내요.',
  },
  toAddress: { en: '{{caller}} calls {{name}}.', ko: '{{caller}}에서 {{name}}에 요청을 보내요.' },
  atNode: {
    en: 'A request from outside is sent to port {{port}} of {{node}}.',
    ko: '클러스터 밖에서 {{node}}의 {{port}} 포트로 요청을 보내요.',
  },
  fromOutside: {
    en: 'A client outside the cluster sends a request.',
    ko: '클러스터 밖의 클라이언트가 요청을 보내요.',
  },
  reached: {
    en: 'The request reaches {{name}} on {{node}}.',
    ko: '요청이 {{node}}의 {{name}}에 도착해요.',
  },
  relayed: {
    en: 'The request reaches {{name}}, which calls {{names, and}}.',
    ko: '요청이 {{name, 을}} 거쳐 {{names, and}}에 도착해요.',
  },
  spread: { en: 'Requests reach {{names, and}}.', ko: '요청이 {{names, and}}에 도착해요.' },
  some: {
    en: '{{failed}} of {{all}} connections failed.',
    ko: '연결 {{all}}개 중 {{failed}}개가 실패했어요.',
  },
  dropped: {
    en: 'A NetworkPolicy drops the request, so no answer comes.',
    ko: '네트워크 폴리시가 요청을 차단해서 응답이 오지 않아요.',
  },
  noEndpoints: {
    en: 'The Service has no ready pod, so the request is refused.',
    ko: '서비스에 준비된 파드가 없어서 요청이 거부돼요.',
  },
  notLocal: {
    en: 'The traffic policy is Local and {{node}} has no ready pod of the Service, so the request is dropped.',
    ko: '트래픽 정책이 Local인데 {{node}}에는 이 서비스의 준비된 파드가 없어서 요청이 버려져요.',
  },
  closedPort: {
    en: 'Nothing listens on port {{port}}, so the request is refused.',
    ko: '{{port}} 포트에서 대기하는 프로세스가 없어서 요청이 거부돼요.',
  },
  unanswered: { en: "The request doesn't get through.", ko: '요청이 전달되지 않아요.' },
});

type Records = readonly SceneRecord[];

const podsIn = (records: Records) => records.filter((each) => each.table === 'pod');

const findMachine = (records: Records, nameOrAddress: string | undefined) =>
  records
    .filter((each) => each.table === 'machine')
    .find(({ name, address }) => name === nameOrAddress || address === nameOrAddress);

/** Several pods may share their node's address, so that one names none of them. */
const calleeOf = ({ address: { host } }: Call, records: Records) =>
  findMachine(records, host) ? undefined : podsIn(records).find(({ ip }) => ip === host);

const isFrom = ({ from }: Call, pod: string): boolean => from.process.split(/[/#:]/).includes(pod);

const isNodePort = (port: number): boolean => port >= 30_000 && port <= 32_767;

/** Who makes the call, and to what. */
export function describeRequest(call: Call, records: Records): Sentence {
  const { from, entry, service, address, dialedPort: port = 0 } = call;
  if (findMachine(records, from.machine)?.role === 'client')
    return entry !== undefined && isNodePort(port)
      ? texts.atNode({ node: shortMachine(entry), port: String(port) })
      : texts.fromOutside();

  const pod = podsIn(records).find(({ name }) => isFrom(call, name));
  const caller = pod ? shortPod(pod.name) : shortMachine(from.machine);
  return service === undefined
    ? texts.toAddress({ caller, name: shortPod(calleeOf(call, records)?.name ?? address.host) })
    : texts.toService({ caller, name: service.replace(/.*\//, '') });
}

function describeFailure({ failure, machine, address }: Call): Sentence {
  switch (failure?.kind) {
    case 'dropped':
      return texts.dropped();
    case 'no-endpoints':
      return texts.noEndpoints();
    case 'no-local-endpoints':
      return texts.notLocal({ node: shortMachine(machine) });
    case 'closed-port':
      return texts.closedPort({ port: String(address.port) });
    default:
      return texts.unanswered();
  }
}

/** Where the calls ended. Undefined if they neither failed nor reached a pod. */
export function describeArrival(calls: readonly Call[], records: Records): Sentence | undefined {
  const failed = calls.filter(({ failure }) => failure !== undefined);
  if (failed[0] !== undefined)
    return failed.length === calls.length
      ? describeFailure(failed[0])
      : texts.some({ failed: failed.length, all: calls.length });

  const pods = [...new Set(calls.flatMap((call) => calleeOf(call, records) ?? []))];
  const [pod] = pods;
  if (pod === undefined) return undefined;

  const [name = '', ...others] = pods.map((each) => shortPod(each.name));
  if (others.length === 0) return texts.reached({ name, node: shortMachine(pod.node) });

  return calls.slice(1).every((call) => isFrom(call, pod.name))
    ? texts.relayed({ name, names: shortList(others) })
    : texts.spread({ names: shortList([name, ...others]) });
}
