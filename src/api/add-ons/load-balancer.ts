// The manifests of MetalLB.

export const addressPool = `apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  name: nodes
  namespace: metallb-system
spec:
  addresses: [192.168.1.240-192.168.1.250]
---
`;

export const loadBalancer = `# A small MetalLB that gives Services of type LoadBalancer an address of the nodes' network.
apiVersion: v1
kind: Namespace
metadata:
  name: metallb-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metallb
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: metallb
rules:
  - apiGroups: ["", discovery.k8s.io, metallb.io]
    resources: [services, nodes, pods, endpointslices, ipaddresspools, l2advertisements]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [services, services/status, events]
    verbs: [create, update, patch]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: metallb
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: metallb}
subjects:
  - {kind: ServiceAccount, name: metallb, namespace: metallb-system}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: controller
  namespace: metallb-system
spec:
  selector:
    matchLabels: {app: metallb, component: controller}
  template:
    metadata:
      labels: {app: metallb, component: controller}
    spec:
      serviceAccountName: metallb
      containers:
        - name: controller
          image: quay.io/metallb/controller:v0.15.2
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: speaker
  namespace: metallb-system
spec:
  selector:
    matchLabels: {app: metallb, component: speaker}
  template:
    metadata:
      labels: {app: metallb, component: speaker}
    spec:
      serviceAccountName: metallb
      hostNetwork: true
      containers:
        - name: speaker
          image: quay.io/metallb/speaker:v0.15.2
          env:
            - name: METALLB_NODE_NAME
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
---
${addressPool}apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata:
  name: nodes
  namespace: metallb-system
`;

export const loadBalancerKinds = `# The kinds of MetalLB's settings, shortened. They must exist before kubectl reads load-balancer.yaml.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ipaddresspools.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names: {kind: IPAddressPool, plural: ipaddresspools}
  versions:
    - name: v1beta1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: l2advertisements.metallb.io
spec:
  group: metallb.io
  scope: Namespaced
  names: {kind: L2Advertisement, plural: l2advertisements}
  versions:
    - name: v1beta1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
`;
