// Prints Go's internal structs as errors quote them: specs as Go marshals them (Go names,
// declaration order, all zero values included), and the unified diff of two specs.
import type { PodTemplateSpec } from '../generated/core-v1.ts';
import { diffHunks } from '../printing/diff-hunks.ts';
import type { FieldError } from '../contract.ts';
import { invalid } from '../validation/field-error.ts';
import type { LabelSelector } from '../generated/meta-v1.ts';

/**
 * Fields of the internal structs, in order. `s` text, `n` number, `b` boolean, `p` pointer to a
 * scalar, `m` map, `l` list of scalars, `*X` pointer to a struct, `=X` a struct, `[X` a list of
 * structs. A field's JSON name is its Go name with a small first letter, unless it's given after a
 * slash.
 */
const structTexts: Readonly<Record<string, string>> = {
  PodSpec:
    'Volumes[Volume InitContainers[Container Containers[Container EphemeralContainers[EphemeralContainer RestartPolicy:s ' +
    'TerminationGracePeriodSeconds:p ActiveDeadlineSeconds:p DNSPolicy/dnsPolicy:s NodeSelector:m ServiceAccountName:s ' +
    'AutomountServiceAccountToken:p NodeName:s SecurityContext*PodSecurityContext ImagePullSecrets[LocalObjectReference ' +
    'Hostname:s Subdomain:s SetHostnameAsFQDN:p Affinity*Affinity SchedulerName:s Tolerations[Toleration HostAliases[HostAlias ' +
    'PriorityClassName:s Priority:p PreemptionPolicy:p DNSConfig/dnsConfig*PodDNSConfig ReadinessGates[PodReadinessGate ' +
    'RuntimeClassName:p Overhead:m EnableServiceLinks:p TopologySpreadConstraints[TopologySpreadConstraint OS/os*PodOS ' +
    'SchedulingGates[PodSchedulingGate ResourceClaims[PodResourceClaim Resources*ResourceRequirements HostnameOverride:p',
  Volume:
    'Name:s HostPath*HostPath EmptyDir*EmptyDir GCEPersistentDisk/gcePersistentDisk*Any AWSElasticBlockStore/awsElasticBlockStore*Any ' +
    'GitRepo*Any Secret*SecretVolume NFS/nfs*NFS ISCSI/iscsi*Any Glusterfs*Any PersistentVolumeClaim*Claim RBD/rbd*Any ' +
    'Quobyte*Any FlexVolume*Any Cinder*Any CephFS/cephfs*Any Flocker*Any DownwardAPI*DownwardVolume FC/fc*Any ' +
    'AzureFile*Any ConfigMap*ConfigMapVolume VsphereVolume*Any AzureDisk*Any PhotonPersistentDisk*Any Projected*Projected ' +
    'PortworxVolume*Any ScaleIO*Any StorageOS/storageos*Any CSI/csi*CSI Ephemeral*Ephemeral Image*ImageVolume',
  Ephemeral: 'VolumeClaimTemplate*ClaimTemplate',
  ClaimTemplate: 'Spec=PersistentVolumeClaimSpec',
  HostPath: 'Path:s Type:p',
  EmptyDir: 'Medium:s SizeLimit:p',
  SecretVolume: 'SecretName:s Items[KeyToPath DefaultMode:p Optional:p',
  ConfigMapVolume: 'Name:s Items[KeyToPath DefaultMode:p Optional:p',
  NFS: 'Server:s Path:s ReadOnly:b',
  Claim: 'ClaimName:s ReadOnly:b',
  CSI: 'Driver:s ReadOnly:p FSType/fsType:p VolumeAttributes:m NodePublishSecretRef*LocalObjectReference',
  ImageVolume: 'Reference:s PullPolicy:s',
  DownwardVolume: 'Items[DownwardItem DefaultMode:p',
  Projected: 'Sources[Projection DefaultMode:p',
  Projection:
    'Secret*SecretProjection DownwardAPI*DownwardProjection ConfigMap*ConfigMapProjection ServiceAccountToken*TokenProjection ClusterTrustBundle*Any PodCertificate*Any',
  SecretProjection: 'Name:s Items[KeyToPath Optional:p',
  ConfigMapProjection: 'Name:s Items[KeyToPath Optional:p',
  DownwardProjection: 'Items[DownwardItem',
  TokenProjection: 'Audience:s ExpirationSeconds:n Path:s',
  KeyToPath: 'Key:s Path:s Mode:p',
  DownwardItem: 'Path:s FieldRef*FieldRef ResourceFieldRef*ResourceFieldRef Mode:p',
  FieldRef: 'APIVersion/apiVersion:s FieldPath:s',
  ResourceFieldRef: 'ContainerName:s Resource:s Divisor:s',
  Container:
    'Name:s Image:s Command:l Args:l WorkingDir:s Ports[Port EnvFrom[EnvFrom Env[Env Resources=ResourceRequirements ' +
    'ResizePolicy[ResizePolicy RestartPolicy:p RestartPolicyRules[Any VolumeMounts[VolumeMount VolumeDevices[VolumeDevice ' +
    'LivenessProbe*Probe ReadinessProbe*Probe StartupProbe*Probe Lifecycle*Lifecycle TerminationMessagePath:s ' +
    'TerminationMessagePolicy:s ImagePullPolicy:s SecurityContext*SecurityContext Stdin:b StdinOnce:b TTY/tty:b',
  EphemeralContainer:
    'Name:s Image:s Command:l Args:l WorkingDir:s Ports[Port EnvFrom[EnvFrom Env[Env Resources=ResourceRequirements ' +
    'ResizePolicy[ResizePolicy RestartPolicy:p RestartPolicyRules[Any VolumeMounts[VolumeMount VolumeDevices[VolumeDevice ' +
    'LivenessProbe*Probe ReadinessProbe*Probe StartupProbe*Probe Lifecycle*Lifecycle TerminationMessagePath:s ' +
    'TerminationMessagePolicy:s ImagePullPolicy:s SecurityContext*SecurityContext Stdin:b StdinOnce:b TTY/tty:b TargetContainerName:s',
  Port: 'Name:s HostPort:n ContainerPort:n Protocol:s HostIP/hostIP:s',
  EnvFrom: 'Prefix:s ConfigMapRef*NameRef SecretRef*NameRef',
  NameRef: 'Name:s Optional:p',
  Env: 'Name:s Value:s ValueFrom*EnvSource',
  EnvSource:
    'FieldRef*FieldRef ResourceFieldRef*ResourceFieldRef ConfigMapKeyRef*KeyRef SecretKeyRef*KeyRef FileKeyRef*Any',
  KeyRef: 'Name:s Key:s Optional:p',
  ResourceRequirements: 'Limits:m Requests:m Claims[Any',
  ResizePolicy: 'ResourceName:s RestartPolicy:s',
  VolumeMount:
    'Name:s ReadOnly:b RecursiveReadOnly:p MountPath:s SubPath:s MountPropagation:p SubPathExpr:s',
  VolumeDevice: 'Name:s DevicePath:s',
  Probe:
    'Exec*Exec HTTPGet/httpGet*HTTPGet TCPSocket/tcpSocket*TCPSocket GRPC/grpc*GRPC InitialDelaySeconds:n TimeoutSeconds:n PeriodSeconds:n SuccessThreshold:n FailureThreshold:n TerminationGracePeriodSeconds:p',
  Exec: 'Command:l',
  HTTPGet: 'Path:s Port:p Host:s Scheme:s HTTPHeaders/httpHeaders[Header',
  Header: 'Name:s Value:s',
  TCPSocket: 'Port:p Host:s',
  GRPC: 'Port:n Service:p',
  Lifecycle: 'PostStart*Handler PreStop*Handler StopSignal:p',
  Handler: 'Exec*Exec HTTPGet/httpGet*HTTPGet TCPSocket/tcpSocket*TCPSocket Sleep*Sleep',
  Sleep: 'Seconds:n',
  SecurityContext:
    'Capabilities*Capabilities Privileged:p SELinuxOptions/seLinuxOptions*SELinux WindowsOptions*Windows RunAsUser:p RunAsGroup:p RunAsNonRoot:p ReadOnlyRootFilesystem:p AllowPrivilegeEscalation:p ProcMount:p SeccompProfile*Profile AppArmorProfile*Profile',
  Capabilities: 'Add:l Drop:l',
  Profile: 'Type:s LocalhostProfile:p',
  PodSecurityContext:
    'HostNetwork:h HostPID/hostPID:h HostIPC/hostIPC:h ShareProcessNamespace:h HostUsers:h ' +
    'SELinuxOptions/seLinuxOptions*SELinux WindowsOptions*Windows RunAsUser:p RunAsGroup:p RunAsNonRoot:p ' +
    'SupplementalGroups:l SupplementalGroupsPolicy:p FSGroup/fsGroup:p FSGroupChangePolicy/fsGroupChangePolicy:p ' +
    'Sysctls[Sysctl SeccompProfile*Profile AppArmorProfile*Profile SELinuxChangePolicy/seLinuxChangePolicy:p',
  Sysctl: 'Name:s Value:s',
  LocalObjectReference: 'Name:s',
  Affinity: 'NodeAffinity*NodeAffinity PodAffinity*PodAffinity PodAntiAffinity*PodAffinity',
  NodeAffinity:
    'RequiredDuringSchedulingIgnoredDuringExecution*NodeSelector PreferredDuringSchedulingIgnoredDuringExecution[NodeWish',
  NodeWish: 'Weight:n Preference=NodeSelectorTerm',
  PodAffinity:
    'RequiredDuringSchedulingIgnoredDuringExecution[PodTerm PreferredDuringSchedulingIgnoredDuringExecution[PodWish',
  PodWish: 'Weight:n PodAffinityTerm=PodTerm',
  PodTerm:
    'LabelSelector*LabelSelector Namespaces:l TopologyKey:s NamespaceSelector*LabelSelector MatchLabelKeys:l MismatchLabelKeys:l',
  SELinux: 'User:s Role:s Type:s Level:s',
  Windows:
    'GMSACredentialSpecName/gmsaCredentialSpecName:p GMSACredentialSpec/gmsaCredentialSpec:p RunAsUserName:p HostProcess:p',
  Toleration: 'Key:s Operator:s Value:s Effect:s TolerationSeconds:p',
  HostAlias: 'IP/ip:s Hostnames:l',
  PodDNSConfig: 'Nameservers:l Searches:l Options[DnsOption',
  DnsOption: 'Name:s Value:p',
  PodReadinessGate: 'ConditionType:s',
  TopologySpreadConstraint:
    'MaxSkew:n TopologyKey:s WhenUnsatisfiable:s LabelSelector*LabelSelector MinDomains:p NodeAffinityPolicy:p NodeTaintsPolicy:p MatchLabelKeys:l',
  PodOS: 'Name:s',
  PodSchedulingGate: 'Name:s',
  PodResourceClaim: 'Name:s ResourceClaimName:p ResourceClaimTemplateName:p',
  PersistentVolumeClaimSpec:
    'AccessModes:l Selector*LabelSelector Resources=VolumeResources VolumeName:s StorageClassName:p VolumeMode:p DataSource*LocalTypedReference DataSourceRef*TypedReference VolumeAttributesClassName:p',
  VolumeResources: 'Limits:m Requests:m',
  TypedReference: 'APIGroup/apiGroup:p Kind:s Name:s Namespace:p',
  LocalTypedReference: 'APIGroup/apiGroup:p Kind:s Name:s',
  PersistentVolumeSource:
    'GCEPersistentDisk/gcePersistentDisk*Any AWSElasticBlockStore/awsElasticBlockStore*Any HostPath*HostPath Glusterfs*Any ' +
    'NFS/nfs*NFS RBD/rbd*Any Quobyte*Any ISCSI/iscsi*Any FlexVolume*Any Cinder*Any CephFS/cephfs*Any FC/fc*Any Flocker*Any ' +
    'AzureFile*Any VsphereVolume*Any AzureDisk*Any PhotonPersistentDisk*Any PortworxVolume*Any ScaleIO*Any Local*Local ' +
    'StorageOS/storageos*Any CSI/csi*PersistentCSI',
  Local: 'Path:s FSType/fsType:p',
  PersistentCSI:
    'Driver:s VolumeHandle:s ReadOnly:b FSType/fsType:s VolumeAttributes:m ControllerPublishSecretRef*SecretRef NodeStageSecretRef*SecretRef NodePublishSecretRef*SecretRef ControllerExpandSecretRef*SecretRef NodeExpandSecretRef*SecretRef',
  SecretRef: 'Name:s Namespace:s',
  VolumeNodeAffinity: 'Required*NodeSelector',
  NodeSelector: 'NodeSelectorTerms[NodeSelectorTerm',
  NodeSelectorTerm: 'MatchExpressions[NodeRequirement MatchFields[NodeRequirement',
  NodeRequirement: 'Key:s Operator:s Values:l',
  PodFailurePolicy: 'Rules[FailureRule',
  FailureRule: 'Action:s OnExitCodes*ExitCodes OnPodConditions[ConditionPattern',
  ExitCodes: 'ContainerName:p Operator:s Values:l',
  ConditionPattern: 'Type:s Status:s',
  SuccessPolicy: 'Rules[SuccessRule',
  SuccessRule: 'SucceededIndexes:p SucceededCount:p',
  UpdateStrategy: 'Type:s RollingUpdate*RollingUpdate',
  RollingUpdate: 'MaxUnavailable:p MaxSurge:p',
  StatefulSetStrategy: 'Type:s RollingUpdate*PartitionedUpdate',
  PartitionedUpdate: 'Partition:n MaxUnavailable:p',
  ObjectReference:
    'Kind:s Namespace:s Name:s UID/uid:s APIVersion/apiVersion:s ResourceVersion:s FieldPath:s',
  CSINodeDriver: 'Name:s NodeID:s TopologyKeys:l Allocatable*Any',
  VolumeAttachmentSpec: 'Attacher:s Source=AttachmentSource NodeName:s',
  AttachmentSource: 'PersistentVolumeName:p InlineVolumeSpec*Any',
  ScopeSelector: 'MatchExpressions[ScopeRequirement',
  ScopeRequirement: 'ScopeName:s Operator:s Values:l',
  ResourceClaimTemplateSpec: 'Spec=ResourceClaimSpec',
  ResourceClaimSpec: 'Devices=DeviceClaim',
  DeviceClaim: 'Requests[DeviceRequest Constraints[DeviceConstraint Config[Any',
  DeviceRequest: 'Name:s Exactly*ExactRequest FirstAvailable[Any',
  ExactRequest:
    'DeviceClassName:s Selectors[Any AllocationMode:s Count:n AdminAccess:p Tolerations[Any Capacity*Any',
  DeviceConstraint: 'Requests:l MatchAttribute:p DistinctAttribute:p',
  ParentReference: 'Group:s Resource:s Namespace:s Name:s',
};

interface GoField {
  readonly go: string;
  readonly json: string;
  readonly mark: string;
  readonly type: string;
}
const structs = new Map<string, readonly GoField[]>();

function fieldsOf(struct: string): readonly GoField[] {
  let fields = structs.get(struct);
  if (fields === undefined) {
    fields = (structTexts[struct] ?? '')
      .split(' ')
      .filter((word) => word !== '')
      .map((word) => {
        const match = /^([A-Za-z]+)(?:\/([A-Za-z]+))?([:*=[])(.*)$/.exec(word) as RegExpExecArray;
        const go = match[1] ?? '';
        return {
          go,
          json: match[2] ?? go.charAt(0).toLowerCase() + go.slice(1),
          mark: match[3] ?? ':',
          type: match[4] ?? '',
        };
      });
    structs.set(struct, fields);
  }

  return fields;
}

/** The value as Go would represent it: fields in order, absent ones with their zero. */
function asGo(
  struct: string,
  value: Readonly<Record<string, unknown>>,
  pod: object,
): Readonly<Record<string, unknown>> {
  const out: Record<string, unknown> = {};
  for (const { go, json, mark, type } of fieldsOf(struct)) {
    // Host namespaces live in the internal security context.
    const given = type === 'h' ? (pod as Readonly<Record<string, unknown>>)[json] : value[json];
    out[go] = goValue(mark, type, given, pod);
    if (mark === ':' && type === 'h' && json !== 'shareProcessNamespace' && json !== 'hostUsers')
      out[go] = given ?? false;
  }

  return out;
}

const zeros: Readonly<Record<string, unknown>> = { s: '', n: 0, b: false };

function goValue(mark: string, type: string, given: unknown, pod: object): unknown {
  if (mark === ':' && type === 'm' && typeof given === 'object' && given !== null)
    return sorted(given as Readonly<Record<string, unknown>>);
  if (mark === ':') return given ?? (type in zeros ? zeros[type] : null);
  if (mark === '=') return asGo(type, (given ?? {}) as Readonly<Record<string, unknown>>, pod);
  if (given === undefined || given === null) return null;
  if (type === 'Any') return goNames(given);
  if (type === 'LabelSelector') return selectorAsGo(given);
  if (mark === '[')
    return (given as readonly Readonly<Record<string, unknown>>[]).map((each) =>
      asGo(type, each, pod),
    );
  return asGo(type, given as Readonly<Record<string, unknown>>, pod);
}

/** A selector has JSON names even inside an internal struct. */
const selectorAsGo = ({ matchLabels, matchExpressions }: LabelSelector): object => ({
  matchLabels: matchLabels && sorted(matchLabels),
  matchExpressions,
});

/** For rare structs: only the given fields, under their Go names. */
function goNames(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(goNames);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [
      key.charAt(0).toUpperCase() + key.slice(1),
      goNames(each),
    ]),
  );
}

/** A small struct in one line, as an error quotes it. */
export const goStruct = (struct: string, value: object): string =>
  JSON.stringify(asGo(struct, value as Readonly<Record<string, unknown>>, value));

/** An Invalid error that quotes a struct. */
export const invalidGoStruct = (
  field: string,
  struct: string,
  value: object | undefined,
  detail: string,
): FieldError => ({
  ...invalid(field, null, detail),
  valueText: value === undefined ? 'null' : goStruct(struct, value),
});

type GoStruct = 'PodSpec' | 'PersistentVolumeClaimSpec' | 'PersistentVolumeSource';
const dump = (struct: GoStruct, spec: object): Readonly<Record<string, unknown>> =>
  asGo(struct, spec as Readonly<Record<string, unknown>>, spec);

export function goDiff(struct: GoStruct, old: object, next: object): string {
  const text = (spec: object): string => `${JSON.stringify(dump(struct, spec), null, 1)}\n`;
  return diffHunks(text(old), text(next));
}

/** Go marshals maps in sorted key order. */
const sorted = (map: Readonly<Record<string, unknown>>): object =>
  Object.fromEntries(
    Object.keys(map)
      .sort()
      .map((key) => [key, map[key]]),
  );

/**
 * A pod template in one line, as an error quotes it: its metadata under their JSON names, its spec
 * under Go's.
 */
export function goTemplateText(template: PodTemplateSpec): string {
  const metadata = Object.fromEntries(
    Object.entries(template.metadata ?? {}).map(([key, value]) => [
      key,
      key === 'labels' || key === 'annotations'
        ? sorted(value as Readonly<Record<string, string>>)
        : value,
    ]),
  );

  return JSON.stringify({ ...metadata, Spec: dump('PodSpec', template.spec ?? {}) });
}
