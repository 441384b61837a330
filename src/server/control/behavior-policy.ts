// An admission policy that adds stand-in annotations to new pods, so that a test can control their
// behavior.
import { parseStandInAnnotations, standInPrefix } from '#api/core/stand-in-annotations.ts';
import { sha256Hex } from '#lib/sha256.ts';

export interface ChosenPods {
  /** The image, with or without its tag. */
  readonly image?: string | undefined;
  readonly labels?: Readonly<Record<string, string>> | undefined;
}

/** Keyed by the annotation name without its prefix. */
type Behavior = Readonly<Record<string, string | number>>;

const annotationsOf = (behaviour: Behavior): Record<string, string> =>
  Object.fromEntries(
    Object.entries(behaviour).map(([name, value]) => [standInPrefix + name, String(value)]),
  );

/** Undefined if every stand-in would accept it. */
export function findBehaviorProblem(behaviour: Behavior): string | undefined {
  const containers = Object.keys(behaviour).map((name) => name.split('.')[1] ?? '');
  return containers.flatMap(
    (name) => parseStandInAnnotations(annotationsOf(behaviour), { name }).problems,
  )[0];
}

/**
 * The policy and its binding. Their name depends only on which pods are selected, so a later
 * behavior replaces an earlier one.
 */
export function behaviorPolicy(
  { image, labels = {} }: ChosenPods,
  behaviour: Behavior,
): readonly object[] {
  const metadata = {
    name: `terrarium-behave-${sha256Hex(JSON.stringify([image, Object.entries(labels).sort()])).slice(0, 8)}`,
  };
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const quoted = JSON.stringify(image);
  const hasImage = `object.spec.containers.exists(c, c.image == ${quoted} || [':', '@'].exists(s, c.image.startsWith(${quoted} + s)))`;
  const expression = `Object{metadata: Object.metadata{annotations: ${JSON.stringify(annotationsOf(behaviour))}}}`;
  const spec = {
    matchConstraints: {
      resourceRules: [
        { apiGroups: [''], apiVersions: ['v1'], resources: ['pods'], operations: ['CREATE'] },
      ],
      objectSelector: { matchLabels: labels },
    },
    matchConditions: image === undefined ? [] : [{ name: 'image', expression: hasImage }],
    mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression } }],
    reinvocationPolicy: 'Never',
  };

  return [
    { apiVersion, kind: 'MutatingAdmissionPolicy', metadata, spec },
    {
      apiVersion,
      kind: 'MutatingAdmissionPolicyBinding',
      metadata,
      spec: { policyName: metadata.name },
    },
  ];
}
