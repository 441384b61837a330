// The access close-up: the chain from a subject to a role, and what it allows.
import { describe, expect, it } from 'vitest';
import { accessModel, type AccessModel } from './access.ts';
import { LiteralHistory } from '../testing/literal-history.ts';

const rule = (verbs: string, resource: string, more: object = {}) => ({
  verbs: verbs.split(' '),
  apiGroups: [''],
  resources: [resource],
  ...more,
});
const binding = (kind: string, name: string, ...subjects: object[]) => ({
  roleRef: { kind, name },
  subjects,
});
const ada = { kind: 'User', name: 'ada' };
const cluster = () =>
  new LiteralHistory()
    .put('ClusterRole', 'discovery', { rules: [rule('get', 'namespaces')] })
    .put(
      'ClusterRoleBinding',
      'system:basic',
      binding('ClusterRole', 'discovery', { kind: 'Group', name: 'system:authenticated' }),
    )
    .put('Role', 'reader', { rules: [rule('get list', 'pods'), rule('get', 'pods/log')] })
    .put(
      'RoleBinding',
      'readers',
      binding('Role', 'reader', ada, { kind: 'Group', name: 'interns' }),
    )
    .put('ClusterRole', 'deployer', {
      rules: [rule('patch update', 'deployments', { apiGroups: ['apps'], resourceNames: ['web'] })],
    })
    .put(
      'RoleBinding',
      'deployers',
      binding('ClusterRole', 'deployer', { kind: 'ServiceAccount', name: 'ci' }, ada),
    );

/** `verb?` is allowed only by name, and `[verb]` is the request, with `!` if it's denied. */
function describeModel({ subject, binding: link, role, namespace, rows }: AccessModel): string[] {
  const chain = [subject, link, role].map((each) => (each ? `${each.kind} ${each.name}` : 'none'));
  const grid = rows.shown.map(({ resource, cells }) => {
    const verbs = cells.flatMap(({ verb, isAllowed, isLimited, isAsked }) => {
      const text = verb + (isLimited ? '?' : '');
      if (isAsked) return `[${isAllowed ? '' : '!'}${text}]`;
      return isAllowed || isLimited ? text : [];
    });

    return [`${resource}:`, ...verbs].join(' ');
  });

  return [
    `${chain.join(' > ')}${role?.isMissing ? ' (missing)' : ''} in ${namespace || '*'}`,
    ...grid,
  ];
}

const modelOfRef = (ref: string, history = cluster()) =>
  accessModel(history.snapshot(), { name: 'access', ref });

describe('a request', () => {
  const ask = (
    user: string,
    groups: string[],
    namespace: string,
    verb: string,
    resource: string,
    name = '',
  ) =>
    accessModel(cluster().snapshot(), {
      name: 'access',
      requester: {
        user,
        groups,
        namespace,
        asked: { verb, resource, name, group: resource === 'deployments' ? 'apps' : '' },
      },
    }) as AccessModel;

  it.each([
    [
      'shows the binding that allows it',
      ask('ada', [], 'shop', 'patch', 'deployments', 'web'),
      [
        'User ada > RoleBinding deployers > ClusterRole deployer in shop',
        'deployments: update? [patch]',
        'pods: get list',
        'secrets:',
      ],
    ],
    [
      'for another name is denied',
      ask('ada', [], 'shop', 'update', 'deployments', 'db'),
      [
        'User ada > RoleBinding deployers > ClusterRole deployer in shop',
        'deployments: [!update?]',
        'pods: get list',
        'secrets:',
      ],
    ],
    [
      'shows the group that is bound',
      ask('bob', ['staff', 'interns'], 'shop', 'get', 'pods/log'),
      [
        'Group interns > RoleBinding readers > Role reader in shop',
        'pods/log: [get]',
        'pods: get list',
        'secrets:',
      ],
    ],
    [
      'prefers the user to a group',
      ask('ada', ['interns'], 'shop', 'list', 'pods'),
      [
        'User ada > RoleBinding readers > Role reader in shop',
        'pods: get [list]',
        'pods/log: get',
        'secrets:',
      ],
    ],
    [
      'in another namespace has no binding, since system bindings are left out',
      ask('ada', ['system:authenticated'], 'other', 'list', 'pods'),
      ['User ada > none > none in other', 'pods: [!list]', 'secrets:'],
    ],
    [
      'of system:masters needs no binding',
      ask('root', ['system:masters'], '', 'delete', 'pods'),
      [
        'User root > none > none in *',
        'pods: get list watch create update [delete]',
        'secrets: get list watch create update delete',
      ],
    ],
  ])('%s', (_, model, expected) => expect(describeModel(model)).toEqual(expected));

  it.each([
    [ask('ada', ['system:authenticated'], '', 'get', 'pods'), 'get pods -A --as=ada'],
    [
      ask('bob', ['interns'], 'shop', 'get', 'pods/log'),
      'get pods --subresource=log -n shop --as=bob --as-group=interns',
    ],
    [ask('', ['interns'], 'shop', 'get', '*'), "get '*' -n shop --as=someone --as-group=interns"],
    [
      modelOfRef('ServiceAccount/shop/ci'),
      'get deployments -n shop --as=system:serviceaccount:shop:ci',
    ],
  ])('comes with the command that checks it (%#)', (model, args) =>
    expect(model?.rows.shown[0]?.cells[0]?.command).toBe(`kubectl auth can-i ${args}`),
  );
});

describe('an object', () => {
  const history = () =>
    cluster()
      .put('Role', 'spare', { rules: ['a', 'b', 'c', 'd', 'e'].map((each) => rule('watch', each)) })
      .put('RoleBinding', 'broken', binding('Role', 'typo', { kind: 'Group', name: 'ops' }))
      .put('RoleBinding', 'empty', binding('ClusterRole', 'discovery'))
      .put(
        'RoleBinding',
        'robots',
        binding('Role', 'reader', { kind: 'Group', name: 'system:serviceaccounts:tools' }),
      );
  const ci = [
    'ServiceAccount ci > RoleBinding deployers > ClusterRole deployer in shop',
    'deployments: update?',
    'pods:',
    'secrets:',
  ];

  it.each([
    ['ServiceAccount/shop/ci', ci],
    ['RoleBinding/shop/deployers', ci],
    ['ClusterRole//deployer', ci],
    ['ServiceAccount/tools/ci', ['ServiceAccount ci > none > none in tools', 'pods:', 'secrets:']],
    [
      'Role/shop/reader',
      [
        'Group system:serviceaccounts:tools > RoleBinding robots > Role reader in shop',
        'pods: get list',
        'pods/log: get',
        'secrets:',
      ],
    ],
    [
      'ClusterRoleBinding//system:basic',
      [
        'Group system:authenticated > ClusterRoleBinding system:basic > ClusterRole discovery in *',
        'namespaces: get',
        'pods:',
        'secrets:',
      ],
    ],
    [
      'RoleBinding/shop/broken',
      ['Group ops > RoleBinding broken > Role typo (missing) in shop', 'pods:', 'secrets:'],
    ],
    [
      'Role/shop/spare',
      ['none > none > Role spare in shop', 'a: watch', 'b: watch', 'c: watch', 'd: watch'],
    ],
    ['Role/other/reader', ['none > none > Role reader (missing) in other', 'pods:', 'secrets:']],
    ['RoleBinding/shop/empty', undefined],
  ])('%s', (ref, expected) => {
    const model = modelOfRef(ref, history());
    expect(model && describeModel(model)).toEqual(expected);
  });

  it.each([
    ['Role', 'reader', 'RoleBinding/shop/readers', rule('get list', 'pods')],
    ['ClusterRole', 'discovery', 'ClusterRoleBinding//system:basic', rule('get', 'namespaces')],
  ])('lists the rule that was just added to a %s first', (kind, name, ref, old) => {
    const edited = cluster().put(kind, name, { rules: [old, rule('create', 'events')] });
    expect(describeModel(modelOfRef(ref, edited) as AccessModel)[1]).toBe('events: create');
  });
});
