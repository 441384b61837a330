// Tests that every fault in a machine's menus is recorded and explained, and so is its repair.
import { expect, it } from 'vitest';
import { menuEntries } from '#actions/actions.ts';
import type { Command } from '#actions/command.ts';
import { Workbench } from '../../draw/apps/testing/workbench.ts';
import { findDisagreements } from './testing/disagreements.ts';
import { parseAction } from './testing/play.ts';
import { say } from './testing/words.ts';

const targets = [
  { machine: 'm-k8s', on: true, etcd: { process: 'etcd', isRunning: true } },
  { machine: 'w1-k8s', on: true, etcd: undefined },
  { machine: 'docker.io', on: true, etcd: undefined },
];

/** A submenu's fault explains itself. One at the top level shows in how the cluster reacts. */
const ofItsKind = /fault-kinds/;
const ofAnyKind = /,explain\./;

const faults = targets.flatMap((target) =>
  menuEntries(target)
    .filter(({ isRepair }) => !isRepair)
    .filter(({ submenu }) => (submenu === 'registry') === (target.machine === 'docker.io'))
    .map(
      ({ label, actions, submenu }) =>
        [
          `${target.machine}: ${say('en', label)}`,
          actions,
          submenu ? ofItsKind : ofAnyKind,
        ] as const,
    ),
);

/** Details has the buttons for these. Nothing in the cluster reacts to them. */
const silentStops = ['off docker.io', 'freeze w1-k8s/kube-proxy'].map(
  (action) => [action, [parseAction(action)], ofItsKind] as const,
);

/** Injects the fault and then its repair, and reads each one's story after `seconds`. */
function checkFault(actions: readonly Command[], explanation: RegExp, seconds: number): void {
  const bench = new Workbench();
  const { live } = bench;
  const expectExplained = (root: number) => {
    bench.wait(seconds);

    const story = live.scene.story(root);
    expect(live.scene.faults.changedBy(root)).toBeDefined();
    expect(story?.steps.map(({ sentence }) => sentence.key).join()).toMatch(explanation);
    expect(story && findDisagreements(story, live.scene)).toEqual([]);
    return story;
  };

  const [root = 0] = actions.map((action) => live.perform(action).event);
  const remedy = expectExplained(root)?.remedy;
  if (remedy === undefined) return;

  expectExplained(live.perform(remedy.command).event);
  expect(live.scene.story(root)?.remedy).toBeUndefined();
}

it.each<readonly [string, readonly Command[], RegExp]>([...faults, ...silentStops])(
  '%s',
  (_, actions, explanation) => checkFault(actions, explanation, 15),
);

// `element-actions.ts` adds Power off, Disconnect and the cuts to the top level. The cluster reacts
// to them once a node has been silent for 50 seconds.
it.each(['off m-k8s', 'off w1-k8s', 'cut m-k8s', 'cut w1-k8s', 'cut w1-k8s m-k8s'])(
  '%s',
  (action) => checkFault([parseAction(action)], ofAnyKind, 70),
);
