// kubectl create role | clusterrole | rolebinding | clusterrolebinding
import type { PolicyRule, Subject } from '#api/generated/rbac-v1.ts';
import { omitEmpty } from '#lib/defined-fields.ts';
import { ascending } from '#lib/order.ts';
import type { Task } from '#kernel/task.ts';
import type { Command } from '../../command.ts';
import type { Mapping } from '../../discovery.ts';
import { CommandError, NoResourceMatch, SilentExit } from '../../errors.ts';
import { flag } from '#client/pflag.ts';
import type { Kubectl } from '../../kubectl.ts';
import { mappings } from '../../mappings.ts';
import { nonResourceVerbs } from '../auth.ts';
import { createAndPrint, oneName } from './create-object.ts';
import { createFlags } from './workloads.ts';

const known = new Set([
  'get',
  'delete',
  'list',
  'create',
  'update',
  'patch',
  'watch',
  'proxy',
  'deletecollection',
  'use',
  'bind',
  'escalate',
  'impersonate',
  'approve',
  'sign',
  'attest',
  '*',
]);

/** Verbs that apply only to these resources. */
const specialVerbs: Readonly<Record<string, readonly string[]>> = {
  bind: ['roles.rbac.authorization.k8s.io', 'clusterroles.rbac.authorization.k8s.io'],
  escalate: ['roles.rbac.authorization.k8s.io', 'clusterroles.rbac.authorization.k8s.io'],
  impersonate: ['serviceaccounts.'],
};

/** Rules from --verb, --resource and --resource-name, one per API group. */
function* rulesOf(k: Kubectl): Task<PolicyRule[]> {
  const { flags } = k;
  let verbs = [...new Set(flags.list('verb'))];
  if (verbs.includes('*')) verbs = ['*'];

  const nonResource = flags.has('non-resource-url') ? flags.list('non-resource-url') : [];
  if (verbs.length === 0) throw new CommandError('at least one verb must be specified');

  const names = flags.list('resource-name');
  const resources = flags.list('resource');
  if (resources.length === 0 && nonResource.length === 0)
    throw new CommandError(
      flags.has('non-resource-url')
        ? 'one of resource or nonResourceURL must be specified'
        : 'at least one resource must be specified',
    );
  if (resources.length > 0)
    for (const verb of verbs)
      if (!known.has(verb)) k.err(`Warning: '${verb}' is not a standard resource verb`);

  const byGroup = yield* groupResources(k, resources, verbs);
  const rules: PolicyRule[] = [...byGroup]
    .sort(([a], [b]) => ascending(a, b))
    .map(([group, list]) => ({
      verbs,
      apiGroups: [group],
      resources: list,
      ...omitEmpty({ resourceNames: [...new Set(names)] }),
    }));

  return nonResource.length > 0 ? [...rules, nonResourceRule(verbs, nonResource)] : rules;
}

/** Resolves each TYPE[/SUBRESOURCE], and returns the resource names by API group. */
function* groupResources(
  k: Kubectl,
  resources: readonly string[],
  verbs: readonly string[],
): Task<Map<string, string[]>> {
  const byGroup = new Map<string, string[]>();
  for (const each of resources.includes('*') ? ['*'] : resources) {
    const [type = '', subresource] = each.split('/');
    if (/^\*(\.|$)/.test(type)) {
      byGroup.set(type.slice(2), [subresource === undefined ? '*' : `*/${subresource}`]);
      continue;
    }

    const mapping = yield* requireMapping(k, type);
    for (const verb of verbs) {
      const allowed = specialVerbs[verb];
      if (allowed !== undefined && !allowed.includes(`${mapping.resource}.${mapping.group}`))
        throw new CommandError(
          `can not perform '${verb}' on '${mapping.resource}' in group '${mapping.group}'`,
        );
    }

    const name =
      subresource === undefined ? mapping.resource : `${mapping.resource}/${subresource}`;
    const list = byGroup.get(mapping.group) ?? [];
    if (!list.includes(name)) byGroup.set(mapping.group, [...list, name]);
  }

  return byGroup;
}

function* requireMapping(k: Kubectl, type: string): Task<Mapping> {
  try {
    return yield* k.discovery.find(type);
  } catch (error) {
    if (!(error instanceof NoResourceMatch)) throw error;

    // kubectl prints this without the usual prefix, and names the requested group.
    const dot = type.indexOf('.');
    k.err(
      dot < 0 ? error.message : `${error.message} in group ${JSON.stringify(type.slice(dot + 1))}`,
    );
    throw new SilentExit(1);
  }
}

function nonResourceRule(verbs: readonly string[], urls: readonly string[]): PolicyRule {
  for (const verb of verbs)
    if (!nonResourceVerbs.has(verb))
      throw new CommandError(`invalid verb: '${verb}' for nonResourceURL`);
  for (const url of urls) {
    if (url !== '*' && !url.startsWith('/'))
      throw new CommandError('nonResourceURL should start with /');
    if (url.slice(0, -1).includes('*'))
      throw new CommandError(
        "nonResourceURL only supports wildcard matches when '*' is at the end",
      );
  }

  return { verbs, nonResourceURLs: urls };
}

const ruleFlags = [
  flag.strings('resource', 'The resources that it covers, such as pods.'),
  flag.array('resource-name', 'Only the object of this name. May be repeated.'),
  flag.strings('verb', 'The verbs that it allows, such as get,list.'),
];

export const createRole: Command = {
  name: 'role',
  use: 'create role NAME --verb=verb --resource=resource.group/subresource [--resource-name=resourcename] [--dry-run=server|client|none] [options]',
  short: 'Create a Role',
  flags: [...createFlags, ...ruleFlags],
  *run(k) {
    const name = oneName(k);
    const rules = yield* rulesOf(k);
    yield* createAndPrint(k, mappings.roles, {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'Role',
      metadata: { name },
      rules,
    });
  },
};

export const createClusterRole: Command = {
  name: 'clusterrole',
  use: 'create clusterrole NAME --verb=verb --resource=resource.group [--resource-name=resourcename] [--dry-run=server|client|none] [options]',
  short: 'Create a ClusterRole',
  flags: [
    ...createFlags,
    ...ruleFlags,
    flag.array('aggregation-rule', 'Collect the rules of the ClusterRoles with these labels.'),
    flag.strings('non-resource-url', 'A non-resource path, such as /healthz.'),
  ],
  *run(k, flags) {
    const name = oneName(k);
    const aggregation = flags.list('aggregation-rule');
    if (
      aggregation.length > 0 &&
      ['non-resource-url', 'verb', 'resource', 'resource-name'].some(
        (each) => flags.list(each).length > 0,
      )
    )
      throw new CommandError(
        'aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames',
      );

    const base = {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name },
    };
    const object =
      aggregation.length > 0
        ? {
            ...base,
            rules: null,
            aggregationRule: {
              clusterRoleSelectors: [
                {
                  matchLabels: Object.fromEntries(
                    aggregation
                      .flatMap((each) => each.split(','))
                      .map((pair) => pair.split('=') as [string, string]),
                  ),
                },
              ],
            },
          }
        : { ...base, rules: yield* rulesOf(k) };
    yield* createAndPrint(k, mappings.clusterRoles, object);
  },
};

const subjectFlags = [
  flag.array('group', 'A group that gets the role.'),
  flag.array('serviceaccount', 'A ServiceAccount that gets the role, as namespace:name.'),
  flag.array('user', 'A user who gets the role.'),
];

function subjectsOf(k: Kubectl): Subject[] {
  const { flags } = k;
  const subjects: Subject[] = [];
  for (const name of flags.list('user'))
    subjects.push({ kind: 'User', apiGroup: 'rbac.authorization.k8s.io', name });
  for (const name of flags.list('group'))
    subjects.push({ kind: 'Group', apiGroup: 'rbac.authorization.k8s.io', name });
  for (const each of flags.list('serviceaccount')) {
    const [namespace = '', name = '', ...more] = each.split(':');
    if (namespace === '' || name === '' || more.length > 0)
      throw new CommandError('serviceaccount must be <namespace>:<name>');
    subjects.push({ kind: 'ServiceAccount', name, namespace });
  }

  return subjects;
}

export const createRoleBinding: Command = {
  name: 'rolebinding',
  use: 'create rolebinding NAME --clusterrole=NAME|--role=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]',
  short: 'Grant a role in one namespace',
  flags: [
    ...createFlags,
    ...subjectFlags,
    flag.string('clusterrole', 'The ClusterRole to grant.'),
    flag.string('role', 'The Role to grant.'),
  ],
  *run(k, flags) {
    const name = oneName(k);
    const role = flags.string('role');
    const clusterRole = flags.string('clusterrole');
    if ((role === '') === (clusterRole === ''))
      throw new CommandError('exactly one of clusterrole or role must be specified');

    const subjects = subjectsOf(k);
    const object = {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'RoleBinding',
      metadata: { name },
      ...(subjects.length > 0 ? { subjects } : {}),
      roleRef: {
        apiGroup: 'rbac.authorization.k8s.io',
        kind: role !== '' ? 'Role' : 'ClusterRole',
        name: role || clusterRole,
      },
    };
    yield* createAndPrint(k, mappings.roleBindings, object, {
      failure: 'failed to create rolebinding: ',
    });
  },
};

export const createClusterRoleBinding: Command = {
  name: 'clusterrolebinding',
  use: 'create clusterrolebinding NAME --clusterrole=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]',
  short: 'Grant a ClusterRole everywhere',
  flags: [
    ...createFlags,
    ...subjectFlags,
    flag.string('clusterrole', 'The ClusterRole to grant.', { required: true }),
  ],
  *run(k, flags) {
    const name = oneName(k);
    const subjects = subjectsOf(k);
    const object = {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name },
      ...(subjects.length > 0 ? { subjects } : {}),
      roleRef: {
        apiGroup: 'rbac.authorization.k8s.io',
        kind: 'ClusterRole',
        name: flags.string('clusterrole'),
      },
    };
    yield* createAndPrint(k, mappings.clusterRoleBindings, object, {
      failure: 'failed to create clusterrolebinding: ',
    });
  },
};
