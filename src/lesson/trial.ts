// The goals that are checked on a copy of the cluster: what it asks the session to run there,
// and how it interprets the outcome.
import { saysNotSimulated } from '#lib/not-simulated.ts';
import type { Run } from '#actions/run.ts';
import { sameData } from '#scene/record/diff.ts';
import type { Stored } from '#scene/record/reducers/stored-object.ts';
import type { Served, Trial, TrialOutcome, ScriptResult } from '#session/protocol.ts';
import type { CheckBody, Comparison, Goal } from '#scene/judge/goals/goal.ts';
import type { Lesson, LessonStep } from './lesson.ts';
import { compare, measure, type Measured } from '#scene/judge/goals/measure.ts';

/** The checker's result for each checked goal, by goal id. */
export type Verdict = Readonly<Record<string, Measured>>;

type Body<Word> = CheckBody & { readonly word: Word };

const probeSpec = {
  terminationGracePeriodSeconds: 0,
  securityContext: {
    runAsNonRoot: true,
    runAsUser: 100,
    seccompProfile: { type: 'RuntimeDefault' },
  },
  containers: [
    {
      name: 'judge',
      image: 'curlimages/curl:8.11.1',
      command: ['sleep', '3600'],
      resources: {
        requests: { cpu: '10m', memory: '16Mi' },
        limits: { cpu: '10m', memory: '16Mi' },
      },
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
    },
  ],
};

/**
 * `from NAMESPACE LABELS COMMAND…` runs a command in a new pod, which the learner cannot have
 * prepared. Exit code 125 means that the pod didn't start. `blocked NAMESPACE LABELS URL` succeeds
 * if such a pod's request times out (curl's 28); a missing server would fail differently. `tell ID`
 * prints a marker, which the page replaces with the step's text for that id (trial-feedback.ts).
 */
const prelude = `from() {
  local ns=$1 labels=$2 pod=judge-$RANDOM code=0
  shift 2
  kubectl run $pod -n $ns -l $labels --image=judge --overrides='${JSON.stringify({ spec: probeSpec })}' > /dev/null || return 125
  kubectl wait pod/$pod -n $ns --for=condition=Ready --timeout=60s > /dev/null || return 125
  sleep 1
  kubectl exec $pod -n $ns -- "$@" || code=$?
  kubectl delete pod $pod -n $ns > /dev/null
  return $code
}
blocked() {
  local code=0
  from $1 $2 curl -sS -m 2 -o /dev/null $3 || code=$?
  [ $code != 0 ] || echo "$2 ($1) -> $3: OK"
  [ $code = 28 ]
}
tell() { echo "[[$1]]"; }
set -e
`;

/**
 * Whether a goal is checked on a copy of the cluster. All of a task's goals are, so that its
 * verdict depends only on the run.
 */
export function isTried({ task }: Pick<Lesson, 'task'>, { body }: Goal): boolean {
  return task !== undefined || body.word === 'try' || body.word === 'kept' || body.word === 'lost';
}

/** The step started at `sinceMs`, and the learner's work ends at `untilMs`. */
export function trialOf({ checks }: LessonStep, run: Run, sinceMs: number, untilMs: number): Trial {
  const bodies = checks.map(({ body }) => body);
  return {
    run,
    sinceMs,
    untilMs,
    kinds: bodies.flatMap((body) => (body.word === 'kept' ? [body.kind] : [])),
    tries: bodies
      .filter((body) => body.word === 'try')
      .map(({ script, limitMs, visitors }) => ({ script: prelude + script, limitMs, visitors })),
  };
}

/** Determines from a trial's outcome whether each of the step's checked goals is met. */
export function verdictOf(lesson: Lesson, { checks }: LessonStep, outcome: TrialOutcome): Verdict {
  const tries = checks.filter(({ body }) => body.word === 'try');
  const checker = (check: Goal): Measured => {
    const { body } = check;
    if (body.word === 'try')
      return checkTry(body, outcome.tried[tries.indexOf(check)] as ScriptResult);
    if (body.word === 'kept') return checkKept(body, outcome);
    if (body.word === 'lost') return checkVisits(body.count, outcome.served);
    return measure(body, { records: () => outcome.records });
  };

  return Object.fromEntries(
    checks.filter((check) => isTried(lesson, check)).map((check) => [check.id, checker(check)]),
  );
}

/** The learner sees this many lines and characters from the end of a script's output. */
const shown = { lines: 3, characters: 200 };

/**
 * Whether a line is only noise: kubectl exec's own messages, or a warning about a field that the
 * learner was free to set.
 */
const isNoise = (line: string): boolean =>
  /^command terminated with exit code \d+$/.test(line) ||
  (line.startsWith('Warning: ') && saysNotSimulated(line));

function checkTry(
  { exit, has, lacks, is, visitors }: Body<'try'>,
  { exitCode, output, served }: ScriptResult,
): Measured {
  const text = output
    .split('\n')
    .filter((line) => !isNoise(line))
    .join('\n')
    .trim();
  const met =
    exitCode !== undefined &&
    compare(exitCode, exit) &&
    has.every((each) => text.includes(each)) &&
    !lacks.some((each) => text.includes(each)) &&
    (is === undefined || text === is);
  if (met && visitors !== undefined && served !== undefined)
    return checkVisits(visitors.lost, served);

  // An error message starts with what went wrong, so truncate a long line at the end.
  const shorten = (line: string) =>
    line.length > shown.characters
      ? `${line.slice(0, shown.characters).replace(/ \S*$/, '')} …`
      : line;
  const tail = text.split('\n').slice(-shown.lines).map(shorten).join('\n');
  return { met, now: { kind: 'output', value: tail, isLate: exitCode === undefined } };
}

function checkVisits(allowed: Comparison, { ok, lost, wasStopped }: Served): Measured {
  return {
    met: !wasStopped && ok > 0 && compare(lost, allowed),
    now: { kind: 'lost', value: lost, of: ok + lost, wasStopped },
  };
}

function checkKept(
  { kind, namespace, name, fields }: Body<'kept'>,
  { before, after }: TrialOutcome,
): Measured {
  const isMeant = ({ kind: its, metadata }: Stored, wanted: string | undefined) =>
    its === kind &&
    (metadata?.namespace ?? namespace) === namespace &&
    (wanted === '' || metadata?.name === wanted);
  const guarded = before.filter((each) => isMeant(each, name));
  const changed = (object: string, field: string): Measured => ({
    met: false,
    now: { kind: 'changed', value: object, field },
  });
  if (guarded.length === 0) return changed(`${kind} ${name}`, '');
  for (const old of guarded) {
    const object = `${kind} ${old.metadata?.name}`;
    const now = after.find((each) => isMeant(each, old.metadata?.name));
    if (now === undefined || now.metadata?.deletionTimestamp !== undefined)
      return changed(object, '');

    const field = fields.find(
      (path) => !sameData(valuesAt(old, path.split('.')), valuesAt(now, path.split('.'))),
    );
    if (field !== undefined) return changed(object, field);
    // A workload that was scaled to zero counts as changed. Otherwise the learner could leave its
    // spec alone and serve from a different workload.
    if (isScaledToZero(now) && !isScaledToZero(old)) return changed(object, 'spec.replicas');
  }

  return { met: true, now: undefined };
}

const isScaledToZero = (object: Stored): boolean => valuesAt(object, ['spec', 'replicas']) === 0;

/** When the path reaches a list, it continues into each item. */
function valuesAt(value: unknown, path: readonly string[]): unknown {
  const [key, ...rest] = path;
  if (key === undefined) return value;
  if (Array.isArray(value)) return value.map((item) => valuesAt(item, path));
  return typeof value === 'object' && value !== null
    ? valuesAt((value as Record<string, unknown>)[key], rest)
    : undefined;
}
