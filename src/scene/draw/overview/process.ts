// The overview of a process that has no picture of its own, or that isn't running.
import { defineTexts, type Sentence } from '#text/text.ts';
import { first } from '#lib/order.ts';
import { shortMachine } from '../../record/names.ts';
import type { ProcessRecord } from '../../record/records.ts';
import { containerOfProcess } from '../../record/well-known.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import type { Box, Overview, Sources, Spoke, Words } from './model.ts';
import { chips, fanTable, limitSpokes } from './blocks.ts';
import { stoppedLook } from './boxes.ts';
import { common } from './texts.ts';

const texts = defineTexts('overview.process', {
  process: 'This process',
  peers: 'Open connections',
  others: 'On other machines',
  leader: 'leader',
  standby: 'standby',
  frozen: 'frozen',
});

/** For the programs that the map doesn't draw. The page describes the others itself. */
const purposes: Readonly<Record<string, () => Sentence>> = defineTexts('overview.program', {
  'cloud-controller-manager':
    'It keeps Nodes in sync with the cloud’s instances, and creates load balancers for Services.',
  'cluster-autoscaler': 'It adds nodes for pods that don’t fit, and removes unneeded ones.',
  'cloud-network': 'It sets up this machine’s routes to the pods.',
  'cloud-load-balancer': 'It forwards external traffic for LoadBalancer Services to healthy nodes.',
  'cloud-api': 'It creates and deletes the cloud’s instances, disks and load balancers.',
  'addon-manager': 'It installs the cloud’s add-ons in the cluster.',
  'csi-controller': 'It creates the cloud’s disks for volume claims, and attaches them to nodes.',
  glbc: 'It creates the cloud’s HTTP load balancers for Ingresses.',
  'metrics-server':
    'It collects CPU and memory usage from the kubelets, for kubectl top and autoscalers.',
  pause: 'It holds the network namespace that a pod’s containers share.',
  sshd: 'It lets you log in to this machine with ssh.',
});

const maxPeers = 4;
const maxOthers = 6;

export const purposeOf = (program: string): Sentence | undefined =>
  Object.hasOwn(purposes, program) ? purposes[program]?.() : undefined;

function stateOf(snapshot: Snapshot, machine: string, record: ProcessRecord | undefined): Words {
  if (snapshot.isOff(machine)) return common.off();
  if (record?.state === 'frozen') return texts.frozen();
  if (record?.state !== 'running') return common.stopped();
  if (!record.ready) return common.unready();
  if (record.standby) return texts.standby();

  return record.lease === '' ? common.running() : texts.leader();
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
    look: own?.state === 'running' ? 'accent' : stoppedLook(shown, own),
  };
  const to: readonly Spoke[] =
    peers.length > 0
      ? limitSpokes(peers, maxPeers)
      : [{ label: common.none(), look: 'pending', tone: 'none' }];
  const blocks = fanTable(texts.process(), texts.peers(), [{ from, to }]);

  const others = instances
    .filter((each) => each !== own)
    .sort(first(({ lease }) => lease !== ''))
    .map((each): Box => ({
      id: each.id,
      label: shortMachine(each.machine),
      note: stateOf(shown, each.machine, each),
      look: each.state === 'running' ? 'filled' : stoppedLook(shown, each),
    }));
  if (others.length > 0) blocks.push(chips(texts.others(), others, maxOthers));

  return { facts: [], diagram: { name: 'process', blocks } };
}
