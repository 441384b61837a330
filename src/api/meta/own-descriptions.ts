// Terrarium's own descriptions of the most used kinds. They are shown where the generated ones are
// missing or not loaded. A line is `field text`; a line with `=` starts and describes a definition.
import { coreTexts } from './own-descriptions-core.ts';

const commonFields = `
apiVersion The group and version of this object's shape, such as apps/v1; v1 alone is the core group.
kind The name of the type, such as Pod.
metadata Name, labels and whatever else every object has.
spec What is wanted. Controllers work towards it.
status What is. Controllers write it; people read it.
items The objects of the list.
conditions Where it stands, one statement each, with the time of the last change.
observedGeneration The generation of the spec that this status speaks of.
minReadySeconds How long a pod must be ready before it counts as available.
revisionHistoryLimit How many old revisions are kept to go back to.
lastTransitionTime When the status of this condition last changed.
message For people: why it is so.
reason For programs: why it is so, in one word.
`;

const texts = `
=meta.v1.ObjectMeta What every stored object has: its identity, its labels, who owns it.
annotations Notes for tools and people. They cannot be selected by.
creationTimestamp CreationTimestamp is a timestamp: when the server made the object.
deletionGracePeriodSeconds How long the object may take to end once its deletion was asked for.
deletionTimestamp Set when the deletion was asked for; the object goes when its finalizers are done.
finalizers Names of those who must do something before the object may go.
generateName A beginning from which the server makes a unique name, when no name is given.
generation Counts the changes of the spec.
labels Words by which objects are found and grouped.
managedFields Who set which field, for server-side apply.
name Unique among the objects of its kind in its namespace. It never changes.
namespace Where the object lives. Cluster-wide kinds have none.
ownerReferences The objects that this one depends on: it is collected when they are gone.
resourceVersion The version of the stored object, for watches and optimistic writes.
uid Unique in space and time: an object that is made again has another.
=meta.v1.LabelSelector Chooses objects by their labels. All that it says must hold; an empty one chooses everything.
matchExpressions Rules of a key, an operator (In, NotIn, Exists, DoesNotExist) and values.
matchLabels Labels that must have exactly these values.
=meta.v1.LabelSelectorRequirement One rule of a selector.
key The label that the rule looks at.
operator In, NotIn, Exists or DoesNotExist.
values What In and NotIn compare with.
=apps.v1.Deployment Keeps copies of a pod, and brings new versions step by step.
=apps.v1.DeploymentSpec How many, of which pod, replaced how.
paused Whether changes of the template wait.
progressDeadlineSeconds So long without progress and it counts as failed.
replicas How many pods are wanted.
selector Labels by which it knows its pods. It never changes.
strategy How old pods are replaced.
template The pod.
=apps.v1.DeploymentStrategy How old pods are replaced.
rollingUpdate The bounds of a rolling update.
type RollingUpdate or Recreate.
=apps.v1.RollingUpdateDeployment The bounds of a rolling update.
maxSurge How many more than wanted, as a number or a share.
maxUnavailable How many fewer than wanted, as a number or a share.
=apps.v1.DeploymentStatus How far a Deployment is.
availableReplicas Pods that have been ready long enough.
readyReplicas Pods that are ready.
replicas Pods that there are.
terminatingReplicas Pods that are ending.
unavailableReplicas Pods that are still missing.
updatedReplicas Pods of the newest template.
=apps.v1.ReplicaSet Keeps so many copies of a pod.
=apps.v1.ReplicaSetSpec How many, of which pod.
replicas How many pods are wanted.
selector Labels by which it knows its pods.
template The pod.
=apps.v1.StatefulSet Keeps numbered pods, each with a name and storage of its own.
=apps.v1.StatefulSetSpec How many, of which pod, with which storage.
ordinals Where the numbers begin.
persistentVolumeClaimRetentionPolicy What becomes of claims whose pods are gone.
podManagementPolicy OrderedReady: one after the other; Parallel: all at once.
replicas How many pods are wanted.
selector Labels by which it knows its pods.
serviceName The headless Service below which its pods have names.
template The pod.
updateStrategy How old pods are replaced.
volumeClaimTemplates Claims that each pod gets.
=apps.v1.DaemonSet Keeps one pod on every node that fits.
=apps.v1.DaemonSetSpec Which pod, replaced how.
selector Labels by which it knows its pods.
template The pod. Its node selector and affinity say which nodes.
updateStrategy How old pods are replaced.
=batch.v1.Job Runs pods until so many have succeeded.
=batch.v1.JobSpec Which pod, how often, and how many failures are borne.
activeDeadlineSeconds After so many seconds the Job has failed.
backoffLimit How many failed pods are borne.
completionMode NonIndexed, or Indexed: each pod has a number.
completions So many successes make it complete.
manualSelector Whether the selector is yours to set.
parallelism How many pods run at once.
podFailurePolicy Which failures count, by exit code or condition.
podReplacementPolicy Whether a pod is replaced while it still ends.
selector Labels by which it knows its pods; the server sets them.
successPolicy When it counts as succeeded, where that is not when all have.
suspend Whether no pods are made for now.
template The pod. It restarts OnFailure or Never.
ttlSecondsAfterFinished How long it is kept when it is finished.
=batch.v1.CronJob Makes a Job again and again, at given times.
=batch.v1.CronJobSpec When, and which Job.
concurrencyPolicy Allow, Forbid or Replace, where the last one still runs.
failedJobsHistoryLimit How many failed Jobs are kept.
jobTemplate The Job.
schedule Minute, hour, day, month and weekday, as cron has it.
startingDeadlineSeconds So late it may still start.
successfulJobsHistoryLimit How many succeeded Jobs are kept.
suspend Whether no Jobs are made for now.
timeZone The time zone of the schedule.
=networking.v1.Ingress Leads HTTP from outside to Services, by host and path.
=networking.v1.IngressSpec By which rules.
defaultBackend Where requests go that no rule wants.
ingressClassName Whose it is.
rules Hosts and their paths.
tls Hosts with certificates, and the Secrets that hold them.
=networking.v1.IngressRule The paths of a host.
host The host name; all when empty.
http The paths.
=networking.v1.HTTPIngressPath Where the requests of a path go.
backend The Service.
path The path.
pathType Exact, Prefix or ImplementationSpecific.
=networking.v1.NetworkPolicy Which traffic the chosen pods take and send.
=networking.v1.NetworkPolicySpec Which pods, which traffic. What no policy of a chosen pod allows is refused.
egress What they may send.
ingress What they may take.
podSelector The pods; all of the namespace when empty.
policyTypes Ingress, Egress or both.
=networking.v1.NetworkPolicyIngressRule Connections that may come in. They must match both lists.
from The allowed callers. Empty means all.
ports The allowed ports of the pod. Empty means all.
=networking.v1.NetworkPolicyEgressRule Connections that may go out. They must match both lists.
ports The allowed ports of the other side. Empty means all.
to The allowed destinations. Empty means all.
=networking.v1.NetworkPolicyPeer The other side. Two selectors in one item must both match.
ipBlock A range of addresses. It stands alone in its item.
namespaceSelector Namespaces, by their labels.
podSelector Pods, by their labels. Without namespaceSelector: those of the policy's namespace.
=networking.v1.IngressServiceBackend The Service that gets the requests.
name The Service, in the namespace of the Ingress.
port A port of that Service, by number or by name.
=networking.v1.IngressTLS A certificate for some hosts.
hosts The names that it is for.
secretName The Secret with tls.crt and tls.key.
=autoscaling.v2.MetricSpec One measure to scale by. Set its type, and the field of that name.
resource The pods' use of CPU or memory.
type Resource, ContainerResource, Pods, Object or External.
=rbac.v1.Role Rights in one namespace.
rules What may be done.
=rbac.v1.ClusterRole Rights in the whole cluster, or to be given in any namespace.
aggregationRule Labels of the ClusterRoles whose rules this one gathers.
rules What may be done.
=rbac.v1.PolicyRule What may be done to what.
apiGroups The groups; empty text is the core group, * all.
nonResourceURLs Paths that are no objects, such as /healthz.
resourceNames Only these objects; all when empty.
resources The kinds, in the plural; pods/log for a part of them.
verbs get, list, watch, create, update, patch, delete, and others; * all.
=rbac.v1.RoleBinding Gives a role to somebody, in one namespace.
roleRef The role. It never changes.
subjects To whom.
=rbac.v1.ClusterRoleBinding Gives a ClusterRole to somebody, in the whole cluster.
roleRef The role. It never changes.
subjects To whom.
=rbac.v1.Subject A user, a group or a service account.
kind User, Group or ServiceAccount.
name The name.
namespace Of the service account.
=autoscaling.v2.HorizontalPodAutoscaler Changes how many pods there are, by what they use.
=autoscaling.v2.HorizontalPodAutoscalerSpec Whose pods, how many, by what.
behavior How fast it goes up and down.
maxReplicas The most.
metrics By what.
minReplicas The fewest.
scaleTargetRef Whose pods: a Deployment, for instance.
=policy.v1.PodDisruptionBudget How many pods may be missing when nodes are emptied.
=policy.v1.PodDisruptionBudgetSpec Which pods, and how many may be missing.
maxUnavailable How many may be missing.
minAvailable How many must be there.
selector Labels of the pods.
=storage.v1.StorageClass A kind of storage that claims can ask for.
allowVolumeExpansion Whether claims may grow.
mountOptions Options of the mounts.
parameters Settings for whoever makes the volumes.
provisioner Who makes the volumes.
reclaimPolicy What becomes of a volume whose claim is gone: Delete or Retain.
volumeBindingMode Immediate, or WaitForFirstConsumer: once it is known where the pod runs.
=wardle.v1alpha1.Fischer Names that no flunder may have.
disallowedFlunders The names of flunders that may not be made.
=wardle.v1alpha1.Flunder An example of an object that another API server keeps.
=wardle.v1alpha1.FlunderSpec What it refers to.
reference The name of a flunder or of a fischer, as the type says.
referenceType Flunder or Fischer; Flunder when there is a reference and this is not said.
=wardle.v1beta1.Flunder An example of an object that another API server keeps.
=wardle.v1beta1.FlunderSpec What it refers to.
fischerReference The name of a fischer; not beside a flunder's.
flunderReference The name of a flunder; not beside a fischer's.
referenceType Which of both it is: Flunder or Fischer.
`;

let parsed: ReadonlyMap<string, ReadonlyMap<string, string>> | undefined;

function parse(): ReadonlyMap<string, ReadonlyMap<string, string>> {
  const found = new Map<string, Map<string, string>>();
  let current = new Map<string, string>();
  found.set('', current);
  for (const line of `${commonFields}${coreTexts}${texts}`.split('\n')) {
    const blank = line.indexOf(' ');
    if (blank < 0) continue;
    if (line.startsWith('='))
      found.set(line.slice(1, blank), (current = new Map([['', line.slice(blank + 1)]])));
    else current.set(line.slice(0, blank), line.slice(blank + 1));
  }
  return found;
}

/** Describes a definition (empty field) or one of its fields; '' if there is no text. */
export function ownDescription(definition: string, field: string): string {
  parsed ??= parse();
  return (
    parsed.get(definition)?.get(field) ?? (field === '' ? '' : (parsed.get('')?.get(field) ?? ''))
  );
}

/** All of them, by definition and field. */
export function ownDescriptionNames(): readonly (readonly [
  definition: string,
  fields: ReadonlyMap<string, string>,
])[] {
  parsed ??= parse();
  return [...parsed].filter(([definition]) => definition !== '');
}
