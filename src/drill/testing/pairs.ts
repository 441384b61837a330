// Twelve pairs of applications. In each pair, one has a mistake that the Kubernetes documentation
// warns about, and the other doesn't.
import type { PresetName } from '#actions/run.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { CauseName } from '../causes.ts';
import type { DrillName } from '../drill.ts';
import { definedFields } from '#api/meta/defined-fields.ts';

export interface Pair {
  readonly name: string;
  /** The page under kubernetes.io/docs/ that describes the failure. */
  readonly source: string;
  readonly drill: DrillName;
  readonly preset?: PresetName;
  readonly careless: readonly ApiObject[];
  readonly careful: readonly ApiObject[];
  readonly cause: CauseName;
  /** A repair that must be among those offered. If absent, none may be offered. */
  readonly repair?: string;
}

/** Each part replaces fields of a correct workload. */
interface Parts {
  readonly kind?: 'StatefulSet';
  readonly spec?: object;
  readonly pod?: object;
  readonly container?: object;
  readonly sidecar?: object;
  readonly told?: Readonly<Record<string, string>>;
}

const selector = (app: string) => ({ matchLabels: { app } });
const hostname = 'kubernetes.io/hostname';
const zone = 'topology.kubernetes.io/zone';

export function object(apiVersion: string, kind: string, name: string, spec: object): ApiObject {
  // JSON drops the fields that a part has set to undefined.
  return JSON.parse(
    JSON.stringify({ apiVersion, kind, metadata: { name, namespace: 'default' }, spec }),
  ) as ApiObject;
}

const spreadBy = (topologyKey: string, app: string) => [
  {
    maxSkew: 1,
    topologyKey,
    whenUnsatisfiable: 'DoNotSchedule',
    nodeTaintsPolicy: 'Honor',
    labelSelector: selector(app),
  },
];

/** A workload and its Service. */
export function server(
  app: string,
  { kind, spec, pod, container, sidecar, told = {} }: Parts = {},
): readonly ApiObject[] {
  const main = {
    name: app,
    image: `example.com/${app}:1`,
    ports: [{ containerPort: 8080 }],
    readinessProbe: { httpGet: { path: '/ready', port: 8080 }, periodSeconds: 2 },
    lifecycle: { preStop: { sleep: { seconds: 5 } } },
    ...container,
  };
  const annotations = Object.fromEntries(
    Object.entries(told).map(([key, value]) => [`stand-in.terrarium/${key}`, value]),
  );
  const template = {
    metadata: { labels: { app }, annotations },
    spec: {
      topologySpreadConstraints: spreadBy(hostname, app),
      containers: sidecar === undefined ? [main] : [main, sidecar],
      ...pod,
    },
  };

  return [
    object('apps/v1', kind ?? 'Deployment', app, {
      replicas: 2,
      selector: selector(app),
      template,
      ...spec,
    }),
    object('v1', 'Service', app, { selector: { app }, ports: [{ port: 80, targetPort: 8080 }] }),
  ];
}

const budget = (spec: object) =>
  object('policy/v1', 'PodDisruptionBudget', 'web', { selector: selector('web'), ...spec });
const careful = [...server('web'), budget({ maxUnavailable: 1 })];

function drawnTo(key: string, value: string, topologySpreadConstraints?: object): Parts {
  const preferred = [
    { weight: 100, preference: { matchExpressions: [{ key, operator: 'In', values: [value] }] } },
  ];

  return {
    pod: {
      topologySpreadConstraints,
      affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: preferred } },
    },
  };
}

export function database(replicas: number, storageClassName?: string): readonly ApiObject[] {
  const claim = {
    metadata: { name: 'data' },
    spec: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
      ...definedFields({ storageClassName }),
    },
  };
  const container = { volumeMounts: [{ name: 'data', mountPath: '/data' }] };
  return server('db', {
    kind: 'StatefulSet',
    spec: { replicas, serviceName: 'db', volumeClaimTemplates: [claim] },
    container,
  });
}

/** web can respond without its database, which takes 40 seconds to start. */
function probedAt(path: string): readonly ApiObject[] {
  const container = {
    env: [{ name: 'DB_HOST', value: 'db' }],
    livenessProbe: { httpGet: { path, port: 8080 }, periodSeconds: 5 },
  };
  const waitsForDatabase = [
    {
      name: 'wait',
      image: 'busybox:1.37',
      command: ['sh', '-c', 'until nc -z db 80; do sleep 2; done'],
    },
  ];

  return [
    ...server('db', { spec: { replicas: 1 }, told: { 'listens-after': '40s' } }),
    ...server('web', {
      container,
      pod: { initContainers: waitsForDatabase },
      told: { 'on-failed-call': 'ignore', 'deep-checks': '/health' },
    }),
  ];
}

function onePerNode(rollingUpdate: object): readonly ApiObject[] {
  const required = [{ topologyKey: hostname, labelSelector: selector('web') }];
  const pod = {
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } },
  };

  return server('web', { spec: { replicas: 3, strategy: { rollingUpdate } }, pod });
}

function autoscaled(sidecarResources?: object): readonly ApiObject[] {
  const metrics = [
    {
      type: 'Resource',
      resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 30 } },
    },
  ];
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  return [
    ...server('web', {
      container: { resources: { requests: { cpu: '200m' }, limits: { cpu: '400m' } } },
      sidecar: { name: 'logs', image: 'example.com/logs:1', resources: sidecarResources },
      told: { 'cpu-per-request': '25ms' },
    }),
    object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', {
      scaleTargetRef,
      minReplicas: 2,
      maxReplicas: 8,
      metrics,
    }),
  ];
}

export const pairs: readonly Pair[] = [
  {
    name: 'no readiness probe',
    source: 'concepts/configuration/liveness-readiness-startup-probes',
    drill: 'rollout',
    careless: server('web', { container: { readinessProbe: undefined, lifecycle: undefined } }),
    careful,
    cause: 'not-listening',
    repair: 'readiness',
  },
  {
    name: 'no pause before stopping',
    source: 'tutorials/services/pods-and-endpoint-termination-flow',
    drill: 'rollout',
    careless: server('web', { container: { lifecycle: undefined } }),
    careful,
    cause: 'stops-early',
    repair: 'pause',
  },
  {
    name: 'one replica',
    source: 'concepts/workloads/pods/disruptions',
    drill: 'drain',
    careless: server('web', { spec: { replicas: 1 } }),
    careful,
    cause: 'one-pod',
    repair: 'replicas',
  },
  {
    name: 'all on one node',
    source: 'concepts/scheduling-eviction/topology-spread-constraints',
    drill: 'power',
    careless: server('web', drawnTo(hostname, 'w2-k8s')),
    careful: server('web', drawnTo(hostname, 'w2-k8s', spreadBy(hostname, 'web'))),
    cause: 'one-place',
    repair: 'spread',
  },
  {
    name: 'all in one zone',
    source: 'setup/best-practices/multiple-zones',
    drill: 'zone',
    preset: 'stretched',
    careless: server('web', drawnTo(zone, 'zone-c')),
    careful: server('web', drawnTo(zone, 'zone-c', spreadBy(zone, 'web'))),
    cause: 'one-place',
    repair: 'spread',
  },
  {
    name: 'a budget of zero',
    source: 'tasks/run-application/configure-pdb',
    drill: 'drain',
    careless: [...server('web'), budget({ maxUnavailable: 0 })],
    careful,
    cause: 'budget-blocks',
    repair: 'looser-budget',
  },
  {
    name: 'a local disk',
    source: 'concepts/storage/volumes/#local',
    drill: 'power',
    careless: database(1, 'local-path'),
    careful: database(2, 'local-path'),
    cause: 'local-disk',
  },
  {
    name: 'a liveness probe that depends on the database',
    source: 'concepts/configuration/liveness-readiness-startup-probes',
    drill: 'crash',
    careless: probedAt('/health'),
    careful: probedAt('/live'),
    cause: 'probe-kills',
  },
  {
    name: 'the strategy Recreate',
    source: 'concepts/workloads/controllers/deployment/#recreate-deployment',
    drill: 'image',
    careless: server('web', { spec: { strategy: { type: 'Recreate' } } }),
    careful,
    cause: 'recreate',
    repair: 'strategy',
  },
  {
    name: 'no room for one more pod',
    source: 'concepts/workloads/controllers/deployment/#failed-deployment',
    drill: 'rollout',
    careless: onePerNode({ maxSurge: 1, maxUnavailable: 0 }),
    careful: onePerNode({ maxSurge: 0, maxUnavailable: 1 }),
    cause: 'stuck',
    repair: 'strategy',
  },
  {
    name: 'an autoscaler without requests',
    source: 'tasks/run-application/horizontal-pod-autoscale',
    drill: 'load',
    careless: autoscaled(),
    careful: autoscaled({ requests: { cpu: '10m' } }),
    cause: 'overloaded',
    repair: 'requests',
  },
  {
    name: 'one pod that always pulls its image',
    source: 'concepts/containers/images/#image-pull-policy',
    drill: 'registry',
    careless: server('web', { spec: { replicas: 1 }, container: { imagePullPolicy: 'Always' } }),
    careful,
    cause: 'cannot-pull',
    repair: 'replicas',
  },
];
