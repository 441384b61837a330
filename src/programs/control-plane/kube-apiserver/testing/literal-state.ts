// An API server's state as literals, to test its decisions without a server or etcd.
import type { Host } from '#kernel/host.ts';
import type { Config } from '../config.ts';
import { Authorizer } from '../stages/authorize.ts';
import type { User } from '../stages/user.ts';
import { WatchCache } from '../storage/watch-cache.ts';
import { WatchCaches } from '../storage/watch-caches.ts';
import type { WatchHub } from '../storage/watch-hub.ts';

/** Objects by their etcd key without `/registry/`, such as `pods/shop/web`. */
export type State = Readonly<
  Record<string, { readonly metadata?: object; readonly [field: string]: unknown }>
>;

/** Each object gets its name and namespace from its key. */
export function cachesWith(state: State): WatchCaches {
  const hub: Pick<WatchHub, 'cache'> = {
    // A cache needs its host only to serve watchers.
    cache: (prefix, nodeOf) => new WatchCache({} as Host, prefix, nodeOf),
  };
  const caches = new WatchCaches(hub as WatchHub);
  for (const [key, object] of Object.entries(state)) {
    const [prefix = '', ...path] = key.split('/');
    const metadata = { name: path.at(-1), namespace: path.at(-2), ...object.metadata };
    caches.cache(prefix).put(`/registry/${key}`, { ...object, metadata }, 1, 0);
  }

  return caches;
}

export const authorizerOf = (
  caches: WatchCaches,
  authorizationModes: readonly string[] = ['Node', 'RBAC'],
) => new Authorizer({ authorizationModes } as Config, caches);

export const user = (name: string, ...groups: string[]): User => ({
  name,
  groups,
  extra: {},
  method: 'token',
});

/** Grants a rule to the user `ada` cluster-wide. */
export const grantToAda = (rule: object): State => ({
  'clusterroles/role': { rules: [rule] },
  'clusterrolebindings/binding': {
    roleRef: { kind: 'ClusterRole', name: 'role' },
    subjects: [{ kind: 'User', name: 'ada' }],
  },
});
