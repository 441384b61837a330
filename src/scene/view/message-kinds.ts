// What each kind of message is for. A dot, a connection and the sequence diagram all take their
// words from here. `name` is what the message is about, such as `Deployment web`.
import { defineTexts, type Sentence } from '#actions/text.ts';

/** The few words on a message's arrow. */
export const messageLabels = defineTexts('message.label', {
  raftHeartbeat: { en: 'heartbeat', ko: '하트비트' },
  raftAppend: { en: 'append to the log', ko: '로그에 추가' },
  raftPreVote: { en: 'ask for a pre-vote', ko: '사전 투표 요청' },
  raftVote: { en: 'ask for a vote', ko: '투표 요청' },
  raftProposal: { en: 'forward a write', ko: '쓰기 전달' },
  raftRead: { en: 'confirm a read', ko: '읽기 확인' },
  store: { en: 'store {{name}}', ko: '{{name}} 저장' },
  read: { en: 'read {{name}}', ko: '{{name}} 조회' },
  create: { en: 'create {{name}}', ko: '{{name}} 생성' },
  update: { en: 'update {{name}}', ko: '{{name}} 수정' },
  delete: { en: 'delete {{name}}', ko: '{{name}} 삭제' },
  status: { en: 'report status: {{name}}', ko: '상태 보고: {{name}}' },
  bind: { en: 'bind {{name}}', ko: '{{name}} 바인딩' },
  evict: { en: 'evict {{name}}', ko: '{{name}} 축출' },
  event: { en: 'record an Event', ko: '이벤트 기록' },
  token: { en: 'request a token', ko: '토큰 요청' },
  review: { en: 'check access', ko: '접근 권한 확인' },
  watch: { en: 'open a watch', ko: 'watch 시작' },
  change: { en: 'watch event: {{name}}', ko: 'watch 이벤트: {{name}}' },
  notify: { en: 'watch event', ko: 'watch 이벤트' },
  nodeHeartbeat: { en: 'node heartbeat', ko: '노드 하트비트' },
  renewLease: { en: 'update the Lease', ko: '리스 갱신' },
  healthCheck: { en: 'health check', ko: '헬스 체크' },
  sandbox: { en: 'create a sandbox', ko: '샌드박스 생성' },
  pull: { en: 'pull {{name}}', ko: '{{name}} 받기' },
  createContainer: { en: 'create a container', ko: '컨테이너 생성' },
  startContainer: { en: 'start a container', ko: '컨테이너 시작' },
  stop: { en: 'stop and clean up', ko: '중지 및 정리' },
  exec: { en: 'run a command', ko: '명령 실행' },
  inspect: { en: 'ask for status', ko: '상태 조회' },
});

/** `notify` is a `change` whose object a story doesn't know. */
export type MessageKind = Exclude<keyof typeof messageLabels, 'notify'>;

/** `from` is the sender's program, `machine` its machine, and `peer` the receiver's machine. */
export type MessageParams = Readonly<Record<'from' | 'machine' | 'peer' | 'name', string>>;

/** Who tells whom what, and why. */
export const messagePurposes: Record<MessageKind, (params: MessageParams) => Sentence> =
  defineTexts('message.purpose', {
    raftHeartbeat: {
      en: 'The etcd leader on {{machine}} tells {{peer}} that it’s still there, so that no election starts.',
      ko: '{{machine}}의 etcd 리더가 {{peer}}에 살아 있다고 알려서, 선거가 시작되지 않게 해요.',
    },
    raftAppend: {
      en: 'The etcd leader on {{machine}} brings {{peer}}’s log up to date. A write is committed once a quorum has it.',
      ko: '{{machine}}의 etcd 리더가 {{peer}}의 로그를 최신으로 맞춰요. 쓰기는 쿼럼이 저장해야 커밋돼요.',
    },
    raftPreVote: {
      en: 'etcd on {{machine}} hears no leader, and asks whether {{peer}} would vote for it.',
      ko: '{{machine}}의 etcd가 리더의 연락을 받지 못해서, 자신에게 투표할지 {{peer}}에 미리 물어요.',
    },
    raftVote: {
      en: 'etcd on {{machine}} asks {{peer}} for its vote. It needs a majority to become the leader.',
      ko: '{{machine}}의 etcd가 {{peer}}에 투표를 요청해요. 과반수를 얻어야 리더가 돼요.',
    },
    raftProposal: {
      en: 'etcd on {{machine}} passes a write to {{peer}}, because only the leader adds to the log.',
      ko: '로그에는 리더만 추가할 수 있어서, {{machine}}의 etcd가 쓰기를 {{peer}}에 넘겨요.',
    },
    raftRead: {
      en: 'etcd on {{machine}} asks the leader what is committed, so that it doesn’t answer with old data.',
      ko: '{{machine}}의 etcd가 오래된 데이터로 답하지 않으려고, 어디까지 커밋됐는지 리더에게 물어요.',
    },
    store: {
      en: '{{from, part, The}} on {{machine}} writes {{name}} to etcd.',
      ko: '{{machine}}의 {{from, part, 이}} {{name, 을}} etcd에 저장해요.',
    },
    read: {
      en: '{{from, part, The}} on {{machine}} reads {{name}}.',
      ko: '{{machine}}의 {{from, part, 이}} {{name, 을}} 조회해요.',
    },
    create: {
      en: '{{from, part, The}} on {{machine}} asks the API server to create {{name}}.',
      ko: '{{machine}}의 {{from, part, 이}} API 서버에 {{name}} 생성을 요청해요.',
    },
    update: {
      en: '{{from, part, The}} on {{machine}} asks the API server to change {{name}}.',
      ko: '{{machine}}의 {{from, part, 이}} API 서버에 {{name}} 수정을 요청해요.',
    },
    delete: {
      en: '{{from, part, The}} on {{machine}} asks the API server to delete {{name}}.',
      ko: '{{machine}}의 {{from, part, 이}} API 서버에 {{name}} 삭제를 요청해요.',
    },
    status: {
      en: '{{from, part, The}} on {{machine}} reports the status of {{name}}, so that others can act on it.',
      ko: '다른 컴포넌트가 알 수 있게 {{machine}}의 {{from, part, 이}} {{name}}의 상태를 보고해요.',
    },
    bind: {
      en: '{{from, part, The}} on {{machine}} assigns {{name}} to a node, whose kubelet then starts it.',
      ko: '{{machine}}의 {{from, part, 이}} {{name, 을}} 노드에 배정해요. 그러면 그 노드의 kubelet이 시작해요.',
    },
    evict: {
      en: '{{from, part, The}} on {{machine}} asks to evict {{name}}. A PodDisruptionBudget can prevent that.',
      ko: '{{machine}}의 {{from, part, 이}} {{name}} 축출을 요청해요. PDB가 이를 막을 수 있어요.',
    },
    event: {
      en: '{{from, part, The}} on {{machine}} records an Event, which kubectl describe shows.',
      ko: '{{machine}}의 {{from, part, 이}} 이벤트를 기록해요. kubectl describe로 볼 수 있어요.',
    },
    token: {
      en: '{{from, part, The}} on {{machine}} requests a token that authenticates {{name}}.',
      ko: '{{machine}}의 {{from, part, 이}} {{name}} 인증에 쓸 토큰을 요청해요.',
    },
    review: {
      en: '{{from, part, The}} on {{machine}} asks the API server who a client is, or what it may do.',
      ko: '{{machine}}의 {{from, part, 이}} 클라이언트의 신원이나 권한을 API 서버에 물어요.',
    },
    watch: {
      en: '{{from, part, The}} on {{machine}} asks to be notified of each change, so that it needn’t poll.',
      ko: '{{machine}}의 {{from, part, 이}} 변경이 생길 때마다 알려 달라고 요청해요.',
    },
    change: {
      en: '{{from, part, The}} on {{machine}} tells a watcher that {{name}} has changed.',
      ko: '{{machine}}의 {{from, part, 이}} watch 중인 클라이언트에 {{name}} 변경을 알려요.',
    },
    nodeHeartbeat: {
      en: 'The kubelet on {{machine}} renews its node’s Lease, to show that the node is alive.',
      ko: '{{machine}}의 kubelet이 노드의 리스를 갱신해서, 노드가 살아 있다고 알려요.',
    },
    renewLease: {
      en: '{{from, part, The}} on {{machine}} updates its Lease. Only the holder is active.',
      ko: '{{machine}}의 {{from, part, 이}} 리스를 갱신해요. 리스를 가진 인스턴스만 동작해요.',
    },
    healthCheck: {
      en: '{{from, part, The}} checks that the server on {{peer}} is healthy.',
      ko: '{{from, part, 이}} {{peer}}의 서버가 정상인지 확인해요.',
    },
    sandbox: {
      en: '{{from, part, The}} on {{machine}} asks {{runtime}} for a sandbox, which holds a pod’s network.',
      ko: '{{machine}}의 {{from, part, 이}} 파드의 네트워크를 담을 샌드박스를 {{runtime}}에 요청해요.',
    },
    pull: {
      en: '{{from, part, The}} on {{machine}} requests the image {{name}}, to run a container from it.',
      ko: '{{machine}}의 {{from, part, 이}} 컨테이너를 실행하려고 {{name}} 이미지를 요청해요.',
    },
    createContainer: {
      en: '{{from, part, The}} on {{machine}} asks {{runtime}} to create a container in a pod’s sandbox.',
      ko: '{{machine}}의 {{from, part, 이}} 파드의 샌드박스에 컨테이너를 만들라고 {{runtime}}에 요청해요.',
    },
    startContainer: {
      en: '{{from, part, The}} on {{machine}} asks {{runtime}} to start a container’s process.',
      ko: '{{machine}}의 {{from, part, 이}} 컨테이너의 프로세스를 시작하라고 {{runtime}}에 요청해요.',
    },
    stop: {
      en: '{{from, part, The}} on {{machine}} asks {{runtime}} to stop or remove what is no longer needed.',
      ko: '{{machine}}의 {{from, part, 이}} 더는 필요 없는 것을 중지하거나 지우라고 {{runtime}}에 요청해요.',
    },
    exec: {
      en: '{{from, part, The}} on {{machine}} asks for a command to be run inside a container.',
      ko: '{{machine}}의 {{from, part, 이}} 컨테이너 안에서 명령을 실행해 달라고 요청해요.',
    },
    inspect: {
      en: '{{from, part, The}} on {{machine}} checks on {{runtime}}, its containers or its images.',
      ko: '{{machine}}의 {{from, part, 이}} {{runtime, 과}} 컨테이너, 이미지의 상태를 확인해요.',
    },
  });

/** What happens if a periodic message stops. */
export const messageStakes: Partial<Record<MessageKind, () => Sentence>> = defineTexts(
  'message.stake',
  {
    raftHeartbeat: {
      en: 'If the heartbeats stop, the follower starts an election.',
      ko: '하트비트가 끊기면 팔로워가 선거를 시작해요.',
    },
    nodeHeartbeat: {
      en: 'If the heartbeats stop, the node becomes NotReady.',
      ko: '하트비트가 끊기면 노드가 NotReady가 돼요.',
    },
    renewLease: {
      en: 'If the updates stop, the Lease expires, and a standby can take over.',
      ko: '갱신이 끊기면 리스가 만료되고, 대기 중인 인스턴스가 이어받을 수 있어요.',
    },
  },
);
