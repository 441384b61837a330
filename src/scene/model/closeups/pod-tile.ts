// A pod as close-ups draw it, and other helpers that several of them share.
import type { Pod } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { podRecord } from '../../record/reducers/pods.ts';
import type { PodRecord } from '../../record/records.ts';
import { shortMachine, shortPod } from '../../record/names.ts';
import type { Snapshot } from '../snapshot.ts';
import { factsOf } from '../facts/facts.ts';
import { podVerdict, type PodVerdict } from '../facts/verdicts.ts';

export interface PodTile {
  /** `namespace/name` */
  readonly key: string;
  /** The short name, such as `web-q81z`. */
  readonly name: string;
  readonly state: PodVerdict;
  /** The STATUS column of `kubectl get pods`. */
  readonly status: string;
  /** The short name of its node; '' while it has none. */
  readonly node: string;
  /** The namespace and controller, which determine the pod's color. */
  readonly namespace: string;
  readonly owner: PodRecord['owner'];
}

export function podTile(snapshot: Snapshot, pod: Pod): PodTile {
  const stored = podRecord(pod, '', snapshot.epochMs);
  const { namespace, name, mark, status, node, owner } = stored;

  // The facts are those at the end of the instant, when a pod that is still unbound at this step
  // may already be on a node.
  const known = factsOf(snapshot).pod(pod.metadata.uid ?? '');

  return {
    key: `${namespace}/${name}`,
    name: shortPod(name),
    state: podVerdict(known?.node === node ? { ...known, mark } : stored),
    status,
    node: shortMachine(node),
    namespace,
    owner,
  };
}

export const isOwnedBy = (
  object: Pick<ApiObject, 'metadata'>,
  owner: Pick<ApiObject, 'metadata'>,
) => object.metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid) === true;

/** Some items of a longer list, and how many were left out. */
export interface Truncated<T> {
  readonly shown: readonly T[];
  readonly more: number;
}

/**
 * Keeps at most `limit` items, in their original order. Items for which `matters` is true have
 * priority.
 */
export function truncate<T>(
  items: readonly T[],
  limit: number,
  matters: (item: T) => boolean = () => false,
): Truncated<T> {
  const ranked = [...items.filter(matters), ...items.filter((item) => !matters(item))];
  const kept = new Set(ranked.slice(0, limit));
  return { shown: items.filter((item) => kept.has(item)), more: items.length - kept.size };
}
