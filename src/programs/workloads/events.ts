// Trace events of the programs in pods.

/**
 * One call to another server has ended. `host` is the name as the program knows it: `cart`,
 * `db.shop`, `api.shop.svc.cluster.local`.
 */
export interface WorkloadEvent {
  readonly type: 'workload.called';
  /** Absent if a person ran the program. */
  readonly podUid?: string | undefined;
  readonly host: string;
  readonly port: number;
  readonly outcome: 'ok' | 'failed';
  /** Of a failed call: the network's error, or `HTTP status 500`. */
  readonly reason?: string;
}
