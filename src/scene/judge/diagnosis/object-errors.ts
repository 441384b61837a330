// Finds the error that a problem about the user's objects should quote, if its rule has quoted none.
import type { Pod } from '#api/generated/core-v1.ts';
import { findErrorLine } from '../../model/apps/pod-interior.ts';
import { isReady, statusesOfPod, type Application } from '../../model/application.ts';
import type { Entry } from '../../model/catalog.ts';
import {
  livePods,
  recentEnd,
  type Finding,
  type Problem,
  isOfCluster,
  mayExplain,
} from './problem.ts';

type Evidence = NonNullable<Problem['evidence']>;

/** Kubernetes drops repeated events, and lets one through every five minutes. */
const eventMs = 360_000;

/** The latest warning event. A backoff has no reason of its own, and would hide the one before it. */
function* warningOf(app: Application, entry: Entry, over?: string): Iterable<Evidence> {
  const warning = app.catalog
    .warningsOf(entry)
    .find(({ reason, message }) => reason !== over && !/back-?off/i.test(message));
  if (warning !== undefined && app.nowMs - warning.atMs < eventMs)
    yield { source: 'status', text: warning.message };
}

function* errorsOfPod(app: Application, pod: Entry<Pod>): Iterable<Evidence> {
  for (const status of statusesOfPod(pod.object)) {
    const { reason, message } = status.state?.waiting ?? {};
    if (message && reason !== 'CrashLoopBackOff') yield { source: 'status', text: message };

    const end = recentEnd(app, status);
    if (end?.reason !== 'Error' || end.exitCode === 0) continue;

    // A container that was killed may have logged nothing but routine lines.
    const text = findErrorLine(app.observed.factsOf(pod.uid, status.name)?.lastLines ?? []);
    if (text !== undefined) yield { source: 'log', text };
  }

  yield* warningOf(
    app,
    pod,
    pod.object.spec.nodeName === undefined ? undefined : 'FailedScheduling',
  );
}

/** Whether a pod's errors are this finding's own: it names that pod, or no finding does. */
function isOwnPod(finding: Finding, all: readonly Finding[], pod: Entry<Pod>): boolean {
  if (finding.pod !== undefined) return finding.pod === pod;

  const names = (each: Finding) => each.pod === pod || each.explainedPods?.includes(pod.ref);
  return mayExplain(finding, pod) && (names(finding) || !all.some(names));
}

/** The errors of a finding's objects, of their unready pods, and of requests from or to them. */
function* errorsOf(
  app: Application,
  finding: Finding,
  all: readonly Finding[],
): Iterable<Evidence> {
  const { about, against, affects = [], explainedObjects = [] } = finding;
  const refs = [about.ref, ...affects, ...explainedObjects];

  // An event may date from before the object that the finding conflicts with existed.
  for (const entry of refs.flatMap((ref) => app.catalog.find(ref) ?? []))
    if (entry.kind !== 'Pod' && against === undefined) yield* warningOf(app, entry);

  for (const workload of app.workloads.filter(({ ref }) => refs.includes(ref))) {
    const pod = livePods(workload).find((each) => !isReady(each) && isOwnPod(finding, all, each));
    if (pod !== undefined) yield* errorsOfPod(app, pod);
  }

  const isAmong = (entry: Entry | undefined) => entry !== undefined && refs.includes(entry.ref);
  const isCaller = (client: string) => isAmong(app.workloadOf(app.podAt(client)));
  for (const { client, error, isOngoing } of app.observed.lookups)
    if (isOngoing && isCaller(client)) yield { source: 'request', text: error };
  for (const { client, address, error, isFromComponent } of app.observed.failures)
    if (isFromComponent !== true && (isCaller(client) || isAmong(app.serviceAt(address))))
      yield { source: 'request', text: `${address}: ${error}` };
}

/** Undefined if there is no error, or if the finding's sentence already contains it. `all` are the moment's findings. */
export function quoteObjects(
  app: Application,
  finding: Finding,
  all: readonly Finding[],
): Evidence | undefined {
  const { level, isRisk, sentence } = finding;
  // Nothing has to be failing for a note or a risk, so an error nearby may be unrelated.
  if (level === 'note' || isRisk === true || isOfCluster(finding)) return undefined;

  const [error] = errorsOf(app, finding, all);
  const { message } = sentence.params;
  return message !== undefined && error?.text.includes(String(message)) ? undefined : error;
}
