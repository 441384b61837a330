// What the machines, programs and network objects are, in Details and in diagrams.
import { defineTexts } from '#text/text.ts';

export const aboutLabels = defineTexts('about:', {
  act: 'More actions…',

  'program.kube-apiserver': 'The API server checks every request, and stores changes in etcd.',
  'program.etcd': 'etcd stores all cluster state. A write needs a quorum (a majority).',
  'program.kube-scheduler': 'The scheduler chooses a node for each pod that needs one.',
  'program.kube-controller-manager':
    'Controllers reconcile the current state with the desired state.',
  'program.kubelet': 'The kubelet runs the pods on its node and reports their status.',
  'program.containerd': '{{runtime}} pulls images and starts containers.',
  'program.kube-proxy': 'kube-proxy maintains the rules that route Service traffic to pods.',
  'program.calico-node': 'Calico is the CNI plugin. It connects pods across nodes.',
  'program.load-balancer': 'The load balancer forwards requests to a healthy API server.',
  'program.registry': 'A registry stores images. {{runtime}} pulls them from here.',
  'program.traffic': 'This client sends requests to a Service, as users would.',
  'program.other': 'A process on {{machine}}.',

  'machine.client': 'This is your laptop, where you run kubectl. It calls the API server.',
  'machine.load-balancer':
    'This load balancer sits in front of the API servers and forwards requests to a healthy one.',
  'machine.master': 'A control plane node (master) decides what runs where.',
  'machine.etcd': 'This machine is dedicated to an etcd member.',
  'machine.worker': 'A worker runs your pods.',
  'machine.registry': 'A registry stores images. The machines pull them from here.',
  'machine.traffic': 'Visitors send requests to a Service, as users would.',
  'machine.cloud-balancer':
    "The cloud's load balancers receive external traffic for LoadBalancer Services.",
  'machine.cloud-balancer_gke':
    "The cloud's load balancers receive external traffic for LoadBalancer Services and Ingresses.",
  'machine.cloud': 'Machines that the cloud provider manages.',
  'machine.router': 'The router forwards packets to the node that has the destination pod.',

  standIn: "Terrarium can't run this app, so it runs a stand-in instead.",
  podIs: 'A pod is one or more containers that share an IP address.',
  object: 'An object in the Kubernetes API.',

  'service.address': 'Its address is {{address}}.',
  'service.headless': "It's headless, so DNS returns its endpoints' addresses.",
  'service.alias': "It's a DNS alias for {{name}}.",
  'service.outside': 'Its external address is {{address}}.',
  'service.port': 'Port {{port}}/{{protocol}} forwards to pod port {{targetPort}}.',
  'service.nodePort': "Its node port is {{nodePort}}, on each node's address.",
  'service.ready': { one: '{{count}} endpoint is ready.', other: '{{count}} endpoints are ready.' },
  'service.noneReady': 'It has no ready endpoints.',
  'service.needs': 'It looks for pods with {{selector}}.',
  'service.noSelector': 'It has no selector, so it finds no pods by itself.',

  'gaps.object': 'Object',
  'gaps.wanted': 'Desired',
  'gaps.present': 'Current',
  'gaps.work': 'To do',
  'gaps.none': 'counts match',
  'gaps.add': 'add {{pods}}',
  'gaps.remove': 'remove {{pods}}',
  'gaps.about': 'The numbers are pod counts.',
  'gaps.roll': 'roll out',
  'gaps.wait': 'wait: {{pods}} not ready',
  'gaps.passes': 'A Deployment scales its ReplicaSets, and they create the pods.',

  policy: 'Policies are additive. Once they isolate a pod, Calico drops what none of them allows.',

  'rule.selects': 'It selects {{pods}}.',
  'rule.allPods': 'all pods in {{where}}',
  'rule.pods': 'pods with {{labels}} in {{where}}',
  'rule.namespace': 'namespace {{name}}',
  'rule.namespaces': 'namespaces with {{labels}}',
  'rule.anyNamespace': 'any namespace',
  'rule.except': '{{cidr}} except {{except}}',
  'rule.anywhere': 'anywhere',
  'rule.anyPort': 'any port',
  'rule.or': ', or ',
  'rule.ingress.none': 'It allows no incoming connections.',
  'rule.ingress.some': 'It allows connections from {{peers}} ({{ports}}).',
  'rule.egress.none': 'It allows no outgoing connections.',
  'rule.egress.some': 'It allows connections to {{peers}} ({{ports}}).',

  idlePolicy:
    'A policy has no effect unless the network plugin enforces it. Many cloud providers leave enforcement off by default.',

  'kind.Deployment':
    'A Deployment keeps a set number of identical pods running and replaces them when its template changes.',
  'kind.ReplicaSet':
    'A ReplicaSet maintains the pods for one version. It creates a pod whenever one is missing.',
  'kind.StatefulSet':
    'A StatefulSet gives each pod a stable name and, optionally, its own PersistentVolumeClaims. A replacement pod keeps both.',
  'kind.DaemonSet': 'A DaemonSet runs one pod on every matching node.',
  'kind.Job': 'A Job runs pods until enough of them complete successfully.',
  'kind.CronJob': 'A CronJob creates Jobs on a schedule. By default, it keeps the last few.',
  'kind.Ingress':
    'An Ingress maps hosts and paths to Services. An ingress controller does the routing.',
  'kind.Gateway': 'A Gateway opens ports for external traffic. Routes attach to it.',
  'kind.HTTPRoute':
    "An HTTPRoute routes a Gateway's requests to Services by host, path and weight.",
  'kind.ConfigMap':
    'A ConfigMap stores configuration. Pods read it as environment variables at startup, or as files that can update while they run.',
  'kind.Secret':
    'A Secret holds passwords and keys for pods. Its values are only encoded, so anyone with read access can see them.',
  'kind.PersistentVolumeClaim':
    'A PersistentVolumeClaim requests a volume. The data on that volume can outlive the pods that mount it.',
  'kind.PersistentVolume':
    'A PersistentVolume is a piece of storage. It binds to one claim at a time.',
  'kind.StorageClass':
    'A StorageClass describes a type of storage, and which provisioner, if any, creates its volumes.',
  'kind.HorizontalPodAutoscaler':
    "An autoscaler compares a metric, such as CPU usage, with its target and sets the workload's replica count.",
  'kind.PodDisruptionBudget':
    'A PodDisruptionBudget limits how many pods a drain can evict at once. It does not prevent crashes.',
  'kind.ServiceAccount': 'A ServiceAccount is the identity that a pod uses to call the API server.',
  'kind.Role':
    'A Role defines permissions in its namespace. It takes effect only through a binding.',
  'kind.RoleBinding':
    'A RoleBinding grants a role to users, groups or service accounts, in its own namespace.',
  'kind.ResourceQuota':
    "A ResourceQuota caps a namespace's total resources. The API server rejects anything that would exceed it.",
  'kind.LimitRange': "A LimitRange sets defaults and bounds for containers' requests and limits.",
  'kind.Namespace': 'A namespace is a scope for names, permissions and quotas.',
  'kind.ClusterRole':
    'A ClusterRole defines permissions. Its binding determines whether they apply in one namespace or cluster-wide.',
  'kind.ClusterRoleBinding':
    'A ClusterRoleBinding grants a ClusterRole to users, groups or service accounts, in all namespaces.',
  'kind.GRPCRoute': "A GRPCRoute routes a Gateway's gRPC calls to Services by host and method.",
  'kind.GatewayClass': 'A GatewayClass names the controller that runs its Gateways.',
  'kind.IngressClass': 'An IngressClass names the controller that handles its Ingresses.',
  'kind.ReplicationController':
    'A ReplicationController keeps a set number of identical pods running. Deployments have replaced it.',
  'kind.EndpointSlice':
    'An EndpointSlice lists the addresses behind a Service, and which of them are ready.',
  'kind.CustomResourceDefinition': 'A CustomResourceDefinition adds a resource type to the API.',
  'kind.Service': 'A Service is a stable name, usually with one address for a group of pods.',
  'kind.APIService':
    'An APIService says who serves one version of an API group: the API server itself, or a Service behind it.',
  'kind.ControllerRevision':
    "A ControllerRevision saves one version of a DaemonSet's or StatefulSet's pod template, for rollbacks.",
  'kind.CSINode': 'A CSINode lists the storage drivers that are installed on a node.',
  'kind.Endpoints':
    'An Endpoints object lists the addresses behind a Service. EndpointSlices have replaced it.',
  'kind.FlowSchema': 'A FlowSchema assigns matching API requests to a priority level.',
  'kind.IPAddress': 'An IPAddress reserves a cluster IP for one Service.',
  'kind.Lease':
    'A Lease expires unless its holder renews it. Heartbeats and leader election use Leases.',
  'kind.PriorityClass':
    'A PriorityClass gives pods a priority. Higher ones are scheduled first, and can preempt lower ones.',
  'kind.PriorityLevelConfiguration':
    "A priority level sets how much of the API server's capacity its requests can use.",
  'kind.ServiceCIDR': 'A ServiceCIDR is the range from which Services get their cluster IPs.',

  'tell.about':
    'Describe how your app behaves. Empty fields use the defaults. The values are saved as annotations on {{kind}} {{name}} and apply to new pods.',
  'tell.fixed':
    "You can't change the pods in {{kind}} {{name}} here. Add stand-in.terrarium/… annotations to the pod template in your manifest.",
  'tell.listens-after': 'Listens after',
  'tell.listens-on': 'Listens on ports',
  'tell.ends-after': 'Exits after',
  'tell.exit-code': 'Exit code',
  'tell.stops-after-sigterm': 'Stops after SIGTERM',
  'tell.cpu': 'CPU when idle',
  'tell.memory': 'Memory',
  'tell.cpu-per-request': 'CPU per request',
  'tell.memory-per-request': 'Leak per request',
  'tell.fails': 'Failing requests',
  'tell.calls': 'Calls',
  'tell.on-failed-call': 'On a failed call',
  'tell.keep-alive': 'Keeps a connection for',
  'tell.deep-checks': 'Probes that check dependencies',
  'tell.example': 'e.g. {{example}}',
  'tell.invalid': 'Enter a value such as {{example}}.',
  'tell.apply': 'Apply',
});
