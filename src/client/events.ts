// Trace events that `client/` emits on behalf of the program that uses it.

export type ClientEvent =
  /** This process now holds the lease and is the active one. `lease` is `namespace/name`. */
  | {
      readonly type: 'lease.acquired';
      readonly lease: string;
      readonly identity: string;
      readonly transitions: number;
    }
  /** This process failed to renew the lease in time and exits. */
  | {
      readonly type: 'lease.lost';
      readonly lease: string;
      readonly identity: string;
      readonly message: string;
    }
  /** Another process holds the lease. */
  | {
      readonly type: 'lease.standby';
      readonly lease: string;
      readonly identity: string;
      readonly holder: string;
    };
