// Whether the visitors' requests succeed, and what is the case where they stop.
import { joinSentences } from '#text/formats.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Service } from '#api/generated/core-v1.ts';
import { serviceOfTarget } from '#wire/address.ts';
import { affectsLink } from '../../record/network-rules.ts';
import { keyOfPlace, nodeOfPlace, objectOfPlace } from '../../record/stop-places.ts';
import type { Application } from '../application.ts';
import type { Entry, Ref } from '../catalog.ts';
import { factsOf } from '../facts/facts.ts';
import { describePlace } from '../facts/place-words.ts';
import { describeFailures, isStillResponding, lostRequestsTo } from '../facts/visitors.ts';
import { recentStatus, usualWindowMs, visitedApps, type VisitedApp } from '../facts/visitors.ts';
import { stopsMachine, type Outage } from '../infrastructure.ts';
import type { Stop } from '../observed.ts';
import { partly, stopped, unlessDisturbed, works, type Standing } from './ability.ts';
import { causeOfOutage, describeRoots, reasonOf, rootOf, type Cause } from './cause.ts';
import { dnsNodesOf, judgeNames } from './names.ts';
import { nodesInUse } from './nodes.ts';

const texts = defineTexts('ability.app', {
  answers: '{{name}} has answered every request in the last {{seconds}} s',
  status: '{{name}} responds with HTTP {{code}}',
  unproven: 'The latest requests to {{name}} haven’t finished yet',
  deleted: 'Service {{name}} was deleted',
  noDns: 'so DNS doesn’t answer',
  toDns: 'and DNS lookups use it',
  stopAt: 'they stop at',
  manyStopAt: 'many stop at',
  wasStopped: '(that pod has stopped)',
});

/** Whether a Service or an ingress controller still sent the calls to a pod that had stopped serving. */
export const reachedStoppedPod = ({ failure: { kind }, hadListened, exited }: Stop): boolean =>
  kind === 'unused-address' ||
  (kind === 'closed-port' && hadListened) ||
  (kind === 'no-route' && exited !== undefined);

/** Whether the outage lies between the caller and the pod, or has stopped that pod. */
export function isInTheWay(app: Application, outage: Outage, stop: Stop): boolean {
  const { rule, machines, program, pod } = outage;
  const { router = '', machine, failure } = stop;
  const isSilence = ['unreachable', 'no-response', 'unknown'].includes(failure.kind);
  const node = nodeOfPlace(stop.place) ?? machine;

  if (rule !== undefined)
    return (
      isSilence &&
      rule.family !== 'raft' &&
      [machine, node].some((end) => end !== router && affectsLink(rule, router, end))
    );
  if (stopsMachine(outage)) return [machine, node].some((each) => machines.includes(each));
  if (program === 'kube-proxy') return machines.includes(router) && reachedStoppedPod(stop);

  return typeof pod === 'string' && pod === app.catalog.find(stop.pod ?? '')?.id;
}

const isLookup = ({ service, place }: Stop): boolean =>
  service === 'kube-system/kube-dns' ||
  /\/kube-system\/(coredns|kube-dns)$/.test(objectOfPlace(place) ?? '');

/** What is down at the places where requests stop. `clause` has no trailing period. */
export interface Blockage {
  readonly clause: Sentence;
  readonly causes: readonly Cause[];
}

/** Undefined if no machine, connection or component is down at `stop`. The `others` may add their own. */
export function findBlockage(
  app: Application,
  stop: Stop,
  others: readonly Stop[],
): Blockage | undefined {
  const causesAt = (each: Stop) =>
    app.infrastructure.outages.filter((outage) => isInTheWay(app, outage, each)).map(causeOfOutage);
  const direct = causesAt(stop);
  const names = isLookup(stop) ? judgeNames(app) : undefined;
  // While another DNS pod answers, the lost one is a pod like any other.
  if (names?.state === 'stopped') {
    const causes = direct.length > 0 ? direct : names.causes;
    const [root] = describeRoots(causes);
    return root && { clause: joinSentences([root, texts.noDns()], ', '), causes };
  }

  // Machines without power share one clause.
  const isOff = ({ outage }: Cause) => outage?.kind === 'power';
  const causes = direct.some(isOff) ? [stop, ...others].flatMap(causesAt).filter(isOff) : direct;
  const [root] = describeRoots(causes);
  if (root === undefined) return undefined;

  // Otherwise a link to a master would seem to carry the app's own requests.
  const { rule, isCutOff } = causes[0]?.outage ?? {};
  const isOfLookups = names !== undefined && rule !== undefined && !isCutOff;
  return { clause: isOfLookups ? joinSentences([root, texts.toDns()], ', ') : root, causes };
}

/** The stops of a target's latest failed requests, the most frequent first. */
export const recentStops = (app: Application, target: string): readonly Stop[] =>
  lostRequestsTo(app, target, usualWindowMs).flatMap(({ stop }) => stop ?? []);

/** "they stop at Service db (no endpoints)". Undefined if the place isn't known. */
export function describeStop(stop: Stop, others: readonly Stop[]): Sentence | undefined {
  const { place } = stop;
  if (place.kind === 'unknown') return undefined;

  // If they stop at a workload's pods on several nodes, none of those nodes is to blame.
  const alike = others.filter((each) => objectOfPlace(each.place) === objectOfPlace(place));
  const isOnOneNode = alike.every((each) => keyOfPlace(each.place) === keyOfPlace(place));
  const isOnly = alike.length === others.length && (isOnOneNode || place.kind === 'workload');
  // The map may no longer show a pod there.
  const isGone =
    place.kind === 'workload' &&
    stop.failure.kind === 'unused-address' &&
    stop.exited !== undefined;

  return joinSentences([
    isOnly ? texts.stopAt() : texts.manyStopAt(),
    describePlace(place, isOnOneNode),
    ...(isGone ? [texts.wasStopped()] : []),
  ]);
}

/** Undefined unless all of a Service's pods are on nodes that have stopped reporting. */
function findLostBackends(app: Application, ref: Ref | undefined): Blockage | undefined {
  const service = app.catalog.find(ref ?? '');
  const outages = (service ? app.selectedBy(service as Entry<Service>) : [])
    .flatMap(({ pods }) => pods)
    .map(({ object }) => factsOf(app).node(object.spec.nodeName ?? '').outages);
  if (outages.some(({ length }) => length === 0)) return undefined;

  const causes = outages.flat().map((outage) => rootOf(app, outage));
  const [clause] = describeRoots(causes);
  return clause && { clause, causes };
}

/** Without its Service, it doesn't matter at which node's port a request stops. */
export function describeDeletedEntrance(app: Application, { target, service }: VisitedApp) {
  const { namespace, name } = serviceOfTarget(target);
  return service === undefined && app.catalog.wasDeleted('Service', namespace, name)
    ? texts.deleted({ name })
    : undefined;
}

function judgeFailing(app: Application, visited: VisitedApp): Standing {
  const stops = recentStops(app, visited.target);
  const [stop] = stops;
  // A request that made no call has stopped at the app's entrance.
  const empty = stop?.place.kind === 'service' ? stop.place.ref : undefined;
  const blockage =
    (stop && findBlockage(app, stop, stops)) ??
    findLostBackends(app, stop ? empty : visited.service?.ref);
  const why =
    describeDeletedEntrance(app, visited) ??
    blockage?.clause ??
    (stop && describeStop(stop, stops));

  return {
    state: visited.answered === 'none' ? 'stopped' : 'partly',
    reason: reasonOf(joinSentences([describeFailures(app, visited), why ?? []].flat(), ': ')),
    causes: blockage?.causes ?? [],
  };
}

function judgeAnswering(app: Application, { target, service }: VisitedApp): Standing {
  const name = service?.name ?? target;
  const client = app.infrastructure.traffic.find((each) => each.target === target);
  if (client === undefined || !isStillResponding(app, target)) {
    const unproven: Standing = { ...stopped(texts.unproven({ name })), state: 'unknown' };
    const nodes = [...nodesInUse(app), ...dnsNodesOf(app)];
    const uses = (from: string, to: string) => nodes.includes(from) && nodes.includes(to);
    return unlessDisturbed(app, unproven, ['lossy', 'slow'], uses);
  }

  // A 3xx or 4xx is no failure of the cluster, but no success either.
  const code = recentStatus(client)?.code;
  if (code !== undefined) return partly(texts.status({ name, code }), []);

  const seconds = client.seconds.length - 1 - client.seconds.findLastIndex(({ failed }) => failed);
  return works(texts.answers({ name, seconds }));
}

/** The app that does worst. Undefined without visitors. */
export function judgeServing(app: Application): Standing | undefined {
  const order: readonly Standing['state'][] = ['stopped', 'partly', 'unknown', 'works'];
  return visitedApps(app)
    .map((each) => ({
      ...(each.answered === 'all' ? judgeAnswering : judgeFailing)(app, each),
      visited: { name: each.service?.name ?? each.target, service: each.service?.ref },
    }))
    .sort((a, b) => order.indexOf(a.state) - order.indexOf(b.state))[0];
}
