// Classifies a request by the first FlowSchema, in order of precedence, that matches its user and
// action.
import type {
  PolicyRulesWithSubjects,
  Subject as FlowSubject,
} from '#api/generated/flowcontrol-v1.ts';
import type { FlowSchema } from '#api/generated/flowcontrol-v1.ts';
import type { RequestInfo } from '../request-info.ts';
import { serviceAccountOf, type User } from '../stages/user.ts';

export const byPrecedence = (a: FlowSchema, b: FlowSchema): number =>
  (a.spec.matchingPrecedence ?? 1000) - (b.spec.matchingPrecedence ?? 1000) ||
  (a.metadata.name < b.metadata.name ? -1 : 1);

export const matchesFlow = (schema: FlowSchema, user: User, info: RequestInfo): boolean =>
  schema.spec.rules?.some(
    (rule) => rule.subjects.some((subject) => isSubject(subject, user)) && matchesRule(rule, info),
  ) === true;

/** Whether any request of this user could match the schema. */
export const concernsUser = (schema: FlowSchema, user: User): boolean =>
  schema.spec.rules?.some((rule) => rule.subjects.some((subject) => isSubject(subject, user))) ===
  true;

function isSubject({ kind, user: named, group, serviceAccount }: FlowSubject, user: User): boolean {
  switch (kind) {
    case 'User':
      return named?.name === '*' || named?.name === user.name;
    case 'Group':
      return group?.name === '*' || user.groups.includes(group?.name ?? '');
    case 'ServiceAccount': {
      const account = serviceAccountOf(user.name);
      return (
        account !== undefined &&
        account.namespace === serviceAccount?.namespace &&
        (serviceAccount.name === '*' || serviceAccount.name === account.name)
      );
    }
    default:
      return false;
  }
}

const has = (values: readonly string[] | undefined, wanted: string): boolean =>
  values !== undefined && (values.includes('*') || values.includes(wanted));

function matchesRule(
  { resourceRules, nonResourceRules }: PolicyRulesWithSubjects,
  info: RequestInfo,
): boolean {
  if (!info.isResource)
    return (
      nonResourceRules?.some(
        ({ verbs, nonResourceURLs }) =>
          has(verbs, info.verb) &&
          nonResourceURLs.some(
            (url) =>
              url === '*' ||
              url === info.path ||
              (url.endsWith('/*') && info.path.startsWith(url.slice(0, -1))),
          ),
      ) === true
    );

  const resource = info.subresource === '' ? info.resource : `${info.resource}/${info.subresource}`;
  return (
    resourceRules?.some(
      (rule) =>
        has(rule.verbs, info.verb) &&
        has(rule.apiGroups, info.group) &&
        has(rule.resources, resource) &&
        (info.namespace === '' ? rule.clusterScope === true : has(rule.namespaces, info.namespace)),
    ) === true
  );
}

/** The flow distinguisher: the user, the namespace, or nothing. */
export function distinguisherOf(schema: FlowSchema, user: User, info: RequestInfo): string {
  const method = schema.spec.distinguisherMethod?.type;
  if (method === 'ByUser') return user.name;
  return method === 'ByNamespace' ? info.namespace : '';
}
