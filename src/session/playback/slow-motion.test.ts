// Tests slow motion and the dots on a whole cluster, as the page receives them.
import { describe, expect, it } from 'vitest';
import { markAutomatic } from '#actions/automatic-line.ts';
import type { Command } from '#actions/command.ts';
import { leaderOf } from '#scene/model/leaders.ts';
import { exampleManifest } from '#test/testing/applications.ts';
import { openCluster } from '../run/open-cluster.ts';
import { newRun } from '../run/opening.ts';
import type { Motion } from '../protocol.ts';
import { Driver } from '../testing/drive.ts';
import { trailingMs } from './playhead.ts';

const shell = (line: string): Command => ({ do: 'run', machine: 'laptop', line });
const create = shell('kubectl create deployment web --image=nginx --replicas=3');

function started(isSlow = true, inputs: readonly Command[] = []): Driver {
  const driver = new Driver(openCluster);
  const run = {
    ...newRun('default'),
    inputs: inputs.map((command, at) => ({ atMs: 40_000 + at * 8000, command })),
  };
  driver.control({ control: 'start', run, untilMs: 60_000, playing: true, speed: 1 });
  driver.control({ control: 'motion', isSlow });
  return driver;
}

const motionOf = (driver: Driver): Motion | undefined =>
  driver.frames.findLast(({ motion }) => motion)?.motion;
const playUntil = (driver: Driver, beat: string) =>
  driver.pass(20_000, () => motionOf(driver)?.hop?.beat === beat);

const hopsIn = ({ frames }: Driver) => {
  const hops = frames.flatMap(({ motion }) => motion?.hop ?? []);
  return [...new Map(hops.map((hop) => [hop.number, hop])).values()];
};

const beatsOf = (driver: Driver) => [...new Set(hopsIn(driver).map(({ beat }) => beat))];
const marksOf = ({ scene }: Driver) =>
  [...scene.values()].flatMap((each) =>
    each.table === 'pod' && each.namespace === 'default' ? each.mark : [],
  );
/** As the map draws them, which keeps the held pods in the tray. */
const drawnMarksOf = (driver: Driver) =>
  [...driver.scene.values()].flatMap((each) => {
    if (each.table !== 'pod' || each.namespace !== 'default') return [];
    return motionOf(driver)?.heldPods.includes(each.id) ? 'pending' : each.mark;
  });

describe('slow motion', () => {
  it('stays with the user’s command while an add-on is installed for it', () => {
    const driver = started();
    driver.command(create);
    playUntil(driver, 'etcd');
    driver.command(shell(markAutomatic('kubectl create deployment add-on --image=nginx')));
    playUntil(driver, 'ready');

    expect(driver.terminal.map(({ text }) => text)).toContain('deployment.apps/add-on created\n');
    expect(motionOf(driver)?.line).toContain('deployment web');
  });

  it('plays a request that gets no answer, up to where it stops', () => {
    const driver = started(true, [{ do: 'power', machine: 'm-k8s', on: false }]);
    driver.command(create);
    playUntil(driver, 'request');

    expect(motionOf(driver)?.hop?.arrows).toMatchObject([
      { to: 'part:m-k8s/kube-apiserver', isLostAtEnd: true },
    ]);
  });

  it('plays the chapters in order, and shows no result before its hop', () => {
    const driver = started();
    driver.command(create);

    const firstSeen = new Map<string, readonly string[]>();
    driver.pass(20_000, () => {
      const beat = motionOf(driver)?.hop?.beat;
      if (beat !== undefined && !firstSeen.has(beat))
        firstSeen.set(beat, [...new Set(drawnMarksOf(driver))]);
      return false;
    });

    expect([...firstSeen.keys()]).toEqual([
      'request',
      'etcd',
      'controllers',
      'scheduler',
      'kubelet',
      'ready',
    ]);
    expect(firstSeen.get('controllers')).toEqual([]);
    expect(firstSeen.get('scheduler')).toEqual(['pending']);
    expect(firstSeen.get('kubelet')).toEqual(['creating']);
    expect([marksOf(driver), trailingMs(driver.frame.playhead)]).toEqual([
      ['ready', 'ready', 'ready'],
      undefined,
    ]);
  });

  it('shows no pod on a node before the scheduler’s hop, while kubectl is still writing the file', () => {
    const text = exampleManifest('blog');
    const driver = started();
    const file = { name: 'a.yaml', text };
    driver.command({ do: 'run', machine: 'laptop', line: 'kubectl apply -f a.yaml', file });
    playUntil(driver, 'controllers');

    const pods = [...driver.scene.values()].filter((each) => each.table === 'pod');
    expect(motionOf(driver)?.hop?.beat).toBe('controllers');
    expect(pods.filter(({ namespace, node }) => namespace !== 'kube-system' && node)).toEqual([]);
  });

  it('plays the stages that the story of a scale-up folds away for a lesson, with siblings together', () => {
    const driver = started(true, [create]);
    driver.control({ control: 'motion', isSlow: true, isDetailed: true });
    driver.command(shell('kubectl scale deployment web --replicas=5'));
    driver.pass(20_000);

    expect(beatsOf(driver)).toEqual([
      'request',
      'etcd',
      'controllers',
      'scheduler',
      'kubelet',
      'ready',
    ]);
    expect(hopsIn(driver).find(({ beat }) => beat === 'kubelet')?.arrows).toHaveLength(2);
  });

  it('leaves time to read each kind of chapter once, and then plays it quickly', () => {
    const driver = started();
    const spotlitMs = (command: Command) => {
      const times = new Map<string, number>();
      driver.command(command);

      let lastMs = driver.frame.nowMs;
      driver.pass(20_000, () => {
        const { chapter, isSpotlit } = motionOf(driver)?.hop ?? {};
        const { nowMs } = driver.frame;
        if (chapter && isSpotlit)
          times.set(chapter.kind, (times.get(chapter.kind) ?? 0) + nowMs - lastMs);
        lastMs = nowMs;
        return false;
      });

      return times;
    };

    const first = spotlitMs(create);
    expect([...first.keys()]).toEqual(['request', 'etcd', 'controllers', 'scheduler', 'kubelet']);
    expect(Math.min(...first.values())).toBeGreaterThanOrEqual(2500);

    expect(spotlitMs(shell('kubectl scale deployment web --replicas=5')).size).toBe(0);
    expect(motionOf(driver)?.chapters.map(({ kind }) => kind)).toEqual([
      'controllers',
      'scheduler',
      'kubelet',
    ]);
  });

  it('plays each wave of a rollout, without the grace periods that it knows are cut short', () => {
    const driver = started(true, [create]);
    driver.command(shell('kubectl set image deployment/web nginx=nginx:1.27'));

    const seen = new Set<string>();
    const startMs = driver.frame.nowMs;
    driver.pass(20_000, () => {
      const marks = marksOf(driver);
      if (motionOf(driver)?.hop !== undefined) seen.add(marks.sort().join(' '));
      if (driver.frame.nowMs - startMs < 300) expect(marks).toEqual(['ready', 'ready', 'ready']);
      return false;
    });

    const waves = hopsIn(driver).filter(
      ({ chapter }) => chapter?.sentence.key === 'chapter.replaced',
    );
    // For each of the three pods, a new one becomes Ready, and then the old one is gone.
    expect(waves.filter(({ beat }) => beat === 'pods')).toHaveLength(6);
    expect(
      waves.slice(1, 4).map(({ beat }) => beat),
      'the second pod is born',
    ).toEqual(['controllers', 'scheduler', 'kubelet']);
    expect(seen).toContain('creating ready ready ready terminating');

    const added = driver.frames.flatMap(({ diff }) => diff.added);
    expect(added.filter(({ table }) => table === 'wait')).toEqual([]);
  });

  it('draws the grace period of a pod that ignores SIGTERM', () => {
    const driver = started(true, [shell('kubectl run deaf --image=busybox -- sleep 9999')]);
    driver.command(shell('kubectl delete pod deaf --wait=false'));
    driver.pass(10_000);

    const frame = driver.frames.find(({ diff }) =>
      diff.added.some(({ table }) => table === 'wait'),
    );
    expect(frame?.playhead.kind).toBe('trailing');
  });

  it.each<[string, number, Command]>([
    ['at the prompt', 1000, shell('kubectl get pods')],
    ['ahead', 0, { do: 'input', machine: 'laptop', text: 'kubectl get pods\n' }],
  ])('has caught up when a line that was typed %s prints', (_name, afterMs, read) => {
    const driver = started();
    driver.command(create);
    driver.pass(afterMs);
    driver.control({ control: 'typing' });
    driver.command(read);
    driver.pass(5000, () => driver.terminal.some(({ text }) => text.startsWith('NAME')));
    expect([marksOf(driver).length, trailingMs(driver.frame.playhead)]).toEqual([3, undefined]);

    driver.pass(5000);
    expect(trailingMs(driver.frame.playhead)).toBeUndefined();
    expect(motionOf(driver)?.chapters).toHaveLength(5);
  });

  it('answers a button’s read from the present, and plays on', () => {
    const driver = started();
    driver.command(create);
    playUntil(driver, 'scheduler');

    const { root } = motionOf(driver) as Motion;
    driver.command(shell('kubectl get deployment web'));
    driver.pass(200);
    expect(driver.terminal.map(({ text }) => text).join('')).toMatch(/web\s+3\/3/);
    expect(motionOf(driver)).toMatchObject({ root, hop: { beat: 'scheduler' } });
    expect(driver.frame.nowMs, "the present isn't the past").toBe(driver.frame.endMs);
  });

  it('ends at once on Go live, and keeps every chapter', () => {
    const [skipped, watched] = [started(), started()];
    for (const driver of [skipped, watched]) driver.command(create);
    playUntil(skipped, 'controllers');
    skipped.control({ control: 'catch-up' });
    expect([motionOf(skipped)?.hop, trailingMs(skipped.frame.playhead)]).toEqual([
      undefined,
      undefined,
    ]);

    for (const driver of [skipped, watched]) driver.pass(20_000);
    expect(motionOf(skipped)?.chapters).toEqual(motionOf(watched)?.chapters);
  });

  it.each([false, true])('resumes after a wait, unless the catch-up is final (%s)', (isFinal) => {
    const driver = started(true, [create]);
    driver.command({ do: 'power', machine: 'w1-k8s', on: false });
    playUntil(driver, 'fault');
    driver.control({ control: 'catch-up', isFinal });

    const playedCount = hopsIn(driver).length;
    driver.pass(65_000);
    expect(hopsIn(driver).length > playedCount).toBe(!isFinal);
  });

  it('gives way to a new change, and shows a power cut in the same frame', () => {
    const driver = started();
    driver.command(create);
    playUntil(driver, 'etcd');
    driver.command({ do: 'power', machine: 'w1-k8s', on: false });
    expect(driver.scene.get('machine:w1-k8s')).toMatchObject({ on: false });
    expect(motionOf(driver)?.hop).toBeUndefined();
    playUntil(driver, 'fault');
    expect(motionOf(driver)?.title?.params).toEqual({ machine: 'w1-k8s' });
  });

  it('holds all new pods in the tray until their binding arrives, or the user pauses', () => {
    const driver = started();
    driver.command(create);
    playUntil(driver, 'scheduler');
    expect(drawnMarksOf(driver)).toEqual(['pending', 'pending', 'pending']);
    expect(marksOf(driver), 'the first is bound before the third exists').toContain('creating');

    driver.control({ control: 'pause' });
    driver.pass(100);
    expect(drawnMarksOf(driver)).toEqual(marksOf(driver));
  });

  it('never names a new etcd leader above a follower', () => {
    const driver = new Driver(openCluster);
    driver.control({
      control: 'start',
      run: newRun('ha'),
      untilMs: 60_000,
      playing: true,
      speed: 1,
    });
    driver.control({ control: 'motion', isSlow: true });

    const leader = () => leaderOf(driver.scene.values(), 'etcd');
    const old = leader() ?? '';
    driver.command({ do: 'power', machine: old, on: false });
    driver.pass(20_000, () => motionOf(driver)?.chapters.at(-1)?.kind === 'vote');
    expect(leader()).toBe(`${motionOf(driver)?.hop?.chapter?.sentence.params['member']}-k8s`);
  });

  it('freezes while paused', () => {
    const driver = started();
    driver.command(create);
    playUntil(driver, 'controllers');
    driver.control({ control: 'pause' });
    driver.pass(10_000);
    expect([motionOf(driver)?.hop?.beat, marksOf(driver)]).toEqual(['controllers', []]);
  });

  it('shows the outcome of a command that is typed while paused', () => {
    const driver = started();
    driver.command(create);
    playUntil(driver, 'controllers');
    driver.control({ control: 'pause' });
    driver.command(shell('kubectl create configmap later'));
    expect(driver.scene.has('object:/configmaps/default/later')).toBe(true);
  });

  it('only lists the chapters when it is off', () => {
    const driver = started(false);
    driver.command(create);
    driver.pass(8000);
    expect(
      driver.frames.filter(({ playhead, motion }) => trailingMs(playhead) ?? motion?.hop),
    ).toEqual([]);
    expect(motionOf(driver)?.chapters).toHaveLength(5);
  });

  it('resumes at the end of a skipped countdown', () => {
    const driver = started(true, [create]);
    driver.command({ do: 'power', machine: 'w1-k8s', on: false });
    driver.pass(10_000);

    const [untilMs = 0] = [...driver.scene.values()].flatMap((each) =>
      each.table === 'wait' ? each.untilMs : [],
    );
    driver.control({ control: 'skip-to', atMs: untilMs - 300 });
    driver.pass(1500, () => motionOf(driver)?.hop !== undefined);
    expect(motionOf(driver)?.hop?.beat).toBe('node');
    expect(driver.scene.get('node:w1-k8s')).toMatchObject({ ready: 'Unknown' });
  });
});

describe('dots', () => {
  const visited = [
    shell(
      'kubectl create deployment web --image=nginx --replicas=3; kubectl expose deployment web --port=80',
    ),
    { do: 'traffic', name: 'web', target: 'web:80', ratePerSecond: 50 } as const,
  ];
  const failuresOf = ({ dots }: Driver) =>
    new Set(
      dots.flatMap((dot) =>
        dot.kind === 'call' && dot.failure ? `${dot.service} ${dot.failure.kind}` : [],
      ),
    );

  it('are few, however many requests there are', () => {
    const driver = started(true, visited);
    driver.pass(10_000);

    const calls = driver.dots.filter(({ kind }) => kind === 'call');
    expect(calls.length).toBeGreaterThan(5);
    expect(calls.length).toBeLessThan(15);
    expect(failuresOf(driver)).toEqual(new Set());
  });

  const visitedShop = [
    { do: 'run', machine: 'laptop', line: 'kubectl apply -f -', stdin: exampleManifest('shop') },
    { do: 'traffic', name: 'web', target: 'web.shop:80', ratePerSecond: 5 },
  ] as const;

  it("follow one of the shop's requests on to the pods that it calls", () => {
    const driver = started(true, [...visitedShop]);
    // Only a sample of the calls get a dot.
    driver.pass(10_000);

    const calls = driver.dots.flatMap((dot) =>
      dot.kind === 'call' ? `${dot.depth} ${dot.service}` : [],
    );
    expect([...new Set(calls)].sort()).toEqual(['0 shop/web', '1 shop/cart', '1 shop/catalog']);
    expect(driver.dots.some((dot) => dot.kind === 'message' && dot.note.includes('/leases/'))).toBe(
      true,
    );
  });

  it.each([
    ['kubectl scale deployment web --replicas=0', 'default/web no-endpoints'],
    [
      `kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'`,
      'default/web closed-port',
    ],
    [
      'kubectl -n kube-system scale deployment coredns --replicas=0',
      'kube-system/kube-dns no-endpoints',
    ],
  ])('show where requests stop after %s', (line, place) => {
    // Visitors don't use cluster DNS, but the shop's pods do.
    const driver = started(false, line.includes('coredns') ? [...visitedShop] : visited);
    driver.command(shell(line));
    driver.pass(40_000);
    expect(failuresOf(driver)).toContain(place);
  });
});
