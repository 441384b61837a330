// Which row and layer the map opens for an input or a problem, on literals.
import { expect, it } from 'vitest';
import type { Problem } from '../../judge/diagnosis/problem.ts';
import { crashing, LiteralCluster } from '../../judge/diagnosis/testing/literal-cluster.ts';
import type { Effect } from '../../judge/effects/effect.ts';
import { focusOfInput, focusOfProblem } from './choose-focus.ts';
import { controlPlaneId, rowId } from './focus.ts';

const app = new LiteralCluster()
  .controlPlane()
  .workload('web', { container: { envFrom: [{ configMapRef: { name: 'settings' } }] } })
  .workload('db', { app: crashing() })
  .workload('client')
  .service('web')
  .service('orphan')
  .ingress('web')
  .policy('db', {})
  .application();

const [web, db, client] = ['web', 'db', 'client'].map((name) => rowId('Deployment', 'team', name));

/** The user creates an object, or else adds the fields of `change` to it. */
function write(path: string, change?: object, actor = 'user'): Effect {
  const [kind, name] = path.split('/');
  const before = { kind, metadata: { name } };
  const data = change
    ? { action: 'update', before, object: { ...before, ...change } }
    : { action: 'create', object: before };

  return { actor, object: `${kind}/team/${name}`, data: { type: 'write', ...data } } as Effect;
}

const template = (spec: object) => ({ spec: { template: { spec } } });
const resources = { containers: [{ resources: { limits: { cpu: '1' } } }] };

it.each<[string, object | undefined, string | undefined, string]>([
  ['Deployment/web', { spec: { replicas: 3 } }, web, 'status'],
  ['Deployment/web', template(resources), web, 'resources'],
  ['Deployment/web', template({ nodeSelector: { disk: 'ssd' } }), web, 'labels'],
  ['Deployment/web', template({ volumes: [{ name: 'data' }] }), web, 'storage'],
  ['Deployment/web', template({ ...resources, nodeSelector: { disk: 'ssd' } }), web, 'status'],
  ['Deployment/web', { ...template(resources), status: { replicas: 1 } }, web, 'resources'],
  ['Pod/web-0', { metadata: { labels: { a: 'b' }, resourceVersion: '2' } }, web, 'labels'],
  ['ReplicaSet/web-v1', undefined, web, 'status'],
  ['Service/web', undefined, web, 'network'],
  ['Service/web', { spec: { selector: { app: 'web' } } }, web, 'labels'],
  ['Ingress/site', undefined, web, 'network'],
  ['NetworkPolicy/fence', undefined, db, 'network'],
  ['ConfigMap/settings', undefined, web, 'storage'],
  ['ConfigMap/unused', undefined, undefined, 'storage'],
])('writing %s with %j opens %s in %s', (path, change, row, layer) => {
  const rows = row === undefined ? [] : [row];
  const focus = focusOfInput(app, [write(path, change)]);
  expect(focus).toMatchObject({ subject: rows, rows, layer, isFinal: false });
});

const fault = (machine: string, what = {}) =>
  ({ place: { machine }, data: { type: 'fault', what } }) as Effect;
const exit = (isLast: boolean) => ({ data: { type: 'exit', isLast } }) as Effect;
const created = write('Deployment/web');

it.each<[string, Effect[], object]>([
  [
    'healthy workloads',
    [created, write('Deployment/client')],
    { subject: [], rows: [web, client] },
  ],
  ['a failing workload among others', [created, write('Deployment/db')], { subject: [db] }],
  ['a new workload', [created], { subject: [web], change: 'creation' }],
  ['a new template', [write('Deployment/web', template(resources))], { change: 'rollout' }],
  ['scaling', [write('Deployment/web', { spec: { replicas: 3 } })], { change: undefined }],
  ['a command that is not the last', [created, exit(false)], { isFinal: false }],
  ['the last command', [created, exit(false), exit(true)], { isFinal: true }],
  ['a fault on a master', [fault('m1')], { subject: [controlPlaneId], isFinal: true }],
  [
    'cutting off a master',
    [fault('', { rule: { from: ['w1', 'w2'], to: ['m1'] } })],
    { subject: [controlPlaneId] },
  ],
])('the focus for %s', (_, effects, expected) => {
  expect(focusOfInput(app, effects)).toMatchObject(expected);
});

it.each([
  ["a controller's write", write('Pod/web-0', undefined, 'controller')],
  ['a fault on a worker', fault('w1')],
  ['cutting off a worker', fault('', { rule: { from: ['m1', 'w2'], to: ['w1'] } })],
])('%s leaves the focus as it is', (_, effect) => {
  expect(focusOfInput(app, [effect])).toBeUndefined();
});

it.each<[string, string | undefined, object]>([
  ['Cluster//', undefined, { subject: [controlPlaneId], layer: 'status' }],
  ['Node//m1', undefined, { subject: [controlPlaneId] }],
  ['Node//w1', 'spec.taints', { subject: [], rows: [], layer: 'labels' }],
  ['Deployment/team/db', 'spec.template.spec.volumes', { subject: [db], layer: 'storage' }],
  ['Service/team/web', undefined, { rows: [web], layer: 'network' }],
  [
    'Service/team/orphan',
    'spec.selector',
    { subject: [], rows: [rowId('Service', 'team', 'orphan')] },
  ],
])('a problem with %s at %s has the focus %j', (object, field, expected) => {
  const places = field === undefined ? [] : [{ object, field: field.split('.') }];
  expect(focusOfProblem(app, { object, places } as unknown as Problem)).toMatchObject(expected);
});
