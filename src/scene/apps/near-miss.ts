// Finds the workload that a selector which matches nothing was probably meant for.
import { findMeant } from '#api/meta/distance.ts';
import type { Labels } from '#api/meta/labels.ts';
import type { Workload } from './application.ts';

/** The workload whose labels come closest to the selector. Undefined if two are equally close. */
export function findNearMiss(
  selector: Labels,
  workloads: readonly Workload[],
): Workload | undefined {
  const score = ({ labels }: Workload): number =>
    Object.entries(selector).reduce((sum, [key, value]) => {
      if (labels[key] === value) return sum + 2;
      const isSlip =
        findMeant(
          `${key}=${value}`,
          Object.entries(labels).map((label) => label.join('=')),
        ) !== undefined;
      return sum + Number(isSlip || Object.values(labels).includes(value));
    }, 0);
  const [best, second] = workloads.toSorted((a, b) => score(b) - score(a));
  if (best === undefined || second === undefined) return best;
  return score(best) > score(second) ? best : undefined;
}
