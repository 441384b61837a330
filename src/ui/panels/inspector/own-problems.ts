// Chooses the problems that a selection's Overview shows.
import type { Problem } from '#scene/judge/diagnosis/problem.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import { parseRef } from '#scene/model/catalog.ts';

/** A workload suffers from every lost node, but a scheduled pod only from its own. */
function isOtherNode(record: SceneRecord | undefined, object: string): boolean {
  const { kind, name } = parseRef(object);
  return record?.table === 'pod' && kind === 'Node' && record.node !== '' && record.node !== name;
}

/** `ref` is the selected object, or a pod's workload. */
export function ownProblems(
  problems: readonly Problem[],
  record: SceneRecord | undefined,
  ref: string | undefined,
): readonly Problem[] {
  return problems
    .filter(({ object, affects }) => ref !== undefined && (object === ref || affects.includes(ref)))
    .filter(({ object }) => !isOtherNode(record, object));
}
