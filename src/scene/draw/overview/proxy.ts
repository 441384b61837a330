// The overview of a kube-proxy: its own rules, and where they differ from the Services' endpoints.
import { defineTexts } from '#text/text.ts';
import type { Service } from '#api/generated/core-v1.ts';
import { first } from '#lib/order.ts';
import type { NatService } from '#kernel/host.ts';
import { parseAddress, serviceOfRule } from '#wire/address.ts';
import { isReadyEndpoint, rulesOf, endpointsIn } from '../../model/closeups/network/service.ts';
import type { ProcessRecord } from '../../record/records.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import { isBuiltIn } from '../../model/subject.ts';
import type { Fact, Fan, Overview, Sources, Spoke } from './model.ts';
import { fanTable, limitSpokes, note } from './blocks.ts';
import { podBox } from './boxes.ts';
import { isPast } from './sources.ts';
import { ago, common } from './texts.ts';

const texts = defineTexts('overview.proxy', {
  mode: 'Mode',
  updated: 'Last change',
  from: 'Traffic to',
  to: 'goes to',
  missing: 'has no rule yet',
  noRules: 'no rules',
  nowhere: 'no usable endpoints',
  outdated: '{{count, more Service|more Services}}, {{stale}} out of date',
  noService: '{{name}} has no Service, and kube-proxy makes rules only for Services.',
});

const maxRows = 5;

interface RulesView {
  readonly mode: string;
  readonly services: readonly NatService[];
}

/** The IP addresses that the cluster IP of each Service (`namespace/name`) leads to. */
function backendsIn({ services }: RulesView): ReadonlyMap<string, readonly string[]> {
  const ports = Map.groupBy(
    services.filter(({ kind }) => kind === undefined),
    ({ name }) => serviceOfRule(name),
  );

  return new Map(
    [...ports].map(([key, rules]) => {
      const hosts = rules.flatMap(({ backends }) =>
        backends.map((each) => parseAddress(each).host),
      );

      return [key, [...new Set(hosts)]];
    }),
  );
}

function compare(snapshot: Snapshot, key: string, node: string, backends: readonly string[] = []) {
  const [namespace = '', name = ''] = key.split('/');
  const spec = snapshot.get<Service>('Service', namespace, name)?.spec;
  const endpoints = endpointsIn(snapshot, namespace, name).filter(
    (each) => spec?.internalTrafficPolicy !== 'Local' || each.nodeName === node,
  );

  // Without a ready endpoint, kube-proxy falls back on those that still serve while they terminate.
  const ready = endpoints.filter(isReadyEndpoint);
  const usable = ready.length > 0 ? ready : endpoints.filter((each) => each.conditions?.serving);
  const addresses = usable.flatMap((each) => each.addresses.slice(0, 1));

  // With hints, a node uses only the nearby endpoints on purpose.
  const isPartial = backends.length > 0 && usable.some((each) => each.hints !== undefined);
  const missing = isPartial ? [] : addresses.filter((ip) => !backends.includes(ip));
  const gone = backends.filter((ip) => !addresses.includes(ip));
  return {
    namespace,
    name,
    spec,
    backends,
    missing,
    gone,
    isStale: spec === undefined || missing.length + gone.length > 0,
  };
}

function fanOf(snapshot: Snapshot, service: ReturnType<typeof compare>): Fan {
  const { namespace, name, spec, backends, missing, gone } = service;
  const pods = new Map(
    snapshot
      .records('pod')
      .filter((pod) => pod.namespace === namespace)
      .map((pod) => [pod.ip, pod]),
  );

  const boxAt = (ip: string): Spoke => {
    const pod = pods.get(ip);
    return pod === undefined ? { label: ip } : { ...podBox(pod), note: ip };
  };

  const isEven = backends.length > 1 && spec?.sessionAffinity !== 'ClientIP';
  const line = isEven ? `1/${backends.length}` : undefined;
  const spokes: Spoke[] = [
    ...gone.map((ip): Spoke => ({
      label: ip,
      note: common.noEndpoint(),
      look: 'bad',
      tone: 'bad',
      line,
    })),
    ...missing.map((ip): Spoke => ({
      ...boxAt(ip),
      note: texts.missing(),
      look: 'pending',
      tone: 'none',
    })),
    ...backends.filter((ip) => !gone.includes(ip)).map((ip) => ({ ...boxAt(ip), line })),
  ];

  return {
    from: {
      label: name,
      note: spec === undefined ? common.deleted() : `${spec.clusterIP}:${spec.ports?.[0]?.port}`,
      pod: spokes.find(({ pod }) => pod !== undefined)?.pod,
      id: spec && `object:/services/${namespace}/${name}`,
    },
    to:
      spokes.length === 0
        ? [{ label: texts.nowhere(), look: 'bad', tone: 'bad' }]
        : limitSpokes(spokes, maxRows),
  };
}

/** The rules are in the kernel's memory, so they go with the power. */
function withoutRules(snapshot: Snapshot, keys: readonly string[]): Overview {
  const fans = keys
    .map((key) => compare(snapshot, key, ''))
    .sort(snapshot.ranking.compare)
    .slice(0, maxRows - 1)
    .map((service): Fan => ({
      from: fanOf(snapshot, service).from,
      to: [{ label: texts.noRules(), note: common.off(), look: 'bad', tone: 'none' }],
    }));

  return {
    facts: [],
    diagram: { name: 'proxy', blocks: fanTable(texts.from(), texts.to(), fans, keys.length) },
  };
}

export function proxyOverview(sources: Sources, { machine, name }: ProcessRecord): Overview {
  const { shown } = sources;
  const stored = shown
    .list<Service>('Service', '')
    .filter(({ spec }) => spec?.clusterIP && spec.clusterIP !== 'None')
    .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
  if (shown.isOff(machine)) return withoutRules(shown, stored);

  // The scene's log has the past, but only of the latest changes and of Services that still exist.
  const view = sources.view<RulesView>(machine, name, 'rules');
  const own = view === undefined || isPast(sources) ? undefined : backendsIn(view);
  const keys = [...new Set([...stored, ...(own?.keys() ?? [])])];
  const services = keys
    .map((key) =>
      compare(shown, key, machine, own ? own.get(key) : rulesOf(shown, key).get(machine)),
    )
    .sort((a, b) => shown.ranking.compare(a, b) || b.backends.length - a.backends.length)
    .sort(first(({ isStale }) => isStale));

  const fans: Fan[] = [];
  let rows = 0;
  for (const service of services) {
    const fan = fanOf(shown, service);
    rows += fan.to.length;
    if (rows > maxRows) break;
    fans.push(fan);
  }

  const rest = services.slice(fans.length);
  const counts = { count: rest.length, stale: rest.filter(({ isStale }) => isStale).length };
  const notes =
    rest.length === 0 ? [] : [(counts.stale > 0 ? texts.outdated : common.more)(counts)];

  // Someone who has only applied a Deployment would look for it here in vain.
  const [app] = shown
    .records('object')
    .filter(({ kind }) => kind === 'Deployment')
    .sort(shown.ranking.compare);
  const all = shown.records('object').filter(({ kind }) => kind === 'Service');
  const hasNeighbor = all.some((each) => each.namespace === app?.namespace && !isBuiltIn(each));
  if (
    app !== undefined &&
    !hasNeighbor &&
    all.every((each) => shown.ranking.compare(app, each) < 0)
  )
    notes.push(texts.noService({ name: app.name }));

  const changesMs = keys.flatMap(
    (key) => shown.events(`rules/${key}`).findLast((each) => each.machine === machine)?.atMs ?? [],
  );
  const facts: Fact[] = view === undefined ? [] : [{ label: texts.mode(), value: view.mode }];
  if (changesMs.length > 0)
    facts.push({ label: texts.updated(), value: ago(shown.atMs - Math.max(...changesMs)) });

  return {
    facts,
    diagram: {
      name: 'proxy',
      blocks: [{ shape: 'fans', headings: [texts.from(), texts.to()], fans }, ...notes.map(note)],
    },
  };
}
