// external-resizer: expands the disk when a claim requests more storage. The kubelet then expands
// the file system.
import type { PersistentVolume, PersistentVolumeClaim } from '#api/generated/core-v1.ts';
import { wholeValue } from '#api/meta/quantity.ts';
import { formatTime } from '#lib/time.ts';
import { reconcileEach, type CloudContext } from '#client/cloud-controller.ts';
import { createEventRecorder } from '#client/event-recorder.ts';
import type { RunningInformer } from '#client/informer.ts';
import { mergePatch, refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { CloudError } from '#wire/cloud.ts';

const gibibyte = 1 << 30;
const waitingForNode =
  'Waiting for user to (re-)start a pod to finish file system resize of volume on node.';

/** Disks come in whole gibibytes. */
export const requestedGiB = ({ spec }: PersistentVolumeClaim): number =>
  Math.ceil(wholeValue(spec.resources?.requests?.['storage'] ?? '1') / gibibyte);

export function startResizer(
  { host, client, cloud }: CloudContext,
  driver: string,
  volumes: RunningInformer<PersistentVolume>,
  claims: RunningInformer<PersistentVolumeClaim>,
): void {
  const recorder = createEventRecorder(host, client, { component: `external-resizer ${driver}` });

  function* resize(claim: PersistentVolumeClaim): Task<void> {
    const { metadata, spec, status } = claim;
    const volume = volumes.get(spec.volumeName ?? '');
    if (status?.phase !== 'Bound' || volume?.spec.csi?.driver !== driver) return;

    const storage = `${requestedGiB(claim)}Gi`;
    const isNodesTurn = status.allocatedResourceStatuses?.['storage'] === 'NodeResizePending';
    if (
      wholeValue(storage) <=
      wholeValue((isNodesTurn ? status.allocatedResources : status.capacity)?.['storage'])
    )
      return;

    // Don't retry a size that the cloud has rejected. The user recovers by requesting less.
    const isRefused =
      status.allocatedResourceStatuses?.['storage'] === 'ControllerResizeInfeasible';
    if (isRefused && wholeValue(status.allocatedResources?.['storage']) === wholeValue(storage))
      return;

    const report = (state: string, ...conditions: object[]): Task<unknown> => {
      const since = { status: 'True', lastTransitionTime: formatTime(host.clock.wallMs()) };
      const next = {
        allocatedResources: { storage },
        allocatedResourceStatuses: { storage: state },
        conditions: conditions.map((each) => ({ ...each, ...since })),
      };

      return client.patch(
        refs.claims,
        metadata.namespace ?? '',
        metadata.name,
        mergePatch,
        { status: next },
        { subresource: 'status' },
      );
    };

    if (status.allocatedResourceStatuses?.['storage'] !== 'ControllerResizeInProgress') {
      // This write triggers another reconcile of the claim.
      yield* report('ControllerResizeInProgress', { type: 'Resizing' });
      return;
    }

    recorder.event(
      claim,
      'Normal',
      'Resizing',
      `External resizer is resizing volume ${volume.metadata.name}`,
    );

    try {
      yield* cloud.call('ResizeDisk', {
        name: volume.spec.csi.volumeHandle,
        sizeGiB: requestedGiB(claim),
      });
    } catch (error) {
      if (!(error instanceof CloudError)) throw error;

      const refusal = `rpc error: code = InvalidArgument desc = ${error.message}`;
      const condition = {
        type: 'ControllerResizeError',
        message: `failed to expand pvc with ${refusal}`,
      };
      yield* report('ControllerResizeInfeasible', { type: 'Resizing' }, condition);
      throw new CloudError(refusal);
    }

    yield* client.patch(refs.volumes, '', volume.metadata.name, mergePatch, {
      spec: { capacity: { storage } },
    });
    yield* report(
      'NodeResizePending',
      { type: 'Resizing' },
      { type: 'FileSystemResizePending', message: waitingForNode },
    );
    recorder.event(
      claim,
      'Normal',
      'FileSystemResizeRequired',
      'Require file system resize of volume on node',
    );
  }

  reconcileEach(host, {
    name: 'resizer',
    watches: [claims],
    retryMs: 1000,
    reconcile: resize,
    onFailure: (claim, message) =>
      recorder.event(
        claim,
        'Warning',
        'VolumeResizeFailed',
        `resize volume "${claim.spec.volumeName}" by resizer "${driver}" failed: ${message}`,
      ),
  });
}
