# The course's terms. See `Term` in src/lesson/lesson.ts for the fields.
- en: cluster
  ko: 클러스터
  means:
    en: A group of machines that Kubernetes manages as one.
    ko: 쿠버네티스가 하나로 묶어 관리하는 머신 그룹이에요.
- en: node
  ko: 노드
  means:
    en: A machine in the cluster, physical or virtual.
    ko: 클러스터에 속한 물리 또는 가상 머신이에요.
- en: master
  ko: 마스터
  means:
    en: An older name for a control plane node.
    ko: 컨트롤 플레인 노드의 예전 이름이에요.
- en: worker
  ko: 워커 노드
  means:
    en: A node that runs your applications.
    ko: 애플리케이션을 실행하는 노드예요.
- en: control plane
  ko: 컨트롤 플레인
  aliases: [master, 마스터]
  means:
    en: "The components that manage the cluster: the API server, etcd, the scheduler and the controller manager. Their nodes are also called masters."
    ko: 클러스터를 관리하는 API 서버, etcd, 스케줄러, 컨트롤러 매니저예요. 이들이 실행되는 노드를 마스터라고도 해요.
- en: pod
  ko: 파드
  avoid: [포드, 팟, 옛 파드]
  means:
    en: "The smallest unit you can deploy: one or more containers that share an IP address."
    ko: 가장 작은 배포 단위예요. 하나 이상의 컨테이너가 IP 주소를 함께 써요.
- en: container
  ko: 컨테이너
  avoid: [콘테이너]
  means:
    en: An isolated process with its own filesystem.
    ko: 자체 파일 시스템을 가진 격리된 프로세스예요.
- en: image
  ko: 이미지
  means:
    en: An application packaged with everything it needs to run as a container.
    ko: 애플리케이션과 실행에 필요한 파일을 묶은 패키지예요.
- en: registry
  ko: 레지스트리
  means:
    en: A server that stores container images.
    ko: 컨테이너 이미지를 저장하는 서버예요.
- en: Deployment
  ko: 디플로이먼트
  avoid: [배포판, 디플로이멘트]
  means:
    en: Runs a set number of identical pods and rolls out changes to them.
    ko: 같은 파드를 정해진 수만큼 실행하고 업데이트를 관리해요.
- en: ReplicaSet
  ko: 레플리카셋
  avoid: [리플리카셋]
  means:
    en: Keeps a number of identical pods running. A Deployment has one for each version.
    ko: 같은 파드를 정해진 수만큼 유지해요. 디플로이먼트가 버전마다 하나씩 만들어요.
- en: replicas
  ko: 레플리카
  avoid: [리플리카, 복제본]
  means:
    en: Identical pods of one workload. The replicas field sets how many.
    ko: 한 워크로드의 똑같은 파드들이에요. 개수는 replicas 필드로 정해요.
- en: StatefulSet
  ko: 스테이트풀셋
  means:
    en: Like a Deployment, but each pod keeps its name and storage.
    ko: 디플로이먼트와 비슷하지만 파드마다 이름과 스토리지가 고정돼요.
- en: DaemonSet
  ko: 데몬셋
  means:
    en: Runs one pod on each node.
    ko: 노드마다 파드를 하나씩 실행해요.
- en: Service
  ko: 서비스
  means:
    en: A stable name and IP address for a group of pods.
    ko: 여러 파드에 고정된 이름과 IP 주소를 제공해요.
- en: web.default
  ko: web.default
  means:
    en: The web Service in the default namespace.
    ko: default 네임스페이스에 있는 web 서비스예요.
- en: namespace
  ko: 네임스페이스
  means:
    en: A group of objects, and a scope for names, permissions and quotas.
    ko: 오브젝트를 묶는 단위이자 이름, 권한, 쿼터가 적용되는 범위예요.
- en: object
  ko: 오브젝트
  means:
    en: A record that the cluster stores, such as a pod or a Deployment.
    ko: 파드나 디플로이먼트처럼 클러스터에 저장된 항목이에요.
- en: label
  ko: 레이블
  means:
    en: A key-value pair that identifies an object, such as app=web.
    ko: app=web처럼 오브젝트에 붙이는 키-값 쌍이에요.
- en: selector
  ko: 셀렉터
  means:
    en: Matches objects by their labels.
    ko: 레이블로 오브젝트를 고르는 조건이에요.
- en: manifest
  ko: 매니페스트
  means:
    en: A YAML file that describes objects.
    ko: 오브젝트를 정의한 YAML 파일이에요.
- en: ConfigMap
  ko: 컨피그맵
  means:
    en: Stores non-secret configuration as key-value pairs.
    ko: 설정을 담는 오브젝트예요.
- en: Secret
  ko: 시크릿
  means:
    en: An object that holds a password or a key.
    ko: 비밀번호나 키를 담는 오브젝트예요.
- en: API server
  ko: API 서버
  aliases: [kube-apiserver]
  means:
    en: The component that handles every request to read or change the cluster (kube-apiserver).
    ko: 클러스터를 조회하거나 바꾸는 요청을 모두 처리하는 컴포넌트예요(kube-apiserver).
- en: etcd
  ko: etcd
  means:
    en: The key-value database that stores all cluster state.
    ko: 클러스터의 모든 상태를 저장하는 키-값 데이터베이스예요.
- en: member
  ko: 멤버
  means:
    en: One server in an etcd cluster.
    ko: etcd 클러스터를 이루는 서버 하나예요.
- en: leader
  ko: 리더
  means:
    en: The instance that's in charge. The others follow it or stay on standby.
    ko: 여러 인스턴스 중 결정을 맡은 인스턴스예요. 나머지는 리더를 따르거나 대기해요.
- en: majority
  ko: 과반수
  means:
    en: More than half, such as two of three.
    ko: 셋 중 둘처럼 절반을 넘는 수예요.
- en: heartbeat
  ko: 하트비트
  means:
    en: A periodic message that shows a component is still running.
    ko: 컴포넌트가 살아 있음을 알리려고 주기적으로 보내는 신호예요.
- en: lease
  ko: 리스
  means:
    en: An object that expires unless its holder renews it. Used for leader election and node heartbeats.
    ko: 갱신하지 않으면 만료되는 오브젝트예요. 리더 선출과 노드 하트비트에 써요.
- en: scheduler
  ko: 스케줄러
  avoid: [스케쥴러]
  aliases: [kube-scheduler]
  means:
    en: Assigns each new pod to a node (kube-scheduler).
    ko: 새 파드를 노드에 배정하는 컴포넌트예요(kube-scheduler).
- en: controller
  ko: 컨트롤러
  avoid: [콘트롤러]
  means:
    en: Watches objects and moves their current state toward the desired state.
    ko: 오브젝트를 감시하면서 현재 상태를 의도한 상태에 맞춰요.
- en: kubelet
  ko: kubelet
  means:
    en: The agent on each node that starts and monitors its pods.
    ko: 노드마다 실행되며 파드를 시작하고 상태를 확인하는 에이전트예요.
- en: kube-proxy
  ko: kube-proxy
  means:
    en: Maintains the rules on each node that route Service traffic to pods.
    ko: 서비스에 온 요청을 파드로 보내는 규칙을 노드마다 만들어요.
- en: Calico
  ko: Calico
  means:
    en: A CNI plugin that provides pod networking and enforces NetworkPolicies.
    ko: 파드 네트워크를 구성하고 네트워크폴리시를 적용하는 CNI 플러그인이에요.
- en: CoreDNS
  ko: CoreDNS
  means:
    en: The cluster's DNS server.
    ko: 클러스터의 DNS 서버예요.
- en: Pending
  ko: Pending
  means:
    en: The pod exists but hasn't started, often because it can't be scheduled.
    ko: 파드가 아직 시작되지 않은 상태예요. 스케줄링되지 않은 경우가 많아요.
- en: NotReady
  ko: NotReady
  means:
    en: The node has stopped responding or is reporting a problem.
    ko: 노드가 응답하지 않거나 문제를 보고한 상태예요.
- en: probe
  ko: 프로브
  aliases: [health check, 헬스 체크]
  means:
    en: A periodic health check that the kubelet runs on a container.
    ko: kubelet이 컨테이너에 주기적으로 실행하는 헬스 체크예요.
- en: rollout
  ko: 롤아웃
  means:
    en: The process of deploying a new revision of a workload.
    ko: 워크로드의 새 리비전을 배포하는 과정이에요.
- en: taint
  ko: 테인트
  means:
    en: Keeps pods off a node unless they tolerate it.
    ko: 톨러레이션이 없는 파드가 배치되지 않도록 노드에 붙이는 표시예요.
- en: token
  ko: 토큰
  means:
    en: A string that a client uses to authenticate, like a password.
    ko: 클라이언트가 인증할 때 비밀번호처럼 쓰는 문자열이에요.
- en: certificate
  ko: 인증서
  means:
    en: A signed document that ties an identity to a key until it expires.
    ko: 만료일까지 신원을 증명해 주는 서명된 파일이에요.
- en: load balancer
  ko: 로드 밸런서
  means:
    en: Distributes connections across several servers.
    ko: 들어온 연결을 여러 서버에 나눠 줘요.
- en: HPA
  ko: HPA
  aliases: [HorizontalPodAutoscaler]
  means:
    en: HorizontalPodAutoscaler. Adjusts a workload's replica count to its load.
    ko: 부하에 맞춰 파드 수를 조절하는 컨트롤러예요.
- en: packet
  ko: 패킷
  means:
    en: A unit of data sent over a network.
    ko: 네트워크로 오가는 데이터 조각이에요.
- en: iptables
  ko: iptables
  means:
    en: Linux rules that filter and redirect packets.
    ko: 패킷의 목적지를 바꾸거나 패킷을 버리는 리눅스의 규칙 목록이에요.
- en: kubectl
  ko: kubectl
  means:
    en: The Kubernetes command-line tool.
    ko: 쿠버네티스의 명령줄 도구예요.
- en: exec
  ko: exec
  means:
    en: Runs the command after the two dashes inside a pod.
    ko: "-- 뒤에 적은 명령을 파드 안에서 실행해요."
- en: ssh
  ko: ssh
  means:
    en: Runs a command on another machine.
    ko: 다른 머신에서 명령을 실행해요.
- en: curl
  ko: curl
  means:
    en: Sends an HTTP request. A 200 OK response means success.
    ko: HTTP 요청을 보내요. 200 OK가 오면 성공이에요.
- en: nginx
  ko: nginx
  means:
    en: A common web server.
    ko: 널리 쓰는 웹 서버예요.
- en: keep-alive
  ko: keep-alive
  aliases: [keepalive, long-lived connection, 연결 유지]
  means:
    en: Reusing one open connection for many requests.
    ko: 연결 하나를 열어 두고 여러 요청에 재사용하는 방식이에요.
- en: EndpointSlice
  ko: 엔드포인트슬라이스
  means:
    en: The list of a Service's pod addresses.
    ko: 서비스에 속한 파드의 주소 목록이에요.
- en: NetworkPolicy
  ko: 네트워크폴리시
  means:
    en: A firewall rule for pods.
    ko: 파드의 방화벽 규칙이에요.
- en: kube-system
  ko: kube-system
  means:
    en: The namespace for system components.
    ko: 시스템 컴포넌트가 있는 네임스페이스예요.
- en: ImagePullBackOff
  ko: ImagePullBackOff
  means:
    en: The node couldn't pull the image and is waiting to retry.
    ko: 이미지를 받지 못해서 다시 시도하려고 기다리는 상태예요.
- en: endpoint
  ko: 엔드포인트
  means:
    en: The address and port of one pod behind a Service.
    ko: 서비스에 연결된 파드 하나의 주소와 포트예요.
- en: NodePort
  ko: NodePort
  means:
    en: A Service that also opens a port on every node.
    ko: 모든 노드에도 포트를 여는 서비스예요.
- en: volume
  ko: 볼륨
  means:
    en: Storage that's mounted into a container.
    ko: 컨테이너에 마운트하는 저장 공간이에요.
- en: claim
  ko: 클레임
  means:
    en: Short for PersistentVolumeClaim.
    ko: 퍼시스턴트볼륨클레임을 줄여 부르는 말이에요.
- en: StorageClass
  ko: 스토리지클래스
  means:
    en: Defines how volumes are provisioned for claims.
    ko: 클레임의 볼륨을 프로비저닝하는 방법을 정의해요.
- en: toleration
  ko: 톨러레이션
  means:
    en: Lets a pod run on a node despite a taint.
    ko: 테인트가 있는 노드에서도 파드가 실행될 수 있게 해요.
- en: admission
  ko: 어드미션
  means:
    en: The API server stage that can modify or reject an object before it's stored.
    ko: API 서버가 저장하기 전에 요청의 내용을 고치거나 거부하는 단계예요.
- en: kubeadm
  ko: kubeadm
  means:
    en: The tool that installs and upgrades a cluster.
    ko: 클러스터를 설치하고 업그레이드하는 도구예요.
- en: kubeconfig
  ko: kubeconfig
  means:
    en: The file that holds kubectl's cluster addresses, credentials and contexts.
    ko: kubectl이 쓰는 클러스터 주소, 자격 증명, 컨텍스트가 담긴 파일이에요.
- en: static pod
  ko: 스태틱 파드
  means:
    en: A pod that a kubelet starts from a file on its node.
    ko: kubelet이 노드에 있는 파일을 보고 직접 띄우는 파드예요.
- en: desired state
  ko: 의도한 상태
  means:
    en: What you've asked Kubernetes to maintain, such as three replicas.
    ko: 레플리카 세 개처럼 쿠버네티스가 유지하도록 지정한 상태예요.
- en: event
  ko: 이벤트
  means:
    en: A short-lived record of something that happened to an object.
    ko: 오브젝트에 일어난 일의 기록이에요. 일정 시간 뒤에 지워져요.
- en: log
  ko: 로그
  ambiguous: true
  means:
    en: The output of a container or system service.
    ko: 컨테이너나 시스템 서비스가 출력한 내용이에요.
- en: spec
  ko: spec
  means:
    en: The part of an object that describes its desired state. The status reports its current state.
    ko: 오브젝트에서 의도한 상태를 적는 부분이에요. 현재 상태는 status에 나와요.
- en: imperative
  ko: 명령형
  means:
    en: Telling Kubernetes which action to take, as with kubectl run.
    ko: kubectl run처럼 할 일을 직접 지시하는 방식이에요.
- en: declarative
  ko: 선언적
  means:
    en: Describing the result you want, as with kubectl apply.
    ko: kubectl apply처럼 원하는 결과를 적어 주는 방식이에요.
- en: dry run
  ko: 드라이 런
  means:
    en: Previews a change without saving it.
    ko: 저장하지 않고 결과만 미리 확인하는 기능이에요.
- en: annotation
  ko: 어노테이션
  means:
    en: Key-value metadata that selectors don't match on.
    ko: 셀렉터의 조건으로는 쓰지 않는 키-값 메타데이터예요.
- en: reconcile
  ko: 조정
  aliases: [reconciliation]
  means:
    en: To bring the current state in line with the desired state.
    ko: 현재 상태를 의도한 상태에 맞추는 일이에요.
- en: control loop
  ko: 컨트롤 루프
  means:
    en: A controller's cycle of observing, comparing and acting.
    ko: 컨트롤러가 상태를 관찰하고 비교하고 고치기를 반복하는 것이에요.
- en: ClusterIP
  ko: ClusterIP
  means:
    en: The default Service type, reachable only inside the cluster.
    ko: 서비스의 기본 타입이에요. 클러스터 안에서만 접속할 수 있어요.
- en: LoadBalancer
  ko: LoadBalancer
  means:
    en: A Service type that provisions an external load balancer.
    ko: 외부 로드 밸런서를 만드는 서비스 타입이에요.
- en: ExternalName
  ko: ExternalName
  means:
    en: A Service type that's only a DNS alias.
    ko: DNS 별칭만 만드는 서비스 타입이에요.
- en: targetPort
  ko: targetPort
  means:
    en: The pod port that a Service forwards to.
    ko: 서비스가 트래픽을 전달할 파드의 포트예요.
- en: self-healing
  ko: 자가 치유
  means:
    en: Automatically restarting failed containers and replacing lost pods.
    ko: 죽은 컨테이너를 재시작하고 사라진 파드를 자동으로 대체하는 기능이에요.
- en: workload
  ko: 워크로드
  means:
    en: An application running on Kubernetes.
    ko: 쿠버네티스에서 실행하는 애플리케이션이에요.
- en: encryption at rest
  ko: 저장 데이터 암호화
  means:
    en: Encrypting objects such as Secrets before they're written to etcd.
    ko: 시크릿 같은 오브젝트를 암호화해서 etcd에 저장하는 기능이에요.
- en: readiness probe
  ko: readiness 프로브
  aliases: [준비성 프로브]
  means:
    en: Decides whether a pod receives Service traffic.
    ko: 파드에 트래픽을 보내도 되는지 검사해요.
- en: liveness probe
  ko: liveness 프로브
  aliases: [활성 프로브]
  means:
    en: Decides whether a container needs to be restarted.
    ko: 컨테이너를 재시작해야 하는지 검사해요.
- en: startup probe
  ko: startup 프로브
  aliases: [스타트업 프로브]
  means:
    en: Delays the other probes until the application has started.
    ko: 애플리케이션이 시작될 때까지 다른 프로브를 미뤄요.
- en: resource request
  ko: 요청량
  means:
    en: The CPU or memory reserved for a container when its pod is scheduled.
    ko: 스케줄링할 때 컨테이너 몫으로 예약하는 CPU와 메모리예요.
- en: limit
  ko: 상한
  ambiguous: true
  means:
    en: The most CPU or memory that a container can use.
    ko: 컨테이너가 쓸 수 있는 CPU와 메모리의 최댓값이에요.
- en: QoS class
  ko: QoS 클래스
  means:
    en: "Quality of service: Guaranteed, Burstable or BestEffort. When a node runs out of memory, Guaranteed pods are the least likely to be killed."
    ko: Guaranteed, Burstable, BestEffort로 나뉘는 서비스 품질 등급이에요. 노드의 메모리가 부족할 때 Guaranteed가 가장 안전해요.
- en: OOMKilled
  ko: OOMKilled
  means:
    en: The kernel killed the container because it ran out of memory.
    ko: 메모리가 부족해서 커널이 컨테이너를 강제 종료한 상태예요.
- en: Dockerfile
  ko: Dockerfile
  means:
    en: The instructions for building an image.
    ko: 이미지를 빌드하는 절차를 적은 파일이에요.
- en: tag
  ko: 태그
  means:
    en: The version part of an image name, such as 1.27 in nginx:1.27.
    ko: nginx:1.27의 1.27처럼 이미지의 버전을 나타내요.
- en: imagePullPolicy
  ko: imagePullPolicy
  means:
    en: "When a node pulls an image: Always, IfNotPresent or Never."
    ko: 이미지를 언제 받을지 정해요. Always, IfNotPresent, Never가 있어요.
- en: rolling update
  ko: 롤링 업데이트
  means:
    en: Replacing pods a few at a time to avoid downtime.
    ko: 중단 없이 파드를 조금씩 교체하는 배포 방식이에요.
- en: rollback
  ko: 롤백
  means:
    en: Returning to an earlier revision.
    ko: 이전 리비전으로 되돌리는 일이에요.
- en: revision
  ko: 리비전
  means:
    en: A numbered version in the history of a Deployment or Helm release.
    ko: 디플로이먼트나 Helm 릴리스의 변경 이력에 붙는 번호예요.
- en: preStop
  ko: preStop
  means:
    en: A hook that runs before a container is sent SIGTERM.
    ko: 컨테이너에 SIGTERM을 보내기 전에 실행하는 훅이에요.
- en: SIGTERM
  ko: SIGTERM
  means:
    en: The signal that asks a process to finish its work and exit.
    ko: 프로세스에 하던 일을 마치고 종료하라고 요청하는 신호예요.
- en: grace period
  ko: 유예 기간
  means:
    en: How long a pod has to shut down before it's killed.
    ko: 강제 종료하기 전에 파드가 스스로 끝나기를 기다리는 시간이에요.
- en: canary
  ko: 카나리
  means:
    en: Sending a small share of traffic to a new version first.
    ko: 새 버전에 트래픽 일부만 먼저 보내는 배포 방식이에요.
- en: blue/green
  ko: 블루/그린
  means:
    en: Running two versions side by side and switching all traffic at once.
    ko: 두 버전을 함께 띄우고 트래픽을 한 번에 전환하는 배포 방식이에요.
- en: PersistentVolumeClaim
  ko: 퍼시스턴트볼륨클레임
  aliases: [PVC]
  means:
    en: A request for storage, PVC for short.
    ko: 스토리지를 요청하는 오브젝트예요. 줄여서 PVC예요.
- en: PersistentVolume
  ko: 퍼시스턴트볼륨
  aliases: [PV]
  means:
    en: Storage that exists independently of any pod, PV for short.
    ko: 파드와 상관없이 유지되는 스토리지예요. 줄여서 PV예요.
- en: access mode
  ko: 접근 모드
  means:
    en: How a volume can be mounted, such as by one node or by many.
    ko: 노드 하나만 쓸지 여럿이 쓸지 등 볼륨을 마운트하는 방식이에요.
- en: dynamic provisioning
  ko: 동적 프로비저닝
  means:
    en: Creating a volume automatically for each claim.
    ko: 클레임에 맞춰 볼륨을 자동으로 만드는 방식이에요.
- en: reclaim policy
  ko: 반환 정책
  means:
    en: Whether a volume is kept or deleted when its claim is deleted.
    ko: 클레임을 지울 때 볼륨을 남길지 삭제할지 정해요.
- en: CSI
  ko: CSI
  means:
    en: Container Storage Interface, the standard for storage drivers.
    ko: 스토리지 드라이버의 표준 인터페이스예요.
- en: emptyDir
  ko: emptyDir
  means:
    en: A temporary volume that's deleted with its pod.
    ko: 파드와 함께 삭제되는 임시 볼륨이에요.
- en: hostPath
  ko: hostPath
  means:
    en: A volume that mounts a path from the node's filesystem.
    ko: 노드의 파일이나 디렉터리를 마운트하는 볼륨이에요.
- en: stateless
  ko: 스테이트리스
  means:
    en: Keeping no data of its own, so any replica can handle any request.
    ko: 자체 데이터가 없어서 어느 레플리카가 응답해도 같다는 뜻이에요.
- en: headless Service
  ko: 헤드리스 서비스
  means:
    en: A Service with no cluster IP. DNS returns the pods' addresses instead.
    ko: 클러스터 IP가 없는 서비스예요. DNS가 파드의 주소를 바로 알려 줘요.
- en: init container
  ko: 초기화 컨테이너
  means:
    en: Runs to completion before a pod's main containers start.
    ko: 주 컨테이너가 시작되기 전에 실행을 마치는 컨테이너예요.
- en: sidecar
  ko: 사이드카
  means:
    en: A helper container that runs alongside the main one.
    ko: 주 컨테이너와 함께 실행되는 보조 컨테이너예요.
- en: CrashLoopBackOff
  ko: CrashLoopBackOff
  aliases: [keeps restarting, keeps crashing, 계속 재시작]
  means:
    en: A container keeps exiting, and the kubelet is waiting to restart it.
    ko: 컨테이너가 계속 종료돼서 재시작을 기다리는 상태예요.
- en: Job
  ko: 잡
  ambiguous: true
  means:
    en: Runs pods until a task completes.
    ko: 작업이 완료될 때까지 파드를 실행해요.
- en: CronJob
  ko: 크론잡
  means:
    en: Creates Jobs on a schedule.
    ko: 스케줄에 따라 잡을 만들어요.
- en: backoffLimit
  ko: backoffLimit
  means:
    en: How many times a Job retries before it fails.
    ko: 잡이 실패로 끝나기 전까지 재시도하는 횟수예요.
- en: restartPolicy
  ko: restartPolicy
  means:
    en: "When an exited container is restarted: Always, OnFailure or Never."
    ko: 종료된 컨테이너를 언제 재시작할지 정해요. Always, OnFailure, Never가 있어요.
- en: Ingress
  ko: 인그레스
  means:
    en: Routes external HTTP requests to Services. In a NetworkPolicy, ingress means incoming traffic.
    ko: 외부 HTTP 요청을 서비스로 보내는 규칙이에요. 네트워크폴리시에서는 들어오는 트래픽을 뜻해요.
- en: ingress controller
  ko: 인그레스 컨트롤러
  means:
    en: The component that implements Ingress rules.
    ko: 인그레스 규칙을 실제로 적용하는 컴포넌트예요.
- en: IngressClass
  ko: 인그레스클래스
  means:
    en: Selects the controller for an Ingress.
    ko: 인그레스를 처리할 컨트롤러를 지정해요.
- en: Gateway API
  ko: 게이트웨이 API
  means:
    en: The successor to Ingress, with separate resources for entry points and routes.
    ko: 인그레스의 후속 API예요. 진입점과 라우트를 별도 리소스로 나눠요.
- en: GatewayClass
  ko: GatewayClass
  means:
    en: Selects the controller for a Gateway.
    ko: Gateway를 처리할 컨트롤러를 지정해요.
- en: HTTPRoute
  ko: HTTPRoute
  means:
    en: Routes HTTP requests from a Gateway to Services.
    ko: Gateway로 온 HTTP 요청을 서비스로 보내는 규칙이에요.
- en: ResourceQuota
  ko: 리소스쿼터
  means:
    en: Caps the total resources that a namespace can use.
    ko: 네임스페이스가 쓸 수 있는 리소스의 총량을 제한해요.
- en: LimitRange
  ko: 리밋레인지
  means:
    en: Sets defaults and bounds for requests and limits in a namespace.
    ko: 네임스페이스에서 요청량과 상한의 기본값과 범위를 정해요.
- en: security context
  ko: 보안 컨텍스트
  aliases: [securityContext]
  means:
    en: The user and privilege settings for a pod or container.
    ko: 파드나 컨테이너의 사용자와 권한 설정이에요.
- en: capabilities
  ko: 캐퍼빌리티
  means:
    en: Individual root privileges in Linux.
    ko: 리눅스의 root 권한을 기능별로 나눈 것이에요.
- en: Pod Security admission
  ko: 파드 시큐리티 어드미션
  means:
    en: Enforces a Pod Security Standard on a namespace.
    ko: 네임스페이스의 보안 수준에 맞지 않는 파드를 거부해요.
- en: Kustomize
  ko: Kustomize
  means:
    en: A tool in kubectl that customizes manifests without templates.
    ko: 템플릿 없이 매니페스트를 환경에 맞게 바꾸는 도구예요.
- en: overlay
  ko: 오버레이
  means:
    en: A set of Kustomize changes applied on top of a base.
    ko: Kustomize에서 베이스 위에 덧붙이는 변경 사항이에요.
- en: Helm
  ko: Helm
  means:
    en: A package manager for Kubernetes.
    ko: 쿠버네티스의 패키지 관리자예요.
- en: chart
  ko: 차트
  means:
    en: A Helm package of templates and default values.
    ko: 템플릿과 기본값을 묶은 Helm 패키지예요.
- en: release
  ko: 릴리스
  ambiguous: true
  means:
    en: A published version of an application. In Helm, an installed instance of a chart.
    ko: 배포한 버전을 뜻해요. Helm에서는 차트를 설치한 인스턴스예요.
- en: ephemeral container
  ko: 임시 컨테이너
  means:
    en: A container added to a running pod for debugging.
    ko: 디버깅하려고 실행 중인 파드에 추가하는 컨테이너예요.
- en: metrics-server
  ko: metrics-server
  means:
    en: Collects CPU and memory usage for kubectl top and the HPA.
    ko: kubectl top과 HPA가 쓰는 CPU와 메모리 사용량을 수집해요.
- en: deprecated
  ko: 지원 중단
  means:
    en: Still available, but due to be removed.
    ko: 아직 쓸 수 있지만 앞으로 없어질 예정이라는 뜻이에요.
- en: controller manager
  ko: 컨트롤러 매니저
  aliases: [kube-controller-manager]
  means:
    en: Runs the built-in controllers (kube-controller-manager).
    ko: 기본 컨트롤러를 실행하는 컴포넌트예요(kube-controller-manager).
- en: watch
  ko: 워치
  ambiguous: true
  means:
    en: In the Kubernetes API, a request that streams changes as they happen.
    ko: 오브젝트의 변경 사항을 계속 받아 보는 API 요청이에요.
- en: authentication
  ko: 인증
  means:
    en: Verifying who sent a request.
    ko: 요청을 보낸 쪽이 누구인지 확인하는 단계예요.
- en: authorization
  ko: 인가
  means:
    en: Checking whether a user has permission for a request.
    ko: 요청한 작업을 할 권한이 있는지 확인하는 단계예요.
- en: validation
  ko: 유효성 검사
  means:
    en: Checking that an object's fields are valid.
    ko: 오브젝트의 필드가 올바른지 확인하는 단계예요.
- en: webhook
  ko: 웹훅
  means:
    en: An external service that the API server calls, for example during admission.
    ko: API 서버가 어드미션 등의 단계에서 호출하는 외부 서비스예요.
- en: container runtime
  ko: 컨테이너 런타임
  means:
    en: The software that pulls images and runs containers, such as containerd.
    ko: containerd처럼 이미지를 받아 컨테이너를 실행하는 소프트웨어예요.
- en: CRI
  ko: CRI
  means:
    en: Container Runtime Interface, the API between the kubelet and the runtime.
    ko: kubelet과 컨테이너 런타임 사이의 표준 인터페이스예요.
- en: nodeName
  ko: nodeName
  means:
    en: The field that records which node a pod is assigned to.
    ko: 파드가 배정된 노드를 나타내는 필드예요.
- en: resourceVersion
  ko: resourceVersion
  means:
    en: A value that changes whenever an object is modified.
    ko: 오브젝트가 수정될 때마다 바뀌는 버전 값이에요.
- en: optimistic concurrency
  ko: 낙관적 동시성 제어
  means:
    en: Detecting conflicting writes by version instead of using locks.
    ko: 잠금 대신 버전을 비교해서 쓰기 충돌을 막는 방식이에요.
- en: Raft
  ko: Raft
  means:
    en: The consensus algorithm that keeps etcd members consistent.
    ko: etcd 멤버의 데이터를 일치시키는 합의 알고리즘이에요.
- en: leader election
  ko: 리더 선출
  means:
    en: How several instances agree on which one is in charge.
    ko: 여러 인스턴스 중 하나를 리더로 정하는 과정이에요.
- en: quorum
  ko: 쿼럼
  aliases: [정족수]
  means:
    en: The majority of members that etcd needs to commit a write or elect a leader.
    ko: etcd가 쓰기를 확정하거나 리더를 뽑는 데 필요한 과반수예요. 정족수라고도 해요.
- en: network partition
  ko: 네트워크 파티션
  means:
    en: A failure that splits machines into groups that can't reach each other.
    ko: 머신들이 서로 통신할 수 없는 그룹으로 갈라지는 장애예요.
- en: split brain
  ko: 스플릿 브레인
  means:
    en: Two parts of a system accepting conflicting writes.
    ko: 갈라진 양쪽이 서로 다른 데이터를 저장하는 상황이에요.
- en: high availability
  ko: 고가용성
  means:
    en: Running redundant instances so that one failure doesn't cause an outage. HA for short.
    ko: 하나가 고장 나도 서비스가 유지되도록 이중화하는 것이에요. 줄여서 HA예요.
- en: active-active
  ko: 액티브-액티브
  means:
    en: All instances handle requests at the same time.
    ko: 모든 인스턴스가 동시에 요청을 처리하는 구성이에요.
- en: failover
  ko: 페일오버
  means:
    en: A standby taking over from a failed instance.
    ko: 장애가 난 인스턴스의 일을 대기 인스턴스가 이어받는 것이에요.
- en: CNI
  ko: CNI
  means:
    en: Container Network Interface, the standard for pod network plugins.
    ko: 파드 네트워크 플러그인의 표준 인터페이스예요.
- en: CIDR
  ko: CIDR
  means:
    en: Notation for a range of IP addresses, such as 10.244.0.0/16.
    ko: 10.244.0.0/16처럼 IP 주소 대역을 나타내는 표기법이에요.
- en: hostNetwork
  ko: hostNetwork
  means:
    en: Makes a pod use its node's network and IP address.
    ko: 파드가 노드의 네트워크와 IP 주소를 그대로 쓰게 해요.
- en: virtual IP
  ko: 가상 IP
  means:
    en: An address that's forwarded to backends instead of belonging to one machine.
    ko: 특정 머신에 속하지 않고 백엔드로 전달되는 주소예요.
- en: service discovery
  ko: 서비스 디스커버리
  means:
    en: Finding a service's address by its name.
    ko: 이름으로 서비스의 주소를 찾는 것이에요.
- en: DNS
  ko: DNS
  means:
    en: Domain Name System. Resolves names to IP addresses.
    ko: 이름을 IP 주소로 바꿔 주는 시스템이에요.
- en: CustomResourceDefinition
  ko: 커스텀리소스데피니션
  aliases: [CRD]
  means:
    en: Adds a resource type to the API. CRD for short.
    ko: API에 새 리소스 타입을 추가해요. 줄여서 CRD예요.
- en: custom resource
  ko: 커스텀 리소스
  means:
    en: An object whose type is defined by a CRD.
    ko: CRD로 정의한 타입의 오브젝트예요.
- en: operator
  ko: 오퍼레이터
  ambiguous: true
  means:
    en: A controller that manages an application through custom resources.
    ko: 커스텀 리소스로 애플리케이션을 관리하는 컨트롤러예요.
- en: context
  ko: 컨텍스트
  ambiguous: true
  means:
    en: In a kubeconfig, a named combination of cluster, user and namespace.
    ko: kubeconfig에서 클러스터, 사용자, 네임스페이스를 묶은 설정이에요.
- en: nodeSelector
  ko: nodeSelector
  means:
    en: Restricts a pod to nodes with certain labels.
    ko: 특정 레이블이 있는 노드에만 파드를 배정해요.
- en: node affinity
  ko: 노드 어피니티
  means:
    en: Required or preferred rules for which nodes a pod runs on.
    ko: 파드를 배정할 노드의 필수 조건이나 선호 조건이에요.
- en: anti-affinity
  ko: 안티어피니티
  means:
    en: Keeps certain pods from sharing a node or zone.
    ko: 특정 파드끼리 같은 노드나 영역에 배치되지 않게 해요.
- en: topology spread constraint
  ko: 토폴로지 분배 제약 조건
  means:
    en: Spreads pods evenly across nodes or zones.
    ko: 파드를 노드나 영역에 고르게 분산해요.
- en: stabilization window
  ko: 안정화 윈도우
  means:
    en: How far back the HPA looks before scaling, so replicas don't keep going up and down.
    ko: 파드 수가 자주 오르내리지 않도록 HPA가 이전 계산값을 참고하는 기간이에요.
- en: cluster autoscaler
  ko: 클러스터 오토스케일러
  means:
    en: Adds nodes for unschedulable pods and removes unneeded ones.
    ko: 배정하지 못한 파드가 있으면 노드를 늘리고, 남는 노드는 줄여요.
- en: RBAC
  ko: RBAC
  means:
    en: Role-based access control. Grants permissions through roles and bindings.
    ko: 역할 기반 접근 제어예요. 롤과 바인딩으로 권한을 부여해요.
- en: ServiceAccount
  ko: 서비스어카운트
  means:
    en: The identity that a pod uses to call the API server.
    ko: 파드가 API 서버에 접근할 때 쓰는 계정이에요.
- en: Role
  ko: 롤
  ambiguous: true
  means:
    en: A set of permissions within one namespace.
    ko: 네임스페이스 하나에 적용되는 권한 묶음이에요.
- en: ClusterRole
  ko: 클러스터롤
  means:
    en: A set of permissions that isn't tied to a namespace.
    ko: 네임스페이스에 속하지 않는 권한 묶음이에요.
- en: RoleBinding
  ko: 롤바인딩
  means:
    en: Grants a Role or ClusterRole within one namespace.
    ko: 네임스페이스 안에서 롤이나 클러스터롤을 부여해요.
- en: ClusterRoleBinding
  ko: 클러스터롤바인딩
  means:
    en: Grants a ClusterRole across the whole cluster.
    ko: 클러스터 전체에서 클러스터롤을 부여해요.
- en: least privilege
  ko: 최소 권한
  means:
    en: Granting only the permissions that are needed.
    ko: 꼭 필요한 권한만 부여하는 원칙이에요.
- en: TLS
  ko: TLS
  means:
    en: The protocol that encrypts connections and verifies identities with certificates.
    ko: 연결을 암호화하고 인증서로 상대를 확인하는 프로토콜이에요.
- en: certificate authority
  ko: 인증 기관
  means:
    en: The trusted signer of certificates, CA for short.
    ko: 인증서에 서명하는 주체예요. 줄여서 CA예요.
- en: egress
  ko: 이그레스
  means:
    en: Outgoing traffic.
    ko: 나가는 트래픽이에요.
- en: namespaceSelector
  ko: namespaceSelector
  means:
    en: Matches namespaces by label, for example in a NetworkPolicy.
    ko: 네트워크폴리시 등에서 레이블로 네임스페이스를 고르는 조건이에요.
- en: node controller
  ko: 노드 컨트롤러
  means:
    en: Monitors node heartbeats and marks unresponsive nodes.
    ko: 노드의 하트비트를 확인하고 응답 없는 노드를 표시해요.
- en: eviction
  ko: 축출
  means:
    en: Terminating a pod to remove it from its node.
    ko: 파드를 종료해서 노드에서 내보내는 일이에요.
- en: data plane
  ko: 데이터 플레인
  means:
    en: The nodes and network that run workloads and carry their traffic.
    ko: 워크로드를 실행하고 트래픽을 전달하는 노드와 네트워크예요.
- en: crictl
  ko: crictl
  means:
    en: A command-line tool that talks directly to the container runtime.
    ko: 컨테이너 런타임에 직접 접근하는 명령줄 도구예요.
- en: systemd
  ko: systemd
  means:
    en: The Linux service manager, which runs the kubelet.
    ko: kubelet을 실행하는 리눅스의 서비스 관리자예요.
- en: snapshot
  ko: 스냅샷
  means:
    en: A point-in-time copy of etcd's data.
    ko: 특정 시점의 etcd 데이터를 저장한 파일이에요.
- en: etcdctl
  ko: etcdctl
  means:
    en: The command-line client for etcd.
    ko: etcd의 명령줄 클라이언트예요.
- en: version skew
  ko: 버전 차이
  means:
    en: The difference between the versions of two components.
    ko: 컴포넌트끼리 버전이 다른 정도예요. 허용 범위가 정해져 있어요.
- en: drain
  ko: 드레인
  means:
    en: To cordon a node and evict its pods.
    ko: 노드를 cordon하고 파드를 축출하는 작업이에요.
- en: cordon
  ko: cordon
  means:
    en: To mark a node as unschedulable.
    ko: 노드에 새 파드가 배정되지 않게 하는 작업이에요.
- en: PodDisruptionBudget
  ko: PodDisruptionBudget
  aliases: [PDB]
  means:
    en: Limits how many pods can be down during voluntary disruptions, such as a drain. PDB for short.
    ko: 드레인 같은 자발적 중단 때 동시에 내릴 수 있는 파드 수를 제한해요. 줄여서 PDB예요.
- en: managed Kubernetes
  ko: 관리형 쿠버네티스
  means:
    en: A service where a cloud provider runs the control plane.
    ko: 클라우드 업체가 컨트롤 플레인을 운영해 주는 서비스예요.
- en: cloud controller manager
  ko: 클라우드 컨트롤러 매니저
  means:
    en: Connects the cluster to a cloud provider's nodes, routes and load balancers.
    ko: 클라우드의 노드, 라우트, 로드 밸런서를 클러스터와 연동해요.
- en: PriorityClass
  ko: 프라이어리티클래스
  means:
    en: Sets a pod's scheduling priority.
    ko: 파드의 스케줄링 우선순위를 정해요.
- en: preemption
  ko: 선점
  means:
    en: Removing lower-priority pods to make room for a Pending pod.
    ko: 우선순위가 낮은 파드를 내보내서 자리를 만드는 일이에요.
- en: finalizer
  ko: 파이널라이저
  means:
    en: Delays an object's deletion until a controller has cleaned up.
    ko: 컨트롤러가 정리를 마칠 때까지 오브젝트의 삭제를 미뤄요.
- en: port-forward
  ko: port-forward
  means:
    en: A kubectl command that tunnels a port on your machine to a pod.
    ko: 내 컴퓨터의 포트를 파드에 연결하는 kubectl 명령이에요.
- en: admission controller
  ko: 어드미션 컨트롤러
  means:
    en: A plugin in the API server that modifies or rejects requests during admission.
    ko: 어드미션 단계에서 요청을 수정하거나 거부하는 API 서버의 플러그인이에요.
- en: imagePullSecrets
  ko: imagePullSecrets
  means:
    en: The Secrets that the kubelet uses to log in to a private registry.
    ko: kubelet이 비공개 레지스트리에 로그인할 때 쓰는 시크릿이에요.
- en: Vertical Pod Autoscaler
  ko: VPA
  means:
    en: An add-on that adjusts pods' resource requests to match their usage.
    ko: 사용량에 맞게 파드의 요청량을 조정하는 애드온이에요.
- en: GitOps
  ko: GitOps
  means:
    en: Keeping the desired state in Git, with a controller that applies it to the cluster.
    ko: 의도한 상태를 Git에 두고 컨트롤러가 클러스터에 적용하게 하는 방식이에요.
- en: service mesh
  ko: 서비스 메시
  means:
    en: An add-on that routes, encrypts and measures the traffic between pods.
    ko: 파드 사이의 트래픽을 라우팅하고 암호화하고 측정하는 애드온이에요.
- en: owner reference
  ko: 소유자 참조
  aliases: [ownerReferences]
  means:
    en: Names the object that another belongs to, such as a pod's ReplicaSet.
    ko: 파드의 레플리카셋처럼, 오브젝트가 어디에 속하는지 나타내요.
- en: garbage collection
  ko: 가비지 수집
  means:
    en: Automatically deleting objects whose owner is gone.
    ko: 소유자가 사라진 오브젝트를 자동으로 지우는 일이에요.
- en: downward API
  ko: 다운워드 API
  means:
    en: Passes a pod's own fields to its containers as variables or files.
    ko: 파드 자신의 정보를 환경 변수나 파일로 컨테이너에 전달해요.
- en: monolith
  ko: 모놀리스
  means:
    en: An application that is built and deployed as one large program.
    ko: 큰 프로그램 하나로 빌드하고 배포하는 애플리케이션이에요.
- en: mirror pod
  ko: 미러 파드
  means:
    en: A static pod's read-only copy in the API. Deleting it doesn't stop the containers.
    ko: API에 보이는 스태틱 파드의 읽기 전용 사본이에요. 삭제해도 컨테이너는 멈추지 않아요.
