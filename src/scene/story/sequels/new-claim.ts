// A new PersistentVolumeClaim finds a disk: a free volume, or one that a provisioner makes, perhaps
// only once a pod has a node.
import type { PersistentVolume, PersistentVolumeClaim } from '#api/generated/core-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import { usesOf } from '../../apps/cards.ts';
import { nodeOfVolume } from '../../apps/disks.ts';
import type { ObjectChange } from '../../folds/etcd.ts';
import { shortMachine } from '../names.ts';
import { machineThing } from '../story.ts';
import { Awaited } from './awaited.ts';
import type { Subject } from '../../closeups/subject.ts';

export class NewClaim extends Awaited<PersistentVolumeClaim> {
  readonly beats = ['find-disk', 'bind'];

  override changed(event: TraceEvent, change: ObjectChange): void {
    super.changed(event, change);
    const volume =
      change.parts.resource === 'persistentvolumes' && change.before === null
        ? (change.after as PersistentVolume)
        : undefined;
    const { namespace, name } = volume?.spec?.claimRef ?? {};
    const provisioner = volume?.metadata.annotations?.['pv.kubernetes.io/provisioned-by'];
    if (
      namespace !== this.request.namespace ||
      name !== this.request.name ||
      provisioner === undefined
    )
      return;
    this.teller.once('made');
    const node = nodeOfVolume(volume);
    const params = { provisioner, size: volume?.spec?.capacity?.['storage'] ?? '' };
    this.teller.tell(
      event,
      'find-disk',
      'claim.made',
      params,
      node === undefined ? [this.thing] : [machineThing(node), this.thing],
    );
  }

  override closeUpFor(): Subject | undefined {
    return { name: 'volume', ref: this.ref };
  }

  protected updated(event: TraceEvent, { metadata, spec, status }: PersistentVolumeClaim): void {
    const { teller, thing } = this;
    const chosen = metadata.annotations?.['volume.kubernetes.io/selected-node'];
    if (chosen !== undefined && teller.once('chosen'))
      teller.tell(event, 'find-disk', 'claim.node', { node: shortMachine(chosen) }, [
        this.leading('kube-scheduler'),
        thing,
      ]);
    if (status?.phase !== 'Bound') return;
    const volume = teller.context
      .judgeAt(event)
      .app.catalog.get('PersistentVolume', '', spec?.volumeName ?? '')?.object;
    const params = { volume: spec?.volumeName ?? '', size: status.capacity?.['storage'] ?? '' };
    teller.tell(event, 'bind', teller.has('made') ? 'claim.bound' : 'claim.found', params, [
      this.leading('kube-controller-manager'),
      thing,
    ]);
    const node = nodeOfVolume(volume);
    if (node !== undefined) teller.finish('claim-local', { node: shortMachine(node) });
    else teller.finish(volume?.spec?.hostPath === undefined ? 'claim-remote' : 'claim-host-path');
  }

  protected override waited(event: TraceEvent, { spec }: PersistentVolumeClaim): void {
    const { app } = this.teller.context.judgeAt(event);
    const className = spec?.storageClassName ?? '';
    const isUsed = app
      .workloadsIn(this.request.namespace)
      .some((each) => usesOf(each).some(({ target }) => target === this.ref));
    if (
      isUsed ||
      app.catalog.get('StorageClass', '', className)?.object.volumeBindingMode !==
        'WaitForFirstConsumer'
    )
      return;
    this.teller.tell(event, 'find-disk', 'claim.waits', { className }, [
      this.leading('kube-controller-manager'),
      this.thing,
    ]);
    this.teller.finish('claim-waits');
  }
}
