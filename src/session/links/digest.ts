// A short fingerprint of what the user sees at one moment: machines, leaders, the user's objects
// and pods, and the terminals' text. It excludes details that a harmless code change may alter:
// times, revisions, system objects, and the wording of stories.
import { hashText } from '#kernel/hash.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import type { LiveRun } from '../run/live-run.ts';

/**
 * Returns eight hex digits. Events at exactly `atMs` are excluded, because a paused run may stop
 * between two of them. Undefined if the scene or the terminals no longer have that exact moment.
 */
export function computeDigest({ scene, terminals }: LiveRun, atMs: number): string | undefined {
  const records = scene.store.recordsBefore(atMs);
  const printed = terminals.printed.sumBefore(atMs);
  if (records === undefined || printed === undefined) return undefined;

  const facts = records.flatMap((record) => factsOf(record)?.join(' ') ?? []).sort();
  return hashText([...facts, printed].join('\n'))
    .toString(16)
    .padStart(8, '0');
}

const isOwn = (namespace: string): boolean => namespace !== '' && !namespace.startsWith('kube-');

function factsOf(record: SceneRecord): readonly unknown[] | undefined {
  switch (record.table) {
    case 'machine':
      return [record.id, record.on];
    case 'node':
      return [record.id, record.ready, record.unschedulable, record.pressure];
    case 'process':
      return record.lease !== '' || record.raft?.role === 'leader'
        ? [record.id, record.state]
        : undefined;
    case 'pod': {
      const { namespace, name, node, ip, status, readyContainers, restarts } = record;
      return isOwn(namespace)
        ? [namespace, name, node, ip, status, readyContainers, restarts]
        : undefined;
    }
    case 'object':
      return isOwn(record.namespace) ? [record.id, record.summary] : undefined;
    default:
      return undefined;
  }
}
