// The map's own words.
import { defineText, defineTexts } from '#text/text.ts';

export const headings = defineTexts('map.row', {
  etcd: 'etcd',
  api: 'API',
  loops: 'Control loops',
  loopsShort: 'Loops',
  system: 'System',
  unowned: 'No owner',
  unknown: 'Not in the API',
  controlPlane: 'Control plane',
  masters: 'Masters',
  namespace: 'namespace',
  demo: 'a demo:',
  revision: 'Revision {{number}}, {{ready}}/{{wanted}}',
  newImage: 'new: {{image}}',
  oldImage: 'old: {{image}}',
  waiting: 'Pending',
  noNode: 'No node yet',
  show: 'Layer',
  openRow: '{{name}}: open its pods and actions',
  status: 'Status',
  hiddenRows: { one: '1 row', other: '{{count}} rows' },
  notReady: '{{count}} not ready',
  addWorker: 'Add a worker',
  visitors: 'Visitors',
  visitorsOf: '{{name}} visitors',
});

export const notes = defineTexts('map.note', {
  member: '1 member',
  quorum: '{{up}} of {{all}}, quorum {{quorum}}',
  noQuorum: '{{up}} of {{all}}, no quorum',
  noLeader: '{{up}} of {{all}}, no leader',
  serving: '{{up}} of {{all}} serving',
  noEtcd: 'no etcd quorum',
  active: 'active',
  activeOn: 'active on {{machines}}',
  cannotWrite: "can't write",
  oneActive: '1 of 2 active',
  noneActive: 'none active',
  oneLoopActive: '1 of 2 loops active',
  noLoopActive: 'no loop active',
  allSucceed: 'all succeed',
  allGet: 'all get HTTP {{code}}',
  someGet: '{{percent}}% get HTTP {{code}}',
  someFail: '{{percent}}% fail now',
  failed: '{{count}} failed',
  allFail: 'all fail',
  systemPods: { one: '1 system pod', other: '{{count}} system pods' },
  withDns: 'CoreDNS + {{count}}',
  podsOn: 'Pods on {{name}}',
  workers: '{{count}} more',
  manages: 'manages the workers',
  services: '{{count}} Services',
  noEndpoints: 'no ready endpoints',
  endpoints: 'ready endpoints: {{count}}',
  old: 'old revision',
  balancer: 'API load balancer',
  shortBalancer: 'load balancer',
  log: 'Log entry {{index}}, committed up to {{commit}}',
});

export const arrowTexts = defineTexts('map.arrow', {
  request: 'request',
  watch: 'watch event',
});

/** What a pod that isn't Ready says, by its look. */
export const podWords = defineTexts('map.pod', {
  assigned: 'assigned',
  creating: 'starting',
  running: 'not ready',
  exited: 'exited',
  terminating: 'deleting',
  done: 'done',
  down: 'down',
});

export const podRequests = defineTexts('map.requests', {
  answered: '{{count}} answered',
  // It has no count: a pod's covers earlier outages, and Activity's also the requests that reached no pod.
  failed: 'requests fail',
  both: 'All requests to this pod so far: {{answered}} answered, {{failed}} failed',
});

export const roles = defineTexts('map.raft', {
  leader: 'leader',
  follower: 'follower',
  'pre-candidate': 'candidate',
  candidate: 'candidate',
  learner: 'learner',
});

/** These timers only allow something, which then happens at a component's next check. */
export const overdue = defineTexts('map.overdue', {
  lease: 'takeover soon',
  'node-heartbeat': 'NotReady soon',
});

/** What happens when a countdown ends. */
export const countdowns = defineTexts('map.countdown', {
  boot: 'boots in {{time}}',
  election: 'election in {{time}}',
  lease: 'takeover in ~{{time}}',
  'node-heartbeat': 'NotReady in ~{{time}}',
  toleration: 'evict in {{time}}',
  'restart-backoff': 'restart in {{time}}',
  'pull-backoff': 'retry in {{time}}',
  termination: 'SIGKILL in {{time}}',
});

/** The one countdown whose words can be too long for a phone's machines. */
export const shortNotReady = defineText('map.shortNotReady', 'NotReady ~{{time}}');

/** Why a call stopped. */
export const failures = defineTexts('map.failure', {
  'no-endpoints': 'The Service rule had no endpoint',
  'no-local-endpoints': 'The Service rule had no endpoint on this node',
  'source-range': "The client's address isn't allowed",
  'no-route': 'No route to that address',
  unknown: 'The connection failed',
  dropped: 'Dropped by policy {{policies}}',
  'unused-address': 'No route to that pod’s address',
  'closed-port': 'The connection was refused',
  unreachable: 'No response from {{machine}}',
  'no-response': 'The server sent no response',
  http: 'HTTP {{status}}',
});
