// Matches claims with volumes, for the binder controller and the scheduler (component-helpers'
// FindMatchingVolume).
import { definedFields } from '#lib/defined-fields.ts';
import { ascending } from '#lib/order.ts';
import type {
  ObjectReference,
  PersistentVolume,
  PersistentVolumeClaim,
} from '../generated/core-v1.ts';
import type { Labels } from '../meta/compiled-selector.ts';
import { matchesLabelSelector } from '../meta/labels.ts';
import { compareQuantity, quantityOf, type Quantity } from '../meta/quantity.ts';
import { compileNodeTerm } from './node-selector.ts';

/** On a claim: whether its binding was completed, and on which node its first consumer will be. */
export const bindCompleted = 'pv.kubernetes.io/bind-completed';
export const boundByController = 'pv.kubernetes.io/bound-by-controller';
export const selectedNode = 'volume.kubernetes.io/selected-node';
export const noProvisioner = 'kubernetes.io/no-provisioner';

/**
 * The storage class of a claim or volume, or ''. The old annotation takes precedence over the
 * field.
 */
export function classNameOf({ metadata, spec }: PersistentVolume | PersistentVolumeClaim): string {
  return (
    metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec.storageClassName ?? ''
  );
}

type Named = Pick<PersistentVolumeClaim, 'metadata'>;

/**
 * The class for a claim that doesn't specify one, not even "": the newest default class, with ties
 * broken by name.
 */
export function defaultClassFor(
  { metadata, spec }: Named & { readonly spec: { readonly storageClassName?: unknown } },
  classes: readonly Named[],
): string | undefined {
  if (
    spec.storageClassName !== undefined ||
    metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] !== undefined
  )
    return undefined;
  return newestOf(classes.filter(isDefaultStorageClass))?.metadata.name;
}

/** Of several default classes, the newest applies, and among equally new ones the first by name. */
export function newestOf(classes: readonly Named[]): Named | undefined {
  const born = (each: Named) => each.metadata.creationTimestamp ?? '';
  return classes.toSorted(
    (a, b) => ascending(born(b), born(a)) || ascending(a.metadata.name, b.metadata.name),
  )[0];
}

export const isDefaultStorageClass = ({ metadata }: Named): boolean =>
  metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true' ||
  metadata.annotations?.['storageclass.beta.kubernetes.io/is-default-class'] === 'true';

export interface Place {
  readonly name: string;
  readonly labels: Labels;
}

export interface VolumeSearch {
  /**
   * The claim waits for its first consumer. Without a node, only a volume reserved for it matches.
   */
  readonly waits?: boolean;
  readonly place?: Place;
  /** Volumes that are about to be bound to other claims. */
  readonly taken?: ReadonlySet<string>;
}

/** Whether the volume is reserved for this claim and no other. */
export function isReservedFor(
  { spec }: PersistentVolume,
  { metadata }: PersistentVolumeClaim,
): boolean {
  const { claimRef } = spec;
  return (
    claimRef !== undefined &&
    claimRef.namespace === metadata.namespace &&
    claimRef.name === metadata.name &&
    (claimRef.uid === undefined || claimRef.uid === '' || claimRef.uid === metadata.uid)
  );
}

/** Whether a volume is accessible from a node. */
export function isReachable({ spec }: PersistentVolume, { name, labels }: Place): boolean {
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms;
  return terms === undefined || terms.some((term) => compileNodeTerm(term)(name, labels));
}

const storageOf = (amounts: Readonly<Record<string, string>> | undefined): Quantity =>
  quantityOf(amounts?.['storage'] ?? '0');

/** Why a volume doesn't fit a claim that names it. */
export function mismatchOf(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): string | undefined {
  const { metadata, spec } = volume;
  if (metadata.deletionTimestamp !== undefined)
    return `the volume is marked for deletion "${metadata.name}"`;
  if (compareQuantity(storageOf(spec.capacity), storageOf(claim.spec.resources?.requests)) < 0)
    return 'requested PV is too small';
  if (classNameOf(volume) !== classNameOf(claim)) return otherClass;
  if ((spec.volumeMode ?? 'Filesystem') !== (claim.spec.volumeMode ?? 'Filesystem'))
    return 'incompatible volumeMode';
  return (claim.spec.accessModes ?? []).every((mode) => spec.accessModes?.includes(mode))
    ? undefined
    : 'incompatible accessMode';
}

const otherClass = 'storageClassName does not match';

/** A volume that is reserved for the claim, or else the smallest free one that fits. */
export function findVolume(
  claim: PersistentVolumeClaim,
  volumes: readonly PersistentVolume[],
  { waits = false, place, taken }: VolumeSearch = {},
): PersistentVolume | undefined {
  const alive = volumes.filter(
    ({ metadata }) =>
      metadata.deletionTimestamp === undefined && taken?.has(metadata.name) !== true,
  );
  const isNear = (volume: PersistentVolume): boolean =>
    place === undefined || isReachable(volume, place);
  // A volume that is reserved for the claim matches even if its class differs.
  const kept = alive.find(
    (volume) =>
      isReservedFor(volume, claim) && [undefined, otherClass].includes(mismatchOf(volume, claim)),
  );
  if (kept !== undefined) return isNear(kept) ? kept : undefined;
  if (waits && place === undefined) return undefined;

  const free = alive.filter(
    (volume) =>
      volume.spec.claimRef === undefined &&
      volume.status?.phase === 'Available' &&
      mismatchOf(volume, claim) === undefined &&
      (claim.spec.selector === undefined ||
        matchesLabelSelector(claim.spec.selector, volume.metadata.labels)) &&
      isNear(volume),
  );

  // The binder saves volumes with more access modes for the claims that need them. The scheduler doesn't.
  const modes = ({ spec }: PersistentVolume) =>
    place === undefined ? (spec.accessModes?.length ?? 0) : 0;

  return free.sort(
    (one, other) =>
      modes(one) - modes(other) ||
      compareQuantity(storageOf(one.spec.capacity), storageOf(other.spec.capacity)) ||
      ascending(one.metadata.name, other.metadata.name),
  )[0];
}

/** The reference with which a volume is reserved for a claim. */
export function claimRefOf({ metadata }: PersistentVolumeClaim): ObjectReference {
  return {
    kind: 'PersistentVolumeClaim',
    namespace: metadata.namespace ?? '',
    name: metadata.name,
    ...definedFields({ uid: metadata.uid }),
    apiVersion: 'v1',
    ...definedFields({ resourceVersion: metadata.resourceVersion }),
  };
}
