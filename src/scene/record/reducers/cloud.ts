// Machines that a cloud creates while the cluster runs.
import type { TraceEvent } from '#kernel/world.ts';
import type { CloudEvent } from '#programs/cloud/provider/events.ts';
import type { ReducerContext } from '../reducer-context.ts';
import { putWorker } from './kernel.ts';

export function reduceCloud(context: ReducerContext, event: TraceEvent): void {
  const data = event.data as CloudEvent;
  if (data.type === 'cloud.instance-created') putWorker(context, data);
}
