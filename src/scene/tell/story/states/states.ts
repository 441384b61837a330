// The state of any object. It explains a read, and heads the summary of a write.
import { parseRef, type Ref } from '../../../model/catalog.ts';
import type { Snapshot } from '../../../model/snapshot.ts';
import type { Effect } from '../../../judge/effects/effect.ts';
import type { Draft, StoryContext } from '../explainer.ts';
import { certificateState, permissionState } from './access.ts';
import { namespaceState, nodeState } from './cluster.ts';
import { configState } from './configuration.ts';
import { endpointsState, ingressState, serviceState } from './network.ts';
import { budgetState, limitRangeState, networkPolicyState, quotaState } from './policies.ts';
import type { DescribeState, ObjectState } from './state.ts';
import { claimState, storageClassState, volumeState } from './storage.ts';
import {
  autoscalerState,
  cronJobState,
  daemonSetState,
  jobState,
  podState,
  replicasState,
} from './workloads.ts';

const byKind = new Map(
  Object.entries({
    CertificateSigningRequest: certificateState,
    ClusterRole: permissionState,
    ClusterRoleBinding: permissionState,
    ConfigMap: configState,
    CronJob: cronJobState,
    DaemonSet: daemonSetState,
    Deployment: replicasState,
    EndpointSlice: endpointsState,
    Endpoints: endpointsState,
    HorizontalPodAutoscaler: autoscalerState,
    Ingress: ingressState,
    Job: jobState,
    LimitRange: limitRangeState,
    Namespace: namespaceState,
    NetworkPolicy: networkPolicyState,
    Node: nodeState,
    PersistentVolume: volumeState,
    PersistentVolumeClaim: claimState,
    Pod: podState,
    PodDisruptionBudget: budgetState,
    ReplicaSet: replicasState,
    ResourceQuota: quotaState,
    Role: permissionState,
    RoleBinding: permissionState,
    Secret: configState,
    Service: serviceState,
    ServiceAccount: permissionState,
    StatefulSet: replicasState,
    StorageClass: storageClassState,
  }),
);

/** Undefined for a custom resource, for an object that is gone, and for one that's being deleted. */
export function stateOf(ref: Ref, snapshot: Snapshot): (ObjectState & { object: Ref }) | undefined {
  const { kind, namespace, name } = parseRef(ref);
  const { catalog } = snapshot.application();
  // The catalog has no Endpoints objects. Each belongs to the Service with its name.
  const entry = catalog.get(kind === 'Endpoints' ? 'Service' : kind, namespace, name);
  if (entry === undefined || entry.object.metadata.deletionTimestamp !== undefined)
    return undefined;

  const state = (byKind.get(kind) as DescribeState | undefined)?.(entry, snapshot);
  return state && { ...state, object: state.object ?? entry.ref };
}

/** A step that tells an object's state at `effect`, which is also the moment of its picture. */
export function stateStep(ref: Ref, effect: Effect, story: StoryContext): Draft | undefined {
  const state = stateOf(ref, story.at(effect));
  return state && { ...state, at: effect };
}
