// Tests which requests a webhook or a policy applies to, and what it's told about them.
import { describe, expect, it } from 'vitest';
import { encodeBase64 } from '#lib/base64.ts';
import { cachesWith, user } from '../testing/literal-state.ts';
import { isConfiguration, matchResources, ownResource } from './match.ts';
import type { AdmissionContext, AdmissionRequest } from './plugin.ts';
import { admissionRequestJson } from './policy/expressions.ts';
import { readVerdict } from './webhook/review.ts';

const served = [
  ['', 'v1', 'pods', 'Pod'],
  ['', 'v1', 'nodes', 'Node'],
  ['', 'v1', 'namespaces', 'Namespace'],
  ['autoscaling', 'v1', 'horizontalpodautoscalers', 'HorizontalPodAutoscaler'],
  ['autoscaling', 'v2', 'horizontalpodautoscalers', 'HorizontalPodAutoscaler'],
].map(([group, version, resource, kind]) => ({
  declaration: { group, version, resource, kind, storagePrefix: resource },
}));
const find = (...wanted: string[]) =>
  served.find(
    ({ declaration: { group, version, resource } }) =>
      [group, version, resource].join() === wanted.join(),
  );
const labeled = (labels: object) => ({ metadata: { name: 'web', labels } });
const context = {
  resources: { find, all: () => served },
  watchCaches: cachesWith({ 'namespaces/shop': labeled({ env: 'prod' }) }),
} as unknown as AdmissionContext;

function requestOf(fields: object): AdmissionRequest {
  const request = {
    user: user('ada', 'devs'),
    operation: 'CREATE',
    group: '',
    version: 'v1',
    resource: 'pods',
    subresource: '',
    namespace: 'shop',
    name: '',
    object: labeled({ app: 'web' }),
    dryRun: false,
    ...fields,
  };

  return {
    ...request,
    ...find(request.group, request.version, request.resource),
  } as unknown as AdmissionRequest;
}

const match = (resources: object, request: object = {}) =>
  matchResources(resources, requestOf(request), context)?.resource.declaration;
const createPods = {
  operations: ['CREATE'],
  apiGroups: [''],
  apiVersions: ['v1'],
  resources: ['pods'],
};
const node = { resource: 'nodes', namespace: '' };
const namespace = { resource: 'namespaces', object: labeled({ env: 'dev' }) };
const log = { subresource: 'log' };

it.each([
  [{}, {}, true],
  [{}, { operation: 'UPDATE' }, false],
  [{ operations: ['*'] }, { operation: 'CONNECT' }, true],
  [{ operations: undefined }, {}, false],
  [{ apiGroups: ['apps'] }, {}, false],
  [{ apiVersions: ['v2'] }, {}, false],
  [{ apiGroups: ['*'], apiVersions: ['*'] }, {}, true],
  [{}, node, false],
  [{}, log, false],
  [{ resources: ['*'] }, node, true],
  [{ resources: ['*'] }, log, false],
  [{ resources: ['nodes', 'pods/log'] }, log, true],
  [{ resources: ['pods/log'] }, {}, false],
  [{ resources: ['pods/*'] }, log, true],
  [{ resources: ['*/status'] }, log, false],
  [{ resources: ['*/*'] }, {}, true],
  [{ resourceNames: ['web'] }, {}, true],
  [{ resourceNames: ['web'] }, { name: 'db' }, false],
  [{ scope: 'Namespaced' }, {}, true],
  [{ scope: 'Cluster' }, {}, false],
  [{ resources: ['*'], scope: 'Cluster' }, node, true],
  [{ resources: ['*'], scope: 'Namespaced' }, node, false],
  [{ resources: ['*'], scope: 'Cluster' }, namespace, true],
  [{ resources: ['*'], scope: '*' }, node, true],
])('the rule "create pods" with %j matches %j: %s', (change, request, matches) => {
  const rules = [{ ...createPods, ...change }];
  expect(match({ resourceRules: rules }, request) !== undefined).toBe(matches);
  expect(match({ excludeResourceRules: rules }, request) === undefined).toBe(matches);
});

const inEnv = (env: string) => ({ namespaceSelector: { matchLabels: { env } } });
const ofApp = (app: string) => ({ objectSelector: { matchLabels: { app } } });
it.each([
  [inEnv('prod'), {}, true],
  [inEnv('dev'), {}, false],
  [inEnv('dev'), node, true],
  [inEnv('dev'), namespace, true],
  [inEnv('prod'), namespace, false],
  [inEnv('prod'), { ...namespace, operation: 'DELETE', old: labeled({ env: 'prod' }) }, true],
  [ofApp('web'), {}, true],
  [ofApp('db'), {}, false],
  [ofApp('db'), { operation: 'UPDATE', old: labeled({ app: 'db' }) }, true],
  [{ resourceRules: [] }, {}, true],
])('the selector %j matches %j: %s', (selectors, request, matches) =>
  expect(match(selectors, request) !== undefined).toBe(matches),
);

it.each([
  ['Equivalent', ['v2'], 'v2'],
  ['Equivalent', ['v2', 'v1'], 'v1'],
  ['Exact', ['v2'], undefined],
])(
  'with matchPolicy %s, a rule for %j sees a v1 autoscaler as %s',
  (matchPolicy, apiVersions, version) => {
    const rule = { operations: ['*'], apiGroups: ['*'], apiVersions, resources: ['*'] };
    const request = { group: 'autoscaling', resource: 'horizontalpodautoscalers' };
    expect(match({ matchPolicy, resourceRules: [rule] }, request)?.version).toBe(version);
  },
);

it.each(
  ['validating', 'mutating'].flatMap((kind) =>
    ['webhookconfigurations', 'admissionpolicies', 'admissionpolicybindings'].map(
      (rest) => kind + rest,
    ),
  ),
)('exempts %s, so that a broken one can be removed', (resource) => {
  expect(isConfiguration(requestOf({ group: 'admissionregistration.k8s.io', resource }))).toBe(
    true,
  );
  expect(isConfiguration(requestOf({ group: 'example.com', resource }))).toBe(false);
});

describe('the AdmissionRequest', () => {
  function describeRequest(fields: object) {
    const request = requestOf(fields);
    return admissionRequestJson(request, { resource: ownResource(request, context) }, context);
  }

  const options = (kind: string) => ({ kind, apiVersion: 'meta.k8s.io/v1' });

  it('of a new pod', () => {
    const kind = { group: '', version: 'v1', kind: 'Pod' };
    const resource = { group: '', version: 'v1', resource: 'pods' };
    expect(describeRequest({})).toStrictEqual({
      kind,
      requestKind: kind,
      resource,
      requestResource: resource,
      name: 'web',
      namespace: 'shop',
      operation: 'CREATE',
      userInfo: { username: 'ada', groups: ['devs'] },
      dryRun: false,
      options: options('CreateOptions'),
    });
  });

  const extra = { scopes: ['view'] };
  it.each([
    [{ operation: 'UPDATE' }, 'options', options('UpdateOptions')],
    [
      { operation: 'DELETE', dryRun: true },
      'options',
      { ...options('DeleteOptions'), dryRun: ['All'] },
    ],
    [{ operation: 'CONNECT' }, 'options', null],
    [node, 'namespace', undefined],
    [{ ...namespace, namespace: '' }, 'namespace', 'web'],
    [
      { user: { ...user('bob'), uid: '7', extra } },
      'userInfo',
      { username: 'bob', uid: '7', groups: [], extra },
    ],
  ])('of %j has the right %s', (request, field, value) =>
    expect(describeRequest(request)[field]).toEqual(value),
  );

  it.each([
    ['status', '', 'Pod'],
    ['binding', '', 'Binding'],
    ['scale', 'autoscaling', 'Scale'],
    ['eviction', 'policy', 'Eviction'],
    ['exec', '', 'PodExecOptions'],
    ['attach', '', 'PodAttachOptions'],
    ['portforward', '', 'PodPortForwardOptions'],
  ])('of the subresource %s', (subresource, group, kind) =>
    expect(describeRequest({ subresource })).toMatchObject({
      kind: { group, version: 'v1', kind },
      subResource: subresource,
      requestSubResource: subresource,
    }),
  );
});

describe("a webhook's response", () => {
  const apiVersion = 'admission.k8s.io/v1';
  const read = (response: object, review: object = {}, isMutating = true) =>
    readVerdict(
      { kind: 'AdmissionReview', apiVersion, response: { uid: 'a1', ...response }, ...review },
      { uid: 'a1', apiVersion, body: {} },
      isMutating,
    );
  const patch = [{ op: 'remove', path: '/spec' }];
  const patching = { patch: encodeBase64(JSON.stringify(patch)), patchType: 'JSONPatch' };

  it.each([
    [{ allowed: true }, { allowed: true }],
    [{ allowed: 'true', status: null }, {}],
    [{ status: { code: 403 } }, { result: { code: 403 } }],
    [{ warnings: ['old API', 7] }, { warnings: ['old API'] }],
    [{ auditAnnotations: { seen: 'yes', count: 7 } }, { annotations: { seen: 'yes' } }],
    [patching, { patch }],
    [{ patch: '', patchType: null }, {}],
  ])('%j is understood', (response, verdict) =>
    expect(read(response)).toEqual({ allowed: false, warnings: [], annotations: {}, ...verdict }),
  );

  it("can't patch from a validating webhook", () =>
    expect(read(patching, {}, false).patch).toBeUndefined());

  const expected = `expected webhook response of ${apiVersion}, Kind=AdmissionReview, got`;
  it.each([
    [{}, { kind: 'Status' }, `${expected} ${apiVersion}, Kind=Status`],
    [{}, { apiVersion: 'v1' }, `${expected} v1, Kind=AdmissionReview`],
    [{}, { response: null }, 'webhook response was absent'],
    [{}, { response: undefined }, 'webhook response was absent'],
    [{ uid: 'b2' }, {}, 'expected response.uid="a1", got "b2"'],
    [{ patchType: 'JSONPatch' }, {}, 'webhook returned response.patchType but not response.patch'],
    [
      { ...patching, patchType: 'Merge' },
      {},
      'webhook returned invalid response.patchType of "Merge"',
    ],
    [{ ...patching, patch: encodeBase64('oops') }, {}, 'error decoding patch'],
  ])('%j in %j is invalid', (response, review, reason) =>
    expect(() => read(response, review)).toThrow(`received invalid webhook response: ${reason}`),
  );
});
