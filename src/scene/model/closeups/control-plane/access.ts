// The RBAC close-up: subject, binding and role, and the resulting permissions.
import type { PolicyRule, Role, RoleBinding } from '#api/generated/rbac-v1.ts';
import { shellWord } from '#lib/shell-word.ts';
import { ruleAllows, subjectName } from '#api/rbac/rules.ts';
import { parseRef, type Ref } from '../../catalog.ts';
import { truncate, type Truncated } from '../pod-tile.ts';
import type { Snapshot } from '../../snapshot.ts';
import type { Requester } from '../subject.ts';
import { sameJson } from '#lib/equality.ts';

export type AccessSubject =
  | { readonly name: 'access'; readonly ref: Ref }
  | { readonly name: 'access'; readonly requester: Requester };

interface Named {
  readonly kind: string;
  readonly name: string;
}

export interface Permission {
  readonly verb: string;
  readonly isAllowed: boolean;
  /** A rule allows it, but only for some `resourceNames`. */
  readonly isLimited: boolean;
  readonly isAsked: boolean;
  /** The `kubectl auth can-i` command that tests it; '' for a role that isn't bound to anyone. */
  readonly command: string;
}

/** A missing link in the chain is undefined. */
export interface AccessModel {
  readonly name: 'access';
  readonly subject: Named | undefined;
  readonly binding: Named | undefined;
  readonly role: (Named & { readonly isMissing: boolean }) | undefined;
  /** '' for the whole cluster. */
  readonly namespace: string;
  readonly rows: Truncated<{ readonly resource: string; readonly cells: readonly Permission[] }>;
}

const commonVerbs = ['get', 'list', 'watch', 'create', 'update', 'delete'];
const commonResources = ['pods', 'secrets'];
const maxRows = 4;
/** In resources. */
const broadRole = 20;

const versionsOfRole = (snapshot: Snapshot, { roleRef: { kind, name }, metadata }: RoleBinding) =>
  kind === 'Role'
    ? snapshot.versions<Role>(kind, metadata.namespace ?? '', name)
    : snapshot.versions<Role>('ClusterRole', '', name);

function rulesOf(snapshot: Snapshot, binding: RoleBinding) {
  const role = versionsOfRole(snapshot, binding).at(-1)?.object;
  return role && (role.rules ?? []);
}

const allBindings = (snapshot: Snapshot): readonly RoleBinding[] => [
  ...snapshot.list<RoleBinding>('RoleBinding', ''),
  ...snapshot.list<RoleBinding>('ClusterRoleBinding', ''),
];

function applies({ metadata, subjects }: RoleBinding, who: Requester): boolean {
  const { namespace = '' } = metadata;
  if (namespace !== '' && namespace !== who.namespace) return false;
  return (subjects ?? []).some((subject) =>
    subject.kind === 'Group'
      ? who.groups.includes(subject.name)
      : subjectName(subject, namespace) === who.user,
  );
}

function allows(rules: readonly PolicyRule[], asked: NonNullable<Requester['asked']>): boolean {
  const [resource = '', subresource = ''] = asked.resource.split('/');
  const access = { ...asked, resource, subresource, isResource: true, path: '' };
  return rules.some((rule) => ruleAllows(rule, access));
}

/** The grid's rows: the requested resource, those in `listed`, and two common ones. */
export function permissionRows(
  rules: readonly PolicyRule[],
  listed: readonly PolicyRule[],
  who: Requester | undefined,
): AccessModel['rows'] {
  const asked = who?.asked;
  const groups = new Map(asked && [[asked.resource, asked.group]]);
  // The first few resources of a broad role such as `view` say little about it.
  if (listed.flatMap(({ resources = [] }) => resources).length > broadRole)
    for (const resource of commonResources) if (!groups.has(resource)) groups.set(resource, '');
  for (const { resources = [], apiGroups = [] } of listed)
    for (const resource of resources)
      if (!groups.has(resource)) groups.set(resource, apiGroups.at(-1) ?? '');
  for (const resource of commonResources)
    if (groups.size < 3 && !groups.has(resource)) groups.set(resource, '');
  const verbs = [...new Set([...commonVerbs, asked?.verb ?? 'get'])];
  const unlimited = rules.map((rule) => ({ ...rule, resourceNames: [] }));
  const rows = [...groups].map(([resource, group]) => ({
    resource,
    cells: verbs.map((verb): Permission => {
      const isAsked = asked?.verb === verb && asked.resource === resource;
      const access = { verb, group, resource, name: isAsked ? asked.name : '' };
      const isAllowed = allows(rules, access) || who?.groups.includes('system:masters') === true;
      const isLimited = !isAllowed && allows(unlimited, access);
      return { verb, isAllowed, isLimited, isAsked, command: who ? canI(who, verb, resource) : '' };
    }),
  }));

  return truncate(rows, maxRows);
}

function canI({ user, groups, namespace }: Requester, verb: string, resource: string): string {
  const [type = '', subresource] = resource.split('/');
  const words = ['kubectl auth can-i', verb, shellWord(type)];
  if (subresource !== undefined) words.push(`--subresource=${subresource}`);
  words.push(namespace === '' ? '-A' : `-n ${namespace}`, `--as=${shellWord(user || 'someone')}`);

  const explicit = groups.filter((group) => !/^system:(authenticated|serviceaccounts)/.test(group));
  return [...words, ...explicit.map((group) => `--as-group=${shellWord(group)}`)].join(' ');
}

function requesterNamed(user: string, namespace: string): Requester {
  const home = /^system:serviceaccount:([^:]+):/.exec(user)?.[1];
  const groups = home ? ['system:serviceaccounts', `system:serviceaccounts:${home}`] : [];
  return { user, groups: [...groups, 'system:authenticated'], namespace };
}

function subjectOf({ user, groups: [group = ''] }: Requester): Named {
  if (user === '') return { kind: 'Group', name: group };

  const account = /^system:serviceaccount:[^:]+:(.+)/.exec(user)?.[1];
  return account ? { kind: 'ServiceAccount', name: account } : { kind: 'User', name: user };
}

/** The rules that the latest edit added to a binding's role. They go first in the grid. */
function newRules(snapshot: Snapshot, binding: RoleBinding): readonly PolicyRule[] {
  const versions = versionsOfRole(snapshot, binding);
  const [old = [], now = []] = [-2, -1].map((at) => versions.at(at)?.object?.rules ?? []);
  return now.filter((rule) => !old.some((each) => sameJson(each, rule)));
}

function modelOf(snapshot: Snapshot, who: Requester, chosen?: RoleBinding): AccessModel {
  const { asked, namespace } = who;
  const bindings = allBindings(snapshot).filter((each) => applies(each, who));
  const granted = (each: RoleBinding) => rulesOf(snapshot, each) ?? [];
  const binding =
    chosen ??
    bindings.find((each) => asked !== undefined && allows(granted(each), asked)) ??
    bindings.find(({ metadata }) => !metadata.name.startsWith('system:')) ??
    // Of the built-in bindings, those for a whole group say nothing about this user.
    bindings.find((each) => applies(each, { ...who, groups: [] }));
  const groups = (binding?.subjects ?? []).filter(({ kind }) => kind === 'Group');
  const group = groups.find(({ name }) => who.groups.includes(name));
  const isDirect = binding === undefined || applies(binding, { ...who, groups: [] });
  return {
    name: 'access',
    subject: isDirect || group === undefined ? subjectOf(who) : { kind: 'Group', name: group.name },
    binding: binding && { kind: binding.kind, name: binding.metadata.name },
    role: binding && { ...binding.roleRef, isMissing: rulesOf(snapshot, binding) === undefined },
    namespace,
    rows: permissionRows(
      bindings.flatMap(granted),
      binding ? [...newRules(snapshot, binding), ...granted(binding)] : [],
      who,
    ),
  };
}

/** The first subject of a binding. */
export function requesterOf({ subjects, metadata }: RoleBinding): Requester | undefined {
  const { namespace = '' } = metadata;
  const subject = subjects?.[0];
  if (subject?.kind === 'Group') return { user: '', groups: [subject.name], namespace };
  return subject && requesterNamed(subjectName(subject, namespace), namespace);
}

function modelOfObject(snapshot: Snapshot, ref: Ref): AccessModel | undefined {
  const { kind, namespace, name } = parseRef(ref);
  if (kind === 'ServiceAccount')
    return modelOf(snapshot, requesterNamed(subjectName({ kind, name }, namespace), namespace));

  const binding = allBindings(snapshot).findLast((each) => {
    const named = kind.endsWith('Binding') ? { kind: each.kind, ...each.metadata } : each.roleRef;
    const isInScope = namespace === '' || each.metadata.namespace === namespace;
    return isInScope && named.kind === kind && named.name === name && each.subjects?.length;
  });
  const who = binding && requesterOf(binding);
  if (who !== undefined) return modelOf(snapshot, who, binding);
  if (kind !== 'Role' && kind !== 'ClusterRole') return undefined;

  const role = snapshot.get<Role>(kind, namespace, name);
  const rules = role?.rules ?? [];
  return {
    name: 'access',
    subject: undefined,
    binding: undefined,
    role: { kind, name, isMissing: role === undefined },
    namespace,
    rows: permissionRows(rules, rules, undefined),
  };
}

export const accessModel = (snapshot: Snapshot, subject: AccessSubject) =>
  'ref' in subject ? modelOfObject(snapshot, subject.ref) : modelOf(snapshot, subject.requester);
