// A machine's init system: it starts units at power-on and restarts them until they are stopped.
import type { ExitStatus, JournalLine, SpawnOptions, UnitStatus } from '../host.ts';
import type { SimProcess } from './process.ts';

const restartMs = 1000;
const maxLines = 2000;

export type UnitOptions = SpawnOptions & { readonly restart?: boolean };

interface Unit {
  readonly name: string;
  readonly options: UnitOptions;
  wanted: boolean;
  process: SimProcess | undefined;
  exit: ExitStatus | undefined;
  /** Counts starts, stops and boots: a restart that was planned before the last of them does not happen. */
  turn: number;
}

export interface UnitOwner {
  isOn(): boolean;
  spawnUnit(options: SpawnOptions): SimProcess;
  later(delayMs: number, then: () => void): void;
  wallMs(): number;
}

export class Units {
  private readonly owner: UnitOwner;
  private readonly all: readonly Unit[];
  readonly journal: JournalLine[] = [];

  constructor(owner: UnitOwner, options: readonly UnitOptions[]) {
    this.owner = owner;
    this.all = options.map((each) => ({
      name: each.name ?? each.program,
      options: each,
      wanted: false,
      process: undefined,
      exit: undefined,
      turn: 0,
    }));
  }

  boot(): void {
    for (const unit of this.all) this.start(unit);
  }

  /** Called at power loss: forgets the units' processes and cancels pending restarts. */
  forget(): void {
    for (const unit of this.all) {
      unit.turn++;
      unit.process = undefined;
    }
  }

  list(): readonly UnitStatus[] {
    return this.all.map(({ name, process, wanted, exit, options }) => {
      const stoppedState = wanted && options.restart !== false ? 'auto-restart' : 'inactive';
      return {
        name,
        state: process !== undefined ? 'active' : stoppedState,
        pid: process?.pid,
        exit,
      };
    });
  }

  control(name: string, action: 'start' | 'stop' | 'restart'): void {
    const unit = this.all.find((each) => each.name === name);
    if (unit === undefined) throw new Error(`Unit ${name}.service could not be found.`);
    if (action === 'start') return this.start(unit);
    if (action === 'stop') return this.stop(unit);
    const { process } = unit;
    this.stop(unit);
    if (process === undefined || process.exit !== undefined) this.start(unit);
    else unit.wanted = true;
  }

  private start(unit: Unit): void {
    unit.wanted = true;
    if (unit.process !== undefined) return;
    unit.turn++;
    const process: SimProcess = this.owner.spawnUnit({
      ...unit.options,
      onOutput: (stream, text) => {
        unit.options.onOutput?.(stream, text);
        this.write(unit.name, unit.name, process.pid, text);
      },
    });
    this.write(unit.name, 'systemd', 1, `Started ${unit.name}.service.`);
    unit.process = process;
    process.onEnd = () => this.ended(unit, process);
  }

  private exitMessage({ name, exit, wanted }: Unit): string {
    if (!wanted) return `Stopped ${name}.service.`;
    const how = exit?.signal === undefined ? `exited, status=${exit?.code ?? 0}` : `killed, signal=${exit.signal.replace('SIG', '')}`;
    return `${name}.service: Main process exited, code=${how}`;
  }

  private write(unit: string, source: string, pid: number, text: string): void {
    const wallMs = this.owner.wallMs();
    for (const line of text.split('\n')) if (line !== '') this.journal.push({ wallMs, unit, source, pid, text: line });
    if (this.journal.length > maxLines) this.journal.splice(0, maxLines >> 2);
  }

  private stop(unit: Unit): void {
    unit.wanted = false;
    unit.turn++;
    unit.process?.signal('SIGTERM');
  }

  private ended(unit: Unit, process: SimProcess): void {
    if (unit.process !== process) return;
    unit.process = undefined;
    unit.exit = process.exit;
    this.write(unit.name, 'systemd', 1, this.exitMessage(unit));
    if (!unit.wanted || unit.options.restart === false) return;
    const { turn } = unit;
    this.owner.later(restartMs, () => {
      if (this.owner.isOn() && unit.turn === turn && unit.wanted) this.start(unit);
    });
  }
}
