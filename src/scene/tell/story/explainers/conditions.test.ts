// Tests, on literals, that an explainer says only what its effect and the cluster show.
import { expect, it } from 'vitest';
import { LiteralHistory, ownedBy } from '../../../model/closeups/testing/literal-history.ts';
import type { Effect } from '../../../judge/effects/effect.ts';
import type { Explainer, StoryContext } from '../explainer.ts';
import { say } from '../testing/words.ts';
import { aboutObject } from './kinds.ts';
import { namespaceDefaults } from './lifecycle.ts';
import { localPort } from './network.ts';
import { nodeStatus } from './node-status.ts';
import { accessReview } from './permissions.ts';
import { podReady, startFailure } from './pod-start.ts';
import type { ApiResult } from '../../../judge/effects/api-result.ts';
import { mergeResults } from './read-result.ts';
import { rejection } from './rejection.ts';
import { removal } from './removal.ts';
import { ownership, replicaCount } from './replicas.ts';
import { endpointsRemoved } from './services.ts';
import { taintEviction } from './taints.ts';

const place = { machine: 'w1', process: 'kube-controller-manager' };
const effect = (data: object, fields: object = {}) =>
  ({ event: 9, atMs: 0, actor: 'user', place, data, ...fields }) as Effect;

/** What the explainer says about the last of the effects: each sentence, and its term. */
function tell(explainer: Explainer, effects: readonly Effect[], history = new LiteralHistory()) {
  const last = effects.at(-1) as Effect;
  const story = {
    root: { id: 1, atMs: 0, data: { type: 'shell.line' } },
    effects,
    command: effects,
    isMainCommand: true,
    followed: {},
    at: () => history.snapshot(),
  } as unknown as StoryContext;
  if (explainer.matches?.(last, story) === false) return '';

  return [...explainer.explain([last], story)]
    .flatMap(({ sentence, about }) => (about ? [sentence, about] : sentence))
    .map((each) => say('en', each))
    .join(' ');
}

const request = { kind: 'Pod', namespace: 'shop', name: '', verb: 'create', subresource: '' };
const rejected = (data: object, actor = 'replicaset-controller') =>
  effect(
    { type: 'rejection', code: 403, stage: 'admit', message: '', request, ...data },
    { actor },
  );

it('omits a rejection in a namespace that another input is deleting', () => {
  const metadata = { deletionTimestamp: '2026-01-01T00:00:00Z' };
  const deleting = new LiteralHistory().put('Namespace', 'shop', { metadata });

  expect(tell(rejection, [rejected({})], deleting)).toBe('');
  expect(tell(rejection, [rejected({})])).toContain('FailedCreate');
});

it('mentions FailedCreate only for pods', () => {
  const secret = rejected({ request: { ...request, kind: 'Secret' } });
  expect(tell(rejection, [secret])).toContain('**Admission** looks at the object itself');
});

it("doesn't say that a bad read fails validation", () => {
  const bad = (verb: string) =>
    rejected({ code: 400, stage: 'store', request: { ...request, verb } }, 'user');

  expect(tell(rejection, [bad('list')])).toContain('with code 400');
  expect(tell(rejection, [bad('create')])).toContain('fails validation');
});

it('shows the quota that the error names', () => {
  const history = new LiteralHistory().put('ResourceQuota', 'a').put('ResourceQuota', 'team');
  const message = 'exceeded quota: team, requested: pods=1, used: pods=2, limited: pods=2';
  expect(tell(rejection, [rejected({ plugin: 'ResourceQuota', message })], history)).toContain(
    'how much of ResourceQuota team is',
  );
});

it.each([
  [1, 'because web needs 1'],
  [3, 'creates'],
])("gives a ReplicaSet's size as the reason only if it's the workload's (%i)", (replicas, text) => {
  const history = new LiteralHistory().put('Deployment', 'web', { spec: { replicas } });
  const decision = { says: 'too-few', wanted: 1, count: 1 };
  const metadata = { name: 'a', namespace: 'shop', ...ownedBy('ReplicaSet', 'web-1') };
  const effects = [
    effect({ type: 'controller.decided', key: 'shop/web-1', decision }, { event: 2 }),
    effect(
      { type: 'write', action: 'create', object: { kind: 'Pod', metadata } },
      { actor: 'replicaset-controller', object: 'Pod/shop/a', workload: 'Deployment/shop/web' },
    ),
  ];

  expect(tell(replicaCount, effects, history)).toContain(text);
});

it.each([
  ['Never', false],
  ['Always', true],
])('promises a retry of a failed command by the restartPolicy %s', (restartPolicy, retries) => {
  const failed = effect(
    { type: 'kubelet.container-failed', reason: 'RunContainerError' },
    { object: 'Pod/shop/a', pod: { metadata: {}, spec: { restartPolicy } } },
  );
  expect(tell(startFailure, [failed]).includes('retrying')).toBe(retries);
});

it.each([true, false])(
  'says that a deleted policy stops applying once it is gone (%s)',
  (isGone) => {
    const ref = 'NetworkPolicy/shop/deny';
    const deletion = effect(
      { type: 'write', action: 'delete', isGone, object: { kind: 'NetworkPolicy' } },
      { object: ref, workload: ref },
    );
    expect(tell(removal, [deletion]).includes('no longer apply')).toBe(isGone);
  },
);

it.each(['create', 'update'])('says that controllers add only what they create (%s)', (action) => {
  const write = effect(
    { type: 'write', action },
    { actor: 'root-ca-cert-publisher', object: 'ConfigMap/shop/kube-root-ca.crt' },
  );
  expect(tell(namespaceDefaults, [write]).includes('Controllers add')).toBe(action === 'create');
});

it('counts the objects of every page once', () => {
  const page = (...names: string[]) =>
    ({
      request,
      count: names.length,
      objects: names.map((name) => ({ metadata: { name } })),
      columns: [{ name: 'Name', values: names }],
    }) as unknown as ApiResult;
  const first = page('a', 'b');

  expect(mergeResults(first, [first, page('c'), page('a')])).toEqual(page('a', 'b', 'c'));
});

it.each(['kubelet', 'user'])("doesn't take a user's status for the kubelet's (%s)", (actor) => {
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  const object = { kind: 'Pod', metadata: { name: 'a' }, status };
  const write = effect({ type: 'write', object, server: 'm1' }, { actor, object: 'Pod/shop/a' });
  expect(tell(podReady, [write]).includes('The kubelet reports')).toBe(actor === 'kubelet');
});

it("doesn't take the removal of the first owner for an adoption", () => {
  const ownedByAll = (...uids: string[]) => ({
    kind: 'Pod',
    metadata: { ownerReferences: uids.map((uid) => ({ kind: 'ConfigMap', uid })) },
  });
  const write = effect(
    { type: 'write', action: 'update', before: ownedByAll('a', 'b'), object: ownedByAll('b') },
    { actor: 'generic-garbage-collector', object: 'Pod/shop/a' },
  );
  expect(tell(ownership, [write])).toContain('removes an owner');
});

const tainted = { spec: { taints: [{ key: 'maint', effect: 'NoExecute' }] } };

it.each([
  [[], "doesn't tolerate"],
  [[{ operator: 'Exists', tolerationSeconds: 0 }], '0-second toleration'],
])('tells a missing toleration from one that is over (%#)', (tolerations, text) => {
  const pod = { metadata: { name: 'a' }, spec: { nodeName: 'w1', tolerations, containers: [] } };
  const deletion = effect(
    { type: 'write', action: 'delete', object: { kind: 'Pod', ...pod } },
    { actor: 'node-controller', object: 'Pod/shop/a', pod },
  );
  const history = new LiteralHistory().put('Node', 'w1', tainted);
  expect(tell(taintEviction, [deletion], history)).toContain(text);
});

it("doesn't take a port-forward without a tunnel for kubectl proxy", () => {
  const dial = effect({ type: 'net.opened', remote: '127.0.0.1:80', to: { process: 'kubectl' } });

  expect(tell(localPort, [dial])).toBe('');
  expect(tell(localPort, [effect({ type: 'response' }), dial])).toContain(
    '`kubectl proxy` on port',
  );
});

it.each([
  [[], { resourceAttributes: { verb: 'get', resource: 'pods' } }, true],
  [['system:nodes'], { resourceAttributes: { verb: 'get', resource: 'pods' } }, false],
  [['system:masters'], { resourceAttributes: { verb: 'get', resource: 'pods' } }, false],
  [[], { nonResourceAttributes: { verb: 'get', path: '/healthz' } }, false],
])('answers can-i only if the rules for resources decide it (%#)', (groups, spec, answers) => {
  const review = { ...request, id: 1, resource: 'selfsubjectaccessreviews', body: { spec } };
  const history = new LiteralHistory().trace('apiserver.authenticated', { user: 'ada', groups });
  history.request = review as unknown as LiteralHistory['request'];

  const told = tell(accessReview, [effect({ type: 'answer', request: review })], history);
  expect(told !== '').toBe(answers);
});

it.each(['kubelet', 'user'])('says that the kubelet reports only its own writes (%s)', (actor) => {
  const node = (status: string) => ({
    kind: 'Node',
    status: { conditions: [{ type: 'Ready', status }] },
  });
  const write = effect(
    { type: 'write', action: 'update', before: node('True'), object: node('False') },
    { actor, object: 'Node//w2' },
  );
  expect(tell(nodeStatus, [write]).includes('The kubelet reports')).toBe(actor === 'kubelet');
});

it.each([
  ['v1', 'Service', '**Service**'],
  ['example.com/v1', 'Service', '**custom resource**'],
  ['apiextensions.k8s.io/v1', 'CustomResourceDefinition', '**CustomResourceDefinition**'],
])('defines a kind by its API group too (%s %s)', (apiVersion, kind, term) => {
  const about = aboutObject({ apiVersion, kind, metadata: { name: 'a' } });
  expect(about && say('en', about)).toContain(term);
});

it.each([0, 1])('says that a Service is empty only if its other slices are (%i)', (others) => {
  const endpoints = [{ addresses: [], targetRef: { name: 'a' } }];
  const history = new LiteralHistory()
    .put('Service', 'web', { spec: { selector: { app: 'web' } } })
    .put('EndpointSlice', 'web-y', {
      metadata: { labels: { 'kubernetes.io/service-name': 'web' } },
      endpoints: endpoints.slice(0, others),
    });
  const write = effect(
    { type: 'write', before: { endpoints }, object: { kind: 'EndpointSlice' } },
    { actor: 'endpointslice-controller', workload: 'Service/shop/web' },
  );

  expect(tell(endpointsRemoved, [write], history).includes('now has no ready')).toBe(others === 0);
});
