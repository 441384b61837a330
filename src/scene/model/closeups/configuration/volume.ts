// The storage close-up: a pod, its claim, the StorageClass, the volume and its disk.
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '#api/generated/core-v1.ts';
import type { StorageClass } from '#api/generated/storage-v1.ts';
import { provisionedByAnnotation } from '#api/meta/well-known.ts';
import { parseRef, type Ref } from '../../catalog.ts';
import { shortMachine } from '../../../record/names.ts';
import { truncate, podTile, type Truncated, type PodTile } from '../pod-tile.ts';
import type { Snapshot } from '../../snapshot.ts';

export interface VolumeSubject {
  readonly name: 'volume';
  readonly ref: Ref;
}

export interface VolumeModel {
  readonly name: 'volume';
  /** The pods that use the claim now. */
  readonly pods: Truncated<PodTile>;
  /** The number of deleted pods that used it. */
  readonly formerPods: number;
  readonly claim: {
    readonly name: string;
    readonly size: string;
    readonly phase: 'Pending' | 'Bound' | 'Lost' | 'Terminating' | 'Deleted';
  };
  /**
   * Undefined if the claim specifies no class, or has a volume that was made by hand. If `provisioner` is absent, the class does not
   * exist.
   */
  readonly storageClass:
    | {
        readonly name: string;
        readonly provisioner: string | undefined;
        readonly waitsForPod: boolean;
      }
    | undefined;
  /** Undefined until one is provisioned or found. */
  readonly volume:
    | {
        readonly name: string;
        readonly size: string;
        /** `Deleted` once it is gone. */
        readonly phase: string;
        readonly reclaimPolicy: string;
        /** The node or zone to which it is tied; undefined unless its affinity names exactly one. */
        readonly place: { readonly kind: 'node' | 'zone'; readonly name: string } | undefined;
      }
    | undefined;
}

function placeOf({ spec }: PersistentVolume): NonNullable<VolumeModel['volume']>['place'] {
  const terms = spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const { key = '', operator, values = [] } = terms[0]?.matchExpressions?.[0] ?? {};
  const [name = ''] = values;
  if (terms.length !== 1 || operator !== 'In' || values.length !== 1) return undefined;

  if (key.endsWith('zone')) return { kind: 'zone', name };
  return /(hostname|node)$/.test(key) ? { kind: 'node', name: shortMachine(name) } : undefined;
}

function phaseOf(claim: PersistentVolumeClaim, isGone: boolean): VolumeModel['claim']['phase'] {
  if (isGone) return 'Deleted';
  if (claim.metadata.deletionTimestamp !== undefined) return 'Terminating';

  const phase = claim.status?.phase;
  return phase === 'Bound' || phase === 'Lost' ? phase : 'Pending';
}

/** The pods that use a claim now, and how many others have used it since `createdMs`. */
export function usersOf(
  snapshot: Snapshot,
  { metadata }: PersistentVolumeClaim,
  createdMs: number,
) {
  const { namespace = '', name } = metadata;
  const uses = (pod: Pod | undefined): pod is Pod =>
    pod?.spec?.volumes?.some((each) => each.persistentVolumeClaim?.claimName === name) === true;

  const pods = snapshot.list<Pod>('Pod', namespace).filter(uses);
  const earlier = snapshot
    .histories<Pod>('Pod', namespace)
    .flat()
    .flatMap(({ object, atMs }) => (uses(object) && atMs >= createdMs ? object : []));
  const everUsed = new Set([...pods, ...earlier].map((pod) => pod.metadata.uid));

  return { pods, formerPods: everUsed.size - pods.length };
}

/** The last version of the volume that was reserved for the claim, even if it has been deleted. */
function findVolume(snapshot: Snapshot, { metadata }: PersistentVolumeClaim) {
  const versions = snapshot
    .histories<PersistentVolume>('PersistentVolume', '')
    .find((each) => each.some(({ object }) => object?.spec?.claimRef?.uid === metadata.uid));

  const volume = versions?.findLast(({ object }) => object !== undefined)?.object;
  return volume && { volume, isGone: versions?.at(-1)?.object === undefined };
}

function classOf(
  snapshot: Snapshot,
  claim: PersistentVolumeClaim,
  pods: readonly Pod[],
  volume?: PersistentVolume,
) {
  const name = claim.spec?.storageClassName;
  // For a volume that someone made by hand, the class is only a name that has to match.
  const isHandMade = volume && !volume.metadata.annotations?.[provisionedByAnnotation];
  if (!name || isHandMade) return undefined;

  const stored = snapshot.get<StorageClass>('StorageClass', '', name);
  const hasNode =
    claim.metadata.annotations?.['volume.kubernetes.io/selected-node'] !== undefined ||
    pods.some(({ spec }) => spec.nodeName !== undefined);
  const waitsForPod = stored?.volumeBindingMode === 'WaitForFirstConsumer' && !hasNode;
  return { name, provisioner: stored?.provisioner, waitsForPod };
}

const describeVolume = (volume: PersistentVolume, isGone: boolean): VolumeModel['volume'] => ({
  name: volume.metadata.name,
  size: String(volume.spec?.capacity?.['storage'] ?? ''),
  phase: isGone ? 'Deleted' : (volume.status?.phase ?? 'Pending'),
  reclaimPolicy: volume.spec?.persistentVolumeReclaimPolicy ?? 'Retain',
  place: placeOf(volume),
});

export function volumeModel(snapshot: Snapshot, { ref }: VolumeSubject): VolumeModel | undefined {
  const { namespace, name } = parseRef(ref);
  const claims = snapshot.versions<PersistentVolumeClaim>('PersistentVolumeClaim', namespace, name);
  const claim = claims.findLast(({ object }) => object !== undefined)?.object;
  if (claim === undefined) return undefined;

  // Earlier pods used another claim with the same name.
  const createdMs = claims.find(({ object }) => object?.metadata.uid === claim.metadata.uid)?.atMs;
  const { pods, formerPods } = usersOf(snapshot, claim, createdMs ?? 0);
  const tiles = pods.map((pod) => podTile(snapshot, pod));
  const found = findVolume(snapshot, claim);

  return {
    name: 'volume',
    pods: truncate(tiles, 3),
    formerPods,
    claim: {
      name,
      size: String(claim.spec?.resources?.requests?.['storage'] ?? ''),
      phase: phaseOf(claim, claims.at(-1)?.object === undefined),
    },
    storageClass: classOf(snapshot, claim, pods, found?.volume),
    volume: found && describeVolume(found.volume, found.isGone),
  };
}
