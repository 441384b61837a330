// The faults that are worth trying on the displayed cluster, based on its machines and leaders.
import type { Command } from '#actions/command.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import { followersOf, leaderOf } from '#scene/model/leaders.ts';
import { shortMachine } from '#scene/record/names.ts';
import { busiestWorker } from '#scene/tell/story/workers.ts';

const texts = defineTexts('fault', {
  worker: 'The worker {{name}} loses power',
  master: 'The only master loses power',
  leader: 'The etcd leader, {{name}}, loses power',
  cut: '{{name}} is cut off',
  majority: 'etcd loses quorum',
  masters: 'All masters lose power',
  freeze: 'The scheduler on {{name}} freezes',
});

export interface OwnFault {
  readonly id: keyof typeof texts;
  readonly title: Sentence;
  /** The story follows the last command. */
  readonly commands: readonly Command[];
  /** The affected machines, for the thumbnail. */
  readonly machines: readonly string[];
}

const powerOff = (id: OwnFault['id'], machines: readonly string[]): OwnFault => ({
  id,
  title: texts[id]({ name: shortMachine(machines[0] ?? '') }),
  commands: machines.map((machine) => ({ do: 'power', machine, on: false })),
  machines,
});

const cutOff = (machine: string): OwnFault => ({
  id: 'cut',
  title: texts.cut({ name: shortMachine(machine) }),
  commands: [
    { do: 'fault', name: `cut-${machine}`, rule: { kind: 'cut', from: [machine], to: ['*'] } },
  ],
  machines: [machine],
});

const runningMasters = (records: readonly SceneRecord[]): readonly string[] =>
  records.flatMap((each) =>
    each.table === 'machine' && each.role === 'master' && each.on ? each.name : [],
  );

function controlPlaneFaults(records: readonly SceneRecord[]): readonly OwnFault[] {
  const [leader, scheduler] = [leaderOf(records, 'etcd'), leaderOf(records, 'kube-scheduler')];
  const followers = followersOf(records, 'etcd');
  const faults: OwnFault[] = [];
  if (leader !== undefined && followers.length === 0) faults.push(powerOff('master', [leader]));
  if (leader !== undefined && followers.length > 0) {
    const half = followers.slice(0, Math.ceil((followers.length + 1) / 2));
    faults.push(powerOff('leader', [leader]), cutOff(leader), powerOff('majority', half));
  }

  const masters = runningMasters(records);
  if (masters.length > 1) faults.push(powerOff('masters', masters));

  if (scheduler !== undefined)
    faults.push({
      id: 'freeze',
      title: texts.freeze({ name: shortMachine(scheduler) }),
      commands: [{ do: 'freeze', machine: scheduler, process: 'kube-scheduler' }],
      machines: [scheduler],
    });
  return faults;
}

export function ownFaults(records: readonly SceneRecord[]): readonly OwnFault[] {
  const worker = busiestWorker(records);
  // Users can't access a managed cluster's control plane.
  const isManaged = records.some((each) => each.table === 'machine' && each.provider !== undefined);
  const others = isManaged ? [] : controlPlaneFaults(records);
  if (worker === undefined) return others;

  const hasCut = others.some(({ id }) => id === 'cut');
  return [powerOff('worker', [worker]), ...(hasCut ? [] : [cutOff(worker)]), ...others];
}

/** The machine that a failure button powers off next: the busiest worker, or the leading master. */
export function nextToPowerOff(
  records: readonly SceneRecord[],
  role: 'worker' | 'master',
): string | undefined {
  if (role === 'worker') return busiestWorker(records);

  const running = runningMasters(records);
  return running.find((name) => name === leaderOf(records, 'etcd')) ?? running.toSorted()[0];
}
