# The example DRA driver with two mock GPUs on each worker.
# Then try: kubectl get resourceslices,resourceclaims; kubectl logs trainer
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: { name: gpu }
spec:
  selectors:
    - cel: { expression: device.driver == 'gpu.example.com' }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: gpu-driver, namespace: kube-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: gpu-driver }
rules:
  - { apiGroups: [''], resources: [nodes], verbs: [get] }
  - { apiGroups: [resource.k8s.io], resources: [resourceclaims], verbs: [get] }
  - { apiGroups: [resource.k8s.io], resources: [resourceslices], verbs: [list, watch, create, update, delete] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: gpu-driver }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gpu-driver }
subjects: [{ kind: ServiceAccount, name: gpu-driver, namespace: kube-system }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: gpu-driver, namespace: kube-system }
spec:
  selector: { matchLabels: { app: gpu-driver } }
  template:
    metadata: { labels: { app: gpu-driver } }
    spec:
      serviceAccountName: gpu-driver
      containers:
        - name: plugin
          image: registry.k8s.io/dra-example-driver/dra-example-driver:v0.2.0
          command: [dra-example-kubeletplugin]
          securityContext: { privileged: true }
          readinessProbe: { grpc: { port: 51515, service: liveness } }
          env:
            - { name: NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: NUM_DEVICES, value: '2' }
            - { name: CDI_ROOT, value: /var/run/cdi }
            - { name: HEALTHCHECK_PORT, value: '51515' }
          volumeMounts:
            - { name: registry, mountPath: /var/lib/kubelet/plugins_registry }
            - { name: plugins, mountPath: /var/lib/kubelet/plugins }
            - { name: cdi, mountPath: /var/run/cdi }
      volumes:
        - { name: registry, hostPath: { path: /var/lib/kubelet/plugins_registry } }
        - { name: plugins, hostPath: { path: /var/lib/kubelet/plugins } }
        - { name: cdi, hostPath: { path: /var/run/cdi } }
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: { name: large-gpu }
spec:
  spec:
    devices:
      requests:
        - name: gpu
          exactly:
            deviceClassName: gpu
            selectors:
              - cel: { expression: "device.capacity['gpu.example.com'].memory.isGreaterThan(quantity('40Gi'))" }
---
apiVersion: v1
kind: Pod
metadata: { name: trainer }
spec:
  resourceClaims: [{ name: gpu, resourceClaimTemplateName: large-gpu }]
  containers:
    - name: main
      image: ubuntu:24.04
      command: [bash, -c, "env | grep GPU; trap 'exit 0' TERM; sleep infinity & wait"]
      resources: { claims: [{ name: gpu }] }
