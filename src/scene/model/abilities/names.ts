// The ability to resolve a Service's name: a route from the user's pods to a DNS pod that answers.
import { defineTexts } from '#text/text.ts';
import { isReady } from '#api/core/pod-state.ts';
import type { PodRecord } from '../../record/records.ts';
import { isAlive, type Application } from '../application.ts';
import { checkClient } from '../causes/failed-lookup.ts';
import { factsOf } from '../facts/facts.ts';
import { isPodRunning } from '../facts/verdicts.ts';
import { recordOf } from '../facts/workload-state.ts';
import { isPowerOff } from '../infrastructure.ts';
import { partly, stopped, unlessDisturbed, works, type Standing } from './ability.ts';
import { whyNoApiFrom } from './api.ts';
import { causeOfOutage, isPassing, processOn, rootOf, whyDown, type Cause } from './cause.ts';
import { listNodes, nodesInUse, startedPods, withoutNodes } from './nodes.ts';

const texts = defineTexts('ability.names', {
  works: { one: 'A DNS pod on {{nodes}} answers', other: 'DNS pods on {{nodes, and}} answer' },
  noService: 'Service kube-dns doesn’t exist',
  noPods: 'No DNS pod is running',
  off: {
    one: 'The only DNS pod is on {{nodes}}, which is off',
    other: '{{count, all}} DNS pods happened to run on {{nodes}}, which is off',
  },
  noAnswer: 'No DNS pod answers',
  noRoute: 'No route leads from {{nodes, and}} to a DNS pod that answers',
  unlisted: 'The DNS pods are out of their Service, because their node isn’t reporting',
  sometimes: 'Some lookups go to a DNS pod that doesn’t answer',
  blocked: 'A NetworkPolicy blocks the lookups of {{name}}',
  otherServer: '{{name}} doesn’t use the cluster’s DNS',
});

/** The DNS server's pods, including those that are being deleted. */
function findServers(app: Application) {
  const service = app.catalog.get('Service', 'kube-system', 'kube-dns');
  const pods = (service ? app.selectedBy(service) : []).flatMap((each) => each.pods);
  return { service, pods };
}

export const dnsNodesOf = (app: Application): readonly string[] =>
  findServers(app).pods.flatMap(({ object }) => object.spec.nodeName ?? []);

/** Undefined if the pod answers. Otherwise the roots of that, which may be unknown. */
function whySilent(app: Application, pod: PodRecord): readonly Cause[] | undefined {
  const { node, name, containers } = pod;
  const processes = containers.map((container) => `${container.name}/${name}`);
  const isReady = processes.every((each) => processOn(app, node, each)?.ready !== false);
  if (isPodRunning(pod) && isReady) return undefined;

  const [own] = processes.flatMap((each) => whyDown(app, node, each) ?? []);
  if (own !== undefined && own.kind !== 'restarting') return [own];

  // It needs the API to be started, and to learn the Services. One that is only starting is no cause.
  const ofApi = whyNoApiFrom(app, node).filter((each) => !isPassing(each));
  const program = containers[0]?.name ?? '';
  return ofApi.length > 0 ? ofApi : [own ?? { kind: 'unready', machine: node, program }];
}

/** For each of a node's routes: undefined if a query that takes it is answered, and otherwise why not. */
function checkRoutes(app: Application, node: string, servers: readonly PodRecord[]) {
  const ips = app.observed.machines.dnsRoutesOf(node) ?? servers.map(({ ip }) => ip);
  return ips.map((ip) => {
    const server = servers.find((each) => each.ip === ip);
    if (server === undefined) return whyStale(app, node);

    const cuts = app.infrastructure.cutsBetween(node, server.node).map(causeOfOutage);
    return whySilent(app, server) ?? (cuts.length > 0 ? cuts : undefined);
  });
}

/** Why a node's kube-proxy hasn't brought its rules up to date. */
function whyStale(app: Application, node: string): readonly Cause[] {
  const ofApi = whyNoApiFrom(app, node);
  const hasProxy = processOn(app, node, 'kube-proxy') !== undefined;
  const own = hasProxy ? whyDown(app, node, 'kube-proxy') : undefined;
  return ofApi.length > 0 || own === undefined ? ofApi : [own];
}

/** The user's pods whose own settings, or a policy, keep them from the cluster's DNS. */
export function judgeClients(app: Application): Standing | undefined {
  const pods = startedPods(app);
  const failing = pods.flatMap(({ namespace, name }) => {
    const pod = app.catalog.get('Pod', namespace, name);
    const cause = pod && checkClient(app, pod);
    return cause ? { pod, cause } : [];
  });
  const [first] = failing;
  if (first === undefined) return undefined;

  const { name } = app.workloadOf(first.pod) ?? first.pod;
  const lead = (first.cause.kind === 'blocked' ? texts.blocked : texts.otherServer)({ name });
  const where = failing.map(({ pod }) => `${pod.namespace}/${pod.name}`);
  return failing.length === pods.length ? stopped(lead) : partly(lead, where);
}

function judgeSilence(app: Application, placed: readonly PodRecord[]): Standing {
  const causes = placed.flatMap((each) => whySilent(app, each) ?? []);
  const nodes = [...new Set(placed.map(({ node }) => node))];
  const isOff =
    nodes.length === 1 &&
    causes.some(({ machine, outage }) => machine === nodes[0] && outage && isPowerOff(outage));
  const where = { nodes: listNodes(nodes), count: placed.length };
  return isOff
    ? { ...stopped(texts.off(where)), causes }
    : stopped(placed.length === 0 ? texts.noPods() : texts.noAnswer(), causes);
}

function judgeRoutes(app: Application, nodes: readonly string[]): Standing {
  const { service, pods } = findServers(app);
  const servers = pods.map((pod) => recordOf(app, pod)).filter(({ node }) => node !== '');
  const checked = nodes.map((node) => ({ node, routes: checkRoutes(app, node, servers) }));
  const dead = checked.filter(({ routes }) => !routes.includes(undefined));
  const flawed = checked.filter(({ routes }) => routes.length === 0 || routes.some(Boolean));
  const answering = servers.filter((each) => whySilent(app, each) === undefined);
  if (flawed.length === 0) {
    const isAsked = ({ ip }: PodRecord) =>
      nodes.some((node) => app.observed.machines.dnsRoutesOf(node)?.includes(ip) ?? true);
    const asked = answering.filter(isAsked);
    const hosts = [...new Set(asked.map(({ node }) => node))].sort();
    const lead = texts.works({ nodes: listNodes(hosts), count: asked.length });
    return judgeClients(app) ?? works(lead);
  }

  if (service === undefined && dead.length === nodes.length) return stopped(texts.noService());
  if (answering.length === 0)
    return judgeSilence(
      app,
      servers.filter(({ uid }) => pods.some((pod) => pod.uid === uid && isAlive(pod))),
    );

  // Kubernetes takes a pod out of its Service once its node stops reporting, even if it still answers.
  const dropped = answering
    .filter(({ node }) => factsOf(app).hasOutage(node))
    .filter(({ uid }) => pods.some((pod) => pod.uid === uid && !isReady(pod.object)));
  const unlisted = dropped
    .flatMap(({ node }) => factsOf(app).node(node).outages)
    .map((outage) => rootOf(app, outage));
  const causes = flawed.flatMap(({ node, routes }) =>
    routes.length === 0
      ? [...whyStale(app, node), ...unlisted]
      : routes.flatMap((each) => each ?? []),
  );
  const noRoute = texts.noRoute({ nodes: listNodes(dead.map(({ node }) => node)) });
  const areUnlisted =
    dropped.length === answering.length && checked.every(({ routes }) => routes.length === 0);
  if (dead.length === nodes.length)
    return stopped(areUnlisted ? texts.unlisted() : noRoute, causes);

  const where = flawed.map(({ node }) => node);
  return partly(dead.length === flawed.length ? noRoute : texts.sometimes(), where, causes);
}

export function judgeNames(app: Application): Standing {
  const nodes = nodesInUse(app);
  if (nodes.length === 0) return withoutNodes(app);

  const servers = dnsNodesOf(app);
  const uses = (from: string, to: string) => nodes.includes(from) && servers.includes(to);
  return unlessDisturbed(app, judgeRoutes(app, nodes), ['lossy', 'slow'], uses);
}
