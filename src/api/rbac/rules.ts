// Whether an RBAC rule covers a request. Source: kubernetes/pkg/apis/rbac/v1/evaluation_helpers.go.
import type { PolicyRule, Subject } from '../generated/rbac-v1.ts';

/** The access that a request needs. A field that doesn't apply is ''. */
export interface RequestedAccess {
  readonly verb: string;
  readonly isResource: boolean;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly name: string;
  readonly path: string;
}

/** The user or group name of a binding's subject. `namespace` is the binding's. */
export const subjectName = (subject: Subject, namespace: string): string =>
  subject.kind === 'ServiceAccount'
    ? `system:serviceaccount:${subject.namespace ?? namespace}:${subject.name}`
    : subject.name;

const has = (values: readonly string[] | undefined, wanted: string): boolean =>
  values !== undefined && (values.includes('*') || values.includes(wanted));

export function ruleAllows(rule: PolicyRule, attributes: RequestedAccess): boolean {
  if (!has(rule.verbs, attributes.verb)) return false;
  if (!attributes.isResource)
    return (rule.nonResourceURLs ?? []).some(
      (url) =>
        url === '*' ||
        url === attributes.path ||
        (url.endsWith('*') && attributes.path.startsWith(url.slice(0, -1))),
    );
  if (!has(rule.apiGroups, attributes.group) || rule.resources === undefined) return false;

  const combined =
    attributes.subresource === ''
      ? attributes.resource
      : `${attributes.resource}/${attributes.subresource}`;
  const resources = rule.resources;
  if (
    !resources.includes('*') &&
    !resources.includes(combined) &&
    !(attributes.subresource !== '' && resources.includes(`*/${attributes.subresource}`))
  )
    return false;
  return (
    rule.resourceNames === undefined ||
    rule.resourceNames.length === 0 ||
    rule.resourceNames.includes(attributes.name)
  );
}
