// Makes seeded random changes to a small application. After each change, the close-ups that a
// reader opens outside a story are checked against kubectl's output.
import type { Deployment } from '#api/generated/apps-v1.ts';
import type { HorizontalPodAutoscaler } from '#api/generated/autoscaling-v2.ts';
import type { Lease } from '#api/generated/coordination-v1.ts';
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { createRandom } from '#kernel/random.ts';
import { newRun } from '#session/run/opening.ts';
import { Workbench } from '../../../draw/apps/testing/workbench.ts';
import type { CloseUp, Subject } from '../../../model/closeups/close-up.ts';
import { shortMachine } from '../../../record/names.ts';

const manifest = (replicas: number, surge: number, unavailable: number) => `
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: ${replicas},
  strategy: {rollingUpdate: {maxSurge: ${surge}, maxUnavailable: ${unavailable}}},
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [
    {name: web, image: 'nginx:1.27', resources: {requests: {cpu: 50m}}}]}}}}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: ${replicas},
  maxReplicas: 9, metrics: [{type: Resource, resource: {name: cpu,
    target: {type: Utilization, averageUtilization: ${40 + surge}}}}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: ${replicas}Gi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: task, labels: {app: task}}, spec: {
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}],
  containers: [{name: task, image: busybox, command: [sh, -c, 'sleep ${3 * surge}; exit 1']}]}}`;

const changes = [
  'kubectl set image deployment/web web=nginx:1.28',
  'kubectl set image deployment/web web=nginx:no-such-tag',
  'kubectl scale deployment/web --replicas=7',
  'kubectl delete --wait=false $(kubectl get pods -l app=web -o name | head -1)',
  'kubectl label --overwrite $(kubectl get pods -l app=web -o name | tail -1) app=stray',
];

const subjects: readonly Subject[] = [
  { name: 'labels', namespace: 'default', selector: 'app=web' },
  { name: 'life', pod: 'default/task' },
  { name: 'rollout', ref: 'Deployment/default/web' },
  { name: 'scaling', ref: 'HorizontalPodAutoscaler/default/web' },
  { name: 'volume', ref: 'PersistentVolumeClaim/default/data' },
  { name: 'lease', program: 'kube-scheduler' },
];

const listLine = `kubectl get pods,deployments,hpa,pvc,pv -o json >&2 && echo '---' >&2 &&
  kubectl get lease -n kube-system kube-scheduler -o json >&2`;

/** The values in a close-up, each paired with the value that kubectl printed. */
function* pairsOf(
  model: CloseUp | undefined,
  printed: readonly ApiObject[],
): Iterable<readonly [what: string, drawn: unknown, truth: unknown]> {
  const all = <T>(kind: string) => printed.filter((each) => each.kind === kind) as T[];
  const pods = all<Pod>('Pod').filter(({ metadata }) => !metadata.deletionTimestamp);
  const web = pods.filter(({ metadata }) => metadata.labels?.['app'] === 'web');
  const task = pods.find(({ metadata }) => metadata.name === 'task');
  switch (model?.name) {
    case 'labels': {
      // `kubectl get pods -l` lists terminating pods too.
      const labels = all<Pod>('Pod').map(({ metadata }) => metadata.labels?.['app']);
      yield ['found', model.found, labels.filter((app) => app === 'web').length];
      yield ['total', model.total, labels.length];
      return;
    }
    case 'life': {
      const [container] = model.containers;
      yield [
        'restarts',
        container?.restarts,
        task?.status?.containerStatuses?.[0]?.restartCount ?? 0,
      ];
      yield ['address', model.address, task?.status?.podIP ?? ''];
      yield ['node', model.pod.node, shortMachine(task?.spec?.nodeName ?? '')];
      return;
    }
    case 'rollout': {
      const { replicas = 0, strategy, template } = all<Deployment>('Deployment')[0]?.spec ?? {};
      const { maxSurge, maxUnavailable } = strategy?.rollingUpdate ?? {};
      const image = template?.spec?.containers[0]?.image;
      const ready = web.filter(({ status }) => status?.containerStatuses?.[0]?.ready === true);
      const last = model.columns.at(-1);
      yield ['replicas', model.replicas, replicas];
      yield ['most pods', model.limits?.maxPods, replicas + Number(maxSurge)];
      yield ['fewest ready', model.limits?.minReady, replicas - Number(maxUnavailable)];
      yield ['image', model.images?.now ?? 'nginx:1.27', image];

      const isNew = ({ spec }: Pod) => spec?.containers[0]?.image === image;
      yield ['new and ready', last?.ready, ready.filter(isNew).length];
      yield ['ready', last && last.ready + last.oldReady + last.leaving, ready.length];
      return;
    }
    case 'scaling': {
      const { spec, status } = all<HorizontalPodAutoscaler>('HorizontalPodAutoscaler')[0] ?? {};
      const use = status?.currentMetrics?.[0]?.resource?.current.averageUtilization;
      yield ['target', model.target, spec?.metrics?.[0]?.resource?.target.averageUtilization];
      yield [
        'range',
        `${model.minReplicas} ${model.maxReplicas}`,
        `${spec?.minReplicas} ${spec?.maxReplicas}`,
      ];
      if (status?.desiredReplicas)
        yield ['replicas', model.replicas.at(-1)?.value, status.desiredReplicas];
      if (use !== undefined) yield ['use', model.use.at(-1)?.value, use];
      return;
    }
    case 'volume': {
      const [claim] = all<PersistentVolumeClaim>('PersistentVolumeClaim');
      const [volume] = all<PersistentVolume>('PersistentVolume');
      yield ['claim', model.claim.phase, claim?.status?.phase];
      yield ['class', model.storageClass?.name, claim?.spec?.storageClassName];
      yield ['volume', model.volume?.name, volume?.metadata.name];
      yield ['size', model.volume?.size, volume?.spec?.capacity?.['storage']];
      if (task?.spec?.nodeName)
        yield ['node', model.volume?.place?.name, shortMachine(task.spec.nodeName)];
      return;
    }
    case 'lease': {
      const { holderIdentity, leaseDurationSeconds = 0 } = all<Lease>('Lease')[0]?.spec ?? {};
      yield ['holder', holderIdentity?.startsWith(`${model.holder}_`), true];
      yield ['duration', model.durationMs, 1000 * leaseDurationSeconds];
      return;
    }
    default:
      yield ['the close-up', 'missing', 'there'];
  }
}

/** Yields one line for each incorrect value in this seed's live close-ups. */
export function* findFalseLiveValues(seed: number): Iterable<string> {
  const random = createRandom(seed, 'live close-ups');
  const bench = new Workbench({ ...newRun('default', seed), equipped: true });
  const { live } = bench;
  bench.install('metrics');
  bench.apply(manifest(2 + random.below(4), 1 + random.below(3), random.below(2)));
  bench.wait(20);
  for (let round = 0; round < 4; round++) {
    const change = changes[random.below(changes.length)] ?? '';
    bench.run(change);
    bench.wait(random.below(20));

    const startMs = live.nowMs;
    const [list = '', lease = ''] = bench.attempt(listLine).errors.split('\n---\n');
    const printed: readonly ApiObject[] = [...JSON.parse(list).items, JSON.parse(lease)];
    for (const subject of subjects) {
      // kubectl takes a moment to run, so a value must have been displayed at some point while it
      // ran.
      const complaints = new Map<string, string>();
      for (let atMs = startMs; atMs <= live.nowMs; atMs += 5) {
        const pairs = [...pairsOf(live.scene.closeUp(subject, atMs), printed)];
        for (const [what, drawn, truth] of pairs)
          if (complaints.get(what) !== '')
            complaints.set(
              what,
              drawn === truth ? '' : `${what} is drawn as ${drawn}, and is ${truth}`,
            );
        if ([...complaints.values()].every((complaint) => complaint === '')) break;
      }

      for (const complaint of complaints.values())
        if (complaint !== '') yield `${subject.name} after ${change}: ${complaint}`;
    }
  }
}
