// What a field's value means, for the fields that choose between a few behaviors.
import { defineTexts, type Sentence } from '#text/text.ts';

const texts = defineTexts('value', {
  'accessModes=ReadWriteOnce':
    '**ReadWriteOnce** is for a volume that one node mounts. Several pods on that node can share it.',
  'accessModes=ReadWriteOncePod':
    '**ReadWriteOncePod** limits a volume to a single pod in the whole cluster.',
  'accessModes=ReadWriteMany': '**ReadWriteMany** lets pods on several nodes write to the volume.',
  'accessModes=ReadOnlyMany': '**ReadOnlyMany** lets pods on several nodes read the volume.',
  'reclaimPolicy=Retain': 'The volume and its data stay after the claim is deleted.',
  'reclaimPolicy=Delete':
    'Deleting the claim tells the storage driver to delete the volume and its data.',
  'volumeBindingMode=WaitForFirstConsumer':
    "With **WaitForFirstConsumer**, the volume is chosen based on the pod's node.",
  'volumeBindingMode=Immediate': 'A claim binds as soon as it can, without waiting for a pod.',
  'restartPolicy=Never':
    "A container that exits isn't restarted, unless it has its own restart rule.",
  'restartPolicy=OnFailure':
    'A container restarts only if it fails, unless it has its own restart rule.',
  'imagePullPolicy=Always':
    'The kubelet asks the registry about the image every time the container starts.',
  'imagePullPolicy=IfNotPresent': "The kubelet pulls the image only if the node doesn't have it.",
  'imagePullPolicy=Never': 'The kubelet never pulls the image. It must already be on the node.',
  'dnsPolicy=Default': "The pod uses the node's DNS settings, so it can't resolve Service names.",
  'dnsPolicy=None': 'The pod uses only the DNS settings in `dnsConfig`.',
  'type=Recreate': 'A rollout stops all old pods before new ones start, which causes downtime.',
  'type=RollingUpdate': 'By default, pods are replaced a few at a time.',
  'type=OnDelete': "A pod is replaced with the new template only after it's deleted.",
  'type=ClusterIP':
    'This type gives the Service an address that is reachable only inside the cluster.',
  'type=NodePort': 'Every node also opens a port for the Service.',
  'type=LoadBalancer': 'The Service asks a cloud or an add-on for an external address.',
  'type=kubernetes.io/tls':
    'A certificate and its private key, usually for an Ingress or Gateway to serve HTTPS.',
  'type=kubernetes.io/dockerconfigjson':
    'Registry credentials. The kubelet uses them for pods that list it in `imagePullSecrets`.',
  'type=kubernetes.io/service-account-token':
    'A long-lived token for a ServiceAccount. The control plane fills it in.',
  'externalTrafficPolicy=Local':
    "A node sends outside traffic only to its own pods, which keeps the client's IP.",
  'externalTrafficPolicy=Cluster':
    "A node sends outside traffic to any pod, and hides the client's IP.",
  'internalTrafficPolicy=Local': "Traffic from a pod goes only to endpoints on that pod's node.",
  'sessionAffinity=ClientIP': 'Connections from one client IP keep going to the same pod.',
  'pathType=Prefix': 'Matches this path and every path below it.',
  'pathType=Exact': 'Matches only this exact path.',
  'concurrencyPolicy=Forbid':
    'A scheduled Job never starts while the previous one is still running.',
  'concurrencyPolicy=Replace':
    'A scheduled Job replaces the previous one if that is still running.',
  'concurrencyPolicy=Allow': 'A new Job starts even if the previous one is still running.',
  'podManagementPolicy=Parallel':
    'When scaling, pods start and stop together, without waiting for each other.',
  'podManagementPolicy=OrderedReady': 'Each pod starts only after the previous one is ready.',
  'whenUnsatisfiable=DoNotSchedule': 'The pod stays Pending rather than exceed the skew.',
  'whenUnsatisfiable=ScheduleAnyway':
    "The scheduler prefers an even spread, but doesn't require it.",
  'qosClass=BestEffort':
    'No requests or limits for CPU or memory. Such pods are usually evicted first.',
  'qosClass=Burstable': "The pod has some requests or limits, but doesn't qualify as Guaranteed.",
  'qosClass=Guaranteed':
    'Requests equal limits for CPU and memory. Such pods are usually evicted last.',
});

/** Undefined unless the value, or the only item of a list, is one of the field's known choices. */
export function describeValue(field: string, value: unknown): Sentence | undefined {
  const name = field === 'persistentVolumeReclaimPolicy' ? 'reclaimPolicy' : field;
  const key = `${name}=${String(value)}`;
  return Object.hasOwn(texts, key) ? texts[key as keyof typeof texts]() : undefined;
}
