// Where a failed request stopped. `causes/stop-place.ts` decides that when the request fails, and
// everything else only adds the places up. Objects are refs, such as `Deployment/shop/web`.

export type StopPlace =
  /** One of the workload's pods didn't answer, or answered with an error. */
  | { readonly kind: 'workload'; readonly ref: string; readonly node: string }
  /** The Service had no endpoints. */
  | { readonly kind: 'service'; readonly ref: string }
  /** The NetworkPolicy dropped the packets. */
  | { readonly kind: 'policy'; readonly ref: string }
  /** The request reached no pod through this node. */
  | { readonly kind: 'node'; readonly node: string }
  /** No node passed the edge router's health check. */
  | { readonly kind: 'edge' }
  | { readonly kind: 'unknown' };

export const unknownPlace: StopPlace = { kind: 'unknown' };

/** How many requests stopped at one place. */
export interface Stopped {
  readonly place: StopPlace;
  readonly count: number;
}

export const objectOfPlace = (place: StopPlace): string | undefined =>
  'ref' in place ? place.ref : undefined;

export const nodeOfPlace = (place: StopPlace): string | undefined =>
  'node' in place ? place.node : undefined;

/** Equal for equal places, such as `Deployment/shop/web@w2-k8s`. */
export const keyOfPlace = (place: StopPlace): string =>
  [objectOfPlace(place) ?? place.kind, nodeOfPlace(place) ?? []].flat().join('@');

/** Whether the places involve a policy, or several workloads. A Service counts as its namesake. */
export function involveSeveral(stops: readonly Stopped[]): boolean {
  const names = stops.flatMap(({ place }) => objectOfPlace(place)?.replace(/^\w+\//, '') ?? []);
  return new Set(names).size > 1 || stops.some(({ place }) => place.kind === 'policy');
}

/** Whether some stopped at a workload that isn't one of these, such as an ingress controller. */
export const stoppedOutside = (stops: readonly Stopped[], workloads: readonly string[]): boolean =>
  stops.some(({ place }) => place.kind === 'workload' && !workloads.includes(place.ref));

/** Each place once, the most frequent first. The total stays the same. */
export function addUp(all: readonly Stopped[]): readonly Stopped[] {
  const totals = new Map<string, Stopped>();
  for (const { place, count } of all) {
    const key = keyOfPlace(place);
    totals.set(key, { place, count: count + (totals.get(key)?.count ?? 0) });
  }

  return [...totals.values()].sort((a, b) => b.count - a.count);
}
