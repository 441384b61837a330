// ClusterRoles with an aggregation rule (admin, edit, view) get the rules of all roles that its
// selectors match.
import { ascending } from '#lib/order.ts';
import type { ClusterRole, PolicyRule } from '#api/generated/rbac-v1.ts';
import { canonicalText } from '#lib/hash.ts';
import { matchesSelector, toSelector } from '#api/meta/labels.ts';
import { ignoring, isNotFound } from '#client/api-error.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';

export function startClusterRoleAggregationController(context: ControllerContext): void {
  const client = context.client('clusterrole-aggregation-controller');
  const roles = context.informer(refs.clusterRoles);
  const queue = context.queue('ClusterRoleAggregator');
  roles.onChange(() => {
    for (const role of roles.list())
      if (role.aggregationRule !== undefined) queue.add(role.metadata.name);
  });

  function* reconcile(name: string): Task<void> {
    const role = roles.get(name);
    if (role?.aggregationRule === undefined) return;

    const rules: PolicyRule[] = [];
    const seen = new Set<string>();
    for (const selector of role.aggregationRule.clusterRoleSelectors ?? []) {
      const matching = roles
        .list()
        .filter(
          ({ metadata }) =>
            metadata.name !== name && matchesSelector(toSelector(selector), metadata.labels),
        );

      for (const other of matching.sort((left, right) =>
        ascending(left.metadata.name, right.metadata.name),
      )) {
        for (const rule of other.rules ?? []) {
          const text = canonicalText(rule);
          if (!seen.has(text)) rules.push(rule);
          seen.add(text);
        }
      }
    }

    if (canonicalText(role.rules ?? []) === canonicalText(rules)) return;
    yield* ignoring(
      isNotFound,
      client.update<ClusterRole>(refs.clusterRoles, '', {
        ...role,
        apiVersion: 'rbac.authorization.k8s.io/v1',
        kind: 'ClusterRole',
        rules,
      }),
    );
  }

  context.start({
    name: 'clusterrole-aggregation',
    queue,
    workers: 5,
    watches: [roles],
    reconcile,
  });
}
