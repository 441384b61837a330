// What stops applying when the user deletes an object that controls no pods.
import { defineText, defineTexts } from '#actions/text.ts';
import { kindAndName } from '../../closeups/match/objects.ts';
import { defineExplainer, deletionOf, nameOf } from '../explainer.ts';
import { isAction, isHelmRecord, type Effect } from '../effects/effect.ts';

const texts = defineTexts('explain.removal', {
  HorizontalPodAutoscaler: {
    en: "Autoscaling stops. Deleting an HPA doesn't change the number of replicas.",
    ko: '오토스케일링이 멈춰요. HPA를 삭제해도 레플리카 수는 바뀌지 않아요.',
  },
  Service: {
    en: "The Service's name and address stop working. Deleting a Service doesn't stop its pods.",
    ko: '서비스의 이름과 주소를 더는 쓸 수 없어요. 서비스를 삭제해도 파드는 멈추지 않아요.',
  },
  Ingress: {
    en: 'The hosts and paths of Ingress {{name}} are no longer routed.',
    ko: '{{name}} 인그레스의 호스트와 경로는 더 이상 라우팅되지 않아요.',
  },
  NetworkPolicy: {
    en: 'The rules of {{name}} no longer apply. A pod that no policy selects allows all traffic.',
    ko: '{{name}}의 규칙이 더는 적용되지 않아요. 어떤 정책에도 선택되지 않은 파드는 모든 트래픽을 허용해요.',
  },
  ConfigMap: {
    en: "Running containers keep the values they have. A new pod that requires {{name}} can't start.",
    ko: '실행 중인 컨테이너는 기존 값을 유지해요. {{name, 이}} 꼭 필요한 새 파드는 시작하지 못해요.',
  },
  ResourceQuota: {
    en: 'New objects in the namespace are no longer checked against these limits.',
    ko: '이 네임스페이스의 새 오브젝트에는 더 이상 이 한도가 적용되지 않아요.',
  },
  PodDisruptionBudget: {
    en: 'This budget no longer limits evictions.',
    ko: '이 PDB는 더 이상 축출을 막지 않아요.',
  },
  ServiceAccount: {
    en: "The tokens of ServiceAccount {{name}} stop working, and new pods can't use it.",
    ko: '{{name}} 서비스 어카운트의 토큰은 무효가 되고, 새 파드도 이 계정을 쓸 수 없어요.',
  },
  CronJob: { en: 'No more Jobs are scheduled.', ko: '더 이상 잡이 예약 실행되지 않아요.' },
  Pod: {
    en: "No controller owns pod {{name}}, so Kubernetes won't recreate it.",
    ko: '{{name}} 파드를 관리하는 컨트롤러가 없어서 자동으로 다시 만들어지지 않아요.',
  },
});

const recreated = defineText('explain.removal.recreated', {
  en: 'The control plane always recreates {{name}}.',
  ko: '{{name, 은}} 컨트롤 플레인이 항상 다시 만들어요.',
});
export const isBuiltIn = ({ object = '' }: Effect): boolean =>
  /^(ServiceAccount\/.*\/default|Service\/default\/kubernetes|ConfigMap\/.*\/kube-root-ca\.crt)$/.test(
    object,
  );

const byKind = new Map(
  Object.entries({ ...texts, Secret: texts.ConfigMap, LimitRange: texts.ResourceQuota }),
);

export const removal = defineExplainer({
  name: 'removal',
  on: ['write'],
  beat: 'deletion',
  matches: ({ actor, object, workload, data }, { followed }) =>
    actor === 'user' &&
    data.action === 'delete' &&
    object === workload &&
    object !== followed.pod &&
    byKind.has(data.object.kind),
  key: (effect) =>
    isBuiltIn(effect)
      ? 'built-in'
      : (byKind.get(effect.data.object.kind)?.({ name: '' }).key ?? ''),
  *explain([effect], story) {
    if (isBuiltIn(effect)) {
      const sentence = recreated({ name: kindAndName(effect.object ?? '') });
      return yield { at: effect, sentence, closeUp: 'change' };
    }

    const text = byKind.get(effect.data.object.kind);
    if (text !== undefined && !isHelmRecord(effect))
      yield {
        at: effect,
        sentence: text({ name: nameOf(effect.object) }),
        ...(effect.pod ? { closeUp: 'life' } : deletionOf(effect, story)),
        arrows: [],
      };
  },
});

const mirror = defineTexts('explain.mirror-pod', {
  recreates: {
    en: 'The kubelet creates {{name}} again, from its manifest file on the node.',
    ko: 'kubelet이 노드에 있는 매니페스트 파일로 {{name, 을}} 다시 만들어요.',
  },
  about: {
    en: "A **static pod** only has a mirror in the API. Deleting that doesn't stop its containers.",
    ko: '**스태틱 파드**는 API에 미러만 있어요. 미러를 삭제해도 컨테이너는 멈추지 않아요.',
  },
});

/** The kubelet restores the mirror of a static pod that the user deleted. */
export const mirrorPod = defineExplainer({
  name: 'mirror-pod',
  on: ['write'],
  beat: 'kubelet',
  matches: (effect, { effects }) =>
    effect.actor === 'kubelet' &&
    isAction(effect, 'create', 'Pod') &&
    effects.some(({ actor, object }) => actor === 'user' && object === effect.object),
  *explain([effect]) {
    const sentence = mirror.recreates({ name: nameOf(effect.object) });
    yield { sentence, about: mirror.about(), closeUp: 'change' };
  },
});
