// The node controllers from kubernetes/cloud-provider: one initializes new Nodes, and the other
// queries the cloud about Nodes that aren't ready.
import { isReady } from '#api/core/pod-state.ts';
import type { Node } from '#api/generated/core-v1.ts';
import {
  hasTaint,
  logRefusal,
  reconcileEach,
  setTaint,
  type CloudContext,
} from '#client/cloud-controller.ts';
import { runController } from '#client/controller.ts';
import { createEventRecorder } from '#client/event-recorder.ts';
import type { RunningInformer } from '#client/informer.ts';
import { mergePatch, refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { CloudError } from '#wire/cloud.ts';

const uninitialized = 'node.cloudprovider.kubernetes.io/uninitialized';
const shutdown = {
  key: 'node.cloudprovider.kubernetes.io/shutdown',
  effect: 'NoSchedule',
} as const;
const monitorPeriodMs = 5000;

export function startNodeController(
  { host, client, cloud }: CloudContext,
  nodes: RunningInformer<Node>,
): void {
  const recorder = createEventRecorder(host, client, { component: 'cloud-node-controller' });
  reconcileEach(host, {
    name: 'cloud-node',
    watches: [nodes],
    retryMs: 100,
    *reconcile(node) {
      if (!hasTaint(node, uninitialized)) return;

      const { name, resourceVersion } = node.metadata;
      const instance = (yield* cloud.call('Describe', {})).instances.find(
        (each) => each.name === name,
      );
      if (instance === undefined)
        throw new CloudError(
          `failed to get instance metadata for node ${name}: instance not found`,
        );

      const synced = yield* client.patch(refs.nodes, '', name, mergePatch, {
        metadata: { resourceVersion, labels: instance.labels },
        spec: {
          providerID: instance.providerId,
          taints: node.spec?.taints?.filter(({ key }) => key !== uninitialized),
        },
      });
      recorder.event(synced, 'Normal', 'Synced', 'Node synced successfully');
    },
  });
}

export function startNodeLifecycleController(
  { host, client, cloud }: CloudContext,
  nodes: RunningInformer<Node>,
): void {
  const recorder = createEventRecorder(host, client, {
    component: 'cloud-node-lifecycle-controller',
  });

  function* monitor(): Task<void> {
    for (const node of nodes.list()) {
      if (isReady(node)) {
        yield* setTaint(client, node, shutdown, false);
        continue;
      }

      const { name } = node.metadata;
      const instance = (yield* cloud.call('Describe', {})).instances.find(
        (each) => each.name === name,
      );
      if (instance?.state === 'stopped') yield* setTaint(client, node, shutdown, true);
      if (instance !== undefined) continue;

      const message = `Deleting node ${name} because it does not exist in the cloud provider`;
      recorder.event(
        { ...node, apiVersion: 'v1', kind: 'Node' },
        'Normal',
        'DeletingNode',
        message,
      );
      yield* client.delete(refs.nodes, '', name);
    }
  }

  const name = 'cloud-node-lifecycle';
  host.tasks.spawn(
    name,
    runController(host, {
      name,
      watches: [nodes],
      periodMs: monitorPeriodMs,
      reconcile: () => logRefusal(host, monitor()),
    }),
  );
}
