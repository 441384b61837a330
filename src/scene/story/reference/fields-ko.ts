// Korean translations of api/meta/own-descriptions.ts and own-descriptions-core.ts, in the same
// format.

export const koreanFieldTexts: string = `
apiVersion 오브젝트의 필드를 정의하는 API 그룹과 버전이에요.
kind 오브젝트의 종류예요.
metadata 이름, 레이블, 어노테이션 등의 식별 정보예요.
spec 오브젝트의 의도한 상태예요.
status 클러스터가 마지막으로 보고한 현재 상태예요.
items 목록에 담긴 항목이에요.
conditions 항목별 상태를 True, False, Unknown으로 나타내요.
observedGeneration 이 상태에 반영된 spec의 세대 번호예요.
minReadySeconds 파드가 이 시간 동안 준비 상태여야 사용 가능으로 봐요.
revisionHistoryLimit 롤백용으로 보관할 이전 리비전 수예요.
lastTransitionTime 이 컨디션의 상태가 마지막으로 바뀐 시각이에요.
message 사람이 읽을 수 있는 자세한 설명이에요.
reason 원인을 나타내는 짧은 코드예요.
=core.v1.Pod IP 주소를 공유하는 컨테이너들을 한 노드에서 실행해요.
=core.v1.PodTemplate 파드 템플릿을 별도 오브젝트로 저장해요.
template 새 파드를 만들 때 쓰는 템플릿이에요.
=core.v1.PodTemplateSpec 컨트롤러가 파드를 만들 때 쓰는 템플릿이에요.
metadata 새 파드마다 붙는 레이블과 어노테이션이에요.
spec 새 파드마다 적용되는 컨테이너와 설정이에요.
=core.v1.PodSpec 파드의 컨테이너, 볼륨, 스케줄링 규칙을 정의해요.
activeDeadlineSeconds 이 시간이 지나면 파드를 중지하고 실패 처리해요.
affinity 노드 레이블이나 다른 파드의 위치에 따라 배치해요.
automountServiceAccountToken API 토큰을 컨테이너에 자동 마운트할지 정해요.
containers 파드의 애플리케이션을 실행하는 컨테이너예요.
dnsConfig 파드의 /etc/resolv.conf에 DNS 설정을 추가해요.
dnsPolicy 클러스터, 노드, 직접 설정 중 어느 DNS를 쓸지 정해요.
enableServiceLinks 서비스 주소를 환경 변수로 넣을지 정해요.
ephemeralContainers 실행 중인 파드에 디버깅용으로 넣는 임시 컨테이너예요.
hostAliases 파드의 /etc/hosts에 항목을 추가해요.
hostIPC 노드의 공유 메모리와 메시지 큐를 함께 쓸지 정해요.
hostNetwork 노드의 IP 주소와 포트를 그대로 쓸지 정해요.
hostPID 파드에서 노드의 프로세스를 볼 수 있는지 정해요.
hostUsers false면 파드의 root가 노드의 일반 사용자로 매핑돼요.
hostname 파드의 호스트 이름이에요. 기본값은 파드 이름이에요.
hostnameOverride DNS는 그대로 두고 파드 안의 호스트 이름만 바꿔요.
imagePullSecrets 프라이빗 레지스트리 인증에 쓰는 시크릿이에요.
initContainers 앱보다 먼저 차례로 실행돼요. 사이드카 외에는 끝나야 해요.
nodeName 실행할 노드예요. 직접 적지 않으면 스케줄러가 채워요.
nodeSelector 이 레이블이 모두 있는 노드에만 파드를 배치해요.
os 파드에 필요한 운영체제를 선언해요.
overhead 컨테이너 요청량 외에 런타임용으로 예약하는 리소스예요.
preemptionPolicy 우선순위가 낮은 파드를 선점할 수 있는지 정해요.
priority 프라이어리티클래스에서 가져온 우선순위 값이에요.
priorityClassName 스케줄링과 선점에 쓸 우선순위 클래스를 정해요.
readinessGates 파드가 준비되려면 True여야 하는 추가 컨디션이에요.
resourceClaims 파드 시작 전에 할당받아야 하는 GPU 등의 장치예요.
resources 파드 전체의 리소스 요청량과 상한을 정해요.
restartPolicy 종료된 컨테이너를 kubelet이 재시작할지 정해요.
runtimeClassName 런타임클래스로 컨테이너 런타임 설정을 골라요.
schedulerName 이 이름의 스케줄러만 파드를 노드에 배정해요.
schedulingGates 이 게이트가 모두 제거돼야 파드가 스케줄링돼요.
securityContext 파드 전체의 사용자, 그룹, 보안 기본값을 정해요.
serviceAccount serviceAccountName의 예전 이름이에요.
serviceAccountName 파드가 API 서버를 호출할 때 쓰는 신원이에요.
setHostnameAsFQDN 전체 DNS 이름을 호스트 이름으로 쓸지 정해요.
shareProcessNamespace 컨테이너끼리 서로의 프로세스를 볼 수 있는지 정해요.
subdomain 이 헤드리스 서비스 아래에 파드의 DNS 이름을 둬요.
terminationGracePeriodSeconds 강제 종료 전에 정상 종료를 기다리는 시간이에요.
tolerations 일치하는 테인트가 있는 노드에도 파드를 허용해요.
topologySpreadConstraints 파드를 여러 노드나 영역에 고르게 분산해요.
volumes 컨테이너가 마운트할 수 있는 볼륨을 선언해요.
=core.v1.PodDNSConfig 파드에 직접 지정하는 DNS 설정이에요.
nameservers 질의할 DNS 서버의 IP 주소예요.
options ndots 같은 리졸버 옵션이에요.
searches 짧은 이름을 조회할 때 뒤에 붙이는 도메인이에요.
=core.v1.PodDNSConfigOption /etc/resolv.conf의 옵션 하나예요.
name 바꿀 설정의 이름이에요.
value 설정에 지정할 값이에요.
=core.v1.HostAlias 파드의 /etc/hosts에 넣을 항목이에요.
hostnames 이 주소로 해석될 이름이에요.
ip 이름이 가리킬 IP 주소예요.
=core.v1.PodOS 파드에 필요한 운영체제예요.
name 운영체제가 다른 노드의 kubelet은 파드를 거부해요.
=core.v1.PodReadinessGate 파드 준비 상태의 추가 조건이에요.
conditionType True여야 하는 파드 컨디션이에요.
=core.v1.PodSchedulingGate 제거될 때까지 스케줄링을 막아요.
name 제거할 때 게이트를 구분하는 이름이에요.
=core.v1.PodResourceClaim 파드를 장치 클레임에 연결해요.
name 컨테이너가 이 클레임을 참조할 때 쓰는 이름이에요.
resourceClaimName 기존 리소스클레임을 써요. 파드끼리 공유할 수 있어요.
resourceClaimTemplateName 이 템플릿으로 파드 전용 리소스클레임을 만들어요.
=core.v1.LocalObjectReference 같은 네임스페이스의 오브젝트를 참조해요.
name 참조할 오브젝트의 이름이에요.
=core.v1.ObjectReference 다른 오브젝트를 참조해요.
name 참조할 오브젝트의 이름이에요.
namespace 참조할 오브젝트의 네임스페이스예요.
=core.v1.TypedLocalObjectReference 같은 네임스페이스의 오브젝트를 종류와 이름으로 참조해요.
apiGroup 참조할 오브젝트의 API 그룹이에요.
name 참조할 오브젝트의 이름이에요.
=core.v1.PodStatus 마지막으로 보고된 파드의 상태예요.
containerStatuses 각 앱 컨테이너의 상태예요.
initContainerStatuses 각 초기화 컨테이너의 상태예요.
ephemeralContainerStatuses 각 임시 컨테이너의 상태예요.
hostIP 파드가 있는 노드의 IP 주소예요.
podIP 파드의 컨테이너가 공유하는 IP 주소예요.
podIPs IP 패밀리별 파드 주소예요.
phase Pending, Running 등 파드의 라이프사이클 단계예요.
qosClass 요청량과 상한에 따라 정해지는 QoS 클래스예요.
startTime kubelet이 파드를 받아들인 시각이에요.
nominatedNodeName 대기 중인 파드가 선점 등으로 배정받을 후보 노드예요.
=core.v1.PodCondition 파드 상태의 한 항목이에요.
status 컨디션 충족 여부로 True, False, Unknown 중 하나예요.
type 이 컨디션이 나타내는 항목이에요.
=core.v1.NodeCondition 노드 상태의 한 항목이에요.
status 컨디션 충족 여부로 True, False, Unknown 중 하나예요.
type 이 컨디션이 나타내는 항목이에요.
=core.v1.ContainerStatus 마지막으로 보고된 컨테이너의 상태예요.
containerID 컨테이너 런타임이 부여한 ID예요.
image 컨테이너가 사용하는 이미지예요.
imageID 다이제스트 등으로 정확한 이미지를 나타내요.
lastState 컨테이너의 직전 실행이 어떻게 끝났는지 보여 줘요.
ready 컨테이너가 트래픽을 받을 준비가 됐는지 나타내요.
restartCount kubelet이 컨테이너를 재시작한 횟수예요.
started 시작 후 스타트업 프로브까지 통과했는지 나타내요.
state 컨테이너가 대기, 실행, 종료 중 어느 상태인지 나타내요.
=core.v1.ContainerState 컨테이너의 세 가지 상태 중 하나예요.
running 컨테이너가 실행 중일 때 표시돼요.
terminated 컨테이너가 종료되면 표시돼요.
waiting 컨테이너가 시작이나 재시작을 기다릴 때 표시돼요.
=core.v1.ContainerStateTerminated 컨테이너의 종료 정보예요.
exitCode 메인 프로세스의 종료 코드예요. 0이면 성공이에요.
=core.v1.Container 파드 안에서 이미지의 프로그램을 실행해요.
args 명령에 넘길 인자예요. 이미지의 CMD를 대체해요.
command 실행할 명령이에요. 이미지의 ENTRYPOINT를 대체해요.
env 컨테이너가 시작될 때 환경 변수를 설정해요.
envFrom 컨피그맵이나 시크릿의 모든 키를 환경 변수로 넣어요.
image 실행할 컨테이너 이미지예요.
imagePullPolicy kubelet이 이미지를 언제 내려받을지 정해요.
lifecycle 컨테이너 시작 직후나 중지 직전에 훅을 실행해요.
livenessProbe 이 검사가 계속 실패하면 컨테이너를 종료하고 restartPolicy를 적용해요.
name 파드 안에서 컨테이너를 구분하는 이름이에요.
ports 사용하는 포트를 알려요. 적지 않은 포트도 접근할 수 있어요.
readinessProbe 이 검사를 통과하는 동안만 서비스 트래픽을 받아요.
resizePolicy CPU나 메모리를 조정할 때 재시작할지 정해요.
resources CPU, 메모리 등의 요청량과 상한을 정해요.
restartPolicy 개별 재시작 정책이에요. Always인 초기화 컨테이너는 사이드카예요.
restartPolicyRules 종료 코드에 따라 재시작 여부를 정해요.
securityContext 컨테이너의 사용자와 권한이에요. 파드 설정보다 우선해요.
startupProbe 통과할 때까지 다른 프로브를 미루고, 계속 실패하면 컨테이너를 종료해요.
stdin 표준 입력을 열어 둘지 정해요.
stdinOnce 첫 연결이 끊기면 표준 입력을 닫을지 정해요.
terminationMessagePath 컨테이너가 종료되면 이 파일 내용을 상태에 기록해요.
terminationMessagePolicy 실패 시 종료 메시지가 없으면 로그를 쓸지 정해요.
tty 컨테이너에 터미널을 할당할지 정해요.
volumeDevices 볼륨을 원시 블록 장치로 컨테이너에 연결해요.
volumeMounts 파드의 볼륨을 컨테이너 안의 경로에 마운트해요.
workingDir 명령이 시작되는 디렉터리예요.
=core.v1.EphemeralContainer 실행 중인 파드를 디버깅하는 임시 컨테이너예요.
command 실행할 명령이에요. 이미지의 ENTRYPOINT를 대체해요.
image 실행할 컨테이너 이미지예요.
name 파드 안에서 컨테이너를 구분하는 이름이에요.
targetContainerName 프로세스를 들여다볼 대상 컨테이너예요.
=core.v1.ContainerResizePolicy 리소스 크기 조정을 적용하는 방식이에요.
resourceName 적용할 리소스로 cpu 또는 memory예요.
restartPolicy 이 리소스를 조정할 때 재시작할지 정해요.
=core.v1.ContainerPort 컨테이너가 수신할 포트예요.
containerPort 애플리케이션이 수신한다고 선언하는 포트예요.
hostIP hostPort를 바인딩할 노드 주소예요.
hostPort 노드의 이 포트를 컨테이너로 전달해요.
name 서비스와 프로브가 포트를 참조할 때 쓰는 이름이에요.
protocol 포트의 프로토콜이에요. 기본값은 TCP예요.
=core.v1.EnvVar 환경 변수 하나를 설정해요.
name 프로그램이 읽을 환경 변수 이름이에요.
value 변수 값이에요. $(NAME)은 앞선 변수 값으로 바뀌어요.
valueFrom 컨테이너가 시작될 때 다른 곳에서 값을 읽어 와요.
=core.v1.EnvVarSource 환경 변수 값을 가져올 곳이에요.
configMapKeyRef 컨피그맵의 키 하나에서 값을 읽어요.
fieldRef 다운워드 API로 파드 자신의 필드를 읽어요.
resourceFieldRef 컨테이너의 리소스 요청량이나 상한을 읽어요.
secretKeyRef 시크릿의 키 하나에서 값을 읽어요.
=core.v1.EnvFromSource 컨피그맵이나 시크릿을 환경 변수로 가져와요.
configMapRef 이 컨피그맵의 모든 키를 환경 변수로 넣어요.
prefix 각 변수 이름 앞에 이 문자열을 붙여요.
secretRef 이 시크릿의 모든 키를 환경 변수로 넣어요.
=core.v1.SecretKeySelector 시크릿에서 값 하나를 골라요.
key 값을 읽어 올 키예요.
name 읽어 올 시크릿이에요. 같은 네임스페이스에 있어야 해요.
optional 참조 대상이 없어도 컨테이너를 시작할지 정해요.
=core.v1.SecretEnvSource 시크릿을 환경 변수로 가져와요.
name 읽어 올 시크릿이에요. 같은 네임스페이스에 있어야 해요.
optional 참조 대상이 없어도 컨테이너를 시작할지 정해요.
=core.v1.SecretProjection 시크릿의 키를 프로젝티드 볼륨에 넣어요.
items 지정한 키만 원하는 경로에 파일로 만들어요.
name 읽어 올 시크릿이에요. 같은 네임스페이스에 있어야 해요.
optional 참조 대상이 없어도 컨테이너를 시작할지 정해요.
=core.v1.SecretVolumeSource 시크릿의 키를 파일로 제공해요.
defaultMode 파일 권한을 정해요. 기본값은 0644예요.
items 지정한 키만 원하는 경로에 파일로 만들어요.
optional 참조 대상이 없어도 컨테이너를 시작할지 정해요.
secretName 마운트할 시크릿이에요. 같은 네임스페이스에 있어야 해요.
=core.v1.ConfigMapKeySelector 컨피그맵에서 값 하나를 골라요.
key 값을 읽어 올 키예요.
name 읽어 올 컨피그맵이에요. 같은 네임스페이스에 있어야 해요.
optional 참조 대상이 없어도 컨테이너를 시작할지 정해요.
=core.v1.ConfigMapEnvSource 컨피그맵을 환경 변수로 가져와요.
name 읽어 올 컨피그맵이에요. 같은 네임스페이스에 있어야 해요.
optional 참조 대상이 없어도 컨테이너를 시작할지 정해요.
=core.v1.ConfigMapProjection 컨피그맵의 키를 프로젝티드 볼륨에 넣어요.
items 지정한 키만 원하는 경로에 파일로 만들어요.
name 읽어 올 컨피그맵이에요. 같은 네임스페이스에 있어야 해요.
optional 참조 대상이 없어도 컨테이너를 시작할지 정해요.
=core.v1.ConfigMapVolumeSource 컨피그맵의 키를 파일로 제공해요.
defaultMode 파일 권한을 정해요. 기본값은 0644예요.
items 지정한 키만 원하는 경로에 파일로 만들어요.
name 읽어 올 컨피그맵이에요. 같은 네임스페이스에 있어야 해요.
optional 참조 대상이 없어도 컨테이너를 시작할지 정해요.
=core.v1.KeyToPath 키 하나의 값을 파일로 만들어요.
key 값을 읽어 올 키예요.
mode 이 파일의 권한이에요. defaultMode보다 우선해요.
path 볼륨 안에서 파일이 놓일 상대 경로예요.
=core.v1.DownwardAPIVolumeSource 파드 정보를 파일로 제공해요.
defaultMode 파일 권한을 정해요. 기본값은 0644예요.
items 파드 필드를 하나씩 담을 파일 목록이에요.
=core.v1.DownwardAPIProjection 파드 정보를 프로젝티드 볼륨에 넣어요.
items 파드 필드를 하나씩 담을 파일 목록이에요.
=core.v1.DownwardAPIVolumeFile 파드 필드 하나를 파일로 만들어요.
fieldRef 다운워드 API로 파드 자신의 필드를 읽어요.
mode 이 파일의 권한이에요. defaultMode보다 우선해요.
path 볼륨 안에서 파일이 놓일 상대 경로예요.
resourceFieldRef 컨테이너의 리소스 요청량이나 상한을 읽어요.
=core.v1.ServiceAccountTokenProjection 만료 기한이 있는 서비스 어카운트 토큰을 파일로 제공해요.
audience 토큰의 수신 대상이에요. 다른 곳에서는 거부해야 해요.
expirationSeconds 토큰의 유효 기간이에요. 만료 전에 kubelet이 갱신해요.
path 볼륨 안에서 파일이 놓일 상대 경로예요.
=core.v1.ObjectFieldSelector 파드 자신의 필드 하나를 골라요.
fieldPath 읽어 올 파드 필드의 경로예요.
=core.v1.ResourceFieldSelector 컨테이너의 요청량이나 상한을 골라요.
containerName 리소스 값을 읽을 컨테이너예요.
divisor 값을 나타낼 단위예요. 나눈 결과는 올림해요.
resource 읽어 올 요청량 또는 상한이에요.
=core.v1.ResourceRequirements 리소스 요청량과 상한을 정해요.
claims 파드가 할당받은 장치를 이 컨테이너에 제공해요.
limits 사용 상한이에요. CPU가 넘으면 스로틀링되고, 메모리가 넘으면 강제 종료돼요.
requests 스케줄러가 노드에서 이만큼을 예약해요.
=core.v1.Probe kubelet이 주기적으로 실행하는 상태 검사예요.
exec 컨테이너에서 명령을 실행해요. 종료 코드 0이면 통과예요.
failureThreshold 이 횟수만큼 연속 실패하면 kubelet이 조치해요.
grpc gRPC 상태 검사를 호출해요. SERVING이면 통과예요.
httpGet HTTP GET을 보내요. 응답이 200~399면 통과예요.
initialDelaySeconds 컨테이너 시작 후 첫 검사까지 기다리는 시간이에요.
periodSeconds 검사를 반복하는 간격(초)이에요.
successThreshold 이 횟수만큼 연속 성공하면 다시 정상으로 봐요.
tcpSocket 포트에 TCP 연결이 되면 통과예요.
terminationGracePeriodSeconds 이 프로브의 실패로 종료할 때 쓸 유예 시간이에요.
timeoutSeconds 검사가 이 시간보다 오래 걸리면 실패예요.
=core.v1.HTTPGetAction kubelet이 보내는 HTTP GET 요청이에요.
host 파드 IP 대신 연결할 호스트예요.
httpHeaders 요청에 이 헤더를 추가해요.
path 요청할 URL 경로예요.
port 연결할 컨테이너 포트의 번호나 이름이에요.
scheme HTTP나 HTTPS를 골라요. 인증서는 검증하지 않아요.
=core.v1.HTTPHeader 요청과 함께 보낼 헤더예요.
name 보낼 헤더의 이름이에요.
value 헤더에 담을 값이에요.
=core.v1.TCPSocketAction kubelet이 시도하는 TCP 연결이에요.
host 파드 IP 대신 연결할 호스트예요.
port 연결할 컨테이너 포트의 번호나 이름이에요.
=core.v1.GRPCAction gRPC 상태 검사예요.
port gRPC 서버의 포트 번호예요.
service 상태를 확인할 gRPC 서비스예요.
=core.v1.ExecAction 컨테이너 안에서 실행하는 명령이에요.
command 실행할 프로그램과 인자예요. 셸이 자동으로 붙지는 않아요.
=core.v1.Lifecycle 컨테이너가 시작되고 중지될 때의 훅이에요.
postStart 시작 직후 실행돼요. 실패하면 컨테이너가 종료돼요.
preStop 종료 시그널을 보내기 전에 유예 시간 안에서 실행돼요.
stopSignal 컨테이너를 중지할 때 보내는 시그널이에요.
=core.v1.LifecycleHandler 훅이 수행할 동작이에요.
exec 컨테이너 안에서 명령을 실행해요.
httpGet HTTP GET 요청을 보내요.
sleep 컨테이너를 실행한 채로 정해진 시간을 기다려요.
=core.v1.SleepAction 라이프사이클 훅의 대기 동작이에요.
seconds 훅이 기다릴 시간(초)이에요.
=core.v1.SecurityContext 컨테이너 하나의 사용자와 권한을 정해요.
allowPrivilegeEscalation sudo 등으로 권한을 높일 수 있는지 정해요.
appArmorProfile 프로세스의 접근을 제한할 AppArmor 프로파일을 골라요.
capabilities 리눅스 권한(capability)을 개별로 더하거나 빼요.
privileged true면 컨테이너가 노드의 거의 모든 권한을 얻어요.
procMount /proc의 민감한 경로를 숨길지 정해요.
readOnlyRootFilesystem true면 마운트한 볼륨에만 쓸 수 있어요.
runAsGroup 프로세스를 이 기본 그룹 ID로 실행해요.
runAsNonRoot true면 root로 실행될 컨테이너는 시작하지 않아요.
runAsUser 이미지 설정 대신 이 사용자 ID로 실행해요.
seLinuxOptions 프로세스에 적용할 SELinux 레이블을 정해요.
seccompProfile 프로세스가 쓸 수 있는 시스템 콜을 정해요.
windowsOptions 윈도우 컨테이너에만 적용되는 보안 설정이에요.
=core.v1.PodSecurityContext 파드의 컨테이너에 공통으로 적용되는 보안 설정이에요.
appArmorProfile 프로세스의 접근을 제한할 AppArmor 프로파일을 골라요.
fsGroup 볼륨의 소유 그룹을 정하고 프로세스를 그 그룹에 넣어요.
fsGroupChangePolicy 마운트할 때마다 볼륨 소유권을 다시 설정할지 정해요.
runAsGroup 프로세스를 이 기본 그룹 ID로 실행해요.
runAsNonRoot true면 root로 실행될 컨테이너는 시작하지 않아요.
runAsUser 이미지 설정 대신 이 사용자 ID로 실행해요.
seLinuxOptions 프로세스에 적용할 SELinux 레이블을 정해요.
seccompProfile 프로세스가 쓸 수 있는 시스템 콜을 정해요.
supplementalGroups 프로세스를 이 보조 그룹에 추가해요.
supplementalGroupsPolicy 이미지에 정의된 그룹도 적용할지 정해요.
sysctls 이 파드의 커널 파라미터를 설정해요.
windowsOptions 윈도우 컨테이너에만 적용되는 보안 설정이에요.
=core.v1.Sysctl 커널 파라미터 하나를 설정해요.
name 바꿀 커널 파라미터예요.
value 파라미터에 지정할 값이에요.
=core.v1.Capabilities CAP_ 접두사 없이 적는 리눅스 권한이에요.
add 컨테이너에 이 리눅스 권한을 부여해요.
drop 이 리눅스 권한을 제거해요. ALL은 전부 제거해요.
=core.v1.SeccompProfile 시스템 콜 필터를 골라요.
localhostProfile 사용할 프로파일이에요. 노드에 미리 있어야 해요.
type 런타임 기본값, 노드의 프로파일, 제한 없음 중에 골라요.
=core.v1.AppArmorProfile AppArmor 프로파일을 골라요.
localhostProfile 사용할 프로파일이에요. 노드에 미리 있어야 해요.
type 런타임 기본값, 노드의 프로파일, 제한 없음 중에 골라요.
=core.v1.Volume 파드의 컨테이너가 마운트할 수 있는 스토리지예요.
awsElasticBlockStore AWS EBS 디스크를 써요. CSI로 대체됐어요.
azureDisk Azure 디스크를 써요. CSI로 대체됐어요.
azureFile Azure 파일 공유를 써요. CSI로 대체됐어요.
configMap 컨피그맵의 키를 파일로 제공해요.
csi CSI 드라이버에서 임시 볼륨을 직접 받아요.
downwardAPI 레이블 등 파드 자신의 정보를 파일로 제공해요.
emptyDir 컨테이너 재시작에도 유지되고 파드와 함께 삭제되는 공간이에요.
ephemeral 파드와 함께 삭제되는 PVC를 만들어요.
hostPath 파드가 실행되는 노드의 파일이나 디렉터리를 써요.
image 이미지의 파일을 읽기 전용 볼륨으로 제공해요.
iscsi iSCSI로 기존 디스크를 연결해요.
name volumeMounts에서 이 볼륨을 참조할 이름이에요.
nfs NFS 서버의 공유 디렉터리를 써요.
persistentVolumeClaim 파드가 삭제돼도 남는 PVC의 스토리지를 써요.
projected 시크릿, 컨피그맵, 토큰 등을 한 디렉터리에 모아요.
secret 시크릿의 키를 파일로 제공해요.
=core.v1.ProjectedVolumeSource 여러 소스를 한 디렉터리에 모아요.
defaultMode 파일 권한을 정해요. 기본값은 0644예요.
sources 볼륨에 파일을 제공할 소스예요.
=core.v1.VolumeProjection 프로젝티드 볼륨의 소스 하나예요.
configMap 컨피그맵의 키를 파일로 제공해요.
downwardAPI 레이블 등 파드 자신의 정보를 파일로 제공해요.
secret 시크릿의 키를 파일로 제공해요.
serviceAccountToken kubelet이 갱신하는 서비스 어카운트 토큰을 제공해요.
=core.v1.VolumeMount 컨테이너에 볼륨을 마운트해요.
mountPath 볼륨이 나타날 경로예요. 원래 있던 내용은 가려져요.
mountPropagation 새 마운트를 노드와 컨테이너가 공유할지 정해요.
name 파드의 볼륨 중 사용할 볼륨의 이름이에요.
readOnly true면 마운트한 볼륨에 쓸 수 없어요.
subPath 볼륨의 일부만 마운트해요. 컨피그맵·시크릿 변경은 반영 안 돼요.
subPathExpr subPath와 같지만 환경 변수를 쓸 수 있어요.
=core.v1.VolumeDevice 볼륨을 블록 장치로 연결해요.
devicePath 컨테이너에서 장치가 나타날 경로예요.
name 파드의 볼륨 중 사용할 볼륨의 이름이에요.
=core.v1.EmptyDirVolumeSource 빈 상태로 시작해 파드와 함께 삭제되는 디렉터리예요.
medium 파일을 디스크와 메모리 중 어디에 둘지 정해요.
sizeLimit 볼륨에 저장할 수 있는 용량을 제한해요.
=core.v1.HostPathVolumeSource 노드에 있는 파일이나 디렉터리예요.
path 노드 파일시스템에서의 경로예요.
type 경로에 무엇이 있어야 하는지, 없으면 만들지 정해요.
=core.v1.LocalVolumeSource 특정 노드의 디스크나 디렉터리예요.
path 노드 파일시스템에서의 경로예요.
=core.v1.NFSVolumeSource NFS로 공유되는 디렉터리예요.
path NFS 서버에서 공유하는 디렉터리예요.
readOnly true면 마운트한 볼륨에 쓸 수 없어요.
server 연결할 NFS 서버예요.
=core.v1.PersistentVolumeClaimVolumeSource 클레임에 바인딩된 볼륨을 써요.
claimName 사용할 PVC예요. 같은 네임스페이스에 있어야 해요.
readOnly true면 마운트한 볼륨에 쓸 수 없어요.
=core.v1.EphemeralVolumeSource 파드와 함께 생성되고 삭제되는 볼륨이에요.
volumeClaimTemplate 파드 전용 PVC를 만들 템플릿이에요.
=core.v1.CSIVolumeSource CSI 드라이버가 제공하는 임시 볼륨이에요.
driver 볼륨을 제공하는 CSI 드라이버예요.
volumeAttributes 드라이버에 전달할 설정이에요.
=core.v1.CSIPersistentVolumeSource CSI 드라이버가 제공하는 영구 스토리지예요.
driver 볼륨을 제공하는 CSI 드라이버예요.
fsType ext4 등 볼륨의 파일시스템이에요.
volumeAttributes 드라이버에 전달할 설정이에요.
volumeHandle 스토리지 시스템에서 쓰는 볼륨 ID예요.
=core.v1.Affinity 노드와 다른 파드를 기준으로 한 스케줄링 규칙이에요.
nodeAffinity 레이블을 기준으로 노드를 요구하거나 선호해요.
podAffinity 조건에 맞는 파드와 가까이 배치하게 해요.
podAntiAffinity 조건에 맞는 파드와 떨어뜨려 배치하게 해요.
=core.v1.NodeAffinity 노드 레이블을 기준으로 한 스케줄링 규칙이에요.
preferredDuringSchedulingIgnoredDuringExecution 조건에 맞는 노드를 선호하지만 다른 노드도 쓸 수 있어요.
requiredDuringSchedulingIgnoredDuringExecution 조건에 맞는 노드에만 배치해요. 실행 중인 파드는 그대로예요.
=core.v1.PodAffinity 다른 파드와 가까이 배치하는 규칙이에요.
preferredDuringSchedulingIgnoredDuringExecution 조건에 맞는 노드를 선호하지만 다른 노드도 쓸 수 있어요.
requiredDuringSchedulingIgnoredDuringExecution 조건에 맞는 노드에만 배치해요. 실행 중인 파드는 그대로예요.
=core.v1.PodAntiAffinity 다른 파드와 떨어뜨려 배치하는 규칙이에요.
preferredDuringSchedulingIgnoredDuringExecution 조건에 맞는 노드를 선호하지만 다른 노드도 쓸 수 있어요.
requiredDuringSchedulingIgnoredDuringExecution 조건에 맞는 노드에만 배치해요. 실행 중인 파드는 그대로예요.
=core.v1.NodeSelector 레이블이나 필드로 노드를 선택해요.
nodeSelectorTerms 노드가 이 조건 중 하나 이상을 만족해야 해요.
=core.v1.NodeSelectorTerm 노드가 모두 만족해야 하는 규칙의 묶음이에요.
matchExpressions 모두 만족해야 하는 레이블 규칙이에요.
matchFields 레이블 대신 노드의 metadata.name을 비교해요.
=core.v1.NodeSelectorRequirement 노드를 선택하는 규칙 하나예요.
key 확인할 노드 레이블이나 필드예요.
operator In, NotIn, Exists, Gt 등의 비교 방식이에요.
values 연산자로 비교할 값이에요.
=core.v1.PreferredSchedulingTerm 가중치가 있는 노드 선호 조건이에요.
preference 이 조건에 맞는 노드가 더 높은 점수를 받아요.
weight 노드 점수에 반영할 가중치(1~100)예요.
=core.v1.WeightedPodAffinityTerm 가중치가 있는 파드 간 배치 조건이에요.
podAffinityTerm 기준이 될 파드와 같은 위치로 볼 범위를 정해요.
weight 노드 점수에 반영할 가중치(1~100)예요.
=core.v1.PodAffinityTerm 기준이 될 파드와 같은 위치로 볼 범위를 정해요.
labelSelector 가까이 두거나 피할 파드를 선택해요.
matchLabelKeys 이 레이블의 값이 자신과 같은 파드만 고려해요.
mismatchLabelKeys 이 레이블의 값이 자신과 다른 파드만 고려해요.
namespaceSelector 이 셀렉터에 맞는 네임스페이스에서 파드를 찾아요.
namespaces 파드를 찾을 네임스페이스예요. 기본값은 자신이 속한 곳이에요.
topologyKey 이 레이블의 값이 같은 노드를 한 위치로 봐요.
=core.v1.Toleration 일치하는 테인트가 있는 노드에도 파드를 허용해요.
effect 허용할 테인트 효과예요. 비우면 모든 효과예요.
key 허용할 테인트 키예요. 비우면 모든 키예요.
operator Equal은 값이 같아야 하고, Exists는 값을 보지 않아요.
tolerationSeconds NoExecute 테인트가 생기고 이 시간이 지나면 축출돼요.
value 허용할 테인트 값이에요.
=core.v1.TopologySpreadConstraint 파드를 노드나 영역 등 여러 위치에 분산해요.
labelSelector 위치마다 개수를 셀 파드를 선택해요.
matchLabelKeys 이 레이블의 값이 자신과 같은 파드만 고려해요.
maxSkew 파드가 가장 적은 위치와의 개수 차이 허용치예요.
minDomains 위치가 이보다 적으면 각각 maxSkew개까지만 배치해요.
nodeAffinityPolicy 노드 어피니티에 맞지 않는 노드도 계산할지 정해요.
nodeTaintsPolicy 허용하지 않은 테인트가 있는 노드도 계산할지 정해요.
topologyKey 이 레이블의 값이 같은 노드를 한 위치로 봐요.
whenUnsatisfiable 분산 조건을 못 지킬 때 대기할지 배치할지 정해요.
=core.v1.Service 계속 바뀌는 파드 집합에 고정된 이름을 제공해요.
=core.v1.ServiceSpec 서비스의 대상 파드, 포트, 노출 방식을 정의해요.
allocateLoadBalancerNodePorts LoadBalancer 서비스에 노드 포트도 할당할지 정해요.
clusterIP 서비스의 가상 IP예요. None이면 DNS가 파드 IP를 알려 줘요.
clusterIPs IP 패밀리별 클러스터 IP예요.
externalIPs 이 주소로 온 트래픽도 받아요. 지원 중단된 필드예요.
externalName 서비스의 DNS 이름을 이 호스트의 별칭으로 만들어요.
externalTrafficPolicy Local이면 외부 트래픽을 받은 노드의 파드로만 보내요.
healthCheckNodePort 로드 밸런서가 파드가 있는 노드를 확인하는 포트예요.
internalTrafficPolicy Local이면 내부 트래픽을 같은 노드의 파드로만 보내요.
ipFamilies IPv4와 IPv6 중 무엇을 어떤 순서로 쓸지 정해요.
ipFamilyPolicy 단일 스택과 이중 스택 중 무엇을 쓸지 정해요.
loadBalancerClass 서비스를 처리할 로드 밸런서 구현을 골라요.
loadBalancerIP 로드 밸런서 주소를 지정해요. 지원 중단된 필드예요.
loadBalancerSourceRanges 로드 밸런서에 접근할 수 있는 IP 대역을 제한해요.
ports 서비스 포트를 파드의 포트에 연결해요.
publishNotReadyAddresses 준비되지 않은 파드도 DNS와 트래픽 대상에 넣을지 정해요.
selector 이 레이블이 모두 있는 파드로 트래픽을 보내요.
sessionAffinity ClientIP면 같은 클라이언트를 같은 파드로 보내요.
sessionAffinityConfig 클라이언트를 같은 파드에 고정할 시간을 정해요.
trafficDistribution 클라이언트와 같은 영역이나 노드의 파드를 우선해요.
type ClusterIP, NodePort 등 서비스 노출 방식을 정해요.
=core.v1.ServicePort 서비스 포트 하나를 파드 포트에 연결해요.
appProtocol 포트의 애플리케이션 프로토콜을 프록시에 알려요.
name 포트 이름이에요. 포트가 여러 개면 필수예요.
nodePort 모든 노드의 이 포트로 서비스를 노출해요.
port 클라이언트가 서비스에 접속할 때 쓰는 포트예요.
protocol 포트의 프로토콜이에요. 기본값은 TCP예요.
targetPort 트래픽을 전달할 파드 포트의 번호나 이름이에요.
=core.v1.ServiceStatus 마지막으로 보고된 서비스의 상태예요.
loadBalancer 로드 밸런서가 준비되면 그 주소가 표시돼요.
=core.v1.Endpoints 서비스의 백엔드 목록이에요. 엔드포인트슬라이스로 대체됐어요.
subsets 제공하는 포트별로 묶은 백엔드 주소예요.
=core.v1.ConfigMap 파드가 읽을 기밀이 아닌 설정을 저장해요.
binaryData Base64로 인코딩한 바이너리 값이에요.
data 파드가 환경 변수나 파일로 읽을 키와 값이에요.
immutable true면 삭제하고 다시 만들어야 데이터를 바꿀 수 있어요.
=core.v1.Secret 비밀번호나 키처럼 민감한 값을 저장해요.
data Base64로 인코딩한 값이에요. 암호화는 아니에요.
immutable true면 삭제하고 다시 만들어야 데이터를 바꿀 수 있어요.
stringData 평문으로 적으면 API 서버가 data에 합쳐 줘요.
type 시크릿의 용도예요. 용도에 따라 필수 키가 달라요.
=core.v1.Namespace 오브젝트를 묶어 이름, 권한, 쿼터의 범위를 나눠요.
=core.v1.Node 파드를 실행하는 머신을 나타내요.
=core.v1.NodeSpec 노드의 스케줄링과 네트워크 설정이에요.
podCIDR 이 노드의 파드용으로 할당된 IP 대역이에요.
podCIDRs IP 패밀리별 파드 IP 대역이에요.
providerID 클라우드 공급자가 머신을 식별하는 ID예요.
taints 맞는 톨러레이션이 없는 파드를 배제해요.
unschedulable true면 새 파드를 배치하지 않아요. cordon으로 설정해요.
=core.v1.Taint 톨러레이션이 없는 파드를 배제해요.
effect 배치를 막을지, 가급적 피할지, 축출까지 할지 정해요.
key 톨러레이션과 비교할 키예요.
value 톨러레이션과 비교할 값이에요.
=core.v1.NodeStatus 마지막으로 보고된 노드의 상태예요.
addresses 노드의 IP 주소와 호스트 이름이에요.
allocatable 시스템 예약분을 빼고 파드가 요청할 수 있는 총량이에요.
capacity 시스템 예약분을 포함한 노드의 전체 리소스예요.
images 노드에 캐시된 컨테이너 이미지예요.
nodeInfo 노드의 운영체제와 소프트웨어 버전이에요.
=core.v1.ServiceAccount 파드가 API 서버를 호출할 때 쓰는 신원이에요.
automountServiceAccountToken API 토큰을 컨테이너에 자동 마운트할지 정해요.
imagePullSecrets 이 어카운트의 파드에 기본으로 넣을 레지스트리 시크릿이에요.
secrets 이 어카운트에 연결된 시크릿을 적던 예전 방식의 목록이에요.
=core.v1.PersistentVolumeClaim 파드가 삭제돼도 남는 스토리지를 요청해요.
=core.v1.PersistentVolumeClaimSpec 클레임에 필요한 크기, 클래스, 접근 모드예요.
accessModes 한 노드, 여러 노드, 한 파드 등 마운트 범위를 정해요.
dataSource 스냅샷이나 다른 클레임의 데이터로 새 볼륨을 채워요.
dataSourceRef 스냅샷, 클레임, 커스텀 리소스로 새 볼륨을 채워요.
resources 클레임에 필요한 스토리지 용량을 정해요.
selector 레이블이 맞는 기존 볼륨에만 바인딩해요.
storageClassName 요청할 스토리지클래스예요. 빈 문자열은 동적 프로비저닝을 꺼요.
volumeAttributesClassName 처리량처럼 바꿀 수 있는 볼륨 설정을 적용해요.
volumeMode 파일시스템과 원시 블록 장치 중에 골라요.
volumeName 클레임을 이 퍼시스턴트볼륨에 바인딩해요.
=core.v1.VolumeResourceRequirements 클레임에 필요한 스토리지 용량이에요.
requests 볼륨이 최소한 이 크기여야 해요.
=core.v1.PersistentVolumeClaimStatus 마지막으로 보고된 클레임의 상태예요.
capacity 바인딩된 볼륨의 실제 크기예요.
phase 바인딩 상태로 Pending, Bound, Lost 중 하나예요.
=core.v1.PersistentVolume 클레임 하나에 바인딩할 수 있는 스토리지예요.
=core.v1.PersistentVolumeSpec 스토리지의 위치와 바인딩 조건을 정의해요.
accessModes 한 노드, 여러 노드, 한 파드 등 마운트 범위를 정해요.
capacity 볼륨의 크기예요. 클레임의 요청량과 비교해요.
claimRef 볼륨을 이 클레임 전용으로 예약해요.
csi CSI 드라이버가 관리하는 스토리지를 써요.
hostPath 파드가 실행되는 노드의 파일이나 디렉터리를 써요.
local nodeAffinity로 지정한 노드의 디스크를 써요.
mountOptions 노드에 볼륨을 마운트할 때 쓰는 옵션이에요.
nfs NFS 서버의 공유 디렉터리를 써요.
nodeAffinity 이 볼륨을 쓰는 파드는 조건에 맞는 노드에만 배치돼요.
persistentVolumeReclaimPolicy 클레임이 삭제된 뒤 데이터를 남길지 정해요.
storageClassName 클래스가 같은 클레임만 이 볼륨에 바인딩돼요.
volumeMode 파일시스템과 원시 블록 장치 중에 골라요.
=core.v1.VolumeNodeAffinity 볼륨을 쓸 수 있는 노드를 제한해요.
required 볼륨을 쓰려면 노드가 이 조건을 만족해야 해요.
=core.v1.PersistentVolumeStatus 마지막으로 보고된 볼륨의 상태예요.
phase Available, Bound, Released 등 볼륨의 단계예요.
=core.v1.ResourceQuota 네임스페이스의 리소스 총량과 오브젝트 수를 제한해요.
=core.v1.ResourceQuotaSpec 쿼터의 한도와 집계 대상을 정의해요.
hard 네임스페이스 합계가 이 한도를 넘게 되는 요청은 거부돼요.
scopeSelector 우선순위 클래스 등 조건에 맞는 오브젝트만 집계해요.
scopes 이 범주에 모두 속하는 오브젝트만 집계해요.
=core.v1.ResourceQuotaStatus 쿼터의 한도와 현재 사용량이에요.
hard 네임스페이스 합계가 이 한도를 넘게 되는 요청은 거부돼요.
used 한도별로 현재 집계된 양이에요.
=core.v1.LimitRange 네임스페이스 내 개별 오브젝트의 리소스 기본값과 범위를 정해요.
=core.v1.LimitRangeSpec 리소스 기본값과 허용 범위를 정의해요.
limits 어드미션 때 적용할 기본값과 범위예요. 기존 파드는 그대로예요.
=core.v1.LimitRangeItem 한 종류의 대상에 적용할 기본값과 범위예요.
default 상한을 적지 않은 컨테이너에 넣을 기본 상한이에요.
defaultRequest 요청량과 상한이 없는 컨테이너에 넣을 기본 요청량이에요.
max 이보다 큰 요청량이나 상한은 거부돼요.
maxLimitRequestRatio 상한이 요청량의 몇 배까지 가능한지 정해요.
min 이보다 작은 요청량이나 상한은 거부돼요.
type 컨테이너, 파드, PVC 중 적용 대상을 정해요.
=core.v1.ReplicationController 같은 파드를 일정 수 유지해요. 레플리카셋의 이전 형태예요.
=core.v1.ReplicationControllerSpec 어떤 파드를 몇 개 실행할지 정의해요.
replicas 컨트롤러가 파드를 만들거나 지워 이 개수를 유지해요.
selector 관리할 파드를 찾아요. 템플릿의 레이블과 맞아야 해요.
template 새 파드를 만들 때 쓰는 템플릿이에요.
=core.v1.Binding 파드를 노드에 배정해요.
target 파드를 실행할 노드예요.
=core.v1.ComponentStatus 컨트롤 플레인 컴포넌트의 상태예요. 지원 중단됐어요.
=core.v1.Event 오브젝트에 일어난 일을 잠시 보관하는 기록이에요.
involvedObject 이벤트의 대상 오브젝트예요.
=meta.v1.ObjectMeta 오브젝트의 식별 정보와 레이블, 소유자를 담아요.
annotations 도구가 읽는 부가 정보예요. 셀렉터로는 찾을 수 없어요.
creationTimestamp API 서버가 오브젝트를 생성한 시각이에요.
deletionGracePeriodSeconds 삭제 요청 후 정상 종료에 주어지는 시간이에요.
deletionTimestamp 삭제 중이라는 표시예요. 정리가 끝나면 제거돼요.
finalizers 이 항목이 모두 제거돼야 삭제가 끝나요.
generateName 이 접두사에 임의의 문자를 붙여 이름을 만들어요.
generation 의도한 상태가 바뀔 때마다 증가해요.
labels 셀렉터가 오브젝트를 찾을 때 쓰는 키와 값이에요.
managedFields 서버 사이드 적용을 위해 필드별 관리자를 기록해요.
name 같은 종류의 오브젝트를 구분하는 이름이에요. 바꿀 수 없어요.
namespace 오브젝트가 속한 네임스페이스예요.
ownerReferences 이 소유자가 모두 사라지면 가비지 컬렉터가 삭제해요.
resourceVersion 수정할 때마다 바뀌어 업데이트 충돌을 감지해요.
uid 고유 ID예요. 같은 이름으로 다시 만들어도 달라져요.
=meta.v1.OwnerReference 오브젝트를 소유자에 연결해요.
blockOwnerDeletion 소유자의 포그라운드 삭제가 이 오브젝트를 기다릴지 정해요.
controller 이 소유자가 오브젝트를 관리하는지 나타내요.
name 소유자 오브젝트의 이름이에요.
uid 소유자의 고유 ID예요. 이름만 같은 것과 구분해요.
=meta.v1.Condition 오브젝트 상태의 한 항목이에요.
status 컨디션 충족 여부로 True, False, Unknown 중 하나예요.
type 이 컨디션이 나타내는 항목이에요.
=meta.v1.LabelSelector 레이블로 오브젝트를 선택해요. 비어 있으면 전부 선택해요.
matchExpressions 모두 만족해야 하는 레이블 규칙이에요.
matchLabels 이 레이블이 모두 있는 오브젝트를 선택해요.
=meta.v1.LabelSelectorRequirement 레이블 셀렉터의 규칙 하나예요.
key 확인할 레이블의 키예요.
operator In, NotIn, Exists 등의 비교 방식이에요.
values 연산자로 비교할 값이에요.
=apps.v1.Deployment 같은 파드를 일정 수 유지하고 새 버전을 롤아웃해요.
=apps.v1.DeploymentSpec 실행할 파드와 개수, 업데이트 방식을 정의해요.
paused true인 동안에는 템플릿 변경을 롤아웃하지 않아요.
progressDeadlineSeconds 이 시간 동안 진전이 없으면 실패로 표시해요. 롤백은 안 해요.
replicas 컨트롤러가 파드를 만들거나 지워 이 개수를 유지해요.
selector 관리할 파드를 찾아요. 템플릿의 레이블과 맞아야 해요.
strategy 템플릿이 바뀔 때 기존 파드를 교체하는 방식을 정해요.
template 새 파드의 템플릿이에요. 바꾸면 롤아웃이 시작돼요.
=apps.v1.DeploymentStrategy 디플로이먼트가 파드를 교체하는 방식이에요.
rollingUpdate 롤링 업데이트가 한 번에 교체할 파드 수를 제한해요.
type RollingUpdate는 점차, Recreate는 모두 끈 뒤 교체해요.
=apps.v1.RollingUpdateDeployment 롤링 업데이트의 속도를 정해요.
maxSurge 업데이트 중 의도한 수보다 더 만들 수 있는 파드 수예요.
maxUnavailable 업데이트 중 사용 불가여도 되는 파드 수예요.
=apps.v1.DeploymentStatus 디플로이먼트의 파드 수와 롤아웃 진행 상황이에요.
availableReplicas minReadySeconds 이상 준비 상태인 파드 수예요.
readyReplicas 준비된 파드 수예요.
replicas 준비 여부와 관계없이 지금 있는 파드 수예요.
terminatingReplicas 종료 중인 파드 수예요.
unavailableReplicas 아직 없거나 사용할 수 없는 파드 수예요.
updatedReplicas 최신 템플릿과 일치하는 파드 수예요.
=apps.v1.ReplicaSetStatus 레플리카셋의 파드 현황이에요.
availableReplicas minReadySeconds 이상 준비 상태인 파드 수예요.
readyReplicas 준비된 파드 수예요.
replicas 준비 여부와 관계없이 지금 있는 파드 수예요.
=apps.v1.StatefulSetStatus 스테이트풀셋의 파드 수와 롤아웃 진행 상황이에요.
availableReplicas minReadySeconds 이상 준비 상태인 파드 수예요.
currentRevision 마지막으로 롤아웃을 마친 리비전이에요.
readyReplicas 준비된 파드 수예요.
replicas 준비 여부와 관계없이 지금 있는 파드 수예요.
updateRevision 최신 템플릿의 리비전이에요.
updatedReplicas 최신 템플릿과 일치하는 파드 수예요.
=apps.v1.ReplicaSet 같은 파드를 정해진 수만큼 유지해요.
=apps.v1.ReplicaSetSpec 어떤 파드를 몇 개 실행할지 정의해요.
replicas 컨트롤러가 파드를 만들거나 지워 이 개수를 유지해요.
selector 관리할 파드를 찾아요. 템플릿의 레이블과 맞아야 해요.
template 새 파드의 템플릿이에요. 바꿔도 기존 파드는 그대로예요.
=apps.v1.StatefulSet 파드마다 고정된 이름을 주고 전용 스토리지도 줄 수 있어요.
=apps.v1.StatefulSetSpec 스테이트풀셋의 파드와 순서, 스토리지를 정의해요.
ordinals 파드 이름에 붙는 시작 번호를 정해요.
persistentVolumeClaimRetentionPolicy 스케일 다운이나 삭제 후 PVC를 남길지 정해요.
podManagementPolicy 파드를 차례로 늘리고 줄일지, 동시에 할지 정해요.
replicas 컨트롤러가 파드를 만들거나 지워 이 개수를 유지해요.
selector 관리할 파드를 찾아요. 템플릿의 레이블과 맞아야 해요.
serviceName 파드마다 DNS 이름을 제공할 헤드리스 서비스예요.
template 새 파드를 만들 때 쓰는 템플릿이에요.
updateStrategy 템플릿이 바뀔 때 기존 파드를 교체하는 방식을 정해요.
volumeClaimTemplates 파드마다 전용 PVC를 만들고 교체 후에도 다시 써요.
=apps.v1.StatefulSetOrdinals 파드에 번호를 붙이는 방식이에요.
start 첫 파드의 이름에 붙는 번호예요.
=apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy 스테이트풀셋의 PVC를 언제 삭제할지 정해요.
whenDeleted 스테이트풀셋을 삭제할 때 PVC를 남길지 정해요.
whenScaled 스케일 다운으로 없어진 파드의 PVC를 남길지 정해요.
=apps.v1.StatefulSetUpdateStrategy 스테이트풀셋이 파드를 교체하는 방식이에요.
rollingUpdate 롤링 업데이트가 한 번에 교체할 파드 수를 제한해요.
type RollingUpdate는 자동으로, OnDelete는 지워야 교체해요.
=apps.v1.RollingUpdateStatefulSetStrategy 롤링 업데이트의 범위와 속도를 정해요.
maxUnavailable 업데이트 중 사용 불가여도 되는 파드 수예요.
partition 순번이 이 값 이상인 파드만 업데이트해요.
=apps.v1.DaemonSet 조건에 맞는 노드마다 파드를 하나씩 실행해요.
=apps.v1.DaemonSetSpec 노드마다 실행할 파드와 업데이트 방식을 정의해요.
selector 관리할 파드를 찾아요. 템플릿의 레이블과 맞아야 해요.
template 새 파드를 만들 때 쓰는 템플릿이에요.
updateStrategy 템플릿이 바뀔 때 기존 파드를 교체하는 방식을 정해요.
=apps.v1.DaemonSetUpdateStrategy 데몬셋이 파드를 교체하는 방식이에요.
rollingUpdate 롤링 업데이트가 한 번에 교체할 파드 수를 제한해요.
type RollingUpdate는 자동으로, OnDelete는 지워야 교체해요.
=apps.v1.RollingUpdateDaemonSet 롤링 업데이트의 속도를 정해요.
maxSurge 기존 파드와 새 파드를 함께 실행해도 되는 노드 수예요.
maxUnavailable 업데이트 중 사용 불가여도 되는 파드 수예요.
=apps.v1.DaemonSetStatus 데몬셋 파드를 실행하는 노드의 현황이에요.
currentNumberScheduled 대상 노드 중 파드가 있는 노드 수예요.
desiredNumberScheduled 파드를 실행해야 하는 노드 수예요.
numberReady 대상 노드 중 파드가 준비된 노드 수예요.
updatedNumberScheduled 최신 템플릿의 파드가 있는 노드 수예요.
=apps.v1.ControllerRevision 스테이트풀셋이나 데몬셋 템플릿의 한 버전을 저장해요.
=batch.v1.Job 필요한 수만큼 성공할 때까지 파드를 실행해요.
=batch.v1.JobSpec 잡의 파드와 성공, 실패 조건을 정의해요.
activeDeadlineSeconds 이 시간이 지나면 잡이 실패하고 파드가 중지돼요.
backoffLimit 잡을 실패 처리하기 전까지 허용할 재시도 횟수예요.
backoffLimitPerIndex 인덱스마다 허용할 재시도 횟수예요.
completionMode 파드마다 작업 번호(인덱스)를 줄지 정해요.
completions 이 수만큼 파드가 성공하면 잡이 완료돼요.
managedBy 이 잡을 처리할 컨트롤러를 정해요.
manualSelector true면 셀렉터를 자동 생성하지 않고 직접 지정해요.
maxFailedIndexes 실패한 인덱스가 이보다 많으면 잡을 중단해요.
parallelism 동시에 실행할 최대 파드 수예요.
podFailurePolicy 종료 코드나 컨디션에 따라 실패를 다르게 처리해요.
podReplacementPolicy 기존 파드가 완전히 끝난 뒤에 교체할지 정해요.
selector 잡의 파드를 찾아요. 보통 API 서버가 만들어 줘요.
successPolicy 일부 인덱스만 성공해도 잡을 성공 처리할 수 있어요.
suspend true인 동안 파드를 중지하고 새로 만들지 않아요.
template 새 파드를 만들 때 쓰는 템플릿이에요.
ttlSecondsAfterFinished 잡이 끝나고 이 시간이 지나면 파드와 함께 삭제해요.
=batch.v1.PodFailurePolicy 잡이 실패한 파드를 처리하는 방식이에요.
rules 순서대로 확인해 처음 일치하는 규칙을 적용해요.
=batch.v1.PodFailurePolicyRule 한 유형의 파드 실패를 처리해요.
action 일치할 때 즉시 실패, 무시, 집계 중 무엇을 할지 정해요.
onExitCodes 컨테이너 종료 코드로 실패를 구분해요.
onPodConditions 파드 컨디션으로 실패를 구분해요.
=batch.v1.PodFailurePolicyOnExitCodesRequirement 컨테이너 종료 코드에 대한 조건이에요.
containerName 이 컨테이너의 종료 코드만 확인해요.
operator In은 나열한 코드, NotIn은 그 밖의 실패 코드와 일치해요.
values 비교할 종료 코드예요.
=batch.v1.PodFailurePolicyOnPodConditionsPattern 파드 컨디션에 대한 조건이에요.
status 컨디션이 가져야 할 값이에요. 기본값은 True예요.
type 확인할 파드 컨디션이에요.
=batch.v1.SuccessPolicy 인덱스 잡을 성공으로 보는 조건이에요.
rules 규칙을 하나라도 만족하면 잡이 성공해요.
=batch.v1.SuccessPolicyRule 잡의 성공 조건 하나예요.
succeededCount 성공해야 하는 인덱스 수예요.
succeededIndexes 성공 판정에 반영할 인덱스예요.
=batch.v1.JobStatus 잡의 진행 상황이에요.
active 대기 중이거나 실행 중인 파드 수예요.
completedIndexes 성공한 인덱스예요.
completionTime 잡이 성공적으로 끝난 시각이에요.
failed 실패한 파드 수예요.
startTime 잡이 시작되거나 마지막으로 재개된 시각이에요.
succeeded 성공한 파드 수예요.
=batch.v1.CronJob 스케줄에 따라 잡을 반복해서 만들어요.
=batch.v1.CronJobSpec 어떤 잡을 언제 만들지 정의해요.
concurrencyPolicy 이전 잡이 실행 중일 때 새 잡을 어떻게 할지 정해요.
failedJobsHistoryLimit 실패한 잡을 몇 개까지 보관할지 정해요.
jobTemplate 예정된 시각마다 만들 잡의 템플릿이에요.
schedule 잡을 시작할 때를 분, 시, 일, 월, 요일로 적어요.
startingDeadlineSeconds 예정보다 이 시간 넘게 늦으면 그 실행은 건너뛰어요.
successfulJobsHistoryLimit 성공한 잡을 몇 개까지 보관할지 정해요.
suspend true면 새 잡을 만들지 않아요. 기존 잡은 계속돼요.
timeZone 스케줄을 해석할 시간대예요.
=batch.v1.CronJobStatus 크론잡의 최근 실행 현황이에요.
active 아직 끝나지 않은 잡이에요.
lastScheduleTime 마지막으로 잡이 스케줄된 시각이에요.
=networking.v1.Ingress 호스트와 경로에 따라 HTTP 요청을 서비스로 연결해요.
=networking.v1.IngressSpec 인그레스 컨트롤러가 적용할 라우팅 규칙이에요.
defaultBackend 어느 규칙에도 맞지 않는 요청을 받아요.
ingressClassName 이 인그레스를 처리할 컨트롤러를 골라요.
rules 호스트와 경로에 따라 요청을 백엔드로 보내요.
tls 시크릿의 인증서로 HTTPS를 제공해요.
=networking.v1.IngressRule 한 호스트의 요청을 라우팅해요.
host 이 호스트 이름으로 온 요청에만 규칙을 적용해요.
http URL 경로에 따라 HTTP 요청을 라우팅해요.
=networking.v1.HTTPIngressRuleValue 인그레스 규칙의 경로 목록이에요.
paths 경로를 백엔드에 연결해요. 가장 길게 일치하는 경로가 우선해요.
=networking.v1.HTTPIngressPath 경로 하나를 백엔드에 연결해요.
backend 일치하는 요청을 보낼 곳이에요.
path 요청과 비교할 URL 경로예요.
pathType 완전 일치, 접두사 일치 등 경로 비교 방식을 정해요.
=networking.v1.IngressBackend 요청을 보낼 대상이에요.
resource 스토리지 버킷 등 다른 리소스로 요청을 보내요.
service 이 서비스의 파드로 요청을 보내요.
=networking.v1.IngressServiceBackend 요청을 받을 서비스예요.
name 요청을 받을 서비스예요. 같은 네임스페이스에 있어야 해요.
port 요청을 받을 서비스 포트예요.
=networking.v1.ServiceBackendPort 서비스 포트를 골라요.
name 서비스 포트를 이름으로 골라요.
number 서비스의 port 번호예요. targetPort가 아니에요.
=networking.v1.IngressTLS 인증서와 그 대상 호스트예요.
hosts 이 인증서를 사용할 호스트 이름이에요.
secretName 인증서와 개인 키가 담긴 시크릿이에요.
=networking.v1.IngressClass 인그레스를 인그레스 컨트롤러에 연결해요.
=networking.v1.IngressClassSpec 클래스의 컨트롤러와 설정을 정의해요.
controller 이 클래스의 인그레스를 처리하는 컨트롤러예요.
parameters 컨트롤러의 추가 설정을 담은 오브젝트예요.
=networking.v1.NetworkPolicy 선택한 파드가 주고받을 수 있는 연결을 제어해요.
=networking.v1.NetworkPolicySpec 대상 파드와 허용할 트래픽을 정의해요.
egress 규칙 중 하나에 맞는 나가는 연결을 허용해요.
ingress 규칙 중 하나에 맞는 들어오는 연결을 허용해요.
podSelector 정책을 적용할 파드예요. 비우면 네임스페이스 전체예요.
policyTypes 이 방향의 트래픽은 정책이 허용한 것만 통과해요.
=networking.v1.NetworkPolicyIngressRule 출발지와 포트가 모두 맞는 연결을 허용해요.
from 허용할 출발지예요. 비우면 모두 허용해요.
ports 허용할 목적지 포트예요. 비우면 모두 허용해요.
=networking.v1.NetworkPolicyEgressRule 목적지와 포트가 모두 맞는 연결을 허용해요.
ports 허용할 목적지 포트예요. 비우면 모두 허용해요.
to 허용할 목적지예요. 비우면 모두 허용해요.
=networking.v1.NetworkPolicyPeer 통신 상대예요. 한 항목의 두 셀렉터는 모두 맞아야 해요.
ipBlock IP 대역으로 통신 상대를 골라요.
namespaceSelector 네임스페이스의 레이블로 상대 파드를 골라요.
podSelector 레이블로 상대 파드를 골라요. 기본 범위는 같은 네임스페이스예요.
=networking.v1.NetworkPolicyPort 허용할 포트나 포트 범위예요.
endPort port부터 이 번호까지의 범위를 허용해요.
port 허용할 목적지 포트예요. 서비스가 아닌 파드 기준이에요.
protocol 포트의 프로토콜이에요. 기본값은 TCP예요.
=networking.v1.IPBlock 허용할 IP 대역이에요.
cidr 허용할 주소 대역이에요.
except 허용 대역에서 이 대역을 제외해요.
=networking.v1.IPAddress IP 주소가 서비스 등에 할당됐음을 기록해요.
=networking.v1.ServiceCIDR 서비스의 클러스터 IP로 쓸 대역을 정의해요.
=discovery.v1.EndpointSlice 서비스의 백엔드 주소를 나열해요.
addressType IPv4, IPv6 등 주소의 종류예요.
endpoints 서비스의 백엔드와 각각의 준비 상태예요.
ports 트래픽이 전달되는 백엔드 포트예요.
=discovery.v1.Endpoint 서비스의 백엔드 하나예요.
addresses 트래픽을 보낼 주소예요.
conditions 백엔드의 준비, 응답 가능, 종료 중 여부예요.
targetRef 이 주소를 쓰는 오브젝트로, 보통 파드예요.
=rbac.v1.Role 한 네임스페이스의 권한을 정의해요. 롤바인딩으로 부여해요.
rules 이 롤이 허용하는 작업이에요. 거부 규칙은 없어요.
=rbac.v1.ClusterRole 클러스터 전체나 각 네임스페이스에 부여할 권한을 정의해요.
aggregationRule 다른 클러스터롤의 규칙을 모아 이 롤을 채워요.
rules 이 롤이 허용하는 작업이에요. 거부 규칙은 없어요.
=rbac.v1.AggregationRule 여러 클러스터롤을 합쳐요.
clusterRoleSelectors 셀렉터에 맞는 클러스터롤의 규칙을 포함해요.
=rbac.v1.PolicyRule 특정 리소스에 대한 특정 작업을 허용해요.
apiGroups 규칙을 적용할 API 그룹이에요. ""는 코어 그룹이에요.
nonResourceURLs /healthz처럼 리소스가 아닌 경로를 허용해요.
resourceNames 이 이름의 오브젝트에만 규칙을 적용해요.
resources 규칙을 적용할 리소스 타입을 복수형으로 적어요.
verbs 허용할 동작이에요. *는 전부를 뜻해요.
=rbac.v1.RoleBinding 한 네임스페이스 안에서 롤의 권한을 부여해요.
roleRef 부여할 롤이에요. 나중에 바꿀 수 없어요.
subjects 권한을 받을 사용자, 그룹, 서비스 어카운트예요.
=rbac.v1.ClusterRoleBinding 클러스터 전체에서 클러스터롤의 권한을 부여해요.
roleRef 부여할 롤이에요. 나중에 바꿀 수 없어요.
subjects 권한을 받을 사용자, 그룹, 서비스 어카운트예요.
=rbac.v1.RoleRef 바인딩이 부여하는 롤이에요.
apiGroup 참조할 오브젝트의 API 그룹이에요.
kind 롤과 클러스터롤 중 무엇을 부여할지 정해요.
name 부여할 롤의 이름이에요.
=rbac.v1.Subject 바인딩으로 권한을 받는 주체예요.
apiGroup 주체의 API 그룹이에요. 서비스 어카운트는 비워 둬요.
kind User, Group, ServiceAccount 중 하나예요.
name 권한을 받을 주체의 이름이에요.
namespace 서비스 어카운트가 속한 네임스페이스예요.
=autoscaling.v2.HorizontalPodAutoscaler 메트릭에 따라 워크로드의 레플리카 수를 조정해요.
=autoscaling.v2.HorizontalPodAutoscalerSpec 스케일링 대상과 범위, 기준 메트릭을 정의해요.
behavior 파드를 늘리고 줄이는 속도를 제한해요.
maxReplicas 오토스케일러가 이보다 많이 늘리지 않아요.
metrics 기준 메트릭이에요. 가장 큰 레플리카 수를 따라요.
minReplicas 오토스케일러가 이보다 적게 줄이지 않아요.
scaleTargetRef 레플리카 수를 조정할 워크로드예요.
=autoscaling.v2.CrossVersionObjectReference 같은 네임스페이스의 오브젝트를 참조해요.
name 참조할 오브젝트의 이름이에요.
=autoscaling.v2.MetricSpec 스케일링 기준 메트릭 하나예요.
containerResource 특정 컨테이너의 CPU나 메모리 사용량을 기준으로 해요.
external 큐 길이 등 클러스터 외부 메트릭을 기준으로 해요.
object 인그레스 등 한 오브젝트의 메트릭을 기준으로 해요.
pods 파드별 커스텀 메트릭의 평균을 기준으로 해요.
resource 파드의 CPU나 메모리 사용량을 기준으로 해요.
type Resource, Pods 등 메트릭의 출처를 골라요.
=autoscaling.v2.ResourceMetricSource CPU나 메모리 사용량의 목표예요.
name 측정할 리소스로 cpu 또는 memory예요.
target 이 목표에 가까워지도록 파드 수를 조정해요.
=autoscaling.v2.ContainerResourceMetricSource 특정 컨테이너 사용량의 목표예요.
container 각 파드에서 측정할 컨테이너예요.
name 측정할 리소스로 cpu 또는 memory예요.
target 이 목표에 가까워지도록 파드 수를 조정해요.
=autoscaling.v2.PodsMetricSource 파드별 커스텀 메트릭의 목표예요.
metric 읽어 올 메트릭을 골라요.
target 이 목표에 가까워지도록 파드 수를 조정해요.
=autoscaling.v2.ObjectMetricSource 한 오브젝트에 대한 메트릭의 목표예요.
describedObject 측정할 오브젝트예요.
metric 읽어 올 메트릭을 골라요.
target 이 목표에 가까워지도록 파드 수를 조정해요.
=autoscaling.v2.ExternalMetricSource 외부 메트릭의 목표예요.
metric 읽어 올 메트릭을 골라요.
target 이 목표에 가까워지도록 파드 수를 조정해요.
=autoscaling.v2.MetricTarget 오토스케일러가 유지하려는 값이에요.
averageUtilization 요청량 대비 평균 사용률(%)의 목표예요.
averageValue 파드당 평균값의 목표예요.
type 목표를 사용률, 평균값, 전체 값 중 무엇으로 할지 정해요.
value 메트릭 전체 값의 목표예요.
=autoscaling.v2.HorizontalPodAutoscalerBehavior 방향별 스케일링 속도를 정해요.
scaleDown 파드를 줄이는 속도를 제한해요.
scaleUp 파드를 늘리는 속도를 제한해요.
=autoscaling.v2.HPAScalingRules 한 방향의 스케일링 속도를 정해요.
policies 일정 기간의 레플리카 변화량을 제한해요.
selectPolicy 여러 정책 중 고르는 기준이에요. Disabled는 조정을 막아요.
stabilizationWindowSeconds 이 기간의 가장 보수적인 권장값을 써서 잦은 변동을 막아요.
tolerance 목표와의 차이가 이 비율 이내면 조정하지 않아요.
=autoscaling.v2.HPAScalingPolicy 스케일링 속도 제한 하나예요.
periodSeconds 변화량 제한을 적용할 기간이에요.
type 제한을 파드 수와 비율 중 무엇으로 할지 정해요.
value 한 기간에 허용할 최대 변화량이에요.
=autoscaling.v2.HorizontalPodAutoscalerStatus 오토스케일러의 최근 측정값과 결정이에요.
currentMetrics 각 메트릭의 최근 값이에요.
currentReplicas 마지막으로 확인한 레플리카 수예요.
desiredReplicas 마지막으로 계산한 목표 레플리카 수예요.
=autoscaling.v1.HorizontalPodAutoscaler CPU 사용량에 따라 레플리카 수를 조정해요.
=autoscaling.v1.HorizontalPodAutoscalerSpec 스케일링 대상과 범위, CPU 목표를 정의해요.
maxReplicas 오토스케일러가 이보다 많이 늘리지 않아요.
minReplicas 오토스케일러가 이보다 적게 줄이지 않아요.
scaleTargetRef 레플리카 수를 조정할 워크로드예요.
targetCPUUtilizationPercentage 요청량 대비 평균 CPU 사용률(%)의 목표예요.
=autoscaling.v1.Scale 워크로드의 레플리카 수만 읽거나 바꿔요.
=policy.v1.Eviction PDB가 허용할 때만 파드를 삭제하는 요청이에요.
=policy.v1.PodDisruptionBudget 노드 드레인 같은 자발적 축출을 제한해요.
=policy.v1.PodDisruptionBudgetSpec 보호할 파드와 유지할 개수를 정의해요.
maxUnavailable 사용 불가 파드가 이보다 많아지는 축출은 거부해요.
minAvailable 준비된 파드가 이보다 적어지는 축출은 거부해요.
selector 이 PDB로 보호할 파드를 선택해요.
unhealthyPodEvictionPolicy PDB 미충족 시에도 준비 안 된 파드를 축출할지 정해요.
=policy.v1.PodDisruptionBudgetStatus PDB가 지금 허용하는 중단의 현황이에요.
currentHealthy 대상 파드 중 준비된 수예요.
desiredHealthy 준비 상태를 유지해야 하는 파드 수예요.
disruptionsAllowed 지금 축출할 수 있는 정상 파드 수예요.
=scheduling.v1.PriorityClass 파드가 이름으로 참조할 우선순위를 정의해요.
description 이 클래스를 언제 쓰는지 알리는 설명이에요.
globalDefault 클래스를 지정하지 않은 새 파드에 적용할지 정해요.
preemptionPolicy 우선순위가 낮은 파드를 선점할 수 있는지 정해요.
value 우선순위예요. 값이 큰 파드부터 스케줄링돼요.
=storage.v1.StorageClass 클레임이 요청할 수 있는 스토리지 종류를 정의해요.
allowVolumeExpansion 기존 클레임의 용량을 늘릴 수 있는지 정해요.
allowedTopologies 볼륨을 만들 수 있는 영역 등의 위치를 제한해요.
mountOptions 노드에 볼륨을 마운트할 때 쓰는 옵션이에요.
parameters 볼륨을 만들 때 프로비저너에 전달할 설정이에요.
provisioner 이 클래스의 볼륨 생성을 맡는 드라이버예요.
reclaimPolicy 클레임이 삭제된 뒤 볼륨을 남길지 정해요.
volumeBindingMode 볼륨을 바로 바인딩할지 파드를 기다릴지 정해요.
=storage.v1.CSIDriver 스토리지 드라이버가 지원하는 기능을 알려요.
=storage.v1.CSINode 노드에 설치된 스토리지 드라이버를 나열해요.
=storage.v1.CSIStorageCapacity 위치별 가용 스토리지 용량을 스케줄러에 알려요.
=storage.v1.VolumeAttachment 볼륨을 노드에 연결하도록 요청해요.
=storage.v1.VolumeAttributesClass 볼륨 생성 후에도 바꿔 적용할 수 있는 설정을 정의해요.
=node.v1.RuntimeClass 파드가 고를 수 있는 컨테이너 런타임 설정을 정의해요.
handler 사용할 런타임 설정이에요. 노드에 미리 있어야 해요.
overhead 컨테이너 요청량 외에 런타임용으로 예약하는 리소스예요.
scheduling 이 런타임을 지원하는 노드에 파드를 배치해요.
=coordination.v1.Lease 리더 선출과 노드 하트비트에 쓰는 기록이에요.
=coordination.v1.LeaseSpec 리스의 보유자와 유효 기간이에요.
holderIdentity 현재 리스의 보유자예요.
leaseDurationSeconds 이 시간 안에 갱신하지 않으면 리스가 만료돼요.
renewTime 보유자가 마지막으로 갱신한 시각이에요.
=certificates.v1.CertificateSigningRequest 인증서 발급 요청이에요. 승인된 뒤에 발급돼요.
=certificates.v1.CertificateSigningRequestSpec 요청할 인증서와 서명자를 정의해요.
expirationSeconds 원하는 유효 기간이에요. 서명자가 줄일 수 있어요.
groups API 서버가 채우는 요청자의 그룹이에요.
request 주체와 공개 키를 담아 Base64로 인코딩한 요청이에요.
signerName 서명자를 골라요. 인증서를 신뢰하는 곳이 달라져요.
usages 인증서를 사용할 수 있는 용도예요.
username API 서버가 채우는 요청자의 이름이에요.
=certificates.v1.CertificateSigningRequestStatus 요청의 승인 여부와 결과예요.
certificate 발급된 인증서를 Base64로 인코딩한 값이에요.
=apiextensions.v1.CustomResourceDefinition 쿠버네티스 API에 리소스 타입을 추가해요.
=apiextensions.v1.CustomResourceDefinitionSpec 커스텀 리소스의 이름, 범위, 버전을 정의해요.
conversion 버전 간에 오브젝트를 변환하는 방식을 정해요.
group apiVersion의 슬래시 앞에 올 API 그룹이에요.
names 매니페스트, URL, kubectl에서 쓸 이름이에요.
scope 네임스페이스 범위인지 클러스터 범위인지 정해요.
versions API 버전 목록이에요. 버전마다 스키마가 있어요.
=apiextensions.v1.CustomResourceDefinitionNames 커스텀 리소스 타입의 이름이에요.
categories kubectl get all 같은 묶음 조회에 포함해요.
kind 매니페스트의 kind에 적을 이름이에요.
listKind 목록을 조회할 때 반환되는 kind예요.
plural API URL과 RBAC 규칙에 쓰는 복수형 이름이에요.
shortNames kubectl에서 쓸 수 있는 줄임말이에요.
singular kubectl에서 쓸 수 있는 단수형 이름이에요.
=apiextensions.v1.CustomResourceDefinitionVersion 커스텀 리소스의 API 버전 하나예요.
additionalPrinterColumns kubectl get 출력에 열을 추가해요.
deprecated true면 이 버전을 쓸 때 경고가 나와요.
name apiVersion의 슬래시 뒤에 올 버전이에요.
schema API 서버가 이 스키마로 오브젝트를 검증해요.
selectableFields 이 필드를 필드 셀렉터에 쓸 수 있게 해요.
served 클라이언트가 이 버전을 쓸 수 있는지 정해요.
storage etcd에 저장할 때 이 버전을 쓸지 정해요.
subresources status나 scale 하위 리소스를 켜요.
=apiextensions.v1.CustomResourceValidation 커스텀 리소스의 스키마예요.
openAPIV3Schema 필드와 타입을 선언해요. 그 밖의 필드는 기본적으로 제거돼요.
=apiextensions.v1.JSONSchemaProps 필드가 받을 수 있는 값을 정의해요.
items 목록의 각 항목이 따라야 할 스키마예요.
maximum 이보다 큰 수는 거부해요.
minimum 이보다 작은 수는 거부해요.
pattern 이 정규식에 맞지 않는 문자열은 거부해요.
properties 하위 필드와 각각의 스키마를 선언해요.
required 이 필드가 하나라도 없으면 거부해요.
type 값이 가져야 하는 데이터 타입이에요.
=apiextensions.v1.CustomResourceSubresources 커스텀 리소스의 하위 리소스예요.
scale kubectl scale과 오토스케일러를 쓸 수 있게 해요.
status status를 전용 엔드포인트로만 수정하게 해요.
=apiextensions.v1.CustomResourceColumnDefinition kubectl get에 추가할 열이에요.
jsonPath 열에 표시할 필드의 경로예요.
name 열의 제목이에요.
type 값의 표시 방식을 정하는 데이터 타입이에요.
=admissionregistration.v1.ValidatingAdmissionPolicy 바인딩되면 CEL 표현식으로 API 요청을 검사해요.
=admissionregistration.v1.ValidatingAdmissionPolicySpec 어떤 요청을 어떻게 검사할지 정의해요.
auditAnnotations 계산한 값을 요청의 감사 이벤트에 추가해요.
failurePolicy 정책 자체의 오류를 실패로 볼지 무시할지 정해요.
matchConditions 이 CEL 조건이 모두 참인 요청에만 적용해요.
matchConstraints 정책을 적용할 요청을 선택해요.
paramKind 정책 파라미터를 제공하는 오브젝트의 종류예요.
validations 대상 요청이 통과해야 하는 검사예요.
variables CEL 표현식에 이름을 붙여 재사용하게 해요.
=admissionregistration.v1.Validation 어드미션 정책의 검사 하나예요.
expression 이 CEL 표현식이 참이어야 통과해요.
message 검사에 실패하면 보여 줄 메시지예요.
messageExpression CEL 표현식으로 실패 메시지를 만들어요.
=admissionregistration.v1.MatchCondition 요청을 거르는 CEL 조건이에요.
expression 이 CEL 표현식이 거짓인 요청은 건너뛰어요.
=admissionregistration.v1.MatchResources 어드미션 정책의 대상 요청을 선택해요.
excludeResourceRules 다른 규칙에 맞아도 이 작업과 리소스는 제외해요.
matchPolicy 같은 리소스의 다른 API 버전에도 적용할지 정해요.
namespaceSelector 레이블이 맞는 네임스페이스에만 적용해요.
objectSelector 레이블이 맞는 오브젝트에만 적용해요.
resourceRules 작업과 리소스 타입으로 요청을 선택해요.
=admissionregistration.v1.NamedRuleWithOperations 정책을 적용할 요청의 조건이에요.
apiGroups 규칙을 적용할 API 그룹이에요. ""는 코어 그룹이에요.
apiVersions 규칙을 적용할 API 버전이에요.
operations CREATE, UPDATE 등 규칙을 적용할 작업이에요.
resourceNames 이 이름의 오브젝트에만 규칙을 적용해요.
resources 규칙을 적용할 리소스 타입을 복수형으로 적어요.
scope 네임스페이스와 클러스터 중 대상 리소스의 범위를 정해요.
=admissionregistration.v1.RuleWithOperations 웹훅을 호출할 요청의 조건이에요.
apiGroups 규칙을 적용할 API 그룹이에요. ""는 코어 그룹이에요.
apiVersions 규칙을 적용할 API 버전이에요.
operations CREATE, UPDATE 등 규칙을 적용할 작업이에요.
resources 규칙을 적용할 리소스 타입을 복수형으로 적어요.
scope 네임스페이스와 클러스터 중 대상 리소스의 범위를 정해요.
=admissionregistration.v1.ValidatingAdmissionPolicyBinding 선택한 리소스에 검증 정책을 적용해요.
=admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec 정책을 어디에 어떻게 적용할지 정의해요.
matchResources 정책을 적용할 요청의 범위를 좁혀요.
paramRef 정책 파라미터를 제공할 오브젝트를 골라요.
policyName 이 바인딩이 적용하는 정책이에요.
validationActions 검사 실패 시 거부, 경고, 감사 기록 중 할 일을 정해요.
=admissionregistration.v1.MutatingAdmissionPolicy 바인딩되면 CEL 표현식으로 요청의 오브젝트를 수정해요.
=admissionregistration.v1.MutatingAdmissionPolicySpec 어떤 오브젝트를 어떻게 수정할지 정의해요.
failurePolicy 정책 자체의 오류를 실패로 볼지 무시할지 정해요.
matchConditions 이 CEL 조건이 모두 참인 요청에만 적용해요.
matchConstraints 정책을 적용할 요청을 선택해요.
mutations 오브젝트를 저장하기 전에 적용할 변경이에요.
paramKind 정책 파라미터를 제공하는 오브젝트의 종류예요.
reinvocationPolicy 다른 단계가 오브젝트를 바꾸면 다시 실행할지 정해요.
variables CEL 표현식에 이름을 붙여 재사용하게 해요.
=admissionregistration.v1.Mutation 정책이 적용하는 변경 하나예요.
applyConfiguration CEL로 만든 필드를 오브젝트에 병합해요.
jsonPatch CEL로 만든 JSON 패치를 적용해요.
patchType 병합과 JSON 패치 중 변경 방식을 골라요.
=admissionregistration.v1.MutatingAdmissionPolicyBinding 선택한 리소스에 변형 정책을 적용해요.
=admissionregistration.v1.MutatingAdmissionPolicyBindingSpec 정책을 어디에 적용할지 정의해요.
matchResources 정책을 적용할 요청의 범위를 좁혀요.
paramRef 정책 파라미터를 제공할 오브젝트를 골라요.
policyName 이 바인딩이 적용하는 정책이에요.
=admissionregistration.v1.ValidatingWebhookConfiguration API 요청을 거부할 수 있는 웹훅을 등록해요.
webhooks 어드미션 중에 API 서버가 호출할 웹훅이에요.
=admissionregistration.v1.ValidatingWebhook 요청을 허용하거나 거부하는 HTTPS 엔드포인트예요.
admissionReviewVersions 웹훅이 지원하는 AdmissionReview 버전이에요.
clientConfig 웹훅의 주소와 신뢰할 인증서를 정해요.
failurePolicy 웹훅 호출이 실패하면 요청을 거부할지 정해요.
matchConditions 이 CEL 조건이 모두 참인 요청에만 적용해요.
matchPolicy 같은 리소스의 다른 API 버전에도 적용할지 정해요.
name 오류 메시지와 로그에 표시될 웹훅 이름이에요.
namespaceSelector 레이블이 맞는 네임스페이스에만 적용해요.
objectSelector 레이블이 맞는 오브젝트에만 적용해요.
rules 웹훅을 호출할 작업과 리소스예요.
sideEffects 드라이 런을 위해 웹훅의 부수 효과 여부를 선언해요.
timeoutSeconds 이 시간 안에 응답이 없으면 failurePolicy를 따라요.
=admissionregistration.v1.MutatingWebhookConfiguration 저장 전에 오브젝트를 수정할 수 있는 웹훅을 등록해요.
webhooks 어드미션 중에 API 서버가 호출할 웹훅이에요.
=admissionregistration.v1.MutatingWebhook 요청의 오브젝트를 수정하는 HTTPS 엔드포인트예요.
admissionReviewVersions 웹훅이 지원하는 AdmissionReview 버전이에요.
clientConfig 웹훅의 주소와 신뢰할 인증서를 정해요.
failurePolicy 웹훅 호출이 실패하면 요청을 거부할지 정해요.
matchConditions 이 CEL 조건이 모두 참인 요청에만 적용해요.
matchPolicy 같은 리소스의 다른 API 버전에도 적용할지 정해요.
name 오류 메시지와 로그에 표시될 웹훅 이름이에요.
namespaceSelector 레이블이 맞는 네임스페이스에만 적용해요.
objectSelector 레이블이 맞는 오브젝트에만 적용해요.
reinvocationPolicy 다른 단계가 오브젝트를 바꾸면 다시 실행할지 정해요.
rules 웹훅을 호출할 작업과 리소스예요.
sideEffects 드라이 런을 위해 웹훅의 부수 효과 여부를 선언해요.
timeoutSeconds 이 시간 안에 응답이 없으면 failurePolicy를 따라요.
=admissionregistration.v1.WebhookClientConfig API 서버가 웹훅에 연결하는 방법이에요.
caBundle 웹훅의 인증서를 검증할 CA 인증서예요.
service 클러스터 안의 서비스를 통해 웹훅을 호출해요.
url 이 HTTPS 주소로 웹훅을 호출해요.
=resource.v1.DeviceClass 클레임이 요청할 수 있는 장치의 종류를 정의해요.
=resource.v1.DeviceClassSpec 클래스에 속할 장치를 정의해요.
config 장치 드라이버에 전달할 설정이에요.
selectors 장치가 이 셀렉터를 모두 만족해야 해요.
=resource.v1.DeviceSelector 조건에 맞는 장치를 골라요.
cel CEL 표현식으로 장치의 속성과 용량을 검사해요.
=resource.v1.ResourceClaim 파드가 쓸 GPU 등의 장치를 요청해요.
=resource.v1.ResourceClaimSpec 클레임의 요청 내용을 정의해요.
devices 할당받을 장치를 지정해요.
=resource.v1.DeviceClaim 클레임의 장치 요청과 제약 조건이에요.
config 장치 드라이버에 전달할 설정이에요.
constraints 할당된 장치들이 함께 만족해야 하는 조건이에요.
requests 이 요청을 모두 충족할 수 있어야 할당돼요.
=resource.v1.DeviceRequest 장치 요청 하나예요.
exactly 대안 없이 한 종류의 장치를 요청해요.
firstAvailable 대안을 순서대로 확인해 가능한 첫 번째를 써요.
name 컨테이너와 제약 조건이 이 요청을 참조할 이름이에요.
=resource.v1.ExactDeviceRequest 한 클래스의 장치를 요청해요.
allocationMode 정해진 수만 받을지, 맞는 장치를 모두 받을지 정해요.
count 할당받을 장치 수예요.
deviceClassName 장치를 고를 디바이스클래스예요.
selectors 장치가 이 셀렉터를 모두 만족해야 해요.
=resource.v1.ResourceClaimTemplate 참조하는 파드마다 전용 리소스클레임을 만들어 줘요.
=resource.v1.ResourceSlice 드라이버가 제공하는 장치를 알려요.
=apiregistration.v1.APIService API 그룹과 버전을 처리할 서버를 등록해요.
=authentication.v1.SelfSubjectReview 자신이 누구로 인증됐는지 확인해요.
=authentication.v1.TokenRequest 만료 기한이 있는 서비스 어카운트 토큰을 요청해요.
=authentication.v1.TokenReview 토큰이 유효한지, 누구의 것인지 확인해요.
=authorization.v1.LocalSubjectAccessReview 한 네임스페이스에서 사용자의 작업 권한을 확인해요.
=authorization.v1.SelfSubjectAccessReview 자신에게 특정 작업 권한이 있는지 확인해요.
=authorization.v1.SelfSubjectRulesReview 네임스페이스에서 자신이 할 수 있는 작업을 나열해요.
=authorization.v1.SubjectAccessReview 사용자나 그룹에 특정 작업 권한이 있는지 확인해요.
=events.v1.Event 오브젝트에 일어난 일을 잠시 보관하는 기록이에요.
=flowcontrol.v1.FlowSchema 조건에 맞는 API 요청을 우선순위 레벨에 배정해요.
=flowcontrol.v1.PriorityLevelConfiguration 우선순위 레벨이 쓸 API 서버 처리 용량의 몫을 정해요.
=wardle.v1alpha1.Fischer Flunder에 쓸 수 없는 이름을 나열해요.
disallowedFlunders 이 이름의 Flunder는 거부돼요.
=wardle.v1alpha1.Flunder 확장 API 서버가 제공하는 예제 리소스예요.
=wardle.v1alpha1.FlunderSpec Flunder가 참조할 오브젝트를 정의해요.
reference 참조할 Flunder나 Fischer의 이름이에요.
referenceType 참조 대상이 Flunder인지 Fischer인지 정해요.
=wardle.v1beta1.Flunder 확장 API 서버가 제공하는 예제 리소스예요.
=wardle.v1beta1.FlunderSpec Flunder가 참조할 오브젝트를 정의해요.
fischerReference 참조할 Fischer예요. Flunder 참조와 함께 쓸 수 없어요.
flunderReference 참조할 Flunder예요. Fischer 참조와 함께 쓸 수 없어요.
referenceType 참조 대상이 Flunder인지 Fischer인지 정해요.
`;
