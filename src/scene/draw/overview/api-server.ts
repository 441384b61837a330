// The overviews of the API server, and of kubectl as its client.
import { defineTexts } from '#text/text.ts';
import type { OpenWatch } from '#programs/control-plane/kube-apiserver/events.ts';
import { displayNameOf } from '../../record/describe-event.ts';
import { shortAddress, shortMachine, spokenName } from '../../record/names.ts';
import type { MachineRecord, ProcessRecord } from '../../record/records.ts';
import { messageLabels } from '../../record/message-kinds.ts';
import type { FollowedRequest } from '../../record/request-log.ts';
import { ofType, type Snapshot } from '../../model/snapshot.ts';
import type { Block, Overview, Sources, Spoke, Words } from './model.ts';
import { limitSpokes, note } from './blocks.ts';
import { noteOnApp } from './examples.ts';
import { isPast, recentEvents } from './sources.ts';
import { ago, common } from './texts.ts';

const texts = defineTexts('overview.api', {
  requests: 'Requests',
  rate: '{{count}} per second',
  watches: 'Open watches',
  watchesOne: 'watches {{resource}}',
  watchesMany: 'watches {{resource}} +{{count}}',
  app: 'Components learn about changes to {{name}} through watches. Visitor traffic bypasses the API server.',
  context: 'Context',
  namespace: 'Namespace',
  last: 'Last request',
  source: 'By default, kubectl reads the server address and credentials from ~/.kube/config.',
  noConfig: 'kubectl finds no usable context in ~/.kube/config.',
});

/** The clients that matter most, in order, each with the resource that shows its job best. */
const mainResources = new Map([
  ['kube-controller-manager', 'deployments'],
  ['kube-scheduler', 'pods'],
  ['kubelet', 'pods'],
  ['kube-proxy', 'services'],
  ['CoreDNS', 'services'],
]);

const maxClients = 6;

/** Add-ons are installed with kubectl too, but not by the user. */
export function lastRequest(sources: Sources, snapshot: Snapshot): FollowedRequest | undefined {
  const followed = snapshot.request(undefined);
  return followed !== undefined && sources.isUsers(followed.request.id) ? followed : undefined;
}

export function requestLabel({
  request: { verb, kind, name, resource, subresource },
}: FollowedRequest): Words {
  const object = { name: spokenName(kind, name) || resource };
  if (subresource !== '') return `${subresource} ${object.name}`;
  if (verb === 'create') return messageLabels.create(object);
  if (verb.startsWith('delete')) return messageLabels.delete(object);
  return (verb === 'update' || verb === 'patch' ? messageLabels.update : messageLabels.read)(
    object,
  );
}

function watchersOf(watches: readonly OpenWatch[]): readonly Spoke[] {
  const order = [...mainResources.keys()].reverse();
  const byProgram = Map.groupBy(
    watches,
    ({ userAgent, user }) => userAgent.split('/')[0] || displayNameOf(user),
  );

  return [...byProgram]
    .sort(([a], [b]) => order.indexOf(b) - order.indexOf(a))
    .map(([program, own]) => {
      const resources = [...new Set(own.map(({ resource }) => resource))];
      const resource =
        resources.find((each) => each === mainResources.get(program)) ?? resources[0] ?? '';
      const count = resources.length - 1;
      const nodes = [
        ...new Set(own.flatMap(({ user }) => /^system:node:(.+)/.exec(user)?.[1] ?? [])),
      ];
      const names = nodes.map(shortMachine).sort().join(', ');
      return {
        label: common.program({ program }),
        note: names.length > 10 ? `×${nodes.length}` : names,
        line: (count > 0 ? texts.watchesMany : texts.watchesOne)({ resource, count }),
      };
    });
}

/** The etcd behind an API server. A member is ready while it has a leader. */
function storeOf(snapshot: Snapshot, machine: string, name: string): Spoke {
  const ids = snapshot
    .records('wire')
    .filter(
      ({ from, to }) => from.machine === machine && from.process === name && to.process === 'etcd',
    )
    .map(({ to }) => `process:${to.machine}/etcd`);
  if (ids.length === 0) return { label: 'etcd', look: 'bad', tone: 'none' };

  const working = snapshot
    .records('process')
    .find(({ id, ready, state }) => ids.includes(id) && ready && state === 'running');

  return working
    ? { label: 'etcd', id: working.id }
    : { label: 'etcd', id: ids[0], look: 'bad', tone: 'bad' };
}

export function apiServerOverview(
  sources: Sources,
  { machine, name, id }: ProcessRecord,
): Overview {
  const { shown, present } = sources;
  const arrival = lastRequest(sources, shown)?.request.id;
  const example = arrival === undefined ? undefined : ({ name: 'request', arrival } as const);
  const watches = sources.view<readonly OpenWatch[]>(machine, name, 'watches');
  if (watches === undefined) return { facts: [], example };

  const clients = [...watchersOf(watches)];
  const last = lastRequest(sources, present);
  if (last?.request.server === machine)
    clients.unshift({ label: last.request.client, line: requestLabel(last), tone: 'accent' });

  const isServing = present
    .records('process')
    .some((each) => each.id === id && each.ready && each.state === 'running');
  const server = {
    label: common.program({ program: name }),
    look: isServing ? 'accent' : 'bad',
  } as const;

  const { events, spanMs } = recentEvents(sources, 10_000);
  const received = ofType(events, 'apiserver.received').filter((each) => each.machine === machine);
  return {
    example,
    isPresent: isPast(sources),
    facts: [
      {
        label: texts.requests(),
        value: texts.rate({ count: Math.ceil((1000 * received.length) / spanMs) }),
      },
      { label: texts.watches(), value: String(watches.length) },
    ],
    diagram: {
      name: 'api-server',
      blocks: [
        {
          shape: 'hub',
          clients: limitSpokes(clients, maxClients),
          server,
          behind: storeOf(present, machine, name),
        },
        ...(isServing ? noteOnApp(present, texts.app) : []),
      ],
    },
  };
}

export function kubectlOverview(sources: Sources, { name }: MachineRecord): Overview {
  const { present } = sources;
  const identity = sources.kubeconfig(name);
  if (identity === undefined)
    return { facts: [], diagram: { name: 'kubectl', blocks: [note(texts.noConfig())] } };

  const { context, namespace, server, user, groups } = identity;
  const target = present
    .records('machine')
    .find(({ address }) => `${server}:`.includes(`//${address}:`));
  const program = target?.role === 'load-balancer' ? target.role : 'kube-apiserver';
  const last = lastRequest(sources, present);
  const exchange: Block = {
    shape: 'exchange',
    from: { label: 'kubectl' },
    to: {
      label: common.program({ program }),
      id: target?.id,
      look: target?.on === false ? 'bad' : undefined,
    },
    arrows: [{ label: last ? requestLabel(last) : 'HTTPS', tone: last && 'accent' }],
  };

  const lines = [`server: ${server}`, `user: ${user}`];
  if (groups.length > 0) lines.push(`groups: ${groups.join(', ')}`);

  return {
    isPresent: isPast(sources),
    example: last && { name: 'request', arrival: last.request.id },
    facts: [
      { label: texts.context(), value: shortAddress(context) },
      { label: texts.namespace(), value: namespace },
      { label: texts.last(), value: last ? ago(present.atMs - last.atMs) : common.none() },
    ],
    diagram: {
      name: 'kubectl',
      blocks: [exchange, { shape: 'code', lines }, note(texts.source())],
    },
  };
}
