// The parts of stored objects that the scene reads. All are optional, because a stored value may be
// incomplete.

export interface StoredMeta {
  readonly name?: string;
  readonly namespace?: string;
  readonly uid?: string;
  readonly creationTimestamp?: string;
  readonly deletionTimestamp?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly ownerReferences?: readonly {
    readonly apiVersion?: string;
    readonly kind: string;
    readonly name: string;
    readonly uid: string;
    readonly controller?: boolean;
  }[];
}
/** An API object in etcd, any field of which may be missing. */
export interface Stored {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: StoredMeta;
}

/** The parts of an object's etcd key. */
export interface KeyParts {
  readonly group: string;
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
}

/** Resources that have a different name in etcd keys. */
const renamed: Readonly<Record<string, string>> = {
  minions: 'nodes',
  'services/specs': 'services',
  'services/endpoints': 'endpoints',
  controllers: 'replicationcontrollers',
  ingress: 'ingresses',
};
const clusterScoped = new Set([
  'nodes',
  'namespaces',
  'persistentvolumes',
  'clusterroles',
  'clusterrolebindings',
  'priorityclasses',
  'storageclasses',
  'csinodes',
  'csidrivers',
  'volumeattachments',
  'apiservices',
  'customresourcedefinitions',
  'flowschemas',
  'prioritylevelconfigurations',
  'runtimeclasses',
  'ingressclasses',
  'validatingwebhookconfigurations',
  'mutatingwebhookconfigurations',
  'certificatesigningrequests',
  'clustertrustbundles',
  'ipaddresses',
  'servicecidrs',
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'masterleases',
  'ranges',
  'deviceclasses',
  'resourceslices',
  'volumeattributesclasses',
]);

/**
 * Splits an etcd key into its parts. Undefined if it is not the key of an object. Without `value`,
 * the group is known only if the key contains it.
 */
export function parseKey(key: string, value: Stored | null): KeyParts | undefined {
  if (!key.startsWith('/registry/')) return undefined;

  const parts = key.slice('/registry/'.length).split('/');
  const version = value?.apiVersion ?? '';
  const slash = version.indexOf('/');
  let group = slash < 0 ? '' : version.slice(0, slash);
  let first = parts.shift() as string;
  if (first.includes('.') || first === 'services') {
    const second = parts.shift();
    if (second === undefined) return undefined;
    if (first !== 'services') group = first;
    first = first === 'services' ? `services/${second}` : second;
  }

  const resource = renamed[first] ?? first;
  const namespaced =
    value?.metadata === undefined
      ? !clusterScoped.has(resource) && parts.length > 1
      : value.metadata.namespace !== undefined && value.metadata.namespace !== '';
  const name = parts.at(-1);
  if (name === undefined || name === '') return undefined;
  return { group, resource, namespace: namespaced ? (parts[0] as string) : '', name };
}

/** An object's controller, or else its first owner. */
export function ownerOf({ ownerReferences }: StoredMeta) {
  const owner = ownerReferences?.find((each) => each.controller === true) ?? ownerReferences?.[0];
  return owner === undefined ? null : { kind: owner.kind, name: owner.name, uid: owner.uid };
}
