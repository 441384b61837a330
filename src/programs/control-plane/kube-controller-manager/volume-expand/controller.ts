// Records on an expanded claim that an external resizer has to do the work, because no in-tree
// volume plugin does it anymore.
import type { PersistentVolumeClaim } from '#api/generated/core-v1.ts';
import { wholeValue } from '#api/meta/quantity.ts';
import { keyOf } from '#client/informer.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';

const requested = ({ spec }: PersistentVolumeClaim): number =>
  wholeValue(spec.resources?.requests?.['storage']);

export function startExpandController(context: ControllerContext): void {
  const recorder = context.recorder('volume_expand', context.client('expand-controller'));
  const claims = context.informer(refs.claims);
  const queue = context.queue('volume_expand');
  claims.onChange(({ object, old }) => {
    if (old !== undefined && requested(object) > requested(old)) queue.add(keyOf(object));
  });

  function* reconcile(key: string): Task<void> {
    const claim = claims.get(key);
    if (claim === undefined) return;

    const subject = { ...claim, apiVersion: 'v1', kind: 'PersistentVolumeClaim' };
    recorder.event(
      subject,
      'Normal',
      'ExternalExpanding',
      'waiting for an external controller to expand this PVC',
    );
  }

  context.start({
    name: 'persistentvolume-expander',
    queue,
    workers: 1,
    watches: [claims],
    reconcile,
  });
}
