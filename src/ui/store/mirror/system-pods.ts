// Distinguishes the cluster's own pods from the user's.
import type { PodRecord } from '#scene/record/records.ts';

/** Whether a pod or other object is in a Kubernetes, Calico or GKE system namespace. */
export const isSystem = (pod: Pick<PodRecord, 'namespace'>) =>
  /^(kube-system$|gmp-system$|gke-managed-|calico)/.test(pod.namespace);
