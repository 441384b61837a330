// Chooses which objects an overview shows as examples. The user's come before the cluster's own.
import type { Sentence } from '#text/text.ts';
import type { PodRecord } from '../../record/records.ts';
import { isSystemNamespace } from '../../model/application.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import { isBuiltIn } from '../../model/subject.ts';
import { note } from './blocks.ts';
import type { Block } from './model.ts';

export const isSystem = ({ namespace }: { readonly namespace: string }): boolean =>
  isSystemNamespace(namespace);

/** Leaves out the cluster's own items, unless there are no others. */
export const preferApps = <T extends { readonly namespace: string }>(items: readonly T[]) =>
  items.every(isSystem) ? items : items.filter((each) => !isSystem(each));

/** The user's come first. The node '' has the pods that aren't scheduled. */
export const podsOn = (snapshot: Snapshot, node: string): readonly PodRecord[] =>
  snapshot
    .records('pod')
    .filter((pod) => pod.node === node)
    .sort(snapshot.ranking.compare);

/** A note about the user's first workload, or else the shop's. Empty if the cluster has neither. */
export function noteOnApp(
  snapshot: Snapshot,
  text: (params: { readonly name: string }) => Sentence,
): readonly Block[] {
  const [workload] = snapshot
    .records('object')
    .filter((each) => each.wantedPods !== undefined && each.owner === null && !isBuiltIn(each))
    .sort(snapshot.ranking.compare);

  return workload === undefined ? [] : [note(text({ name: workload.name }))];
}
