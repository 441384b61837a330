// Tables of a claim against volumes, a quota against usage, and the objects of a manifest.
import { defineTexts, verbatim } from '#text/text.ts';
import { classNameOf, isReservedFor, mismatchOf } from '#api/core/volume-match.ts';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  ResourceQuota,
} from '#api/generated/core-v1.ts';
import { compareQuantity, quantityOf } from '#api/meta/quantity.ts';
import { parseRef, refOf, type Ref } from '../../catalog.ts';
import { spokenName } from '../../../record/names.ts';
import type { Snapshot } from '../../snapshot.ts';
import { tableTexts, type Candidate, type MatchTable } from './table.ts';

const texts = defineTexts('match.object', {
  volumes: 'PersistentVolumes',
  offers: 'Size, access and class',
  bound: 'Bound to this claim',
  taken: 'Reserved for another claim',
  fits: 'Fits',
  resource: 'Resource',
  usage: 'Used / limit',
  full: 'Used up',
  exceeded: 'The request would exceed it',
  room: 'Below the limit',
  uses: 'Selects or uses',
  stored: 'Stored',
  queued: 'Up next',
  absent: 'Not stored',
});

export function claimTable(snapshot: Snapshot, namespace: string, name: string) {
  const claim = snapshot.get<PersistentVolumeClaim>('PersistentVolumeClaim', namespace, name);
  if (claim === undefined) return undefined;

  const valuesOf = (object: PersistentVolume | PersistentVolumeClaim, size = '') =>
    [size, ...(object.spec.accessModes ?? []), classNameOf(object)].filter((text) => text !== '');
  const volumes = snapshot.list<PersistentVolume>('PersistentVolume', '');
  const candidates = volumes.map((volume): Candidate => {
    const values = valuesOf(volume, volume.spec.capacity?.['storage']);
    const row = { name: volume.metadata.name.replace(/^(pvc-\w{8})-.*/, '$1…'), values };
    const isOwn = isReservedFor(volume, claim);
    if (isOwn && volume.status?.phase === 'Bound')
      return { ...row, verdict: 'good', result: texts.bound() };
    if (!isOwn && volume.spec.claimRef !== undefined)
      return { ...row, verdict: 'neutral', result: texts.taken() };

    const mismatch = mismatchOf(volume, claim);
    if (mismatch === undefined) return { ...row, verdict: 'later', result: texts.fits() };
    return { ...row, verdict: 'bad', result: verbatim(mismatch) };
  });
  const values = valuesOf(claim, claim.spec.resources?.requests?.['storage']);
  return {
    rule: { kind: 'PersistentVolumeClaim', name, field: 'spec', values },
    columns: [texts.volumes(), texts.offers()],
    candidates,
  } satisfies MatchTable;
}

/** `requested` is what a refused request asked for, by resource. It's added to the usage. */
export function quotaTable(
  snapshot: Snapshot,
  namespace: string,
  name: string,
  requested: Readonly<Record<string, string>> = {},
) {
  const quota = snapshot.get<ResourceQuota>('ResourceQuota', namespace, name);
  if (quota === undefined) return undefined;

  const candidates = Object.entries(quota.spec?.hard ?? {}).map(([resource, hard]): Candidate => {
    const used = quota.status?.used?.[resource] ?? '0';
    const wanted = requested[resource];
    if (wanted !== undefined) {
      const values = [`${used} + ${wanted} > ${hard}`];
      return { name: resource, values, verdict: 'bad', result: texts.exceeded() };
    }

    const row = { name: resource, values: [`${used} / ${hard}`] };
    const isFull = compareQuantity(quantityOf(used), quantityOf(hard)) >= 0;
    if (isFull) return { ...row, verdict: 'bad', result: texts.full() };
    return { ...row, verdict: 'good', result: texts.room() };
  });

  return {
    rule: { kind: 'ResourceQuota', name, field: 'namespace', values: [namespace] },
    columns: [texts.resource(), texts.usage()],
    candidates,
  } satisfies MatchTable;
}

/** `Service web` */
export function kindAndName(ref: Ref): string {
  const { kind, name } = parseRef(ref);
  return `${kind} ${spokenName(kind, name)}`;
}

export function objectTable(
  snapshot: Snapshot,
  objects: readonly { readonly ref: Ref; readonly uses: readonly Ref[] }[],
  isSending = false,
): MatchTable {
  const { catalog } = snapshot.application();
  // The catalog leaves out some kinds, such as Leases and Endpoints.
  const isStored = (ref: Ref) =>
    catalog.find(ref) !== undefined ||
    snapshot
      .records('object')
      .some(({ kind, namespace, name }) => refOf(kind, namespace, name) === ref);

  return {
    columns: [tableTexts.objects(), texts.uses()],
    candidates: objects.map(({ ref, uses }) => {
      const row = { name: kindAndName(ref), values: uses.slice(0, 2).map(kindAndName) };
      if (!isStored(ref))
        return { ...row, verdict: 'neutral', result: isSending ? texts.queued() : texts.absent() };
      return { ...row, verdict: 'good', result: texts.stored() };
    }),
  };
}
