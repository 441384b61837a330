// Reports in each FlowSchema's status whether the priority level it references exists.
import type { FlowSchema } from '#api/generated/flowcontrol-v1.ts';
import { formatTime } from '#lib/time.ts';
import { isApiError } from '#client/api-error.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { Loopback } from '../loopback.ts';
import type { WatchCaches } from '../storage/watch-caches.ts';
import { fieldsOf, type Fields } from '../admission/plugin.ts';
import { EtcdError } from '../storage/etcd-error.ts';

const periodMs = 10_000;
const path = '/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas';

export function* keepDanglingConditions(
  host: Host,
  watchCaches: WatchCaches,
  loopback: Loopback,
): Task<void> {
  const schemas = watchCaches.cache('flowschemas');
  const levels = watchCaches.cache('prioritylevelconfigurations');
  let seen = -1;
  for (;;) {
    const generation = schemas.generation + levels.generation;
    if (generation !== seen && schemas.ready && levels.ready) {
      seen = generation;
      for (const schema of schemas.list('') as unknown as readonly FlowSchema[]) {
        const level = schema.spec.priorityLevelConfiguration.name;
        yield* setCondition(
          host,
          loopback,
          schema,
          level,
          levels.get(`/registry/prioritylevelconfigurations/${level}`) === undefined,
        );
      }
    }

    yield* host.clock.sleep(periodMs);
  }
}

function* setCondition(
  host: Host,
  loopback: Loopback,
  schema: FlowSchema,
  level: string,
  dangling: boolean,
): Task<void> {
  const conditions = (fieldsOf(schema['status'])['conditions'] ?? []) as readonly Fields[];
  const known = conditions.find(({ type }) => type === 'Dangling');
  const existence = dangling ? 'but there is no such object' : 'and it exists';
  const message = `This FlowSchema references the PriorityLevelConfiguration object named ${JSON.stringify(level)} ${existence}`;
  const status = dangling ? 'True' : 'False';
  if (known?.['status'] === status && known['message'] === message) return;

  const condition = {
    type: 'Dangling',
    status,
    lastTransitionTime: formatTime(host.clock.wallMs()),
    reason: dangling ? 'NotFound' : 'Found',
    message,
  };

  try {
    yield* loopback.replace(`${path}/${schema.metadata.name}/status`, {
      ...schema,
      apiVersion: 'flowcontrol.apiserver.k8s.io/v1',
      kind: 'FlowSchema',
      status: { conditions: [...conditions.filter(({ type }) => type !== 'Dangling'), condition] },
    });
  } catch (error) {
    // The schema was deleted or etcd is down. The next change retries.
    if (!isApiError(error) && !(error instanceof EtcdError)) throw error;
  }
}
