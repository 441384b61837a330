// Names that the kubelet and the controllers derive from a CSI volume. Source: kubernetes
// pkg/volume/csi and csi-translation-lib.
import { sha256Hex } from '#lib/sha256.ts';

export interface CsiVolume {
  readonly driver: string;
  readonly volumeHandle: string;
}

/** The volume's name in a Node's `volumesAttached` and `volumesInUse`. */
export const uniqueVolumeName = ({ driver, volumeHandle }: CsiVolume): string =>
  `kubernetes.io/csi/${driver}^${volumeHandle}`;

/** The name of the VolumeAttachment of this volume and node. */
export const attachmentName = ({ driver, volumeHandle }: CsiVolume, node: string): string =>
  `csi-${sha256Hex(volumeHandle + driver + node)}`;

/** The CSI drivers that replaced in-tree provisioners. */
export const migratedDrivers: ReadonlyMap<string, string> = new Map([
  ['kubernetes.io/aws-ebs', 'ebs.csi.aws.com'],
  ['kubernetes.io/azure-disk', 'disk.csi.azure.com'],
  ['kubernetes.io/gce-pd', 'pd.csi.storage.gke.io'],
]);
