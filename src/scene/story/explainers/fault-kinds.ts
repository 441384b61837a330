// The faults that Kubernetes may never notice: what each one breaks, whether Kubernetes notices,
// and what its repair brings back.
import type { FaultKind } from '#actions/action-kind.ts';
import { defineTexts, type Sentence } from '#actions/text.ts';
import { etcdGroupOf } from '../../closeups/members.ts';
import { isolates, machinesOf } from '../../history/etcd-group.ts';
import type { LoggedFault } from '../../history/fault-log.ts';
import { shortList, shortMachine } from '../../history/names.ts';
import { refOf } from '../../view/catalog.ts';
import type { Snapshot } from '../../view/snapshot.ts';
import { defineExplainer, type Draft } from '../explainer.ts';
import { componentElementId, machineElementId } from '../story.ts';

const breaks = defineTexts('explain.fault-kinds.breaks', {
  workerLink: {
    en: "Pods on {{machines, and}} can't call each other. Heartbeats take another path, so Kubernetes doesn't notice.",
    ko: '{{machines, and}}의 파드가 서로 통신하지 못해요. 하트비트는 다른 경로로 가서 쿠버네티스는 알아채지 못해요.',
  },
  cut: {
    en: 'Only traffic between {{machines, and}} is lost. Their other connections are unaffected.',
    ko: '{{machines, and}} 사이의 트래픽만 끊겨요. 다른 연결에는 영향이 없어요.',
  },
  slow: {
    en: 'Packets on that link arrive late. Kubernetes notices only if a heartbeat or a check times out.',
    ko: '그 연결의 패킷이 늦게 도착해요. 하트비트나 헬스 체크가 시간을 넘겨야 쿠버네티스가 알아채요.',
  },
  lossy: {
    en: 'Lost packets make calls slow, or fail them. Kubernetes notices only if a heartbeat or a check times out.',
    ko: '패킷이 유실되면 호출이 느려지거나 실패해요. 하트비트나 헬스 체크가 시간을 넘겨야 쿠버네티스가 알아채요.',
  },
  clock: {
    en: "Timestamps from {{machines}} are now wrong. Kubernetes doesn't compare clocks, so it doesn't notice.",
    ko: '이제 {{machines, 이}} 기록하는 시각이 틀려요. 쿠버네티스는 시계를 비교하지 않아서 알아채지 못해요.',
  },
  expired: {
    en: "By {{machines}}'s clock, one-year certificates have expired. That shows when it next checks one.",
    ko: '{{machines}}의 시계로는 1년짜리 인증서가 만료됐어요. 다음에 인증서를 검증할 때 드러나요.',
  },
  'slow-disk': {
    en: "No check measures the speed of {{machines}}'s disk, so Kubernetes doesn't notice.",
    ko: '{{machines}}의 디스크 속도를 재는 검사가 없어서 쿠버네티스는 알아채지 못해요.',
  },
  slowMember: {
    en: 'etcd on {{machines}} now waits for its disk at every write. The faster members are enough for a quorum.',
    ko: '이제 {{machines}}의 etcd가 쓸 때마다 디스크를 기다려요. 빠른 멤버만으로도 쿼럼은 채워져요.',
  },
  slowQuorum: {
    en: "etcd's quorum now depends on a slow disk, so every write waits for it.",
    ko: 'etcd 쿼럼에 디스크가 느린 멤버가 포함돼서, 이제 모든 쓰기가 느려져요.',
  },
  'full-disk': {
    en: 'Writes to that folder now fail. Kubernetes notices only if that crashes a program.',
    ko: '이제 그 폴더에 쓸 수 없어요. 그 때문에 프로그램이 종료돼야 쿠버네티스가 알아채요.',
  },
  'big-file': {
    en: 'Little space is left on {{machines}}. A kubelet checks that every few seconds.',
    ko: '{{machines}}에 남은 공간이 거의 없어요. kubelet은 몇 초마다 이를 확인해요.',
  },
  'damaged-data': {
    en: 'A running program keeps working from memory. The damage shows when it next reads those files.',
    ko: '실행 중인 프로그램은 메모리로 계속 동작해요. 손상은 그 파일을 다시 읽을 때 드러나요.',
  },
  pulls: {
    en: 'Running pods keep running. Kubernetes notices only when a node has to pull an image from {{machines}}.',
    ko: '실행 중인 파드는 그대로예요. 노드가 {{machines}}에서 이미지를 받아야 할 때 비로소 드러나요.',
  },
  rules: {
    en: "{{machines}} keeps its old Service rules. Nothing probes kube-proxy, so Kubernetes doesn't notice.",
    ko: '{{machines}}에는 예전 서비스 규칙이 남아요. kube-proxy에는 프로브가 없어서 쿠버네티스는 알아채지 못해요.',
  },
  'expired-passwords': {
    en: 'Pull secrets with those passwords stop working. Kubernetes notices only at the next pull that needs one.',
    ko: '그 비밀번호가 든 풀 시크릿은 이제 쓸 수 없어요. 시크릿으로 이미지를 받아야 할 때 비로소 드러나요.',
  },
});

const restores = defineTexts('explain.fault-kinds.restores', {
  network: {
    en: 'That fault no longer holds up the packets of {{machines, and}}.',
    ko: '이제 그 장애가 {{machines, and}}의 패킷을 막지 않아요.',
  },
  clock: {
    en: '{{machines}} checks certificates against the right date again.',
    ko: '{{machines, 이}} 다시 올바른 날짜로 인증서를 검증해요.',
  },
  'slow-disk': {
    en: 'Writes on {{machines}} no longer wait for its disk.',
    ko: '이제 {{machines}}의 쓰기가 디스크를 오래 기다리지 않아요.',
  },
  'full-disk': {
    en: '{{machines}} can write to that folder again.',
    ko: '{{machines, 이}} 그 폴더에 다시 쓸 수 있어요.',
  },
  'big-file': {
    en: '{{machines}} has space again. A kubelet keeps reporting DiskPressure for five more minutes.',
    ko: '{{machines}}에 다시 공간이 생겼어요. kubelet은 5분 더 DiskPressure를 보고해요.',
  },
  pulls: {
    en: 'A pod that waits for an image from {{machines}} tries again when its back-off ends.',
    ko: '{{machines}}의 이미지를 기다리는 파드는 백오프가 끝나면 다시 시도해요.',
  },
  rules: {
    en: "kube-proxy on {{machines}} can update that node's Service rules again.",
    ko: '{{machines}}의 kube-proxy가 그 노드의 서비스 규칙을 다시 갱신할 수 있어요.',
  },
});

const texts = defineTexts('explain.fault-kinds', {
  nothing: {
    en: "That wasn't broken, so nothing changes.",
    ko: '고장 난 상태가 아니어서 달라지는 게 없어요.',
  },
  backOff: {
    en: 'etcd on {{machines}} is still down. The kubelet restarts it only when its back-off ends.',
    ko: '{{machines}}의 etcd는 아직 멈춰 있어요. 백오프가 끝나야 kubelet이 재시작해요.',
  },
  rejects: {
    en: '{{machines}} rejects a certificate as out of date, because its own clock is wrong.',
    ko: '{{machines, 이}} 자기 시계가 틀린 탓에 인증서를 유효 기간이 아니라며 거부해요.',
  },
  slowWrite: {
    en: "This write waits for etcd's slow disk on {{machines, and}}. So does each one that follows.",
    ko: '이번 쓰기와 뒤따르는 쓰기마다 etcd 쿼럼이 {{machines, and}}의 느린 디스크를 기다려야 해요.',
  },
  aboutSync: {
    en: 'etcd confirms a write only after a majority of its members have **synced** it to disk.',
    ko: 'etcd는 과반수 멤버가 디스크에 **동기화**한 뒤에야 쓰기를 확정해요.',
  },
});

const restartWaitMs = 15_000;
const yearMs = 365 * 86_400_000;
/** The kubelet keeps a pressure condition for five minutes. */
const pressureWaitMs = 320_000;
/** A late heartbeat still counts, so a slow link takes longer to show than a cut. */
const slowLinkWaitMs = 150_000;

/** The members with a slow disk, if etcd has a quorum, but none without them. */
function slowQuorumOf(now: Snapshot): readonly string[] {
  const slow = now.faults().flatMap(({ kind, machine }) => (kind === 'slow-disk' ? machine : []));
  if (slow.length === 0) return [];

  const { together, needed } = etcdGroupOf(now);
  const members = together.filter((member) => slow.includes(member));
  return together.length >= needed && together.length - members.length < needed ? members : [];
}

type Say = (params: { readonly machines: string }) => Sentence;

type Loss = Exclude<FaultKind, 'pull-limit'> | 'pulls' | 'rules';

/**
 * What a fault takes away. Most programs show their stop and their return by what they write, but a
 * registry and kube-proxy write nothing.
 */
function lossOf({ kind, machine, name }: LoggedFault, now: Snapshot): Loss {
  if (kind === 'frozen' && name === 'kube-proxy') return 'rules';

  const { role } = now.records('machine').find((each) => each.name === machine) ?? {};
  const stopsRegistry = role === 'registry' && (kind === 'power' || kind === 'frozen');
  return stopsRegistry || kind === 'pull-limit' ? 'pulls' : kind;
}

/** Undefined for what `faults.ts` explains. */
function whatBreaks(fault: LoggedFault, now: Snapshot): Say | undefined {
  const { machine, rule } = fault;
  const kind = lossOf(fault, now);
  const recordOf = (name: string) => now.records('machine').find((each) => each.name === name);
  switch (kind) {
    case 'power':
    case 'frozen':
    case 'stopped':
      return undefined;
    case 'network': {
      if (rule === undefined || isolates(rule)) return undefined;

      const areWorkers = machinesOf(rule).every((name) => recordOf(name)?.role === 'worker');
      return rule.kind === 'cut' && areWorkers && !rule.family
        ? breaks.workerLink
        : breaks[rule.kind];
    }
    case 'clock':
      return (recordOf(machine)?.skewMs ?? 0) > yearMs ? breaks.expired : breaks.clock;
    case 'slow-disk': {
      const { together, needed } = etcdGroupOf(now);
      if (!together.includes(machine) || together.length < needed) return breaks[kind];
      return slowQuorumOf(now).length > 0 ? breaks.slowQuorum : breaks.slowMember;
    }
    default:
      return breaks[kind];
  }
}

function stepOn(machines: readonly string[], say: Say): Draft {
  return {
    sentence: say({ machines: shortList(machines.map(shortMachine)) }),
    object: refOf('Machine', '', machines[0] ?? ''),
    closeUp: 'match',
    highlighted: machines.map(machineElementId),
  };
}

const placesOf = ({ machine, rule }: LoggedFault) => (rule ? machinesOf(rule) : [machine]);

/** The steps that follow the one that names the fault. */
export function* faultSteps(fault: LoggedFault, now: Snapshot): Iterable<Draft> {
  const say = whatBreaks(fault, now);
  const waitMs = fault.rule?.kind === 'slow' ? slowLinkWaitMs : 0;
  if (say !== undefined) yield { ...stepOn(placesOf(fault), say), waitMs };
}

/** The same for a repair. `ended` are the faults that it has ended. */
export function* repairSteps(ended: readonly LoggedFault[], now: Snapshot): Iterable<Draft> {
  if (ended.length === 0) yield { beat: 'recovery', sentence: texts.nothing(), closeUp: undefined };
  for (const fault of ended) yield* stepsOfEnd(fault, now);
}

function* stepsOfEnd(fault: LoggedFault, now: Snapshot): Iterable<Draft> {
  const beat = 'recovery';
  const { kind, machine, input, rule } = fault;
  const say = (restores as Partial<Record<Loss, Say>>)[lossOf(fault, now)];
  if (say === undefined || (rule !== undefined && isolates(rule))) return;

  const hasPressure = now.records('node').some((each) => each.machine === machine && each.pressure);
  if (kind === 'big-file' && !hasPressure) return;
  yield { ...stepOn(placesOf(fault), say), beat, waitMs: kind === 'big-file' ? pressureWaitMs : 0 };

  if (!now.faults().some((each) => each.input === input && each.name === 'etcd')) return;

  const backOff = now
    .records('wait')
    .find(({ subject }) => subject === `kube-system/etcd-${machine}`);
  const leftMs = (backOff?.untilMs ?? now.atMs) - now.atMs;
  yield { ...stepOn([machine], texts.backOff), beat, waitMs: leftMs + restartWaitMs };
}

export const outOfDateCertificate = defineExplainer({
  name: 'out-of-date-certificate',
  on: ['tls.out-of-date'],
  beat: 'fault',
  *explain([{ place }]) {
    yield { ...stepOn([place.machine], texts.rejects), waitMs: 80_000 };
  },
});

export const slowWrite = defineExplainer({
  name: 'slow-write',
  on: ['write'],
  beat: 'etcd',
  isAside: true,
  matches: (effect, story) => effect.actor === 'user' && slowQuorumOf(story.at(effect)).length > 0,
  *explain([effect], story) {
    const members = slowQuorumOf(story.at(effect));
    yield {
      ...stepOn(members, texts.slowWrite),
      about: texts.aboutSync(),
      highlighted: members.map((each) => componentElementId(each, 'etcd')),
      arrows: [],
      waitMs: 20_000,
    };
  },
});
