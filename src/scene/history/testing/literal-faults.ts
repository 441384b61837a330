// The record of faults that a run with these records would have.
import type { FaultTarget } from '#actions/action-kind.ts';
import { FaultLog } from '../fault-log.ts';
import type { SceneRecord } from '../records.ts';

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
