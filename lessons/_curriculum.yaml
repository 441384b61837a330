# The domains, weights and items of the CKA and CKAD curricula v1.35 (github.com/cncf/curriculum), in our own words.
# A task names its items itself. `lacking` says why an item has no lesson or no task. docs/curriculum.md is generated from this.
- id: cka
  domains:
    - id: cluster
      title: {en: Cluster setup, ko: 클러스터 구성}
      weight: 25
      items:
        - {id: cka-rbac, title: "Roles and bindings", lessons: [least-privilege]}
        - {id: cka-machines, title: "Preparing machines for a cluster", lessons: [kubeadm]}
        - {id: cka-kubeadm, title: "Building a cluster with kubeadm", lessons: [kubeadm]}
        - {id: cka-lifecycle, title: "Upgrades, backups and maintenance", lessons: [upgrade, snapshot, certificates]}
        - {id: cka-ha, title: "A control plane that survives failures", lessons: [kubeadm, three-api-servers, majority]}
        - {id: cka-packages, title: "Installing components with Helm and Kustomize", lessons: [helm, kustomize]}
        - {id: cka-interfaces, title: "Plugins for network, storage and runtime", lessons: [kubeadm, pod-network, persistent-volumes, broken-kubelet]}
        - {id: cka-operators, title: "Custom resources and operators", lessons: [operators]}
    - id: workloads
      title: {en: Workloads and scheduling, ko: 워크로드와 스케줄링}
      weight: 15
      items:
        - {id: cka-rollouts, title: "Rolling out and rolling back", lessons: [rollout]}
        - {id: cka-config, title: "ConfigMaps and Secrets", lessons: [configuration]}
        - {id: cka-autoscaling, title: "Scaling workloads automatically", lessons: [more-pods]}
        - {id: cka-self-healing, title: "Applications that heal themselves", lessons: [declare, probes]}
        - {id: cka-scheduling, title: "Admitting and placing pods", lessons: [placement, limits, admission]}
    - id: network
      title: {en: Services and networking, ko: 서비스와 네트워크}
      weight: 20
      items:
        - {id: cka-pod-network, title: "How pods reach each other", lessons: [pod-network]}
        - {id: cka-policies, title: "Network policies", lessons: [network-policies]}
        - {id: cka-services, title: "Service types and endpoints", lessons: [expose, services, hidden-masters]}
        - {id: cka-gateway, title: "Gateway API", lessons: [gateway]}
        - {id: cka-ingress, title: "Ingress and its controllers", lessons: [ingress]}
        - {id: cka-dns, title: "CoreDNS", lessons: [dns]}
    - id: storage
      title: {en: Storage, ko: 스토리지}
      weight: 10
      items:
        - {id: cka-classes, title: "Storage classes and volumes on demand", lessons: [volumes, persistent-volumes]}
        - {id: cka-volume-modes, title: "Volume types, access modes, reclaiming", lessons: [volumes, persistent-volumes]}
        - {id: cka-claims, title: "Persistent volumes and claims", lessons: [volumes, persistent-volumes]}
    - id: trouble
      title: {en: Troubleshooting, ko: 문제 해결}
      weight: 30
      items:
        - {id: cka-fix-nodes, title: "Broken nodes and clusters", lessons: [broken-kubelet, worker-dies]}
        - {id: cka-fix-components, title: "Broken control-plane components", lessons: [broken-kubelet, who-does-what]}
        - {id: cka-usage, title: "Watching resource usage", lessons: [debugging, limits]}
        - {id: cka-logs, title: "Container output", lessons: [look-around, debugging]}
        - {id: cka-fix-network, title: "Broken Services and networks", lessons: [expose, dns, on-call]}
- id: ckad
  domains:
    - id: design
      title: {en: Design and build, ko: 설계와 빌드}
      weight: 20
      items:
        - {id: ckad-images, title: "Building and changing images", lessons: [images]}
        - {id: ckad-workloads, title: "Choosing the kind of workload", lessons: [declare, jobs, daemonsets, statefulset]}
        - {id: ckad-multi-container, title: "Sidecars and init containers", lessons: [sidecar]}
        - {id: ckad-volumes, title: "Lasting and temporary volumes", lessons: [volumes, sidecar]}
    - id: deployment
      title: {en: Deployment, ko: 배포}
      weight: 20
      items:
        - {id: ckad-strategies, title: "Blue/green and canary releases", lessons: [canary]}
        - {id: ckad-rollouts, title: "Deployments and rolling updates", lessons: [rollout]}
        - {id: ckad-helm, title: "Installing charts with Helm", lessons: [helm]}
        - {id: ckad-kustomize, title: "Kustomize", lessons: [kustomize]}
    - id: observing
      title: {en: Observability and maintenance, ko: 관찰과 유지 보수}
      weight: 15
      items:
        - {id: ckad-deprecations, title: "Retired API versions", lessons: [debugging]}
        - {id: ckad-probes, title: "Probes", lessons: [probes]}
        - {id: ckad-monitoring, title: "Watching applications with kubectl", lessons: [look-around, debugging]}
        - {id: ckad-logs, title: "Container logs", lessons: [look-around, debugging]}
        - {id: ckad-debugging, title: "Debugging", lessons: [debugging]}
    - id: environment
      title: {en: Configuration and security, ko: 설정과 보안}
      weight: 25
      items:
        - {id: ckad-extensions, title: "Using custom resources and operators", lessons: [operators]}
        - {id: ckad-access, title: "Authentication, authorization, admission", lessons: [refused, admission, least-privilege]}
        - {id: ckad-quotas, title: "Requests, limits and quotas", lessons: [limits, namespaces]}
        - {id: ckad-resources, title: "Stating what a container needs", lessons: [limits]}
        - {id: ckad-configmaps, title: "ConfigMaps", lessons: [configuration]}
        - {id: ckad-secrets, title: "Secrets", lessons: [configuration]}
        - {id: ckad-accounts, title: "Service accounts", lessons: [least-privilege]}
        - {id: ckad-security, title: "Security contexts and capabilities", lessons: [security-context]}
    - id: network
      title: {en: Services and networking, ko: 서비스와 네트워크}
      weight: 20
      items:
        - {id: ckad-policies, title: "Network policies", lessons: [network-policies]}
        - {id: ckad-services, title: "Offering and repairing Services", lessons: [expose]}
        - {id: ckad-ingress, title: "Ingress rules", lessons: [ingress]}
