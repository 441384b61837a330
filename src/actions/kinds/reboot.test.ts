// Tests that a fault defined in a single file works in the cluster, the timeline and a shared link.
import { expect, it } from 'vitest';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { parseAction } from '#scene/tell/story/testing/play.ts';
import { encodeLink } from '#session/links/encode-link.ts';
import { decodeLink } from '#session/links/link.ts';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { protocolVersion } from '../run.ts';

it('a reboot restarts every process, is marked on the timeline, and survives in a link', () => {
  const live = new LiveRun(openCluster, {
    version: protocolVersion,
    preset: 'default',
    seed: 1,
    epochMs: 1_767_225_600_000,
    inputs: [],
  });
  live.advance(30_000);

  const command = { do: 'reboot', machine: 'w1-k8s' } as const;
  live.perform(command);
  live.advance(90_000);

  const processes = live.world.machine('w1-k8s').processes();
  expect(processes.map(({ program }) => program)).toContain('kube-proxy');
  expect(processes.filter(({ startedMs }) => startedMs < 30_000)).toEqual([]);
  expect(live.scene.moments.all.map(({ sentence }) => sentence.key)).toContain('input.reboot');
  expect(decodeLink(encodeLink({ run: live.run, momentMs: live.nowMs }))).toMatchObject({
    value: { run: { inputs: [{ command }] } },
  });
});

function rebooted(action = '{do: reboot, machine: w1-k8s}') {
  const bench = new Workbench();
  const { scene, world } = bench.live;
  bench.live.perform(parseAction(action));
  bench.wait(10);

  const countdowns = () =>
    [...scene.store.records()].filter((each) => each.table === 'wait' && each.reason === 'boot');

  return { bench, machine: world.machine('w1-k8s'), faults: scene.faults, countdowns };
}

it.each(['{do: reboot, machine: w1-k8s}', 'ssh w1-k8s reboot -f'])(
  '"%s" counts down 30 s, and is one fault that repairs itself',
  (action) => {
    const { bench, machine, faults, countdowns } = rebooted(action);
    const [fault] = faults.active;
    const untilMs = (fault?.fromMs ?? 0) + 30_000;
    expect(countdowns()).toMatchObject([{ subject: 'w1-k8s', untilMs }]);

    bench.wait(19);
    expect(machine.on).toBe(false);

    bench.wait(2);
    expect([machine.on, countdowns()]).toEqual([true, []]);
    expect(fault?.input).toBeGreaterThan(0);
    expect(fault).toMatchObject({ kind: 'power', isReboot: true, repair: fault?.input });
  },
);

it.each([[['off w1-k8s']], [['on w1-k8s', 'off w1-k8s']]])('%j cancels the boot', (actions) => {
  const { bench, machine, countdowns } = rebooted();
  for (const action of actions) {
    bench.live.perform(parseAction(action));

    const ofPowerOn = [true, [{ untilMs: bench.live.nowMs + 10_000 }]];
    expect([machine.on, countdowns()]).toMatchObject(
      action.startsWith('on') ? ofPowerOn : [false, []],
    );
  }

  bench.wait(30);
  expect(machine.on).toBe(false);
});

it.each([
  ['w1-k8s', true],
  ['m-k8s', true],
  ['docker.io', false],
])('%s takes 10 s from its power-on to its units: %s', (name, isDelayed) => {
  const { bench, countdowns } = rebooted(`off ${name}`);
  const machine = bench.live.world.machine(name);
  bench.live.perform(parseAction(`on ${name}`));

  bench.wait(9.9);
  expect([machine.on, machine.processes().length === 0]).toEqual([true, isDelayed]);

  bench.wait(0.2);
  expect([machine.processes().length > 0, countdowns()]).toEqual([true, []]);
});
