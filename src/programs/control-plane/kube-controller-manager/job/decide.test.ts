// How a Job counts its pods, when it has finished, and what it starts next, on literals.
import { expect, it } from 'vitest';
import type { Job } from '#api/generated/batch-v1.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { formatTime } from '#lib/time.ts';
import {
  backoffLeftMs,
  computeWantedActive,
  countPods,
  decideOutcome,
  failureCountAnnotation,
  failuresOf,
  firstIndexes,
  formatIndexes,
  indexAnnotation,
  indexBackoffLeftMs,
  trackingFinalizer,
} from './decide.ts';

const jobOf = (spec: object, status: object = {}) =>
  ({
    metadata: { name: 'job' },
    spec: { template: { spec: { restartPolicy: 'Never' } }, ...spec },
    status: { startTime: formatTime(0), ...status },
  }) as unknown as Job;

/** `state` is `runs`, `deleted`, `evicted` or an exit code. A pod ends at the second `second`. */
function podOf(state: string, index: number, { second = 0, failures = 0, restartCount = 0 } = {}) {
  const exitCode = state === 'evicted' ? 137 : Number(state);
  const hasEnded = !Number.isNaN(exitCode);
  const endedPhase = exitCode === 0 ? 'Succeeded' : 'Failed';
  const terminated = hasEnded ? { exitCode, finishedAt: formatTime(second * 1000) } : undefined;

  return {
    metadata: {
      name: `p${index}`,
      namespace: 'default',
      uid: `p${index}`,
      finalizers: [trackingFinalizer],
      annotations: { [indexAnnotation]: `${index}`, [failureCountAnnotation]: `${failures}` },
      deletionTimestamp: state === 'deleted' ? formatTime(0) : undefined,
    },
    status: {
      phase: hasEnded ? endedPhase : 'Running',
      conditions: [{ type: state === 'evicted' ? 'DisruptionTarget' : 'Ready', status: 'True' }],
      containerStatuses: [{ name: 'main', restartCount, state: { terminated } }],
    },
  } as unknown as Pod;
}

/** One word for each index. */
const podsOf = (text: string) => (text.match(/\S+/g) ?? []).map((state, at) => podOf(state, at));

function outcomeOf(job: Job, pods: readonly Pod[]): string | undefined {
  const outcome = decideOutcome(job, countPods(job, pods), 60_000);
  return outcome && `${outcome.type} ${outcome.reason}`;
}

const indexed = { completionMode: 'Indexed', completions: 3 };
const perIndex = { ...indexed, backoffLimitPerIndex: 0 };
const policy = (...rules: object[]) => ({ podFailurePolicy: { rules } });
const onCode = (action: string, operator = 'In', more = {}) => ({
  action,
  onExitCodes: { operator, values: [42], ...more },
});
const ignoreEvictions = policy({
  action: 'Ignore',
  onPodConditions: [{ type: 'DisruptionTarget' }],
});
const succeedsWith = (rule: object) => ({ ...indexed, successPolicy: { rules: [rule] } });

it.each<[string, object, object, object]>([
  ['runs 0 1', {}, {}, { ready: 1, terminating: 0, succeeded: 1, failed: 1 }],
  ['0 1', {}, { succeeded: 2, failed: 3 }, { succeeded: 3, failed: 4 }],
  [
    '0 1',
    {},
    { uncountedTerminatedPods: { succeeded: ['p0'], failed: ['p1'] } },
    { succeeded: 1, failed: 1, newSucceeded: [], newFailed: [] },
  ],
  ['deleted', {}, {}, { active: [], ready: 0, terminating: 1, failed: 1 }],
  ['deleted', { podReplacementPolicy: 'Failed' }, {}, { terminating: 1, failed: 0 }],
  ['evicted 1', ignoreEvictions, {}, { failed: 1 }],
  ['0 0', indexed, { completedIndexes: '0' }, { succeeded: 2 }],
  ['1 1 1 0', indexed, { completedIndexes: '1-4' }, { succeededIndexes: new Set([1, 2]) }],
])('the pods "%s" with %j and the status %j count as %j', (pods, spec, status, expected) => {
  expect(countPods(jobOf(spec, status), podsOf(pods))).toMatchObject(expected);
});

it.each<[string, object, string | undefined]>([
  ['0 runs', { completions: 2 }, undefined],
  ['0 1 0', { completions: 2 }, 'Complete CompletionsReached'],
  // Without completions, it's a work queue.
  ['', {}, undefined],
  ['0 runs', {}, undefined],
  ['0 1', {}, 'Complete CompletionsReached'],
  ['1 1 1 1 1 1', {}, undefined],
  ['1 1 1 1 1 1 1', {}, 'Failed BackoffLimitExceeded'],
  ['1', { backoffLimit: 0 }, 'Failed BackoffLimitExceeded'],
  ['runs', { activeDeadlineSeconds: 61 }, undefined],
  ['runs', { activeDeadlineSeconds: 60 }, 'Failed DeadlineExceeded'],
  ['', { activeDeadlineSeconds: 60, suspend: true }, undefined],
  ['42', policy(onCode('FailJob')), 'Failed PodFailurePolicy'],
  ['1', policy(onCode('FailJob')), undefined],
  ['1', policy(onCode('FailJob', 'NotIn')), 'Failed PodFailurePolicy'],
  ['42', policy(onCode('FailJob', 'NotIn')), undefined],
  ['42', policy(onCode('FailJob', 'In', { containerName: 'main' })), 'Failed PodFailurePolicy'],
  ['42', policy(onCode('FailJob', 'In', { containerName: 'other' })), undefined],
  ['42', policy(onCode('Count'), onCode('FailJob')), undefined],
  ['evicted', { backoffLimit: 0, ...ignoreEvictions }, undefined],
  ['1 0 runs', perIndex, undefined],
  ['1 0 0', perIndex, 'Failed FailedIndexes'],
  ['0 0 0', perIndex, 'Complete CompletionsReached'],
  ['evicted 0 0', { ...perIndex, ...ignoreEvictions }, undefined],
  ['1 0 0', { ...indexed, backoffLimitPerIndex: 1 }, undefined],
  [
    '42 0 0',
    { ...indexed, backoffLimitPerIndex: 1, ...policy(onCode('FailIndex')) },
    'Failed FailedIndexes',
  ],
  ['1 runs runs', { ...perIndex, maxFailedIndexes: 1 }, undefined],
  ['1 1 runs', { ...perIndex, maxFailedIndexes: 1 }, 'Failed MaxFailedIndexesExceeded'],
  ['0 0 runs', succeedsWith({ succeededIndexes: '0,2' }), undefined],
  ['0 runs 0', succeedsWith({ succeededIndexes: '0,2' }), 'Complete SuccessPolicy'],
  ['0 runs runs', succeedsWith({ succeededCount: 2 }), undefined],
  ['0 0 runs', succeedsWith({ succeededCount: 2 }), 'Complete SuccessPolicy'],
  ['0 runs runs', succeedsWith({ succeededIndexes: '1-2', succeededCount: 1 }), undefined],
  [
    '1 0 runs',
    succeedsWith({ succeededIndexes: '1-2', succeededCount: 1 }),
    'Complete SuccessPolicy',
  ],
])('after a minute, the pods "%s" with %j: %s', (pods, spec, expected) => {
  expect(outcomeOf(jobOf(spec), podsOf(pods))).toBe(expected);
});

it.each([
  ['FailureTarget', 'True', 'Failed Earlier'],
  ['SuccessCriteriaMet', 'True', 'Complete Earlier'],
  ['FailureTarget', 'False', 'Complete CompletionsReached'],
])('after %s=%s, a last successful pod gives %s', (type, status, expected) => {
  const job = jobOf({ completions: 1 }, { conditions: [{ type, status, reason: 'Earlier' }] });
  expect(outcomeOf(job, podsOf('0'))).toBe(expected);
});

it('names the container, code and rule that failed the Job', () => {
  const job = jobOf(policy(onCode('Ignore', 'NotIn'), onCode('FailJob')));
  expect(decideOutcome(job, countPods(job, podsOf('42')), 0)?.message).toBe(
    'Container main for pod default/p0 failed with exit code 42 matching FailJob rule at index 1',
  );
});

it.each([
  ['OnFailure', 2, [1], false],
  ['OnFailure', 2, [1, 1], true],
  ['OnFailure', 0, [0], false],
  ['OnFailure', 0, [1], true],
  ['Never', 2, [5], false],
])(
  '%s with a limit of %i and the restarts %j fails: %s',
  (restartPolicy, backoffLimit, counts, fails) => {
    const job = jobOf({ backoffLimit, template: { spec: { restartPolicy } } });
    const pods = counts.map((restartCount, at) => podOf('runs', at, { restartCount }));
    expect(outcomeOf(job, pods)).toBe(fails ? 'Failed BackoffLimitExceeded' : undefined);
  },
);

it.each<[string, object, number]>([
  ['', { completions: 5 }, 1],
  ['0 1', { completions: 5, parallelism: 3 }, 3],
  ['0 0 0 1', { completions: 5, parallelism: 3 }, 2],
  ['runs', { completions: 5, suspend: true }, 0],
  ['1', { parallelism: 3 }, 3],
  ['0 runs', { parallelism: 3 }, 1],
])('with the pods "%s" and %j, %i should be active', (pods, spec, expected) => {
  expect(computeWantedActive(jobOf(spec), countPods(jobOf(spec), podsOf(pods)))).toBe(expected);
});

it.each<[string, object, number[]]>([
  ['', indexed, [0, 1]],
  ['0 runs', indexed, [2]],
  ['1 0', indexed, [0, 2]],
  ['1 0', perIndex, [2]],
  ['deleted', indexed, [0, 1]],
  ['deleted', { ...indexed, podReplacementPolicy: 'Failed' }, [1, 2]],
])('with the pods "%s" and %j, the next two indexes are %j', (text, spec, expected) => {
  const [job, pods] = [jobOf(spec), podsOf(text)];
  expect(firstIndexes(job, countPods(job, pods), pods, 2)).toEqual(expected);
});

it.each([
  [[], ''],
  [[7, 1, 4, 3, 5], '1,3-5,7'],
  [[9, 10], '9,10'],
])('the indexes %j are written as "%s"', (indexes, text) => {
  expect(formatIndexes(new Set(indexes))).toBe(text);
});

it.each([
  ['0', 0],
  ['1', 9],
  ['1 1', 19],
  ['1 1 1', 39],
  ['1 1 1 1 1 1', 319],
  ['1 1 1 1 1 1 1', 599],
  ['1 1 0', 0],
  ['1 1 0 1', 9],
])('a second after the exit codes %s, the next pod waits %i s', (text, seconds) => {
  const pods = text.split(' ').map((code, second) => podOf(code, 0, { second }));
  expect(backoffLeftMs(pods, pods.length * 1000)).toBe(seconds * 1000);
});

it.each([
  ['1', 0, 0, 9],
  ['1', 0, 2, 39],
  ['1', 0, 9, 599],
  ['1', 1, 0, 0],
  ['runs', 0, 0, 0],
])(
  'after "%s" at index %i with %i earlier failures, index 0 waits %i s',
  (state, index, failures, seconds) => {
    const pods = [podOf(state, index, { second: 5, failures })];
    expect(indexBackoffLeftMs(failuresOf(jobOf(perIndex), pods, 0), 6000)).toBe(seconds * 1000);
  },
);
