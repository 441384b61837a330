// Chooses whose visitors the page talks about. Two apps' requests are never added together.
import { parseAddress } from '#wire/address.ts';
import type { TrafficRecord } from '../history/records.ts';
import { demoNamespace } from './demo.ts';

/** The Service in a target such as `web.shop:80`. Meaningless for an IP address. */
export function serviceOfTarget(target: string) {
  const [name = '', namespace = 'default'] = parseAddress(target).host.split('.');
  return { name, namespace };
}

/** The running visitors, other than the demo shop's. */
export const ownVisitors = (traffic: Iterable<TrafficRecord>): readonly TrafficRecord[] =>
  [...traffic].filter(
    ({ target, ratePerSecond }) =>
      ratePerSecond > 0 && serviceOfTarget(target).namespace !== demoNamespace,
  );
