// Reduces kernel events into machines, processes, connections and faults.
import type { KernelEvent, TraceEvent } from '#kernel/world.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { ReducerContext } from '../reducer-context.ts';
import type { MachineRecord, ProcessRecord, WireRecord } from '../records.ts';

export function processId(machine: string, name: string): string {
  return `process:${machine}/${name}`;
}

/** Adds a worker while the cluster runs. It gets the first free slot. */
export function putWorker(
  context: ReducerContext,
  { name, address, zone }: Pick<MachineRecord, 'name' | 'address' | 'zone'>,
): void {
  const slots = [...context.store.records()].map((record) =>
    record.table === 'machine' && record.role === 'worker' ? record.slot : -1,
  );
  let slot = 0;
  while (slots.includes(slot)) slot++;
  context.put({
    table: 'machine',
    id: `machine:${name}`,
    name,
    role: 'worker',
    address,
    zone,
    on: false,
    slot,
    images: [],
  });
}

interface OpenWire {
  readonly id: string;
  readonly record: WireRecord;
  count: number;
  /** When the last connection closed. The wire stays visible a little longer. */
  emptySinceMs: number;
  identity: string;
}

const lingerMs = 1500;

/**
 * A wire represents all connections from one process to another. Short-lived connections open and
 * close constantly, so a wire lingers briefly after its last connection closes.
 */
export class WireReducer {
  private readonly wires = new Map<string, OpenWire>();
  private readonly byConnection = new Map<number, OpenWire>();
  private readonly empty = new Set<OpenWire>();
  private nextSweepMs = 0;

  opened(context: ReducerContext, event: KernelEvent & { readonly type: 'net.opened' }): void {
    const { from, to, family } = event;
    if (family === 'probe' || family === 'dns') return;

    const id = `wire:${from.machine}/${from.process}>${to.machine}/${to.process}`;
    let wire = this.wires.get(id);
    if (wire === undefined) {
      const record: WireRecord = { table: 'wire', id, from, to, family, identity: '' };
      wire = { id, record, count: 0, emptySinceMs: 0, identity: '' };
      this.wires.set(id, wire);
      context.put(record);
    }

    wire.count++;
    this.empty.delete(wire);
    this.byConnection.set(event.connection, wire);
  }

  closed(context: ReducerContext, connection: number): void {
    const wire = this.byConnection.get(connection);
    if (wire === undefined) return;
    this.byConnection.delete(connection);
    if (--wire.count > 0) return;
    wire.emptySinceMs = context.nowMs;
    this.empty.add(wire);
  }

  /** Called when the client of a connection has presented a certificate or token. */
  identified(context: ReducerContext, connection: number, identity: string): void {
    const wire = this.byConnection.get(connection);
    if (wire === undefined || wire.identity === identity || identity === '') return;
    wire.identity = identity;
    context.put({ ...wire.record, identity });
  }

  sweep(context: ReducerContext): void {
    if (context.nowMs < this.nextSweepMs) return;
    this.nextSweepMs = context.nowMs + 1000;
    for (const wire of this.empty) {
      if (context.nowMs - wire.emptySinceMs < lingerMs) continue;
      this.empty.delete(wire);
      this.wires.delete(wire.id);
      context.remove(wire.id);
    }
  }

  /**
   * Removes the connections that a powered-off machine had opened. No close events arrive for them.
   */
  machineOff(context: ReducerContext, machine: string): void {
    for (const wire of this.wires.values()) {
      if (wire.record.from.machine !== machine) continue;
      this.wires.delete(wire.id);
      this.empty.delete(wire);
      context.remove(wire.id);
    }

    for (const [connection, wire] of this.byConnection)
      if (!this.wires.has(wire.id)) this.byConnection.delete(connection);
  }
}

export function newProcess(
  machine: string,
  name: string,
  program: string,
  before: ProcessRecord | undefined,
): ProcessRecord {
  return {
    table: 'process',
    id: processId(machine, name),
    machine,
    name,
    program,
    state: 'running',
    incarnation: (before?.incarnation ?? 0) + 1,
    exitCode: null,
    ready: program !== 'etcd' && program !== 'kube-apiserver',
    lease: '',
    standby: false,
    raft: null,
    pod: before?.pod ?? null,
    ...definedFields({ isRemoved: before?.isRemoved, alarm: before?.alarm }),
  };
}

/**
 * These programs keep their record after they exit. Other programs keep it only if they failed in a
 * pod that still exists.
 */
const longRunningPrograms = new Set([
  'kubelet',
  'containerd',
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'kube-proxy',
  'calico-node',
  'coredns',
  'load-balancer',
  'registry',
  'traffic',
  'shell-session',
]);

function exited(context: ReducerContext, machine: string, name: string, code: number): void {
  const id = processId(machine, name);
  const record = context.store.get(id);
  if (record?.table !== 'process') return;

  const orphan =
    record.pod === null ||
    record.program === 'pause' ||
    context.store.get(record.pod) === undefined;

  if ((orphan || code === 0) && !longRunningPrograms.has(record.program)) {
    if (record.pod !== null) context.podProcesses.get(record.pod)?.delete(id);
    return context.remove(id);
  }

  context.put({
    ...record,
    state: 'exited',
    exitCode: code,
    ready: false,
    lease: '',
    standby: false,
    raft: null,
  });
}

function started(
  context: ReducerContext,
  machine: string,
  data: KernelEvent & { readonly type: 'process.started' },
): void {
  const id = processId(machine, data.name);

  // Strip the `images/` prefix from programs that exist only inside an image.
  const program = data.program.replace(/^images\//, '');
  const before = context.store.get(id);
  context.put(
    newProcess(machine, data.name, program, before?.table === 'process' ? before : undefined),
  );
  context.addPid(`${machine}:${data.pid}`, id);
}

/** A machine without power reports nothing, so end here whatever was running on it. */
function poweredOff(context: ReducerContext, wires: WireReducer, machine: string): void {
  context.update('machine', `machine:${machine}`, { on: false });

  for (const record of [...context.store.records()]) {
    if (record.table !== 'process' || record.machine !== machine) continue;

    if (record.state !== 'exited') exited(context, machine, record.name, 137);
    context.update('process', record.id, { hasLostPower: true });
  }

  wires.machineOff(context, machine);
}

function removeMachine(context: ReducerContext, machine: string): void {
  for (const record of [...context.store.records()]) {
    const isItsProcess = record.table === 'process' && record.machine === machine;
    if (isItsProcess || record.id === `machine:${machine}`) context.remove(record.id);
  }
}

export function reduceKernel(context: ReducerContext, wires: WireReducer, event: TraceEvent): void {
  const data = event.data as KernelEvent;
  switch (data.type) {
    case 'process.started':
      started(context, event.machine, data);
      break;
    case 'process.exited':
      context.byPid.delete(`${event.machine}:${data.pid}`);
      exited(context, event.machine, data.name, data.code);
      if (data.name.startsWith('traffic/'))
        context.update('traffic', data.name.replace('/', ':'), { ratePerSecond: 0 });
      break;
    case 'process.frozen':
      context.update('process', processId(event.machine, data.name), { state: 'frozen' });
      break;
    case 'process.thawed':
      context.update('process', processId(event.machine, data.name), { state: 'running' });
      break;
    case 'machine.added':
      putWorker(context, data);
      break;
    case 'machine.removed':
      removeMachine(context, data.name);
      break;
    case 'machine.on':
      context.update('machine', `machine:${data.name}`, { on: true });
      break;
    case 'machine.clock':
      context.update('machine', `machine:${data.name}`, { skewMs: data.skewMs });
      break;
    case 'machine.off':
      poweredOff(context, wires, data.name);
      break;
    case 'net.opened':
      wires.opened(context, data);
      break;
    case 'net.closed':
      wires.closed(context, data.connection);
      break;
    case 'fault.added':
      context.put({
        table: 'fault',
        id: `fault:${data.fault}`,
        name: data.fault,
        rule: data.rule,
        sinceMs: event.atMs,
      });
      break;
    case 'fault.removed':
      context.remove(`fault:${data.fault}`);
      break;
    case 'net.message':
      break;
  }
}
