// Tells the cluster's own pods from the reader's.
import type { PodRecord } from '#scene/records.ts';

/** Pods that the cluster needs for itself: they are drawn quietly. */
export const isSystem = (pod: Pick<PodRecord, 'namespace'>) =>
  /^(kube-system$|gmp-system$|gke-managed-|calico)/.test(pod.namespace);
