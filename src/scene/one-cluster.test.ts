// Tests what the page shows for one running cluster: a pod's details, an unapplied edit, and the
// reason for an object's state.
import { describe, expect, it } from 'vitest';
import type { ApiObject } from '#api/meta/object.ts';
import { Workbench } from './draw/apps/testing/workbench.ts';
import { reasonFor } from './reason.ts';
import { say } from './tell/story/testing/words.ts';
import { shortMachine } from './record/names.ts';

const object = (kind: string, name: string, rest: object, apiVersion = 'v1') => ({
  apiVersion,
  kind,
  metadata: { name },
  ...rest,
});
const pod = (name: string, container: object, spec: object = {}) =>
  object('Pod', name, {
    spec: { containers: [{ name: 'main', image: 'busybox', ...container }], ...spec },
  });

function web({ name = 'web', replicas = 2, ...changes }: Record<string, unknown> = {}) {
  const labels = { app: name };
  const containers = [
    { name: 'web', image: 'nginx:1.27', resources: { requests: { cpu: '0.1' } }, ...changes },
  ];
  const spec = {
    replicas,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers } },
  };

  return object('Deployment', String(name), { spec }, 'apps/v1');
}

const settings = object('ConfigMap', 'settings', { data: { mode: 'fast' } });
const secret = (word: string) => object('Secret', 'login', { stringData: { word } });
const shop = pod(
  'shop',
  {
    image: 'nginx',
    resources: { requests: { cpu: '0.1' }, limits: { memory: '64Mi' } },
    readinessProbe: { httpGet: { port: 80 }, periodSeconds: 2 },
    livenessProbe: { tcpSocket: { port: 80 } },
    env: [{ name: 'WORD', valueFrom: { secretKeyRef: { name: 'login', key: 'word' } } }],
    volumeMounts: [
      { name: 'scratch', mountPath: '/scratch' },
      { name: 'files', mountPath: '/etc/shop', readOnly: true },
    ],
  },
  {
    initContainers: [
      {
        name: 'prepare',
        image: 'busybox',
        command: ['sleep', '3'],
        envFrom: [{ configMapRef: { name: 'settings' } }],
      },
      { name: 'helper', image: 'busybox', command: ['sleep', '3600'], restartPolicy: 'Always' },
    ],
    tolerations: [{ key: 'spot', operator: 'Exists' }],
    volumes: [
      { name: 'files', configMap: { name: 'settings' } },
      { name: 'scratch', emptyDir: {} },
    ],
  },
);
const troubled = [
  pod('typo', { image: 'ngnix:1.27' }),
  pod('huge', { resources: { requests: { cpu: '500' } } }),
  pod('broken', { command: ['sh', '-c', 'exit 3'] }, { restartPolicy: 'Never' }),
  pod('unready', { image: 'nginx', readinessProbe: { tcpSocket: { port: 81 } } }),
];

const bench = new Workbench();
bench.apply(
  [settings, secret('old'), web(), shop, ...troubled]
    .map((each) => JSON.stringify(each))
    .join('\n---\n'),
);
bench.wait(45);

describe('a pod from inside', () => {
  const inside = (name: string) => {
    const { scene, nowMs } = bench.live;
    const life = scene.closeUp({ name: 'life', pod: `default/${name}` }, nowMs);
    return life?.name === 'life' ? life.containers : [];
  };

  it('lists the containers in the order in which they start', () => {
    expect(inside('shop')).toMatchObject([
      { name: 'prepare', role: 'init', state: 'done', spans: [{ exit: { exitCode: 0 } }] },
      { name: 'helper', role: 'sidecar', state: 'ready', spans: [{ exit: undefined }] },
      {
        name: 'main',
        role: 'main',
        state: 'ready',
        limits: { cpuMilli: 0, memoryBytes: 64 * 2 ** 20 },
      },
    ]);
  });

  it('shows the probes, with the defaults of Kubernetes', () => {
    expect(inside('shop')[2]?.checks).toEqual([
      { kind: 'readiness', what: 'GET / :80' },
      { kind: 'liveness', what: 'TCP :80' },
    ]);
  });

  it('gives each container its own mounts and variables, without the token that every pod has', () => {
    expect(inside('shop').map(({ mounts }) => mounts)).toMatchObject([
      [{ ref: 'ConfigMap/default/settings', how: 'envFrom' }],
      [],
      [
        { kind: 'emptyDir', how: '/scratch' },
        { ref: 'ConfigMap/default/settings', how: '/etc/shop' },
        { ref: 'Secret/default/login', how: 'WORD' },
      ],
    ]);
  });

  it.each([
    ['typo', 'failed'],
    ['broken', 'failed'],
    ['huge', 'waiting'],
    ['unready', 'running'],
  ])('shows the container of %s as %s', (name, state) => {
    expect(inside(name)).toMatchObject([{ state }]);
  });
});

describe('an edit that is not applied yet', () => {
  const planned = (...plan: object[]) =>
    bench
      .apps({ plan: plan as ApiObject[] })
      .spaces.flatMap(({ nodes, unused }) => [
        ...unused,
        ...nodes,
        ...nodes.flatMap((node) => (node.shape === 'card' ? node.chips : [])),
      ])
      .filter((each) => each.planned !== undefined);
  const twoPods = [{ mark: 'ready' }, { mark: 'ready' }];

  it('marks nothing in the applied file, though the server has added defaults and rewritten quantities', () => {
    expect(planned(settings, secret('old'), web(), shop)).toEqual([]);
  });

  it('marks nothing if a quantity is only spelt differently', () => {
    for (const cpu of ['100m', 0.1, '0.10'])
      expect(planned(web({ resources: { requests: { cpu } } })), String(cpu)).toEqual([]);
  });

  it('draws a new Deployment with the pods that it would get', () => {
    expect(planned(web({ name: 'api' }))).toMatchObject([
      { name: 'api', planned: 'new', sets: [{ pods: [], planned: 2 }] },
    ]);
  });

  it('adds replicas to the ReplicaSet that is there', () => {
    expect(planned(web({ replicas: 5 }))).toMatchObject([
      { planned: 'changed', sets: [{ pods: twoPods, planned: 3 }] },
    ]);
  });

  it('draws a second ReplicaSet for another image, or for a field that is taken out of the template', () => {
    const sets = [
      { age: 'old', image: 'nginx:1.27', pods: twoPods },
      { age: 'new', image: 'nginx:1.28', planned: 2 },
    ];
    expect(planned(web({ image: 'nginx:1.28' }))).toMatchObject([{ places: 4, sets }]);
    expect(planned(web({ resources: undefined }))).toMatchObject([
      { sets: [{ age: 'old' }, { age: 'new' }] },
    ]);
  });

  it('marks a Secret with another text, and a ConfigMap that loses all its data', () => {
    expect(planned(secret('new'))).toMatchObject([{ name: 'login', planned: 'changed' }]);
    expect(planned(object('ConfigMap', 'settings', {}))).toMatchObject([
      { name: 'settings', planned: 'changed' },
    ]);
  });
});

describe('why a thing is as it is', () => {
  const records = () => [...bench.live.scene.store.records()];
  const pods = () => records().filter((each) => each.table === 'pod');
  const podNamed = (start: string) => pods().find(({ name }) => name.startsWith(start))!;

  function why(id: string): string {
    const tables = {
      machines: new Map(
        records()
          .filter((each) => each.table === 'machine')
          .map((each) => [each.name, each]),
      ),
      nodes: new Map(
        records()
          .filter((each) => each.table === 'node')
          .map((each) => [each.name, each]),
      ),
      processes: new Map(
        records()
          .filter((each) => each.table === 'process')
          .map((each) => [each.id, each]),
      ),
      pods: new Map(pods().map((each) => [each.id, each])),
    };

    return say('en', reasonFor(tables, id));
  }

  it.each([
    ['web-', 'ReplicaSet web-'],
    ['shop', 'no controller would replace it'],
    ['etcd-', 'runs this static pod from a file'],
    ['typo', 'reports ImagePullBackOff'],
    ['huge', "isn't assigned to a node yet"],
    ['broken', 'reports Error'],
    ['unready', "has started, but it isn't Ready"],
  ])('says of the pod %s: %s', (name, words) => {
    expect(why(podNamed(name).id)).toContain(words);
  });

  it.each([
    ['machine:w1-k8s', 'is Ready, according to'],
    ['machine:laptop', "isn't a node"],
    ['process:w1-k8s/kubelet', 'outside any pod'],
    ['process:m-k8s/kube-scheduler', 'Only one is active'],
    // A single member's election isn't worth explaining.
    ['process:m-k8s/etcd', "in one of a pod's containers"],
  ])('says of %s: %s', (id, words) => {
    expect(why(id)).toContain(words);
  });

  // Runs last, because it breaks the cluster.
  it('blames a node without power for its processes, its pods and a deletion that hangs', () => {
    const { id, node } = podNamed('shop');
    bench.live.perform({ do: 'power', machine: node, on: false });
    bench.wait(60);
    expect(why(`process:${node}/kubelet`)).toContain(`${shortMachine(node)} is powered off`);
    expect(why(id)).toContain(`${shortMachine(node)} has stopped reporting`);
    bench.run('kubectl delete pod shop --wait=false');
    expect(why(id)).toContain(`${shortMachine(node)} hasn't confirmed`);
  });
});
