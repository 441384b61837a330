// The simulator's faults as plain data, and the actions that apply and undo each one.
// plan-faults.ts generates the schedules.
import { etcdDataFolder } from '#actions/etcd-member.ts';
import type { RaftView } from '#programs/control-plane/etcd/views.ts';
import type { FaultRule, World } from '#kernel/world.ts';
import type { Action } from '#actions/actions.ts';

/** A placeholder for the machine that is etcd's leader when the fault starts. */
export const atLeader = '@leader';

export type Fault =
  | { readonly kind: 'kill'; readonly machine: string; readonly program: string }
  | {
      readonly kind: 'freeze';
      readonly machine: string;
      readonly program: string;
      readonly forMs: number;
    }
  | { readonly kind: 'power'; readonly machine: string; readonly forMs: number }
  | {
      readonly kind: 'wire';
      readonly name: string;
      readonly rule: FaultRule;
      readonly forMs: number;
    }
  | {
      readonly kind: 'slow-disk';
      readonly machine: string;
      readonly ms: number;
      readonly forMs: number;
    }
  | { readonly kind: 'full-disk'; readonly machine: string; readonly forMs: number }
  /**
   * An etcd member loses its data, or (`rot`) finds a corrupt record when it restarts. An operator
   * then replaces the member.
   */
  | { readonly kind: 'lost-disk'; readonly machine: string }
  | {
      readonly kind: 'rot';
      readonly machine: string;
      readonly record: number;
      readonly forMs: number;
    }
  | {
      readonly kind: 'skew';
      readonly machine: string;
      readonly ms: number;
      readonly forMs: number;
    };

export interface PlannedFault {
  /** Measured from the start of the fault phase. */
  readonly atMs: number;
  readonly fault: Fault;
}

const dayMs = 86_400_000;
/** Later than the expiry of every certificate. */
export const pastExpiryMs = 400 * dayMs;

/** For statistics: `cut one-way`, `freeze`, ... */
export function kindOf(fault: Fault): string {
  switch (fault.kind) {
    case 'wire':
      return `${fault.rule.kind}${fault.rule.oneWay === true ? ' one-way' : ''}`;
    case 'power':
      return fault.forMs < 1000 ? 'reboot' : 'power';
    case 'skew':
      return fault.ms >= pastExpiryMs ? 'expired certificates' : 'skew';
    case 'kill':
      return fault.program === 'load-balancer' ? 'load balancer' : 'kill';
    default:
      return fault.kind;
  }
}

/**
 * The actions that cause the fault in the current world. Empty if its target is missing or is a
 * member that is being replaced.
 */
export function faultActions(
  world: World,
  fault: Fault,
  members: readonly string[],
): readonly Action[] {
  const aimed = resolveLeader(world, fault, members);
  if (aimed === undefined) return [];
  if (aimed.kind === 'wire') return [{ do: 'fault', name: aimed.name, rule: aimed.rule }];

  const { machine } = aimed;
  if (isBeingReplaced(world, machine)) return [];
  switch (aimed.kind) {
    case 'kill':
      return find(world, machine, aimed.program).map((process) => ({
        do: 'kill',
        machine,
        process,
      }));
    case 'freeze':
      return find(world, machine, aimed.program, 'running').map((process) => ({
        do: 'freeze',
        machine,
        process,
      }));
    case 'power':
      return world.machine(machine).on ? [{ do: 'power', machine, on: false }] : [];
    case 'slow-disk':
      return [{ do: 'fsync', machine, ms: aimed.ms }];
    case 'full-disk':
      return [{ do: 'fill-disk', machine, folder: etcdDataFolder, full: true }];
    case 'skew':
      return [{ do: 'skew', machine, ms: aimed.ms }];
    case 'rot':
    case 'lost-disk':
      return breakMember(world, aimed, members);
  }
}

/**
 * Break only one member at a time, and only while all other disks are healthy, because a second
 * loss could break the quorum.
 */
function breakMember(
  world: World,
  fault: Fault & { readonly kind: 'rot' | 'lost-disk' },
  members: readonly string[],
): readonly Action[] {
  const { machine } = fault;
  const [process] = find(world, machine, 'etcd');
  if (
    members.length < 3 ||
    process === undefined ||
    members.some((each) => isBeingReplaced(world, each))
  )
    return [];

  const flags =
    world
      .machine(machine)
      .processes()
      .find((each) => each.name === process)?.args ?? [];
  const replace = (afterMs: number): Action => ({
    do: 'spawn',
    machine,
    program: 'member-replacer',
    args: [`--after-ms=${afterMs}`, '--', ...flags],
  });
  if (fault.kind === 'lost-disk')
    return [
      { do: 'wipe-disk', machine, folder: etcdDataFolder },
      { do: 'kill', machine, process },
      replace(0),
    ];

  const logs = world.machine(machine).listFiles(`${etcdDataFolder}/member/wal`);
  const path = logs.at(fault.record % 2 === 0 ? 0 : -1);
  return path === undefined
    ? []
    : [
        { do: 'rot-file', machine, path, record: fault.record >> 1 },
        { do: 'kill', machine, process },
        replace(fault.forMs),
      ];
}

function isBeingReplaced(world: World, machine: string): boolean {
  return find(world, machine, 'member-replacer').length > 0;
}

/** Replaces `@leader` with a machine name. Returns undefined if there is no leader. */
function resolveLeader(world: World, fault: Fault, members: readonly string[]): Fault | undefined {
  const isAimed =
    fault.kind === 'wire' ? fault.rule.from.includes(atLeader) : fault.machine === atLeader;
  if (!isAimed) return fault;

  const leader = leaderOf(world, members);
  if (leader === undefined) return undefined;
  if (fault.kind !== 'wire') return { ...fault, machine: leader };
  return {
    ...fault,
    rule: { ...fault.rule, from: [leader], to: fault.rule.to.filter((each) => each !== leader) },
  };
}

/** If two members claim to be the leader, use the one with the newer term. */
function leaderOf(world: World, members: readonly string[]): string | undefined {
  let best: { readonly machine: string; readonly term: number } | undefined;
  for (const machine of members)
    for (const process of find(world, machine, 'etcd')) {
      const view = world.view(machine, process, 'raft') as RaftView | undefined;
      if (view?.role === 'leader' && view.term > (best?.term ?? -1))
        best = { machine, term: view.term };
    }

  return best?.machine;
}

function find(world: World, machine: string, program: string, state?: 'running'): string[] {
  return world
    .machine(machine)
    .processes()
    .filter(
      (process) => process.program === program && (state === undefined || process.state === state),
    )
    .map((process) => process.name);
}

function thawAll(world: World, machine: string): Action[] {
  const frozen = world
    .machine(machine)
    .processes()
    .filter((process) => process.state === 'frozen');

  return frozen.map((process): Action => ({ do: 'thaw', machine, process: process.name }));
}

/** Reverts every fault: power, freezes, the network, disks and clocks. */
export function healActions(world: World): readonly Action[] {
  const actions: Action[] = [...world.faults.keys()].map((name) => ({ do: 'heal', name }));
  for (const { name: machine, on } of world.machines) {
    actions.push(
      { do: 'fsync', machine, ms: 1 },
      { do: 'fill-disk', machine, folder: etcdDataFolder, full: false },
      { do: 'skew', machine, ms: 0 },
    );
    actions.push(...(on ? thawAll(world, machine) : [{ do: 'power', machine, on: true } as const]));
  }

  return actions;
}
