// Role, ClusterRole and their bindings.
import type { FieldError } from '../contract.ts';
import type {
  ClusterRole,
  ClusterRoleBinding,
  PolicyRule,
  Role,
  RoleBinding,
  Subject,
} from '../generated/rbac-v1.ts';
import { columns, declareKind, fill, mapField, mapSame } from '../kind.ts';
import { age } from '../printing/cells.ts';
import { isDns1123Subdomain } from '../meta/names.ts';
import {
  checkText,
  invalid,
  invalidStruct,
  notSupported,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { sameJson } from '#lib/equality.ts';
import { checkSegment } from '../validation/metadata.ts';
import { validateLabelSelector } from '../validation/selector.ts';

const group = 'rbac.authorization.k8s.io';

function checkUrlRule(
  errors: FieldErrors,
  { nonResourceURLs, apiGroups = [], resources = [], resourceNames = [] }: PolicyRule,
  namespaced: boolean,
  field: string,
): void {
  if (namespaced)
    errors.push(
      invalid(field, nonResourceURLs, 'namespaced rules cannot apply to non-resource URLs'),
    );
  if (apiGroups.length + resources.length + resourceNames.length > 0)
    errors.push(
      invalid(
        field,
        nonResourceURLs,
        'rules cannot apply to both regular resources and non-resource URLs',
      ),
    );
}

function validateRules(
  errors: FieldErrors,
  rules: readonly PolicyRule[] | undefined | null,
  namespaced: boolean,
): void {
  rules?.forEach((rule, index) => {
    const at = `rules[${index}]`;
    if ((rule.verbs ?? []).length === 0)
      errors.push(required(`${at}.verbs`, 'verbs must contain at least one value'));
    if ((rule.nonResourceURLs ?? []).length > 0) {
      checkUrlRule(errors, rule, namespaced, `${at}.nonResourceURLs`);
      return;
    }

    if ((rule.apiGroups ?? []).length === 0)
      errors.push(required(`${at}.apiGroups`, 'resource rules must supply at least one api group'));
    if ((rule.resources ?? []).length === 0)
      errors.push(required(`${at}.resources`, 'resource rules must supply at least one resource'));
  });
}

/** A role without rules shows `rules: null`. */
const withRules = <T extends Role | ClusterRole>(role: T): T =>
  role.rules === undefined ? { ...role, rules: null } : role;

const shared = { group, nameRule: 'path-segment' } as const;

export const roleKind = declareKind<Role>({
  ...shared,
  kind: 'Role',
  resource: 'roles',
  storagePrefix: 'roles',
  definition: 'io.k8s.api.rbac.v1.Role',
  defaults: withRules,
  validate: (role) => {
    const errors: FieldErrors = [];
    validateRules(errors, role.rules, true);
    return errors;
  },
});

export const clusterRoleKind = declareKind<ClusterRole>({
  ...shared,
  kind: 'ClusterRole',
  resource: 'clusterroles',
  namespaced: false,
  storagePrefix: 'clusterroles',
  definition: 'io.k8s.api.rbac.v1.ClusterRole',
  defaults: withRules,
  validate: (role) => {
    const errors: FieldErrors = [];
    validateRules(errors, role.rules, false);
    if (
      role.aggregationRule !== undefined &&
      (role.aggregationRule.clusterRoleSelectors ?? []).length === 0
    )
      errors.push(
        required(
          'aggregationRule.clusterRoleSelectors',
          'at least one clusterRoleSelector required if aggregationRule is non-nil',
        ),
      );
    role.aggregationRule?.clusterRoleSelectors?.forEach((selector, index) => {
      const before = errors.length;
      validateLabelSelector(errors, selector, `aggregationRule.clusterRoleSelectors[${index}]`);
      if (errors.length > before)
        errors.push(
          invalid(
            `aggregationRule.clusterRoleSelectors[${index}]`,
            null,
            'invalid label selector.',
          ),
        );
    });

    return errors;
  },
});

type AnyBinding = RoleBinding | ClusterRoleBinding;

function defaultSubject(subject: Subject): Subject {
  return subject.kind === 'User' || subject.kind === 'Group'
    ? fill(subject, { apiGroup: group })
    : subject;
}

function defaultBinding<B extends AnyBinding>(binding: B): B {
  let next: AnyBinding = binding;
  if (next.roleRef !== undefined && !next.roleRef.apiGroup)
    next = { ...next, roleRef: { ...next.roleRef, apiGroup: group } };
  return mapField(next, 'subjects', (subjects) => mapSame(subjects, defaultSubject)) as B;
}

function validateBinding(
  binding: AnyBinding,
  roles: readonly string[],
  namespaced: boolean,
): readonly FieldError[] {
  const errors: FieldErrors = [];
  const ref = binding.roleRef ?? { apiGroup: '', kind: '', name: '' };
  if (ref.apiGroup !== group)
    errors.push(notSupported('roleRef.apiGroup', ref.apiGroup ?? '', [group]));
  if (!roles.includes(ref.kind)) errors.push(notSupported('roleRef.kind', ref.kind ?? '', roles));
  checkSegment(errors, ref.name, 'roleRef.name');
  binding.subjects?.forEach((subject, index) => {
    const at = `subjects[${index}]`;
    if (!subject.name) errors.push(required(`${at}.name`));
    if (subject.kind === 'ServiceAccount') {
      if (subject.name) checkText(errors, subject.name, `${at}.name`, isDns1123Subdomain);
      if (subject.apiGroup) errors.push(notSupported(`${at}.apiGroup`, subject.apiGroup, ['']));
      if (!namespaced && !subject.namespace) errors.push(required(`${at}.namespace`));
    } else if (subject.kind === 'User' || subject.kind === 'Group') {
      if (subject.apiGroup !== group)
        errors.push(notSupported(`${at}.apiGroup`, subject.apiGroup ?? '', [group]));
    } else
      errors.push(notSupported(`${at}.kind`, subject.kind, ['ServiceAccount', 'User', 'Group']));
  });

  return errors;
}

function validateBindingUpdate(
  next: AnyBinding,
  old: AnyBinding,
  roles: readonly string[],
  namespaced: boolean,
): readonly FieldError[] {
  const errors = [...validateBinding(next, roles, namespaced)];
  if (!sameJson(next.roleRef, old.roleRef))
    errors.push(
      invalidStruct(
        'roleRef',
        {
          APIGroup: next.roleRef?.apiGroup ?? '',
          Kind: next.roleRef?.kind ?? '',
          Name: next.roleRef?.name ?? '',
        },
        'cannot change roleRef',
      ),
    );
  return errors;
}

const named = (binding: AnyBinding, kind: string): string =>
  (binding.subjects ?? [])
    .filter((subject) => subject.kind === kind)
    .map((subject) =>
      kind === 'ServiceAccount' ? `${subject.namespace ?? ''}/${subject.name}` : subject.name,
    )
    .join(', ');

const bindingColumns = columns('Name Role Age', 'Users Groups ServiceAccounts');
const bindingRow = (binding: AnyBinding, nowMs: number): readonly string[] => [
  binding.metadata.name,
  `${binding.roleRef?.kind}/${binding.roleRef?.name}`,
  age(binding, nowMs),
  named(binding, 'User'),
  named(binding, 'Group'),
  named(binding, 'ServiceAccount'),
];

export const roleBindingKind = declareKind<RoleBinding>({
  ...shared,
  kind: 'RoleBinding',
  resource: 'rolebindings',
  storagePrefix: 'rolebindings',
  definition: 'io.k8s.api.rbac.v1.RoleBinding',
  defaults: defaultBinding,
  validate: (binding) => validateBinding(binding, ['Role', 'ClusterRole'], true),
  validateUpdate: (next, old) => validateBindingUpdate(next, old, ['Role', 'ClusterRole'], true),
  columns: bindingColumns,
  row: bindingRow,
});

export const clusterRoleBindingKind = declareKind<ClusterRoleBinding>({
  ...shared,
  kind: 'ClusterRoleBinding',
  resource: 'clusterrolebindings',
  namespaced: false,
  storagePrefix: 'clusterrolebindings',
  definition: 'io.k8s.api.rbac.v1.ClusterRoleBinding',
  defaults: defaultBinding,
  validate: (binding) => validateBinding(binding, ['ClusterRole'], false),
  validateUpdate: (next, old) => validateBindingUpdate(next, old, ['ClusterRole'], false),
  columns: bindingColumns,
  row: bindingRow,
});
