// Pod requests and node capacity as integers: millicores, bytes and counts.
import { podTotal } from '#api/core/pod-resources.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { milliValue, wholeValue } from '#api/meta/quantity.ts';

export interface Resources {
  milliCpu: number;
  memory: number;
  ephemeralStorage: number;
  /** Extended resources and huge pages, by name. */
  scalar: Map<string, number> | undefined;
}

/** Scoring assumes this for a container without requests, so that many such pods still spread. */
const assumedRequests = { cpu: '100m', memory: '200Mi' };

type Quantities = Readonly<Record<string, string | number>>;

export function noResources(): Resources {
  return { milliCpu: 0, memory: 0, ephemeralStorage: 0, scalar: undefined };
}

export function resourcesOf(quantities: Quantities | undefined): Resources {
  const total = noResources();
  if (quantities === undefined) return total;
  for (const [name, quantity] of Object.entries(quantities)) {
    if (name === 'cpu') total.milliCpu = milliValue(quantity);
    else if (name === 'memory') total.memory = wholeValue(quantity);
    else if (name === 'ephemeral-storage') total.ephemeralStorage = wholeValue(quantity);
    else if (name !== 'pods') (total.scalar ??= new Map()).set(name, wholeValue(quantity));
  }

  return total;
}

export function add(total: Resources, more: Resources, sign: 1 | -1): void {
  total.milliCpu += sign * more.milliCpu;
  total.memory += sign * more.memory;
  total.ephemeralStorage += sign * more.ephemeralStorage;
  if (more.scalar !== undefined) {
    total.scalar ??= new Map();
    for (const [name, amount] of more.scalar)
      total.scalar.set(name, (total.scalar.get(name) ?? 0) + sign * amount);
  }
}

export function copyResources(from: Resources): Resources {
  return { ...from, scalar: from.scalar === undefined ? undefined : new Map(from.scalar) };
}

/** The pod's total requests. With `assumed`, missing requests get the defaults for scoring. */
export function podRequests(pod: Pod, assumed: boolean): Resources {
  return resourcesOf(podTotal(pod.spec, 'requests', assumed ? assumedRequests : undefined));
}
