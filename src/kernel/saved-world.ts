// What is left of a world without its running code, as plain data. Generators cannot be copied, so
// `World.restore` starts each process again from its `main`, in its old place (decision 700).
import type { Route, SpawnOptions, TraceData } from './host.ts';
import type { MachineOptions, Place, SavedFile } from './world.ts';

export interface SavedWorld {
  readonly nowMs: number;
  /** Event ids go on from here, because files may name an event as their cause. */
  readonly lastEvent: number;
  /** The state of `Host.randomFor`, so that no draw is made twice. */
  readonly subjectCounts: readonly (readonly [subject: number, count: number])[];
  readonly machines: readonly SavedMachine[];
}

export interface SavedMachine {
  readonly options: Omit<MachineOptions, 'files'>;
  readonly files: readonly SavedFile[];
  /** The network namespaces other than the machine's own. */
  readonly namespaces: readonly {
    readonly name: string;
    readonly addresses: readonly string[];
    readonly gateway?: string;
  }[];
  readonly routes: readonly (readonly [owner: string, routes: readonly Route[]])[];
  /** How often each process name was started, so that no process repeats its random numbers. */
  readonly incarnations: readonly (readonly [name: string, count: number])[];
  readonly lastPid: number;
  /** The processes that nobody would start again: all but units and the children in a group. */
  readonly processes: readonly SavedProcess[];
}

export interface SavedProcess {
  readonly pid: number;
  readonly name: string;
  readonly parentPid: number;
  readonly startedMs: number;
  readonly options: Omit<SpawnOptions, 'input' | 'onOutput'>;
}

/** An event from before a world was saved, which its observers still need. */
export interface EarlierEvent {
  readonly place: Place;
  readonly data: TraceData;
}
