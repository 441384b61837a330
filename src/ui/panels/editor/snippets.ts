// The settings and objects that people add to a workload most often. Each takes the file's own
// names, labels and port, so that it can be applied as it is.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { ApiObject } from '#api/meta/object.ts';
import {
  lineOf,
  objectAt,
  objectsIn,
  type WrittenObject,
} from '#scene/draw/apps/manifest-lines.ts';
import type { Edit } from '#scene/judge/diagnosis/problem.ts';
import { refOf } from '#scene/model/catalog.ts';
import { templateFields, type Field } from '#scene/model/relations.ts';
import { writeEdit } from '../../pictures/problems/write-edits.ts';
import { valueAt } from '#lib/value-at.ts';

const labels = defineTexts('snippet', {
  readinessProbe: 'Readiness probe',
  livenessProbe: 'Liveness probe',
  lifecycle: 'preStop delay',
  resources: 'CPU and memory requests',
  tolerations: 'Toleration: leave a lost node sooner',
  topologySpreadConstraints: 'Spread across nodes',
  Service: 'Service',
  PodDisruptionBudget: 'Disruption budget (PDB)',
  HorizontalPodAutoscaler: 'Autoscaler (HPA)',
});

export interface Snippet {
  /** The field or the kind that it adds. */
  readonly name: keyof typeof labels;
  readonly label: Sentence;
  /** The name of the workload that it's for. */
  readonly workload: string;
  readonly edits: readonly Edit[];
}

/** A workload, with the paths of its pod template and of one container. */
interface Target {
  readonly workload: WrittenObject;
  readonly template: Field;
  readonly container: Field;
}

// The file may be half written, so any value can have any type.
const listAt = (value: unknown, field: Field): readonly unknown[] => {
  const list = valueAt(value, field);
  return Array.isArray(list) ? list : [];
};

const isMap = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function targetIn(workload: WrittenObject, line: number): Target | undefined {
  const template = Object.hasOwn(templateFields, workload.kind) && templateFields[workload.kind];
  if (!template) return undefined;

  const list = [...template, 'spec', 'containers'];
  const index = listAt(workload.value, list).findLastIndex(
    (_, at) => at === 0 || lineOf(workload, [...list, at]) <= line,
  );
  const container = [...list, index];
  return isMap(valueAt(workload.value, container)) ? { workload, template, container } : undefined;
}

/** The container's first port, or else the one that the Service of the same name sends to. */
function portOf({ workload, container }: Target, objects: readonly WrittenObject[]): number {
  const service = objects.find(({ kind, name }) => kind === 'Service' && name === workload.name);
  const candidates = [
    valueAt(workload.value, [...container, 'ports', 0, 'containerPort']),
    valueAt(service?.value, ['spec', 'ports', 0, 'targetPort']),
    valueAt(service?.value, ['spec', 'ports', 0, 'port']),
  ];

  return candidates.find((each) => typeof each === 'number') ?? 80;
}

/** A snippet has no edits if the file has it already, or if it doesn't suit the workload. */
function editsFor(
  target: Target,
  objects: readonly WrittenObject[],
): Record<Snippet['name'], readonly Edit[]> {
  const { workload, template, container } = target;
  const { kind, namespace, name, value: written } = workload;
  const object = refOf(kind, namespace ?? 'default', name);
  const pod = [...template, 'spec'];

  const set = (field: Field, value: unknown): Edit[] =>
    Object.keys(valueAt(written, field) ?? {}).length === 0 ? [{ object, field, value }] : [];
  const add = (apiVersion: string, added: string, spec: object): Edit[] =>
    objects.some(
      (each) => each.kind === added && each.name === name && each.namespace === namespace,
    )
      ? []
      : [
          {
            object,
            add: { apiVersion, kind: added, metadata: { name, namespace }, spec } as ApiObject,
          },
        ];

  // Only a web server is sure to answer an HTTP probe.
  const port = portOf(target, objects);
  const check = port === 80 ? { httpGet: { path: '/', port } } : { tcpSocket: { port } };
  const matchLabels =
    valueAt(written, ['spec', 'selector', 'matchLabels']) ??
    valueAt(written, [...template, 'metadata', 'labels']);
  const isReplicated = isMap(matchLabels) && /^(Deployment|StatefulSet|ReplicaSet)$/.test(kind);
  const resources = set([...container, 'resources'], {
    requests: { cpu: '100m', memory: '128Mi' },
  });

  const toleration = {
    key: 'node.kubernetes.io/unreachable',
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds: 30,
  };
  const tolerations = listAt(written, [...pod, 'tolerations']);
  const isTolerated = tolerations.some((each) => valueAt(each, ['key']) === toleration.key);
  const tolerate =
    tolerations.length === 0
      ? set([...pod, 'tolerations'], [toleration])
      : set([...pod, 'tolerations', tolerations.length], toleration);

  // Without `nodeTaintsPolicy`, the empty control plane nodes would cap each worker at one pod.
  const spread = {
    maxSkew: 1,
    topologyKey: 'kubernetes.io/hostname',
    whenUnsatisfiable: 'DoNotSchedule',
    nodeTaintsPolicy: 'Honor',
    labelSelector: { matchLabels },
  };
  const replicas = Number(valueAt(written, ['spec', 'replicas'])) || 1;
  const autoscaler = add('autoscaling/v2', 'HorizontalPodAutoscaler', {
    scaleTargetRef: { apiVersion: 'apps/v1', kind, name },
    minReplicas: replicas,
    maxReplicas: replicas * 3,
    metrics: [
      {
        type: 'Resource',
        resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } },
      },
    ],
  });

  return {
    readinessProbe: set([...container, 'readinessProbe'], { ...check, periodSeconds: 5 }),
    livenessProbe: set([...container, 'livenessProbe'], { ...check, initialDelaySeconds: 10 }),
    lifecycle: set([...container, 'lifecycle', 'preStop'], { sleep: { seconds: 5 } }),
    resources,
    tolerations: isTolerated || kind === 'DaemonSet' ? [] : tolerate,
    topologySpreadConstraints: isReplicated
      ? set([...pod, 'topologySpreadConstraints'], [spread])
      : [],
    Service: isMap(matchLabels)
      ? add('v1', 'Service', { selector: matchLabels, ports: [{ port }] })
      : [],
    PodDisruptionBudget: isReplicated
      ? add('policy/v1', 'PodDisruptionBudget', { maxUnavailable: 1, selector: { matchLabels } })
      : [],
    // Utilization is a share of the CPU request, so an autoscaler needs one.
    HorizontalPodAutoscaler:
      isReplicated && autoscaler.length > 0 ? [...resources, ...autoscaler] : [],
  };
}

/** The snippets for the workload and container at a line (1-based), or else for the nearest workload. */
export function snippetsAt(text: string, line: number): readonly Snippet[] {
  const objects = objectsIn(text);
  const here = objectAt(objects, line);
  const targets = objects.flatMap((each) => targetIn(each, each === here ? line : 0) ?? []);
  const target = targets.findLast(({ workload }) => lineOf(workload, []) <= line) ?? targets[0];
  if (target === undefined) return [];

  const all = editsFor(target, objects);
  return (Object.keys(all) as Snippet['name'][])
    .map((name) => ({
      name,
      label: labels[name](),
      workload: target.workload.name,
      edits: all[name],
    }))
    .filter(({ edits }) => edits.length > 0);
}

/** The text with the snippet in it. Undefined if it can't go there, as in a part that an alias shares. */
export const withSnippet = (text: string, { edits }: Snippet): string | undefined =>
  edits.reduce<string | undefined>((sofar, edit) => sofar && writeEdit(sofar, edit), text);
