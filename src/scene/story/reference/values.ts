// What a field's value means, for the fields that choose between a few behaviors.
import { defineTexts, type Sentence } from '#actions/text.ts';

const texts = defineTexts('value', {
  'accessModes=ReadWriteOnce': {
    en: '**ReadWriteOnce** limits a volume to one node. Several pods on that node can share it.',
    ko: '**ReadWriteOnce** 볼륨은 노드 하나에서만 쓸 수 있어요. 그 노드의 여러 파드가 함께 쓸 수는 있어요.',
  },
  'accessModes=ReadWriteOncePod': {
    en: '**ReadWriteOncePod** limits a volume to a single pod in the whole cluster.',
    ko: '**ReadWriteOncePod** 볼륨은 클러스터 전체에서 파드 하나만 쓸 수 있어요.',
  },
  'accessModes=ReadWriteMany': {
    en: '**ReadWriteMany** lets pods on several nodes write to the volume.',
    ko: '**ReadWriteMany** 볼륨에는 여러 노드의 파드가 함께 쓸 수 있어요.',
  },
  'accessModes=ReadOnlyMany': {
    en: '**ReadOnlyMany** lets pods on several nodes read the volume.',
    ko: '**ReadOnlyMany** 볼륨은 여러 노드의 파드가 함께 읽을 수 있어요.',
  },
  'reclaimPolicy=Retain': {
    en: 'The volume and its data stay after the claim is deleted.',
    ko: '클레임을 삭제해도 볼륨과 데이터는 남아요.',
  },
  'reclaimPolicy=Delete': {
    en: 'Deleting the claim also deletes the volume and its data.',
    ko: '클레임을 삭제하면 볼륨과 데이터도 삭제돼요.',
  },
  'volumeBindingMode=WaitForFirstConsumer': {
    en: "With **WaitForFirstConsumer**, the volume is chosen based on the pod's node.",
    ko: '**WaitForFirstConsumer** 모드에서는 파드가 배치될 노드에 맞춰 볼륨을 정해요.',
  },
  'volumeBindingMode=Immediate': {
    en: 'A claim gets its volume right away, before any pod is scheduled.',
    ko: '파드가 스케줄링되기 전에 클레임에 바로 볼륨을 할당해요.',
  },
  'restartPolicy=Never': {
    en: "The kubelet doesn't restart a container that exits.",
    ko: '컨테이너가 종료돼도 kubelet이 재시작하지 않아요.',
  },
  'restartPolicy=OnFailure': {
    en: 'The kubelet restarts a container only if it exits with an error.',
    ko: '컨테이너가 오류로 종료됐을 때만 kubelet이 재시작해요.',
  },
  'imagePullPolicy=Always': {
    en: 'The kubelet asks the registry about the image every time the container starts.',
    ko: '컨테이너를 시작할 때마다 kubelet이 레지스트리에서 이미지를 확인해요.',
  },
  'imagePullPolicy=IfNotPresent': {
    en: "The kubelet pulls the image only if the node doesn't have it.",
    ko: '노드에 이미지가 없을 때만 kubelet이 내려받아요.',
  },
  'imagePullPolicy=Never': {
    en: 'The kubelet never pulls the image. It must already be on the node.',
    ko: 'kubelet이 이미지를 내려받지 않아요. 노드에 미리 있어야 해요.',
  },
  'dnsPolicy=Default': {
    en: "The pod uses the node's DNS settings, so it can't resolve Service names.",
    ko: '파드가 노드의 DNS 설정을 써서 서비스 이름은 조회할 수 없어요.',
  },
  'dnsPolicy=None': {
    en: 'The pod uses only the DNS settings in `dnsConfig`.',
    ko: '파드가 `dnsConfig`의 DNS 설정만 써요.',
  },
  'type=Recreate': {
    en: 'All old pods stop before new ones start, which causes downtime.',
    ko: '이전 파드를 모두 종료한 뒤 새 파드를 시작해서 다운타임이 생겨요.',
  },
  'type=RollingUpdate': {
    en: 'Pods are replaced a few at a time.',
    ko: '파드를 몇 개씩 차례로 교체해요.',
  },
  'type=OnDelete': {
    en: 'A pod gets the new template only after you delete it.',
    ko: '파드를 직접 삭제해야 새 템플릿이 적용돼요.',
  },
  'type=ClusterIP': {
    en: 'The Service is reachable only from inside the cluster.',
    ko: '클러스터 안에서만 서비스에 접근할 수 있어요.',
  },
  'type=NodePort': {
    en: 'Every node also opens a port for the Service.',
    ko: '모든 노드가 이 서비스의 포트도 열어요.',
  },
  'type=LoadBalancer': {
    en: 'The Service asks a cloud or an add-on for an external address.',
    ko: '서비스가 클라우드나 애드온에 외부 주소를 요청해요.',
  },
  'type=kubernetes.io/tls': {
    en: 'A certificate and its private key, usually for an Ingress or Gateway to serve HTTPS.',
    ko: '인증서와 개인 키예요. 보통 인그레스나 게이트웨이가 HTTPS를 제공할 때 써요.',
  },
  'type=kubernetes.io/dockerconfigjson': {
    en: 'Registry credentials. The kubelet uses them for pods that list it in `imagePullSecrets`.',
    ko: '레지스트리 자격 증명이에요. 파드의 `imagePullSecrets`에 적으면 kubelet이 이미지를 받을 때 써요.',
  },
  'type=kubernetes.io/service-account-token': {
    en: 'A long-lived token for a ServiceAccount. The control plane fills it in.',
    ko: '서비스 어카운트의 장기 토큰이에요. 컨트롤 플레인이 값을 채워요.',
  },
  'externalTrafficPolicy=Local': {
    en: "A node sends outside traffic only to its own pods, which keeps the client's IP.",
    ko: '노드가 외부 트래픽을 자기 노드의 파드로만 보내서 클라이언트 IP가 유지돼요.',
  },
  'externalTrafficPolicy=Cluster': {
    en: "A node sends outside traffic to any pod, and hides the client's IP.",
    ko: '노드가 외부 트래픽을 어느 파드로든 보내고, 클라이언트 IP는 가려져요.',
  },
  'internalTrafficPolicy=Local': {
    en: "Traffic from a pod goes only to endpoints on that pod's node.",
    ko: '파드에서 보낸 트래픽은 같은 노드의 엔드포인트로만 가요.',
  },
  'sessionAffinity=ClientIP': {
    en: 'Connections from one client IP keep going to the same pod.',
    ko: '같은 클라이언트 IP의 연결은 계속 같은 파드로 가요.',
  },
  'pathType=Prefix': {
    en: 'Matches this path and every path below it.',
    ko: '이 경로와 그 하위 경로에 모두 일치해요.',
  },
  'pathType=Exact': { en: 'Matches only this exact path.', ko: '정확히 이 경로에만 일치해요.' },
  'concurrencyPolicy=Forbid': {
    en: 'No new Job starts while the previous one is still running.',
    ko: '이전 잡이 실행 중이면 새 잡을 시작하지 않아요.',
  },
  'concurrencyPolicy=Replace': {
    en: 'A new run deletes the Job that is still running.',
    ko: '새로 실행할 때 아직 실행 중인 잡을 삭제해요.',
  },
  'concurrencyPolicy=Allow': {
    en: 'A new Job starts even if the previous one is still running.',
    ko: '이전 잡이 실행 중이어도 새 잡을 시작해요.',
  },
  'podManagementPolicy=Parallel': {
    en: 'Pods start and stop together, without waiting for each other.',
    ko: '파드가 서로 기다리지 않고 한꺼번에 시작하고 종료돼요.',
  },
  'podManagementPolicy=OrderedReady': {
    en: 'Each pod starts only after the previous one is ready.',
    ko: '앞의 파드가 준비된 뒤에야 다음 파드가 시작돼요.',
  },
  'whenUnsatisfiable=DoNotSchedule': {
    en: 'The pod stays Pending rather than exceed the skew.',
    ko: '허용 편차를 넘게 되면 파드를 Pending 상태로 둬요.',
  },
  'whenUnsatisfiable=ScheduleAnyway': {
    en: "The scheduler prefers an even spread, but doesn't require it.",
    ko: '스케줄러가 고른 분산을 선호하지만 강제하지는 않아요.',
  },
  'qosClass=BestEffort': {
    en: 'No requests or limits. Such pods are usually evicted first when a node runs short.',
    ko: '요청량과 상한이 없어요. 노드의 리소스가 부족하면 보통 가장 먼저 축출돼요.',
  },
  'qosClass=Burstable': {
    en: 'Some requests or limits are set, but not equal ones for both CPU and memory.',
    ko: '요청량이나 상한이 있지만 CPU와 메모리 모두에서 둘이 같지는 않아요.',
  },
  'qosClass=Guaranteed': {
    en: 'Requests equal limits for CPU and memory. Such pods are evicted last.',
    ko: 'CPU와 메모리의 요청량이 상한과 같아요. 가장 나중에 축출돼요.',
  },
});

/** Undefined unless the value, or the only item of a list, is one of the field's known choices. */
export function describeValue(field: string, value: unknown): Sentence | undefined {
  const name = field === 'persistentVolumeReclaimPolicy' ? 'reclaimPolicy' : field;
  const key = `${name}=${String(value)}`;
  return Object.hasOwn(texts, key) ? texts[key as keyof typeof texts]() : undefined;
}
