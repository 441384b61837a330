// Trace events of the API servers' load balancer.

export type LoadBalancerEvent =
  | { readonly type: 'lb.forwarded'; readonly backend: string; readonly client: string }
  | {
      readonly type: 'lb.backend-up' | 'lb.backend-down';
      readonly backend: string;
      readonly reason: string;
    }
  | { readonly type: 'lb.refused'; readonly client: string };
