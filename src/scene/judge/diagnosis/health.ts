// The health line: why requests keep failing, or else the worst problem and what still works. If no
// rule finds anything, it says what was measured, because a problem may exist that no rule knows.
import { defineText, defineTexts, type Sentence } from '#text/text.ts';
import { isAlive, isLasting, isOwn, isReady, type Application } from '../../model/application.ts';
import { workloadState } from '../../model/facts/workload-state.ts';
import { parseRef } from '../../model/catalog.ts';
import { rankApplication } from '../../model/subject.ts';
import { nameSome } from './consequences.ts';
import type { FailingApp } from './failing-requests.ts';
import { findOpenProbe } from './probes.ts';
import { isClusterProblem, type Problem } from './problem.ts';
import { elected } from '../../model/closeups/subject.ts';
import { judgeServing } from '../../model/abilities/serving.ts';
import { findEmptyEtcd } from '../../model/abilities/api.ts';

import {
  describeFailures,
  isStillResponding,
  measureAnswers,
  recentStatus,
} from '../../model/facts/visitors.ts';
import { visitedApps, type Answered } from '../../model/facts/visitors.ts';
import { factsOf, type Facts } from '../../model/facts/facts.ts';
import { describeUnserved, usersWorkloads } from '../../model/facts/workload.ts';
import { sumOf } from '../../record/request-counts.ts';
import { sameJson } from '#lib/equality.ts';
import { isReady as hasReadyCondition } from '#api/core/pod-state.ts';

const texts = defineTexts('health', {
  well: 'All pods are ready',
  wellSoFar: 'All pods are ready, but Problems has something to check',
  someReady: '{{ready}} of {{count}} pods are ready',
  nothingSeen: 'No problems found in the API objects',
  unread: 'Reading the cluster…',
  noCluster: 'There is no cluster yet',
  clusterStarts: 'The control plane is starting',
  electing: 'etcd is electing a leader',
  takeover: 'Waiting for {{program, part}} leader election',
  nodeStarts: 'Waiting for a node to be ready',
  starting: 'Waiting for {{name}}: {{ready}} of {{wanted}} pods ready',
  changing: 'Applying a change to {{name}}',
  stopping: 'Waiting for {{name}} to shut down',
  updating: 'Updating {{name}}: {{ready}} of {{wanted}} new pods ready',
  probeWaits: 'Checking {{name}}: a probe hasn’t passed yet',
  probeFails: 'Checking {{name}}: a probe is failing',
  young: 'Checking…',
  // This says nothing about whether a controller acts on a write, which isn't measured.
  changes: 'etcd still accepts writes',
  blocked: 'Changes are blocked too',
  planeDown: 'The control plane is down',
  stillAnswers: '{{name}} still answers',

  podsRun: { one: 'One pod is still running', other: '{{count}} pods are still running' },
});

const responds = defineText('health.service.all', {
  one: 'Service {{names}} is responding',
  other: 'Services {{names}} are responding',
});
const respondsWith = defineText('health.responds-with', '{{names}} responded with HTTP {{code}}');

/** The state of the whole cluster at one moment. It is plain data. */
export interface ClusterHealth {
  /**
   * `looking`: nothing is known to be wrong, but something is still starting or unchecked. `down`:
   * nothing can be changed, or the application doesn't respond at all.
   */
  readonly state: 'well' | 'looking' | 'degraded' | 'down';
  /** What is wrong, and then what still works. The sentences have no trailing periods. */
  readonly line: readonly Sentence[];
  /** The problems that the line doesn't name, without notes. */
  readonly otherProblems?: number;
  /** Whether a write from the laptop succeeds. */
  readonly changes: Facts['changes'];
  readonly answered: Answered;
}

/** Why the cluster itself can't be considered healthy yet, if there is a reason. */
function findUnsettledCluster(app: Application): Sentence | undefined {
  const { infrastructure, catalog } = app;
  if (infrastructure.machines.length === 0)
    return catalog.list('Node').length + app.workloads.length === 0 ? texts.unread() : undefined;

  const { etcd, servers } = factsOf(infrastructure);
  if (etcd.state === 'absent') return texts.noCluster();
  if (etcd.state === 'electing') return texts.electing();
  if (servers.length === 0) return texts.clusterStarts();

  const program = elected.find((each) => factsOf(app).leadership(each) !== 'led');
  if (program !== undefined) return texts.takeover({ program });

  const isNodeReady = catalog.list('Node').every(({ object }) => hasReadyCondition(object));

  return isNodeReady ? undefined : texts.nodeStarts();
}

/**
 * Why a workload can't be considered healthy yet, if there is a reason. The user's own workloads
 * come first.
 */
function findUnsettledWorkload(app: Application): Sentence | undefined {
  const workloads = app.workloads.toSorted(rankApplication(app).compare);
  for (const workload of workloads) {
    const { name } = workload;
    const { health, settled: ready, serving, wanted, rollout } = workloadState(app, workload);
    if (health === 'starting' || health === 'updating' || health === 'failing') {
      if (workload.object.metadata.deletionTimestamp !== undefined) return texts.stopping({ name });
      if (ready >= wanted) return texts.changing({ name });

      return rollout && rollout.ready < rollout.wanted
        ? texts.updating({ name, ...rollout })
        : texts.starting({ name, ready, wanted });
    }

    if (health === 'impaired') return texts.starting({ name, ready: serving, wanted });

    const probe = isOwn(workload) ? findOpenProbe(app, workload) : undefined;
    if (probe !== undefined)
      return (probe === 'failing' ? texts.probeFails : texts.probeWaits)({ name });
  }

  return undefined;
}

/** Whether the visitors get responses, with a sentence that names what they visit. */
function describeTraffic(app: Application): { answered: Answered; sentence?: Sentence } {
  const visited = visitedApps(app);
  const answered = measureAnswers(app);
  if (answered === 'unmeasured') return { answered };

  const failing = visited.find((each) => each.answered !== 'all');
  if (failing !== undefined) return { answered, sentence: describeFailures(app, failing) };
  if (!visited.every(({ target }) => isStillResponding(app, target))) return { answered };

  for (const { target, service } of visited) {
    const clients = app.infrastructure.traffic.filter((each) => each.target === target);
    const [code] = clients.flatMap((each) => recentStatus(each)?.code ?? []);
    if (code !== undefined)
      return { answered, sentence: respondsWith({ names: service?.name ?? target, code }) };
  }

  const services = new Set(visited.map(({ service, target }) => service ?? { name: target }));
  return { answered, sentence: responds(nameSome([...services])) };
}

/** Nobody wonders about etcd because of a worker. Another problem's fault isn't this one's. */
function isOnlyOfWorkers(
  { infrastructure }: Application,
  { object, outages = [] }: Problem,
): boolean {
  const { kind, name } = parseRef(object);
  const broken = outages.flatMap(({ machines }) => machines);
  if (kind === 'Node') broken.push(name);

  const affected = infrastructure.machines.filter((each) => broken.includes(each.name));
  return affected.length > 0 && affected.every(({ role }) => role === 'worker');
}

/** The user's workloads that a fault of the cluster has stopped. They matter more than another app's success. */
function describeStopped(app: Application, fault: Problem, problems: readonly Problem[]) {
  if (!isClusterProblem(fault)) return undefined;

  const hit = usersWorkloads(app).filter(
    ({ ref }) => fault.affects.includes(ref) && !problems.some(({ object }) => object === ref),
  );

  return describeUnserved(app, hit);
}

/** What still works despite the first problem. Failing requests are never said to be its effect. */
function describeEffect(
  app: Application,
  problems: readonly Problem[],
  traffic: ReturnType<typeof describeTraffic>,
  runningPods: number,
): Sentence | undefined {
  const [first] = problems;
  if (first === undefined || ['requests-fail', 'terrarium-bug'].includes(first.rule))
    return undefined;

  const stopped = describeStopped(app, first, problems);
  if (stopped !== undefined) return stopped;
  if (traffic.sentence !== undefined)
    return traffic.answered === 'all' ? traffic.sentence : undefined;

  if (!problems.every(isClusterProblem)) return undefined;
  if (judgeChanges(app) === 'work' && !isOnlyOfWorkers(app, first)) return texts.changes();
  return runningPods > 0 && traffic.answered === 'unmeasured'
    ? texts.podsRun({ count: runningPods })
    : undefined;
}

/** Losing the control plane doesn't stop an app by itself. Undefined unless requests show that. */
function describeSurvival(app: Application): readonly Sentence[] | undefined {
  const { state, visited } = judgeServing(app) ?? {};
  return factsOf(app).servers.length === 0 && state === 'works' && visited
    ? [texts.planeDown(), texts.stillAnswers({ name: visited.name })]
    : undefined;
}

/** Pods that have finished or are being deleted aren't expected to be ready. */
function describeAllClear(app: Application, hasNotes: boolean): Sentence {
  if (app.infrastructure.machines.length === 0) return texts.nothingSeen();

  const pods = app.catalog.list('Pod').filter(isAlive);
  const ready = pods.filter(isReady).length;
  if (ready < pods.length) return texts.someReady({ ready, count: pods.length });
  return hasNotes ? texts.wellSoFar() : texts.well();
}

/** An open path to etcd doesn't prove that a write succeeds, if there is evidence against it. */
function judgeChanges(app: Application): ClusterHealth['changes'] {
  const changes = factsOf(app).changes;
  const isRefused = app.observed.components.refusals.some(({ machine }) => machine === 'laptop');
  return changes === 'work' && (isRefused || findEmptyEtcd(app)) ? 'unknown' : changes;
}

/** The line while no request fails, and all problems are notes. */
function describeCalm(
  app: Application,
  problems: readonly Problem[],
  hasYoung: boolean,
): Pick<ClusterHealth, 'state' | 'line'> {
  const doubt =
    findUnsettledCluster(app) ??
    findUnsettledWorkload(app) ??
    (hasYoung ? texts.young() : undefined);
  if (doubt !== undefined) return { state: 'looking', line: [doubt] };

  // The map shows this traffic failing, so the line reports it too, even if it may be intended.
  const observed = problems.filter(({ isObserved }) => isObserved);
  const failing = observed.find(({ certainty }) => certainty === 'known');
  if (failing !== undefined) return { state: 'degraded', line: [failing.headline] };

  // A typo, a stand-in's guess or a risk doesn't make the cluster unhealthy, but isn't an all-clear.
  const mentioned = observed[0] ?? problems.find(({ isRisk }) => isRisk);
  if (mentioned !== undefined) return { state: 'well', line: [mentioned.headline] };

  return { state: 'well', line: [describeAllClear(app, problems.length > 0)] };
}

/**
 * Problems can share a headline, such as one that names every lost node. A line about failing
 * requests may name only the node at which they stop.
 */
function countUnnamed(problems: readonly Problem[], first: Problem, failing?: FailingApp): number {
  const alike = problems.filter(({ headline }) => sameJson(headline, first.headline));
  const named = alike.filter(
    ({ outages = [] }) => failing?.outages?.some((each) => outages.includes(each)) ?? true,
  );

  return problems.length - Math.max(1, named.length);
}

/**
 * Summarizes the problems at one moment. `hasYoung` means that a rule found something about an
 * object that is too new to report.
 */
export function evaluateHealth(
  app: Application,
  problems: readonly Problem[],
  hasYoung: boolean,
  failingApp?: FailingApp,
): ClusterHealth {
  const serious = problems.filter(({ level }) => level !== 'note');
  const first = failingApp?.problem ?? serious[0];
  const changes = judgeChanges(app);
  const measured = describeTraffic(app);
  const { answered, sentence: traffic } = measured;
  const own = usersWorkloads(app);
  const count = sumOf(own, (each) => workloadState(app, each).running);
  const facts = { changes, answered };

  if (first !== undefined) {
    const servesNothing = own.every((each) => workloadState(app, each).serving === 0);
    const isStopped = first.level === 'broken' && own.some(isLasting) && servesNothing;
    const isBlocked = changes === 'fail' && first.level === 'broken';
    const state = isBlocked || isStopped || answered === 'none' ? 'down' : 'degraded';
    const besides = changes === 'fail' ? texts.blocked() : undefined;
    const effect = failingApp ? besides : describeEffect(app, serious, measured, count);
    const headline = failingApp?.sentence ?? first.headline;
    const otherProblems = countUnnamed(serious, first, failingApp);

    const line = (isBlocked ? describeSurvival(app) : undefined) ?? [headline, effect ?? []].flat();
    return { ...facts, state, otherProblems, line };
  }

  if (traffic !== undefined && answered !== 'all')
    return { ...facts, state: answered === 'none' ? 'down' : 'degraded', line: [traffic] };

  return { ...facts, ...describeCalm(app, problems, hasYoung) };
}
