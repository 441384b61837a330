// Trace events of the cloud.

export type CloudEvent =
  | { readonly type: 'cloud.instance-requested' | 'cloud.instance-deleted'; readonly name: string }
  /** The machine exists from now on, and gets power next. */
  | {
      readonly type: 'cloud.instance-created';
      readonly name: string;
      readonly address: string;
      readonly zone: string;
    }
  | {
      readonly type: 'cloud.disk-attached' | 'cloud.disk-detached';
      readonly disk: string;
      readonly instance: string;
    }
  /** A load balancer changed its opinion of `target`, the `ip:port/path` of a health check. */
  | { readonly type: 'cloud.target-health'; readonly target: string; readonly healthy: boolean };
