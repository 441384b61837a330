// Begins with the requests: while an app's requests keep failing, the problem at which most of them
// stop comes first. No rule needs to know about this, because a stop is matched with what findings
// declare anyway: their objects, their pods and their outages.
import { joinSentences } from '#text/formats.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Pod, Service } from '#api/generated/core-v1.ts';
import { recordOf, workloadState } from '../../model/facts/workload-state.ts';
import { factsOf } from '../../model/facts/facts.ts';
import { sumOf } from '../../record/request-counts.ts';
import { keyOfPlace, objectOfPlace, unknownPlace } from '../../record/stop-places.ts';
import { hasEnded, isAlive, type Application, type Workload } from '../../model/application.ts';
import { parseRef, type Entry, type Ref } from '../../model/catalog.ts';
import { findDeadDependencies } from '../../model/causes/dependencies.ts';
import {
  describeDeletedEntrance,
  describeStop,
  findBlockage,
} from '../../model/abilities/serving.ts';
import { isInTheWay, recentStops, type Blockage } from '../../model/abilities/serving.ts';
import { isPowerOff, type Outage } from '../../model/infrastructure.ts';
import type { LostRequests, Stop } from '../../model/observed.ts';
import { describeFailingRequests, pathOf, requestsFail } from './cluster-rules/requests-fail.ts';
import { terrariumBug } from './cluster-rules/terrarium-bug.ts';
import { isAboutCall, problemOf } from './find-problems.ts';
import { isBeingDeleted, isClusterProblem, names, type Problem } from './problem.ts';
import { sendsRealRequests } from './routes.ts';
import {
  describeFailures,
  keepsFailing,
  lostRequestsTo,
  visitedApps,
} from '../../model/facts/visitors.ts';
import { usualWindowMs, type VisitedApp } from '../../model/facts/visitors.ts';

const texts = defineTexts('failing-requests', {
  assuming: 'assuming that {{caller}} needs {{service}}',
});

/** An app whose requests keep failing, and why. */
export interface FailingApp {
  readonly problem: Problem;
  /** "All web requests fail: Service cart has no endpoints". It has no trailing period. */
  readonly sentence: Sentence;
  /** Set if the sentence names these outages instead of the problem's headline. */
  readonly outages?: readonly Outage[] | undefined;
}

/** Causes are compared over this long, so that two of similar size don't take turns every second. */
const comparedMs = 30_000;

/** The workloads that should have answered. */
function workloadsAt(app: Application, { place }: Stop): readonly Workload[] {
  const ref = objectOfPlace(place) ?? '';
  const service = place.kind === 'service' ? app.catalog.find(ref) : undefined;
  return service
    ? app.selectedBy(service as Entry<Service>)
    : app.workloads.filter((each) => each.ref === ref);
}

function isUnwell(app: Application, pod: Entry<Pod>): boolean {
  const record = recordOf(app, pod);
  const { containerStatuses = [] } = pod.object.status ?? {};
  const hasJustRestarted = containerStatuses.some(
    ({ lastState }) =>
      lastState?.terminated && app.since(lastState.terminated.finishedAt) < comparedMs,
  );

  return !factsOf(app).isServing(record) || hasJustRestarted;
}

/** The problem that explains why requests stop there. The most direct evidence comes first. */
function explain(app: Application, problems: readonly Problem[], stop: Stop): Problem | undefined {
  const { place } = stop;
  const workloads = workloadsAt(app, stop);
  const refs = workloads.map(({ ref }) => ref);
  // The pods of a deleted namespace would be gone whatever else is wrong with them.
  const unwell = workloads
    .filter(({ namespace }) => !isBeingDeleted(app, namespace))
    .flatMap(({ pods }) => pods)
    .filter((pod) => !hasEnded(pod) && isUnwell(app, pod));
  const suspects = unwell.filter(({ ref }) => place.kind === 'service' || ref === stop.pod);
  // A stuck rollout's problem is about its new pods, and says nothing about an old one that was called.
  const isAboutOthers = suspects.length === 0 && unwell.some(isAlive);

  const waiting = workloads.flatMap((each) =>
    findDeadDependencies(app, each).length > 0 ? each.ref : [],
  );

  const service = place.kind === 'service' ? place.ref : `Service/${stop.service}`;
  const ofApps = problems.filter((each) => !isClusterProblem(each) && each.level !== 'note');
  const broken = ofApps.filter(({ level }) => level === 'broken');
  const calls = ofApps.filter(isAboutCall);

  if (place.kind === 'policy')
    return (
      problems.find((each) => names(each, [place.ref])) ??
      problems.find(({ object }) => parseRef(object).kind === 'NetworkPolicy')
    );

  return (
    problems.find(({ outages = [] }) => outages.some((each) => isInTheWay(app, each, stop))) ??
    [...broken, ...calls].find(({ object }) => object === service) ??
    problems
      .filter(isClusterProblem)
      .find(({ explainedPods = [] }) => suspects.some(({ ref }) => explainedPods.includes(ref))) ??
    broken.find((each) => suspects.length > 0 && names(each, refs)) ??
    calls.find((each) => names(each, [...refs, service, stop.caller])) ??
    broken.find((each) => names(each, isAboutOthers ? [service] : [...refs, service])) ??
    problems.find((each) => suspects.some((pod) => mayHoldUp(each, pod, refs))) ??
    // A workload whose probes need a callee on a lost node is listed under that node's problem.
    problems.find((each) => isClusterProblem(each) && suspects.length > 0 && names(each, waiting))
  );
}

/** A fault of the cluster can also keep a pod from starting, on its node or before it has one. */
function mayHoldUp(problem: Problem, { object }: Entry<Pod>, workloads: readonly Ref[]): boolean {
  const { nodeName } = object.spec;
  const { outages = [], level } = problem;
  return nodeName === undefined
    ? level === 'broken' && names(problem, workloads)
    : outages.some(({ machines, rule }) => rule === undefined && machines.includes(nodeName));
}

/** A stand-in calls whatever looks like a host in its settings, which the real program may not need. */
function describeGuess(app: Application, { caller, service }: Stop): Sentence | undefined {
  const workload = app.workload(caller);
  if (workload === undefined || sendsRealRequests(app, workload.pods.at(-1))) return undefined;

  const call = app.callsOf(workload).find((each) => each.service?.ref === `Service/${service}`);
  return call?.basis === 'guessed'
    ? texts.assuming({ caller: workload.name, service: call.name })
    : undefined;
}

/** A request may fail before its first call. If its Service has no serving pod, that is reason enough. */
function stopAtEntrance(app: Application, { service }: VisitedApp): Stop | undefined {
  if (!service || !app.selectedBy(service).every((each) => workloadState(app, each).isUnserved))
    return undefined;

  return {
    place: { kind: 'service', ref: service.ref },
    failure: { kind: 'no-endpoints' },
    service: `${service.namespace}/${service.name}`,
    machine: '',
    hadListened: false,
  };
}

/** Of the causes that still stop requests, the one that has stopped the most. A cause is a problem, or else a place. */
function findMainCause(app: Application, problems: readonly Problem[], visited: VisitedApp) {
  const { target } = visited;
  const atEntrance = stopAtEntrance(app, visited);
  // Where the trace shows no failed call, as for a route's 404, all we know is what the app depends on.
  const path = [...(pathOf(app, target) ?? [])];
  const onPath = problems.find(
    (each) => each.level === 'broken' && !isClusterProblem(each) && names(each, path),
  );

  const withCause = ({ stop = atEntrance, count }: LostRequests) => {
    const problem = stop ? explain(app, problems, stop) : onPath;
    return { stop, count, problem, cause: problem ?? keyOfPlace(stop?.place ?? unknownPlace) };
  };

  const recent = lostRequestsTo(app, target, comparedMs).map(withCause);
  const totalOf = ({ cause }: (typeof recent)[number]) =>
    sumOf(recent, (each) => (each.cause === cause ? each.count : 0));

  const [main] = lostRequestsTo(app, target, usualWindowMs)
    .map(withCause)
    .sort((a, b) => totalOf(b) - totalOf(a));

  return main ?? { stop: undefined, problem: onPath };
}

/** A blockage's clause names all of its machines without power, or else its first outage. */
function outagesNamedBy({ causes }: Blockage): readonly Outage[] {
  const outages = causes.flatMap(({ outage }) => outage ?? []);
  return outages.some(isPowerOff) ? outages.filter(isPowerOff) : outages.slice(0, 1);
}

function explainFailures(
  app: Application,
  problems: readonly Problem[],
  visited: VisitedApp,
): FailingApp | undefined {
  const { target, service } = visited;
  const isSymptom = ({ rule }: Problem) => rule === requestsFail.name;
  const causes = problems.filter((each) => !isSymptom(each));
  const { stop, problem } = findMainCause(app, causes, visited);
  const isFault = (problem?.outages?.length ?? 0) > 0;
  if (!isFault && !keepsFailing(app, target)) return undefined;

  const failures = describeFailures(app, visited);
  const guess = stop && describeGuess(app, stop);
  const because = (reason: Sentence) =>
    joinSentences([failures, guess ? joinSentences([reason, guess], ', ') : reason], ': ');
  const stops = recentStops(app, target);
  const place = describeDeletedEntrance(app, visited) ?? (stop && describeStop(stop, stops));
  const blockage = stop && findBlockage(app, stop, stops);
  if (problem !== undefined) {
    // The control plane is on no request's way, even if the same outage has stopped both.
    const reason = blockage?.clause ?? (isOfApi(problem) ? place : problem.headline);
    const outages = blockage && outagesNamedBy(blockage);
    return { problem, sentence: reason ? because(reason) : failures, outages };
  }

  // No problem explains the place, so the place is the problem.
  const listed = problems.find(
    (each) => isSymptom(each) && (service ? each.object === service.ref : isClusterProblem(each)),
  );
  const isStarting = (each: Workload) => workloadState(app, each).health === 'starting';
  if (causes.every(({ level }) => level === 'note') && !listed)
    if (stop && workloadsAt(app, stop).some(isStarting)) return undefined;

  const reason = blockage?.clause ?? place;
  return {
    problem: listed ?? {
      ...problemOf(app, requestsFail, describeFailingRequests(app, target)),
      isOnlyPlace: true,
    },
    sentence: reason ? because(reason) : failures,
  };
}

/** Puts first what fails the requests of the app that matters most, if any app's requests keep failing. */
export function beginWithRequests(
  app: Application,
  found: readonly Problem[],
): { readonly problems: readonly Problem[]; readonly failing?: FailingApp } {
  const [worst] = visitedApps(app)
    .filter(({ answered }) => answered !== 'all')
    .sort((a, b) => Number(b.answered === 'none') - Number(a.answered === 'none'))
    .flatMap((visited) => explainFailures(app, found, visited) ?? []);
  if (worst === undefined) return { problems: found };

  // No other repair works while changes are blocked, and nothing can be trusted after a bug of ours.
  const bugs = found.filter(({ rule }) => rule === terrariumBug.name);
  const blocker =
    factsOf(app).changes === 'fail'
      ? found.find((each) => !bugs.includes(each) && isOfControlPlane(each))
      : undefined;
  const problem: Problem = { ...worst.problem, level: 'broken' };
  const ordered = new Set([...bugs, blocker ?? worst.problem, worst.problem, ...found]);

  return {
    problems: [...ordered].map((each) => (each === worst.problem ? problem : each)),
    ...(bugs.length === 0 && { failing: { ...worst, problem } }),
  };
}

const isOfApi = ({ object }: Problem): boolean => /^Cluster\/\/(etcd|kube-apiserver)$/.test(object);

const isOfControlPlane = ({ object, level, rule }: Problem): boolean =>
  parseRef(object).kind === 'Cluster' && level === 'broken' && rule !== requestsFail.name;
