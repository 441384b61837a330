// DynamicResources: no node here has a DRA driver, so a pod that claims devices waits, and the message says why.
import { type Plugin, skip } from '../../framework.ts';

const refusal = { reasons: ['cannot allocate all claims (Terrarium does not simulate devices)'], unresolvable: true };

export const dynamicResources: Plugin = {
  name: 'DynamicResources',
  filter: { prepare: ({ pod }) => (pod.spec.resourceClaims?.length ? { kind: 'state', state: undefined } : skip), check: () => refusal },
  queueingHint: () => false,
};
