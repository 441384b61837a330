// One running program: its tasks, its connections, and the Host it sees.
import { reportIfBug } from '../bugs.ts';
import type { ExitStatus, PrivilegedHost, Program, Signal, SpawnOptions, Usage } from '../host.ts';
import { IdMap } from '../id-map.ts';
import { SimLatch } from '../mailbox.ts';
import type { Socket } from '../network/connection.ts';
import type { SimListener } from '../network/listener.ts';
import type { Namespace } from '../network/route.ts';
import type { TaskRecord } from '../runner.ts';
import type { Task } from '../task.ts';
import type { Place } from '../world.ts';
import type { KernelMachine, KernelProcess } from './internals.ts';
import { hostOf } from './process-host.ts';

/**
 * The memory usage of a program that doesn't report its own. The processes in a group share it,
 * like their libraries.
 */
const baseMemoryBytes = 16 * 1024 * 1024;
/**
 * In a container, use the minimum that any process needs, so that a guess never exceeds a memory
 * limit.
 */
const leastMemoryBytes = 1024 * 1024;

const baseMemoryOf = ({ root }: SpawnOptions): number =>
  root === undefined ? baseMemoryBytes : leastMemoryBytes;

export class SimProcess implements KernelProcess {
  readonly id: number;
  readonly pid: number;
  readonly name: string;
  readonly machine: KernelMachine;
  readonly machineName: string;
  readonly program: Program;
  readonly options: SpawnOptions;
  readonly namespace: Namespace;
  readonly parentPid: number;
  readonly startedMs: number;
  readonly place: Place;
  readonly tasks = new IdMap<TaskRecord>();
  readonly parked: TaskRecord[] = [];
  readonly listeners = new Set<SimListener>();
  readonly ends = new Set<Socket>();
  /** Undefined for most processes, which have no views. */
  views: Map<string, () => unknown> | undefined;
  readonly usage: Usage;
  /** The other running processes in the group that it leads. Most processes have none. */
  followers: Set<SimProcess> | undefined;
  endedFollowersCpuMs = 0;
  /** Its share of the world's text budget. */
  private allocated = 0;
  readonly host: PrivilegedHost;
  onOutput: SpawnOptions['onOutput'];
  dead = false;
  frozen = false;
  exit: ExitStatus | undefined;
  terminate: SimLatch | undefined;
  /** Called once after the exit. The machine's init uses it to restart units. */
  onEnd: (() => void) | undefined;
  private readonly exited: SimLatch;

  constructor(
    machine: KernelMachine,
    program: Program,
    options: SpawnOptions,
    fixed: {
      id: number;
      pid: number;
      name: string;
      incarnation: number;
      namespace: Namespace;
      parentPid: number;
      startedMs: number;
    },
  ) {
    this.machine = machine;
    this.machineName = machine.name;
    this.program = program;
    this.options = options;
    this.usage = { cpuMs: 0, memoryBytes: baseMemoryOf(options) };
    this.id = fixed.id;
    this.pid = fixed.pid;
    this.name = fixed.name;
    this.namespace = fixed.namespace;
    this.parentPid = fixed.parentPid;
    this.startedMs = fixed.startedMs;
    this.onOutput = options.onOutput;
    this.place = { machine: machine.name, process: fixed.name };
    this.exited = new SimLatch(machine.world.runner);
    this.host = hostOf(this, fixed.incarnation);
  }

  get runner() {
    return this.machine.world.runner;
  }

  groupUsage(): Usage {
    const sum = {
      cpuMs: this.usage.cpuMs + this.endedFollowersCpuMs,
      memoryBytes: this.usage.memoryBytes,
    };

    for (const { usage, options } of this.followers ?? []) {
      sum.cpuMs += usage.cpuMs;
      sum.memoryBytes += Math.max(0, usage.memoryBytes - baseMemoryOf(options));
    }

    return sum;
  }

  allocate(length: number): boolean {
    const { machine, options } = this;
    if (this.exit !== undefined) return length <= 0;
    if (machine.world.textBudget.allocate(length)) {
      this.allocated += length;
      this.usage.memoryBytes += length;
      return true;
    }

    const leader = machine.table.get(options.groupLeader ?? this.pid) ?? this;
    if (options.root !== undefined)
      machine.end(leader, { code: 137, signal: 'SIGKILL', isOutOfMemory: true });
    return false;
  }

  panic(error: unknown): void {
    reportIfBug(this.host.trace, error);

    const message = error instanceof Error ? error.message : String(error);
    try {
      this.onOutput?.('stderr', `${message}\n`);
    } catch {
      // Standard error may itself be the file that is out of space.
    }

    this.machine.end(this, {
      code: 1,
      error:
        error instanceof Error && error.stack !== undefined
          ? `${message}\n${error.stack}`
          : message,
    });
  }

  signal(signal: Signal): void {
    if (this.exit !== undefined) return;

    const world = this.machine.world;
    if (signal === 'SIGKILL') this.machine.end(this, { code: 137, signal });
    else if (signal === 'SIGTERM') {
      if (this.terminate === undefined) this.machine.end(this, { code: 143, signal });
      else this.terminate.set();
    } else if (signal === 'SIGSTOP' && !this.frozen) {
      this.frozen = true;
      world.emit(this.place, { type: 'process.frozen', pid: this.pid, name: this.name });
    } else if (signal === 'SIGCONT' && this.frozen) {
      world.emit(this.place, { type: 'process.thawed', pid: this.pid, name: this.name });
      this.runner.thaw(this);
    }
  }

  redirectOutput(onOutput: SpawnOptions['onOutput']): void {
    this.onOutput = onOutput;
  }

  *wait(): Task<ExitStatus> {
    yield* this.exited.wait();
    return this.exit as ExitStatus;
  }

  finished(status: ExitStatus): void {
    this.exit = status;
    this.machine.world.textBudget.allocate(-this.allocated);
    this.exited.set();
  }
}
