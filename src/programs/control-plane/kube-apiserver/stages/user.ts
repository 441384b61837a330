// The authenticated user, and the well-known users and groups.
import { memoize } from '#lib/memoize.ts';
export interface User {
  readonly name: string;
  readonly uid?: string;
  readonly groups: readonly string[];
  readonly extra: Readonly<Record<string, readonly string[]>>;
  readonly method:
    | 'certificate'
    | 'service-account'
    | 'token'
    | 'bootstrap-token'
    | 'front-proxy'
    | 'anonymous'
    | 'impersonation';
}

export const mastersGroup = 'system:masters';
const nodesGroup = 'system:nodes';
export const authenticatedGroup = 'system:authenticated';
export const unauthenticatedGroup = 'system:unauthenticated';

export const anonymous: User = {
  name: 'system:anonymous',
  groups: [unauthenticatedGroup],
  extra: {},
  method: 'anonymous',
};
/** The API server's own identity, for start hooks and background tasks. */
export const apiserverUser: User = {
  name: 'system:apiserver',
  groups: [mastersGroup, authenticatedGroup],
  extra: {},
  method: 'token',
};

/** The node's name when the user is a kubelet. */
export function nodeNameOf(user: User): string | undefined {
  return user.name.startsWith('system:node:') && user.groups.includes(nodesGroup)
    ? user.name.slice('system:node:'.length)
    : undefined;
}

export function serviceAccountOf(
  userName: string,
): { readonly namespace: string; readonly name: string } | undefined {
  return userName.startsWith('system:serviceaccount:') ? parseAccount(userName) : undefined;
}

const parseAccount = memoize((userName: string) => {
  const parts = userName.split(':');
  return parts.length === 4
    ? { namespace: parts[2] as string, name: parts[3] as string }
    : undefined;
});

export function serviceAccountUser(
  namespace: string,
  name: string,
  uid: string,
  extra: User['extra'] = {},
): User {
  return {
    name: `system:serviceaccount:${namespace}:${name}`,
    uid,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, authenticatedGroup],
    extra,
    method: 'service-account',
  };
}
