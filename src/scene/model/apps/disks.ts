// Finds the volumes that are on a node or attached to one.
import type { PersistentVolume } from '#api/generated/core-v1.ts';
import { refOf, type Catalog } from '../catalog.ts';
import type { Disk } from './graph.ts';

/** The node whose own disk holds the volume. */
export function nodeOfVolume(volume: PersistentVolume | undefined): string | undefined {
  const [term, ...others] = volume?.spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const { values = [] } =
    term?.matchExpressions?.find(({ key }) => key === 'kubernetes.io/hostname') ?? {};

  return others.length === 0 && values.length === 1 ? values[0] : undefined;
}

/**
 * The volumes that are on a node or attached to one. Each is named after its claim, if it has one.
 */
export function disksOf(catalog: Catalog): readonly Disk[] {
  const attachments = catalog
    .list('VolumeAttachment')
    .flatMap(({ object }) => (object.status?.attached === true ? [object.spec] : []));

  return catalog.list('PersistentVolume').flatMap((volume) => {
    const { claimRef, capacity } = volume.object.spec ?? {};
    const node =
      nodeOfVolume(volume.object) ??
      attachments.find(({ source }) => source.persistentVolumeName === volume.name)?.nodeName;
    const { ref, id, kind, name } =
      catalog.find(
        refOf('PersistentVolumeClaim', claimRef?.namespace ?? '', claimRef?.name ?? ''),
      ) ?? volume;

    if (node === undefined) return [];

    const disk: Disk = { ref, id, kind, name, node, size: capacity?.['storage'] ?? '' };
    return nodeOfVolume(volume.object) === undefined ? { ...disk, isAttached: true } : disk;
  });
}

/** The volume that a claim is bound to. */
export function volumeOfClaim(catalog: Catalog, namespace: string, claim = '') {
  const { volumeName = '' } =
    catalog.get('PersistentVolumeClaim', namespace, claim)?.object.spec ?? {};

  return catalog.get('PersistentVolume', '', volumeName);
}
