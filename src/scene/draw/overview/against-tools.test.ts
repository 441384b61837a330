// Compares the overviews with what the tools print in the same run.
import { beforeAll, describe, expect, it } from 'vitest';
import { formatText } from '#text/formats.ts';
import { DotSampler } from '#session/playback/dot-sampler.ts';
import { newRun, shopRun } from '#session/run/opening.ts';
import { answer } from '#session/queries/queries.ts';
import { Workbench } from '../apps/testing/workbench.ts';
import { subjectOf } from '../../model/closeups/subject-of.ts';
import { shortPod } from '../../record/names.ts';
import type { Block, BlockOf, Overview, SelectedCall, Words } from './model.ts';

let bench: Workbench;

const print = (line: string) => bench.attempt(`(${line}) >&2`).errors.trim();
const say = (words: Words = '') =>
  typeof words === 'string'
    ? words
    : formatText(words.text, { runtime: 'containerd', ...words.params }, 'en');
const look = (of: string | SelectedCall, atMs = Infinity) =>
  answer(bench.live, { query: 'overview', of }, atMs) as Overview;
const fact = ({ facts }: Overview, name: string) =>
  say(facts.find(({ label }) => say(label) === name)?.value);
const blocks = <Shape extends Block['shape']>({ diagram }: Overview, shape: Shape) =>
  (diagram?.blocks ?? []).filter((block) => block.shape === shape) as unknown as BlockOf<Shape>[];
const fansOf = (id: string, atMs?: number) => blocks(look(id, atMs), 'fans')[0]?.fans ?? [];

describe('on a worker', () => {
  const machine = 'w1-k8s';
  const kubelet = () =>
    Object.fromEntries(
      fansOf(`process:${machine}/kubelet`).map(({ from, to }) => [
        say(from.label),
        say(to[0]?.label),
      ]),
    );
  const crictl = (command: string) =>
    print(`ssh ${machine} crictl ${command}`).split('\n').slice(1);
  const runningPods = () =>
    crictl('ps')
      .flatMap((row) => /hello-\S+/.exec(row) ?? [])
      .map(shortPod)
      .sort();

  beforeAll(() => {
    bench = new Workbench();
    bench.run(
      'kubectl cordon w2-k8s w3-k8s; kubectl create deployment hello --image=nginx --replicas=0',
    );
    bench.run('kubectl set resources deployment hello --requests=cpu=150m,memory=96Mi');
    bench.run(
      'kubectl scale deployment hello --replicas=2; kubectl expose deployment hello --port=80',
    );
    bench.wait(10);
  });

  it('the node has the requests of kubectl describe', () => {
    const allocated =
      print(`kubectl describe node ${machine}`).split('Allocated resources')[1] ?? '';
    const bars = blocks(look(`machine:${machine}`), 'bar');
    expect(bars.map(({ note }) => say(note).split(' ')[0])).toEqual([
      /cpu +(\S+)/.exec(allocated)?.[1],
      /memory +(\S+)/.exec(allocated)?.[1],
    ]);
    expect(bars[0]?.parts[0]).toMatchObject({ label: 'hello', amount: 300 });
  });

  it('a pod’s mount leads to its ConfigMap', () => {
    bench.run(
      `kubectl run reader -n kube-public --image=nginx --overrides='{"spec":{"nodeName":"w2-k8s","containers":[{"name":"web","image":"nginx","envFrom":[{"configMapRef":{"name":"cluster-info"}}]}]}}'`,
    );
    bench.wait(20);

    const pods = bench.live.scene.snapshot(bench.live.nowMs).records('pod');
    const [pod] = blocks(look(pods.find(({ name }) => name === 'reader')?.id ?? ''), 'pod');
    expect(pod?.containers[0]?.mounts[0]?.id).toBe('object:/configmaps/kube-public/cluster-info');
  });

  it('a controller’s ServiceAccount has its built-in binding', () => {
    const subject = { name: 'access', ref: 'ServiceAccount/kube-system/job-controller' } as const;
    expect(bench.live.scene.closeUp(subject, bench.live.nowMs)).toMatchObject({
      binding: { name: 'system:controller:job-controller' },
    });
  });

  it('a frozen kubelet promises no heartbeat', () => {
    for (const action of ['freeze', 'thaw'] as const) {
      bench.live.perform({ do: action, machine, process: 'kubelet' });
      expect(blocks(look(`process:${machine}/kubelet`), 'timer')[0]?.isBad).toBe(
        action === 'freeze',
      );
    }
  });

  it('the runtime has what crictl lists, also while it is frozen', () => {
    const counts = [
      crictl('pods').filter((row) => / Ready /.test(row)),
      crictl('ps'),
      crictl('images'),
    ].map(({ length }) => String(length));
    const pods = runningPods();

    for (const action of ['freeze', 'thaw'] as const) {
      bench.live.perform({ do: action, machine, process: 'containerd' });

      const runtime = look(`process:${machine}/containerd`);
      expect(runtime.facts.map(({ value }) => value)).toEqual(counts);
      expect(
        blocks(runtime, 'nests')[0]
          ?.nests.map(({ from }) => from.label)
          .sort(),
      ).toEqual(pods);
    }
  });

  it('kube-proxy has the rules of iptables-save, and keeps them while it is frozen', () => {
    const spokes = (atMs?: number) => fansOf(`process:${machine}/kube-proxy`, atMs)[0]?.to ?? [];
    const drawn = () =>
      spokes()
        .filter(({ tone }) => tone !== 'none')
        .map(({ label, note }) => /10\.[\d.]+/.exec(`${say(label)} ${say(note)}`)?.[0])
        .sort();
    const saved = () =>
      [
        ...print(`ssh ${machine} iptables-save`).matchAll(
          /default\/hello.*--to-destination ([\d.]+)/g,
        ),
      ]
        .map(([, ip]) => ip)
        .sort();
    expect(saved()).toHaveLength(2);
    expect(drawn()).toEqual(saved());

    const [before, beforeMs] = [spokes(), bench.live.nowMs];
    bench.live.perform({ do: 'freeze', machine, process: 'kube-proxy' });
    bench.run('kubectl delete $(kubectl get pods -o name | head -1)');
    bench.wait(5);
    expect(drawn()).toEqual(saved());
    expect(
      spokes()
        .slice(0, 2)
        .map(({ note }) => say(note)),
    ).toEqual(['not a ready endpoint', 'has no rule yet']);
    expect(spokes(beforeMs)).toEqual(before);
  });

  it('the kubelet has what crictl runs, also while it is frozen', () => {
    const [gone = '', kept = ''] = runningPods();
    expect(kubelet()).toEqual({ [gone]: 'running', [kept]: 'running' });
    expect(
      answer(bench.live, { query: 'logs', machine, process: 'kubelet', tail: 3 }, Infinity),
    ).toHaveLength(3);

    bench.live.perform({ do: 'freeze', machine, process: 'kubelet' });
    bench.run(`kubectl delete --force $(kubectl get pods -o name | grep ${gone.slice(-5)})`);
    bench.wait(12);
    expect(runningPods()).toEqual([gone, kept]);
    expect(kubelet()).toMatchObject({ [gone]: 'still running', [kept]: 'running' });
    expect(Object.values(kubelet())).toContain('not noticed yet');
    expect(blocks(look(`process:${machine}/kubelet`), 'timer')[0]?.isBad).toBe(true);
  });

  it('a liveness probe that failed once passes again', () => {
    const livenessProbe = {
      exec: { command: ['sh', '-c', 'test -f /tmp/ok || ! touch /tmp/ok'] },
      periodSeconds: 1,
    };
    const containers = [{ name: 'app', image: 'nginx', livenessProbe }];
    const overrides = JSON.stringify({ spec: { nodeName: 'w2-k8s', containers } });
    bench.run(`kubectl run flaky --image=nginx --overrides='${overrides}'`);
    bench.wait(15);

    const uid = print('kubectl get pod flaky -o jsonpath={.metadata.uid}');
    expect(print('kubectl events --for pod/flaky')).toContain('Liveness probe failed');
    expect(say(blocks(look(`pod:${uid}`), 'pod')[0]?.containers[0]?.lines[0])).toBe(
      'liveness passes',
    );
  });
});

it('has a sentence for every dot of an idle minute, an Apply and an election', () => {
  bench = new Workbench(shopRun());
  expect(fact(look('machine:laptop'), 'Last request'), 'an add-on’s is not the user’s').toBe(
    'none',
  );

  const { scene } = bench.live;
  const sampler = new DotSampler(scene.trace);
  const keys = new Set<string | undefined>();
  const seen = new Set<string>();
  const watch = (seconds: number) => {
    const start = scene.trace.last;
    bench.wait(seconds);
    for (let id = start + 1; id <= scene.trace.last; id++) {
      const event = scene.trace.event(id);
      // With this much real time between two events, the sampler leaves none out.
      for (const dot of sampler.sample(
        event?.data.type === 'net.message' ? [event] : [],
        id * 2000,
      )) {
        const kind =
          dot.kind === 'message' ? dot.from.process + dot.note.replaceAll(/\d+/g, '') : '';
        if (kind === '' || seen.has(kind)) continue;
        seen.add(kind);

        const overview = look(`message:${id}`);
        expect(overview.sentence?.key, kind).toMatch(/^message\.purpose\./);
        expect(say(overview.sentence), kind).not.toMatch(/undefined|load balancer| [ ,.]/);
        expect(JSON.stringify(overview)).not.toMatch(/hunter2|aHVudGVy|Bearer/);
        keys.add(overview.sentence?.key.split('.').at(-1));
      }
    }
  };

  watch(30);
  watch(30);
  bench.live.perform({
    do: 'run',
    machine: 'laptop',
    line: 'kubectl create secret generic key --from-literal=a=hunter2; kubectl create deployment hello --image=nginx --dry-run=client -o yaml | kubectl apply -f -',
  });
  watch(10);

  const leader = scene
    .snapshot(bench.live.nowMs)
    .records('process')
    .find(({ raft }) => raft?.role === 'leader');
  bench.live.perform({ do: 'power', machine: leader?.machine ?? '', on: false });
  watch(25);
  expect([...keys]).toEqual(
    expect.arrayContaining([
      'raftHeartbeat',
      'raftVote',
      'nodeHeartbeat',
      'renewLease',
      'create',
      'bind',
      'sandbox',
      'pull',
    ]),
  );
});

it("never shows a command's output, a log line or a database's traffic in a message", () => {
  bench = new Workbench(newRun('single'));

  const { trace } = bench.live.scene;
  const run = (line: string, seconds: number) => {
    bench.live.perform({ do: 'run', machine: 'laptop', line });
    bench.wait(seconds);
  };

  run(
    "kubectl run a --image=redis --env=KEY=hunter2; kubectl run b --image=busybox -- sh -c 'while sleep 1; do echo hunter2; done'",
    40,
  );

  for (const line of [
    'kubectl exec a -- printenv KEY',
    "kubectl exec a -- sh -c 'redis-cli -h $(hostname -i) echo $KEY'",
    'kubectl logs -f b',
  ]) {
    const first = trace.last;
    run(line, 3);

    const ids = Array.from({ length: trace.last - first }, (_, at) => first + at).filter((id) => {
      const data = trace.event(id)?.data;
      return data?.type === 'net.message' && JSON.stringify(data).includes('hunter2');
    });
    expect(ids, line).not.toEqual([]);
    for (const id of ids)
      expect(JSON.stringify(look(`message:${id}`)), line).not.toContain('hunter2');
  }
});

it.each(['ha', 'external-etcd', 'eks'] as const)(
  'has a picture for each kind of thing in %s',
  (preset) => {
    bench = new Workbench(newRun(preset));

    const { scene, nowMs } = bench.live;
    const now = scene.snapshot(nowMs);
    const oneOfEach = <T>(items: T[], keyOf: (item: T) => string) =>
      new Map(items.map((item) => [keyOf(item), item])).values();
    const records = [
      ...now.records('machine').filter(({ role }) => role !== 'traffic'),
      ...now.records('process'),
      ...oneOfEach(now.records('pod'), ({ containers }) => containers[0]?.name ?? ''),
      ...oneOfEach(now.records('object'), ({ kind }) => kind),
      ...oneOfEach(now.records('wire'), ({ from, to }) => from.process + to.process),
    ];
    const undrawn = () =>
      records
        .filter((record) => {
          const subject = subjectOf(record);
          const closeUp =
            subject && subject.name !== 'request' && scene.closeUp(subject, bench.live.nowMs);

          return !look(record.id).diagram && !closeUp;
        })
        .map(({ id }) => id);
    expect(undrawn()).toEqual([]);

    for (const { name } of now.records('machine'))
      bench.live.perform({ do: 'power', machine: name, on: false });
    bench.wait(1);
    expect(undrawn(), 'without power').toEqual([]);
  },
);

it('the kubelet of an etcd machine has the static pod that crictl lists', () => {
  bench = new Workbench(newRun('external-etcd'));

  const fans = fansOf('process:e1-k8s/kubelet');
  expect(fans.map(({ from, to }) => [say(from.label), say(to[0]?.label)])).toEqual([
    [/etcd-\S+/.exec(print('ssh e1-k8s crictl pods'))?.[0], 'running'],
  ]);
});

it('an API server shows that etcd has lost its quorum', () => {
  bench = new Workbench(newRun('external-etcd'));

  const store = () => blocks(look('process:m1-k8s/kube-apiserver'), 'hub')[0]?.behind;
  expect(store()).toEqual({ label: 'etcd', id: expect.stringMatching(/^process:e\d-k8s/) });

  for (const machine of ['e1-k8s', 'e2-k8s'])
    bench.live.perform({ do: 'power', machine, on: false });
  bench.wait(10);
  expect(store()?.look).toBe('bad');
});

it('a message to a machine without power says so, and an earlier one doesn’t', () => {
  bench = new Workbench(newRun('ha'));
  bench.wait(5);

  const latest = () =>
    blocks(look('wire:m1-k8s/etcd>m3-k8s/etcd'), 'exchange')[0]?.arrows[0]?.id ?? '';
  const earlier = latest();
  bench.live.perform({ do: 'power', machine: 'm3-k8s', on: false });
  bench.wait(3);
  expect([earlier, latest()].map((id) => fact(look(id), 'Status'))).toEqual([
    '',
    'm3 is powered off',
  ]);
});

it('a container that has stopped has no tick, even if its kubelet can’t report that', () => {
  bench = new Workbench();
  bench.run('kubectl cordon w2-k8s w3-k8s; kubectl create deployment web --image=nginx');
  bench.wait(15);

  const pods = bench.live.scene.snapshot(bench.live.nowMs).records('pod');
  const id = pods.find(({ name }) => name.startsWith('web-'))?.id ?? '';
  const mark = () => blocks(look(id), 'pod')[0]?.containers[0]?.mark;
  expect(mark()).toBe('passed');

  print(`ssh w1-k8s 'systemctl stop kubelet; crictl stop $(crictl ps -q --name nginx)'`);
  bench.wait(5);
  expect(fact(look(id), 'Status')).toBe('Running, 1/1');
  expect(mark()).toBe('refused');
});
