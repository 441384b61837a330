// Finds the objects at both ends of the connections that clients keep to the user's Services.
import type { Pod, Service } from '#api/generated/core-v1.ts';
import { isOwn, type Application, type Workload } from '../../model/application.ts';
import type { Entry } from '../../model/catalog.ts';
import type { ConnectionRecord } from '../../record/records.ts';

export interface KeptConnection extends ConnectionRecord {
  readonly service: Entry<Service>;
  /** Undefined for visitors. */
  readonly client: { readonly workload: Workload; readonly pod: Entry<Pod> } | undefined;
}

/** Those of visitors and of the user's own pods. One that was dialed to a pod's address has no Service. */
export function findKeptConnections(app: Application): readonly KeptConnection[] {
  return app.infrastructure.connections.flatMap((connection): readonly KeptConnection[] => {
    const { from, source, remote, target } = connection;
    const service = remote === target ? undefined : app.serviceAt(remote);
    if (service === undefined || !isOwn(service)) return [];
    if (from.process.startsWith('traffic/')) return [{ ...connection, service, client: undefined }];

    const pod = app.podAt(source);
    const workload = app.workloadOf(pod);
    return pod && workload && isOwn(workload)
      ? [{ ...connection, service, client: { workload, pod } }]
      : [];
  });
}

/** The time since a virtual time. */
export const elapsedMs = ({ infrastructure: { nowMs, epochMs } }: Application, sinceMs: number) =>
  nowMs - epochMs - sinceMs;
