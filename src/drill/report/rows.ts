// A report as sentences in no language. The page, the table, JUnit and HTML all say these.
import type { Sentence } from '#scene/sentences.ts';
import { isOfRealCluster } from '../assumptions.ts';
import type { Offer, Report, Result } from '../campaign.ts';
import { secondsOf } from '../drill.ts';
import {
  avoidableOf,
  causesOf,
  judge,
  lostOf,
  wordCause,
  wordOutcome,
  type Outcome,
  type Verdict,
} from '../outcome.ts';

export type Say = (sentence: Sentence) => string;

export interface Row {
  readonly title: Sentence;
  readonly verdict: Verdict;
  readonly badge: Sentence;
  /** The cause, or what happened. */
  readonly sentence: Sentence;
  /** Numbers and further causes. */
  readonly facts: readonly Sentence[];
  /** What can be done, where no repair has helped. */
  readonly advice?: Sentence | undefined;
  /** When requests were lost, in percent of the run. */
  readonly losses: readonly { readonly from: number; readonly width: number }[];
  readonly result?: Result & { readonly shown: Outcome };
}

export const sentence = (key: string, params: Sentence['params'] = {}): Sentence => ({
  key,
  params,
});

export const titleOf = ({ drill, target }: Result): Sentence =>
  sentence(`drill.${drill}`, { name: target.name });

const mostCauses = 5;

/** Undefined while the drill has not run. */
export function rowOf(result: Result, { plan }: Report): Row | undefined {
  const { shown, outcomes, offer } = result;
  if (shown === undefined) return undefined;
  const [cause, ...others] = causesOf(shown);
  const failed = outcomes.filter((outcome) => judge(outcome, plan.maxLost) === 'fails').length;
  const facts = [...countLosses(shown), ...others.slice(0, mostCauses - 1).map(wordCause)];
  if (failed > 0 && outcomes.length > 1)
    facts.push(sentence('fact.seeds', { failed, seeds: outcomes.length, seed: shown.seed }));
  return {
    title: titleOf(result),
    verdict: judge(shown, plan.maxLost),
    badge: badgeOf(shown, outcomes),
    sentence: wordOutcome(shown),
    facts,
    advice:
      cause !== undefined && offer === undefined ? sentence(`advice.${cause.name}`) : undefined,
    losses: plotLosses(shown.seconds),
    result: { ...result, shown },
  };
}

/** The row for what does not work before any drill, if anything. */
export function baselineOf({ survey: { troubles } }: Report): Row | undefined {
  const [first, ...others] = troubles;
  const facts = [...others, sentence('trouble.left-out')];
  return (
    first && {
      title: sentence('drill.baseline'),
      verdict: 'fails',
      badge: sentence('badge.unwell'),
      sentence: first,
      facts,
      losses: [],
    }
  );
}

const verdicts: readonly Verdict[] = ['fails', 'warns', 'holds'];

/** The worst first. */
export const rowsOf = (report: Report): readonly Row[] =>
  [baselineOf(report), ...report.results.map((result) => rowOf(result, report))]
    .filter((row) => row !== undefined)
    .sort((a, b) => verdicts.indexOf(a.verdict) - verdicts.indexOf(b.verdict));

function badgeOf(shown: Outcome, outcomes: readonly Outcome[]): Sentence {
  if (shown.obstacle !== undefined) return sentence('badge.stuck');
  if (shown.recoveryMs === undefined) return sentence('badge.never');
  const [least, most] = [Math.min(...outcomes.map(lostOf)), Math.max(...outcomes.map(lostOf))];
  if (most > 0) return sentence('badge.lost', { lost: least === most ? most : `${least}–${most}` });
  if (shown.findings.length > 0)
    return sentence('badge.down', { seconds: secondsOf(shown.recoveryMs) });
  return sentence(shown.sent === 0 ? 'badge.unvisited' : 'badge.none');
}

function countLosses(outcome: Outcome): readonly Sentence[] {
  const { sent, seconds, recoveryMs, findings } = outcome;
  const lost = lostOf(outcome);
  const unavoidable = lost - avoidableOf(outcome);
  const [from, to] = [seconds.findIndex(Boolean), seconds.findLastIndex(Boolean) + 1];
  return [
    lost > 0 && sentence('fact.lost', { lost, sent, from, to }),
    unavoidable > 0 && sentence('fact.unavoidable', { lost: unavoidable }),
    recoveryMs === undefined && sentence('fact.never', { seconds: seconds.length }),
    recoveryMs !== undefined &&
      findings.length > 0 &&
      sentence('fact.recovered', { seconds: secondsOf(recoveryMs) }),
  ].filter((fact) => fact !== false);
}

/** The plot begins a little before the fault, and a short run does not fill it. */
const plot = { leadPercent: 10, leastSeconds: 30 };

function plotLosses(seconds: readonly number[]): Row['losses'] {
  const percent = (100 - plot.leadPercent) / Math.max(plot.leastSeconds, seconds.length);
  const spans = seconds.map((lost) => (lost > 0 ? 'x' : ' ')).join('');
  return [...spans.matchAll(/x+/g)].map(({ index, 0: span }) => ({
    from: plot.leadPercent + index * percent,
    width: span.length * percent,
  }));
}

/** `Add a readiness probe: web, api`, for each repair. */
export function wordSteps({ steps }: Offer, say: Say): readonly string[] {
  const keys = [...new Set(steps.map(({ key }) => key))];
  const workloadsOf = (key: string) =>
    steps.filter((step) => step.key === key).map(({ params }) => params['workload']);
  return keys.map((key) => `${say(sentence(key))}: ${workloadsOf(key).join(', ')}`);
}

/** What the run with the repair has shown, and what it cannot show. */
export function wordProof(offer: Offer, before: Outcome, maxLost: number): readonly Sentence[] {
  const { outcome } = offer;
  const spared = findSpared(offer, before);
  const caveats = [
    spared.length > 0 && sentence('fact.spared', { workloads: spared.join(', ') }),
    offer.steps.some(({ key }) => key === 'repair.replicas') && sentence('fact.twice'),
  ].filter((each) => each !== false);
  const params = { lost: lostOf(outcome), before: lostOf(before) };
  if (judge(outcome, maxLost) === 'fails')
    return [
      sentence('fact.offer', { ...params, context: 'partly' }),
      wordOutcome(outcome),
      ...caveats,
    ];
  return [
    sentence('fact.offer', { ...params, context: params.lost === 0 ? 'none' : '' }),
    ...caveats,
  ];
}

/**
 * The workloads that had lost requests with their node, and that the rerun has missed although
 * nothing repairs them.
 */
function findSpared({ steps, outcome }: Offer, before: Outcome): readonly string[] {
  const nameOf = ({ params }: Pick<Sentence, 'params'>) => String(params['workload']);
  const struck = before.findings.filter(
    ({ isAvoidable, lost, params }) => isAvoidable && lost > 0 && params['node'] !== undefined,
  );
  const told = [...steps, ...outcome.findings].map(nameOf);
  return [...new Set(struck.map(nameOf))].filter((name) => !told.includes(name));
}

export function sumUp(report: Report): Sentence {
  const failed = report.results.filter(
    (result) => rowOf(result, report)?.verdict === 'fails',
  ).length;
  const drills = report.results.filter(({ shown }) => shown !== undefined).length;
  const contexts = {
    unwell: report.survey.troubles.length > 0,
    empty: drills === 0,
    none: failed === 0,
  };
  return sentence('report.sum', {
    failed,
    drills,
    context: Object.entries(contexts).find(([, isIt]) => isIt)?.[0] ?? '',
  });
}

/** Where the visitors go, and what else the results rest on. */
export function wordCoverage({
  survey: { visited, unvisited },
  plan,
}: Report): readonly Sentence[] {
  const isOfReal = plan.subject.objects.some(isOfRealCluster);
  return [
    visited.length > 0 && sentence('assumed.visited', { services: visited.join(', ') }),
    unvisited.length > 0 && sentence('assumed.unvisited', { workloads: unvisited.join(', ') }),
    isOfReal && sentence('assumed.volumes'),
    isOfReal && sentence('assumed.unseen-calls'),
    sentence('assumed.own'),
    !isOfReal && sentence('assumed.simulated'),
  ].filter((each) => each !== false);
}

/** Each assumption and its value. */
export function listAssumptions(
  { plan: { assumptions }, survey }: Report,
  say: Say,
): readonly (readonly [string, string])[] {
  const seconds = (ms: number) => say(sentence('assumed.seconds', { value: ms / 1000 }));
  const callers = survey.calls.filter(({ callees }) => callees.length > 0);
  return [
    [say(sentence('assumed.listens')), seconds(assumptions.listensAfterMs)],
    [say(sentence('assumed.stops')), seconds(assumptions.stopsAfterMs)],
    [
      say(sentence('assumed.cpu')),
      say(sentence('assumed.milliseconds', { value: assumptions.cpuPerRequestMs })),
    ],
    [say(sentence('assumed.failed')), say(sentence(`assumed.failed.${assumptions.onFailedCall}`))],
    [say(sentence('assumed.rate')), String(assumptions.ratePerSecond)],
    ...callers.map(
      ({ caller, callees }) =>
        [say(sentence('assumed.caller', { caller })), callees.join(', ')] as const,
    ),
  ];
}

/** The application's namespace or its only workload. Undefined if neither names it. */
export function nameApplication(workloads: readonly string[]): string | undefined {
  const parts = workloads.map((ref) => ref.split('/'));
  const [namespace, ...others] = new Set(parts.map(([, each]) => each));
  if (others.length === 0 && namespace !== 'default') return namespace;
  return parts.length === 1 ? parts[0]?.[2] : undefined;
}
