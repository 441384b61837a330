// Tests a session on a whole cluster by simulating what a page sees and does.
import type { Completion } from '#cluster/completer.ts';
import { describe, expect, it } from 'vitest';
import type { PodRecord } from '#scene/record/records.ts';
import { openCluster } from './run/open-cluster.ts';
import type { PacketPath } from './queries/packet-path.ts';
import type { Story } from '#scene/tell/story/story.ts';
import type { Run } from '#actions/run.ts';
import { protocolVersion } from '#actions/run.ts';
import { Driver } from './testing/drive.ts';

const run: Run = {
  version: protocolVersion,
  preset: 'default',
  seed: 1,
  epochMs: 1767225600000,
  inputs: [],
};
const upMs = 30_000;
const yaml = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: {app: web}
  ports:
  - port: 80
`;

function started(speed = 10): Driver {
  const driver = new Driver(openCluster);
  driver.control({ control: 'start', run, untilMs: upMs, playing: true, speed });
  return driver;
}

function apply(driver: Driver, startsStory = false): number {
  const answer = driver.command(
    { do: 'run', machine: 'laptop', line: 'kubectl apply -f -', stdin: yaml },
    startsStory,
  );
  if (answer.kind !== 'accepted') throw new Error(JSON.stringify(answer));
  return answer.event;
}

function pods(driver: Driver): PodRecord[] {
  return [...driver.scene.values()].filter(
    (record): record is PodRecord => record.table === 'pod' && record.namespace === 'default',
  );
}

const ready = (driver: Driver) => pods(driver).filter((pod) => pod.mark === 'ready').length;

describe('a session', () => {
  it('starts a run, plays it and stops', () => {
    const driver = started();
    expect(driver.restarts).toBe(1);
    expect(driver.run?.preset).toBe('default');
    expect(
      [...driver.scene.values()].filter(
        (record) => record.table === 'node' && record.ready === 'True',
      ),
    ).toHaveLength(4);

    driver.pass(2000);
    // A calm page gets a frame every 200 ms, which is two virtual seconds here.
    expect(driver.frame.nowMs).toBeGreaterThan(upMs + 17_500);
    expect(driver.frame.actualSpeed).toBeCloseTo(10, 0);
    driver.control({ control: 'pause' });

    const { nowMs } = driver.frame;
    driver.pass(1000);
    expect(driver.frame.nowMs).toBe(nowMs);
    driver.control({ control: 'step' });
    expect(driver.frame.nowMs).toBeGreaterThan(nowMs);
  });

  it('runs a line in the shell, says what it printed, and shows what follows', () => {
    const driver = started();
    const root = apply(driver);
    driver.pass(20_000, () => ready(driver) === 2);

    const text = driver.terminal.map((output) => output.text).join('\n');
    expect(text).toContain('deployment.apps/web created');
    expect(text).toContain('service/web created');
    expect(driver.terminal.some((output) => output.kind === 'exit' && output.exitCode === 0)).toBe(
      true,
    );
    driver.pass(1000);

    const { steps } = driver.query({ query: 'story', root }) as Story;
    expect([...new Set(steps.map(({ beat }) => beat))]).toEqual([
      'request',
      'etcd',
      'controllers',
      'scheduler',
      'kubelet',
      'ready',
      'service',
    ]);

    const why = driver.query({ query: 'why', of: (pods(driver)[0] as PodRecord).id }) as readonly {
      readonly sentence: { readonly key: string };
    }[];
    expect(why.at(-1)?.sentence.key).toBe('shell.line');
  });

  it('holds at each step of a story until the reader goes on, backwards too, and lets the cluster go on after the end', () => {
    const driver = started();
    const event = apply(driver, true);
    const told = () =>
      driver.frames.findLast((frame) => frame.story !== undefined)?.story ?? undefined;
    expect(told()?.story.root).toBe(event);
    expect(told()?.story.steps).toHaveLength(1);

    const heldMs = driver.frame.nowMs;
    driver.pass(2000);
    expect(driver.frame.nowMs).toBe(heldMs);

    const sentences: string[] = [];
    while (told()?.isAtEnd !== true && sentences.length < 40) {
      // Each step happens at the displayed moment, and the picture shows nothing later.
      expect(told()?.story.steps.at(-1)?.atMs).toBeCloseTo(driver.frame.nowMs, 6);
      sentences.push(told()?.story.steps.at(-1)?.sentence.key ?? '');
      driver.control({ control: 'next-step' });
    }

    expect(sentences.length).toBeGreaterThanOrEqual(15);
    expect(ready(driver)).toBe(2);
    driver.pass(500);
    expect(driver.frame.playing).toBe(true);
    driver.control({ control: 'previous-step' });
    expect(told()?.story.steps.at(-1)?.sentence.key).toBe(sentences.at(-1));
    driver.control({ control: 'tell', root: event, step: 3 });
    expect(told()?.story.steps.map((step) => step.sentence.key)).toEqual(sentences.slice(0, 3));
    expect(pods(driver)).toHaveLength(0);
    driver.control({ control: 'tell', root: undefined });
    expect(driver.frame.story).toBeNull();
    expect(ready(driver)).toBe(2);
  });

  it('undoes one button for several machines in one step', () => {
    const driver = started();
    const machines = ['w1-k8s', 'w2-k8s'];
    for (const on of [false, true]) {
      for (const machine of machines) driver.command({ do: 'power', machine, on });
      driver.pass(1000);
    }

    driver.control({ control: 'undo' });
    for (const machine of machines)
      expect(driver.scene.get(`machine:${machine}`)).toMatchObject({ on: false });
  });

  it('ends a skip at the next input', () => {
    const driver = started();
    const atMs = driver.frame.nowMs + 300_000;
    driver.session.receive({ kind: 'control', control: { control: 'skip-to', atMs } });
    driver.command({ do: 'power', machine: 'w1-k8s', on: false });
    driver.pass(1000);
    expect(driver.frame.nowMs).toBeLessThan(atMs - 200_000);
  });

  it('brings back what a fork has left, once the commands after it and the fork are undone', () => {
    const driver = started();
    const beforeMs = driver.frame.nowMs;
    driver.pass(1000);
    apply(driver);
    driver.pass(8000);
    expect(ready(driver)).toBe(2);
    driver.control({ control: 'pause' });
    driver.control({ control: 'seek', toMs: beforeMs });
    driver.control({ control: 'fork' });
    for (const line of ['kubectl get pods', 'kubectl get nodes'])
      driver.command({ do: 'run', machine: 'laptop', line });
    driver.control({ control: 'undo' });
    driver.control({ control: 'undo' });
    expect(pods(driver)).toHaveLength(0);
    driver.control({ control: 'undo' });
    expect(ready(driver)).toBe(2);
  });

  it('tells a line that does nothing in one step, and skips no time for it', () => {
    const driver = started();
    const beforeMs = driver.frame.nowMs;
    driver.command({ do: 'run', machine: 'laptop', line: 'sleep 1' }, true);
    driver.control({ control: 'next-step' });

    const told = driver.frames.findLast((frame) => frame.story)?.story;
    expect(told).toMatchObject({ isAtEnd: true, story: { steps: [{ id: 'local-command:#0' }] } });
    expect(driver.frame.nowMs - beforeMs).toBeLessThan(5000);
    expect(driver.frame.playing).toBe(true);
  });

  it('keeps later inputs when a command is run during the review of an earlier one', () => {
    const driver = started();
    const root = apply(driver);
    driver.pass(2000);
    driver.command({ do: 'run', machine: 'laptop', line: 'kubectl create configmap later' });
    driver.pass(500);
    driver.control({ control: 'tell', root });
    expect(driver.frame.nowMs).toBeLessThan(driver.frame.endMs - 1000);
    driver.command({ do: 'run', machine: 'laptop', line: 'kubectl get configmap later -o name' });
    expect(driver.terminal.map(({ text }) => text)).toContain('configmap/later\n');
  });

  it('answers a line that is typed while time stands still', () => {
    const driver = started();
    driver.control({ control: 'pause' });
    driver.command({ do: 'run', machine: 'laptop', line: 'kubectl get nodes' });
    expect(driver.terminal.map(({ text }) => text).join('')).toContain('w3-k8s');
    expect(driver.frame.playing).toBe(false);
  });

  it('goes back and forth, and the scenes are equal', () => {
    const driver = started();
    const boot = driver.picture();
    driver.pass(200);
    apply(driver);
    driver.pass(3000);
    driver.control({ control: 'pause' });

    const end = driver.picture();
    const endMs = driver.frame.nowMs;
    driver.control({ control: 'seek', toMs: upMs });
    expect(driver.picture()).toEqual(boot);
    expect(driver.frame.endMs).toBe(endMs);
    driver.control({ control: 'seek', toMs: 12_345 });

    const early = driver.picture();
    driver.control({ control: 'seek', toMs: upMs + 500 });
    driver.control({ control: 'seek', toMs: 12_345 });
    expect(driver.picture()).toEqual(early);
    driver.control({ control: 'live' });
    expect(driver.picture()).toEqual(end);
    expect(driver.frame.nowMs).toBe(endMs);
  });

  it('counts several steps in time from one another', () => {
    const driver = started();
    driver.control({ control: 'pause' });
    driver.control({ control: 'seek', toMs: 0 });
    for (const byMs of [10_000, 10_000, -5000])
      driver.session.receive({ kind: 'control', control: { control: 'seek-by', byMs } });
    expect(driver.frame.nowMs).toBe(15_000);
    driver.session.receive({ kind: 'control', control: { control: 'seek-by', byMs: -60_000 } });
    expect(driver.frame.nowMs).toBe(0);
    driver.session.receive({ kind: 'control', control: { control: 'seek-by', byMs: 600_000 } });
    expect(driver.frame.nowMs).toBe(driver.frame.endMs);
  });

  it.each([
    { control: 'seek', toMs: upMs + 500 },
    { control: 'review', atMs: upMs + 500 },
  ] as const)('runs a command in the present after a $control', (lookBack) => {
    const driver = started();
    driver.pass(1000);
    apply(driver);
    driver.pass(8000);
    driver.control({ control: 'pause' });

    const { endMs } = driver.frame;
    driver.control(lookBack);
    expect(pods(driver)).toHaveLength(0);
    expect(
      driver.command({ do: 'run', machine: 'laptop', line: 'kubectl get nodes' }),
    ).toMatchObject({ atMs: endMs });
    expect(driver.frame.playhead.kind).toBe('live');
    expect(ready(driver)).toBe(2);
  });

  it('forks only once for two forks in a row, and not at all in the present', () => {
    const driver = started();
    apply(driver);
    driver.pass(2000);
    driver.control({ control: 'fork' });
    expect(driver.restarts).toBe(1);

    driver.control({ control: 'seek', toMs: upMs + 500 });
    driver.session.receive({ kind: 'control', control: { control: 'fork' } });
    driver.control({ control: 'fork' });
    expect(driver.restarts).toBe(2);
  });

  it('forks at the moment that is shown, as a fresh run with the same inputs does', () => {
    const driver = started();
    apply(driver);
    driver.pass(2000);
    driver.command({ do: 'power', machine: 'w2-k8s', on: false });
    driver.pass(2000);
    driver.control({ control: 'seek', toMs: upMs + 15_000 });

    const atMs = driver.frame.nowMs;
    driver.control({ control: 'fork' });

    const answer = driver.command({ do: 'power', machine: 'w1-k8s', on: false });
    expect(answer).toMatchObject({ kind: 'accepted', atMs });
    driver.control({ control: 'pause' });
    driver.control({ control: 'play' });
    driver.pass(2000);
    driver.control({ control: 'pause' });

    const forked = driver.query({ query: 'run' }) as Run;
    expect(forked.inputs.map((input) => input.command.do)).toEqual(['run', 'power']);

    const again = new Driver(openCluster);
    again.control({
      control: 'start',
      run: forked,
      untilMs: driver.frame.nowMs,
      playing: false,
      speed: 1,
    });
    expect(again.picture()).toEqual(driver.picture());
    expect(again.query({ query: 'hash' })).toBe(driver.query({ query: 'hash' }));
    expect(again.terminal.map((output) => output.text).join('')).toBe(
      driver.terminal.map((output) => output.text).join(''),
    );
  });

  it('takes the last input back', () => {
    const driver = started();
    apply(driver);
    driver.pass(1000);
    driver.command({ do: 'power', machine: 'w2-k8s', on: false });
    driver.control({ control: 'undo' });
    expect((driver.query({ query: 'run' }) as Run).inputs).toHaveLength(1);
    expect(driver.scene.get('machine:w2-k8s')).toMatchObject({ on: true });
  });

  it('refuses what cannot be done, with a reason', () => {
    const driver = started();
    expect(driver.command({ do: 'kill', machine: 'w1-k8s', process: 'vim' })).toMatchObject({
      kind: 'refused',
      refusal: { key: 'no-process', params: { process: 'vim', machine: 'w1-k8s' } },
    });
    expect(driver.command({ do: 'power', machine: 'mars', on: true })).toMatchObject({
      kind: 'refused',
      refusal: { key: 'no-machine', params: { machine: 'mars' } },
    });
    expect(driver.command({ do: 'power', machine: 'w1-k8s', on: true })).toMatchObject({
      kind: 'refused',
    });
  });

  it('shows the present after it refuses a command in the past', () => {
    const driver = started();
    driver.command({ do: 'power', machine: 'w2-k8s', on: false });
    driver.pass(1000);
    driver.control({ control: 'pause' });
    driver.control({ control: 'seek', toMs: upMs - 1 });
    expect(driver.scene.get('machine:w2-k8s')).toMatchObject({ on: true });

    expect(driver.command({ do: 'power', machine: 'w2-k8s', on: false }).kind).toBe('refused');
    expect(driver.frame.nowMs).toBe(driver.frame.endMs);
    expect(driver.scene.get('machine:w2-k8s')).toMatchObject({ on: false });
  });

  it('marks what a fault leads to, and goes to the next moment', () => {
    const driver = started();
    driver.command({ do: 'power', machine: 'w2-k8s', on: false });
    driver.control({ control: 'next-moment' });

    const last = driver.moments.at(-1);
    expect(last?.sentence.key).toMatch(/node-silent|node-not-ready/);
  });

  it('names the network policy that drops a packet', () => {
    const driver = started();
    const coredns = [...driver.scene.values()].find(
      (record) => record.table === 'pod' && record.name.startsWith('coredns-'),
    ) as PodRecord;
    const way = () =>
      driver.query({ query: 'path', from: coredns.id, to: '192.168.1.10:6443' }) as PacketPath;
    expect(way()).toMatchObject({ outcome: 'reached', process: 'kube-apiserver' });

    const policy = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'deny', namespace: 'kube-system' },
      spec: { podSelector: {}, policyTypes: ['Egress'] },
    };
    driver.command({
      do: 'run',
      machine: 'laptop',
      line: 'kubectl apply -f -',
      stdin: JSON.stringify(policy),
    });
    driver.pass(1000);

    const { outcome, droppedBy, hops } = way();
    expect({ outcome, droppedBy, last: hops.at(-1) }).toMatchObject({
      outcome: 'lost',
      droppedBy: ['kube-system/deny'],
      last: { machine: coredns.node, kind: 'dropped' },
    });
  });

  it('answers about objects, keys, messages and YAML', () => {
    const driver = started();
    expect(
      driver.query({
        query: 'object',
        apiVersion: 'v1',
        resource: 'namespaces',
        namespace: '',
        name: 'default',
      }),
    ).toMatchObject({
      kind: 'Namespace',
      metadata: { name: 'default' },
    });
    expect(
      driver.query({ query: 'etcd-keys', prefix: '/registry/minions/', limit: 10 }),
    ).toMatchObject({
      keys: [{ key: '/registry/minions/m-k8s' }, {}, {}, {}],
    });
    expect(
      driver.query({ query: 'view', machine: 'm-k8s', process: 'etcd', view: 'raft' }),
    ).toMatchObject({ role: 'leader' });

    const way = (to: string) => driver.query({ query: 'path', from: 'w1-k8s', to }) as PacketPath;
    expect(way('kube-dns.kube-system:53')).toMatchObject({
      outcome: 'reached',
      process: expect.stringMatching(/^coredns\//),
    });
    expect(way('kubernetes.default:443')).toMatchObject({
      outcome: 'reached',
      process: 'kube-apiserver',
    });
    expect(way('kubernetes.default:443').hops.map((hop) => `${hop.machine} ${hop.kind}`)).toEqual([
      'w1-k8s dns',
      'w1-k8s nat',
      'w1-k8s link',
      'm-k8s listen',
    ]);
    // The address exists, but the port is closed.
    expect(way('192.168.1.10:6444')).toMatchObject({
      outcome: 'refused',
      hops: expect.arrayContaining([expect.objectContaining({ machine: 'm-k8s', kind: 'closed' })]),
    });
    expect(way('nobody.default:80')).toMatchObject({ outcome: 'unknown', hops: [] });

    // Before anything was typed.
    const offered = (line: string) =>
      (
        driver.query({
          query: 'completions',
          machine: 'laptop',
          line,
          cursor: line.length,
        }) as Completion
      ).options.map((each) => each.text);
    expect(offered('kubectl ge')).toEqual(['get']);
    expect(offered('k get dep')).toEqual(['deployments']);
    expect(offered('kubectl get nodes w')).toEqual(['w1-k8s', 'w2-k8s', 'w3-k8s']);
    expect(offered('kubectl -n kube-system logs core')).toHaveLength(2);
    expect(offered('kubectl get pods --namespace=kube-s')).toEqual(['--namespace=kube-system']);
    expect(driver.query({ query: 'check-yaml', text: 'kind: Pod\nspec: 5\n' })).toMatchObject({
      problems: [{ kind: 'missing-field', params: { field: 'apiVersion' } }],
    });
  });
});
