// Lists the cluster's kinds and object names for tab completion, as stored in etcd at the displayed
// moment.
import type { CustomResourceDefinition } from '#api/generated/apiextensions-v1.ts';
import { kinds } from '#api/registry.ts';
import type { ClusterNames, ResourceNames } from '#cluster/completer.ts';
import type { KeyStore } from '#scene/record/key-store.ts';

interface Resource extends ResourceNames {
  readonly prefix: string;
}

export function clusterNames(keys: KeyStore, atMs: number): ClusterNames {
  const resources = [...builtIn(), ...custom(keys, atMs)];
  return {
    resources,
    objects: ({ plural }, namespace) => {
      const prefix = resources.find((each) => each.plural === plural)?.prefix;
      const folder = `/registry/${prefix ?? ''}/${namespace === '' ? '' : `${namespace}/`}`;
      return [...keys.keysUnder(folder)]
        .filter((key) => keys.at(key, atMs) !== undefined)
        .map((key) => key.slice(folder.length))
        .filter((name) => !name.includes('/'))
        .sort();
    },
  };
}

function builtIn(): readonly Resource[] {
  return kinds
    .filter((kind) => kind.verbs.includes('list'))
    .map(({ resource, singular, shortNames, namespaced, kind, storagePrefix }) => ({
      plural: resource,
      singular,
      short: shortNames,
      namespaced,
      kind,
      prefix: storagePrefix,
    }));
}

function custom(keys: KeyStore, atMs: number): readonly Resource[] {
  return installedDefinitions(keys, atMs).flatMap(({ spec }) => {
    if (spec?.names?.plural === undefined) return [];

    const { plural, singular = '', kind = '', shortNames = [] } = spec.names;
    return {
      plural,
      singular,
      short: shortNames,
      namespaced: spec.scope === 'Namespaced',
      kind,
      prefix: `${spec.group ?? ''}/${plural}`,
    };
  });
}

export function installedDefinitions(
  keys: KeyStore,
  atMs: number,
): readonly CustomResourceDefinition[] {
  return [...keys.keysUnder('/registry/apiextensions.k8s.io/customresourcedefinitions/')].flatMap(
    (key) => (keys.at(key, atMs) as CustomResourceDefinition | undefined) ?? [],
  );
}
