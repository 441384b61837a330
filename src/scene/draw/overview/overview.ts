// Chooses the overview for whatever the user has selected.
import { subjectOf } from '../../model/closeups/subject-of.ts';
import type { MachineRecord, ProcessRecord } from '../../record/records.ts';
import { containerOfProcess, endsOfWire, isInCharge, jobOf } from '../../record/well-known.ts';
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
import { processOverview, purposeOf } from './process.ts';
import { proxyOverview } from './proxy.ts';

const empty: Overview = { facts: [] };

function ofProgram(sources: Sources, process: ProcessRecord): Overview {
  const host = sources.shown.records('machine').find(({ name }) => name === process.machine);

  switch (process.program) {
    case 'load-balancer':
    case 'cloud-load-balancer':
      return host ? balancerOverview(sources, host) : empty;
    case 'registry':
      return host ? registryOverview(sources, host) : empty;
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
      return isInCharge(process) ? schedulerOverview(sources) : empty;
    case 'kube-controller-manager':
      return isInCharge(process) ? controllersOverview(sources) : empty;
    default:
      return empty;
  }
}

/** `id` is `process:<machine>/<name>`. A process always has a picture, even without a record. */
function ofProcess(sources: Sources, id: string): Overview {
  const [, machine = '', name = ''] = /^process:([^/]*)\/(.*)/.exec(id) ?? [];
  const record = sources.shown.records('process').find((each) => each.id === id);
  const own = record === undefined ? empty : ofProgram(sources, record);

  // The API server's close-up is about a request, so it has a tab of its own.
  const closeUp = record && subjectOf(record)?.name;
  const hasPicture = own.diagram !== undefined || (closeUp !== undefined && closeUp !== 'request');
  return {
    sentence: purposeOf(record?.program ?? containerOfProcess(name)),
    ...own,
    ...(!hasPicture && processOverview(sources, machine, name)),
  };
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
  if (table === 'process') return ofProcess(sources, of);
  if (table !== 'machine' && table !== 'pod' && table !== 'object') return undefined;

  const record = sources.shown.records(table).find(({ id }) => id === of);
  switch (record?.table) {
    case 'machine':
      return ofMachine(sources, record);
    case 'pod':
      return podOverview(sources, record);
    case 'object':
      return objectOverview(sources, record);
    default:
      return undefined;
  }
}
