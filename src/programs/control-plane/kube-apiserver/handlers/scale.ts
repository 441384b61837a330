// The scale subresource: a workload's desired and current replicas.
import type { Scale } from '#api/generated/autoscaling-v1.ts';
import type { LabelSelector } from '#api/generated/meta-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { formatSelector, mapToSelector, toSelector, type Labels } from '#api/meta/labels.ts';
import { parseFieldPath, valueAt, withValueAt } from '#api/apiextensions/field-path.ts';
import type { CustomKind, KindDeclaration } from '#api/contract.ts';
import { columns } from '#api/kind.ts';
import { age } from '#api/printing/cells.ts';
import type { Json, ManagedFieldsEntry } from '#api/meta/object.ts';
import { parseFields, printFields } from '#api/meta/patch/field-set.ts';
import { internalError } from '../status.ts';
import { fieldsOf, specOf, withSpec } from '../admission/plugin.ts';
import type { StoredObject } from '../storage/watch-cache.ts';

type ScalePaths = NonNullable<CustomKind['scale']>;

export const scaleTable: Pick<KindDeclaration, 'columns' | 'row'> = {
  columns: columns('Name Desired# Available# Age'),
  row(object, nowMs) {
    const { metadata, spec, status } = object as Scale;
    return [metadata?.name ?? '', spec?.replicas ?? 0, status?.replicas ?? 0, age(object, nowMs)];
  },
};

/** With `withOwners` (for apply), the managers of the workload's replicas also own the Scale's. */
export function scaleOf(
  object: StoredObject,
  paths?: ScalePaths,
  withOwners = false,
): StoredObject {
  const scale = paths === undefined ? plainScaleOf(object) : customScaleOf(object, paths);
  if (!withOwners) return scale;

  const managedFields = ownersOf(object, paths).map((entry) => ({
    ...entry,
    apiVersion: 'autoscaling/v1',
    fieldsV1: ownedReplicas(['spec', 'replicas']),
  }));

  return managedFields.length === 0
    ? scale
    : { ...scale, metadata: { ...scale.metadata, managedFields } };
}

function plainScaleOf(object: StoredObject): StoredObject {
  const spec = specOf(object);
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
  const selector = spec['selector'];
  const isMap = object.kind === 'ReplicationController';
  const text = formatSelector(
    isMap
      ? mapToSelector(selector as Labels | undefined)
      : toSelector(selector as LabelSelector | undefined),
  );

  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: {
      name,
      ...definedFields({ namespace, uid, resourceVersion, creationTimestamp }),
    },
    spec:
      spec['replicas'] === undefined || spec['replicas'] === 0
        ? {}
        : { replicas: spec['replicas'] },
    status: {
      replicas: Number(fieldsOf(object['status'])['replicas'] ?? 0),
      ...(text === '' ? {} : { selector: text }),
    },
  };
}

const at = (object: StoredObject, path: string): unknown =>
  valueAt(object as unknown as Json, parseFieldPath(path) ?? []);

/** A custom resource's Scale, read from the paths in its CRD. */
function customScaleOf(object: StoredObject, paths: ScalePaths): StoredObject {
  const replicas = at(object, paths.specReplicasPath);
  if (typeof replicas !== 'number')
    throw internalError(
      `the spec replicas field ${JSON.stringify(paths.specReplicasPath)} does not exist`,
    );

  const status = at(object, paths.statusReplicasPath);
  const selector =
    paths.labelSelectorPath === undefined ? undefined : at(object, paths.labelSelectorPath);
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: {
      name,
      ...definedFields({ namespace, uid, resourceVersion, creationTimestamp }),
    },
    spec: replicas === 0 ? {} : { replicas },
    status: {
      replicas: typeof status === 'number' ? status : 0,
      ...(typeof selector === 'string' && selector !== '' ? { selector } : {}),
    },
  };
}

export function withScale(
  object: StoredObject,
  scale: StoredObject,
  paths?: ScalePaths,
): StoredObject {
  if (paths !== undefined) {
    const changed = withValueAt(
      object as unknown as Json,
      parseFieldPath(paths.specReplicasPath) ?? [],
      Number(specOf(scale)['replicas'] ?? 0),
    ) as unknown as StoredObject;
    const wanted = scale.metadata.resourceVersion;
    return wanted === undefined || wanted === ''
      ? changed
      : { ...changed, metadata: { ...changed.metadata, resourceVersion: wanted } };
  }

  const version = scale.metadata.resourceVersion;
  const metadata =
    version === undefined || version === ''
      ? object.metadata
      : { ...object.metadata, resourceVersion: version };

  return { ...withSpec(object, { replicas: Number(specOf(scale)['replicas'] ?? 0) }), metadata };
}

const pathOf = (paths: ScalePaths | undefined): readonly string[] =>
  paths === undefined ? ['spec', 'replicas'] : (parseFieldPath(paths.specReplicasPath) ?? []);
const ownedReplicas = (path: readonly string[]): Json =>
  path.reduceRight<Json>((below, name) => ({ [`f:${name}`]: below }), {});
const ownersOf = (
  object: StoredObject,
  paths: ScalePaths | undefined,
): readonly ManagedFieldsEntry[] =>
  (object.metadata.managedFields ?? []).filter((entry) =>
    parseFields(entry.fieldsV1).has(pathOf(paths).map((name) => `f:${name}`)),
  );

/** After an apply to the Scale, copies the ownership of replicas back to the workload. */
export function withScaleOwners(
  object: StoredObject,
  scale: StoredObject,
  paths: ScalePaths | undefined,
): StoredObject {
  const replicas = parseFields(ownedReplicas(pathOf(paths)));
  const isSame = (a: ManagedFieldsEntry, b: ManagedFieldsEntry): boolean =>
    a.manager === b.manager &&
    a.operation === b.operation &&
    (a.subresource ?? '') === (b.subresource ?? '');
  const owners = scale.metadata.managedFields ?? [];
  const old = object.metadata.managedFields ?? [];
  const kept = old.flatMap((entry) => {
    const fields = parseFields(entry.fieldsV1);
    if (owners.some((owner) => isSame(owner, entry)))
      return [{ ...entry, fieldsV1: printFields(fields.union(replicas)) as Json }];

    const rest = fields.difference(replicas);
    return rest.isEmpty ? [] : [{ ...entry, fieldsV1: printFields(rest) as Json }];
  });
  const added = owners
    .filter((owner) => !old.some((entry) => isSame(owner, entry)))
    .map((owner) => ({
      ...owner,
      apiVersion: object.apiVersion ?? '',
      fieldsV1: ownedReplicas(pathOf(paths)),
    }));

  return { ...object, metadata: { ...object.metadata, managedFields: [...added, ...kept] } };
}
