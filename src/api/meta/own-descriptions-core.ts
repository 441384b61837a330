// Terrarium's own descriptions of the core API group, in the format of own-descriptions.ts.

export const coreTexts = `
=core.v1.Pod Runs one or more containers on a node, sharing an IP address.
=core.v1.PodTemplate Stores a pod template as a separate object.
template The template that new pods are created from.
=core.v1.PodTemplateSpec The template a controller uses to create pods.
metadata The labels and annotations that each new pod gets.
spec The containers and settings that each new pod gets.
=core.v1.PodSpec Defines a pod's containers, volumes and scheduling rules.
activeDeadlineSeconds The kubelet stops and fails the pod after this many seconds.
affinity Guides scheduling by node labels or by where other pods run.
automountServiceAccountToken Controls whether containers automatically get a token for the Kubernetes API.
containers The containers that run the pod's application.
dnsConfig Adds DNS settings to the pod's /etc/resolv.conf.
dnsPolicy Chooses the pod's DNS settings: the cluster's, the node's or custom ones.
enableServiceLinks Controls whether containers get environment variables for the namespace's Services.
ephemeralContainers Temporary containers added to a running pod, usually by kubectl debug.
hostAliases Adds entries to the pod's /etc/hosts.
hostIPC Controls whether the pod shares the node's shared memory and message queues.
hostNetwork Controls whether the pod uses the node's IP address and ports directly.
hostPID Controls whether the pod can see the node's processes.
hostUsers When false, root in the pod maps to an unprivileged user on the node.
hostname Sets the pod's hostname, which defaults to the pod's name.
hostnameOverride Replaces the hostname seen inside the pod, without changing DNS records.
imagePullSecrets Secrets the kubelet uses to log in to private image registries.
initContainers Run in order before the app containers. Each must finish, unless it's a sidecar.
nodeName The pod's node. The scheduler fills it in, unless you set it yourself.
nodeSelector The pod is only scheduled on nodes with all these labels.
os Declares which operating system the pod needs.
overhead Extra resources reserved for the runtime, on top of container requests.
preemptionPolicy Controls whether lower-priority pods can be preempted to make room.
priority The numeric priority, filled in from the PriorityClass.
priorityClassName Sets the pod's priority for scheduling and preemption through a PriorityClass.
readinessGates Extra conditions that must be True before the pod is ready.
resourceClaims Devices, such as GPUs, that must be allocated before the pod starts.
resources Sets requests and limits for the pod as a whole.
restartPolicy Decides whether the kubelet restarts exited containers: Always, OnFailure or Never.
runtimeClassName Selects the container runtime configuration through a RuntimeClass.
schedulerName Only the scheduler with this name assigns the pod a node.
schedulingGates The pod isn't scheduled until all these gates are removed.
securityContext Sets the user, groups and security defaults for the pod's containers.
serviceAccount The deprecated name for serviceAccountName.
serviceAccountName The identity the pod uses when it calls the API server.
setHostnameAsFQDN Controls whether the hostname is the pod's full DNS name.
shareProcessNamespace Controls whether the pod's containers can see each other's processes.
subdomain Places the pod's DNS name under the headless Service with this name.
terminationGracePeriodSeconds How long containers get to shut down before they're killed.
tolerations Allows the pod on nodes with matching taints.
topologySpreadConstraints Tells the scheduler to spread matching pods across nodes or zones.
volumes Declares storage that the pod's containers can mount.
=core.v1.PodDNSConfig Custom DNS settings for a pod.
nameservers The IP addresses of DNS servers to query.
options Resolver options, such as ndots.
searches Domains appended to short names during lookups.
=core.v1.PodDNSConfigOption One option in /etc/resolv.conf.
name The setting to change.
value The value to give the setting.
=core.v1.HostAlias One entry in the pod's /etc/hosts.
hostnames The names that resolve to this address.
ip The address that the names resolve to.
=core.v1.PodOS The operating system a pod needs.
name A kubelet on a different operating system rejects the pod.
=core.v1.PodReadinessGate An extra requirement for pod readiness.
conditionType The pod condition that must be True.
=core.v1.PodSchedulingGate Blocks scheduling until it's removed.
name Identifies the gate to whoever will remove it.
=core.v1.PodResourceClaim Connects a pod to a claim for devices.
name The name containers use to refer to this claim.
resourceClaimName Uses an existing ResourceClaim, which pods can share.
resourceClaimTemplateName Creates a ResourceClaim for this pod from this template.
=core.v1.LocalObjectReference Refers to an object in the same namespace.
name The name of the referenced object.
=core.v1.ObjectReference Refers to another object.
name The name of the referenced object.
namespace The namespace of the referenced object.
=core.v1.TypedLocalObjectReference Refers to an object in the same namespace by kind and name.
apiGroup The API group of the referenced object.
name The name of the referenced object.
=core.v1.PodStatus The last reported state of a pod.
containerStatuses The state of each app container.
initContainerStatuses The state of each init container.
ephemeralContainerStatuses The state of each ephemeral container.
hostIP The IP address of the pod's node.
podIP The IP address that the pod's containers share.
podIPs The pod's addresses, one per IP family.
phase The lifecycle stage: Pending, Running, Succeeded, Failed or Unknown.
qosClass The QoS class, derived from requests and limits: Guaranteed, Burstable or BestEffort.
startTime When the kubelet accepted the pod.
nominatedNodeName The node a pending pod expects to get, usually through preemption.
=core.v1.PodCondition One aspect of a pod's state.
status Whether the condition holds: True, False or Unknown.
type What this condition reports on.
=core.v1.NodeCondition One aspect of a node's health.
status Whether the condition holds: True, False or Unknown.
type What this condition reports on.
=core.v1.ContainerStatus The last reported state of a container.
containerID The ID assigned by the container runtime.
image The image the container uses.
imageID Identifies the exact image, usually by digest.
lastState How the container's previous run ended.
ready Whether the container is ready for traffic.
restartCount How many times the kubelet has restarted the container.
started Whether the container has started and passed any startup probe.
state Whether the container is waiting, running or terminated.
=core.v1.ContainerState One of a container's three possible states.
running Set while the container is running.
terminated Set after the container has exited.
waiting Set while the container waits to start or restart.
=core.v1.ContainerStateTerminated How a container exited.
exitCode The main process's exit code. 0 means success.
=core.v1.Container Runs a program from an image, inside a pod.
args Passes arguments to the command, replacing the image's CMD.
command The program to run, replacing the image's ENTRYPOINT.
env Sets environment variables when the container starts.
envFrom Turns every key of a ConfigMap or Secret into an environment variable.
image The container image to run.
imagePullPolicy Decides when the kubelet pulls the image: Always, IfNotPresent or Never.
lifecycle Runs hooks just after the container starts or before it's stopped.
livenessProbe If this check keeps failing, the kubelet kills the container and applies restartPolicy.
name Identifies the container within the pod.
ports Documents and names the container's ports. Unlisted ports are still reachable.
readinessProbe Services send the pod traffic only while this check passes.
resizePolicy Decides whether resizing CPU or memory restarts the container.
resources Sets how much CPU, memory and other resources the container reserves and may use.
restartPolicy Overrides the pod's restart policy. Always makes an init container a sidecar.
restartPolicyRules Decides on restarts by the container's exit code.
securityContext Sets this container's user and privileges, overriding the pod's settings.
startupProbe Delays other probes until it passes. Repeated failures kill the container.
stdin Controls whether standard input stays open for attaching.
stdinOnce Controls whether standard input closes when the first client detaches.
terminationMessagePath The kubelet copies this file into the status when the container exits.
terminationMessagePolicy Decides whether logs replace an empty termination message after a failure.
tty Controls whether the container gets a terminal.
volumeDevices Exposes volumes to the container as raw block devices.
volumeMounts Makes the pod's volumes appear at paths in this container.
workingDir The directory the command starts in.
=core.v1.EphemeralContainer A temporary container for debugging a running pod.
command The program to run, replacing the image's ENTRYPOINT.
image The container image to run.
name Identifies the container within the pod.
targetContainerName The container whose processes this one can see.
=core.v1.ContainerResizePolicy How a container handles resizing one resource.
resourceName The resource this applies to: cpu or memory.
restartPolicy Decides whether resizing this resource restarts the container.
=core.v1.ContainerPort A port that a container is expected to listen on.
containerPort The port the application is expected to listen on.
hostIP The node address that hostPort binds to.
hostPort Forwards this port on the pod's node to the container.
name Lets Services and probes refer to the port by name.
protocol The port's protocol: TCP (the default), UDP or SCTP.
=core.v1.EnvVar Sets one environment variable.
name The variable name that the program sees.
value The variable's value. $(NAME) expands to an earlier variable.
valueFrom Reads the value from another source when the container starts.
=core.v1.EnvVarSource The source of an environment variable's value.
configMapKeyRef Reads the value from one key of a ConfigMap.
fieldRef Reads one of the pod's own fields through the downward API.
resourceFieldRef Reads a container's resource request or limit.
secretKeyRef Reads the value from one key of a Secret.
=core.v1.EnvFromSource Imports a ConfigMap or Secret as environment variables.
configMapRef Turns every key of this ConfigMap into an environment variable.
prefix Adds this text to the start of each variable name.
secretRef Turns every key of this Secret into an environment variable.
=core.v1.SecretKeySelector Selects one value from a Secret.
key The key whose value is read.
name The Secret to read, in the pod's namespace.
optional Controls whether containers can start when this source is missing.
=core.v1.SecretEnvSource Imports a Secret as environment variables.
name The Secret to read, in the pod's namespace.
optional Controls whether containers can start when this source is missing.
=core.v1.SecretProjection Adds a Secret's keys to a projected volume.
items Includes only these keys, at the paths you choose.
name The Secret to read, in the pod's namespace.
optional Controls whether containers can start when this source is missing.
=core.v1.SecretVolumeSource Provides a Secret's keys as files.
defaultMode Sets the files' permissions. The default is 0644.
items Includes only these keys, at the paths you choose.
optional Controls whether containers can start when this source is missing.
secretName The Secret to mount, in the pod's namespace.
=core.v1.ConfigMapKeySelector Selects one value from a ConfigMap.
key The key whose value is read.
name The ConfigMap to read, in the pod's namespace.
optional Controls whether containers can start when this source is missing.
=core.v1.ConfigMapEnvSource Imports a ConfigMap as environment variables.
name The ConfigMap to read, in the pod's namespace.
optional Controls whether containers can start when this source is missing.
=core.v1.ConfigMapProjection Adds a ConfigMap's keys to a projected volume.
items Includes only these keys, at the paths you choose.
name The ConfigMap to read, in the pod's namespace.
optional Controls whether containers can start when this source is missing.
=core.v1.ConfigMapVolumeSource Provides a ConfigMap's keys as files.
defaultMode Sets the files' permissions. The default is 0644.
items Includes only these keys, at the paths you choose.
name The ConfigMap to read, in the pod's namespace.
optional Controls whether containers can start when this source is missing.
=core.v1.KeyToPath Writes one key's value to a file.
key The key whose value is read.
mode Sets this file's permissions, overriding defaultMode.
path The file's path, relative to the volume's root.
=core.v1.DownwardAPIVolumeSource Provides information about the pod as files.
defaultMode Sets the files' permissions. The default is 0644.
items The files to create, each holding one pod field.
=core.v1.DownwardAPIProjection Adds information about the pod to a projected volume.
items The files to create, each holding one pod field.
=core.v1.DownwardAPIVolumeFile Writes one pod field to a file.
fieldRef Reads one of the pod's own fields through the downward API.
mode Sets this file's permissions, overriding defaultMode.
path The file's path, relative to the volume's root.
resourceFieldRef Reads a container's resource request or limit.
=core.v1.ServiceAccountTokenProjection Provides an expiring service account token as a file.
audience Who the token is for. Other recipients should reject it.
expirationSeconds The token's requested lifetime. The kubelet renews it before it expires.
path The file's path, relative to the volume's root.
=core.v1.ObjectFieldSelector Selects one of the pod's own fields.
fieldPath The path of the pod field to read.
=core.v1.ResourceFieldSelector Selects a container's request or limit.
containerName The container whose resources are read.
divisor The unit to report the value in, rounded up.
resource The request or limit to read.
=core.v1.ResourceRequirements Sets resource requests and limits.
claims Gives the container devices from the pod's resourceClaims.
limits Caps usage. Excess CPU is throttled, and excess memory triggers an OOM kill.
requests The scheduler reserves this much on the pod's node.
=core.v1.Probe A health check that the kubelet runs periodically.
exec Runs a command in the container. Exit code 0 passes.
failureThreshold The kubelet acts after this many failures in a row.
grpc Calls the gRPC health service. A SERVING response passes.
httpGet Sends an HTTP GET request. Status codes 200 to 399 pass.
initialDelaySeconds How long after the container starts before checks begin.
periodSeconds The number of seconds between checks.
successThreshold How many passes in a row clear a failure.
tcpSocket Passes if a TCP connection to the port opens.
terminationGracePeriodSeconds Overrides the pod's grace period when this probe stops the container.
timeoutSeconds A check fails if it takes longer than this.
=core.v1.HTTPGetAction An HTTP GET request sent by the kubelet.
host Connects to this host instead of the pod's IP address.
httpHeaders Adds these headers to the request.
path The URL path to request.
port The container port to connect to, by number or name.
scheme Chooses HTTP or HTTPS. Certificates aren't verified.
=core.v1.HTTPHeader A header sent with the request.
name The name of the header to send.
value The value sent in the header.
=core.v1.TCPSocketAction A TCP connection opened by the kubelet.
host Connects to this host instead of the pod's IP address.
port The container port to connect to, by number or name.
=core.v1.GRPCAction A gRPC health check.
port The port number of the gRPC server.
service The gRPC service whose health is checked.
=core.v1.ExecAction A command run inside the container.
command The program and its arguments. No shell is added.
=core.v1.Lifecycle Hooks for a container's startup and shutdown.
postStart Runs right after the container starts. If it fails, the container is killed.
preStop Runs before the stop signal is sent, using up part of the grace period.
stopSignal The signal sent to ask the container to stop.
=core.v1.LifecycleHandler The action a hook performs.
exec Runs a command in the container.
httpGet Sends an HTTP GET request.
sleep Waits for a fixed time while the container keeps running.
=core.v1.SleepAction A delay in a lifecycle hook.
seconds How many seconds the hook waits.
=core.v1.SecurityContext Sets one container's user and privileges.
allowPrivilegeEscalation Controls whether processes can gain privileges through setuid programs like sudo.
appArmorProfile Chooses the AppArmor profile, which limits what processes can access.
capabilities Adds or drops individual Linux privileges.
privileged When true, gives the container nearly full access to the node.
procMount Controls whether sensitive paths in /proc are hidden.
readOnlyRootFilesystem When true, the container can only write to mounted volumes.
runAsGroup Runs processes with this primary group ID.
runAsNonRoot When true, the kubelet refuses to start a container as root.
runAsUser Runs processes with this user ID, overriding the image's.
seLinuxOptions Sets the SELinux label that processes run with.
seccompProfile Decides which system calls processes can make.
windowsOptions Security settings that only apply to Windows containers.
=core.v1.PodSecurityContext Security settings shared by a pod's containers.
appArmorProfile Chooses the AppArmor profile, which limits what processes can access.
fsGroup Makes this group own supported volumes, and adds the pod's processes to it.
fsGroupChangePolicy Decides whether volume ownership is reset on every mount.
runAsGroup Runs processes with this primary group ID.
runAsNonRoot When true, the kubelet refuses to start a container as root.
runAsUser Runs processes with this user ID, overriding the image's.
seLinuxOptions Sets the SELinux label that processes run with.
seccompProfile Decides which system calls processes can make.
supplementalGroups Adds the pod's processes to these extra groups.
supplementalGroupsPolicy Decides whether group memberships defined in the image also apply.
sysctls Sets kernel parameters for this pod.
windowsOptions Security settings that only apply to Windows containers.
=core.v1.Sysctl Sets one kernel parameter.
name The kernel parameter to change.
value The value to give the parameter.
=core.v1.Capabilities Linux capabilities, written without the CAP_ prefix.
add Grants the container these Linux capabilities.
drop Removes these Linux capabilities. ALL removes every one.
=core.v1.SeccompProfile Selects a system call filter.
localhostProfile The profile to use, which must already be on the node.
type Chooses the runtime's profile (RuntimeDefault), a custom one (Localhost) or none (Unconfined).
=core.v1.AppArmorProfile Selects an AppArmor profile.
localhostProfile The profile to use, which must already be on the node.
type Chooses the runtime's profile (RuntimeDefault), a custom one (Localhost) or none (Unconfined).
=core.v1.Volume Storage that a pod's containers can mount.
awsElasticBlockStore Uses an AWS EBS disk. Deprecated in favor of CSI.
azureDisk Uses an Azure disk. Deprecated in favor of CSI.
azureFile Uses an Azure file share. Deprecated in favor of CSI.
configMap Provides a ConfigMap's keys as files.
csi Gets a temporary volume directly from a CSI driver.
downwardAPI Provides the pod's own fields, such as labels, as files.
emptyDir An empty directory that survives container restarts and is deleted with the pod.
ephemeral Creates a PersistentVolumeClaim that's deleted with the pod.
hostPath Uses a file or directory on whichever node runs the pod.
image Provides an image's files as a read-only volume.
iscsi Uses an existing disk over iSCSI.
name The name that volumeMounts use to refer to this volume.
nfs Uses a directory shared by an NFS server.
persistentVolumeClaim Uses a PersistentVolumeClaim's storage, which outlives the pod.
projected Combines sources such as Secrets, ConfigMaps and tokens in one directory.
secret Provides a Secret's keys as files.
=core.v1.ProjectedVolumeSource Combines several sources in one directory.
defaultMode Sets the files' permissions. The default is 0644.
sources The sources that supply the volume's files.
=core.v1.VolumeProjection One source in a projected volume.
configMap Provides a ConfigMap's keys as files.
downwardAPI Provides the pod's own fields, such as labels, as files.
secret Provides a Secret's keys as files.
serviceAccountToken Provides a service account token that the kubelet renews.
=core.v1.VolumeMount Mounts a volume in a container.
mountPath Where the volume appears in the container, hiding anything already there.
mountPropagation Controls whether later mounts are shared between the node and the container.
name Which of the pod's volumes to use.
readOnly When true, blocks writes to the mounted volume.
subPath Mounts only this part of the volume. ConfigMap and Secret updates won't reach it.
subPathExpr Like subPath, but expands $(NAME) from environment variables.
=core.v1.VolumeDevice Exposes a volume as a block device.
devicePath Where the device appears in the container.
name Which of the pod's volumes to use.
=core.v1.EmptyDirVolumeSource A directory that starts empty and is deleted with the pod.
medium Chooses where files are stored: on disk by default, or in Memory.
sizeLimit Limits how much data the volume may hold.
=core.v1.HostPathVolumeSource A file or directory on the node.
path The location in the node's filesystem.
type What must exist at the path, and whether to create it if missing.
=core.v1.LocalVolumeSource A disk or directory on one specific node.
path The location in the node's filesystem.
=core.v1.NFSVolumeSource A directory shared over NFS.
path The shared directory on the NFS server.
readOnly When true, blocks writes to the mounted volume.
server The NFS server to connect to.
=core.v1.PersistentVolumeClaimVolumeSource Uses the volume bound to a claim.
claimName The PersistentVolumeClaim to use, in the pod's namespace.
readOnly When true, blocks writes to the mounted volume.
=core.v1.EphemeralVolumeSource A provisioned volume that's deleted with the pod.
volumeClaimTemplate The template for this pod's own PersistentVolumeClaim.
=core.v1.CSIVolumeSource A temporary volume from a CSI driver.
driver The CSI driver that provides the volume.
volumeAttributes Settings passed to the driver.
=core.v1.CSIPersistentVolumeSource Persistent storage from a CSI driver.
driver The CSI driver that provides the volume.
fsType The filesystem on the volume, such as ext4.
volumeAttributes Settings passed to the driver.
volumeHandle The volume's ID in the storage system.
=core.v1.Affinity Scheduling rules based on nodes and other pods.
nodeAffinity Requires or prefers nodes based on their labels.
podAffinity Asks the scheduler to place the pod near matching pods.
podAntiAffinity Asks the scheduler to keep the pod away from matching pods.
=core.v1.NodeAffinity Scheduling rules based on node labels.
preferredDuringSchedulingIgnoredDuringExecution The scheduler favors nodes that satisfy this, but can use others.
requiredDuringSchedulingIgnoredDuringExecution The scheduler only uses nodes that satisfy this. Running pods aren't moved.
=core.v1.PodAffinity Rules for placing a pod near other pods.
preferredDuringSchedulingIgnoredDuringExecution The scheduler favors nodes that satisfy this, but can use others.
requiredDuringSchedulingIgnoredDuringExecution The scheduler only uses nodes that satisfy this. Running pods aren't moved.
=core.v1.PodAntiAffinity Rules for keeping a pod away from other pods.
preferredDuringSchedulingIgnoredDuringExecution The scheduler favors nodes that satisfy this, but can use others.
requiredDuringSchedulingIgnoredDuringExecution The scheduler only uses nodes that satisfy this. Running pods aren't moved.
=core.v1.NodeSelector Selects nodes by labels or fields.
nodeSelectorTerms A node must match at least one of these terms.
=core.v1.NodeSelectorTerm A group of rules that a node must all match.
matchExpressions Label rules that must all match.
matchFields Matches on the node's metadata.name instead of its labels.
=core.v1.NodeSelectorRequirement One rule for selecting nodes.
key The node label or field to check.
operator How to compare: In, NotIn, Exists, DoesNotExist, Gt or Lt.
values The values that the operator compares against.
=core.v1.PreferredSchedulingTerm A weighted preference for certain nodes.
preference Nodes that match this get a higher score.
weight How much this preference counts when scoring nodes, from 1 to 100.
=core.v1.WeightedPodAffinityTerm A weighted preference about nearby pods.
podAffinityTerm Defines which pods to consider and what counts as nearby.
weight How much this preference counts when scoring nodes, from 1 to 100.
=core.v1.PodAffinityTerm Selects pods and defines what counts as nearby.
labelSelector Selects the pods to be near or to avoid.
matchLabelKeys Only counts pods that share this pod's values for these labels.
mismatchLabelKeys Only counts pods that differ from this pod on these labels.
namespaceSelector Looks for pods in namespaces that match this selector.
namespaces Looks for pods in these namespaces. The default is the pod's own.
topologyKey Nodes with the same value for this label count as one location.
=core.v1.Toleration Allows a pod on nodes with a matching taint.
effect The taint effect to tolerate. Empty matches every effect.
key The taint key to tolerate. Empty matches every key.
operator Equal requires the same taint value. Exists accepts any value.
tolerationSeconds The pod is evicted this long after a matching NoExecute taint appears.
value The taint value to tolerate.
=core.v1.TopologySpreadConstraint Spreads pods across locations such as nodes or zones.
labelSelector Selects the pods to count in each location.
matchLabelKeys Only counts pods that share this pod's values for these labels.
maxSkew How many more pods a location may have than the emptiest one.
minDomains With fewer locations than this, each gets at most maxSkew pods.
nodeAffinityPolicy Decides whether nodes excluded by node affinity or nodeSelector still count.
nodeTaintsPolicy Decides whether nodes with untolerated taints still count.
topologyKey Nodes with the same value for this label count as one location.
whenUnsatisfiable Makes spreading a requirement (DoNotSchedule) or a preference (ScheduleAnyway).
=core.v1.Service Gives a changing set of pods one stable name.
=core.v1.ServiceSpec Defines a Service's pods and ports, and how it's exposed.
allocateLoadBalancerNodePorts Controls whether a LoadBalancer Service also gets node ports.
clusterIP The Service's virtual IP. None makes it headless, so DNS returns pod IPs.
clusterIPs The Service's cluster addresses, one per IP family.
externalIPs Nodes forward traffic for these addresses to the Service. Deprecated.
externalName Makes the Service's DNS name an alias for this hostname.
externalTrafficPolicy Local keeps external traffic on the receiving node, preserving client IPs. Cluster uses any pod.
healthCheckNodePort Load balancers check this port to find nodes with ready pods.
internalTrafficPolicy Local keeps in-cluster traffic on the client's node. Cluster uses any pod.
ipFamilies Chooses IPv4, IPv6 or both, with the primary family first.
ipFamilyPolicy Decides whether the Service uses one IP family or both.
loadBalancerClass Selects which load balancer implementation handles the Service.
loadBalancerIP Requests a specific load balancer address. Deprecated.
loadBalancerSourceRanges Only allows load balancer clients from these IP ranges, where supported.
ports Maps the Service's ports to ports on its pods.
publishNotReadyAddresses Controls whether unready pods still get DNS records and traffic.
selector The Service sends traffic to pods with all these labels.
sessionAffinity ClientIP keeps sending each client to the same pod. None doesn't.
sessionAffinityConfig Sets how long a client sticks to the same pod.
trafficDistribution Prefers pods in the client's zone or on its node.
type Decides how the Service is exposed: ClusterIP, NodePort, LoadBalancer or ExternalName.
=core.v1.ServicePort Maps a Service port to a pod port.
appProtocol Tells proxies which application protocol the port uses.
name Identifies the port. Required when the Service has several.
nodePort Exposes the Service on this port of every node.
port The port that clients use to reach the Service.
protocol The port's protocol: TCP (the default), UDP or SCTP.
targetPort The pod port that traffic is forwarded to, by number or name.
=core.v1.ServiceStatus The last reported state of a Service.
loadBalancer The load balancer's addresses, once it has been provisioned.
=core.v1.Endpoints Lists a Service's backends. Deprecated in favor of EndpointSlice.
subsets Backend addresses, grouped by the ports they serve.
=core.v1.ConfigMap Stores non-secret configuration for pods to read.
binaryData Binary values, encoded as Base64.
data Keys and values that pods can read as environment variables or files.
immutable When true, changing the data requires deleting and recreating the object.
=core.v1.Secret Stores sensitive values, such as passwords and keys.
data The values, encoded as Base64, which isn't encryption.
immutable When true, changing the data requires deleting and recreating the object.
stringData Plain text values that the API server merges into data.
type Declares the Secret's purpose, which determines any required keys.
=core.v1.Namespace Groups objects, giving them a scope for names, permissions and quotas.
=core.v1.Node Represents a machine that runs pods.
=core.v1.NodeSpec A node's scheduling and network settings.
podCIDR The IP range set aside for this node's pods.
podCIDRs The node's pod IP ranges, one per IP family.
providerID Identifies the machine to the cloud provider.
taints Repels pods that don't have a matching toleration.
unschedulable When true, keeps new pods off the node. Set by kubectl cordon.
=core.v1.Taint Repels pods that don't tolerate it.
effect NoSchedule blocks new pods, PreferNoSchedule discourages them, and NoExecute also evicts.
key The key that tolerations are matched against.
value The value that tolerations are matched against.
=core.v1.NodeStatus The last reported state of a node.
addresses The node's IP addresses and hostname.
allocatable The total that pods can request, after system reservations.
capacity The node's total resources, before system reservations.
images The container images cached on the node.
nodeInfo The node's operating system and software versions.
=core.v1.ServiceAccount An identity that pods use to call the API server.
automountServiceAccountToken Controls whether containers automatically get a token for the Kubernetes API.
imagePullSecrets Default registry credentials for pods that use this service account.
secrets A legacy list of Secrets associated with this service account.
=core.v1.PersistentVolumeClaim Requests storage that outlives any one pod.
=core.v1.PersistentVolumeClaimSpec The size, class and access modes a claim needs.
accessModes How the volume can be mounted: by one node, many nodes or one pod.
dataSource Fills the new volume from a snapshot or another claim.
dataSourceRef Fills the new volume from a snapshot, claim or custom resource.
resources Sets how much storage the claim needs.
selector Only binds to existing volumes with matching labels.
storageClassName Requests a volume of this StorageClass. An empty string disables dynamic provisioning.
volumeAttributesClassName Applies adjustable settings, such as throughput, from a VolumeAttributesClass.
volumeMode Chooses a mounted filesystem or a raw block device.
volumeName Binds the claim to this specific PersistentVolume.
=core.v1.VolumeResourceRequirements The amount of storage a claim needs.
requests The volume must be at least this large.
=core.v1.PersistentVolumeClaimStatus The last reported state of a claim.
capacity The bound volume's actual size.
phase Whether the claim has a volume: Pending, Bound or Lost.
=core.v1.PersistentVolume Represents storage that one claim can bind to.
=core.v1.PersistentVolumeSpec Defines where the storage is and which claims can use it.
accessModes How the volume can be mounted: by one node, many nodes or one pod.
capacity The volume's size, which is compared with what claims request.
claimRef Reserves the volume for this claim.
csi Uses storage managed by a CSI driver.
hostPath Uses a file or directory on whichever node runs the pod.
local Uses a disk or directory on the node that nodeAffinity selects.
mountOptions Options used when the volume is mounted on a node.
nfs Uses a directory shared by an NFS server.
nodeAffinity Pods using this volume are only scheduled on matching nodes.
persistentVolumeReclaimPolicy Decides whether the data is kept after the claim is deleted.
storageClassName Only claims with the same class can bind to this volume.
volumeMode Chooses a mounted filesystem or a raw block device.
=core.v1.VolumeNodeAffinity Limits which nodes can use a volume.
required A node must match this to use the volume.
=core.v1.PersistentVolumeStatus The last reported state of a volume.
phase The lifecycle stage: Pending, Available, Bound, Released or Failed.
=core.v1.ResourceQuota Limits a namespace's total resources and object counts.
=core.v1.ResourceQuotaSpec Defines a quota's limits and what counts toward them.
hard The API server rejects requests that would exceed these namespace totals.
scopeSelector Only counts objects that match these rules, such as a priority class.
scopes Only counts objects in all these categories.
=core.v1.ResourceQuotaStatus A quota's limits and current usage.
hard The API server rejects requests that would exceed these namespace totals.
used How much currently counts toward each limit.
=core.v1.LimitRange Sets resource defaults and bounds for individual objects in a namespace.
=core.v1.LimitRangeSpec Defines resource defaults and bounds.
limits Defaults and bounds applied at admission. Existing pods aren't changed.
=core.v1.LimitRangeItem Defaults and bounds for one type of object.
default The limits given to containers that don't set their own.
defaultRequest The requests given to containers that set neither request nor limit.
max Requests or limits above this are rejected.
maxLimitRequestRatio A limit can be at most this many times its request.
min Requests or limits below this are rejected.
type What these rules apply to: Container, Pod or PersistentVolumeClaim.
=core.v1.ReplicationController Keeps identical pods running. It's the predecessor of the ReplicaSet.
=core.v1.ReplicationControllerSpec Defines which pods to run, and how many.
replicas The controller creates or deletes pods to maintain this number.
selector Finds the pods to manage. It must match the template's labels.
template The template that new pods are created from.
=core.v1.Binding Assigns a pod to a node.
target The node that will run the pod.
=core.v1.ComponentStatus Reports a control plane component's health. Deprecated.
=core.v1.Event A short-lived record of something that happened to an object.
involvedObject The object the event is about.
`;
