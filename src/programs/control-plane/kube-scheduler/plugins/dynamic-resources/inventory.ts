// The devices that ResourceSlices offer, by node.
import { compileNodeTerm } from '#api/core/node-selector.ts';
import type { Place } from '#api/core/volume-match.ts';
import type { NodeSelector } from '#api/generated/core-v1.ts';
import type { Device, ResourceSlice } from '#api/generated/resource-v1.ts';
import { ascending } from '#lib/order.ts';
import { quantityOf } from '#api/meta/quantity.ts';

export interface Offer {
  /** See `deviceId`. */
  readonly id: string;
  readonly driver: string;
  readonly pool: string;
  readonly device: Device;
  /** The nodes that can use the device: one, some, or all if both fields are absent. */
  readonly reach: Pick<Device, 'nodeName' | 'nodeSelector'>;
  /**
   * The amounts of its pool's counters that the device consumes. This makes overlapping partitions
   * of one card mutually exclusive.
   */
  readonly consumes: readonly {
    readonly counter: string;
    readonly nanos: bigint;
    readonly limitNanos: bigint;
  }[];
}

export const deviceId = (driver: string, pool: string, device: string): string =>
  `${driver}/${pool}/${device}`;

export const selects = (selector: NodeSelector | undefined, { name, labels }: Place): boolean =>
  selector?.nodeSelectorTerms.some((term) => compileNodeTerm(term)(name, labels)) ?? true;

function append<T>(lists: Map<string, T[]>, key: string, item: T): void {
  if (!lists.has(key)) lists.set(key, []);
  lists.get(key)?.push(item);
}

/** Only a pool's newest generation counts, and only when all its slices are present. */
function offersOf(slices: readonly ResourceSlice[]): readonly Offer[] {
  const generation = Math.max(...slices.map(({ spec }) => spec.pool.generation ?? 0));
  const specs = slices
    .map(({ spec }) => spec)
    .filter(({ pool }) => (pool.generation ?? 0) === generation);
  if (specs.length !== specs[0]?.pool.resourceSliceCount) return [];

  const sets = new Map(
    specs
      .flatMap((spec) => spec.sharedCounters ?? [])
      .map(({ name, counters }) => [name, counters]),
  );
  const { driver, pool } = specs[0];
  const sharesOf = ({ consumesCounters = [] }: Device): Offer['consumes'] =>
    consumesCounters.flatMap(({ counterSet, counters = {} }) =>
      Object.entries(counters).map(([name, share]) => ({
        counter: `${driver}/${pool.name}/${counterSet}/${name}`,
        nanos: quantityOf(share?.value).nanos,
        limitNanos: quantityOf(sets.get(counterSet)?.[name]?.value).nanos,
      })),
    );

  return specs.flatMap((spec) =>
    (spec.devices ?? []).map((device) => ({
      id: deviceId(driver, pool.name, device.name),
      driver,
      pool: pool.name,
      device,
      reach: spec.perDeviceNodeSelection ? device : spec,
      consumes: sharesOf(device),
    })),
  );
}

export class Inventory {
  readonly byId = new Map<string, Offer>();
  /** Devices that don't belong to a single node are stored under ''. */
  private readonly byNode = new Map<string, Offer[]>();

  constructor(slices: readonly ResourceSlice[]) {
    const pools = new Map<string, ResourceSlice[]>();
    for (const slice of [...slices].sort((a, b) => ascending(a.metadata.name, b.metadata.name)))
      append(pools, `${slice.spec.driver}/${slice.spec.pool.name}`, slice);
    for (const offer of [...pools.values()].flatMap(offersOf)) this.byId.set(offer.id, offer);
    for (const offer of this.byId.values()) append(this.byNode, offer.reach.nodeName ?? '', offer);
  }

  on(node: Place): readonly Offer[] {
    const attached =
      this.byNode.get('')?.filter(({ reach }) => selects(reach.nodeSelector, node)) ?? [];

    return [...(this.byNode.get(node.name) ?? []), ...attached];
  }
}
