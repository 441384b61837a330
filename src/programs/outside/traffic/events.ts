// Trace events of the traffic client.

export type TrafficEvent =
  | {
      readonly type: 'traffic.started';
      readonly name: string;
      readonly target: string;
      readonly ratePerSecond: number;
    }
  | {
      readonly type: 'traffic.failed';
      readonly name: string;
      readonly error: string;
      readonly sentMs: number;
    }
  /** The totals for one virtual second, emitted at its end. */
  | {
      readonly type: 'traffic.second';
      readonly name: string;
      readonly target: string;
      readonly ratePerSecond: number;
      readonly ok: number;
      readonly failed: number;
      readonly meanMs: number;
    }
  | { readonly type: 'traffic.edge'; readonly node: string; readonly healthy: boolean };

/** A request that was sent at the virtual time `sentMs` has succeeded. */
export interface AnswerReport {
  readonly type: 'traffic.answered';
  readonly name: string;
  readonly sentMs: number;
}

/** The error of a request that the edge router couldn't send anywhere. */
export const noHealthyNode = 'no node of the cluster answers its health check';
