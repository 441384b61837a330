// The overview of a process that has no picture of its own, or that isn't running.
import { defineTexts, type Sentence } from '#actions/text.ts';
import { shortMachine } from '../history/names.ts';
import type { ProcessRecord } from '../history/records.ts';
import { containerOfProcess } from '../history/well-known.ts';
import type { Snapshot } from '../view/snapshot.ts';
import type { Block, Box, Overview, Sources, Spoke, Words } from './model.ts';
import { chips, common, first, isOff, limitSpokes } from './parts.ts';

const texts = defineTexts('overview.process', {
  process: { en: 'This process', ko: '이 프로세스' },
  peers: { en: 'Open connections', ko: '열린 연결' },
  others: { en: 'On other machines', ko: '다른 머신에서는' },
  running: { en: 'running', ko: '실행 중' },
  unready: { en: 'not ready', ko: '준비 안 됨' },
  leader: { en: 'leader', ko: '리더' },
  standby: { en: 'standby', ko: '대기' },
  frozen: { en: 'frozen', ko: '일시 정지' },
  stopped: { en: 'not running', ko: '실행 중이 아님' },
});

/** For the programs that the map doesn't draw. The page describes the others itself. */
const purposes: Readonly<Record<string, () => Sentence>> = defineTexts('overview.program', {
  'cloud-controller-manager': {
    en: 'It keeps Nodes in step with the cloud’s instances, and creates load balancers for Services.',
    ko: '노드를 클라우드의 인스턴스와 맞추고, 서비스의 로드 밸런서를 만들어요.',
  },
  'cluster-autoscaler': {
    en: 'It adds nodes for pods that don’t fit, and removes unneeded ones.',
    ko: '자리가 없는 파드를 위해 노드를 추가하고, 필요 없는 노드는 제거해요.',
  },
  'cloud-network': {
    en: 'It sets up this machine’s routes to the pods.',
    ko: '이 머신에서 파드로 가는 경로를 설정해요.',
  },
  'cloud-load-balancer': {
    en: 'It forwards external traffic for LoadBalancer Services to healthy nodes.',
    ko: 'LoadBalancer 서비스로 온 외부 트래픽을 정상 노드로 전달해요.',
  },
  'cloud-api': {
    en: 'It creates and deletes the cloud’s instances, disks and load balancers.',
    ko: '클라우드의 인스턴스, 디스크, 로드 밸런서를 만들고 삭제해요.',
  },
  'addon-manager': {
    en: 'It installs the cloud’s add-ons in the cluster.',
    ko: '클라우드의 애드온을 클러스터에 설치해요.',
  },
  'csi-controller': {
    en: 'It creates the cloud’s disks for volume claims, and attaches them to nodes.',
    ko: '볼륨 클레임에 맞는 클라우드 디스크를 만들고 노드에 연결해요.',
  },
  glbc: {
    en: 'It creates the cloud’s HTTP load balancers for Ingresses.',
    ko: '인그레스에 맞는 클라우드 HTTP 로드 밸런서를 만들어요.',
  },
  'metrics-server': {
    en: 'It collects CPU and memory usage from the kubelets, for kubectl top and autoscalers.',
    ko: 'kubectl top과 오토스케일러가 쓸 CPU와 메모리 사용량을 kubelet에서 수집해요.',
  },
  pause: {
    en: 'It holds the network namespace that a pod’s containers share.',
    ko: '파드의 컨테이너가 함께 쓰는 네트워크 네임스페이스를 유지해요.',
  },
  sshd: {
    en: 'It lets you log in to this machine with ssh.',
    ko: 'ssh로 이 머신에 로그인할 수 있게 해 줘요.',
  },
});

const maxPeers = 4;
const maxOthers = 6;

export const purposeOf = (program: string): Sentence | undefined =>
  Object.hasOwn(purposes, program) ? purposes[program]?.() : undefined;

function stateOf(snapshot: Snapshot, machine: string, record: ProcessRecord | undefined): Words {
  if (isOff(snapshot, machine)) return common.off();
  if (record?.state === 'frozen') return texts.frozen();
  if (record?.state !== 'running') return texts.stopped();
  if (!record.ready) return texts.unready();
  if (record.standby) return texts.standby();

  return record.lease === '' ? texts.running() : texts.leader();
}

function peersOf(snapshot: Snapshot, machine: string, name: string): readonly Spoke[] {
  return snapshot.records('wire').flatMap(({ id, from, to }) => {
    const isClient = from.machine === machine && from.process === name;
    if (!isClient && (to.machine !== machine || to.process !== name)) return [];

    const peer = isClient ? to : from;
    return {
      id,
      label: common.program({ program: containerOfProcess(peer.process) }),
      note: peer.machine === peer.process ? undefined : shortMachine(peer.machine),
    };
  });
}

/** Shows whom it talks to, and the same program elsewhere. Most programs lose their record when they exit. */
export function processOverview({ shown }: Sources, machine: string, name: string): Overview {
  const instances = shown.records('process').filter((each) => each.name === name);
  const own = instances.find((each) => each.machine === machine);
  const isAlive = own?.state === 'running' || own?.state === 'frozen';

  // A peer keeps its end of a connection to a dead machine until that times out.
  const peers = isAlive ? peersOf(shown, machine, name) : [];
  const from: Box = {
    label: common.program({ program: containerOfProcess(name) }),
    note: stateOf(shown, machine, own),
    look: own?.state === 'running' ? 'accent' : 'bad',
  };
  const to: readonly Spoke[] =
    peers.length > 0
      ? limitSpokes(peers, maxPeers)
      : [{ label: common.none(), look: 'pending', tone: 'none' }];
  const blocks: Block[] = [
    { shape: 'fans', headings: [texts.process(), texts.peers()], fans: [{ from, to }] },
  ];

  const others = instances
    .filter((each) => each !== own)
    .sort(first(({ lease }) => lease !== ''))
    .map((each): Box => ({
      id: each.id,
      label: shortMachine(each.machine),
      note: stateOf(shown, each.machine, each),
      look: each.state === 'running' ? 'filled' : 'bad',
    }));
  if (others.length > 0) blocks.push(chips(texts.others(), others, maxOthers));

  return { facts: [], diagram: { name: 'process', blocks } };
}
