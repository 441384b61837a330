// Tests that the health line is accurate under faults: it reports that changes work exactly when a
// write succeeds, and that the application responds exactly when a request succeeds.
// `HEALTH_SEEDS=1000` tries more seeds.
import { expect, it } from 'vitest';
import type { Command } from '#actions/command.ts';
import type { PresetName } from '#actions/run.ts';
import { createRandom } from '#kernel/random.ts';
import type { Workbench } from '../../draw/apps/testing/workbench.ts';
import { parseAction } from '../../tell/story/testing/play.ts';
import { say } from '../../tell/story/testing/words.ts';
import { findDisagreements } from './testing/disagreements.ts';
import { visitedCluster } from './testing/visited-cluster.ts';
import { seedsFrom } from '#test/testing/seeds.ts';

const seeds = seedsFrom('HEALTH_SEEDS', 4);
const presets: readonly PresetName[] = ['ha', 'ha', 'default'];
const programs =
  /^(etcd|kubelet|kube-apiserver|kube-scheduler|kube-controller-manager|load-balancer)$/;

function drawFault(
  { live }: Workbench,
  below: (count: number) => number,
  name: string,
): Command | undefined {
  const pick = <T>(list: readonly T[]) => list[below(list.length)];
  const machines = live.world.machines.filter(
    ({ name, on }) => on && /^([mw]\d*-k8s|lb.*)$/.test(name),
  );
  const [one, other] = [pick(machines), pick(machines)];
  if (one === undefined || other === undefined) return undefined;

  const machine = one.name;
  const process = pick(
    one.processes().filter((each) => programs.test(each.name) && each.state === 'running'),
  )?.name;
  const to = one === other ? '*' : other.name;
  return pick<Command | undefined>([
    { do: 'power', machine, on: false },
    { do: 'power', machine, on: false },
    { do: 'fault', name, rule: { kind: 'cut', from: [machine], to: ['*'] } },
    { do: 'fault', name, rule: { kind: 'cut', from: [machine], to: [to] } },
    process === undefined ? undefined : { do: 'freeze', machine, process },
    process === undefined ? undefined : { do: 'kill', machine, process },
  ]);
}

/**
 * A reported status that changes while it is being checked is not compared. That must stay rare.
 */
const compared = { changes: 0, answers: 0 };

it.each(seeds)('the health line of seed %i is true', (seed) => {
  const random = createRandom(seed, 'health');
  const bench = visitedCluster(presets[seed % presets.length] ?? 'ha', seed);
  const faults: Command[] = [];
  for (let count = 1 + random.below(3); count > 0; count--) {
    const fault = drawFault(bench, (most) => random.below(most), `f${count}`);
    if (fault !== undefined) faults.push(fault);
    if (fault !== undefined) bench.live.perform(fault);
    bench.wait(random.below(5));
  }

  // The load balancer needs a few seconds to drop a server.
  bench.wait(12 + random.below(30));
  expect(findDisagreements(bench.apps()), JSON.stringify(faults)).toEqual([]);

  const claims = [bench.apps().health];
  const startMs = bench.live.nowMs;
  const { exitCode } = bench.attempt('kubectl create configmap probe --request-timeout=5s');
  claims.push(bench.apps().health);
  bench.wait(4);
  claims.push(bench.apps().health);

  const [first, second, third] = claims;
  const about = `${first?.line.map((each) => say('en', each)).join('. ')} ${JSON.stringify(faults)}`;
  if (first?.changes === second?.changes) {
    compared.changes++;
    expect(first?.changes, about).toBe(exitCode === 0 ? 'work' : 'fail');
  }

  // Compare the line with the requests that came after it.
  const traffic = bench.live.scene.store.get('traffic:web');
  const later =
    traffic?.table === 'traffic' ? traffic.seconds.filter(({ atMs }) => atMs > startMs) : [];
  const isSteady = claims.every(({ answered }) => answered === third?.answered);
  if (isSteady) {
    compared.answers++;
    expect(
      later.some(({ ok }) => ok > 0),
      about,
    ).toBe(first?.answered !== 'none');
  }

  const isOut = bench.live.world.faults.size > 0 || bench.live.world.machines.some(({ on }) => !on);
  if (isOut) expect(first?.state, about).not.toBe('well');
});

it('counts a lost node that the line about failing requests leaves out', () => {
  const bench = visitedCluster('default');
  bench.live.perform(parseAction('cut w3-k8s'));
  bench.live.perform(parseAction('off w2-k8s'));
  bench.wait(10);

  const apps = bench.apps();
  const { line, otherProblems } = apps.health;
  expect(line.map((each) => say('en', each)).join()).toMatch(/fail: w\d is [a-z ]+$/);
  expect([otherProblems, findDisagreements(apps)]).toEqual([1, []]);
  for (const wrong of [0, 2])
    expect(
      findDisagreements({ ...apps, health: { ...apps.health, otherProblems: wrong } }),
    ).toEqual(["the line doesn't report node-lost"]);
});

it('has compared most claims', () => {
  if (seeds.length >= 100) console.log(`Of ${seeds.length} seeds, compared:`, compared);
  expect(Math.min(compared.changes, compared.answers)).toBeGreaterThanOrEqual(0.75 * seeds.length);
});
