// Short definitions of the common kinds, and of the terms that several explainers use.
import { defineTexts, type Sentence, findSentence } from '#text/text.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { findKindDefinition } from '#api/meta/structure.ts';
import { describeField } from '../reference/sections.ts';

export const kindTerms = defineTexts('kind', {
  Pod: 'A **Pod** is one or more containers that share an IP address and a node.',
  Deployment: 'A **Deployment** declares which pods should run, and how many.',
  ReplicaSet: 'A **ReplicaSet** keeps a set number of identical pods running.',
  ReplicationController: 'A **ReplicationController** is the predecessor of the ReplicaSet.',
  StatefulSet: 'A **StatefulSet** gives each pod a stable name, and can give it its own storage.',
  DaemonSet: 'A **DaemonSet** runs one pod on every eligible node.',
  Job: 'A **Job** runs pods until enough of them have exited successfully.',
  CronJob: 'A **CronJob** creates Jobs on a repeating schedule.',
  Service: 'A **Service** gives a changing set of pods one stable name.',
  EndpointSlice:
    'An **EndpointSlice** lists addresses behind a Service, and which are ready for traffic.',
  Endpoints:
    '**Endpoints** list the addresses behind a Service. EndpointSlices have replaced them.',
  Ingress: 'An **Ingress** routes HTTP requests to Services. It needs an ingress controller.',
  IngressClass: 'An **IngressClass** names the controller that implements an Ingress.',
  NetworkPolicy:
    "A **NetworkPolicy** limits its pods' incoming or outgoing traffic to what some policy allows.",
  ConfigMap: 'A **ConfigMap** holds settings that pods read as environment variables or files.',
  Secret: "A **Secret** holds confidential values. Its base64 encoding isn't encryption.",
  Namespace: 'A **namespace** is a scope for names, permissions and quotas.',
  Node: 'A **Node** object represents one machine. Its kubelet reports the status.',
  Event: '**Events** are short-lived reports of what components did.',
  ServiceAccount: 'A **ServiceAccount** is the identity that a pod uses with the API server.',
  Role: 'A **Role** lists allowed actions in one namespace.',
  ClusterRole: "A **ClusterRole** lists allowed actions and isn't namespaced.",
  RoleBinding: "A **RoleBinding** grants a role's permissions within one namespace.",
  ClusterRoleBinding: "A **ClusterRoleBinding** grants a role's permissions cluster-wide.",
  PersistentVolume: 'A **PersistentVolume** is storage that outlives any pod.',
  PersistentVolumeClaim:
    'A **PersistentVolumeClaim** requests storage and binds to one matching volume.',
  StorageClass:
    'A **StorageClass** defines how volumes are provisioned for the claims that use it.',
  ResourceQuota:
    "A **ResourceQuota** caps a namespace's total usage. It doesn't remove existing pods.",
  LimitRange:
    "A **LimitRange** sets defaults and bounds for new pods and claims. Existing ones don't change.",
  PodDisruptionBudget:
    'A **PodDisruptionBudget** limits voluntary evictions, such as during a drain.',
  HorizontalPodAutoscaler:
    'A **HorizontalPodAutoscaler** keeps the replicas within its range, and adjusts them to the load.',
  PriorityClass: 'A **PriorityClass** ranks pods for scheduling and preemption.',
  ResourceClaim:
    'A **ResourceClaim** requests a device. One is allocated only while a pod uses the claim.',
  RuntimeClass:
    'A **RuntimeClass** selects the container runtime configuration for pods that name it.',
  CustomResourceDefinition:
    'A **CustomResourceDefinition** adds a resource type. It needs a controller to act on it.',
  CertificateSigningRequest:
    'A **CertificateSigningRequest** asks for a certificate, which is issued after approval.',
  ValidatingAdmissionPolicy:
    'A **ValidatingAdmissionPolicy** checks future requests, once a binding refers to it.',
});

export const terms = defineTexts('term', {
  authentication:
    '**Authentication** establishes who you are. **Authorization** decides what you may do.',
  context: 'A **context** names the cluster, user and namespace that later commands use.',
  customResource:
    'A **custom resource** is validated against its CRD and stored. Only a controller acts on it.',
  finalizer: 'A **finalizer** keeps a deleted object around until its cleanup is done.',
  initContainer: '**Init containers** run one after another, and each must succeed.',
  quorum:
    'A **quorum** is a majority of the members. etcd needs one to elect a leader or commit a write.',
});

export const aboutKind = (kind: string): Sentence | undefined => findSentence(kindTerms, kind);

/** Like `aboutKind`, but for any kind. */
export function aboutObject(object: ApiObject): Sentence | undefined {
  const isBuiltIn = findKindDefinition(object.apiVersion, object.kind) !== undefined;
  return isBuiltIn ? (aboutKind(object.kind) ?? describeField(object, [])) : terms.customResource();
}
