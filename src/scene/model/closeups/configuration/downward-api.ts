// The `config` close-up for pod fields that containers read through the downward API.
import { podField, resourceField } from '#api/core/container-env.ts';
import type { Container, EnvVarSource, Node, Pod } from '#api/generated/core-v1.ts';
import { ofType, type Snapshot } from '../../snapshot.ts';

interface DownwardUse {
  readonly how: 'env' | 'file';
  readonly container: Container;
  readonly target: string;
  readonly from: Pick<EnvVarSource, 'fieldRef' | 'resourceFieldRef'>;
}

function* usesOf({ spec }: Pod): Iterable<DownwardUse> {
  for (const container of spec.containers) {
    for (const { name, valueFrom: from } of container.env ?? [])
      if (from?.fieldRef ?? from?.resourceFieldRef)
        yield { how: 'env', container, target: name, from };
    for (const { name, mountPath, subPath } of container.volumeMounts ?? []) {
      const volume = spec.volumes?.find((each) => each.name === name);
      if (volume === undefined || subPath || name.startsWith('kube-api-access-')) continue;

      const sources = volume.projected?.sources ?? [volume];
      for (const from of sources.flatMap(({ downwardAPI }) => downwardAPI?.items ?? []))
        yield { how: 'file', container, target: `${mountPath}/${from.path}`, from };
    }
  }
}

/** Each downward API reference, with its value at container start (`value`) and now (`current`). */
export function downwardValues(snapshot: Snapshot, pod: Pod) {
  const { nodeName = '' } = pod.spec;
  const { allocatable = {}, addresses } = snapshot.get<Node>('Node', '', nodeName)?.status ?? {};
  const events = snapshot.eventsOfPod(pod);
  const hostIP = addresses?.[0]?.address ?? '';
  // Fall back to the sandbox event, because the status gets the address only after the containers
  // have started.
  const podIP =
    pod.status?.podIP ?? ofType(events, 'kubelet.sandbox-created').at(-1)?.data.ip ?? '';

  return [...usesOf(pod)].map(
    ({ how, container, target, from: { fieldRef, resourceFieldRef } }) => {
      const key = fieldRef?.fieldPath ?? resourceFieldRef?.resource ?? '';
      const read = (version: Pod) =>
        resourceFieldRef
          ? resourceField(
              version,
              container,
              { containerName: container.name, ...resourceFieldRef },
              allocatable,
            )
          : podField(version, key, { nodeName, hostIP, podIP });
      const start = ofType(events, 'kubelet.container-started').findLast(
        ({ data }) => data.container === container.name,
      );
      const then = how === 'env' && start ? snapshot.at(start.atMs).pod(start.data.pod)?.pod : pod;
      return {
        how,
        container: container.name,
        target,
        key,
        value: read(then ?? pod),
        current: read(pod),
      };
    },
  );
}
