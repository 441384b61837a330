// The default spread constraints for pods of a Service, ReplicaSet or StatefulSet that don't
// specify their own (system defaulting).
import type { LabelSelector, LabelSelectorRequirement } from '#api/generated/meta-v1.ts';
import type { ClusterView } from '../../framework.ts';
import type { PodInfo, SpreadConstraint } from '../../pod-info.ts';
import { compileRequirements, compileSelector, type Matcher } from '#api/meta/compiled-selector.ts';

const noConstraints: readonly SpreadConstraint[] = [];

export function defaultConstraints(pod: PodInfo, view: ClusterView): readonly SpreadConstraint[] {
  const matches = sharedSelector(pod, view);
  if (matches === undefined) return noConstraints;

  const common = { matches, minDomains: 1, honorAffinity: true, honorTaints: false };
  return [
    { ...common, topologyKey: 'kubernetes.io/hostname', maxSkew: 3 },
    { ...common, topologyKey: 'topology.kubernetes.io/zone', maxSkew: 5 },
  ];
}

/** The combined selectors of the pod's Services and its controller. */
function sharedSelector(pod: PodInfo, view: ClusterView): Matcher | undefined {
  const requirements: LabelSelectorRequirement[] = [];
  for (const service of view.services(pod.namespace)) {
    const selector = service.spec?.selector as Readonly<Record<string, string>> | undefined;
    if (selector === undefined || Object.keys(selector).length === 0) continue;
    if (compileSelector({ matchLabels: selector })(pod.labels)) addLabels(requirements, selector);
  }

  const controller = view.controllerOf(pod.pod);
  if (controller !== undefined) {
    if (controller.kind === 'ReplicationController')
      addLabels(
        requirements,
        (controller.spec?.selector ?? {}) as Readonly<Record<string, string>>,
      );
    else {
      const selector = (controller.spec?.selector ?? {}) as LabelSelector;
      addLabels(requirements, selector.matchLabels ?? {});
      requirements.push(...(selector.matchExpressions ?? []));
    }
  }

  return requirements.length === 0 ? undefined : compileRequirements(requirements);
}

function addLabels(
  requirements: LabelSelectorRequirement[],
  labels: Readonly<Record<string, string>>,
): void {
  for (const [key, value] of Object.entries(labels))
    requirements.push({ key, operator: 'In', values: [value] });
}
