import { expect, it } from 'vitest';
import type { PodRecord } from '#scene/record/records.ts';
import type { OpenRow } from '#scene/draw/map/open-row.ts';
import { actionsOf, canScale, scaleLine } from './row-actions.ts';
import { createRow, type Row } from '../content/rows.ts';
import { object, pod } from '../testing/literals.ts';

const open: OpenRow = {
  summary: [],
  jobs: {},
  containers: [
    { name: 'app', image: 'app:1' },
    { name: 'proxy', image: 'proxy:1' },
  ],
  port: 8080,
  isAutoscaled: false,
  isSuspended: false,
};

const actionsFor = (kind: string, row: Partial<Row> = {}, more: Partial<OpenRow> = {}) =>
  actionsOf(createRow('workload', 'row', { namespace: 'default', ...row }), object(kind, 'web'), {
    ...open,
    ...more,
  });

const owners = (...names: string[]) => ({ owners: names.map((name) => object('Job', name)) });

it.each<[string, Partial<Row>, string]>([
  ['Deployment', owners('1'), 'new-version add-service'],
  [
    'Deployment',
    { ...owners('1', '2'), pods: [pod('a', 'w1')] },
    'new-version logs roll-back add-service',
  ],
  ['Deployment', { lines: [{}] as unknown as Row['lines'] }, 'new-version'],
  ['StatefulSet', { oldPods: new Set(['a']) }, 'new-version roll-back'],
  ['DaemonSet', {}, 'new-version'],
  ['CronJob', owners('1', '2'), 'run-now suspend new-version'],
  ['Job', { pods: [pod('unscheduled', '')] }, ''],
])('the buttons of a %s (%#)', (kind, row, expected) => {
  expect(
    actionsFor(kind, row)
      .map(({ name }) => name)
      .join(' '),
  ).toBe(expected);
});

it.each<[string, string, string[], string]>([
  ['Deployment', 'new-version', ['app:1', 'proxy:2'], 'set image deployment/web proxy=proxy:2'],
  [
    'Deployment',
    'new-version',
    ['app:1', 'proxy:1'],
    'set image deployment/web app=app:1 proxy=proxy:1',
  ],
  ['Deployment', 'roll-back', [], 'rollout undo deployment/web'],
  ['Deployment', 'add-service', ['81'], 'expose deployment/web --port=81'],
  ['CronJob', 'run-now', [], 'create job web-manual-13 --from=cronjob/web'],
  ['CronJob', 'suspend', [], `patch cronjob/web -p '{"spec":{"suspend":true}}'`],
  ['CronJob', 'resume', [], `patch cronjob/web -p '{"spec":{"suspend":false}}'`],
])("a %s's %s with %j runs kubectl %s", (kind, name, values, line) => {
  const actions = actionsFor(kind, owners('web-manual-12', 'web-29000000'), {
    isSuspended: name === 'resume',
  });
  expect(actions.find((each) => each.name === name)?.line(values)).toBe(`kubectl ${line}`);
});

it.each([
  ['new-version', ['registry.io:5000/a_b/c-d:1.2@sha256:0'], ['', '-x', 'a b', 'a;ls', '$(ls)']],
  ['add-service', ['1', '65535'], ['', '0', '080', '65536', '80;ls', ' 80']],
])('%s accepts %j, and not %j', (name, valid, invalid) => {
  const [field] = actionsFor('Deployment').find((each) => each.name === name)?.fields ?? [];
  expect([...valid, ...invalid].filter((value) => field?.isValid(value))).toEqual(valid);
});

const withStates = (...states: string[]) => ({
  containers: states.map((state, at) => ({
    name: `c${at}`,
    state,
  })) as unknown as PodRecord['containers'],
});

it.each<[Partial<PodRecord>[], string]>([
  [[{}, withStates('running')], 'p1'],
  [[{ mark: 'failing' }, { mark: 'failing' }, {}], 'p1'],
  [[withStates('running', 'running')], 'p0 -c c0'],
  [[withStates('running', 'waiting')], 'p0 -c c1'],
  [[{ status: 'Init:Error' }], 'p0 --all-containers'],
])('the logs of %j are those of %s', (fields, target) => {
  const [logs] = actionsFor('Job', { pods: fields.map((each, at) => pod(`p${at}`, 'w1', each)) });
  expect(logs?.line([])).toBe(`kubectl logs ${target} --tail=20`);
});

it.each([
  ['Deployment', false, true],
  ['StatefulSet', false, true],
  ['Deployment', true, false],
  ['DaemonSet', false, false],
])('a %s that is autoscaled (%s) can be scaled: %s', (kind, isAutoscaled, expected) => {
  expect(canScale(object(kind, 'web'), { ...open, isAutoscaled })).toBe(expected);
});

it('names a namespace other than default', () => {
  const line = scaleLine(object('Deployment', 'web', { namespace: 'shop' }), 3);
  expect(line).toBe('kubectl scale deployment/web --replicas=3 -n shop');
});
