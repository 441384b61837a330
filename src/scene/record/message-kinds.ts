// What each kind of message is for. A dot, a connection and the sequence diagram all take their
// words from here. `name` is what the message is about, such as `Deployment web`.
import { defineTexts, type Sentence } from '#text/text.ts';

/** The few words on a message's arrow. */
export const messageLabels = defineTexts('message.label', {
  raftHeartbeat: 'heartbeat',
  raftAppend: 'append to the log',
  raftPreVote: 'ask for a pre-vote',
  raftVote: 'ask for a vote',
  raftProposal: 'forward a write',
  raftRead: 'confirm a read',
  store: 'store {{name}}',
  read: 'read {{name}}',
  create: 'create {{name}}',
  update: 'update {{name}}',
  delete: 'delete {{name}}',
  status: 'report status: {{name}}',
  bind: 'bind {{name}}',
  evict: 'evict {{name}}',
  event: 'record an Event',
  token: 'request a token',
  review: 'check access',
  watch: 'open a watch',
  change: 'watch event: {{name}}',
  notify: 'watch event',
  nodeHeartbeat: 'node heartbeat',
  renewLease: 'update the Lease',
  healthCheck: 'health check',
  sandbox: 'create a sandbox',
  pull: 'pull {{name}}',
  createContainer: 'create a container',
  startContainer: 'start a container',
  stop: 'stop and clean up',
  exec: 'run a command',
  inspect: 'ask for status',
});

/** `notify` is a `change` whose object a story doesn't know. */
export type MessageKind = Exclude<keyof typeof messageLabels, 'notify'>;

/** `from` is the sender's program, `machine` its machine, and `peer` the receiver's machine. */
export type MessageParams = Readonly<Record<'from' | 'machine' | 'peer' | 'name', string>>;

/** Who tells whom what, and why. */
export const messagePurposes: Record<MessageKind, (params: MessageParams) => Sentence> =
  defineTexts('message.purpose', {
    raftHeartbeat:
      'The etcd leader on {{machine}} tells {{peer}} that it’s still there, so that no election starts.',
    raftAppend:
      'The etcd leader on {{machine}} brings {{peer}}’s log up to date. A write is committed once a quorum has it.',
    raftPreVote:
      'etcd on {{machine}} hears no leader, and asks whether {{peer}} would vote for it.',
    raftVote:
      'etcd on {{machine}} asks {{peer}} for its vote. It needs a majority to become the leader.',
    raftProposal:
      'etcd on {{machine}} passes a write to {{peer}}, because only the leader adds to the log.',
    raftRead:
      'etcd on {{machine}} asks the leader what is committed, so that it doesn’t answer with old data.',
    store: '{{from, part, The}} on {{machine}} asks etcd to store a change to {{name}}.',
    read: '{{from, part, The}} on {{machine}} reads {{name}}.',
    create: '{{from, part, The}} on {{machine}} asks the API server to create {{name}}.',
    update: '{{from, part, The}} on {{machine}} asks the API server to change {{name}}.',
    delete: '{{from, part, The}} on {{machine}} asks the API server to delete {{name}}.',
    status:
      '{{from, part, The}} on {{machine}} reports the status of {{name}}, so that others can act on it.',
    bind: '{{from, part, The}} on {{machine}} assigns {{name}} to a node, for its kubelet to start.',
    evict:
      '{{from, part, The}} on {{machine}} asks to evict {{name}}. A PodDisruptionBudget can prevent that.',
    event: '{{from, part, The}} on {{machine}} records an Event, which kubectl describe shows.',
    token: '{{from, part, The}} on {{machine}} requests a token that authenticates {{name}}.',
    review:
      '{{from, part, The}} on {{machine}} asks the API server who a client is, or what it may do.',
    watch: '{{from, part, The}} on {{machine}} asks to be notified of each change.',
    change: '{{from, part, The}} on {{machine}} tells a watcher that {{name}} has changed.',
    nodeHeartbeat:
      '{{from, part, The}} on {{machine}} renews a node’s Lease, to show that the node is alive.',
    renewLease: '{{from, part, The}} on {{machine}} updates its Lease. Only the holder is active.',
    healthCheck: '{{from, part, The}} checks that the server on {{peer}} is healthy.',
    sandbox:
      '{{from, part, The}} on {{machine}} asks {{runtime}} for a sandbox, which holds a pod’s network.',
    pull: '{{from, part, The}} on {{machine}} requests the image {{name}}.',
    createContainer:
      '{{from, part, The}} on {{machine}} asks {{runtime}} to create a container in a pod’s sandbox.',
    startContainer:
      '{{from, part, The}} on {{machine}} asks {{runtime}} to start a container’s process.',
    stop: '{{from, part, The}} on {{machine}} asks {{runtime}} to stop or remove a container, sandbox or image.',
    exec: '{{from, part, The}} on {{machine}} asks for a command to be run inside a container.',
    inspect:
      '{{from, part, The}} on {{machine}} checks on {{runtime}}, its containers or its images.',
  });

/** What happens if a periodic message stops. */
export const messageStakes: Partial<Record<MessageKind, () => Sentence>> = defineTexts(
  'message.stake',
  {
    raftHeartbeat: 'If the heartbeats stop, the follower starts an election.',
    nodeHeartbeat: 'If the heartbeats stop, the node becomes NotReady.',
    renewLease: 'If the updates stop, the Lease expires, and a standby can take over.',
  },
);
