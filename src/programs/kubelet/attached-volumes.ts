// The kubelet's side of attachable CSI volumes: it declares a volume in use, waits until the volume is attached, and only then mounts it.
import { attachmentName, uniqueVolumeName, type CsiVolume } from '../../api/storage/csi-names.ts';
import type { VolumeAttachment } from '../../api/generated/storage-v1.ts';
import { refs } from '../../client/resources.ts';
import type { Task } from '../../kernel/task.ts';
import type { Kubelet } from './kubelet.ts';

const timeoutSeconds = 123;

/**
 * Returns the folder of the attached volume, or undefined after about two minutes. Throws ApiError or NetworkError.
 * The Node must list the volume as in use first: otherwise the controller could detach it under a running pod.
 */
export function* waitForAttach(kubelet: Kubelet, volume: CsiVolume): Task<string | undefined> {
  const name = uniqueVolumeName(volume);
  for (let second = 0; second < timeoutSeconds && kubelet.client !== undefined; second++) {
    const { volumesInUse = [], volumesAttached = [] } = kubelet.node()?.status ?? {};
    if (volumesInUse.includes(name) && volumesAttached.some((each) => each.name === name)) {
      const { status } = yield* kubelet.client.get<VolumeAttachment>(
        refs.volumeAttachments,
        '',
        attachmentName(volume, kubelet.config.nodeName),
      );
      return status?.attachmentMetadata?.['devicePath'];
    }
    yield* kubelet.host.clock.sleep(1000);
  }
  return undefined;
}
