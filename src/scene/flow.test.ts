// Flows of real commands: which hops they show, in which order, and when they end.
import { beforeAll, expect, it } from 'vitest';
import { openCluster } from '#session/open-cluster.ts';
import { newRun } from '#session/opening.ts';
import { Driver } from '#session/testing/drive.ts';
import type { Hop } from './flow/hop-list.ts';

const driver = new Driver(openCluster);
beforeAll(() =>
  driver.control({
    control: 'start',
    run: newRun('single'),
    untilMs: 40_000,
    playing: true,
    speed: 10,
  }),
);

function flowOf(line: string): readonly Hop[] {
  const answer = driver.command({ do: 'run', machine: 'laptop', line });
  if (answer.kind !== 'accepted') throw new Error(`refused: ${line}`);
  driver.pass(2000);
  return driver.query({ query: 'flow', root: answer.event }) as readonly Hop[];
}

const paramsOf = (hops: readonly Hop[], key: string) =>
  hops.filter(({ sentence }) => sentence.key === key).map(({ sentence }) => sentence.params);

it('follows one of nine pods, names six others, counts the rest, and ends when all are ready', () => {
  const hops = flowOf('kubectl create deployment web --image=nginx --replicas=9');
  expect(paramsOf(hops, 'write.create')).toMatchObject([{ kind: 'ReplicaSet' }, { kind: 'Pod' }]);
  expect(paramsOf(hops, 'flow.other-pod')).toHaveLength(6);
  expect(paramsOf(hops, 'flow.more-pods')).toEqual([{ count: 2 }]);
  expect(paramsOf(hops, 'done.workload')).toMatchObject([{ kind: 'Deployment', ready: 9 }]);
  const times = hops.map(({ atMs }) => atMs);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
});

it('ends when a bare pod is ready, and when a deleted one is gone', () => {
  expect(paramsOf(flowOf('kubectl run one --image=nginx'), 'done.pod')).toMatchObject([
    { pod: 'default/one' },
  ]);
  expect(paramsOf(flowOf('kubectl delete pod one'), 'done.deleted')).toMatchObject([
    { kind: 'Pod' },
  ]);
});

it('does not end while the pods cannot start', () => {
  const stages = flowOf('kubectl create deployment bad --image=nginx:1.99').map(
    ({ stage }) => stage,
  );
  expect(stages).toContain('bind');
  expect(stages).not.toContain('done');
});

it('shows a read if the command writes nothing, and ends with the exit code of a failure', () => {
  const hops = flowOf('kubectl get pod missing');
  expect(hops.map(({ process }) => process).join()).toContain('kube-apiserver');
  expect(hops.at(-1)?.sentence).toMatchObject({ key: 'done.failed', params: { code: 1 } });
});
