// The API calls that add or remove a node's taints.
import type { Node, Taint } from '#api/generated/core-v1.ts';
import type { ApiClient } from '#client/contract.ts';
import { isConflict } from '#client/api-error.ts';
import { refs, strategicPatch } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';

function sameTaint(one: Taint, other: Taint): boolean {
  return one.key === other.key && one.effect === other.effect;
}

/**
 * Reads the node (the server's cache is enough), changes its taints, and patches; retries after a
 * conflict.
 */
export function* changeTaints(
  client: ApiClient,
  name: string,
  change: (taints: readonly Taint[]) => readonly Taint[],
): Task<void> {
  for (let attempt = 0; ; attempt++) {
    const node = yield* client.get<Node>(
      refs.nodes,
      '',
      name,
      attempt === 0 ? { query: { resourceVersion: '0' } } : {},
    );
    const before = node.spec?.taints ?? [];
    const after = change(before);
    if (after === before) return;
    try {
      yield* client.patch(refs.nodes, '', name, strategicPatch, {
        metadata: { resourceVersion: node.metadata.resourceVersion },
        spec: { taints: after.length === 0 ? null : after },
      });

      return;
    } catch (error) {
      if (!isConflict(error) || attempt >= 4) throw error;
    }
  }
}

export function withTaints(
  add: readonly Taint[],
  remove: readonly Taint[],
): (taints: readonly Taint[]) => readonly Taint[] {
  return (taints) => {
    const kept = taints.filter((taint) => !remove.some((other) => sameTaint(taint, other)));
    const fresh = add.filter((taint) => !kept.some((other) => sameTaint(taint, other)));
    return kept.length === taints.length && fresh.length === 0 ? taints : [...kept, ...fresh];
  };
}
