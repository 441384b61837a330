// The kubelet's annotations and small helpers for pods.
import type {
  Container,
  Pod,
  PodStatus,
  Volume,
  VolumeProjection,
} from '#api/generated/core-v1.ts';
import { mirrorAnnotation } from '#api/meta/well-known.ts';
import { assert } from '#kernel/assert.ts';
import type { ApiObject } from '#api/meta/object.ts';

/** A source of files: a whole volume, or one part of a projected volume. */
export type VolumeSource = VolumeProjection & Pick<Volume, 'configMap' | 'secret' | 'downwardAPI'>;
export type PodPhase = NonNullable<PodStatus['phase']>;

export const hashAnnotation = 'kubernetes.io/config.hash';
export const sourceAnnotation = 'kubernetes.io/config.source';
export const seenAnnotation = 'kubernetes.io/config.seen';

export const podKey = (pod: Pod): string =>
  `${pod.metadata.namespace ?? 'default'}/${pod.metadata.name}`;
/** The API server gives every object a uid, and `static-pods.ts` gives one to every static pod. */
export function uidOf({ metadata: { uid } }: ApiObject): string {
  assert(uid !== undefined, 'the kubelet has an object without a uid');
  return uid;
}

export const isStaticPod = (pod: Pod): boolean => {
  const source = pod.metadata.annotations?.[sourceAnnotation];
  return source !== undefined && source !== 'api';
};

export const isMirrorPod = (pod: Pod): boolean =>
  pod.metadata.annotations?.[mirrorAnnotation] !== undefined;
/** Any of the pod's containers, of any kind. */
export const containerNamed = (pod: Pod, name: string): Container | undefined =>
  pod.spec.containers.find((each) => each.name === name) ??
  pod.spec.initContainers?.find((each) => each.name === name) ??
  pod.spec.ephemeralContainers?.find((each) => each.name === name);
