// DynamicResources: a node must have access to the devices of the pod's allocated claims, and have
// free devices for its other claims.
import { alternativesOf, claimKeysOf, maxAlternatives } from '#api/resource/claims.ts';
import {
  normalizeDefault,
  type Plugin,
  type Refusal,
  skip,
  type DeviceNeeds,
} from '../../framework.ts';
import { cannotAllocate } from './allocator.ts';

/** Preemption does not free devices. */
const refusal = (reason: string): Refusal => ({ reasons: [reason], unresolvable: true });

export const dynamicResources: Plugin = {
  name: 'DynamicResources',
  filter: {
    prepare({ pod }, { devices }) {
      if (!pod.spec.resourceClaims?.length) return skip;

      const needs = devices?.needs(pod) ?? cannotAllocate;
      return typeof needs === 'string'
        ? { kind: 'refuse', refusal: refusal(needs) }
        : { kind: 'state', state: needs };
    },
    check(needs: DeviceNeeds, _pod, node) {
      const allocations = needs.allocate(node);
      return typeof allocations === 'string' ? refusal(allocations) : undefined;
    },
  },
  // Prefers the nodes that satisfy the earlier entries of a prioritized list.
  score: {
    weight: 2,
    prepare({ pod }, { devices }) {
      const needs = pod.spec.resourceClaims?.length ? devices?.needs(pod) : undefined;
      if (typeof needs !== 'object') return undefined;
      return needs.claims.some(({ spec }) =>
        spec.devices?.requests?.some(({ exactly }) => exactly === undefined),
      )
        ? needs
        : undefined;
    },
    score(needs: DeviceNeeds, _pod, node) {
      const allocations = needs.allocate(node);
      let score = 0;
      for (const [{ spec }, { devices }] of typeof allocations === 'string' ? [] : allocations) {
        const granted = new Set(devices?.results?.map(({ request }) => request));
        for (const request of spec.devices?.requests ?? [])
          if (request.exactly === undefined)
            score +=
              maxAlternatives - alternativesOf(request).findIndex(({ name }) => granted.has(name));
      }

      return score;
    },
    normalize: (_needs, scores) => normalizeDefault(scores, false),
  },
  queueingHint(event, { pod }) {
    if (event.kind === 'claim-changed') return claimKeysOf(pod).includes(event.claim);
    return (
      event.kind === 'devices-changed' ||
      event.kind === 'node-added' ||
      (event.kind === 'node-changed' && event.what.has('labels'))
    );
  },
};
