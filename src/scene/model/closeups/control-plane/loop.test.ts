// The control loop close-up: desired and current counts for each kind of workload.
import { expect, it } from 'vitest';
import { loopModel } from './loop.ts';
import { LiteralHistory, ownedBy } from '../testing/literal-history.ts';

const template = { spec: { containers: [{ name: 'app', image: 'nginx' }] } };
const modelOf = (history: LiteralHistory, kind: string) =>
  loopModel(history.step(), { name: 'loop', ref: `${kind}/shop/web` });
const deployment = () =>
  new LiteralHistory().put('Deployment', 'web', { spec: { replicas: 5, template } });

function withPods() {
  const metadata = ownedBy('ReplicaSet', 'web-1');
  return deployment()
    .put('ReplicaSet', 'web-1', {
      metadata: ownedBy('Deployment', 'web'),
      spec: { replicas: 4, template },
    })
    .pod('running', { metadata })
    .pod('leaving', { metadata: { ...metadata, deletionTimestamp: '1970-01-01T00:00:30Z' } })
    .pod('unrelated');
}

it('wants a ReplicaSet for a new Deployment', () => {
  expect(modelOf(deployment(), 'Deployment')).toMatchObject({
    controller: 'Deployment',
    unit: 'sets',
    wanted: 1,
    there: 0,
  });
  expect(modelOf(deployment(), 'StatefulSet')).toBeUndefined();
});

it("shows a terminating pod, but doesn't count it", () => {
  expect(modelOf(withPods(), 'Deployment')).toMatchObject({
    controller: 'ReplicaSet',
    unit: 'pods',
    wanted: 4,
    there: 1,
    isActing: false,
    owners: [
      { name: 'web', field: 'replicas: 5' },
      { name: 'web-1', field: 'replicas: 4' },
    ],
    pods: {
      shown: [
        { name: 'leaving', state: 'terminating' },
        { name: 'running', state: 'ready' },
      ],
    },
  });
});

it.each([
  ['too-few', { wanted: 7, there: 5, plannedPods: 2, isActing: true }],
  ['too-many', { wanted: 7, there: 9, plannedPods: 0, isActing: true }],
] as const)('draws the numbers of the decision %s', (says, expected) => {
  const decision = { says, wanted: 7, count: 2 };
  const subject = { name: 'loop', ref: 'ReplicaSet/shop/web-1', decision } as const;
  expect(loopModel(withPods().step(), subject)).toMatchObject(expected);
});

it.each([
  ['Job', { parallelism: 3, completions: 9 }, { succeeded: 2 }, 3],
  ['Job', { parallelism: 3, completions: 9 }, { succeeded: 8 }, 1],
  ['Job', { parallelism: 3 }, {}, 3],
  ['Job', { parallelism: 3 }, { succeeded: 1 }, 0],
  ['Job', { completions: 9 }, { conditions: [{ type: 'Failed', status: 'True' }] }, 0],
  ['DaemonSet', {}, { desiredNumberScheduled: 6 }, 6],
  ['StatefulSet', {}, {}, 1],
])('a %s with %j and %j wants %i pods', (kind, spec, status, wanted) => {
  const history = new LiteralHistory().put(kind, 'web', { spec, status });
  expect(modelOf(history, kind)).toMatchObject({ controller: kind, wanted });
});

it("shows a CronJob's own controller, its next runs and its latest Job", () => {
  const history = new LiteralHistory().put('CronJob', 'web', { spec: { schedule: '@daily' } });
  expect(modelOf(history, 'CronJob')).toMatchObject({
    unit: 'jobs',
    owners: [{ field: 'schedule: @daily' }],
    nextRunsMs: [86_400_000, 172_800_000, 259_200_000],
  });

  const job = { metadata: ownedBy('CronJob', 'web'), spec: {} };
  history.at(1).put('Job', 'older', job).at(2).put('Job', 'newer', job);

  const owners = [{ name: 'web' }, { name: 'newer' }];
  const loop = { controller: 'CronJob', owners };
  expect(modelOf(history, 'CronJob')).toMatchObject({ ...loop, wanted: 1, isActing: true });
  expect(modelOf(history.at(3), 'CronJob')).toMatchObject({ ...loop, wanted: 0, isActing: false });
  history.put('CronJob', 'web', { spec: { schedule: '@daily', suspend: true } });
  expect(modelOf(history, 'CronJob')?.nextRunsMs).toEqual([]);
});

it("names the claims of a StatefulSet's pods", () => {
  const volumes = [
    { name: 'tmp' },
    { name: 'data', persistentVolumeClaim: { claimName: 'data-web-0' } },
  ];
  const history = new LiteralHistory().put('StatefulSet', 'web', { spec: {} });
  history.pod('web-0', { metadata: ownedBy('StatefulSet', 'web'), spec: { volumes } });
  expect(modelOf(history, 'StatefulSet')?.claims).toEqual({ 'shop/web-0': 'data-web-0' });
});

it("deletes none of a work queue's other pods when the first has succeeded", () => {
  const history = new LiteralHistory()
    .put('Job', 'web', { spec: { parallelism: 2, template }, status: { succeeded: 1, active: 1 } })
    .pod('worker', { metadata: ownedBy('Job', 'web') });
  expect(modelOf(history, 'Job')).toMatchObject({ wanted: 1, there: 1 });
});
