// The permissions of a service account, a binding or a role.
import type { PolicyRule, RoleBinding } from '#api/generated/rbac-v1.ts';
import type { Catalog, Entry } from '../../model/catalog.ts';
import { referencesOf } from '../../model/relations.ts';
import type { Card } from '../../model/apps/graph.ts';
import { valueAt } from '#lib/value-at.ts';

/** The rules of one role, and the binding that grants them. */
export interface Grant {
  /** `Kind name`. The binding is empty for a role that isn't bound. */
  readonly binding: string;
  readonly role: string;
  readonly subjects: readonly string[];
  /** Empty for the whole cluster. */
  readonly namespace: string;
  readonly rules: readonly {
    readonly verbs: readonly string[];
    readonly resources: readonly string[];
  }[];
}

const label = (entry: Entry | undefined): string =>
  entry === undefined ? '' : `${entry.kind} ${entry.name}`;

function grantOf(
  binding: Entry<Pick<RoleBinding, 'subjects'>> | undefined,
  role: Entry | undefined,
): Grant {
  const rules = (valueAt(role?.object, ['rules']) ?? []) as readonly PolicyRule[];
  return {
    binding: label(binding as Entry | undefined),
    role: label(role),
    subjects: (binding?.object.subjects ?? []).map(({ kind, name }) => `${kind} ${name}`),
    namespace: (binding ?? role)?.namespace ?? '',
    rules: rules.map(({ verbs, resources = [], nonResourceURLs = [], resourceNames = [] }) => ({
      verbs,
      resources: [
        ...resources.map((each) =>
          resourceNames.length === 0 ? each : `${each} (${resourceNames.join(', ')})`,
        ),
        ...nonResourceURLs,
      ],
    })),
  };
}

/**
 * The grants of a service account, a binding or a role. Omits those that every account gets through
 * its groups.
 */
export function grantsOf(catalog: Catalog, entry: Entry): readonly Grant[] {
  const grants = [...catalog.list('RoleBinding'), ...catalog.list('ClusterRoleBinding')].flatMap(
    (binding) => {
      const targets = referencesOf(binding.object).map(({ target }) => target);
      return binding.ref === entry.ref || targets.includes(entry.ref)
        ? [grantOf(binding, catalog.find(targets[0] ?? ''))]
        : [];
    },
  );

  return grants.length === 0 && entry.kind.endsWith('Role') ? [grantOf(undefined, entry)] : grants;
}

/**
 * Whether the Roles on a card allow listing or watching a custom resource. Wildcards don't
 * count, because they don't show that the workload has anything to do with it.
 */
export function mayRead(catalog: Catalog, { chips }: Card, custom: Entry): boolean {
  const isItsType = (resource: string, group: string) => {
    const definition = catalog.get('CustomResourceDefinition', '', `${resource}.${group}`);
    const kind = valueAt(definition?.object, ['spec', 'names', 'kind']);
    return kind === custom.kind && custom.object.apiVersion.startsWith(`${group}/`);
  };

  return chips
    .filter(({ kind }) => kind === 'Role')
    .flatMap(({ name }) => catalog.get('Role', custom.namespace, name)?.object.rules ?? [])
    .filter(({ resourceNames = [] }) => resourceNames.length === 0)
    .filter(({ apiGroups = [], resources = [] }) =>
      apiGroups.some((group) => resources.some((resource) => isItsType(resource, group))),
    )
    .some(({ verbs }) => verbs.includes('list') || verbs.includes('watch'));
}
