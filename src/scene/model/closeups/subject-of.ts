// Chooses the close-up for the element that the reader has selected.
import { refOf } from '../catalog.ts';
import { podVerdict } from '../facts/verdicts.ts';
import type { PodRecord, SceneRecord } from '../../record/records.ts';
import type { Subject } from './close-up.ts';

/** Until a pod has run, its scheduling or its startup is what matters. */
function subjectOfPod(record: PodRecord): Subject {
  const { namespace, name, node, status, restarts } = record;
  const pod = `${namespace}/${name}`;
  if (node === '') return { name: 'choice', pod };

  const isStarting =
    ['pending', 'creating'].includes(podVerdict(record)) ||
    /^Init|Image|^CreateContainer/.test(status);

  return { name: isStarting && restarts === 0 ? 'start' : 'life', pod };
}

const subjectsByKind = {
  Deployment: 'loop',
  ReplicaSet: 'loop',
  StatefulSet: 'loop',
  DaemonSet: 'loop',
  Job: 'loop',
  Service: 'service',
  HorizontalPodAutoscaler: 'scaling',
  PersistentVolumeClaim: 'volume',
  CronJob: 'loop',
  NetworkPolicy: 'match',
  PodDisruptionBudget: 'match',
  ResourceQuota: 'match',
  ServiceAccount: 'access',
  Role: 'access',
  ClusterRole: 'access',
  RoleBinding: 'access',
  ClusterRoleBinding: 'access',
  ConfigMap: 'config',
  Secret: 'config',
} as const;

/** Returns undefined if no close-up shows this kind of element. */
export function subjectOf(record: SceneRecord): Subject | undefined {
  switch (record.table) {
    case 'pod':
      return record.isStatic ? undefined : subjectOfPod(record);
    case 'object': {
      const { kind, namespace, name } = record;
      if (!Object.hasOwn(subjectsByKind, kind)) return undefined;

      const ref = refOf(kind, namespace, name);
      return { name: subjectsByKind[kind as keyof typeof subjectsByKind], ref } as Subject;
    }
    case 'machine':
      return record.role === 'worker' ? { name: 'clocks', node: record.name } : undefined;
    case 'process':
      if (record.name === 'etcd') return { name: 'election' };
      if (record.name === 'kube-apiserver') return { name: 'request' };
      if (record.name === 'kube-scheduler' || record.name === 'kube-controller-manager')
        return { name: 'lease', program: record.name };
      return undefined;
    default:
      return undefined;
  }
}
