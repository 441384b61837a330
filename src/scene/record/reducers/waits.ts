// Turns the components' reports of timers into the records that the map counts down.
import type { KernelEvent, TraceEvent } from '#kernel/world.ts';
import type { Wait, WaitKey, WaitReport } from '#wire/waits.ts';
import type { ReducerContext } from '../reducer-context.ts';
import type { WaitRecord } from '../records.ts';
import { processId } from './kernel.ts';

const idOf = ({ machine, process }: TraceEvent, { reason, subject, container }: WaitKey) =>
  `wait:${machine}/${process}/${reason}/${subject}/${container ?? ''}`;

function isRunning({ store }: ReducerContext, machine: string, process: string): boolean {
  const record = store.get(processId(machine, process));
  return record?.table === 'process' && record.state === 'running';
}

export class WaitReducer {
  /** Every running timer, including the routine ones that have no record in the scene. */
  private readonly timers = new Map<string, WaitRecord>();
  /** The ids of the timers that run on a machine or are about a subject, by either name. */
  private readonly byName = new Map<string, Set<string>>();

  see(context: ReducerContext, event: TraceEvent): void {
    const report = event.data as WaitReport;
    const id = idOf(event, report.wait);
    if (report.type === 'wait.ended') return this.remove(context, id);

    const { machine, process } = event;
    const record: WaitRecord = { table: 'wait', id, machine, process, ...report.wait };
    this.timers.set(id, record);
    for (const name of [machine, record.subject])
      this.byName.set(name, (this.byName.get(name) ?? new Set<string>()).add(id));
    this.publish(context, record);
  }

  /** A booting machine has no process that could report its timer. Call it for a kernel's event. */
  seePower(context: ReducerContext, event: TraceEvent): void {
    const data = event.data as KernelEvent;
    const { machine, atMs: sinceMs } = event;
    const id = `wait:${machine}//boot/${machine}/`;
    if (data.type === 'process.started') return context.remove(id);
    if (data.type !== 'machine.off' && data.type !== 'machine.on') return;

    const { bootsAtMs: untilMs } = data;
    const key = { reason: 'boot', subject: machine } as const;
    if (untilMs === undefined) context.remove(id);
    else context.put({ table: 'wait', id, machine, process: '', ...key, sinceMs, untilMs });
  }

  /** Call when a process on this machine has started, exited, frozen or thawed, or it lost power. */
  machineChanged(context: ReducerContext, machine: string): void {
    for (const record of this.timersOf(machine)) {
      const owner = context.store.get(processId(record.machine, record.process));
      if (owner?.table === 'process' && owner.state !== 'exited') this.publish(context, record);
      else this.remove(context, record.id);
    }
  }

  /** Call when a pod (`namespace/name`) or a Node is deleted. */
  subjectDeleted(context: ReducerContext, subject: string): void {
    for (const record of this.timersOf(subject))
      if (record.subject === subject && record.reason !== 'election')
        this.remove(context, record.id);
  }

  private publish(context: ReducerContext, record: WaitRecord): void {
    const isDrawn = isRunning(context, record.machine, record.process) && matters(context, record);
    if (isDrawn) context.put(record);
    else context.remove(record.id);
  }

  private remove(context: ReducerContext, id: string): void {
    const record = this.timers.get(id);
    if (record === undefined) return;

    this.timers.delete(id);
    context.remove(id);
    for (const name of [record.machine, record.subject]) {
      const ids = this.byName.get(name);
      ids?.delete(id);
      if (ids?.size === 0) this.byName.delete(name);
    }
  }

  private timersOf(name: string): readonly WaitRecord[] {
    return [...(this.byName.get(name) ?? [])].flatMap((id) => this.timers.get(id) ?? []);
  }
}

/** A timer that heartbeats keep resetting matters once one is late, or their sender has stopped. */
function matters(context: ReducerContext, { isRoutine, reason, subject }: Wait): boolean {
  if (isRoutine !== true) return true;

  // A Node object that somebody created by hand has no machine, and never sent a heartbeat.
  const hasMachine = context.store.get(`machine:${subject}`) !== undefined;
  return reason === 'node-heartbeat' && hasMachine && !isRunning(context, subject, 'kubelet');
}
