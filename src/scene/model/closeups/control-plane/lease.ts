// The close-up of a Lease: the instances of one component, and the time that its holder has left.
import type { Lease } from '#api/generated/coordination-v1.ts';
import { factsOf } from '../../facts/facts.ts';
import { shortMachine } from '../../../record/names.ts';
import type { ProcessState, Snapshot } from '../../snapshot.ts';
import type { ElectedProgram } from '../subject.ts';

export interface LeaseSubject {
  readonly name: 'lease';
  readonly program: ElectedProgram;
}

/** The leader election of the scheduler or the controller manager. */
export interface LeaseModel {
  readonly name: 'lease';
  readonly program: ElectedProgram;
  readonly candidates: readonly {
    readonly machine: string;
    readonly name: string;
    readonly state: ProcessState;
    /** The process believes that it holds the lease. A frozen one may be wrong. */
    readonly believesItLeads: boolean;
  }[];
  /** The machine that holds the Lease; '' if it was released. */
  readonly holder: string;
  readonly durationMs: number;
  /** The time since the last renewal. */
  readonly ageMs: number;
  /**
   * The time until the first standby may take over, once one has noticed that a renewal is late.
   * A standby counts from when it read the last renewal, so this is later than `ageMs` suggests.
   */
  readonly takeoverMs?: number | undefined;
  /** The writes to the Lease in the last `windowMs`, oldest first. */
  readonly renewals: readonly { readonly agoMs: number; readonly machine: string }[];
  readonly windowMs: number;
}

const windowMs = 30_000;

/** An identity is the host name, an underscore and a random part. */
const machineOf = (lease: Lease | undefined): string =>
  lease?.spec?.holderIdentity?.split('_')[0] ?? '';

export function leaseModel(snapshot: Snapshot, { program }: LeaseSubject): LeaseModel | undefined {
  const versions = snapshot.versions<Lease>('Lease', 'kube-system', program);
  const latest = versions.at(-1);
  if (latest?.object === undefined) return undefined;

  // An instance that ignores the Lease is neither its holder nor a standby.
  const processes = snapshot.infrastructure.processesOf(program);
  if (processes.some(({ skipsElection }) => skipsElection)) return undefined;

  const candidates = processes.map((process) => {
    const { machine, lease } = process;
    const state = snapshot.stateOf(process);
    const believesItLeads = (state === 'running' || state === 'frozen') && lease !== '';
    return { machine, name: shortMachine(machine), state, believesItLeads };
  });

  const [takeoverMs] = snapshot
    .records('wait')
    .filter(({ reason, subject }) => reason === 'lease' && subject === `kube-system/${program}`)
    // A standby that lost the race keeps counting until it next reads the Lease.
    .filter(({ sinceMs }) => sinceMs >= latest.atMs)
    .filter((timer) => factsOf(snapshot).canEnd(timer))
    .map(({ untilMs }) => Math.max(0, untilMs - snapshot.atMs))
    .sort((a, b) => a - b);

  return {
    name: 'lease',
    program,
    candidates,
    holder: machineOf(latest.object),
    durationMs: (latest.object.spec?.leaseDurationSeconds ?? 0) * 1000,
    ageMs: snapshot.atMs - latest.atMs,
    takeoverMs,
    renewals: versions
      .map(({ atMs, object }) => ({ agoMs: snapshot.atMs - atMs, machine: machineOf(object) }))
      .filter(({ agoMs }) => agoMs <= windowMs),
    windowMs,
  };
}
