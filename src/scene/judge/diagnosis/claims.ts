// Finds the claims that are waiting for a volume, and why each volume was ruled out.
import { classNameOf, isReservedFor, mismatchOf } from '#api/core/volume-match.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '#api/generated/core-v1.ts';
import { formatLabelSelector, matchesLabelSelector } from '#api/meta/labels.ts';
import type { Application } from '../../model/application.ts';
import { usesOf } from '../../model/apps/cards.ts';
import type { Entry, Ref } from '../../model/catalog.ts';
import { formatLabels } from './problem.ts';

/**
 * The claims that are waiting for a volume, each with the workloads that need it. If a workload is
 * waiting for several, only the first is listed.
 */
export function* waitingClaims(
  app: Application,
): Iterable<{ readonly claim: Entry<PersistentVolumeClaim>; readonly users: readonly Ref[] }> {
  const told = new Set<Ref>();
  for (const claim of app.catalog.list('PersistentVolumeClaim')) {
    if (claim.object.status?.phase !== 'Pending') continue;

    const users = app
      .workloadsIn(claim.namespace)
      .flatMap((each) =>
        usesOf(each).some(({ target }) => target === claim.ref) ? [each.ref] : [],
      );
    if (!users.some((user) => told.has(user))) yield { claim, users };
    for (const user of users) told.add(user);
  }
}

/** The field that keeps a volume from binding to a claim, with its value on both sides. */
interface Mismatch {
  readonly field: string;
  readonly offered: string;
  readonly requested: string;
}

function findMismatch(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): Mismatch | undefined {
  const {
    spec,
    metadata: { labels = {} },
  } = volume;
  const { selector, resources, volumeMode, accessModes } = claim.spec;
  const differs = (field: string, offered = '', requested = '') => ({
    field,
    offered: offered || '""',
    requested: requested || '""',
  });

  // This is the same check that the binder runs.
  switch (mismatchOf(volume, claim)) {
    case 'requested PV is too small':
      return differs('storage', spec.capacity?.['storage'], resources?.requests?.['storage']);
    case 'storageClassName does not match':
      return differs('storageClassName', classNameOf(volume), classNameOf(claim));
    case 'incompatible volumeMode':
      return differs('volumeMode', spec.volumeMode, volumeMode);
    case 'incompatible accessMode':
      return differs('accessModes', spec.accessModes?.join(', '), accessModes?.join(', '));
    default:
      if (selector === undefined || matchesLabelSelector(selector, labels)) return undefined;
      return differs('labels', formatLabels(labels), formatLabelSelector(selector));
  }
}

/**
 * The volumes that a claim may have been meant for, closest first. A volume can be bound if it has
 * no mismatch and isn't taken.
 */
export function candidateVolumes({ catalog }: Application, claim: PersistentVolumeClaim) {
  const { volumeName } = claim.spec;
  return catalog
    .list('PersistentVolume')
    .filter(({ name }) => !volumeName || name === volumeName)
    .map((volume) => {
      const { object } = volume;
      const mismatch = findMismatch(object, claim);
      const isTaken = object.spec.claimRef !== undefined && !isReservedFor(object, claim);
      const objections = [
        mismatch !== undefined,
        isTaken,
        classNameOf(object) !== classNameOf(claim),
        isTaken && object.status?.phase === 'Bound',
      ];

      return { volume, mismatch, isTaken, distance: objections.filter(Boolean).length };
    })
    .filter(({ mismatch, isTaken }) => volumeName || !isTaken || mismatch === undefined)
    .sort((a, b) => a.distance - b.distance);
}
