// Creates the claims of generic ephemeral volumes. Each is named after its pod and volume, and is
// owned by the pod.
import { isActive } from '#api/core/pod-state.ts';
import type { PersistentVolumeClaimTemplate, Pod } from '#api/generated/core-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { isNamespaceTerminating } from '#client/api-error.ts';
import { RetryError } from '#client/controller.ts';
import { keyOf } from '#client/informer.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { ControllerContext } from '../shared/context.ts';
import { ownerRef } from '../shared/objects.ts';
import { claimsOf } from '../shared/pods.ts';

const name = 'ephemeral-volume';

export function startEphemeralVolumeController(context: ControllerContext): void {
  const client = context.client('ephemeral-volume-controller');
  const recorder = context.recorder('ephemeral_volume', client);
  const pods = context.informer(refs.pods);
  const claims = context.informer(refs.claims);
  const queue = context.queue('ephemeral_volume');
  pods.onChange(({ type, object }) => {
    if (type === 'add' && templatesOf(object).length > 0) queue.add(keyOf(object));
  });
  claims.onChange(({ type, object }) => {
    if (type !== 'delete') return;

    // The claim may have been a stranger's that had taken the name.
    for (const pod of pods.list(object.metadata.namespace))
      if (claimsOf(pod).includes(object.metadata.name) && templatesOf(pod).length > 0)
        queue.add(keyOf(pod));
  });

  function* reconcile(key: string): Task<void> {
    const pod = pods.get(key);
    if (pod === undefined || !isActive(pod)) return;

    const namespace = pod.metadata.namespace ?? '';
    for (const [volume, template] of templatesOf(pod)) {
      const claimName = `${pod.metadata.name}-${volume}`;
      const known = claims.get(`${namespace}/${claimName}`);
      if (known?.metadata.ownerReferences?.some(({ uid }) => uid === pod.metadata.uid) === true)
        continue;
      if (known !== undefined) {
        recorder.event(
          { ...pod, apiVersion: 'v1', kind: 'Pod' },
          'Warning',
          'FailedBinding',
          `ephemeral volume ${volume}: PVC ${namespace}/${claimName} was not created for pod ${key} (pod is not owner)`,
        );
        throw new RetryError(`the claim ${claimName} belongs to someone else`);
      }

      const { labels, annotations } = template.metadata ?? {};
      try {
        yield* client.create(refs.claims, namespace, {
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: {
            name: claimName,
            ownerReferences: [ownerRef(pod, 'v1', 'Pod')],
            ...definedFields({ labels, annotations }),
          },
          spec: template.spec,
        });
        context.decided(name, key, 'create', {
          says: 'create',
          kind: 'PersistentVolumeClaim',
          name: claimName,
        });
      } catch (error) {
        if (!isNamespaceTerminating(error)) throw error;
      }
    }
  }

  context.start({ name, queue, workers: 1, watches: [pods, claims], reconcile });
}

function templatesOf({
  spec,
}: Pod): readonly (readonly [volume: string, template: PersistentVolumeClaimTemplate])[] {
  return (spec.volumes ?? []).flatMap((volume) => {
    const template = (
      volume['ephemeral'] as
        | { readonly volumeClaimTemplate?: PersistentVolumeClaimTemplate }
        | undefined
    )?.volumeClaimTemplate;

    return template === undefined ? [] : [[volume.name, template] as const];
  });
}
