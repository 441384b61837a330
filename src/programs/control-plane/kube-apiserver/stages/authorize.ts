// Authorization. The system:masters group is allowed everything. For other users, the modes in
// --authorization-mode are consulted in order.
import type { PolicyRule } from '#api/generated/rbac-v1.ts';
import type { ApiError } from '#client/api-error.ts';
import type { Config } from '../config.ts';
import { NodeAuthorizer } from '../rbac/node-authorizer.ts';
import { RbacAuthorizer, type Attributes, type Decision } from '../rbac/rbac-authorizer.ts';
import type { RequestInfo } from '../request-info.ts';
import { forbidden, forbiddenPath } from '../status.ts';
import type { WatchCaches } from '../storage/watch-caches.ts';
import { mastersGroup, type User } from './user.ts';

export class Authorizer {
  readonly rbac: RbacAuthorizer;
  private readonly node: NodeAuthorizer;
  private readonly modes: readonly string[];

  constructor(config: Config, watchCaches: WatchCaches) {
    this.modes = config.authorizationModes;
    this.rbac = new RbacAuthorizer(watchCaches);
    this.node = new NodeAuthorizer(watchCaches);
  }

  authorize(attributes: Attributes): Decision {
    if (attributes.user.groups.includes(mastersGroup)) return { allowed: true, reason: '' };

    const reasons: string[] = [];
    for (const mode of this.modes) {
      if (mode === 'AlwaysAllow') return { allowed: true, reason: '' };
      if (mode !== 'Node' && mode !== 'RBAC') continue;

      const decision =
        mode === 'Node' ? this.node.authorize(attributes) : this.rbac.authorize(attributes);
      if (decision?.allowed === true) return decision;
      if (decision !== undefined && decision.reason !== '') reasons.push(decision.reason);
    }

    return { allowed: false, reason: reasons.join('\n') };
  }

  /** Every rule that applies to a user in a namespace ('' for cluster-wide ones). */
  rulesFor(user: User, namespace: string): readonly PolicyRule[] {
    return this.rbac.rulesFor(user, namespace);
  }
}

export function attributesOf(user: User, info: RequestInfo): Attributes {
  return {
    user,
    verb: info.verb,
    isResource: info.isResource,
    group: info.group,
    resource: info.resource,
    subresource: info.subresource,
    namespace: info.namespace,
    name: info.name,
    path: info.path,
    fieldSelector: info.query.get('fieldSelector'),
  };
}

/** The Forbidden error, with the real server's message. */
export function forbiddenFor(attributes: Attributes, reason: string): ApiError {
  const { user, verb, group, resource, subresource, namespace, name, path } = attributes;
  const tail = reason === '' ? '' : `: ${reason}`;
  if (!attributes.isResource)
    return forbiddenPath(`User "${user.name}" cannot ${verb} path "${path}"${tail}`);

  const full = subresource === '' ? resource : `${resource}/${subresource}`;
  const where = namespace === '' ? ' at the cluster scope' : ` in the namespace "${namespace}"`;
  return forbidden(
    { group, resource },
    name,
    `User "${user.name}" cannot ${verb} resource "${full}" in API group "${group}"${where}${tail}`,
  );
}
