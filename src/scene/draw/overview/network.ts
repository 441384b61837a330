// The overviews of a load balancer, CoreDNS and the network plugin.
import { isTerminalPhase } from '#api/core/pod-state.ts';
import { defineTexts } from '#text/text.ts';
import { first } from '#lib/order.ts';
import type { ServiceName } from '#programs/addons/coredns/events.ts';
import { shortAddress, shortMachine } from '../../record/names.ts';
import type { MachineRecord, ProcessRecord } from '../../record/records.ts';
import { cloudBalancer } from '../../record/well-known.ts';
import type { Fan, Overview, Sources, Spoke } from './model.ts';
import { fanTable, limitSpokes, note } from './blocks.ts';
import { podBox } from './boxes.ts';
import { noteOnApp, podsOn } from './examples.ts';
import { isPast } from './sources.ts';
import { common } from './texts.ts';
import { sumOf } from '../../record/request-counts.ts';

const texts = defineTexts('overview.network', {
  healthy: 'Healthy backends',
  connections: 'Connections',
  front: 'Connections to',
  backends: 'go to',
  passes: 'health check passes',
  fails: 'health check fails',
  down: 'nothing: the balancer isn’t running',
  noBackends: 'There are no backends to check.',
  app: 'This load balancer is for API requests, such as changes to {{name}}, and not for visitor traffic.',
  dns: 'CoreDNS resolves Service names to IP addresses.',
  name: 'The name',
  answer: 'resolves to',
  headless: 'its endpoints’ addresses',
  packets: 'Packets for',
  localPods: 'Pod addresses here',
});

const maxRows = 6;

interface Backend {
  readonly address: string;
  readonly healthy: boolean;
  readonly connections?: number;
  /** The public address, if the machine hosts several load balancers. */
  readonly front?: string;
}

export function balancerOverview(sources: Sources, { name, address }: MachineRecord): Overview {
  const program = name === cloudBalancer ? 'cloud-load-balancer' : 'load-balancer';
  const backends = sources.view<readonly Backend[]>(name, program, 'backends');
  if (backends === undefined) {
    const to = [{ label: texts.down(), look: 'bad', tone: 'none' } as const];
    const fans = [{ from: { label: address }, to }];
    return {
      isPresent: isPast(sources),
      facts: [],
      diagram: { name: 'balancer', blocks: fanTable(texts.front(), texts.backends(), fans) },
    };
  }

  const machines = sources.present.records('machine');
  const spokeOf = (backend: Backend): Spoke => {
    const machine = machines.find((each) => backend.address.startsWith(`${each.address}:`));
    const box = { label: machine ? shortMachine(machine.name) : backend.address, id: machine?.id };
    return backend.healthy
      ? { ...box, note: texts.passes(), line: backend.connections?.toString() }
      : { ...box, note: texts.fails(), look: 'bad', tone: 'none' };
  };

  const fans = [...Map.groupBy(backends, ({ front }) => front ?? address)].map(
    ([front, group]): Fan => {
      const listed =
        group.length > maxRows ? group.toSorted(first((each) => !each.healthy)) : group;

      return {
        from: { label: shortAddress(front), look: 'accent' },
        to: limitSpokes(listed.map(spokeOf), maxRows),
      };
    },
  );

  const count = backends.filter(({ healthy }) => healthy).length;
  const connections = sumOf(backends, (each) => each.connections ?? 0);
  return {
    isPresent: isPast(sources),
    facts: [
      {
        label: texts.healthy(),
        value: common.share({ count, all: backends.length }),
        isBad: count < backends.length,
      },
      ...(connections > 0 ? [{ label: texts.connections(), value: String(connections) }] : []),
    ],
    diagram: {
      name: 'balancer',
      blocks: [
        fans.length === 0
          ? note(texts.noBackends())
          : { shape: 'fans', headings: [texts.front(), texts.backends()], fans },
        ...(program === 'load-balancer' && count > 0 ? noteOnApp(sources.present, texts.app) : []),
      ],
    },
  };
}

export function dnsOverview(sources: Sources, { machine, name: process }: ProcessRecord): Overview {
  const names = sources.view<readonly ServiceName[]>(machine, process, 'names');
  if (names === undefined) return { facts: [] };

  const fans = names
    .toSorted(sources.present.ranking.compare)
    .slice(0, maxRows)
    .map(({ namespace, name, target }): Fan => ({
      from: { label: `${name}.${namespace}`, id: `object:/services/${namespace}/${name}` },
      to: [{ label: target === 'None' ? texts.headless() : target, look: 'filled' }],
    }));

  return {
    sentence: texts.dns(),
    isPresent: isPast(sources),
    facts: [],
    diagram: { name: 'dns', blocks: fanTable(texts.name(), texts.answer(), fans, names.length) },
  };
}

export function podNetworkOverview({ shown }: Sources, { machine }: ProcessRecord): Overview {
  if (shown.isOff(machine)) return { facts: [] };

  const host = shown.records('machine').find(({ name }) => name === machine);
  const pods = podsOn(shown, machine).filter(
    (pod) => pod.ip !== '' && pod.ip !== host?.address && !isTerminalPhase(pod.phase),
  );
  if (pods.length === 0) return { facts: [] };

  const fans = pods
    .slice(0, maxRows)
    .map((pod) => ({ from: { label: pod.ip }, to: [podBox(pod)] }));

  return {
    facts: [{ label: texts.localPods(), value: String(pods.length) }],
    diagram: {
      name: 'pod-network',
      blocks: fanTable(texts.packets(), texts.backends(), fans, pods.length),
    },
  };
}
