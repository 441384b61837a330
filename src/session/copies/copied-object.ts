// Decides which stored objects go into the copy of a simulated cluster, and rewrites them so that a
// new cluster accepts them.
import type { Condition } from '#api/generated/meta-v1.ts';
import type { StoredMeta } from '#scene/record/reducers/stored-object.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface Copied extends Fields {
  readonly kind: string;
  readonly metadata: StoredMeta & { readonly name: string };
  readonly spec?: Fields | undefined;
  readonly status?:
    | { readonly phase?: string; readonly conditions?: readonly Condition[] }
    | undefined;
}

/** The cluster's own components write these. */
const derivedKinds = new Set([
  'CertificateSigningRequest',
  'CSINode',
  'Event',
  'IPAddress',
  'Lease',
  'RangeAllocation',
  'ResourceSlice',
  'VolumeAttachment',
]);

/**
 * False for objects that a new cluster creates on its own, and for finished ones, since a Job must
 * not run twice.
 */
export function isWorthCopying(stored: unknown): stored is Copied {
  const { kind, metadata, status } = (stored ?? {}) as Partial<Copied>;
  if (
    kind === undefined ||
    !metadata?.name ||
    derivedKinds.has(kind) ||
    metadata.deletionTimestamp !== undefined
  )
    return false;
  if (metadata.ownerReferences?.some(({ controller }) => controller) === true) return false;
  switch (kind) {
    case 'Pod':
      return status?.phase !== 'Succeeded' && status?.phase !== 'Failed';
    case 'Job':
      return (
        status?.conditions?.some(({ type }) => type === 'Complete' || type === 'Failed') !== true
      );
    case 'ConfigMap':
      return metadata.name !== 'kube-root-ca.crt';
    case 'Endpoints':
      return metadata.labels?.['endpoints.kubernetes.io/managed-by'] === undefined;
    default:
      return true;
  }
}

/** Labels and annotations that hold a uid or a controller's progress. */
const boundToCluster =
  /^((batch\.kubernetes\.io\/)?controller-uid|kubernetes\.io\/service-account\.uid|deployment\.kubernetes\.io\/revision|pv\.kubernetes\.io\/(bind-completed|bound-by-controller))$/;

function unbound(fields: StoredMeta['labels']): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(fields ?? {}).filter(([key]) => !boundToCluster.test(key)),
  );
}

/**
 * Drops the status and everything that refers to this cluster's uids. A dropped field may be
 * present as `undefined`.
 */
export function portable(object: Copied): Copied {
  const { name, namespace, labels, annotations } = object.metadata;
  const metadata = {
    name,
    ...(namespace ? { namespace } : {}),
    labels: unbound(labels),
    annotations: unbound(annotations),
  };
  const isToken = object['type'] === 'kubernetes.io/service-account-token';
  return {
    ...object,
    ...(isToken ? { data: undefined } : {}),
    metadata,
    spec: portableSpec(object),
    status: undefined,
  };
}

function portableSpec({ kind, spec }: Copied): Fields | undefined {
  if (spec === undefined) return undefined;
  switch (kind) {
    case 'Node': {
      // Controllers derive these taints from the state of the node.
      const taints = (spec['taints'] ?? []) as readonly { readonly key: string }[];
      return {
        unschedulable: spec['unschedulable'],
        taints: taints.filter(({ key }) => !key.startsWith('node.kubernetes.io/')),
      };
    }
    case 'Pod':
      return { ...spec, ephemeralContainers: undefined };
    case 'Job': {
      if (spec['manualSelector'] === true) return spec;

      const template = spec['template'] as { readonly metadata?: StoredMeta };
      const metadata = { ...template.metadata, labels: unbound(template.metadata?.labels) };
      return { ...spec, selector: undefined, template: { ...template, metadata } };
    }
    case 'PersistentVolume': {
      const claim = spec['claimRef'] as Fields | undefined;
      return {
        ...spec,
        claimRef: claim && { ...claim, uid: undefined, resourceVersion: undefined },
      };
    }
    default:
      return spec;
  }
}
