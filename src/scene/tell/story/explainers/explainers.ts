// Stage 3 of a story: all the explainers. When several match one effect, their steps appear in this
// order.
import type { Explainer } from '../explainer.ts';
import { apiWrite } from './api-write.ts';
import { rejection, failedLookup } from './rejection.ts';
import { permissions, permittedRead, accessReview } from './permissions.ts';
import {
  networkPolicy,
  policyStatus,
  podSecurity,
  newResourceType,
  certificateSigning,
} from './policies.ts';
import { replicaSets, rolloutComplete, partitionedUpdate, autoscaling } from './rollout.ts';
import { replicaCount, statefulPods, daemonPods, ownership } from './replicas.ts';
import { jobProgress, jobRetry, jobGivesUp, jobEnd, cronSchedule, cronRun } from './jobs.ts';
import {
  newClaim,
  provisioning,
  binding,
  claimMount,
  dataAfterDeletion,
  volumePhase,
} from './storage.ts';
import { scheduling, unschedulable, preemption, nodeScaleUp } from './scheduling.ts';
import { podSetup, imagePull, containerStart, podReady, startFailure } from './pod-start.ts';
import { configChange, volumeRefresh, configInjection } from './configuration.ts';
import {
  probeFailure,
  containerKill,
  containerExit,
  containerRestart,
  backOff,
  termination,
  lateRemoval,
} from './container-life.ts';
import { taints, taintEviction, canceledEviction } from './taints.ts';
import { apiEviction, blockedEviction, pressureEviction } from './evictions.ts';
import {
  garbageCollection,
  podCollection,
  namespaceDeletion,
  finalizers,
  namespaceDefaults,
} from './lifecycle.ts';
import {
  serviceType,
  endpointsAdded,
  endpointsRemoved,
  proxyRules,
  externalAddress,
  ingressRules,
} from './services.ts';
import {
  connection,
  lateError,
  localPort,
  lookup,
  machineLookup,
  podStream,
  portForward,
  tunnelEnd,
} from './network.ts';
import { traffic } from './traffic.ts';
import { fault, componentProcess, quorumBack } from './faults.ts';
import { nodeStatus, massOutage } from './node-status.ts';
import { election, etcdAlarm } from './raft.ts';
import { leaderLease, balancerHealth } from './failover.ts';
import { apiRead, selection, unstoredWrite, unchanged, discovery, etcdctl } from './api-read.ts';
import {
  clientFailure,
  clientOutput,
  clientWarning,
  clientWork,
  localCommand,
  unsetVariable,
} from './client.ts';
import { notableFields } from './fields.ts';
import { mirrorPod, removal } from './removal.ts';
import { containerOutput } from './container-output.ts';
import { labelChange } from './labels.ts';
import { kubeconfigEdit } from './kubeconfig.ts';
import { kustomization } from './kustomize.ts';
import { helmRecord, helmRefusal, helmRendering, helmWork } from './helm.ts';
import { blocked, resumed } from './blocked.ts';
import { storedCopies } from './copies.ts';
import { rejectedIdentity, whoAmI } from './identity.ts';
import { hold } from './holds.ts';
import { watchedChange } from './watch.ts';
import { hangingCommand, lateWrite, requestOutcome } from './unanswered.ts';
import { outOfDateCertificate, slowWrite } from './fault-kinds.ts';

export const explainers: readonly Explainer[] = [
  clientWork,
  unsetVariable,
  helmWork,
  kubeconfigEdit,
  kustomization,
  portForward,
  clientOutput,
  clientWarning,
  clientFailure,
  selection,
  watchedChange,
  apiWrite,
  slowWrite,
  notableFields,
  rejection,
  rejectedIdentity,
  whoAmI,
  permissions,
  permittedRead,
  accessReview,
  networkPolicy,
  policyStatus,
  podSecurity,
  newResourceType,
  certificateSigning,
  replicaSets,
  rolloutComplete,
  partitionedUpdate,
  autoscaling,
  replicaCount,
  statefulPods,
  daemonPods,
  hold,
  ownership,
  jobProgress,
  jobRetry,
  jobGivesUp,
  jobEnd,
  cronSchedule,
  cronRun,
  newClaim,
  provisioning,
  binding,
  claimMount,
  dataAfterDeletion,
  volumePhase,
  scheduling,
  unschedulable,
  preemption,
  nodeScaleUp,
  podSetup,
  imagePull,
  containerStart,
  podReady,
  startFailure,
  configChange,
  volumeRefresh,
  configInjection,
  probeFailure,
  containerKill,
  containerExit,
  containerRestart,
  backOff,
  termination,
  lateRemoval,
  taints,
  taintEviction,
  canceledEviction,
  apiEviction,
  blockedEviction,
  pressureEviction,
  garbageCollection,
  podCollection,
  namespaceDeletion,
  finalizers,
  namespaceDefaults,
  helmRendering,
  helmRecord,
  serviceType,
  endpointsAdded,
  endpointsRemoved,
  proxyRules,
  externalAddress,
  ingressRules,
  localPort,
  connection,
  lateError,
  lookup,
  machineLookup,
  podStream,
  tunnelEnd,
  containerOutput,
  traffic,
  fault,
  outOfDateCertificate,
  componentProcess,
  quorumBack,
  blocked,
  resumed,
  hangingCommand,
  requestOutcome,
  lateWrite,
  nodeStatus,
  massOutage,
  election,
  etcdAlarm,
  leaderLease,
  balancerHealth,
  etcdctl,
  storedCopies,
  removal,
  mirrorPod,
  labelChange,
  // The last-resort explainers, from most to least informative.
  unstoredWrite,
  unchanged,
  failedLookup,
  apiRead,
  discovery,
  helmRefusal,
  localCommand,
];
