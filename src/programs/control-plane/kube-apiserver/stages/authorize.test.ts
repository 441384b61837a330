import { describe, expect, it } from 'vitest';
import { missingRules } from '../rbac/escalation.ts';
import {
  authorizerOf,
  cachesWith,
  grantToAda,
  user,
  type State,
} from '../testing/literal-state.ts';

const getPod = {
  user: user('ada', 'devs'),
  verb: 'get',
  isResource: true,
  group: '',
  resource: 'pods',
  subresource: '',
  namespace: 'shop',
  name: 'web',
  path: '',
};
const readPods = { verbs: ['get'], apiGroups: [''], resources: ['pods'] };
const decide = (state: State, request: object = {}, modes?: readonly string[]) =>
  authorizerOf(cachesWith(state), modes).authorize({ ...getPod, ...request });

describe('RBAC', () => {
  it.each([
    [{}, {}, true],
    [{}, { verb: 'list' }, false],
    [{}, { group: 'metrics.k8s.io' }, false],
    [{}, { resource: 'secrets' }, false],
    [{}, { subresource: 'exec' }, false],
    [{}, { namespace: '' }, true],
    [{ verbs: ['*'] }, { verb: 'delete' }, true],
    [{ apiGroups: ['*'] }, { group: 'apps' }, true],
    [{ resources: ['*'] }, { subresource: 'exec' }, true],
    [{ resources: ['*'] }, { isResource: false, path: '/metrics' }, false],
    [{ resources: ['pods/log'] }, { subresource: 'log' }, true],
    [{ resources: ['pods/log'] }, {}, false],
    [{ resources: ['pods/*'] }, { subresource: 'log' }, false],
    [{ resources: ['*/status'] }, { subresource: 'status' }, true],
    [{ resources: ['*/status'] }, { subresource: 'exec' }, false],
    [{ resourceNames: [] }, {}, true],
    [{ resourceNames: ['web'] }, {}, true],
    [{ resourceNames: ['web'] }, { name: 'db' }, false],
    [{ resourceNames: ['web'] }, { name: '' }, false],
    [{ resourceNames: ['*'] }, {}, false],
  ])('"get pods" with %j allows %j: %s', (rule, request, allowed) =>
    expect(decide(grantToAda({ ...readPods, ...rule }), request).allowed).toBe(allowed),
  );

  it.each([
    ['/logs', '/logs', true],
    ['/logs', '/logs/a', false],
    ['/logs/*', '/logs/a', true],
    ['/logs/*', '/logs', false],
    ['*', '/metrics', true],
  ])('the URL %s allows %s: %s', (url, path, allowed) => {
    const state = grantToAda({ verbs: ['get'], nonResourceURLs: [url] });
    expect(decide(state, { isResource: false, path }).allowed).toBe(allowed);
    expect(decide(state).allowed).toBe(false);
  });

  const boundInShop = (subject: object, kind = 'Role', role = 'roles/shop/reader'): State => ({
    [role]: { rules: [readPods] },
    'rolebindings/shop/readers': { roleRef: { kind, name: 'reader' }, subjects: [subject] },
  });
  const ada = { kind: 'User', name: 'ada' };
  const robot = { kind: 'ServiceAccount', name: 'robot' };

  it.each([
    [ada, user('ada'), true],
    [ada, user('bob', 'ada'), false],
    [{ kind: 'Group', name: 'devs' }, user('bob', 'ops', 'devs'), true],
    [{ kind: 'Group', name: 'devs' }, user('devs'), false],
    [robot, user('system:serviceaccount:shop:robot'), true],
    [robot, user('system:serviceaccount:ci:robot'), false],
    [{ ...robot, namespace: 'ci' }, user('system:serviceaccount:ci:robot'), true],
    [{ ...robot, namespace: 'ci' }, user('system:serviceaccount:shop:robot'), false],
  ])('the subject %j matches %j: %s', (subject, caller, allowed) =>
    expect(decide(boundInShop(subject), { user: caller }).allowed).toBe(allowed),
  );

  it('limits a ClusterRole to the namespace of its RoleBinding', () => {
    const state = boundInShop(ada, 'ClusterRole', 'clusterroles/reader');
    expect(decide(state)).toEqual({
      allowed: true,
      reason: 'RBAC: allowed by RoleBinding "readers/shop" of ClusterRole "reader" to User "ada"',
    });
    for (const namespace of ['ci', ''])
      expect(decide(state, { namespace })).toEqual({ allowed: false, reason: '' });
  });

  it.each(['roles/ci/reader', 'clusterroles/reader'])('does not mistake %s for the Role', (role) =>
    expect(decide(boundInShop(ada, 'Role', role))).toEqual({
      allowed: false,
      reason: 'RBAC: role.rbac.authorization.k8s.io "reader" not found',
    }),
  );

  it.each([
    ['roles', 'shop/reader', boundInShop(ada)],
    ['rolebindings', 'shop/readers', boundInShop(ada)],
    ['clusterroles', 'role', grantToAda(readPods)],
    ['clusterrolebindings', 'binding', grantToAda(readPods)],
  ])('revokes access as soon as %s/%s is deleted', (prefix, path, state) => {
    const caches = cachesWith(state);
    const authorizer = authorizerOf(caches);
    expect(authorizer.authorize(getPod).allowed).toBe(true);
    caches.cache(prefix).remove(`/registry/${prefix}/${path}`, 2, 0);
    expect(authorizer.authorize(getPod).allowed).toBe(false);
  });

  it('does not reuse a decision for the same name with other groups', () => {
    const authorizer = authorizerOf(cachesWith(boundInShop({ kind: 'Group', name: 'devs' })));
    expect(authorizer.authorize(getPod).allowed).toBe(true);
    expect(authorizer.authorize({ ...getPod, user: user('ada') }).allowed).toBe(false);
  });

  it.each([
    [{}, {}, true],
    [{}, { verbs: ['get', 'delete'] }, false],
    [{}, { verbs: ['*'] }, false],
    [{}, { apiGroups: ['apps'] }, false],
    [{}, { resources: ['pods/exec'] }, false],
    [{}, { resourceNames: ['web'] }, true],
    [{ verbs: ['*'], resources: ['*'] }, { verbs: ['delete'] }, true],
    [{ resources: ['*/log'] }, { resources: ['pods/log'] }, true],
    [{ resourceNames: ['web'] }, {}, false],
    [{ resourceNames: ['web'] }, { resourceNames: ['web'] }, true],
    [{ resourceNames: ['web'] }, { resourceNames: ['web', 'db'] }, false],
    [{ nonResourceURLs: ['/a/*'] }, { nonResourceURLs: ['/a/b'] }, true],
    [{ nonResourceURLs: ['/a/b'] }, { nonResourceURLs: ['/a/*'] }, false],
  ])('the holder of "get pods" with %j may grant %j: %s', (held, wanted, allowed) => {
    const missing = missingRules([{ ...readPods, ...held }], [{ ...readPods, ...wanted }]);
    expect(missing.length === 0).toBe(allowed);
  });
});

it.each([
  ['AlwaysAllow', user('bob'), true],
  ['AlwaysDeny', user('ada'), false],
  ['AlwaysDeny', user('bob', 'system:masters'), true],
  ['Node', user('ada'), false],
  ['Node', user('system:node:w1'), false],
  ['Node', user('w1', 'system:nodes'), false],
  ['RBAC', user('system:masters'), false],
])('the mode %s allows %j: %s', (mode, caller, allowed) =>
  expect(decide(grantToAda(readPods), { user: caller }, [mode]).allowed).toBe(allowed),
);

describe('the kubelet of w1', () => {
  const allows = (spec: object, request: object) =>
    decide(
      { 'pods/shop/web': { spec } },
      { user: user('system:node:w1', 'system:nodes'), ...request },
    ).allowed;
  const ref = { name: 'used' };

  it.each([
    ['secrets', { imagePullSecrets: [ref] }],
    ['secrets', { volumes: [{ secret: { secretName: 'used' } }] }],
    ['secrets', { volumes: [{ projected: { sources: [{ secret: ref }] } }] }],
    ['secrets', { containers: [{ env: [{ valueFrom: { secretKeyRef: ref } }] }] }],
    ['secrets', { initContainers: [{ envFrom: [{ secretRef: ref }] }] }],
    ['configmaps', { volumes: [{ configMap: ref }] }],
    ['configmaps', { ephemeralContainers: [{ envFrom: [{ configMapRef: ref }] }] }],
    ['persistentvolumeclaims', { volumes: [{ persistentVolumeClaim: { claimName: 'used' } }] }],
    ['serviceaccounts', { serviceAccountName: 'used' }],
  ])('reads only the %s that its own pod uses in %j', (resource, spec) => {
    const own = { ...spec, nodeName: 'w1' };
    const request = { resource, name: 'used' };
    expect(allows(own, request)).toBe(true);
    expect(allows({ ...spec, nodeName: 'w2' }, request)).toBe(false);
    for (const change of [
      { name: 'other' },
      { namespace: 'ci' },
      { verb: 'update' },
      { verb: 'list', name: '' },
      { resource: resource === 'secrets' ? 'configmaps' : 'secrets' },
    ])
      expect(allows(own, { ...request, ...change }), JSON.stringify(change)).toBe(false);
  });

  const lease = { group: 'coordination.k8s.io', resource: 'leases', namespace: 'kube-node-lease' };
  it.each([
    [{}, false],
    [{ verb: 'list', name: '' }, false],
    [{ verb: 'list', name: '', fieldSelector: 'spec.nodeName=w1' }, true],
    [{ verb: 'watch', name: '', fieldSelector: 'spec.nodeName=w10' }, false],
    [{ verb: 'create', subresource: 'exec' }, false],
    [{ verb: 'create', resource: 'serviceaccounts', subresource: 'token' }, false],
    [{ resource: 'nodes', name: 'w1' }, true],
    [{ resource: 'nodes', name: 'w2' }, false],
    [{ resource: 'nodes', name: 'w1', verb: 'delete' }, false],
    [{ ...lease, name: 'w1' }, true],
    [{ ...lease, name: 'w2' }, false],
    [{ ...lease, name: 'w1', namespace: 'kube-system' }, false],
  ])('may do %j while the pod is on w2: %s', (request, allowed) =>
    expect(allows({ nodeName: 'w2', serviceAccountName: 'web' }, request)).toBe(allowed),
  );
});
