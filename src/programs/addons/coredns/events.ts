// Trace events of CoreDNS.

export type CorednsEvent =
  | { readonly type: 'coredns.started'; readonly zones: readonly string[] }
  | { readonly type: 'coredns.ready' }
  | {
      readonly type: 'coredns.answered';
      readonly name: string;
      readonly queryType: string;
      readonly status: string;
      readonly values: readonly string[];
      readonly from: string;
    }
  | { readonly type: 'coredns.forwarded'; readonly name: string; readonly to: string };

/** An item of the view `names`. `target` is a cluster IP, `None`, or an external name. */
export interface ServiceName {
  readonly namespace: string;
  readonly name: string;
  readonly target: string;
}
