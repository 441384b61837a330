// Plays generated runs as the page does, and compares what the map would draw with a replay's trace.
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Command } from '#actions/command.ts';
import type { Run } from '#actions/run.ts';
import type { KernelEvent, TraceEvent } from '#kernel/world.ts';
import type { EndpointSlice } from '#api/generated/discovery-v1.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import type { Arrow } from '#scene/tell/story/story.ts';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { newRun } from '#session/run/opening.ts';
import type { Frame } from '#session/protocol.ts';
import { RecordedRun } from '#session/run/recorded-run.ts';
import { Driver } from '#session/testing/drive.ts';
import type { WaitReport } from '#wire/waits.ts';
import { SceneStore } from '../../store/mirror/scene-store.ts';
import { edgeLook, serverBehindHub } from './machines/connections.ts';
import { chooseFit, roomIn } from './layout/fit.ts';
import { layoutMap } from './layout/layout.ts';
import { rowsOf } from './content/rows.ts';
import { content } from './testing/literals.ts';
import { diagramOfChapter, diagramOfMotion, hasSucceeded, wholeDiagram } from './arrows/diagram.ts';
import { placeArrows } from './arrows/place-arrows.ts';
import { waitingPodsOf, withHeld } from './content/tray.ts';
import { findArrowDefects } from './testing/arrow-defects.ts';
import { trailingMs } from '#session/playback/playhead.ts';

const seeds = process.env['LONG_TESTS'] === '1' ? 40 : 3;

/** A hop stands for several siblings, whose messages are this far apart at most. */
const slackMs = 100;

/** kube-proxy may wait this long after a watch event before it writes its rules, which begins a chapter. */
const proxySyncMs = 1000;

const shell = (line: string): Command => ({ do: 'run', machine: 'laptop', line });

interface Fault {
  readonly machine: string;
  readonly command: Command;
}

const off = (machine: string): Fault => ({ machine, command: { do: 'power', machine, on: false } });
const cut = (machine: string): Fault => ({
  machine,
  command: {
    do: 'fault',
    name: `cut-${machine}`,
    rule: { kind: 'cut', from: [machine], to: ['*'] },
  },
});

const changes = [
  shell('kubectl scale deployment web --replicas=5'),
  shell('kubectl set image deployment/web nginx=nginx:1.28'),
  shell('kubectl create deployment typo --image=nginx:1.99'),
  shell('kubectl create deployment crash --image=busybox -- false'),
  shell(
    'kubectl run slow --image=busybox -- sleep 999; sleep 5; kubectl delete pod slow --wait=false',
  ),
  shell('kubectl drain w3-k8s --ignore-daemonsets --force'),
  shell(
    'kubectl create deployment api --image=nginx --replicas=4; kubectl expose deployment api --port=80',
  ),
  shell(
    'kubectl set resources deployment web --requests=cpu=64; kubectl scale deployment web --replicas=12',
  ),
  shell('kubectl create job once --image=busybox -- true'),
  shell('kubectl delete deployment web'),
];
const faults = [
  off('w1-k8s'),
  off('m1-k8s'),
  off('m2-k8s'),
  cut('w2-k8s'),
  cut('m1-k8s'),
  off('load-balancer'),
];

const sampled = await fc.sample(
  fc.record({
    seed: fc.integer({ min: 1, max: 9999 }),
    change: fc.constantFrom(...changes),
    fault: fc.constantFrom(...faults),
    panes: fc.array(
      fc.record({
        width: fc.integer({ min: 340, max: 1300 }),
        height: fc.integer({ min: 300, max: 1000 }),
      }),
      { minLength: 4, maxLength: 4 },
    ),
  }),
  { seed: Number(process.env['FIRST_SEED'] ?? 59), numRuns: seeds },
);

/** Every third cluster has one master, and so no load balancer. */
const scenarios = sampled.map((each, at) => {
  if (at % 3 < 2) return { ...each, preset: 'ha' as const };

  const { machine, command } = each.fault;
  const fault = machine.startsWith('w')
    ? each.fault
    : (command.do === 'power' ? off : cut)('m-k8s');

  return { ...each, fault, preset: 'default' as const };
});

const runOf = (preset: Run['preset'], seed: number): Run => ({
  ...newRun(preset, seed),
  inputs: [
    {
      atMs: 40_000,
      command: shell(
        'kubectl create deployment web --image=nginx:1.27 --replicas=3; kubectl expose deployment web --port=80',
      ),
    },
    { atMs: 50_000, command: { do: 'traffic', name: 'web', target: 'web:80', ratePerSecond: 3 } },
  ],
});

/** The whole trace of a run, and its reports, from a world without a scene or a player. */
function replay(run: Run, untilMs: number) {
  const recorded = new RecordedRun(openCluster, run);
  const [events, reports]: [TraceEvent[], TraceEvent[]] = [[], []];
  recorded.world.onTrace((event) => events.push(event));
  recorded.world.onReport((report) => reports.push(report));
  recorded.advance(untilMs);
  return { events, reports, hash: recorded.world.hash };
}

/** A machine that runs a single program is drawn as one element. */
function elementOf({ machine, process }: { machine: string; process: string }): string {
  const isWholeMachine = ['laptop', 'load-balancer'].includes(machine) || process === 'registry';
  return isWholeMachine ? `machine:${machine}` : `part:${machine}/${process}`;
}

/** Every `"from to"` pair of elements between which a message was sent. */
function pairsOf(events: readonly TraceEvent[]): Set<string> {
  const messages = events
    .map(({ data }) => data as KernelEvent)
    .filter((data) => data.type === 'net.message');

  return new Set(messages.map(({ from, to }) => `${elementOf(from)} ${elementOf(to)}`));
}

/** Whether messages went from one end of the arrow to the other, directly or through the load balancer. */
function wasSent({ from, to }: Arrow, pairs: ReadonlySet<string>): boolean {
  const balancer = 'machine:load-balancer';
  return (
    pairs.has(`${from} ${to}`) ||
    (pairs.has(`${from} ${balancer}`) && pairs.has(`${balancer} ${to}`))
  );
}

/** Each hop's arrows, with the first and the last moment that the map showed while it played. */
function hopsOf(frames: readonly Frame[]) {
  const hops = new Map<string, { arrows: readonly Arrow[]; fromMs: number; toMs: number }>();
  let motion: Frame['motion'];
  for (const frame of frames) {
    motion = frame.motion ?? motion;
    if (motion?.hop === undefined) continue;

    const [key, shownMs] = [
      `${motion.root} ${motion.hop.number}`,
      trailingMs(frame.playhead) ?? frame.nowMs,
    ];
    const fromMs = hops.get(key)?.fromMs ?? shownMs;
    hops.set(key, { arrows: motion.hop.arrows, fromMs, toMs: shownMs });
  }

  return [...hops.values()];
}

/** Each state of slow motion, with what the map had to draw then. */
function momentsOf(first: readonly SceneRecord[], frames: readonly Frame[]) {
  const store = new SceneStore();
  store.restart(first);

  return frames.flatMap(({ diff, motion }) => {
    store.applyFrame([diff]);
    if (motion === undefined) return [];

    const { pods, objects, machines, podsByElementId } = store.state;
    const rows = rowsOf(withHeld([...pods.values()], motion.heldPods), objects.values());
    const waitingPods = waitingPodsOf(rows, undefined, pods.keys());
    const drawn = content([...machines.values()], rows, { waitingPods, outside: ['docker.io'] });
    return { motion, drawn, podsByElementId: new Map(podsByElementId) };
  });
}

/** Plays the change and then the fault in slow motion, and replays the same run without a page. */
function play({ preset, seed, change, fault }: (typeof scenarios)[number]) {
  const driver = new Driver(openCluster);
  driver.control({
    control: 'start',
    run: runOf(preset, seed),
    untilMs: 55_000,
    playing: true,
    speed: 1,
  });
  driver.control({ control: 'motion', isSlow: true });

  const [first, frameCount] = [[...driver.scene.values()], driver.frames.length];
  driver.command(change);
  driver.pass(25_000);
  driver.command(fault.command);
  driver.pass(60_000);

  driver.control({ control: 'catch-up' });
  driver.control({ control: 'pause' });

  const store = new SceneStore();
  store.restart([...driver.scene.values()]);

  const { state } = store;
  const rows = rowsOf(state.pods.values(), state.objects.values());
  const run = driver.query({ query: 'run' }) as Run;
  const moments = momentsOf(first, driver.frames.slice(frameCount));
  return { driver, run, state, rows, moments, ...replay(run, driver.frame.nowMs) };
}

it('lights every chapter once a rollout is complete, although its story is still open', () => {
  const driver = new Driver(openCluster);
  const create = shell(
    'kubectl create deployment web --image=nginx:1.27 --replicas=2 -- sleep 999',
  );
  const run = { ...newRun('default'), inputs: [{ atMs: 40_000, command: create }] };
  driver.control({ control: 'start', run, untilMs: 60_000, playing: true, speed: 1 });
  driver.control({ control: 'motion', isSlow: true });
  driver.control({ control: 'activity' });
  driver.command(shell('kubectl set image deployment/web nginx=nginx:1.28'));

  const latest = <Key extends 'motion' | 'outcome'>(key: Key) =>
    driver.frames.findLast((frame) => frame[key])?.[key];
  const isSuccess = () => hasSucceeded(latest('motion'), latest('outcome') ?? {});
  driver.pass(60_000, isSuccess);

  const motion = latest('motion')!;
  const ready = [...driver.scene.values()].filter(
    (each) => each.table === 'pod' && each.namespace === 'default' && each.mark === 'ready',
  );
  const updated = { containers: [{ image: 'nginx:1.28' }] };
  expect(ready).toMatchObject([updated, updated]);
  expect(motion.isOver).toBe(false);
  expect(diagramOfMotion(motion, isSuccess()).lit.map(({ chapter }) => chapter?.number)).toEqual([
    1, 2, 3,
  ]);
});

describe.each(scenarios)('seed $seed', (scenario) => {
  let played: ReturnType<typeof play>;
  beforeAll(() => {
    played = play(scenario);
  }, 120_000);

  it('has the history and the final scene of a run without slow motion', () => {
    const { driver, run, hash } = played;
    expect(driver.query({ query: 'hash' })).toBe(hash);

    const plain = new LiveRun(openCluster, run);
    plain.advance(driver.frame.nowMs);
    expect(driver.scene).toEqual(
      new Map([...plain.scene.store.records()].map((each) => [each.id, each])),
    );
  });

  it('draws a dot only for a traced message or call', () => {
    const { driver, events, reports } = played;
    const byId = new Map(events.map((event) => [event.id, event.data as KernelEvent]));
    const lookups = new Set(
      reports.filter(({ data }) => data.type.startsWith('net.')).map(({ id }) => id),
    );

    expect(new Set(driver.dots.map(({ kind }) => kind))).toEqual(new Set(['message', 'call']));
    for (const dot of driver.dots) {
      const traced = byId.get(dot.event);
      if (dot.kind === 'message')
        expect(traced).toMatchObject({
          type: 'net.message',
          from: dot.from,
          to: dot.to,
          lost: dot.lost,
        });
      else if (dot.failure === undefined)
        expect(traced).toMatchObject({
          type: 'net.opened',
          from: dot.from,
          target: expect.stringContaining(`${dot.address.host}:`),
        });
      else if (!lookups.has(dot.event))
        expect(traced?.type).toMatch(/^net\.(failed|unanswered|dropped)$/);
    }
  });

  it('sends a bead only where a message went at that moment', () => {
    const hops = hopsOf(played.driver.frames);
    expect(hops.flatMap(({ arrows }) => arrows).length).toBeGreaterThan(0);

    for (const { arrows, fromMs, toMs } of hops) {
      const pairs = pairsOf(
        played.events.filter(({ atMs }) => atMs >= fromMs - slackMs && atMs <= toMs + slackMs),
      );
      const unsent = arrows.filter((arrow) => !arrow.lost && !wasSent(arrow, pairs));
      expect(unsent, `from ${fromMs} to ${toMs}`).toEqual([]);
    }
  });

  it('leaves an arrow only where a message went during its chapter or later', () => {
    const told = new Map(
      played.driver.frames.flatMap(({ motion }) => (motion ? [[motion.root, motion]] : [])),
    );
    const chapters = [...told.values()].flatMap((motion) => motion.chapters);
    expect(chapters.flatMap(({ diagram }) => diagram).length).toBeGreaterThan(0);

    const pairsSince = (fromMs: number) =>
      pairsOf(played.events.filter(({ atMs }) => atMs >= fromMs - slackMs));

    for (const { atMs, diagram } of chapters) {
      const pairs = pairsSince(atMs);
      const unsent = diagram
        .filter((arrow) => !arrow.lost && !wasSent(arrow, pairs))
        .filter(
          (arrow) =>
            !arrow.to.endsWith('/kube-proxy') || !wasSent(arrow, pairsSince(atMs - proxySyncMs)),
        );
      expect(unsent).toEqual([]);
    }
  });

  it('numbers every chapter, and covers nothing with a number, a label or a waiting pod', () => {
    const { moments } = played;
    expect(moments.some(({ motion, drawn }) => motion.chapters[0] && drawn.machines[0])).toBe(true);

    for (const pane of scenario.panes)
      for (const { motion, drawn, podsByElementId } of moments) {
        const fit = chooseFit(drawn, pane, { isFreePlay: true });
        const layout = layoutMap(drawn, roomIn(pane, fit.zoom), fit);
        const latest = motion.chapters.slice(-1).map(diagramOfChapter);
        const defects = [diagramOfMotion(motion), wholeDiagram(motion.chapters), ...latest].flatMap(
          (diagram) => {
            const placed = placeArrows(diagram, { layout, podsByElementId, scrollY: 0 }, drawn.say);
            return findArrowDefects(diagram, placed, layout);
          },
        );
        expect(defects, `${pane.width}x${pane.height}, hop ${motion.hop?.number}`).toEqual([]);
      }
  });

  it('draws a stub for each ready endpoint, and no other', () => {
    const slices = played.driver.query({
      query: 'objects',
      kinds: ['EndpointSlice'],
    }) as EndpointSlice[];
    const ready = slices
      .flatMap(({ endpoints }) => endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready === true);
    const stubs = played.rows.flatMap(({ lines }) =>
      lines.flatMap(({ endpoints }) => [...endpoints]),
    );

    expect(stubs.sort()).toEqual(
      ready.flatMap(({ targetRef }) => (targetRef ? `pod:${targetRef.uid}` : [])).sort(),
    );
  });

  it('breaks the edges across the fault, and draws no unused edge as working', () => {
    const { state, rows, events } = played;
    const pairs = pairsOf(events);
    const plain = content([...state.machines.values()], rows);
    const size = { width: 880, height: 548 };
    const layouts = (['roomy', 'folded'] as const).map((form) =>
      layoutMap(plain, size, { ...chooseFit(plain, size), controlPlane: form }),
    );
    const edges = layouts.flatMap((layout) =>
      layout.edges.filter(({ from }) => !from.isJunction).map((edge) => ({ layout, edge })),
    );

    for (const { layout, edge } of edges) {
      const server = serverBehindHub(layout.edges);
      const ends = [edge.from, (edge.to.isJunction && server) || edge.to];
      const [a, b] = ends.map(({ program, id, machine }) =>
        program === undefined ? `machine:${machine}` : id,
      );
      const look = edgeLook(state, edge, server).state;

      const crossesFault =
        ends.filter(({ machine }) => machine === scenario.fault.machine).length === 1;
      if (crossesFault) expect(look, `${a} ${b}`).toBe('broken');
      else if (look !== 'broken')
        expect(pairs.has(`${a} ${b}`) || pairs.has(`${b} ${a}`), `${a} ${b}`).toBe(true);
    }
  });

  it('counts down only to deadlines that a component reported', () => {
    const started = played.reports.flatMap(({ machine, data }) => {
      const report = data as WaitReport;
      return report.type === 'wait.started'
        ? `${machine} ${report.wait.subject} ${report.wait.untilMs}`
        : [];
    });
    const drawn = played.driver.frames
      .flatMap(({ diff }) => [...diff.added, ...diff.updated])
      .filter((each) => each.table === 'wait');

    // The only master takes with it every component that would wait for it.
    const { machine, command } = scenario.fault;
    const isHeadless = machine === 'm-k8s' && command.do === 'power';
    expect(drawn.length > 0 || isHeadless).toBe(true);
    expect(started).toEqual(
      expect.arrayContaining(
        drawn.map(({ machine, subject, untilMs }) => `${machine} ${subject} ${untilMs}`),
      ),
    );
  });
});
