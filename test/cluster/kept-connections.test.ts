// Clients that keep their connections: where their requests go, and what Problems says about it.
import { describe, expect, it } from 'vitest';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { say } from '#scene/tell/story/testing/words.ts';
import { parseAddress } from '#wire/address.ts';

/** A Deployment and its Service. A pod prefers `node`, and leaves a lost one after ten seconds. */
function workload(name: string, node: string, container: object, more: object = {}): string {
  const { annotations = {}, ...spec } = more as { annotations?: object };
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: [node] }];
  const preferredDuringSchedulingIgnoredDuringExecution = [
    { weight: 100, preference: { matchFields } },
  ];
  const template = {
    metadata: { labels: { app: name }, annotations },
    spec: {
      containers: [{ name: 'app', ...container }],
      affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution } },
      tolerations: [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 }],
      terminationGracePeriodSeconds: 5,
      ...spec,
    },
  };
  const port = name === 'store' ? 6379 : 80;
  const metadata = { name };
  const selector = { app: name };
  const items = [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { selector: { matchLabels: selector }, template },
    },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector, ports: [{ port }] } },
  ];

  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
}

function visit(bench: Workbench, name: string, more: { keepAlive?: true } = {}): void {
  const target = `${name}.default:80`;
  bench.live.perform({ do: 'traffic', name: 'client', target, ratePerSecond: 5, ...more });
}

function configure(bench: Workbench, limit: string): void {
  const site = `upstream u { server api; keepalive 4; ${limit} }
    server { location / { proxy_pass http://u; proxy_http_version 1.1; proxy_set_header Connection ""; } }`;
  const data = { 'default.conf': site };
  bench.apply(
    JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'c' }, data }),
  );
}

function applyStandIn(bench: Workbench, keepAlive: string): void {
  const annotations = {
    'stand-in.terrarium/calls': 'api',
    'stand-in.terrarium/keep-alive': keepAlive,
  };
  bench.apply(workload('front', 'w2-k8s', { image: 'example.com/front:1' }, { annotations }));
}

/** `follow` does what the advice says, with the values that it quotes. */
const clients = [
  {
    name: 'visitors',
    timeoutSeconds: 1,
    start: (bench: Workbench) => visit(bench, 'api', { keepAlive: true }),
    advice: /Turn off “Keep connections open”/,
    follow: (bench: Workbench) => visit(bench, 'api'),
  },
  {
    name: 'a stand-in',
    timeoutSeconds: 3,
    start(bench: Workbench) {
      applyStandIn(bench, 'forever');
      bench.wait(10);
      visit(bench, 'front');
    },
    advice: /set `stand-in.terrarium\/keep-alive: (\w+)`/,
    follow: applyStandIn,
  },
  {
    name: 'nginx',
    timeoutSeconds: 60,
    start(bench: Workbench) {
      configure(bench, '');

      const container = {
        image: 'nginx:1.27',
        volumeMounts: [{ name: 'c', mountPath: '/etc/nginx/conf.d' }],
      };
      const volumes = [{ name: 'c', configMap: { name: 'c' } }];
      bench.apply(workload('front', 'w2-k8s', container, { volumes }));
      bench.wait(10);
      visit(bench, 'front');
    },
    advice: /Set `(.+?)` in the `upstream` block, and restart `front`/,
    follow(bench: Workbench, directive: string) {
      configure(bench, directive);
      bench.run('kubectl rollout restart deployment front');
    },
  },
];

const appOf = ({ live }: Workbench) => live.scene.applicationAt(live.nowMs);
const podsOf = (bench: Workbench, name: string) =>
  appOf(bench).workloads.find((each) => each.name === name)?.pods ?? [];
const problemOf = (bench: Workbench, name: string) =>
  bench.apps().problems.find(({ rule }) => rule === name);

/** The requests that each api pod gets in the next seconds, oldest pod first. */
function measureLoad(bench: Workbench, seconds: number): readonly number[] {
  bench.wait(seconds);

  const calls = appOf(bench).observed.countRequests(seconds * 1000);
  return podsOf(bench, 'api').map(({ object }) =>
    calls
      .filter(({ target }) => parseAddress(target).host === object.status?.podIP)
      .reduce((sum, { count }) => sum + count, 0),
  );
}

/** The kept connections that were dialed to a Service. */
function connectionsTo(bench: Workbench, name: string) {
  const app = appOf(bench);
  return app.infrastructure.connections.filter(
    ({ remote }) => app.serviceAt(remote)?.name === name,
  );
}

describe.each(clients)('a connection that $name keeps', (client) => {
  function open(): Workbench {
    const bench = new Workbench();
    const lifecycle = { preStop: { sleep: { seconds: 3 } } };
    bench.apply(workload('api', 'w1-k8s', { image: 'nginx:1.27', lifecycle }));
    bench.wait(15);
    client.start(bench);
    bench.wait(25);
    return bench;
  }

  it('leaves new pods idle, until the advice is followed', () => {
    const bench = open();
    expect(bench.apps().problems).toEqual([]);
    bench.run('kubectl scale deployment api --replicas=4');

    const [first, ...others] = measureLoad(bench, 40);
    expect(first).toBeGreaterThan(190);
    expect(others).toEqual([0, 0, 0]);

    const { title, sentence } = problemOf(bench, 'uneven-load') ?? expect.unreachable();
    expect(say('en', title)).toBe('3 pods of Service api get almost no requests');

    const [, value = ''] = client.advice.exec(say('en', sentence)) ?? expect.unreachable();
    client.follow(bench, value);
    // An even share is 150.
    expect(Math.min(...measureLoad(bench, 120))).toBeGreaterThan(90);
    expect(problemOf(bench, 'uneven-load')).toBeUndefined();
  });

  it('is closed by a rollout, and no request is lost', () => {
    const bench = open();
    const [before] = connectionsTo(bench, 'api');
    bench.run('kubectl rollout restart deployment api');
    bench.wait(30);

    const [pod] = podsOf(bench, 'api');
    const target = `${pod?.object.status?.podIP}:80`;
    expect(before?.target).not.toBe(target);
    expect(connectionsTo(bench, 'api')).toMatchObject([{ target }]);
    expect(appOf(bench).observed.lostRequests(30_000)).toEqual([]);
  });

  it.each([
    { do: 'power', machine: 'w1-k8s', on: false },
    { do: 'fault', name: 'cut', rule: { kind: 'cut', from: ['w1-k8s'], to: ['*'] } },
  ] as const)('outlasts a lost node until its timeout: $do', (fault) => {
    const bench = open();
    const { id } = connectionsTo(bench, 'api')[0] ?? expect.unreachable();
    const isOpen = () => connectionsTo(bench, 'api').some((each) => each.id === id);
    bench.live.perform(fault);
    bench.wait(client.timeoutSeconds - 0.1);
    expect(isOpen()).toBe(true);
    expect(problemOf(bench, 'connection-stuck') !== undefined).toBe(client.name === 'nginx');
    bench.wait(0.5);
    expect(isOpen()).toBe(false);

    bench.wait(90 - client.timeoutSeconds);
    expect(measureLoad(bench, 10).at(-1)).toBeGreaterThan(45);
    expect(problemOf(bench, 'connection-stuck')).toBeUndefined();
  });
});

describe('a client without a timeout', () => {
  function open(): Workbench {
    const bench = new Workbench();
    const command = ['sh', '-c', 'while true; do echo INCR n; sleep 2; done | nc store 6379'];
    bench.apply(workload('store', 'w1-k8s', { image: 'redis:7' }));
    bench.wait(15);
    bench.apply(workload('feeder', 'w2-k8s', { image: 'busybox:1.36', command }));
    bench.wait(20);
    return bench;
  }

  function loseNode(): Workbench {
    const bench = open();
    bench.live.perform({ do: 'power', machine: 'w1-k8s', on: false });
    bench.wait(20);
    return bench;
  }

  const getsAnswers = (bench: Workbench): boolean =>
    bench.attempt('kubectl logs deploy/feeder --since=5s | grep -q :').exitCode === 0;

  it('reconnects after a rollout', () => {
    const bench = open();
    bench.run('kubectl rollout restart deployment store');
    bench.wait(40);
    expect(getsAnswers(bench)).toBe(true);
  });

  it('waits on a lost node until it is restarted, which is advised once that helps', () => {
    const bench = loseNode();
    expect(problemOf(bench, 'connection-stuck')?.commands).toHaveLength(1);
    bench.wait(100);
    expect(getsAnswers(bench)).toBe(false);

    bench.run(problemOf(bench, 'connection-stuck')?.commands[1] ?? 'false');
    bench.wait(20);
    expect(getsAnswers(bench)).toBe(true);
    expect(problemOf(bench, 'connection-stuck')).toBeUndefined();
  });

  it('otherwise waits until TCP gives up', () => {
    const bench = loseNode();
    bench.wait(14 * 60);
    expect(getsAnswers(bench)).toBe(false);
    bench.wait(2 * 60);
    expect(getsAnswers(bench)).toBe(true);
    bench.run('kubectl logs deploy/feeder --previous | grep "Operation timed out"');
  });
});
