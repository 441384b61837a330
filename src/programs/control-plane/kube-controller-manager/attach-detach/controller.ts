// Creates a VolumeAttachment for each CSI volume that a scheduled pod needs, and deletes it once
// the node no longer uses the volume. Source: kubernetes
// pkg/controller/volume/attachdetach/reconciler.
import { isReady, isTerminal } from '#api/core/pod-state.ts';
import type { Node, PersistentVolume, Pod } from '#api/generated/core-v1.ts';
import { sameJson } from '#lib/equality.ts';
import { attachmentName, uniqueVolumeName, type CsiVolume } from '#api/storage/csi-names.ts';
import type { VolumeAttachment } from '#api/generated/storage-v1.ts';
import { mergePatch, refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';
import { claimsOf } from '../shared/pods.ts';

/**
 * A node that is not ready may still be writing. Its volumes are force-detached after this time.
 */
const maxWaitForUnmountMs = 360_000;
/** The queue's only key: one pass compares all attachments with all pods. */
const all = 'volumes';

interface Wanted {
  readonly volume: PersistentVolume;
  readonly csi: CsiVolume;
  readonly node: string;
  readonly pods: Pod[];
}

export function startAttachDetachController(context: ControllerContext): void {
  const client = context.client('attachdetach-controller');
  const recorder = context.recorder('attachdetach-controller', client);
  const pods = context.informer(refs.pods);
  const nodes = context.informer(refs.nodes);
  const claims = context.informer(refs.claims);
  const volumes = context.informer(refs.volumes);
  const attachments = context.informer(refs.volumeAttachments);
  const queue = context.queue('attachdetach');
  const watches = [pods, nodes, claims, volumes, attachments];
  for (const informer of watches)
    informer.onChange(() => {
      if (informer === attachments || volumes.list().length > 0) queue.addAfter(all, 100);
    });
  /** Both are keyed by attachment name. */
  const unwantedSinceMs = new Map<string, number>();
  const lastMessages = new Map<string, string>();
  const volumeOf = ({ spec }: VolumeAttachment): PersistentVolume | undefined =>
    volumes.get(spec.source?.persistentVolumeName ?? '');

  function findWanted(): ReadonlyMap<string, Wanted> {
    const wanted = new Map<string, Wanted>();
    for (const pod of pods.list()) {
      const node = pod.spec.nodeName ?? '';
      if (nodes.get(node) === undefined || isTerminal(pod)) continue;
      for (const claim of claimsOf(pod)) {
        const volume = volumes.get(
          claims.get(`${pod.metadata.namespace}/${claim}`)?.spec.volumeName ?? '',
        );
        if (volume?.spec.csi === undefined) continue;

        const name = attachmentName(volume.spec.csi, node);
        wanted.set(name, {
          volume,
          csi: volume.spec.csi,
          node,
          pods: [...(wanted.get(name)?.pods ?? []), pod],
        });
      }
    }

    return wanted;
  }

  function* detach(attachment: VolumeAttachment): Task<void> {
    const { name } = attachment.metadata;
    const node = nodes.get(attachment.spec.nodeName);
    const csi = volumeOf(attachment)?.spec.csi;
    const isInUse =
      csi !== undefined && node?.status?.volumesInUse?.includes(uniqueVolumeName(csi)) === true;

    if (
      isInUse &&
      node.spec?.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service') !== true
    ) {
      const sinceMs = unwantedSinceMs.get(name) ?? context.nowMs();
      unwantedSinceMs.set(name, sinceMs);

      const leftMs = sinceMs + maxWaitForUnmountMs - context.nowMs();
      if (leftMs > 0) return queue.addAfter(all, Math.ceil(leftMs));
      if (isReady(node)) return;
    }

    yield* client.delete(refs.volumeAttachments, '', name);
    unwantedSinceMs.delete(name);
  }

  function* attach(
    name: string,
    { volume, csi, node, pods: users }: Wanted,
    wanted: ReadonlyMap<string, Wanted>,
    known: VolumeAttachment[],
  ): Task<void> {
    const record = (type: 'Normal' | 'Warning', message: string): void => {
      if (lastMessages.get(name) === message) return;
      lastMessages.set(name, message);

      const reason = type === 'Normal' ? 'SuccessfulAttachVolume' : 'FailedAttachVolume';
      for (const pod of users)
        if (pod.status?.phase === 'Pending')
          recorder.event({ ...pod, apiVersion: 'v1', kind: 'Pod' }, type, reason, message);
    };

    const subject = `for volume "${volume.metadata.name}"`;
    const own = attachments.get(name);
    if (own !== undefined) {
      if (isAttached(own)) record('Normal', `AttachVolume.Attach succeeded ${subject} `);
      else if (own.status?.attachError !== undefined)
        record(
          'Warning',
          `AttachVolume.Attach failed ${subject} : ${own.status.attachError.message}`,
        );
      return;
    }

    const other = known.find(
      ({ spec }) => spec.source?.persistentVolumeName === volume.metadata.name,
    );

    if (
      other !== undefined &&
      volume.spec.accessModes?.some((mode) => mode.endsWith('Many')) !== true
    ) {
      const holders = wanted.get(other.metadata.name)?.pods.map(({ metadata }) => metadata.name);
      const why =
        holders === undefined
          ? "exclusively attached to one node and can't be attached to another"
          : `used by pod(s) ${holders.join(', ')}`;

      return record('Warning', `Multi-Attach error ${subject} Volume is already ${why}`);
    }

    const spec = {
      attacher: csi.driver,
      nodeName: node,
      source: { persistentVolumeName: volume.metadata.name },
    };
    known.push(
      yield* client.create(refs.volumeAttachments, '', {
        apiVersion: 'storage.k8s.io/v1',
        kind: 'VolumeAttachment',
        metadata: { name },
        spec,
      }),
    );
  }

  function* reportAttached({ metadata, status }: Node): Task<void> {
    const volumesAttached = attachments
      .list()
      .filter((each) => each.spec.nodeName === metadata.name && isAttached(each))
      .flatMap((each) => volumeOf(each)?.spec.csi ?? [])
      .map((csi) => ({ name: uniqueVolumeName(csi), devicePath: '' }));
    if (
      sameJson(
        volumesAttached.map(({ name }) => name),
        (status?.volumesAttached ?? []).map(({ name }) => name),
      )
    )
      return;
    yield* client.patch(
      refs.nodes,
      '',
      metadata.name,
      mergePatch,
      { status: { volumesAttached } },
      { subresource: 'status' },
    );
  }

  function* reconcile(): Task<void> {
    const wanted = findWanted();
    const known = [...attachments.list()];
    for (const name of wanted.keys()) unwantedSinceMs.delete(name);
    for (const name of lastMessages.keys()) if (!wanted.has(name)) lastMessages.delete(name);
    for (const each of known)
      if (!wanted.has(each.metadata.name) && each.metadata.deletionTimestamp === undefined)
        yield* detach(each);
    for (const [name, each] of wanted) yield* attach(name, each, wanted, known);
    for (const node of nodes.list()) yield* reportAttached(node);
  }

  context.start({ name: 'attachdetach', queue, workers: 1, watches, reconcile });
}

const isAttached = ({ metadata, status }: VolumeAttachment): boolean =>
  status?.attached === true && metadata.deletionTimestamp === undefined;
