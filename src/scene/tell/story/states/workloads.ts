// The states of pods and of the objects that manage them.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { isAlive, isReady } from '../../../model/application.ts';
import { refOf } from '../../../model/catalog.ts';
import { daemonSetTable } from '../../../model/closeups/match/nodes.ts';
import { scalingModel } from '../../../model/closeups/workloads/scaling.ts';
import { jobHealth, stateOfOwner, workloadState } from '../../../model/facts/workload-state.ts';
import type { Snapshot } from '../../../model/snapshot.ts';
import { kindTerms } from '../explainers/kinds.ts';
import { shortImage, shortList, shortMachine, shortPod } from '../../../record/names.ts';
import type { DescribeState } from './state.ts';

const texts = defineTexts('state.workloads', {
  ready: '{{name}} is Ready on {{node}}.',
  unready: "{{name}} is on {{node}} but isn't Ready.",
  Succeeded: '{{name}} ran to completion on {{node}}.',
  Failed: "{{name}} failed on {{node}}, and won't be restarted.",
  aboutEnded: 'A **finished pod** uses no CPU or memory. It stays listed until it is deleted.',
  aboutRestarts: "The kubelet has **restarted** this pod's containers {{count, time|times}}.",
  aboutOwned: 'Its **owner**, {{kind}} {{name}}, replaces this pod if you delete it.',
  aboutBare: "This pod has no **owner**. Nothing replaces it if it's deleted or its node fails.",
  aboutStatic: 'This is a **static pod**. The kubelet runs it from a file on the node.',
  pods: '{{kind}} {{name}} has {{count, ready pod|ready pods}}.',
  somePods: '{{kind}} {{name}} has {{count, ready pod|ready pods}}, and should have {{desired}}.',
  noPods: '{{kind}} {{name}} is scaled to zero replicas.',
  outdated: 'The template of {{name}} has `{{image}}`, but another image is set in {{pods, pods}}.',
  aboutTemplate:
    'A **ReplicaSet** uses its template only for new pods. A Deployment would replace the old ones.',
  aboutRevision:
    'A Deployment keeps one ReplicaSet per **revision**. By default, ten old ones stay for rollbacks.',
  aboutStandIn:
    "Terrarium doesn't know the {{image}} image, so a **stand-in** runs. The real one may differ.",
  daemons:
    'DaemonSet {{name}} should run on {{eligible, node|nodes}}, and has {{ready, ready pod|ready pods}}.',
  job: 'Job {{name}} has {{succeeded}} succeeded, {{failed}} failed and {{active}} active pods.',
  done: 'Job {{name}} ran to completion.',
  scheduled: 'CronJob {{name}} is set to create Jobs on the schedule `{{schedule}}`.',
  suspended: 'CronJob {{name}} is suspended, so it creates no Jobs.',
  autoscaler: "The HPA's range for {{target}} is {{min}} to {{max, replica|replicas}}.",
});

/** A Job may give up instead, and what a custom resource does is unknown. */
const replacingKinds = ['ReplicaSet', 'ReplicationController', 'StatefulSet', 'DaemonSet'];

function aboutPod({ metadata, status }: Pod) {
  const count = (status?.containerStatuses ?? []).reduce((sum, each) => sum + each.restartCount, 0);
  if (count > 0) return texts.aboutRestarts({ count });

  const { ownerReferences: owners = [] } = metadata;
  if (owners.length === 0) return texts.aboutBare();

  const { kind = '', name = '' } = owners.find(({ controller }) => controller) ?? {};
  const isMirror = metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
  if (kind === 'Node' && isMirror) return texts.aboutStatic();
  return replacingKinds.includes(kind) && !metadata.deletionTimestamp
    ? texts.aboutOwned({ kind, name })
    : kindTerms.Pod();
}

/** Says so if one of the pod's containers only pretends to run its image. Ours have no real one. */
export function aboutStandIn(
  { metadata, spec }: Pod,
  snapshot: Snapshot,
  containers = spec.containers,
): Sentence | undefined {
  const { observed } = snapshot.application();
  const container = containers.find(
    ({ name, image = '' }) =>
      !image.startsWith('example.com/') &&
      observed.factsOf(metadata.uid ?? '', name)?.program === 'stand-in',
  );

  return container && texts.aboutStandIn({ image: shortImage(container.image ?? '') });
}

export const podState: DescribeState<'Pod'> = (entry, snapshot) => {
  const { spec, status } = entry.object;
  if (!spec.nodeName) return undefined;

  const params = { name: shortPod(entry.name), node: shortMachine(spec.nodeName) };
  const phase = status?.phase;
  const closeUp = phase === 'Pending' ? 'start' : 'life';
  if (phase === 'Succeeded' || phase === 'Failed')
    return { sentence: texts[phase](params), about: texts.aboutEnded(), closeUp };

  const text = isReady(entry) ? texts.ready : texts.unready;
  const about = aboutStandIn(entry.object, snapshot) ?? aboutPod(entry.object);
  return { sentence: text(params), about, closeUp };
};

export const replicasState: DescribeState<'Deployment' | 'ReplicaSet' | 'StatefulSet'> = (
  entry,
  snapshot,
) => {
  const { kind, name, object } = entry;
  const app = snapshot.application();
  const workload = app.asWorkload(entry.ref);
  if (workload === undefined) return undefined;

  const pods = workload.pods.filter(isAlive);
  const isRevision = kind === 'ReplicaSet' && object.metadata.ownerReferences !== undefined;

  const image = object.spec.template?.spec?.containers[0]?.image ?? '';
  const outdated = pods.filter((pod) => pod.object.spec.containers[0]?.image !== image);
  const wasEdited = (object.metadata.generation ?? 1) > 1;
  if (kind === 'ReplicaSet' && !isRevision && wasEdited && outdated.length > 0) {
    const names = shortList(outdated.map((pod) => shortPod(pod.name)));
    const sentence = texts.outdated({ name, image, pods: names });
    return { sentence, about: texts.aboutTemplate(), closeUp: 'loop' };
  }

  const { ready: count, wanted: desired } = workloadState(app, workload);
  let text = count === desired ? texts.pods : texts.somePods;
  if (desired === 0 && pods.length === 0) text = texts.noPods;

  const about = isRevision ? texts.aboutRevision() : kindTerms[kind as 'Deployment']();
  return { sentence: text({ kind, name, count, desired }), about, closeUp: 'loop' };
};

export const daemonSetState: DescribeState<'DaemonSet'> = (entry, snapshot) => {
  const { namespace, name, ref } = entry;
  const nodes = daemonSetTable(snapshot, namespace, name)?.candidates ?? [];
  const eligible = nodes.filter(({ verdict }) => verdict === 'good').length;
  const ready = stateOfOwner(snapshot.application(), ref)?.ready ?? 0;
  return {
    sentence: texts.daemons({ name, eligible, ready }),
    about: kindTerms.DaemonSet(),
    closeUp: 'match',
  };
};

export const jobState: DescribeState<'Job'> = ({ name, object }) => {
  const { succeeded = 0, failed = 0, active = 0 } = object.status ?? {};
  const text = jobHealth(object) === 'done' ? texts.done : texts.job;
  return {
    sentence: text({ name, succeeded, failed, active }),
    about: kindTerms.Job(),
    closeUp: 'loop',
  };
};

export const cronJobState: DescribeState<'CronJob'> = ({ name, object: { spec } }) => ({
  sentence: (spec?.suspend ? texts.suspended : texts.scheduled)({
    name,
    schedule: spec?.schedule ?? '',
  }),
  about: kindTerms.CronJob(),
  closeUp: 'loop',
});

export const autoscalerState: DescribeState<'HorizontalPodAutoscaler'> = (entry, snapshot) => {
  const { namespace, ref, object } = entry;
  if (object.spec === undefined) return undefined;

  const { scaleTargetRef, minReplicas: min = 1, maxReplicas: max } = object.spec;
  const hasChart = scalingModel(snapshot, { name: 'scaling', ref }) !== undefined;
  const uses = [refOf(scaleTargetRef.kind, namespace, scaleTargetRef.name)];
  return {
    sentence: texts.autoscaler({ target: scaleTargetRef.name, min, max }),
    about: kindTerms.HorizontalPodAutoscaler(),
    closeUp: hasChart ? 'scaling' : { name: 'match', objects: [{ ref, uses }] },
  };
};
