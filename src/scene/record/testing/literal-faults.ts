// The faults and the pods that a run with these records would have.
import type { FaultTarget } from '#actions/action-kind.ts';
import { FaultLog } from '../fault-log.ts';
import type { SceneRecord, PodRecord } from '../records.ts';
import { podRecord } from '../reducers/pods.ts';
import type { Catalog } from '../../model/catalog.ts';

function targetOf(record: SceneRecord): FaultTarget | undefined {
  switch (record.table) {
    case 'fault':
      return { kind: 'network', machine: '', name: record.name, rule: record.rule };
    case 'machine':
      if (!record.on) return { kind: 'power', machine: record.name };
      return record.skewMs ? { kind: 'clock', machine: record.name } : undefined;
    case 'process':
      if (record.state !== 'frozen') return undefined;
      return { kind: 'frozen', machine: record.machine, name: record.name };
    default:
      return undefined;
  }
}

/** `startsMs` has the virtual time at which each began, by `machine/` or `machine/process`. Default: 0. */
export function faultsIn(
  records: Iterable<SceneRecord>,
  startsMs?: ReadonlyMap<string, number>,
): FaultLog {
  const log = new FaultLog();
  for (const record of records) {
    const target = targetOf(record);
    if (target === undefined) continue;

    const key = `${target.machine}/${target.name ?? ''}`;
    const atMs = record.table === 'fault' ? record.sinceMs : (startsMs?.get(key) ?? 0);
    log.apply(0, atMs, { ...target, isActive: true });
  }

  return log;
}

/** Adds a record for each stored pod that is down, because its machine is off or its process frozen. */
export function withPods(records: readonly SceneRecord[], catalog: Catalog): SceneRecord[] {
  const stops = (each: SceneRecord, { id, node }: PodRecord) =>
    (each.table === 'machine' && each.name === node && !each.on) ||
    (each.table === 'process' && each.pod === id && each.state !== 'running');
  const down = catalog
    .list('Pod')
    .map(({ object, uid }) => podRecord(object, uid, 0))
    .filter((pod) => pod.mark !== 'done' && records.some((each) => stops(each, pod)));

  return [...records, ...down.map((pod) => ({ ...pod, actual: 'down' as const }))];
}
