// Trace events of the API servers' load balancer.

export type LoadBalancerEvent =
  | { readonly type: 'lb.forwarded'; readonly backend: string; readonly client: string }
  | {
      readonly type: 'lb.backend-up' | 'lb.backend-down';
      readonly backend: string;
      readonly reason: string;
    }
  | { readonly type: 'lb.refused'; readonly client: string };

/** A backend that is in use has passed a health check. */
export interface CheckReport {
  readonly type: 'lb.check-passed';
  readonly backend: string;
}
