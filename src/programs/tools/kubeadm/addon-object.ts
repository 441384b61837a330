// Small builders for add-on objects.
import type { ApiObject } from '#api/meta/object.ts';
import { findKind } from '#api/registry.ts';
import { parseYaml, splitDocuments } from '#lang/yaml/parse-yaml.ts';
import type { ResourceRef } from '#client/contract.ts';
import { assert } from '#kernel/assert.ts';
import type { ClusterPlan } from './cluster-plan.ts';

export interface AddonObject {
  readonly ref: ResourceRef;
  readonly namespace: string;
  readonly object: ApiObject;
}

export interface AddonOptions {
  readonly plan: ClusterPlan;
  /** `iptables`, `ipvs`, `nftables` or `userspace`. */
  readonly proxyMode: string;
}

export const system = 'kube-system';

/** An object of a built-in kind, with the location to create it at. */
export function addonObject<T extends ApiObject>(object: T): AddonObject {
  const declared = findKind(object.apiVersion ?? '', object.kind ?? '');
  assert(declared !== undefined, `an add-on has the unknown kind ${object.kind}`);

  const { group, version, resource } = declared;
  return { ref: { group, version, resource }, namespace: object.metadata.namespace ?? '', object };
}

/** The objects of a manifest of built-in kinds. */
export function objectsOf(manifest: string): readonly AddonObject[] {
  return splitDocuments(manifest).map(({ text }) =>
    addonObject(parseYaml(text) as object as ApiObject),
  );
}

export const rbacVersion = 'rbac.authorization.k8s.io/v1';
export const account = (name: string) =>
  addonObject({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace: system } });
export const clusterRole = (name: string, rules: readonly object[]) =>
  addonObject({ apiVersion: rbacVersion, kind: 'ClusterRole', metadata: { name }, rules });
export const bind = (name: string, role: string, subject: object) =>
  addonObject({
    apiVersion: rbacVersion,
    kind: 'ClusterRoleBinding',
    metadata: { name },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role },
    subjects: [subject],
  });
export const roleBinding = (namespace: string, name: string, subjects: readonly object[]) =>
  addonObject({
    apiVersion: rbacVersion,
    kind: 'RoleBinding',
    metadata: { name, namespace },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name },
    subjects,
  });
export const sa = (name: string) => ({ kind: 'ServiceAccount', name, namespace: system });
export const group = (name: string) => ({
  apiGroup: 'rbac.authorization.k8s.io',
  kind: 'Group',
  name,
});
export const hostPath = (name: string, path: string, type = 'DirectoryOrCreate') => ({
  name,
  hostPath: { path, type },
});
