// The states of pods and of the objects that manage them.
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { isAlive, isReady } from '../../view/application.ts';
import { refOf, type Entry } from '../../view/catalog.ts';
import { daemonSetTable } from '../../closeups/match/nodes.ts';
import { scalingModel } from '../../closeups/scaling.ts';
import type { Snapshot } from '../../view/snapshot.ts';
import { kindTerms } from '../explainers/kinds.ts';
import { shortImage, shortList, shortMachine, shortPod } from '../../history/names.ts';
import type { DescribeState } from './state.ts';

const texts = defineTexts('state.workloads', {
  ready: { en: '{{name}} is Ready on {{node}}.', ko: '{{name, 은}} {{node}}에서 Ready 상태예요.' },
  unready: {
    en: "{{name}} is on {{node}} but isn't Ready.",
    ko: '{{name, 은}} {{node}}에 있지만 Ready가 아니에요.',
  },
  Succeeded: {
    en: '{{name}} ran to completion on {{node}}.',
    ko: '{{name, 은}} {{node}}에서 실행을 마쳤어요.',
  },
  Failed: {
    en: "{{name}} failed on {{node}}, and won't be restarted.",
    ko: '{{name, 은}} {{node}}에서 실패했고, 다시 시작되지 않아요.',
  },
  aboutEnded: {
    en: 'A **finished pod** uses no CPU or memory. You can read its logs until it is deleted.',
    ko: '**종료된 파드**는 CPU와 메모리를 쓰지 않아요. 삭제하기 전까지는 로그를 볼 수 있어요.',
  },
  aboutRestarts: {
    en: {
      one: 'The kubelet has **restarted** one of its containers once.',
      other: 'The kubelet has **restarted** its containers {{count}} times.',
    },
    ko: 'kubelet이 이 파드의 컨테이너를 {{count}}번 **재시작**했어요.',
  },
  aboutOwned: {
    en: 'Its **owner**, {{kind}} {{name}}, replaces it if it is deleted.',
    ko: '이 파드를 삭제하면 **소유자**인 {{kind, kind}} {{name, 이}} 새 파드를 만들어요.',
  },
  aboutBare: {
    en: 'It has no **owner**, so nothing replaces it if it is deleted or its node fails.',
    ko: '**소유자**가 없어서 삭제되거나 노드에 장애가 나도 새 파드가 생기지 않아요.',
  },
  aboutStatic: {
    en: 'This is a **static pod**. The kubelet runs it from a file on the node.',
    ko: '**스태틱 파드**예요. kubelet이 노드에 있는 파일을 읽어 실행해요.',
  },
  pods: {
    en: {
      one: '{{kind}} {{name}} has one ready pod.',
      other: '{{kind}} {{name}} has {{count}} ready pods.',
    },
    ko: '{{kind, kind}} {{name}}에 준비된 파드가 {{count}}개 있어요.',
  },
  somePods: {
    en: '{{kind}} {{name}} has {{count}} of {{desired}} desired pods ready.',
    ko: '{{kind, kind}} {{name}}의 의도한 파드 {{desired}}개 중 {{count}}개가 준비됐어요.',
  },
  noPods: {
    en: '{{kind}} {{name}} still exists, but has no pods.',
    ko: '{{kind, kind}} {{name, 은}} 남아 있지만 파드는 없어요.',
  },
  outdated: {
    en: 'The template of {{name}} has `{{image}}`, but the old image still runs in {{pods, and}}.',
    ko: '{{name}}의 템플릿은 `{{image}}` 이미지를 쓰지만 {{pods, and, 은}} 아직 이전 이미지를 써요.',
  },
  aboutTemplate: {
    en: 'A **ReplicaSet** uses its template only for new pods. A Deployment would replace the old ones.',
    ko: '**레플리카셋**은 새 파드를 만들 때만 템플릿을 써요. 기존 파드까지 교체하려면 디플로이먼트가 필요해요.',
  },
  aboutRevision: {
    en: 'A Deployment keeps one ReplicaSet per **revision**. The old ones stay, empty, for rollbacks.',
    ko: '디플로이먼트는 **리비전**마다 레플리카셋을 하나씩 둬요. 이전 것은 롤백에 쓰려고 빈 채로 남겨요.',
  },
  aboutStandIn: {
    en: "Terrarium doesn't know the {{image}} image, so a **stand-in** runs. The real one may differ.",
    ko: 'Terrarium이 모르는 {{image}} 이미지라서 **대역(stand-in)**이 실행돼요. 실제 동작은 다를 수 있어요.',
  },
  daemons: {
    en: 'DaemonSet {{name}} covers {{eligible}} of {{total}} nodes, and has a ready pod on {{ready}}.',
    ko: '노드 {{total}}개 중 {{eligible}}개가 {{name}} 데몬셋의 대상이고, {{ready}}개에 준비된 파드가 있어요.',
  },
  job: {
    en: 'Job {{name}} has {{succeeded}} succeeded, {{failed}} failed and {{active}} active pods.',
    ko: '{{name}} 잡의 파드는 성공 {{succeeded}}개, 실패 {{failed}}개, 진행 중 {{active}}개예요.',
  },
  done: { en: 'Job {{name}} ran to completion.', ko: '{{name}} 잡이 실행을 마쳤어요.' },
  scheduled: {
    en: 'CronJob {{name}} creates Jobs on the schedule `{{schedule}}`.',
    ko: '{{name}} 크론잡은 `{{schedule}}` 스케줄에 따라 잡을 만들어요.',
  },
  suspended: {
    en: 'CronJob {{name}} is suspended, so it creates no Jobs.',
    ko: '{{name}} 크론잡은 일시 중지되어 잡을 만들지 않아요.',
  },
  autoscaler: {
    en: 'The HPA keeps {{target}} between {{min}} and {{max, replica|replicas}}.',
    ko: 'HPA가 {{target}}의 레플리카를 {{min}}개에서 {{max}}개 사이로 유지해요.',
  },
});

function aboutPod({ metadata, status }: Pod) {
  const count = (status?.containerStatuses ?? []).reduce((sum, each) => sum + each.restartCount, 0);
  if (count > 0) return texts.aboutRestarts({ count });

  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  if (owner === undefined) return texts.aboutBare();
  if (owner.kind === 'Node') return texts.aboutStatic();
  return texts.aboutOwned({ kind: owner.kind, name: owner.name });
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
  const { catalog } = snapshot.application();
  const owners: readonly Entry<unknown>[] = [entry, ...catalog.ownedBy(entry, 'ReplicaSet')];
  const pods = owners.flatMap((owner) => catalog.ownedBy(owner, 'Pod')).filter(isAlive);
  const isRevision = kind === 'ReplicaSet' && object.metadata.ownerReferences !== undefined;

  const image = object.spec.template?.spec?.containers[0]?.image ?? '';
  const outdated = pods.filter((pod) => pod.object.spec.containers[0]?.image !== image);
  const wasEdited = (object.metadata.generation ?? 1) > 1;
  if (kind === 'ReplicaSet' && !isRevision && wasEdited && outdated.length > 0) {
    const names = shortList(outdated.map((pod) => shortPod(pod.name)));
    const sentence = texts.outdated({ name, image, pods: names });
    return { sentence, about: texts.aboutTemplate(), closeUp: 'loop' };
  }

  const count = pods.filter(isReady).length;
  const desired = object.spec.replicas ?? 1;
  let text = count === desired ? texts.pods : texts.somePods;
  if (desired === 0 && pods.length === 0) text = texts.noPods;

  const about = isRevision ? texts.aboutRevision() : kindTerms[kind as 'Deployment']();
  return { sentence: text({ kind, name, count, desired }), about, closeUp: 'loop' };
};

export const daemonSetState: DescribeState<'DaemonSet'> = (entry, snapshot) => {
  const { namespace, name, object } = entry;
  const nodes = daemonSetTable(snapshot, namespace, name)?.candidates ?? [];
  const eligible = nodes.filter(({ verdict }) => verdict === 'good').length;
  const ready = object.status?.numberReady ?? 0;
  return {
    sentence: texts.daemons({ name, eligible, ready, total: nodes.length }),
    about: kindTerms.DaemonSet(),
    closeUp: 'match',
  };
};

export const jobState: DescribeState<'Job'> = ({ name, object }) => {
  const { succeeded = 0, failed = 0, active = 0, completionTime } = object.status ?? {};
  const text = completionTime === undefined ? texts.job : texts.done;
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
