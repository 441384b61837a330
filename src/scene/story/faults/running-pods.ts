// The user's running pods, which a story highlights to show that they are unaffected.
import { isSystemNamespace } from '../../apps/application.ts';
import type { SceneRecord } from '../../records.ts';
import { podThing, type Thing } from '../story.ts';

/** A pod on a machine without power does not run, whatever its status still says. */
export function runningPods(records: Iterable<SceneRecord>): readonly Thing[] {
  const all = [...records];
  const off = new Set(
    all.flatMap((record) => (record.table === 'machine' && !record.on ? record.name : [])),
  );
  return all.flatMap((record) =>
    record.table === 'pod' &&
    !isSystemNamespace(record.namespace) &&
    record.mark === 'ready' &&
    !off.has(record.node)
      ? podThing(`${record.namespace}/${record.name}`)
      : [],
  );
}
