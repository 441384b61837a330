# The tracks of the course, in chapters of about an hour. A lesson needs only what comes before it in its track. Ids are slugs, so reordering breaks no link and no progress.
# A chapter's picture is a row of boxes, each `title: tile, tile`. A tile with a minus is drawn as gone.
tracks:
  - id: use-it
    title: { en: Use it, ko: 사용하기 }
    about: { en: For people who deploy applications, ko: 애플리케이션을 배포하는 사람을 위한 과정 }
    chapters:
      - id: tour
        title: { en: 'A first look', ko: '먼저 둘러보기' }
        outcome:
          en: You can name the components of a cluster, and say what happens when one fails.
          ko: 클러스터의 컴포넌트가 하는 일과 장애의 영향을 설명할 수 있어요.
        picture: ['master: apiserver, etcd', 'w1: web', 'w2: web']
        lessons: [tour]
      - id: from-zero
        title: { en: 'Start from zero', ko: '처음부터 시작하기' }
        outcome:
          en: You can deploy an application that survives a node failure.
          ko: 노드 장애에도 계속 응답하는 애플리케이션을 배포할 수 있어요.
        picture: ['w1: web, web', 'w2: -web', 'w3: web, web']
        lessons: [first-pod, look-around, first-manifest, labels, declare, expose, one-computer]
      - id: ship
        title: { en: 'Ship a new version', ko: '새 버전 배포하기' }
        outcome:
          en: You can configure an application and update it without downtime.
          ko: 애플리케이션을 설정하고, 중단 없이 업데이트할 수 있어요.
        picture: ['v1: -web, web', 'v2: web, web']
        lessons: [configuration, probes, limits, images, rollout, canary]
      - id: data
        title: { en: 'Storage, Jobs and Ingress', ko: '스토리지, 잡, 인그레스' }
        outcome:
          en: You can persist data, run Jobs, and route traffic to the right Service.
          ko: 파드가 사라져도 데이터를 보존하고, 잡을 실행하고, 트래픽을 알맞은 서비스로 보낼 수 있어요.
        picture: ['Ingress: shop, blog', 'StatefulSet: db-0, db-1']
        lessons: [volumes, statefulset, sidecar, jobs, ingress, gateway]
      - id: teams
        title: { en: 'Many teams, one cluster', ko: '여러 팀이 함께 쓰기' }
        outcome:
          en: You can package an application for several namespaces and troubleshoot it.
          ko: 애플리케이션을 여러 네임스페이스에 배포하고 문제를 찾을 수 있어요.
        picture: ['test: web', 'prod: web, web, web']
        lessons: [namespaces, security-context, kustomize, helm, debugging]
  - id: how-it-works
    title: { en: How it works, ko: 원리 이해하기 }
    about: { en: For people who want to understand the internals, ko: 내부 동작 원리가 궁금한 사람을 위한 과정 }
    chapters:
      - id: control-plane
        title: { en: 'Inside the control plane', ko: '컨트롤 플레인 들여다보기' }
        outcome:
          en: You can trace kubectl apply from your laptop to a running container.
          ko: kubectl apply부터 컨테이너 실행까지의 과정을 설명할 수 있어요.
        picture: ['laptop: kubectl', 'master: apiserver, etcd', 'w1: web']
        lessons: [who-does-what, only-api-server, refused, admission, apply-journey, inside-etcd]
      - id: majorities
        title: { en: 'High availability, networking and operators', ko: '고가용성, 네트워크, 오퍼레이터' }
        outcome:
          en: You can explain which failures a cluster survives, and how a packet reaches a pod.
          ko: 클러스터가 어떤 장애를 견디는지, 패킷이 어떻게 파드에 도달하는지 설명할 수 있어요.
        picture: ['m1: etcd', 'm2: etcd', 'm3: -etcd']
        lessons: [raft-leader, majority, no-split-brain, three-api-servers, one-scheduler, pod-network, services, dns, keep-alive, operators]
  - id: run-it
    title: { en: Run it, ko: 운영하기 }
    about: { en: For people who operate clusters, ko: 클러스터를 운영하고 장애에 대응하는 사람을 위한 과정 }
    chapters:
      - id: build
        title: { en: 'Build and scale a cluster', ko: '클러스터 구축과 확장' }
        outcome:
          en: You can set up a cluster, control scheduling, and configure autoscaling.
          ko: 클러스터를 만들고, 파드를 배치하고, 부하에 맞춰 늘릴 수 있어요.
        picture: ['w1: web, logs', 'w2: web, logs', 'w3: logs']
        lessons: [kubeadm, daemonsets, placement, persistent-volumes, more-pods, more-nodes]
      - id: protect
        title: { en: 'Security and failures', ko: '보안과 장애' }
        outcome:
          en: You can control access and predict the impact of a node failure.
          ko: 접근 권한을 제어하고, 노드 장애의 영향을 예측할 수 있어요.
        picture: ['NetworkPolicy: shop, -blog', 'Service: pay']
        lessons: [least-privilege, certificates, network-policies, worker-dies, all-masters-down]
      - id: repair
        title: { en: 'Troubleshooting and upgrades', ko: '고치고 업그레이드하기' }
        outcome:
          en: You can fix a node, restore a backup, and handle your first on-call shift.
          ko: 노드를 고치고, 백업을 복원하고, 첫 온콜을 맡을 수 있어요.
        picture: ['v1.35: -w1', 'v1.36: m1, w2']
        lessons: [broken-kubelet, snapshot, upgrade, hidden-masters, on-call]
