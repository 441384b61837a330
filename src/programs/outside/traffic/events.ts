// Trace events of the traffic client.

/** How many responses were a redirect or a client error (3xx or 4xx), and the latest one's code. */
export interface StatusCount {
  readonly code: number;
  readonly count: number;
}

/** The app's front door. `actions/kinds/traffic.ts` describes its fields. */
export interface Entrance {
  readonly through: string;
  readonly port: number;
  readonly route?: {
    readonly object: string;
    readonly host?: string;
    readonly path: string;
    readonly tls: boolean;
  };
}

export type TrafficEvent =
  | {
      readonly type: 'traffic.started';
      readonly name: string;
      readonly target: string;
      readonly ratePerSecond: number;
      readonly entrance?: Entrance;
      readonly keepAlive?: true;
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
      /** The responses with a status below 500. */
      readonly ok: number;
      readonly failed: number;
      readonly meanMs: number;
      readonly status?: StatusCount;
    }
  | { readonly type: 'traffic.edge'; readonly node: string; readonly healthy: boolean };

/** A request that was sent at the virtual time `sentMs` got a status below 500. */
export interface AnswerReport {
  readonly type: 'traffic.answered';
  readonly name: string;
  readonly sentMs: number;
  /** Set for a 3xx or 4xx status. */
  readonly code: number | undefined;
}

/** The error of a request that the edge router couldn't send anywhere. */
export const noHealthyNode = 'no node of the cluster answers its health check';

/** Ends the error of a request that an ingress controller answered itself. */
export const fromController = 'from the controller';
