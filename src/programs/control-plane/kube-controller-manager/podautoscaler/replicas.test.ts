// Cases from the autoscaling walkthrough in the Kubernetes documentation.
import { describe, expect, it } from 'vitest';
import type { Pod, PodStatus } from '#api/generated/core-v1.ts';
import { proposeReplicas, type PodMetric, type Question } from './replicas.ts';

const nowMs = Date.parse('2026-01-01T01:00:00Z');

interface State {
  readonly uses?: number;
  readonly phase?: PodStatus['phase'];
  readonly ready?: 'True' | 'False';
  readonly startedSecondsAgo?: number;
  readonly readySecondsAgo?: number;
  readonly request?: string | undefined;
  readonly deleted?: boolean;
}

const ago = (seconds: number): string =>
  new Date(nowMs - seconds * 1000).toISOString().replace('.000', '');

function question(states: readonly State[], more: Partial<Question> = {}): Question {
  const metrics = new Map<string, PodMetric>();
  const pods = states.map(
    (
      {
        uses,
        phase = 'Running',
        ready = 'True',
        startedSecondsAgo = 1800,
        readySecondsAgo = startedSecondsAgo,
        deleted = false,
        ...state
      },
      at,
    ): Pod => {
      if (uses !== undefined) metrics.set(`p${at}`, { atMs: nowMs, windowMs: 15_000, value: uses });
      return {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: `p${at}`, ...(deleted ? { deletionTimestamp: ago(1) } : {}) },
        spec: {
          containers: [
            {
              name: 'c',
              resources:
                'request' in state && state.request === undefined
                  ? {}
                  : { requests: { cpu: state.request ?? '200m' } },
            },
          ],
        },
        status: {
          phase,
          startTime: ago(startedSecondsAgo),
          conditions: [{ type: 'Ready', status: ready, lastTransitionTime: ago(readySecondsAgo) }],
        },
      };
    },
  );

  return {
    currentReplicas: states.length,
    pods,
    metrics,
    resource: 'cpu',
    container: '',
    target: { utilization: 50 },
    isNear: (ratio) => ratio >= 0.9 && ratio <= 1.1,
    wallMs: nowMs,
    initializationMs: 300_000,
    readinessDelayMs: 30_000,
    ...more,
  };
}

describe('replicas for a measured use', () => {
  it.each<[string, readonly State[], unknown, Partial<Question>?]>([
    [
      'more when pods use more than the target',
      [{ uses: 610 }],
      { replicas: 7, average: 610, utilization: 305 },
    ],
    [
      'fewer when they use less',
      [{ uses: 20 }, { uses: 20 }, { uses: 20 }, { uses: 20 }],
      { replicas: 1, average: 20, utilization: 10 },
    ],
    [
      'as many while the difference is small',
      [{ uses: 105 }, { uses: 110 }],
      { replicas: 2, average: 107, utilization: 53 },
    ],
    [
      'by an average value',
      [{ uses: 300 }, { uses: 100 }],
      { replicas: 4, average: 200 },
      { target: { average: 100 } },
    ],
    [
      'an unready pod is idle where there are to be more',
      [{ uses: 300 }, { uses: 300 }, { phase: 'Pending' }],
      { replicas: 6, average: 300, utilization: 150 },
    ],
    [
      'a pod without figures is busy where there are to be fewer',
      [{ uses: 40 }, { uses: 40 }, {}],
      { replicas: 3, average: 40, utilization: 20 },
    ],
    [
      'a pod that is going does not count',
      [{ uses: 100 }, { uses: 900, deleted: true }],
      { replicas: 2, average: 100, utilization: 50 },
    ],
    [
      'the cpu of a start is no load',
      [{ uses: 900, startedSecondsAgo: 20, readySecondsAgo: 10 }],
      'did not receive metrics for targeted pods (pods might be unready)',
    ],
    [
      'memory is measured from the start',
      [{ uses: 900, startedSecondsAgo: 20, readySecondsAgo: 10 }],
      { replicas: 9, average: 900 },
      { resource: 'memory', target: { average: 100 } },
    ],
    [
      'nothing without a request',
      [{ uses: 900, request: undefined }],
      'missing request for cpu in container c of Pod p0',
    ],
    ['nothing without pods', [], 'no pods returned by selector while calculating replica count'],
  ])('%s', (_, states, expected, more) => {
    expect(proposeReplicas(question(states, more))).toEqual(expected);
  });
});
