// The phases of `kubeadm init` that call the API server. They turn a running control plane into a
// cluster that other machines can join.
import { isAlreadyExists } from '#client/api-error.ts';
import type { ApiClient } from '#client/contract.ts';
import { refs, strategicPatch } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import type { AddonObject } from './addon-object.ts';
import type { Context } from './context.ts';
import type { KubeadmEvent } from './events.ts';

const maxWaitMs = 300_000;

export function* waitForControlPlane(
  context: Context,
  api: ApiClient,
  timeoutMs = maxWaitMs,
): Task<void> {
  context.phase('wait-control-plane');
  yield* context.waitFor('wait-control-plane', timeoutMs, function* () {
    return (yield* api.raw('GET', '/readyz')).status === 200 ? true : undefined;
  });
}

/** Creates the objects that do not exist yet. */
export function* createObjects(
  context: Context,
  api: ApiClient,
  objects: readonly AddonObject[],
): Task<void> {
  for (const each of objects)
    yield* context.waitFor(
      `create ${each.object.kind} ${each.object.metadata.name}`,
      maxWaitMs,
      function* () {
        let created = true;
        try {
          yield* api.create(each.ref, each.namespace, each.object);
        } catch (error) {
          if (!isAlreadyExists(error)) throw error;
          created = false;
        }

        context.host.trace.emit<KubeadmEvent>({
          type: 'kubeadm.applied',
          kind: each.object.kind,
          name: each.object.metadata.name,
          created,
        });

        return true;
      },
    );
}

const controlPlaneLabels = {
  'node-role.kubernetes.io/control-plane': '',
  'node.kubernetes.io/exclude-from-external-load-balancers': '',
};

export function* markControlPlane(
  context: Context,
  api: ApiClient,
  name: string,
  taint: boolean,
): Task<void> {
  context.phase('mark-control-plane');

  const spec = taint
    ? { spec: { taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] } }
    : {};
  yield* context.waitFor(`mark node ${name}`, maxWaitMs, function* () {
    yield* api.patch(refs.nodes, '', name, strategicPatch, {
      metadata: { labels: controlPlaneLabels },
      ...spec,
    });

    return true;
  });
}
