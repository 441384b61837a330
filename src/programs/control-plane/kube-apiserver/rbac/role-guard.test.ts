// Tests that nobody can grant a permission that they don't hold.
import { describe, expect, it } from 'vitest';
import { admitted, finish, storageWith, verdictOf } from '../testing/admit.ts';
import {
  authorizerOf,
  cachesWith,
  grantToAda,
  user,
  type State,
} from '../testing/literal-state.ts';
import { escalationProblem } from './escalation.ts';
import { RoleGuard } from './role-guard.ts';

const group = 'rbac.authorization.k8s.io';
const get = (resource: string) => ({ verbs: ['get'], apiGroups: [''], resources: [resource] });
const special = (verb: string, resource: string, name: string) =>
  grantToAda({ verbs: [verb], apiGroups: [group], resources: [resource], resourceNames: [name] });
const escalates = `user "ada" (groups=["devs"]) is attempting to grant RBAC permissions not currently held:
{APIGroups:[""], Resources:["secrets"], Verbs:["get"]}`;

/** Ada writes an object named `new`. Returns `admitted`, or the reason in the rejection. */
function write(
  resource: string,
  fields: object,
  state: State,
  { old, groups = ['devs'] }: { old?: object; groups?: string[] } = {},
) {
  const guard = new RoleGuard(authorizerOf(cachesWith(state)), storageWith(state));
  const { authorize } = resource.endsWith('bindings') ? guard.bindings : guard.roles;
  const target = {
    namespace: resource.startsWith('cluster') ? '' : 'shop',
    resource: { declaration: { resource } },
  };
  const metadata = { name: 'new' };
  const args = [
    { user: user('ada', ...groups) },
    target,
    { metadata, ...fields },
    old && { metadata, ...old },
  ];

  return verdictOf(() =>
    finish(authorize!(...(args as Parameters<NonNullable<typeof authorize>>))),
  ).replace(`${resource}.${group} "new" is forbidden: `, '');
}

const readsSecrets = { rules: [get('secrets')] };
const readsSecretsInShop = {
  'roles/shop/own': readsSecrets,
  'rolebindings/shop/own': {
    roleRef: { kind: 'Role', name: 'own' },
    subjects: [{ kind: 'User', name: 'ada' }],
  },
};

describe('a role that reads Secrets', () => {
  it.each([
    ['holds less', 'roles', grantToAda(get('pods')), escalates],
    ['holds it everywhere', 'clusterroles', grantToAda(get('secrets')), admitted],
    ['holds it in the namespace', 'roles', readsSecretsInShop, admitted],
    ['holds it only in a namespace', 'clusterroles', readsSecretsInShop, escalates],
    ['may escalate this role', 'roles', special('escalate', 'roles', 'new'), admitted],
    ['may escalate another role', 'roles', special('escalate', 'roles', 'other'), escalates],
    ['may only bind it', 'roles', special('bind', 'roles', 'new'), escalates],
  ])('by a user who %s (%s)', (_, resource, state, verdict) =>
    expect(write(resource, readsSecrets, state)).toBe(verdict),
  );

  it('can be written by system:masters', () =>
    expect(write('roles', readsSecrets, {}, { groups: ['system:masters'] })).toBe(admitted));

  it.each([
    [{ metadata: { name: 'new', finalizers: ['orphan'], ownerReferences: [{}] } }, admitted],
    [{ metadata: { name: 'new', labels: { aggregate: 'true' } } }, escalates],
    [{ rules: [] }, escalates],
  ])('that was %j before', (old, verdict) =>
    expect(write('roles', readsSecrets, {}, { old: { ...readsSecrets, ...old } })).toBe(verdict),
  );
});

it('needs every permission to aggregate roles', () => {
  const resources = { verbs: ['*'], apiGroups: ['*'], resources: ['*'] };
  const urls = { verbs: ['*'], nonResourceURLs: ['*'] };
  // Holding `*` on `*` would include `escalate`, which skips the check.
  const aggregate = (...rules: object[]) =>
    write(
      'clusterroles',
      { aggregationRule: {} },
      { ...grantToAda({}), 'clusterroles/role': { rules } },
    );
  expect(aggregate(get('pods'), urls)).toBe(
    'must have cluster-admin privileges to use the aggregationRule',
  );
  expect(aggregate(resources, urls)).toBe(admitted);
});

it.each([
  ['Role', 'reader', {}, escalates],
  ['ClusterRole', 'viewer', {}, escalates],
  ['Role', 'reader', readsSecretsInShop, admitted],
  ['Role', 'reader', special('bind', 'roles', 'reader'), admitted],
  ['ClusterRole', 'viewer', special('bind', 'clusterroles', 'viewer'), admitted],
  ['ClusterRole', 'viewer', special('bind', 'roles', 'viewer'), escalates],
  ['Role', 'reader', special('escalate', 'roles', 'reader'), escalates],
  ['Role', 'viewer', {}, `roles.${group} "viewer" not found`],
])('binding the %s %s (case %#)', (kind, name, state, verdict) => {
  const roles = { 'roles/shop/reader': readsSecrets, 'clusterroles/viewer': readsSecrets };
  expect(write('rolebindings', { roleRef: { kind, name } }, { ...roles, ...state })).toBe(verdict);
});

it('lists the missing permissions, one resource on each line', () => {
  const wanted = [
    { verbs: ['get', 'list', 'watch'], apiGroups: [''], resources: ['secrets', 'pods'] },
    { verbs: ['patch'], apiGroups: ['apps'], resources: ['deployments'], resourceNames: ['web'] },
    { verbs: ['get'], nonResourceURLs: ['/logs/a', '/metrics'] },
  ];
  const held = [get('pods'), { verbs: ['get'], nonResourceURLs: ['/logs/*', '/metric'] }];
  expect(escalationProblem(user('ada', 'devs', 'ops'), held, wanted)?.split('\n')).toEqual([
    'user "ada" (groups=["devs" "ops"]) is attempting to grant RBAC permissions not currently held:',
    '{APIGroups:[""], Resources:["pods"], Verbs:["list" "watch"]}',
    '{APIGroups:[""], Resources:["secrets"], Verbs:["get" "list" "watch"]}',
    '{APIGroups:["apps"], Resources:["deployments"], ResourceNames:["web"], Verbs:["patch"]}',
    '{NonResourceURLs:["/metrics"], Verbs:["get"]}',
  ]);
});
