// VolumeRestrictions: only one pod in the cluster may use a ReadWriteOncePod claim.
import {
  skip,
  type ClusterView,
  type Plugin,
  type Prepared,
  type Refusal,
} from '../../framework.ts';
import type { PodInfo } from '../../pod-info.ts';

interface State {
  readonly claims: readonly string[];
  /** How many other pods use one of the claims. */
  readonly users: number;
}

const refusal: Refusal = {
  reasons: [
    'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
  ],
  unresolvable: false,
};

const usesAny = (other: PodInfo, namespace: string, claims: readonly string[]): boolean =>
  other.namespace === namespace &&
  other.pod.spec.volumes?.some((volume) =>
    claims.includes(volume.persistentVolumeClaim?.claimName ?? ''),
  ) === true;

export const volumeRestrictions: Plugin = {
  name: 'VolumeRestrictions',
  filter: {
    prepare: ({ pod, namespace }: PodInfo, { volumes, cache }: ClusterView): Prepared<State> => {
      const needs = volumes.needs(pod);
      if (typeof needs !== 'object' || needs.exclusive.length === 0) return skip;

      let users = 0;
      for (const node of cache.nodes())
        for (const other of node.pods.values())
          if (usesAny(other, namespace, needs.exclusive)) users++;
      return { kind: 'state', state: { claims: needs.exclusive, users } };
    },
    check: ({ users }: State) => (users > 0 ? refusal : undefined),
    adjust: (state: State, pod, other, _node, sign) =>
      usesAny(other, pod.namespace, state.claims) ? { ...state, users: state.users + sign } : state,
  },
  queueingHint: (event, pod) =>
    event.kind === 'volume-changed' ||
    event.kind === 'node-added' ||
    (event.kind === 'pod-removed' && event.pod.namespace === pod.namespace),
};
