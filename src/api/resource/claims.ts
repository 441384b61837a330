// How pods and ResourceClaims refer to each other. The API server, the scheduler, the claim
// controller and the kubelet share these rules.
import type { Pod, PodResourceClaim } from '../generated/core-v1.ts';
import type { DeviceRequest, ExactDeviceRequest, ResourceClaim } from '../generated/resource-v1.ts';

/** Prevents deletion of an allocated claim until its devices are released. */
export const claimFinalizer = 'resource.kubernetes.io/delete-protection';
export const maxConsumers = 256;
export const maxDevicesPerClaim = 32;
export const maxAlternatives = 8;

/**
 * The name of the ResourceClaim. Undefined if it hasn't been generated yet, or null if the pod's
 * status shows that none is needed.
 */
export function claimNameOf(
  pod: Pod,
  { name, resourceClaimName }: PodResourceClaim,
): string | null | undefined {
  if (resourceClaimName !== undefined) return resourceClaimName;

  const generated = pod.status?.resourceClaimStatuses?.find((each) => each.name === name);
  return generated === undefined ? undefined : (generated.resourceClaimName ?? null);
}

/** The `namespace/name` of each of the pod's claims whose name is known. */
export const claimKeysOf = (pod: Pod): readonly string[] =>
  (pod.spec.resourceClaims ?? [])
    .flatMap((entry) => claimNameOf(pod, entry) ?? [])
    .map((name) => `${pod.metadata.namespace}/${name}`);

export const notCreatedYet = ({ metadata }: Pod): string =>
  `pod "${metadata.namespace}/${metadata.name}": ResourceClaim not created yet`;

/** A pod may use a generated claim only if it owns it. */
export function ownershipProblem(
  { metadata: pod }: Pod,
  entry: PodResourceClaim,
  { metadata: claim }: ResourceClaim,
): string | undefined {
  if (
    entry.resourceClaimName !== undefined ||
    claim.ownerReferences?.some(({ uid, controller }) => controller && uid === pod.uid)
  )
    return undefined;
  return `ResourceClaim ${claim.namespace}/${claim.name} was not created for pod ${pod.namespace}/${pod.name} (pod is not owner)`;
}

export const isReservedFor = (claim: ResourceClaim, pod: Pod): boolean =>
  claim.status?.reservedFor?.some(({ uid }) => uid === pod.metadata.uid) === true;

export function withReservation(
  claim: ResourceClaim,
  { metadata: { name, uid = '' } }: Pod,
): ResourceClaim {
  return {
    ...claim,
    status: {
      ...claim.status,
      reservedFor: [...(claim.status?.reservedFor ?? []), { resource: 'pods', name, uid }],
    },
  };
}

/**
 * One way to satisfy a request. It is named `request`, or `request/subrequest` in a prioritized
 * list.
 */
export type Alternative = ExactDeviceRequest & { readonly name: string };

/** In order of preference. */
export function alternativesOf({
  name,
  exactly,
  firstAvailable = [],
}: DeviceRequest): readonly Alternative[] {
  return exactly === undefined
    ? firstAvailable.map((each) => ({ ...each, name: `${name}/${each.name}` }))
    : [{ ...exactly, name }];
}

/**
 * Whether a constraint or configuration with this list of requests applies to an alternative. An
 * empty list means all.
 */
export const appliesTo = (requests: readonly string[] | undefined, alternative: string): boolean =>
  !requests?.length ||
  requests.some((name) => name === alternative || alternative.startsWith(`${name}/`));
