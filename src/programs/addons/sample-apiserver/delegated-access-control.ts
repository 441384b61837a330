// Takes the user from the aggregator's headers or a TokenReview, and delegates authorization to
// kube-apiserver.
import { isRequestError } from '#client/api-error.ts';
import type { DelegatedAccess, User } from '#client/delegated-access.ts';
import type { AccessControl } from '../../control-plane/kube-apiserver/stages/access-control.ts';

/** Paths that need no authorization: --authorization-always-allow-paths. */
const open = /^\/(healthz|readyz|livez)$/;

export const delegatedAccessControl = (access: DelegatedAccess): AccessControl => ({
  *authenticate(http, peer) {
    try {
      const user = yield* access.user(http, peer);
      return user === undefined ? { problem: 'invalid bearer token' } : { user };
    } catch (error) {
      if (!isRequestError(error)) throw error;
      return { problem: error.message };
    }
  },
  *authorize({ user, isResource, verb, group, resource, subresource, namespace, name, path }) {
    if (!isResource && open.test(path)) return { allowed: true, reason: '' };
    return yield* access.authorize(
      user as User,
      isResource
        ? { verb, group, version: '*', resource, subresource, namespace, name }
        : { verb, path },
    );
  },
});
