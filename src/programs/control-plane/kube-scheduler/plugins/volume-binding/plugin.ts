// VolumeBinding: a node fits if it can reach the pod's volumes, and its unbound claims can be bound
// or provisioned there (volumes.ts).
import {
  skip,
  type ClusterView,
  type Plugin,
  type Prepared,
  type Refusal,
} from '../../framework.ts';
import type { NodeInfo } from '../../node-info.ts';
import type { PodInfo } from '../../pod-info.ts';
import type { VolumeNeeds, VolumeView } from '../../volumes.ts';

interface State {
  readonly needs: VolumeNeeds;
  readonly volumes: VolumeView;
}

const refusal = (reason: string): Refusal => ({ reasons: [reason], unresolvable: true });

export const volumeBinding: Plugin = {
  name: 'VolumeBinding',
  filter: {
    prepare: ({ pod }: PodInfo, { volumes }: ClusterView): Prepared<State> => {
      const needs = volumes.needs(pod);
      if (needs === undefined) return skip;
      return typeof needs === 'string'
        ? { kind: 'refuse', refusal: refusal(needs) }
        : { kind: 'state', state: { needs, volumes } };
    },
    check: ({ needs, volumes }: State, _pod: PodInfo, node: NodeInfo) => {
      const plan = volumes.plan(needs, node);
      return typeof plan === 'string' ? refusal(plan) : undefined;
    },
  },
  queueingHint: (event) =>
    event.kind === 'volume-changed' ||
    event.kind === 'node-added' ||
    (event.kind === 'node-changed' && event.what.has('labels')),
};
