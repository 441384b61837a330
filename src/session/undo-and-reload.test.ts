// Tests that Undo and a reload skip the time spent reading, and lose nothing by it.
import { describe, expect, it } from 'vitest';
import type { Command } from '#actions/command.ts';
import type { Run } from '#actions/run.ts';
import { createRandom } from '#kernel/random.ts';
import type { World } from '#kernel/world.ts';
import type { IdleTail } from './answers.ts';
import { openCluster } from './run/open-cluster.ts';
import { newRun, shopRun } from './run/opening.ts';
import type { Control } from './protocol.ts';
import { Driver } from './testing/drive.ts';

const line = (text: string): Command => ({ do: 'run', machine: 'laptop', line: text });
const web = line(
  'kubectl create deployment web --image=nginx --replicas=2 && kubectl expose deployment web --port=80',
);
const visitors: Command = { do: 'traffic', name: 'web', target: 'web.default', ratePerSecond: 1 };
const power = (on: boolean): Command => ({ do: 'power', machine: 'w1-k8s', on });

/** A page's session, which is paused except in `read`. */
class Tab {
  readonly worlds: World[] = [];
  readonly driver = new Driver((run) => {
    const opened = openCluster(run);
    this.worlds.push(opened.world);
    return opened;
  });

  constructor(options: Partial<Control & { control: 'start' }> = {}) {
    this.driver.control({
      control: 'start',
      run: newRun('default'),
      untilMs: 60_000,
      playing: false,
      ...options,
    });
    this.driver.control({ control: 'activity' });
  }

  get nowMs(): number {
    return this.driver.frame.nowMs;
  }
  get run(): Run {
    return this.driver.query({ query: 'run' }) as Run;
  }
  get idleTail(): IdleTail | undefined {
    return this.driver.query({ query: 'idle-tail' }) as IdleTail | undefined;
  }
  get hash(): unknown {
    return this.driver.query({ query: 'hash' });
  }

  /** Everything of the user's that must survive. */
  get work() {
    const { driver } = this;
    const entries = new Map(
      driver.frames.flatMap((frame) => frame.entries ?? []).map((entry) => [entry.root, entry]),
    );

    return {
      inputs: this.run.inputs,
      files: driver.query({ query: 'files' }),
      printed: driver.terminal.map(({ text }) => text).join(''),
      entries: [...entries.values()].sort((a, b) => a.root - b.root),
    };
  }

  read(seconds: number): void {
    this.driver.control({ control: 'speed', speed: 125 });
    this.driver.control({ control: 'play' });
    this.driver.pass(8 * seconds);
    this.driver.control({ control: 'pause' });
  }

  letSparesCatchUp(): void {
    this.driver.pass(Infinity, () => !this.driver.session.running);
  }

  /** How many steps all worlds take for it. */
  stepsOf(work: () => void): number {
    const count = () => this.worlds.reduce((sum, { steps }) => sum + steps, 0);
    const before = count();
    work();
    return count() - before;
  }

  undo = (): void => this.driver.control({ control: 'undo' });
}

describe('the spare worlds', () => {
  it('undo a click that follows a long read, and the one before it, without replaying the read', () => {
    const tab = new Tab({ keepsSpare: true });
    tab.driver.command(web);

    const stepsOfTenSeconds = tab.stepsOf(() => tab.read(120)) / 12;
    tab.letSparesCatchUp();
    tab.driver.command(power(false));

    expect(tab.stepsOf(tab.undo)).toBeLessThan(stepsOfTenSeconds);
    expect(tab.stepsOf(tab.undo)).toBe(0);
    expect(tab.run.inputs).toEqual([]);
    expect(tab.worlds).toHaveLength(3);
  });

  it('keep the undone world for a Redo, in the place of one of them', () => {
    const tab = new Tab({ keepsSpare: true });
    for (const command of [web, visitors, power(false)]) {
      tab.driver.command(command);
      tab.read(20);
    }

    tab.letSparesCatchUp();

    const { run, hash, work, nowMs } = tab;
    const worlds = tab.worlds.length;
    tab.undo();
    tab.letSparesCatchUp();

    // The page has copies of the inputs, and an older time.
    const redo = {
      control: 'redo',
      inputs: structuredClone(run.inputs),
      untilMs: nowMs - 3000,
    } as const;
    expect(tab.stepsOf(() => tab.driver.control(redo))).toBe(0);
    expect(tab.worlds).toHaveLength(worlds);
    expect(tab.hash).toBe(hash);
    expect(tab.work).toEqual(work);
  });

  it('rest while the tab is hidden', () => {
    const tab = new Tab({ keepsSpare: true });
    tab.driver.command(web);
    tab.driver.control({ control: 'visibility', isHidden: true });
    expect(tab.stepsOf(() => tab.driver.pass(5000))).toBe(0);

    tab.driver.control({ control: 'visibility', isHidden: false });
    expect(tab.stepsOf(() => tab.driver.pass(5000))).toBeGreaterThan(0);
  });
});

describe('the idle tail', () => {
  const inPod = (script: string) => line(`kubectl run a --image=busybox -- sh -c '${script}'`);

  it('starts soon after an apply, even beside the shop and its visitors', () => {
    const tab = new Tab({ run: shopRun() });
    tab.driver.command(web);
    tab.read(120);
    expect(tab.idleTail).toBeUndefined();

    tab.read(540);
    expect(tab.idleTail).toEqual({
      fromMs: expect.toSatisfy((ms) => ms < 120_000),
      digest: expect.any(String),
    });
  });

  it.each<[string, Command]>([
    ['a fault', power(false)],
    ['a running command', line('sleep 9999')],
    ['output', line('(sleep 200; echo late) &')],
    ['an unfinished Job', line('kubectl create job a --image=busybox -- sleep 600')],
    ['a pod that runs once', line('kubectl run a --image=busybox --restart=Never -- sleep 600')],
    [
      'an init container',
      line(
        `kubectl run a --image=nginx --overrides='{"spec":{"initContainers":[{"name":"i","image":"busybox","command":["sleep","600"]}]}}'`,
      ),
    ],
    ['failing requests', visitors],
    ['a pod that writes to a file', inPod('while sleep 60; do date >>/tmp/log; done')],
    [
      'a CronJob',
      line('kubectl create cronjob a --image=busybox --schedule="*/2 * * * *" -- true'),
    ],
    [
      'a countdown',
      line(
        'kubectl run a --image=busybox -- sleep 9999; sleep 15; kubectl delete pod a --grace-period=999 --wait=false',
      ),
    ],
  ])('is not cut with %s', (_, command) => {
    const tab = new Tab();
    tab.driver.command(command);
    tab.read(280);
    expect(tab.idleTail).toBeUndefined();
  });

  it('starts after a Job has finished', () => {
    const tab = new Tab({ run: newRun('single') });
    tab.driver.command(line('kubectl create job a --image=busybox -- true'));
    tab.read(280);
    expect(tab.idleTail).toBeDefined();
  });

  it('includes neither a skip nor the way to a link’s moment', () => {
    const tab = new Tab({ run: newRun('single'), untilMs: 300_000 });
    expect(tab.idleTail).toBeUndefined();

    tab.driver.control({ control: 'skip-to', atMs: 500_000 });
    tab.read(200);
    expect(tab.idleTail?.fromMs).toBe(500_000);
  });
});

const firstSeed = Number(process.env['FIRST_SEED'] ?? 1);
const seeds = Array.from(
  { length: Number(process.env['UNDO_SEEDS'] ?? 2) },
  (_, at) => firstSeed + at,
);

/** A command offers a repair that is then made, and a fault's story ends long after the last change. */
const lateEndingSeed = 208_230_000;

it.each([...new Set([...seeds, lateEndingSeed])])(
  'random inputs, Undos and reloads lose nothing, and equal a replay (seed %i)',
  (seed) => {
    const random = createRandom(seed, 'undo');
    const pick = <T>(choices: readonly T[]) => choices[random.below(choices.length)] as T;
    let tab = new Tab({ keepsSpare: true });
    const sent: Command[] = [];

    const send = (command: Command) => {
      if (tab.driver.command(command).kind === 'accepted') sent.push(command);
      tab.read(pick([4, 20, 70]));
    };

    const undo = () => {
      tab.undo();
      sent.pop();
    };

    const reload = () => {
      const { run, work, hash, nowMs, idleTail } = tab;
      tab = new Tab({
        run,
        untilMs: idleTail?.fromMs ?? nowMs,
        landmark: { digest: idleTail?.digest },
        keepsSpare: true,
      });
      expect(tab.driver.differs).toBe(false);
      expect(tab.work).toEqual(work);

      const fresh = idleTail === undefined ? tab : new Tab({ run, untilMs: nowMs });
      expect(fresh.hash).toBe(hash);
    };

    const moves = [
      () => send(line(`kubectl scale deployment web --replicas=${1 + random.below(3)}`)),
      () => send(line('kubectl delete pods -l app=web --wait=false')),
      () =>
        send({ do: 'save', machine: 'laptop', files: [{ name: 'a.txt', text: `${sent.length}` }] }),
      () => [false, true].map(power).forEach(send),
      () => tab.read(240),
      undo,
      undo,
      reload,
    ];
    [web, visitors].forEach(send);
    for (let turn = 0; turn < 8; turn++) {
      pick(moves)();
      if (pick([true, false])) tab.letSparesCatchUp();
      expect(tab.run.inputs.map(({ command }) => command)).toEqual(sent);
    }

    tab.read(260);
    reload();
    expect(tab.driver.crash).toBeUndefined();
  },
);
