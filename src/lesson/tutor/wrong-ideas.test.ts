import { describe, expect, it } from 'vitest';
import type { SceneRecord } from '#scene/record/records.ts';
import type { LearnerCommand } from '#session/protocol.ts';
import { inEnglish } from '../testing/in-english.ts';
import { typed } from '../testing/typed.ts';
import {
  findBypass,
  findManagedTarget,
  findSwappedPair,
  findWrongNamespace,
  findWrongPort,
} from './misconceptions.ts';
import { findOverlap } from './overlap.ts';

const viewOf = (...records: readonly object[]) => ({ records: () => records as SceneRecord[] });

describe('working on what a workload manages', () => {
  const change = { namespace: 'default', what: 'changed', isOwned: false, fields: {} } as const;
  const solution = [
    { ...change, kind: 'Service', name: 'web' },
    { ...change, kind: 'Deployment', name: 'web' },
    { ...change, kind: 'Deployment', name: 'api', what: 'created' },
    { ...change, kind: 'StatefulSet', name: 'db', namespace: 'shop' },
  ] as const;
  const recreated =
    'The Deployment `web` replaces its pods from its own template, so they get its settings again. Change the Deployment instead.';
  const managed =
    '`web-1` is managed by the Deployment `web`, so changes made to it directly don’t last. Change the Deployment instead.';

  it.each([
    ['pod "web-1" deleted from default namespace', recreated],
    ['pod "web-1" force deleted', recreated],
    ['deployment.apps/web restarted', recreated],
    ['replicaset.apps/web-1 scaled', managed],
    ['pod/web-1 image updated', managed],
    ['The Pod "web-1" is invalid: spec: Forbidden', managed],
    ['pod/web-1 labeled', ''],
    ['pod "webapp-1" deleted', ''],
    ['pod "api-1" deleted', ''],
    ['pod "db-0" deleted', ''],
  ])('%s', (output, remark) => {
    expect(inEnglish(findManagedTarget(typed('kubectl', { output }), solution))).toBe(remark);
  });
});

describe('the wrong namespace', () => {
  const wanted = ['kubectl get pods -n shop', 'kubectl events -n shop', 'kubectl get secrets'];
  const usedInsteadOf = (used: string, namespace: string) =>
    `That command used the \`${used}\` namespace, not \`${namespace}\`. \`-n\` sets the namespace. By default, kubectl uses \`default\`.`;
  const find = (turns: readonly LearnerCommand[], visible = 'Look in `shop`.') =>
    inEnglish(findWrongNamespace(turns, wanted, visible));

  it.each<[line: string, remark: string, fields?: Partial<LearnerCommand>]>([
    ['k get po --watch', usedInsteadOf('default', 'shop')],
    ['ls; kubectl -n blog get pods', usedInsteadOf('blog', 'shop')],
    ['kubectl get events', usedInsteadOf('default', 'shop')],
    ['kubectl get secrets -n shop', usedInsteadOf('shop', 'default'), { output: 'No resources' }],
    ['kubectl get secrets -n blog', ''],
    ['kubectl get pods --namespace=shop', ''],
    ['kubectl get pods -A', ''],
    ['kubectl get nodes', ''],
    ['kubectl get pods', '', { exitCode: 1 }],
    ['kubectl get pods -f a.yaml', '', { manifest: 'namespace: shop' }],
  ])('%s', (line, remark, fields) => {
    expect(find([typed('pwd'), typed('ls'), typed(line, fields)])).toBe(remark);
  });

  it('may have been set in the context', () => {
    const setContext = typed('kubectl config set-context --current --namespace=shop');
    expect(find([setContext, typed('kubectl get pods')])).toBe('');
  });

  it('isn’t given away if the learner has to find it', () => {
    expect(find([typed('kubectl get pods')], 'Find the pods.')).toBe('');
  });
});

describe('an imperative command', () => {
  const notInFile =
    'That changed the cluster directly, without using `web.yaml`. In this step, make the change by applying the file.';
  const notInRelease =
    'That changed the cluster directly, so Helm has no record of it. In this step, make the change with `helm`.';

  it.each<[line: string, wanted: string[], file: string | undefined, remark: string]>([
    ['kubectl scale deploy web --replicas=3', [], 'web.yaml', notInFile],
    ['k -n shop create deployment web', ['helm list', 'ls'], 'web.yaml', notInFile],
    ['kubectl edit deploy web', ['helm upgrade web .'], undefined, notInRelease],
    ['kubectl edit deploy web', ['kubectl edit deploy web'], undefined, ''],
    ['kubectl scale -f web.yaml --replicas=3', [], 'web.yaml', ''],
    ['kubectl run web --dry-run=client', [], 'web.yaml', ''],
    ['echo kubectl scale', [], 'web.yaml', ''],
  ])('%s instead of %j', (line, wanted, file, remark) => {
    expect(inEnglish(findBypass(line, wanted, file))).toBe(remark);
  });
});

it.each([
  [
    'prod=env',
    'The two sides of `prod=env` are swapped. The name goes first, then the value. Replace `prod=env` with `env=prod`.',
  ],
  ['env=prod', ''],
  ['web=web', ''],
])('checks the sides of %s', (pair, remark) => {
  const wanted = ['kubectl label pod a env=prod', 'kubectl set image web=web'];
  expect(inEnglish(findSwappedPair(`kubectl label pod a ${pair}`, wanted))).toBe(remark);
});

describe('a request to the wrong port', () => {
  const service = (name: string, summary: string) => ({
    table: 'object',
    kind: 'Service',
    namespace: 'default',
    name,
    summary,
  });
  const view = viewOf(
    { table: 'node', name: 'worker' },
    { table: 'object', kind: 'Ingress', namespace: 'default', name: 'web', summary: '8080/TCP' },
    service('db', 'ClusterIP None 5432/TCP'),
    service('mail', 'ExternalName mail.example.com'),
    service('web', 'NodePort 10.96.0.7 80:30080/TCP,443:30443/TCP'),
  );

  it.each([
    [
      'kubectl exec client -- curl http://web:8080/health',
      'The Service `web` has no port 8080. Its `port` is 80, 443. Clients connect to the Service’s `port`, and it forwards to `targetPort` on the pod.',
    ],
    [
      'wget -qO- worker:80',
      'No Service has the node port 80. A Service’s `port` is on the Service’s own address. On a node, connect to its `nodePort`.',
    ],
    ['curl worker:30000 -s', 'No Service has the node port 30000.'],
    ['curl worker:30443', ''],
    ['curl worker:10250', ''],
    ['curl web:30000', ''],
    ['kubectl exec client -- curl web:443', ''],
    ['kubectl exec client -n shop -- curl web:8080', ''],
    ['kubectl exec client -- curl db:8080', ''],
    ['kubectl exec client -- curl mail:25', ''],
    ['kubectl exec client -- curl web', ''],
  ])('%s', (line, remark) => {
    expect(inEnglish(findWrongPort(line, view))).toBe(remark);
  });
});

describe('a copied Deployment', () => {
  const pod = (workload: string, hash: string, fields: object) => ({
    table: 'pod',
    namespace: 'default',
    owner: { kind: 'ReplicaSet', name: `${workload}-${hash}` },
    labels: { app: 'web', 'pod-template-hash': hash },
    createdMs: 5000,
    ...fields,
  });

  it.each([
    [
      'with the same labels',
      pod('blog', 'b2', {}),
      'The `blog` and `web` pods have the same labels, so their selectors overlap. A Service for one would also send traffic to the other.',
    ],
    ['with its own labels', pod('blog', 'b2', { labels: { app: 'blog' } }), ''],
    ['in another namespace', pod('blog', 'b2', { namespace: 'shop' }), ''],
    ['that is being deleted', pod('blog', 'b2', { mark: 'terminating' }), ''],
    ['from before the step', pod('blog', 'b2', { createdMs: 4000 }), ''],
    ['that is only a new revision', pod('web', 'b2', {}), ''],
    ['that is a bare pod', pod('blog', 'b2', { owner: null }), ''],
  ])('%s', (_, copy, remark) => {
    const view = viewOf({ table: 'node' }, pod('web', 'a1', { createdMs: 0 }), copy);
    expect(inEnglish(findOverlap(view, 5900))).toBe(remark);
  });
});
