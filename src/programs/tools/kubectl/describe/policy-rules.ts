// RBAC rules as kubectl lists them: one line for each resource and name, with all its verbs.
import type { PolicyRule } from '#api/generated/rbac-v1.ts';
import { ascending } from '#lib/order.ts';

/** Splits a rule into atomic rules: one verb on one resource (with one name), or on one path. */
export function atomicRules(rule: Partial<PolicyRule>): PolicyRule[] {
  const verbs: readonly string[] = rule.verbs ?? [];
  const names: readonly (string | undefined)[] = rule.resourceNames?.length
    ? rule.resourceNames
    : [undefined];
  const resources = (rule.apiGroups ?? []).flatMap((group: string) =>
    (rule.resources ?? []).flatMap((resource: string) =>
      verbs.flatMap((verb) =>
        names.map((name) => ({
          verbs: [verb],
          apiGroups: [group],
          resources: [resource],
          ...(name === undefined ? {} : { resourceNames: [name] }),
        })),
      ),
    ),
  );

  return [
    ...resources,
    ...(rule.nonResourceURLs ?? []).flatMap((url: string) =>
      verbs.map((verb) => ({ verbs: [verb], nonResourceURLs: [url] })),
    ),
  ];
}

/** `Resources, Non-Resource URLs, Resource Names, Verbs` of each line, separated by tabs. */
export function ruleLines(rules: readonly PolicyRule[]): string[] {
  const compact = new Map<
    string,
    { readonly verbs: string[]; readonly text: string; readonly shown: string }
  >();

  for (const {
    verbs: [verb = ''],
    apiGroups: [group = ''] = [],
    resources: [resource = ''] = [],
    resourceNames = [],
    nonResourceURLs = [],
  } of rules.flatMap(atomicRules)) {
    const [type = '', ...sub] = resource.split('/');
    const text = `,APIGroups:[${group}],Resources:[${resource}],ResourceNames:[${resourceNames}],NonResourceURLs:[${nonResourceURLs}],`;
    const shown = `${group === '' ? resource : [`${type}.${group}`, ...sub].join('/')}\t[${nonResourceURLs}]\t[${resourceNames}]`;
    // Verbs on non-resource URLs aren't grouped.
    const id = nonResourceURLs.length > 0 ? `${verb}${text}${compact.size}` : text;
    const found = compact.get(id);
    if (found === undefined) compact.set(id, { verbs: [verb], text, shown });
    else if (!found.verbs.includes(verb)) found.verbs.push(verb);
  }

  const key = ({
    verbs,
    text,
  }: {
    readonly verbs: readonly string[];
    readonly text: string;
  }): string => `Verbs:[${verbs.join(' ')}]${text}`;

  return [...compact.values()]
    .sort((a, b) => ascending(key(a), key(b)))
    .map(({ verbs, shown }) => `${shown}\t[${verbs.join(' ')}]`);
}
