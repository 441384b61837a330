// RBAC: finds the rules that apply to a user, through ClusterRoleBindings everywhere and
// RoleBindings in a namespace.
import type { PolicyRule, RoleBinding, Subject } from '#api/generated/rbac-v1.ts';
import { append } from '#lib/collections.ts';
import type { WatchCaches } from '../storage/watch-caches.ts';
import type { WatchCache } from '../storage/watch-cache.ts';
import { serviceAccountOf, type User } from '../stages/user.ts';
import { ruleAllows, type RequestedAccess } from '#api/rbac/rules.ts';

export interface Attributes extends RequestedAccess {
  readonly user: User;
  readonly namespace: string;
  readonly fieldSelector?: string | undefined;
}

export type Decision =
  | { readonly allowed: true; readonly reason: string }
  | { readonly allowed: false; readonly reason: string };
interface SubjectBinding {
  readonly binding: RoleBinding;
  readonly subject: Subject;
}
/** A rule and the binding that grants it. */
export interface GrantedRule {
  readonly rule: PolicyRule;
  readonly why: string;
}

export class RbacAuthorizer {
  private readonly clusterBindings: WatchCache;
  private readonly bindings: WatchCache;
  private readonly clusterRoles: WatchCache;
  private readonly roles: WatchCache;
  private generation = -1;
  private clusterIndex = new Map<string, SubjectBinding[]>();
  private namespaceIndex = new Map<string, Map<string, SubjectBinding[]>>();
  private memo = new Map<string, readonly GrantedRule[]>();

  constructor(watchCaches: WatchCaches) {
    this.clusterBindings = watchCaches.cache('clusterrolebindings');
    this.bindings = watchCaches.cache('rolebindings');
    this.clusterRoles = watchCaches.cache('clusterroles');
    this.roles = watchCaches.cache('roles');
  }

  get caches(): readonly WatchCache[] {
    return [this.clusterBindings, this.bindings, this.clusterRoles, this.roles];
  }

  authorize(attributes: Attributes): Decision {
    const { user } = attributes;
    const problems: string[] = [];
    for (const each of this.reach(user, ''))
      if (ruleAllows(each.rule, attributes)) return { allowed: true, reason: each.why };
    if (attributes.namespace !== '')
      for (const each of this.reach(user, attributes.namespace))
        if (ruleAllows(each.rule, attributes)) return { allowed: true, reason: each.why };
    problems.push(...this.missingRoles(user, ''));
    if (attributes.namespace !== '')
      problems.push(...this.missingRoles(user, attributes.namespace));
    return {
      allowed: false,
      reason:
        problems.length === 0
          ? ''
          : `RBAC: ${problems.length === 1 ? problems[0] : `[${problems.join(', ')}]`}`,
    };
  }

  /** All rules that apply to a user in a namespace ('' for cluster-wide rules). */
  rulesFor(user: User, namespace: string): readonly PolicyRule[] {
    const everywhere = this.reach(user, '');
    const local = namespace === '' ? [] : this.reach(user, namespace);
    return [...everywhere, ...local].map((each) => each.rule);
  }

  private reach(user: User, namespace: string): readonly GrantedRule[] {
    this.refresh();

    const key = `${namespace}\n${user.name}\n${user.groups.join('\n')}`;
    let reached = this.memo.get(key);
    if (reached === undefined) {
      reached = this.bindingsFor(user, namespace).flatMap((filed) => {
        const { binding, subject } = filed;
        const rules = this.rulesOf(binding) ?? [];
        const where =
          namespace === ''
            ? `ClusterRoleBinding "${binding.metadata.name}"`
            : `RoleBinding "${binding.metadata.name}/${namespace}"`;
        const subjectText =
          subject.kind === 'ServiceAccount'
            ? `ServiceAccount "${subject.name}/${subject.namespace ?? namespace}"`
            : `${subject.kind} "${subject.name}"`;
        const why = `RBAC: allowed by ${where} of ${binding.roleRef.kind} "${binding.roleRef.name}" to ${subjectText}`;
        return rules.map((rule) => ({ rule, why }));
      });
      if (this.memo.size > 2000) this.memo.clear();
      this.memo.set(key, reached);
    }

    return reached;
  }

  private missingRoles(user: User, namespace: string): string[] {
    return this.bindingsFor(user, namespace)
      .filter((filed) => this.rulesOf(filed.binding) === undefined)
      .map(
        ({ binding }) =>
          `${binding.roleRef.kind.toLowerCase()}.rbac.authorization.k8s.io "${binding.roleRef.name}" not found`,
      );
  }

  private rulesOf(binding: RoleBinding): readonly PolicyRule[] | undefined {
    const { kind, name } = binding.roleRef;
    const role =
      kind === 'ClusterRole'
        ? this.clusterRoles.get(`/registry/clusterroles/${name}`)
        : this.roles.get(`/registry/roles/${binding.metadata.namespace ?? ''}/${name}`);

    return role === undefined
      ? undefined
      : ((role as { rules?: readonly PolicyRule[] | null }).rules ?? []);
  }

  private bindingsFor(user: User, namespace: string): readonly SubjectBinding[] {
    const index = namespace === '' ? this.clusterIndex : this.namespaceIndex.get(namespace);
    if (index === undefined) return [];

    const found: SubjectBinding[] = [...(index.get(`User ${user.name}`) ?? [])];
    for (const group of user.groups) found.push(...(index.get(`Group ${group}`) ?? []));
    const account = serviceAccountOf(user.name);
    if (account !== undefined)
      found.push(...(index.get(`ServiceAccount ${account.namespace}/${account.name}`) ?? []));
    return found;
  }

  private refresh(): void {
    const generation =
      this.clusterBindings.generation +
      this.bindings.generation +
      this.clusterRoles.generation +
      this.roles.generation;
    if (generation === this.generation) return;
    this.generation = generation;
    this.memo = new Map();
    this.clusterIndex = new Map();
    this.namespaceIndex = new Map();
    for (const object of this.clusterBindings.values())
      indexBinding(this.clusterIndex, object as unknown as RoleBinding, '');
    for (const object of this.bindings.values()) {
      const namespace = object.metadata.namespace ?? '';
      let index = this.namespaceIndex.get(namespace);
      if (index === undefined) this.namespaceIndex.set(namespace, (index = new Map()));
      indexBinding(index, object as unknown as RoleBinding, namespace);
    }
  }
}

function indexBinding(
  index: Map<string, SubjectBinding[]>,
  binding: RoleBinding,
  namespace: string,
): void {
  for (const subject of binding.subjects ?? []) {
    const key =
      subject.kind === 'ServiceAccount'
        ? `ServiceAccount ${subject.namespace ?? namespace}/${subject.name}`
        : `${subject.kind} ${subject.name}`;
    append(index, key, { binding, subject });
  }
}
