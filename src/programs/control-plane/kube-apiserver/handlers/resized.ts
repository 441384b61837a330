// Updates of pods/resize: they may change the CPU and memory of the pod and of its existing
// containers, but not the pod's QoS class.
import { goDiff } from '#api/core/go-dump.ts';
import { podQosClass } from '#api/core/pod-qos.ts';
import type { Container, Pod, PodSpec } from '#api/generated/core-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { sameJson } from '#lib/equality.ts';
import { wholeValue } from '#api/meta/quantity.ts';
import { forbidden, invalid, type FieldErrors } from '#api/validation/field-error.ts';
import type { ServedResource } from '../registry/resources.ts';
import { invalidObject } from '../registry/target.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import { notSimulated } from '#lib/not-simulated.ts';

type Amounts = Readonly<Record<string, string>>;

/**
 * Returns the existing pod with the resources that `next` requests. Throws 422 like
 * validation.ValidatePodResize.
 */
export function resized(
  resource: ServedResource,
  next: StoredObject,
  existing: StoredObject,
  warnings: string[],
): StoredObject {
  const old = existing as unknown as Pod;
  const before = old.spec.containers;
  const asked = (next as unknown as Pod).spec.containers ?? [];
  const initResourcesOf = ({ spec }: Pod) =>
    (spec.initContainers ?? []).map(({ resources }) => resources ?? {});
  if (!sameJson(initResourcesOf(next as unknown as Pod), initResourcesOf(old)))
    warnings.push(notSimulated('resizing init containers', 'They stay as they were.'));

  const ofPod = resizedPodResources(old.spec, (next as unknown as Pod).spec, warnings);
  const refuse = (errors: FieldErrors): void => {
    if (errors.length > 0) throw invalidObject(resource, old.metadata.name, errors);
  };

  // Everything except the resources stays unchanged, regardless of what was sent.
  const containers = asked.map(({ name, resources }, index) =>
    withResources(
      before.find((each) => each.name === name) ?? { ...(before[index] as Container), name },
      resources,
    ),
  );
  const pod = { ...old, spec: { ...old.spec, ...definedFields({ resources: ofPod }), containers } };
  const errors: FieldErrors = [
    ...(resource.declaration.validate(pod as never, () => undefined) as FieldErrors),
  ];
  const qos = old.status?.qosClass ?? podQosClass(old.spec);
  if (podQosClass(pod.spec) !== qos)
    errors.push(invalid('spec', qos, 'Pod QOS Class may not change as a result of resizing'));
  if (containers.length !== before.length)
    refuse([
      ...errors,
      forbidden('spec.containers', 'containers may not be added or removed on resize'),
    ]);

  const moved = before.flatMap(({ name }, index) =>
    containers[index]?.name === name
      ? []
      : [
          forbidden(
            `spec.containers[${index}].name`,
            'containers may not be renamed or reordered on resize',
          ),
        ],
  );
  if (moved.length > 0) refuse([...errors, ...moved]);
  before.forEach(({ resources }, index) => {
    for (const list of ['requests', 'limits'] as const) {
      const left = containers[index]?.resources?.[list] ?? {};
      if (Object.keys(resources?.[list] ?? {}).some((name) => left[name] === undefined))
        errors.push(
          forbidden(
            `spec.containers[${index}].resources.${list}`,
            `resource ${list} cannot be removed`,
          ),
        );
    }
  });

  const fixed: PodSpec = {
    ...old.spec,
    containers: containers.map((container, index) =>
      withResources(container, withOldCpuAndMemory(container.resources, before[index]?.resources)),
    ),
  };
  if (!sameJson(fixed, old.spec))
    errors.push(
      forbidden(
        'spec',
        `only cpu and memory resources are mutable\n${goDiff('PodSpec', old.spec, fixed)}`,
      ),
    );
  refuse(errors);
  return pod as unknown as StoredObject;
}

/** The pod's own resources after a resize. Only existing CPU and memory amounts change. */
function resizedPodResources(old: PodSpec, next: PodSpec, warnings: string[]) {
  const namesOf = ({ resources }: PodSpec) =>
    [resources?.requests, resources?.limits].map((list) => Object.keys(list ?? {}).sort());
  const memoryLimitOf = ({ resources }: PodSpec) =>
    wholeValue(resources?.limits?.['memory'] ?? '0');
  if (
    sameJson(namesOf(old), namesOf(next)) &&
    sameJson(withOldCpuAndMemory(next.resources, old.resources) ?? {}, old.resources ?? {}) &&
    memoryLimitOf(next) >= memoryLimitOf(old)
  )
    return old.resources && next.resources;
  warnings.push(
    notSimulated(
      "adding or removing a pod's own resources, or lowering its memory limit",
      'They stay as they were.',
    ),
  );

  return old.resources;
}

function withResources(container: Container, resources: Container['resources']): Container {
  const { resources: _, ...rest } = container;
  return resources === undefined ? rest : { ...rest, resources };
}

/**
 * The requested resources with CPU and memory reset to their old values, to detect other changes.
 */
function withOldCpuAndMemory(
  resources: Container['resources'],
  old: Container['resources'],
): Container['resources'] {
  const munged = (next: Amounts | undefined, before: Amounts | undefined): Amounts => {
    const { cpu: _c, memory: _m, ...others } = next ?? {};
    return {
      ...others,
      ...Object.fromEntries(
        Object.entries(before ?? {}).filter(([name]) => name === 'cpu' || name === 'memory'),
      ),
    };
  };

  const lists = (['limits', 'requests'] as const).map(
    (list) => [list, munged(resources?.[list], old?.[list])] as const,
  );
  const filled = Object.fromEntries(
    lists.filter(([list, amounts]) => Object.keys(amounts).length > 0 || old?.[list] !== undefined),
  );

  return Object.keys(filled).length === 0 && old === undefined ? undefined : { ...old, ...filled };
}
