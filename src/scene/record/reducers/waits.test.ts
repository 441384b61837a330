// Each wait must end in what it promised, no earlier than its deadline, or be canceled.
import { describe, expect, it } from 'vitest';
import type { Command } from '#actions/command.ts';
import type { PresetName } from '#actions/run.ts';
import { createRandom } from '#kernel/random.ts';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { newRun } from '#session/run/opening.ts';
import { seedsFrom } from '#test/testing/seeds.ts';
import type { WaitReport } from '#wire/waits.ts';
import type { ProcessRecord, SceneRecord, WaitRecord } from '../records.ts';

const shell = (line: string): Command => ({ do: 'run', machine: 'laptop', line });
const power = (machine: string, on = false): Command => ({ do: 'power', machine, on });
const cut = (a: string, b: string): Command => ({
  do: 'fault',
  name: 'cut',
  rule: { kind: 'cut', from: [a], to: [b] },
});

class Watched {
  readonly live: LiveRun;

  constructor(preset: PresetName, seed = 1) {
    this.live = new LiveRun(openCluster, newRun(preset, seed));
    this.live.advance(60_000);
  }

  act(command: Command, thenMs = 0): this {
    this.live.perform(command);
    return this.pass(thenMs);
  }

  pass(ms: number): this {
    this.live.advance(this.live.nowMs + ms);
    return this;
  }

  records<Table extends SceneRecord['table']>(table: Table) {
    return [...this.live.scene.store.records()].filter(
      (each): each is SceneRecord & { table: Table } => each.table === table,
    );
  }

  get reasons(): readonly string[] {
    return this.records('wait').map(({ reason }) => reason);
  }

  /** Runs until `hasHappened`, and returns how long after the last announced deadline that was. */
  lateness(reason: WaitRecord['reason'], hasHappened: () => boolean): number {
    let untilMs = NaN;
    for (let step = 0; step < 40_000 && !hasHappened(); step++) {
      const deadlines = this.records('wait').flatMap((each) =>
        each.reason === reason ? each.untilMs : [],
      );
      if (deadlines.length > 0) untilMs = Math.min(...deadlines);
      this.pass(untilMs - this.live.nowMs > 6000 ? 1000 : 20);
    }

    return this.live.nowMs - untilMs;
  }

  holderOf(matches: (process: ProcessRecord) => boolean): string {
    return this.records('process').find(matches)?.machine ?? '';
  }
}

const isEtcdLeader = ({ raft }: ProcessRecord) => raft?.role === 'leader';
const isScheduling = ({ lease }: ProcessRecord) => lease === 'kube-system/kube-scheduler';

function expectWithin(lateMs: number, mostMs: number): void {
  expect(lateMs).toBeGreaterThanOrEqual(0);
  expect(lateMs).toBeLessThan(mostMs);
}

describe('waits', () => {
  it('has none while heartbeats keep resetting the timers', () => {
    const cluster = new Watched('ha');
    for (let second = 0; second < 60; second++) expect(cluster.pass(1000).reasons).toEqual([]);
  });

  it('counts down to NotReady as soon as a worker is off, and then to the eviction', () => {
    const cluster = new Watched('default').act(
      shell(`kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"w1-k8s"}}'`),
      8000,
    );
    expect(cluster.act(power('w1-k8s')).reasons).toEqual(['node-heartbeat']);

    const isLost = () => cluster.records('node').some(({ ready }) => ready === 'Unknown');
    expectWithin(cluster.lateness('node-heartbeat', isLost), 100);

    const isEvicted = () =>
      cluster.records('pod').some(({ name, mark }) => name === 'web' && mark === 'terminating');
    expectWithin(cluster.lateness('toleration', isEvicted), 100);
    expect(cluster.pass(10_000).reasons).toEqual([]);
  });

  it('has no second countdown for an evicted pod when another controller manager takes over', () => {
    const cluster = new Watched('ha').act(
      shell(`kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"w1-k8s"}}'`),
      8000,
    );
    cluster.act(power('w1-k8s'), 370_000);

    const leader = cluster.holderOf(({ lease }) => lease === 'kube-system/kube-controller-manager');
    cluster.act(power(leader), 30_000);
    expect(cluster.records('wait').filter(({ subject }) => subject === 'default/web')).toEqual([]);
  });

  it("keeps a worker's deadline when the same check marks another worker NotReady", () => {
    const cluster = new Watched('ha', 1163).pass(15_000).act(power('w1-k8s'), 8000);
    cluster.act(power('w2-k8s'), 30_000);

    const wait = cluster.records('wait').find(({ subject }) => subject === 'w2-k8s');
    const readyOfW2 = () => cluster.records('node').find(({ name }) => name === 'w2-k8s')?.ready;
    cluster.pass((wait?.untilMs ?? 0) - cluster.live.nowMs - 1000);
    expect(readyOfW2()).toBe('True');

    cluster.pass(2000);
    expect(readyOfW2()).toBe('Unknown');
  });

  it.each([20_000, 90_000])('is canceled when the worker is back after %i ms', (offMs) => {
    const cluster = new Watched('default').act(
      shell('kubectl create deployment web --image=nginx --replicas=3'),
      8000,
    );
    expect(cluster.act(power('w1-k8s'), offMs).reasons).not.toEqual([]);
    expect(cluster.act(power('w1-k8s', true), 40_000).reasons).toEqual([]);
  });

  it('waits for a late heartbeat when the worker is only cut off', () => {
    const cluster = new Watched('default').act(cut('w2-k8s', '*'));
    expect([cluster.reasons, cluster.pass(25_000).reasons]).toEqual([[], ['node-heartbeat']]);
  });

  it('has no countdown that nothing runs: without a quorum, or while the controllers are frozen', () => {
    const lost = new Watched('ha')
      .act(power('m2-k8s'))
      .act(power('m3-k8s'), 30_000)
      .act(power('w1-k8s'), 20_000);
    expect(lost.reasons.filter((reason) => reason !== 'election')).toEqual([]);

    const target = { machine: 'm-k8s', process: 'kube-controller-manager' };
    const frozen = new Watched('default')
      .act(power('w1-k8s'), 1000)
      .act({ do: 'freeze', ...target }, 1000);
    expect([frozen.reasons, frozen.act({ do: 'thaw', ...target }).reasons]).toEqual([
      [],
      ['node-heartbeat'],
    ]);
  });

  it("counts down to etcd's election, and to the takeover of a Lease", () => {
    const cluster = new Watched('ha');
    const leader = cluster.holderOf(isEtcdLeader);
    cluster.act(power(leader));

    // The first member to ask loses if its peer has heard from the leader more recently.
    const isAsking = () =>
      cluster.holderOf(({ raft }) => raft !== null && raft.role !== 'follower') !== '';
    expectWithin(cluster.lateness('election', isAsking), 30);

    const other = new Watched('ha');
    other.act({ do: 'freeze', machine: other.holderOf(isScheduling), process: 'kube-scheduler' });

    // A standby looks at the Lease every two to four and a half seconds.
    const isTaken = () =>
      other.holderOf((each) => isScheduling(each) && each.state === 'running') !== '';
    expectWithin(other.lateness('lease', isTaken), 4500);
  });

  it('counts down to a restart, and forgets that when the pod is deleted', () => {
    const cluster = new Watched('default').act(
      shell('kubectl run crash --image=busybox -- false'),
      20_000,
    );
    const restarts = () => cluster.records('pod').find(({ name }) => name === 'crash')?.restarts;
    const before = restarts();
    expectWithin(
      cluster.lateness('restart-backoff', () => restarts() !== before),
      2500,
    );
    expect(cluster.pass(5000).reasons).toEqual(['restart-backoff']);
    expect(cluster.act(shell('kubectl delete pod crash'), 5000).reasons).toEqual([]);
  });

  it('ends the backoff of a pull when the image is corrected', () => {
    const cluster = new Watched('default').act(shell('kubectl run web --image=nginx:1.99'), 60_000);
    expect(cluster.reasons).toEqual(['pull-backoff']);
    expect(cluster.act(shell('kubectl set image pod/web web=nginx'), 5000).reasons).toEqual([]);
  });

  it('counts down to SIGKILL for a container that ignores SIGTERM', () => {
    const cluster = new Watched('default').act(
      shell('kubectl run slow --image=busybox -- sleep 999'),
      8000,
    );
    cluster.act(shell('kubectl delete pod slow --wait=false'), 1000);

    const isGone = () =>
      !cluster
        .records('process')
        .some(({ name, state }) => name === 'slow/slow' && state === 'running');
    expectWithin(cluster.lateness('termination', isGone), 100);
  });
});

describe('waits under random faults', () => {
  const impatient = JSON.stringify({
    spec: { tolerations: [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 }] },
  });
  const pods = `kubectl run crash --image=busybox -- false; kubectl run typo --image=nginx:1.99
    for at in 1 2 3; do kubectl run slow-$at --image=busybox --overrides='${impatient}' -- sleep 999; done`;
  /** A standby reads its Lease every few seconds, and the node controller looks every five. */
  const maxOverdueMs = 10_000;

  function drawFault(seed: number, round: number): Command {
    const random = createRandom(seed, `fault ${round}`);
    const [worker, master] = ['w', 'm'].map((role) => `${role}${1 + round}-k8s`) as [
      string,
      string,
    ];
    const faults: readonly Command[] = [
      power(worker),
      cut(worker, '*'),
      power(master),
      cut(master, '*'),
      { do: 'reboot', machine: worker },
      shell(`kubectl delete pod slow-${1 + round} --wait=false`),
    ];

    return faults[random.below(faults.length)] as Command;
  }

  it.each(seedsFrom('STORY_SEEDS', 2))('keep their deadlines in seed %i', (seed) => {
    const cluster = new Watched('ha', seed);
    const { world, scene } = cluster.live;
    const deadlines = new Map<string, number>();
    const broken = new Set<string>();
    let expired = 0;
    world.onReport((event) => {
      scene.seeReport(event);

      const report = event.data as WaitReport;
      if (report.type !== 'wait.started' && report.type !== 'wait.ended') return;

      // A wait ends with its process, so a restarted one begins anew.
      const { pid } =
        world
          .machine(event.machine)
          .processes()
          .find(({ name }) => name === event.process) ?? {};
      const key = `${event.machine}:${pid} ${report.wait.reason} ${report.wait.subject}`;
      if (report.type === 'wait.started') return void deadlines.set(key, report.wait.untilMs);

      const untilMs = deadlines.get(key);
      deadlines.delete(key);
      if (report.outcome !== 'expired' || untilMs === undefined) return;

      expired++;

      // The clock counts whole microseconds, and a sum of milliseconds has rounding errors below that.
      const earlyUs = Math.round((untilMs - event.atMs) * 1000);
      if (earlyUs > 0) broken.add(`${key} expires ${earlyUs} µs early`);
    });

    cluster.act(shell(pods), 15_000);
    for (const [round, seconds] of [5 + (seed % 40), 80].entries()) {
      cluster.act(drawFault(seed, round));
      for (let second = 0; second < seconds; second++)
        for (const { id, untilMs } of cluster.pass(1000).records('wait'))
          if (cluster.live.nowMs > untilMs + maxOverdueMs) broken.add(`${id} is overdue`);
    }

    expect([...broken]).toEqual([]);
    expect(expired).toBeGreaterThan(0);
  });
});

describe('stale rules', () => {
  it('marks only the kube-proxy that still routes to a removed pod, until it has caught up', () => {
    const cluster = new Watched('default').act(
      shell(
        'kubectl create deployment web --image=nginx --replicas=3; kubectl expose deployment web --port=80',
      ),
      10_000,
    );
    const stale = () =>
      cluster.records('process').flatMap((each) => (each.hasStaleRules ? each.machine : []));
    const proxy = { machine: 'w1-k8s', process: 'kube-proxy' };

    cluster
      .act({ do: 'freeze', ...proxy })
      .act(shell('kubectl scale deployment web --replicas=2'), 10_000);
    expect(stale()).toEqual(['w1-k8s']);

    cluster.act({ do: 'thaw', ...proxy }, 5000);
    expect(stale()).toEqual([]);
  });

  it('takes the mark away when the removed pod comes back', () => {
    const cluster = new Watched('default')
      .act(shell('kubectl run web --image=nginx --port=80 --expose'), 15_000)
      .act({ do: 'freeze', machine: 'w1-k8s', process: 'kube-proxy' });
    const isStale = () => cluster.records('process').some((each) => each.hasStaleRules);

    cluster.act(shell('kubectl label pod web run-'), 10_000);
    expect(isStale()).toBe(true);

    cluster.act(shell('kubectl label pod web run=web'), 5000);
    expect(isStale()).toBe(false);
  });
});
