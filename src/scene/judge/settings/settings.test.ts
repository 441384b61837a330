// Tests each field in the README: a story or a problem quotes its value, and its place is in the
// manifest. The apps of one group share a cluster, because booting takes most of the time.
import { beforeAll, describe, expect, it } from 'vitest';
import type { ApiObject } from '#api/meta/object.ts';
import { Workbench } from '../../draw/apps/testing/workbench.ts';
import { parseAction } from '../../tell/story/testing/play.ts';
import { say } from '../../tell/story/testing/words.ts';
import { parseRef } from '../../model/catalog.ts';
import type { Setting } from './setting.ts';
import { valueAt } from '#lib/value-at.ts';

type Fields = Readonly<Record<string, unknown>>;

interface Case {
  readonly kind?: string;
  /** Added to the workload's spec, its pods' spec, their container, and the Service's spec. */
  readonly spec?: Fields;
  readonly pod?: Fields;
  readonly container?: Fields;
  readonly service?: Fields;
  readonly standIn?: Readonly<Record<string, string>>;
  readonly others?: readonly Fields[];
  /** Requests per second. */
  readonly visitors?: number;
  /** `NAME` stands for the app. Without a line, the story is that of the group's fault, or of the apply. */
  readonly line?: string;
  /** The settings as they're quoted. `problems` are collected while the story runs. */
  readonly story?: readonly string[];
  readonly problems?: readonly string[];
}

function objectsOf(name: string, each: Case): readonly ApiObject[] {
  const { kind = 'Deployment', standIn = {}, others = [] } = each;
  const labels = { app: name, version: 'a' };
  const annotations = Object.fromEntries(
    Object.entries(standIn).map(([key, value]) => [`stand-in.terrarium/${key}`, value]),
  );
  const ports = [{ containerPort: 80 }];
  const containers = [{ name: 'app', image: 'example.com/app:1', ports, ...each.container }];
  const template = { metadata: { labels, annotations }, spec: { containers, ...each.pod } };
  const spec = { selector: { matchLabels: { app: name } }, template, ...each.spec };
  const service = { selector: { app: name }, ports: [{ port: 80 }], ...each.service };

  const objects = [
    ...others,
    { apiVersion: 'apps/v1', kind, spec },
    { apiVersion: 'v1', kind: 'Service', spec: service },
  ].map((object) => ({ metadata: { name }, ...object }));

  return JSON.parse(JSON.stringify(objects).replaceAll('NAME', name)) as ApiObject[];
}

interface Group {
  readonly name: string;
  readonly prepare?: (bench: Workbench) => void;
  readonly faults?: readonly string[];
  readonly seconds: number;
  readonly cases: Readonly<Record<string, Case>>;
}

function play({ prepare, faults = [], seconds, cases }: Group) {
  const bench = new Workbench();
  const roots = new Map<string, number>();
  const entries = Object.entries(cases);
  prepare?.(bench);
  for (const [name, each] of entries) {
    const list = { apiVersion: 'v1', kind: 'List', items: objectsOf(name, each) };
    roots.set(name, bench.apply(JSON.stringify(list)));
  }

  bench.wait(35);
  for (const [name, { visitors: ratePerSecond }] of entries) {
    if (ratePerSecond === undefined) continue;
    bench.live.perform({ do: 'traffic', name, target: `${name}.default`, ratePerSecond });
  }

  for (const [name, { line }] of entries)
    if (line !== undefined) roots.set(name, bench.attempt(line.replaceAll('NAME', name)).root);
  for (const fault of faults) {
    const { event } = bench.live.perform(parseAction(fault));
    for (const [name] of entries) roots.set(name, event);
    bench.wait(3);
  }

  const problems = Array.from({ length: seconds / 5 }, () => {
    bench.wait(5);
    return bench.apps().problems;
  }).flat();

  return { problems, stepsOf: (name: string) => bench.story(roots.get(name) ?? 0)?.steps ?? [] };
}

const slow = { 'listens-after': '20s' };
const busy = { 'cpu-per-request': '30ms' };
const probe = { httpGet: { path: '/healthz', port: 80 }, periodSeconds: 2 };
const probed = { readinessProbe: probe };
const limited = { resources: { limits: { cpu: '100m' } } };
const update = 'kubectl set image deployment/NAME app=example.com/app:2';
const rolling = (rollingUpdate: Fields) => ({ strategy: { rollingUpdate } });
const on = (node: string) => ({ nodeSelector: { 'kubernetes.io/hostname': `${node}-k8s` } });
const patch = (kind: string, spec: Fields) =>
  `kubectl patch ${kind} NAME -p '${JSON.stringify({ spec })}'`;
const shell = (script: string) => ({ image: 'busybox:1.36', command: ['sh', '-c', script] });
const both = (...settings: readonly string[]) => ({ story: settings, problems: settings });

const required = 'requiredDuringSchedulingIgnoredDuringExecution';
const hostname = 'kubernetes.io/hostname';
const podTerm = (kind: string, app: string) => ({
  affinity: {
    [kind]: { [required]: [{ topologyKey: hostname, labelSelector: { matchLabels: { app } } }] },
  },
});
const spread = (topologyKey: string) => ({
  topologySpreadConstraints: [
    {
      maxSkew: 1,
      topologyKey,
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: { app: 'NAME' } },
    },
  ],
});
const budget = (spec: Fields) => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  spec: { selector: { matchLabels: { app: 'NAME' } }, ...spec },
});
const drain = 'kubectl drain w1-k8s --pod-selector app=NAME --timeout=2s';
const toleration = (more: Fields) => ({
  ...on('w1'),
  tolerations: [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists', ...more }],
});
const autoscaled = (cpu: string, replicas: number, spec: Fields): Case => ({
  spec: { replicas },
  standIn: { cpu },
  container: { resources: { requests: { cpu: '50m' } } },
  others: [
    {
      apiVersion: 'autoscaling/v2',
      kind: 'HorizontalPodAutoscaler',
      spec: {
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'NAME' },
        ...spec,
      },
    },
  ],
});
const metrics = (target: Fields) => [{ type: 'Resource', resource: { name: 'cpu', target } }];
const half = metrics({ type: 'Utilization', averageUtilization: 50 });

const rollouts: Group = {
  name: 'rollouts',
  seconds: 25,
  cases: {
    healthy: { spec: { replicas: 4 }, container: probed, line: update, story: [], problems: [] },
    recreate: {
      spec: { strategy: { type: 'Recreate' } },
      line: update,
      story: ['strategy.type: Recreate'],
    },
    unavailable: {
      spec: rolling({ maxSurge: 2, maxUnavailable: 1 }),
      standIn: slow,
      container: probed,
      visitors: 2,
      line: update,
      story: ['maxSurge: 2', 'maxUnavailable: 1'],
      problems: ['maxUnavailable: 1'],
    },
    patient: {
      spec: { minReadySeconds: 5, revisionHistoryLimit: 0 },
      line: update,
      story: ['minReadySeconds: 5', 'revisionHistoryLimit: 0'],
    },
    stuck: {
      spec: { ...rolling({ maxUnavailable: 0 }), progressDeadlineSeconds: 15 },
      pod: on('w3'),
      container: { resources: { requests: { cpu: '2500m' } } },
      line: update,
      story: ['requests.cpu: 2500m'],
      problems: ['maxUnavailable: 0', 'progressDeadlineSeconds: 15'],
    },
    paused: { line: `kubectl rollout pause deploy/NAME; ${update}`, problems: ['paused: true'] },
    unprobed: {
      container: { image: 'nginx:1.27' },
      visitors: 2,
      line: 'kubectl set image deployment/NAME app=redis:7',
      ...both('readinessProbe'),
    },
    ordered: {
      kind: 'StatefulSet',
      spec: { replicas: 2 },
      pod: { initContainers: [{ name: 'first', ...shell('exit 1') }] },
      problems: ['podManagementPolicy: OrderedReady'],
    },
    partition: {
      kind: 'StatefulSet',
      spec: { updateStrategy: { rollingUpdate: { partition: 1 } } },
      line: update.replace('deployment', 'statefulset'),
      story: ['partition: 1'],
    },
    daemon: {
      kind: 'DaemonSet',
      spec: { updateStrategy: { rollingUpdate: { maxUnavailable: '100%' } } },
      line: update.replace('deployment', 'daemonset'),
      story: ['maxUnavailable: 100%'],
    },
  },
};

const services: Group = {
  name: 'Services',
  seconds: 25,
  cases: {
    versioned: {
      spec: { replicas: 3 },
      standIn: slow,
      container: probed,
      service: { selector: { app: 'NAME', version: 'a' } },
      visitors: 2,
      line: `${patch('service', { selector: { version: 'b' } })}; ${patch('deployment', { template: { metadata: { labels: { version: 'b' } } } })}`,
      ...both('selector: {app: versioned, version: b}'),
    },
    port: {
      container: { image: 'nginx:1.27' },
      service: { ports: [{ port: 80, targetPort: 80 }] },
      visitors: 2,
      line: patch('service', { ports: [{ port: 80, targetPort: 81 }] }),
      story: ['targetPort: 81'],
      problems: [],
    },
    local: {
      service: { internalTrafficPolicy: 'Cluster' },
      visitors: 4,
      line: patch('service', { internalTrafficPolicy: 'Local' }),
      ...both('internalTrafficPolicy: Local'),
    },
    unready: {
      standIn: { 'listens-after': '25s' },
      container: probed,
      service: { publishNotReadyAddresses: true },
      visitors: 4,
      line: update,
      ...both('publishNotReadyAddresses: true'),
    },
    sticky: {
      spec: { replicas: 6 },
      standIn: busy,
      container: { resources: { limits: { cpu: '50m' } } },
      service: { sessionAffinity: 'ClientIP' },
      visitors: 8,
      problems: ['sessionAffinity: ClientIP', 'limits.cpu: 50m'],
    },
    shared: {
      spec: { replicas: 2 },
      visitors: 4,
      line: `kubectl run stray --image=example.com/app:1 --port=80 -l app=NAME --annotations=stand-in.terrarium/fails=100%`,
      problems: ['selector: {app: shared}'],
    },
    probed: {
      standIn: busy,
      container: { ...limited, livenessProbe: probe },
      service: { sessionAffinity: 'ClientIP' },
      visitors: 8,
      problems: ['livenessProbe.timeoutSeconds: 1'],
    },
  },
};

const scheduling: Group = {
  name: 'scheduling',
  seconds: 5,
  cases: {
    selector: { pod: { nodeSelector: { disk: 'ssd' } }, story: ['nodeSelector: {disk: ssd}'] },
    affinity: {
      pod: {
        affinity: {
          nodeAffinity: {
            [required]: {
              nodeSelectorTerms: [{ matchExpressions: [{ key: 'gpu', operator: 'Exists' }] }],
            },
          },
        },
      },
      story: ['matchExpressions: [{key: gpu, operator: Exists}]'],
    },
    together: { pod: podTerm('podAffinity', 'none'), story: [`topologyKey: ${hostname}`] },
    apart: {
      spec: { replicas: 4 },
      pod: podTerm('podAntiAffinity', 'NAME'),
      story: [`topologyKey: ${hostname}`],
    },
    racks: { pod: spread('rack'), story: ['topologyKey: rack'] },
    skewed: { spec: { replicas: 4 }, pod: spread(hostname), story: ['maxSkew: 1'] },
    port: {
      spec: { replicas: 2 },
      pod: on('w2'),
      container: { ports: [{ containerPort: 80, hostPort: 8080 }] },
      story: ['hostPort: 8080', `nodeSelector: {${hostname}: w2-k8s}`],
      problems: [`nodeSelector: {${hostname}: w2-k8s}`],
    },
  },
};

const stopping: Group = {
  name: 'probes, termination and evictions',
  seconds: 25,
  cases: {
    hasty: {
      standIn: slow,
      container: { livenessProbe: { ...probe, failureThreshold: 2 } },
      ...both('livenessProbe.failureThreshold: 2'),
    },
    late: {
      container: {
        ...shell('sleep 9999'),
        readinessProbe: { exec: { command: ['sleep', '3'] }, periodSeconds: 2, timeoutSeconds: 2 },
      },
      ...both('readinessProbe.timeoutSeconds: 2'),
    },
    hungry: {
      standIn: { memory: '100Mi' },
      container: { resources: { limits: { memory: '64Mi' } } },
      story: ['limits.memory: 64Mi'],
    },
    hooked: {
      pod: { terminationGracePeriodSeconds: 5 },
      container: { lifecycle: { preStop: { exec: { command: ['sleep', '20'] } } } },
      line: 'kubectl delete pods -l app=NAME --wait=false',
      story: ['preStop: {exec: {command: [sleep, 20]}}', 'terminationGracePeriodSeconds: 5'],
    },
    scratch: {
      pod: { volumes: [{ name: 'tmp', emptyDir: { sizeLimit: '1Mi' } }] },
      container: {
        ...shell('dd if=/dev/zero of=/tmp/a bs=1M count=2; sleep 9999'),
        volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }],
      },
      problems: ['emptyDir.sizeLimit: 1Mi'],
    },
    writer: {
      container: {
        ...shell('dd if=/dev/zero of=/tmp/a bs=1M count=2; sleep 9999'),
        resources: { limits: { 'ephemeral-storage': '1Mi' } },
      },
      problems: ['limits.ephemeral-storage: 1Mi'],
    },
    filler: { pod: on('w3'), container: { resources: { requests: { cpu: '2' } } } },
    urgent: {
      spec: { replicas: 0 },
      pod: { ...on('w3'), priorityClassName: 'NAME' },
      container: { resources: { requests: { cpu: '2500m' } } },
      others: [{ apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', value: 1000 }],
      line: 'kubectl scale deployment NAME --replicas=1',
      story: [
        'requests.cpu: 2500m',
        `nodeSelector: {${hostname}: w3-k8s}`,
        'priorityClassName: urgent',
      ],
    },
    guarded: {
      pod: on('w1'),
      others: [budget({ minAvailable: 1 })],
      line: drain,
      ...both('minAvailable: 1'),
    },
    exposed: {
      pod: on('w1'),
      others: [budget({ minAvailable: 1, selector: { matchLabels: { run: 'NAME' } } })],
      line: drain,
      story: ['replicas: 1', 'selector: {matchLabels: {run: exposed}}'],
    },
    sick: {
      pod: on('w1'),
      container: { readinessProbe: { exec: { command: ['false'] } }, ...shell('sleep 9999') },
      others: [budget({ maxUnavailable: 0 })],
      line: drain,
      story: ['maxUnavailable: 0', 'unhealthyPodEvictionPolicy'],
    },
  },
};

const lostNode: Group = {
  name: 'a node without power',
  faults: ['off w1-k8s'],
  seconds: 70,
  cases: {
    brief: {
      pod: toleration({ tolerationSeconds: 10, effect: 'NoExecute' }),
      ...both('tolerationSeconds: 10'),
    },
    forever: { pod: toleration({}), problems: ['tolerationSeconds'] },
    alone: {
      pod: {
        affinity: {
          nodeAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [
              {
                weight: 100,
                preference: {
                  matchFields: [{ key: 'metadata.name', operator: 'In', values: ['w1-k8s'] }],
                },
              },
            ],
          },
        },
      },
      ...both('tolerationSeconds: 300'),
    },
    // A shorter wait doesn't help a pod that can't move.
    pinned: { pod: on('w1'), problems: [] },
    spread: {
      spec: { replicas: 3 },
      story: [],
      problems: [],
    },
  },
};

const lostRegistry: Group = {
  name: 'a reboot without the registry',
  faults: ['off docker.io', '{do: reboot, machine: w1-k8s}'],
  seconds: 80,
  cases: {
    always: {
      pod: on('w1'),
      container: { image: 'nginx', imagePullPolicy: 'Always' },
      ...both('imagePullPolicy: Always'),
    },
    cached: { pod: on('w1'), container: { image: 'nginx:1.27' }, story: [], problems: [] },
  },
};

const autoscaling: Group = {
  name: 'autoscaling',
  prepare: (bench) => bench.install('metrics'),
  seconds: 40,
  cases: {
    floor: {
      ...autoscaled('1m', 1, { minReplicas: 2, maxReplicas: 3 }),
      story: ['minReplicas: 2'],
    },
    ceiling: {
      ...autoscaled('100m', 1, { maxReplicas: 1, metrics: half }),
      line: patch('hpa', { maxReplicas: 2 }),
      story: ['averageUtilization: 50', 'maxReplicas: 2'],
    },
    paced: {
      ...autoscaled('100m', 1, {
        maxReplicas: 1,
        metrics: metrics({ type: 'AverageValue', averageValue: '20m' }),
        behavior: { scaleUp: { policies: [{ type: 'Pods', value: 1, periodSeconds: 300 }] } },
      }),
      line: patch('hpa', { maxReplicas: 9 }),
      story: [
        'averageValue: 20m',
        'scaleUp.policies: [{type: Pods, value: 1, periodSeconds: 300}]',
      ],
    },
    waiting: {
      ...autoscaled('1m', 1, {
        maxReplicas: 9,
        metrics: half,
        behavior: { scaleUp: { stabilizationWindowSeconds: 600 } },
      }),
      standIn: busy,
      container: limited,
      visitors: 5,
      problems: ['scaleUp.stabilizationWindowSeconds: 600'],
    },
  },
};

/** These are missing, defaults, or set by a command. */
const unwritten = [
  'readinessProbe',
  'tolerationSeconds',
  'unhealthyPodEvictionPolicy',
  'podManagementPolicy: OrderedReady',
  'replicas: 1',
  'tolerationSeconds: 300',
  'livenessProbe.timeoutSeconds: 1',
  'livenessProbe.failureThreshold: 3',
  'paused: true',
];

const textOf = ({ sentence }: Setting): string =>
  String(sentence.params['setting'] ?? /`(\w+)`/.exec(say('en', sentence))?.[1]);

describe.each([rollouts, services, scheduling, stopping, lostNode, lostRegistry, autoscaling])(
  '$name',
  (group) => {
    let played: ReturnType<typeof play>;
    beforeAll(() => void (played = play(group)), 600_000);

    it.each(Object.entries(group.cases))('%s', (name, each) => {
      const ownOf = (all: readonly { readonly settings?: readonly Setting[] | undefined }[]) =>
        all
          .flatMap(({ settings = [] }) => settings)
          .filter(({ object }) => parseRef(object).name === name);
      const found = { story: ownOf(played.stepsOf(name)), problems: ownOf(played.problems) };

      for (const where of ['story', 'problems'] as const) {
        const [texts, expected] = [[...new Set(found[where].map(textOf))], each[where]];
        if (expected?.length === 0) expect.soft(texts, where).toEqual([]);
        else expect.soft(texts, where).toEqual(expect.arrayContaining([...(expected ?? [])]));
      }

      // A link leads to the field itself, unless the manifest leaves it out.
      for (const setting of [...found.story, ...found.problems]) {
        const { kind } = parseRef(setting.object);
        const written = objectsOf(name, each).find((object) => object.kind === kind);
        const isWritten = valueAt(written, setting.field) !== undefined;
        expect.soft(isWritten || unwritten.includes(textOf(setting)), textOf(setting)).toBe(true);
      }

      const advice = played.problems
        .filter(({ object }) => parseRef(object).name === name)
        .map(({ sentence }) => say('en', sentence));
      expect(advice.join()).not.toContain('Add replicas');
    });
  },
);
