// Describes the volume sources of pods and PersistentVolumes.
import { goValue } from '#lang/go/go-value.ts';

/**
 * `field: Type|Label=path=text if empty|...`. A bare label refers to the field of that name.
 * PersistentVolume-specific entries are `pv.field`.
 */
const sources: Readonly<Record<string, string>> = {
  hostPath: 'HostPath (bare host directory volume)|Path|HostPathType=type=<none>',
  emptyDir:
    "EmptyDir (a temporary directory that shares a pod's lifetime)|Medium|SizeLimit==<unset>",
  gcePersistentDisk:
    'GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)|PDName=pdName|FSType|Partition==0|ReadOnly',
  awsElasticBlockStore:
    'AWSElasticBlockStore (a Persistent Disk resource in AWS)|VolumeID|FSType|Partition==0|ReadOnly',
  gitRepo: 'GitRepo (a volume that is pulled from git when the pod is created)|Repository|Revision',
  secret: 'Secret (a volume populated by a Secret)|SecretName|Optional==false',
  configMap: 'ConfigMap (a volume populated by a ConfigMap)|Name|Optional==false',
  nfs: 'NFS (an NFS mount that lasts the lifetime of a pod)|Server|Path|ReadOnly',
  iscsi:
    "ISCSI (an ISCSI Disk resource that is attached to a kubelet's host machine and then exposed to the pod)|TargetPortal|IQN=iqn|Lun==0|ISCSIInterface\t=iscsiInterface|FSType|ReadOnly|Portals==[]|DiscoveryCHAPAuth=chapAuthDiscovery=false|SessionCHAPAuth=chapAuthSession=false|SecretRef|InitiatorName==<none>",
  glusterfs:
    "Glusterfs (a Glusterfs mount on the host that shares a pod's lifetime)|EndpointsName=endpoints|Path|ReadOnly",
  'pv.glusterfs':
    "Glusterfs (a Glusterfs mount on the host that shares a pod's lifetime)|EndpointsName=endpoints|EndpointsNamespace==<unset>|Path|ReadOnly",
  persistentVolumeClaim:
    'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)|ClaimName|ReadOnly',
  rbd: "RBD (a Rados Block Device mount on the host that shares a pod's lifetime)|CephMonitors=monitors|RBDImage=image|FSType|RBDPool=pool|RadosUser=user|Keyring|SecretRef|ReadOnly",
  quobyte:
    "Quobyte (a Quobyte mount on the host that shares a pod's lifetime)|Registry|Volume|ReadOnly",
  azureDisk:
    'AzureDisk (an Azure Data Disk mount on the host and bind mount to the pod)|DiskName|DiskURI|Kind: \t=kind|FSType|CachingMode|ReadOnly',
  vsphereVolume:
    'vSphereVolume (a Persistent Disk resource in vSphere)|VolumePath|FSType|StoragePolicyName',
  cinder: 'Cinder (a Persistent Disk resource in OpenStack)|VolumeID|FSType|ReadOnly|SecretRef',
  photonPersistentDisk:
    'PhotonPersistentDisk (a Persistent Disk resource in photon platform)|PdID|FSType',
  portworxVolume: 'PortworxVolume (a Portworx Volume resource)|VolumeID',
  scaleIO:
    'ScaleIO (a persistent volume backed by a block device in ScaleIO)|Gateway|System|Protection Domain=protectionDomain|Storage Pool=storagePool|Storage Mode=storageMode|VolumeName|FSType|ReadOnly',
  'pv.scaleIO':
    'ScaleIO (a persistent volume backed by a block device in ScaleIO)|Gateway|System|Protection Domain=protectionDomain|Storage Pool=storagePool|Storage Mode=storageMode|VolumeName|SecretName=secretRef.name|SecretNamespace=secretRef.namespace|FSType|ReadOnly',
  local: 'LocalVolume (a persistent volume backed by local storage on a node)|Path',
  cephfs:
    "CephFS (a CephFS mount on the host that shares a pod's lifetime)|Monitors|Path|User|SecretFile|SecretRef|ReadOnly",
  storageos:
    'StorageOS (a StorageOS Persistent Disk resource)|VolumeName|VolumeNamespace|FSType|ReadOnly',
  fc: 'FC (a Fibre Channel disk)|TargetWWNs|LUN=lun=<none>|FSType|ReadOnly',
  azureFile:
    'AzureFile (an Azure File Service mount on the host and bind mount to the pod)|SecretName|ShareName|ReadOnly',
  'pv.azureFile':
    'AzureFile (an Azure File Service mount on the host and bind mount to the pod)|SecretName|SecretNamespace|ShareName|ReadOnly',
  flexVolume:
    'FlexVolume (a generic volume resource that is provisioned/attached using an exec based plugin)|Driver|FSType|SecretRef|ReadOnly|Options==map[]',
  flocker: 'Flocker (a Flocker volume mounted by the Flocker agent)|DatasetName|DatasetUUID',
  csi: 'CSI (a Container Storage Interface (CSI) volume source)|Driver|FSType|ReadOnly',
  'pv.csi':
    'CSI (a Container Storage Interface (CSI) volume source)|Driver|FSType|VolumeHandle|ReadOnly',
  image: 'Image (a container image or OCI artifact)|Reference|PullPolicy',
  ephemeral:
    'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
};

const startsWithZero: Readonly<Record<string, string>> = { ReadOnly: 'false', SecretRef: 'nil' };

/** The table above refers to fields by string, so their types are unknown here. */
const member = (value: unknown, name: string): unknown =>
  (value as Readonly<Record<string, unknown>> | undefined)?.[name];

/**
 * The lines for a volume or a PersistentVolume's spec. Undefined for a kind that describe doesn't
 * support.
 */
export function volumeSourceLines(volume: object, persistent = false): string[] | undefined {
  const field = Object.keys(sources).find((each) => member(volume, each) !== undefined);
  if (field === undefined) return undefined;

  const source = member(volume, field);
  const [type, ...parts] = (
    ((persistent ? sources[`pv.${field}`] : undefined) ?? sources[field]) as string
  ).split('|');
  const lines = [`Type:\t${type}`];
  for (const part of parts) {
    const [label = '', path = '', nothing = startsWithZero[label] ?? ''] = part.split('=');
    const value = (
      path === ''
        ? label.replace(/^[A-Z]+(?=[A-Z])|^[A-Z]/, (capitals) => capitals.toLowerCase())
        : path
    )
      .split('.')
      .reduce(member, source);
    const reference =
      persistent && ['iscsi', 'rbd', 'cephfs', 'flexVolume', 'cinder'].includes(field)
        ? `&SecretReference{Name:${member(value, 'name') ?? ''},Namespace:${member(value, 'namespace') ?? ''},}`
        : `&LocalObjectReference{Name:${member(value, 'name') ?? ''},}`;
    const text = fieldText(label, value, nothing, reference);
    lines.push(label.endsWith('\t') ? `${label}${text}` : `${label}:\t${text}`);
  }

  if (field === 'csi') {
    // Each of its parts is indented too.
    const attributes = member(source, 'volumeAttributes') ?? {};
    const pairs = Object.keys(attributes)
      .sort()
      .map((key) => `${key}=${member(attributes, key)}`);
    lines.push(
      `VolumeAttributes:\t${pairs.length === 0 ? '<none>' : `    ${pairs.join('\n        \t    ')}`}`,
    );
  }

  return lines;
}

function fieldText(label: string, value: unknown, nothing: string, reference: string): string {
  if (value === undefined) return nothing;
  if (label === 'SecretRef') return reference;
  if (label === 'TargetWWNs' && Array.isArray(value)) return value.join(', ');
  return goValue(value);
}
