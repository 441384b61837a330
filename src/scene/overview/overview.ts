// Chooses the overview for whatever the user has selected.
import type { MachineRecord, ProcessRecord } from '../history/records.ts';
import { endsOfWire, jobOf } from '../history/well-known.ts';
import { apiServerOverview, kubectlOverview } from './api-server.ts';
import { registryOverview, runtimeOverview } from './images.ts';
import { kubeletOverview } from './kubelet.ts';
import { controllersOverview, schedulerOverview } from './leaders.ts';
import { machineOverview, nodeOverview } from './machine.ts';
import { callOverview, connectionOverview, messageOverview } from './messages.ts';
import type { Overview, SelectedCall, Sources } from './model.ts';
import { balancerOverview, dnsOverview, podNetworkOverview } from './network.ts';
import { objectOverview } from './object.ts';
import { podOverview } from './pod.ts';
import { proxyOverview } from './proxy.ts';

const empty: Overview = { facts: [] };

function ofProcess(sources: Sources, process: ProcessRecord): Overview {
  switch (process.program) {
    case 'kubelet':
      return kubeletOverview(sources, process);
    case 'containerd':
      return runtimeOverview(sources, process);
    case 'kube-proxy':
      return proxyOverview(sources, process);
    case 'calico-node':
      return podNetworkOverview(sources, process);
    case 'coredns':
      return dnsOverview(sources, process);
    case 'kube-apiserver':
      return apiServerOverview(sources, process);
    case 'kube-scheduler':
      return process.lease === '' ? empty : schedulerOverview(sources);
    case 'kube-controller-manager':
      return process.lease === '' ? empty : controllersOverview(sources);
    default:
      return empty;
  }
}

function ofMachine(sources: Sources, machine: MachineRecord): Overview {
  const node = sources.shown.records('node').find(({ name }) => name === machine.name);
  if (node !== undefined) return nodeOverview(sources, machine, node);

  switch (jobOf(machine)) {
    case 'client':
      return kubectlOverview(sources, machine);
    case 'load-balancer':
    case 'cloud-balancer':
      return balancerOverview(sources, machine);
    case 'registry':
      return registryOverview(sources, machine);
    case 'traffic':
      return empty;
    default:
      return machineOverview(sources, machine);
  }
}

/** `of` is a record's id, `message:<event>`, or a call. Undefined if it doesn't exist at the shown moment. */
export function overviewOf(sources: Sources, of: string | SelectedCall): Overview | undefined {
  if (typeof of !== 'string') return callOverview(sources, of);

  const ends = endsOfWire(of);
  if (ends !== undefined) return connectionOverview(sources, ends);

  const [table, rest] = of.split(':');
  if (table === 'message') return messageOverview(sources, Number(rest));
  if (table !== 'machine' && table !== 'process' && table !== 'pod' && table !== 'object')
    return undefined;

  const record = sources.shown.records(table).find(({ id }) => id === of);
  switch (record?.table) {
    case 'machine':
      return ofMachine(sources, record);
    case 'process':
      return ofProcess(sources, record);
    case 'pod':
      return podOverview(sources, record);
    case 'object':
      return objectOverview(sources, record);
    default:
      return undefined;
  }
}
