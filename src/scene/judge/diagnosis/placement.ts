// Names the field of a pod that rules out the nodes that came closest to fitting.
import { defineTexts, type Sentence } from '#text/text.ts';
import { requiredNodes } from '#api/core/node-selector.ts';
import { tolerates } from '#api/core/tolerations.ts';
import type { Node, NodeSelector, Pod, PodSpec } from '#api/generated/core-v1.ts';
import { formatLabelSelector, matchesMap } from '#api/meta/labels.ts';
import { volumeOfClaim } from '../../model/apps/disks.ts';
import type { Application } from '../../model/application.ts';
import { formatLabels } from './problem.ts';
import { formatTaint, blockingTaints } from '../../model/closeups/match/nodes.ts';

const texts = defineTexts('problem.placement', {
  labels: 'The pod’s `{{field}}` requires `{{selector}}`, but no node matches.',
  cordoned:
    'Every node that the pod could use is cordoned or tainted. The closest, {{node, machine}}, is cordoned.',
  taint:
    'Every node that the pod could use has a taint that it doesn’t tolerate. The closest, {{node, machine}}, has `{{taint}}`.',
  toleration:
    'None of the pod’s tolerations matches the taint `{{taint}}` on {{node, machine}}, and no other node can take the pod.',
  hostPort:
    'The pod needs `hostPort: {{ports}}`, which conflicts with another pod on the nodes that it could use.',
  podAffinity:
    'The required `podAffinity` needs a pod with `{{selector}}` in the same `{{key}}`, and no eligible node qualifies.',
  podAntiAffinity:
    'The required `podAntiAffinity` forbids sharing a `{{key}}` with `{{selector}}` pods, which rules out the remaining nodes.',
  topologyKey:
    'A topology spread constraint has `topologyKey: {{key}}`, and the eligible nodes don’t have that label.',
  maxSkew:
    'Every eligible node would violate `maxSkew: {{maxSkew}}` for the topology spread over `{{key}}`. By default, tainted nodes count too.',
  volume:
    'PersistentVolume `{{volume}}` is only available on nodes that match `{{selector}}`, and the pod can’t run on any of them.',
  noDevice:
    'The pod requests `{{resource}}`, which no node offers. A device plugin has to advertise it.',
  deviceTaken: 'No eligible node has enough free `{{resource}}` for the pod.',
});

/** A field of the pod's spec, and how it rules out the nodes. No field is at fault for a node's state. */
type Obstacle = readonly [field: keyof PodSpec | undefined, sentence: Sentence];

type Placed = Pick<Pod, 'metadata' | 'spec'>;

const required = 'requiredDuringSchedulingIgnoredDuringExecution';

const formatNodeSelector = (selector: NodeSelector | undefined): string =>
  (selector?.nodeSelectorTerms ?? [])
    .map(({ matchExpressions = [], matchFields = [] }) =>
      [...matchExpressions, ...matchFields]
        .map(
          ({ key, operator, values }) =>
            `${key} ${operator}${values ? ` (${values.join(', ')})` : ''}`,
        )
        .join(', '),
    )
    .join(' | ');

/** Undefined if each of the two fields matches some node, and only their combination matches none. */
function checkLabels(spec: PodSpec, nodes: readonly Node[]): Obstacle | undefined {
  const { nodeSelector = {}, affinity } = spec;
  if (!nodes.some(({ metadata }) => matchesMap(nodeSelector, metadata.labels))) {
    const selector = formatLabels(nodeSelector);
    return ['nodeSelector', texts.labels({ field: 'nodeSelector', selector })];
  }

  const matches = requiredNodes({ ...spec, nodeSelector: {} });
  if (nodes.some(({ metadata }) => matches?.(metadata.name, metadata.labels ?? {})))
    return undefined;

  const selector = formatNodeSelector(affinity?.nodeAffinity?.[required]);
  return ['affinity', texts.labels({ field: 'nodeAffinity', selector })];
}

function checkTaints({ tolerations }: PodSpec, nodes: readonly Node[]): Obstacle | undefined {
  const [closest] = nodes
    .map((node) => {
      const taints = blockingTaints(node, tolerations);
      // A control plane node is rarely the one that was meant.
      const isReserved = taints.some(({ key }) => key === 'node-role.kubernetes.io/control-plane');
      // A cordon or a taint is quicker to take back than a lost node.
      const isLost = taints.some(({ key }) =>
        /^node\.kubernetes\.io\/(unreachable|not-ready)$/.test(key),
      );

      return {
        node: node.metadata.name,
        taints,
        distance: 2 * Number(isReserved) + Number(isLost),
      };
    })
    .sort((a, b) => a.distance - b.distance || a.taints.length - b.taints.length);
  if (closest?.taints[0] === undefined) return undefined;

  const { node } = closest;
  const { key } = closest.taints[0];
  if (key === 'node.kubernetes.io/unschedulable') return [undefined, texts.cordoned({ node })];
  return [
    key.startsWith('node.kubernetes.io/') ? undefined : 'tolerations',
    texts.taint({ node, taint: formatTaint(closest.taints[0]) }),
  ];
}

/** A toleration that matches no taint was probably meant for a tainted node, but has a wrong field. */
function checkTolerations(
  { tolerations = [] }: PodSpec,
  nodes: readonly Node[],
): Obstacle | undefined {
  const isCustom = ({ key = '' }) => !/^node(-role)?\.kubernetes\.io\//.test(key);
  const taints = nodes.flatMap(({ metadata, spec }) =>
    (spec?.taints ?? []).filter(isCustom).map((taint) => ({ node: metadata.name, taint })),
  );
  const hasUnused = tolerations
    .filter(isCustom)
    .some((each) => !taints.some(({ taint }) => tolerates([each], taint)));
  const missed = taints.find(
    ({ taint }) => taint.effect !== 'PreferNoSchedule' && !tolerates(tolerations, taint),
  );
  if (!hasUnused || missed === undefined) return undefined;

  return ['tolerations', texts.toleration({ node: missed.node, taint: formatTaint(missed.taint) })];
}

function checkVolumes({ catalog }: Application, { metadata, spec }: Placed): Obstacle | undefined {
  const [pinned, ...others] = (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => {
    const volume = volumeOfClaim(
      catalog,
      metadata.namespace ?? '',
      persistentVolumeClaim?.claimName,
    );
    const selector = formatNodeSelector(volume?.object.spec.nodeAffinity?.required);
    return volume && selector !== '' ? { volume: volume.name, selector } : [];
  });

  return pinned && others.length === 0 ? ['volumes', texts.volume(pinned)] : undefined;
}

/**
 * These filters depend on other pods, so the verdict comes from the scheduler's standard message,
 * which a real cluster has too. Later filters come first, since their nodes got the furthest.
 */
function checkFilters(app: Application, pod: Placed, message: string): Obstacle | undefined {
  const { affinity, topologySpreadConstraints = [], containers } = pod.spec;
  for (const [kind, reason] of [
    ['podAntiAffinity', 'match pod anti-affinity'],
    ['podAffinity', 'match pod affinity'],
  ] as const) {
    const [term, ...others] = affinity?.[kind]?.[required] ?? [];
    if (message.includes(reason) && term !== undefined && others.length === 0)
      return [
        'affinity',
        texts[kind]({ selector: formatLabelSelector(term.labelSelector), key: term.topologyKey }),
      ];
  }

  const [spread, ...others] = topologySpreadConstraints.filter(
    ({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule',
  );

  if (message.includes('topology spread') && spread !== undefined && others.length === 0) {
    const isAnyLabeled = /spread constraints(?! \(missing)/.test(message);
    const text = isAnyLabeled ? texts.maxSkew : texts.topologyKey;
    return [
      'topologySpreadConstraints',
      text({ key: spread.topologyKey, maxSkew: spread.maxSkew }),
    ];
  }

  if (/volume('s)? node affinity/i.test(message)) return checkVolumes(app, pod);

  const resource = /Insufficient (\S+\/[\w.-]*\w)/.exec(message)?.[1];
  if (resource !== undefined) {
    const isOffered = app.catalog
      .list('Node')
      .some(({ object }) => object.status?.allocatable?.[resource]);

    return ['containers', (isOffered ? texts.deviceTaken : texts.noDevice)({ resource })];
  }

  if (!message.includes('free ports')) return undefined;

  const taken = containers.flatMap(({ ports = [] }) =>
    ports.flatMap(({ hostPort }) => hostPort ?? []),
  );

  return ['containers', texts.hostPort({ ports: taken.join(', ') })];
}

/** `message` is the scheduler's. */
export function findObstacle(app: Application, pod: Placed, message: string): Obstacle | undefined {
  const nodes = app.catalog.list('Node').map(({ object }) => object);
  const matches = requiredNodes(pod.spec) ?? (() => true);
  const selected = nodes.filter(({ metadata }) => matches(metadata.name, metadata.labels ?? {}));
  if (nodes.length > 0 && selected.length === 0) return checkLabels(pod.spec, nodes);

  const filtered = checkFilters(app, pod, message);
  const missedTaint = filtered && checkTolerations(pod.spec, selected);
  return checkTaints(pod.spec, selected) ?? missedTaint ?? filtered;
}
