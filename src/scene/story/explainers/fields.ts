// Fields whose effect lies in the future or inside a container, so that no event shows it now.
import { defineTexts } from '#actions/text.ts';
import { diffFields } from '../../closeups/change.ts';
import type { Effect } from '../effects/effect.ts';
import { defineExplainer, isInFocus, type StoryContext } from '../explainer.ts';
import { aboutKind } from './kinds.ts';

const texts = defineTexts('explain.fields', {
  livenessProbe: {
    en: 'With `livenessProbe`, the kubelet checks the container periodically, and restarts it after repeated failures.',
    ko: '`livenessProbe`가 있으면 kubelet이 컨테이너를 주기적으로 검사하고, 계속 실패하면 재시작해요.',
  },
  readinessProbe: {
    en: 'With `readinessProbe`, the pod gets Service traffic only while the check passes.',
    ko: '`readinessProbe`가 있으면 검사를 통과하는 동안에만 파드가 서비스 트래픽을 받아요.',
  },
  startupProbe: {
    en: '`startupProbe` gives a slow application time to start before the other probes begin.',
    ko: '`startupProbe`는 다른 프로브가 시작되기 전에 애플리케이션이 뜰 시간을 줘요.',
  },
  lifecycle: {
    en: "`lifecycle` hooks run right after the container starts, or right before it's stopped.",
    ko: '`lifecycle` 훅은 컨테이너가 시작된 직후나 종료되기 직전에 실행돼요.',
  },
  priorityClassName: {
    en: "`priorityClassName` sets the pod's priority. A pod of higher priority can preempt it.",
    ko: '`priorityClassName`은 파드의 우선순위를 정해요. 우선순위가 더 높은 파드는 이 파드를 선점할 수 있어요.',
  },
  nodeName: {
    en: '`nodeName` pins the pod to one node, and bypasses the scheduler.',
    ko: '`nodeName`은 스케줄러를 거치지 않고 파드를 한 노드에 고정해요.',
  },
  nodeSelector: {
    en: '`nodeSelector` restricts the pod to nodes that have these labels.',
    ko: '`nodeSelector`는 이 레이블이 있는 노드에만 파드를 배치하게 해요.',
  },
  nodeAffinity: {
    en: '`nodeAffinity` picks nodes by their labels. Required terms filter, and preferred ones add to the score.',
    ko: '`nodeAffinity`는 레이블로 노드를 골라요. required는 필터링에, preferred는 점수에 쓰여요.',
  },
  podAffinity: {
    en: '`podAffinity` draws the pod toward nodes or zones that run matching pods.',
    ko: '`podAffinity`는 조건에 맞는 파드가 있는 노드나 존으로 파드를 모아요.',
  },
  podAntiAffinity: {
    en: '`podAntiAffinity` keeps the pod away from nodes or zones that run matching pods.',
    ko: '`podAntiAffinity`는 조건에 맞는 파드가 있는 노드나 존을 피하게 해요.',
  },
  topologySpreadConstraints: {
    en: '`topologySpreadConstraints` limits how unevenly pods are spread over nodes or zones.',
    ko: '`topologySpreadConstraints`는 파드가 노드나 존에 치우치는 정도를 제한해요.',
  },
  tolerations: {
    en: "`tolerations` allow the pod onto nodes with matching taints. They don't attract it.",
    ko: '`tolerations`는 해당 테인트가 있는 노드에도 배치를 허용해요. 그쪽으로 끌어당기지는 않아요.',
  },
  schedulingGates: {
    en: 'The scheduler ignores a pod for as long as it has `schedulingGates`.',
    ko: '`schedulingGates`가 있는 동안 스케줄러는 파드를 배치하지 않아요.',
  },
  schedulerName: {
    en: '`schedulerName` says which scheduler is responsible. All others ignore the pod.',
    ko: '`schedulerName`은 담당 스케줄러를 정해요. 다른 스케줄러는 이 파드를 무시해요.',
  },
  securityContext: {
    en: '`securityContext` sets the user, groups and privileges that the processes run with.',
    ko: '`securityContext`는 프로세스의 사용자, 그룹, 권한을 정해요.',
  },
  serviceAccountName: {
    en: '`serviceAccountName` is the identity that the pod uses with the API server.',
    ko: '`serviceAccountName`은 파드가 API 서버에 접근할 때 쓰는 신원이에요.',
  },
  automountServiceAccountToken: {
    en: '`automountServiceAccountToken` decides whether pods get an API token as a file.',
    ko: '`automountServiceAccountToken`은 파드에 API 토큰 파일을 마운트할지 정해요.',
  },
  imagePullSecrets: {
    en: '`imagePullSecrets` are the registry credentials that the kubelet pulls images with.',
    ko: '`imagePullSecrets`는 kubelet이 이미지를 받을 때 쓰는 레지스트리 자격 증명이에요.',
  },
  shareProcessNamespace: {
    en: "With `shareProcessNamespace`, the pod's containers can see and signal each other's processes.",
    ko: '`shareProcessNamespace`를 켜면 파드의 컨테이너끼리 프로세스를 보고 시그널을 보낼 수 있어요.',
  },
  hostAliases: {
    en: "The kubelet adds `hostAliases` to the pod's /etc/hosts.",
    ko: 'kubelet이 `hostAliases`를 파드의 /etc/hosts에 추가해요.',
  },
  dnsConfig: {
    en: "The kubelet merges `dnsConfig` into the pod's /etc/resolv.conf.",
    ko: 'kubelet이 `dnsConfig`를 파드의 /etc/resolv.conf에 반영해요.',
  },
  subPath: {
    en: '`subPath` mounts one file or directory of a volume instead of all of it.',
    ko: '`subPath`는 볼륨 전체 대신 파일이나 디렉터리 하나만 마운트해요.',
  },
  emptyDir: {
    en: 'An `emptyDir` starts empty and is deleted with the pod. The containers that mount it share it.',
    ko: '`emptyDir`은 빈 상태로 시작해 컨테이너끼리 공유하고, 파드와 함께 삭제돼요.',
  },
  hostPath: {
    en: 'A `hostPath` is a path on the node itself, so its data stays on that node.',
    ko: '`hostPath`는 노드 자체의 경로라서 데이터가 그 노드에만 남아요.',
  },
  projected: {
    en: 'A `projected` volume combines several sources in one directory.',
    ko: '`projected` 볼륨은 여러 소스를 한 디렉터리에 모아요.',
  },
  downwardAPI: {
    en: "A `downwardAPI` volume exposes the pod's own fields as files.",
    ko: '`downwardAPI` 볼륨은 파드 자신의 필드를 파일로 제공해요.',
  },
  resources: {
    en: 'The scheduler reserves the `requests` on a node. Any `limits` cap what the container can use.',
    ko: '스케줄러는 `requests`만큼 노드의 리소스를 예약해요. `limits`는 컨테이너가 쓸 수 있는 상한이에요.',
  },
  env: {
    en: '`env` sets environment variables, once, when the container starts.',
    ko: '`env`는 컨테이너가 시작할 때 한 번 환경 변수를 설정해요.',
  },
  command: {
    en: "`command` replaces the image's entrypoint. The container ends when that process does.",
    ko: '`command`는 이미지의 엔트리포인트를 대신해요. 이 프로세스가 끝나면 컨테이너도 끝나요.',
  },
  args: {
    en: "`args` replaces the image's default command or arguments.",
    ko: '`args`는 이미지의 기본 명령이나 인자를 대신해요.',
  },
  completions: {
    en: '`completions` is the number of pods that must succeed.',
    ko: '`completions`는 성공해야 하는 파드의 수예요.',
  },
  parallelism: {
    en: '`parallelism` is the number of pods that may run at the same time.',
    ko: '`parallelism`은 동시에 실행할 수 있는 파드의 수예요.',
  },
  completionMode: {
    en: 'In the Indexed `completionMode`, each pod gets an index to pick its share of the work.',
    ko: '`completionMode`가 Indexed이면 파드마다 맡을 작업을 고르는 인덱스를 받아요.',
  },
  podFailurePolicy: {
    en: '`podFailurePolicy` decides which failures are retried, ignored, or end the Job.',
    ko: '`podFailurePolicy`는 어떤 실패를 재시도하고, 무시하고, 잡 실패로 볼지 정해요.',
  },
  activeDeadlineSeconds: {
    en: 'After `activeDeadlineSeconds`, anything that is still running is stopped and counts as failed.',
    ko: '`activeDeadlineSeconds`가 지나면 실행 중인 것을 중단하고 실패로 처리해요.',
  },
  startingDeadlineSeconds: {
    en: "A run that can't start within `startingDeadlineSeconds` is skipped.",
    ko: '`startingDeadlineSeconds` 안에 시작하지 못한 실행은 건너뛰어요.',
  },
  concurrencyPolicy: {
    en: '`concurrencyPolicy` decides what happens when a run is due while the last one is still going.',
    ko: '`concurrencyPolicy`는 이전 실행이 끝나기 전에 다음 시각이 됐을 때의 동작을 정해요.',
  },
  strategy: {
    en: '`strategy` decides how pods are replaced when the template changes.',
    ko: '`strategy`는 템플릿이 바뀔 때 파드를 교체하는 방법을 정해요.',
  },
  updateStrategy: {
    en: '`updateStrategy` decides whether and how pods are replaced when the template changes.',
    ko: '`updateStrategy`는 템플릿이 바뀔 때 파드를 교체할지와 그 방법을 정해요.',
  },
  podManagementPolicy: {
    en: '`podManagementPolicy` decides whether pods start one after another, or all at once.',
    ko: '`podManagementPolicy`는 파드를 차례로 시작할지 한꺼번에 시작할지 정해요.',
  },
  persistentVolumeReclaimPolicy: {
    en: 'When its claim is deleted, `Retain` keeps the volume and its data, and `Delete` removes both.',
    ko: '클레임을 삭제하면 `Retain`은 볼륨과 데이터를 남기고, `Delete`는 둘 다 지워요.',
  },
  externalTrafficPolicy: {
    en: "With `Local`, a node sends external traffic only to its own pods. This preserves the client's IP.",
    ko: '`Local`이면 노드가 외부 트래픽을 자기 파드로만 보내고 클라이언트 IP를 유지해요.',
  },
  sessionAffinity: {
    en: '`sessionAffinity: ClientIP` sends each client to the same pod every time.',
    ko: '`sessionAffinity: ClientIP`는 같은 클라이언트를 항상 같은 파드로 보내요.',
  },
  immutable: {
    en: "The data of an `immutable` object can't be changed. You can only delete and recreate it.",
    ko: '`immutable` 오브젝트의 데이터는 바꿀 수 없고, 삭제한 뒤 다시 만들어야 해요.',
  },
  'pod-security.kubernetes.io/warn': {
    en: 'Pod Security admission now warns about pods that violate this level. The warning rejects nothing.',
    ko: '이제 파드 시큐리티 어드미션이 이 수준을 위반하는 파드에 경고해요. 경고만으로 거부하지는 않아요.',
  },
  'pod-security.kubernetes.io/audit': {
    en: 'Pod Security admission now notes violations of this level in the audit log.',
    ko: '이제 파드 시큐리티 어드미션이 이 수준의 위반을 감사 로그에 기록해요.',
  },
  'storageclass.kubernetes.io/is-default-class': {
    en: 'Claims that name no StorageClass get the one on which this annotation is `true`.',
    ko: '스토리지클래스를 지정하지 않은 클레임은 이 어노테이션이 `true`인 클래스를 사용해요.',
  },
});

type Field = keyof typeof texts;

/** From the most to the least specific. */
const fields = Object.keys(texts) as readonly Field[];
const maxFields = 2;
/** The keys of these maps are the user's own words, and no fields. */
const freeMaps = [
  'labels',
  'matchLabels',
  'annotations',
  'selector',
  'nodeSelector',
  'data',
  'stringData',
  'parameters',
];
/** In these kinds the same names mean something else. */
const unrelatedKinds =
  /^(CustomResourceDefinition|.*Role|.*Policy|\w+Claim|RuntimeClass|ResourceQuota|LimitRange|Endpoint.*|Event)$/;

function isAt(field: Field, path: readonly string[]): boolean {
  const at = path.indexOf(field);
  if (at < 0 || path[0] === 'status' || path.includes('volumeClaimTemplates')) return false;
  return field.includes('/') || !freeMaps.includes(path[at - 1] ?? '');
}

/** The explained fields that the user set in this write. Defaults don't count. */
function fieldsOf(effect: Effect<'write'>, story: StoryContext): readonly Field[] {
  const { before, object, arrival } = effect.data;
  if (aboutKind(object.kind) === undefined || unrelatedKinds.test(object.kind)) return [];
  const sent = before === undefined ? story.at(effect).request(arrival)?.request.body : object;
  const paths = diffFields(before, sent).flatMap(({ sign, path }) => (sign === '+' ? [path] : []));
  return fields.filter((field) => paths.some((path) => isAt(field, path)));
}

export const notableFields = defineExplainer({
  name: 'notable-fields',
  on: ['write'],
  beat: 'config',
  matches: (effect, story) =>
    effect.actor === 'user' &&
    ['create', 'update'].includes(effect.data.action) &&
    effect.data.subresource !== 'eviction' &&
    isInFocus(effect, story),
  *explain([effect], story) {
    const { event, actor, data } = effect;
    for (const field of fieldsOf(effect, story).slice(0, maxFields))
      yield {
        at: effect,
        sentence: texts[field](),
        closeUp: { name: 'change', key: data.key, event, actor, field },
        letters: [],
      };
  },
});
