// Records in a pod's status why it was not scheduled.
import type { PodCondition } from '#api/generated/core-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { formatTime } from '#lib/time.ts';
import type { ApiClient } from '#client/contract.ts';
import { refs, strategicPatch } from '#client/resources.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { PodInfo } from './pod-info.ts';

interface Failure {
  readonly reason: 'Unschedulable' | 'SchedulerError';
  readonly message: string;
  /** The nominated node. '' clears the nomination, and undefined keeps it. */
  readonly nominated?: string | undefined;
}

export function* reportUnscheduled(
  host: Host,
  client: ApiClient,
  info: PodInfo,
  failure: Failure,
): Task<void> {
  const { reason, message } = failure;
  const status = info.pod.status;
  const before = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  const sameCondition =
    before?.status === 'False' && before.reason === reason && before.message === message;
  const nominated = failure.nominated ?? status?.nominatedNodeName ?? '';
  if (sameCondition && nominated === (status?.nominatedNodeName ?? '')) return;

  const condition: PodCondition = {
    type: 'PodScheduled',
    ...(info.pod.metadata.generation === undefined
      ? {}
      : { observedGeneration: info.pod.metadata.generation }),
    status: 'False',
    reason,
    message,
    lastTransitionTime:
      before?.status === 'False' && before.lastTransitionTime !== undefined
        ? before.lastTransitionTime
        : formatTime(host.clock.wallMs()),
  };
  const change = {
    ...definedFields({ conditions: sameCondition ? undefined : [condition] }),
    ...(nominated === (status?.nominatedNodeName ?? '')
      ? {}
      : { nominatedNodeName: nominated === '' ? null : nominated }),
  };

  try {
    yield* client.patch(
      refs.pods,
      info.namespace,
      info.pod.metadata.name,
      strategicPatch,
      { status: change },
      { subresource: 'status' },
    );
  } catch {
    // The pod was deleted or the server is down. The next attempt writes the status again.
  }
}
