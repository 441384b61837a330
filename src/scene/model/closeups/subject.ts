// The terms that the subjects of close-ups share with stories and the page. It imports no model, so
// the page can load it.
import type { PathHop } from '#kernel/host.ts';

/** The API server's stages, in the order that a write passes through them. */
export const gates = ['authenticate', 'authorize', 'mutate', 'validate', 'admit', 'store'] as const;
/** One of the API server's request stages. */
export type Gate = (typeof gates)[number];

/** The components that use leader election. Only the instance that holds the Lease is active. */
export const elected = ['kube-scheduler', 'kube-controller-manager'] as const;
export type ElectedProgram = (typeof elected)[number];

/** The row or timer of a lost node that a step refers to. */
export type ClocksFocus = 'visitors' | 'node' | 'service' | 'toleration' | 'pod' | 'replacement';

/** One connection to an application, as recorded in the trace. Addresses are `ip` or `ip:port`. */
export interface Call {
  /** The machine that it originated from. */
  readonly machine: string;
  /** The names queried in DNS, in search list order. */
  readonly lookups: readonly { readonly name: string; readonly addresses: readonly string[] }[];
  readonly source: string;
  /**
   * The address that was dialed, and where it was routed. Both are '' if there was only a lookup.
   */
  readonly remote: string;
  readonly target: string;
  readonly path: readonly PathHop[];
  /** For example, `ECONNREFUSED`. */
  readonly error?: string | undefined;
  readonly drop?: {
    readonly direction: 'ingress' | 'egress';
    readonly policies: readonly string[];
  };
  readonly status?: number | undefined;
  /** When it was made, if that was before the moment being shown. */
  readonly atMs?: number;
}

/** Someone whose permissions are shown, and the request that they made. */
export interface Requester {
  readonly user: string;
  readonly groups: readonly string[];
  /** '' for the whole cluster. */
  readonly namespace: string;
  /** `resource` may be `pods/log`. */
  readonly asked?: {
    readonly verb: string;
    readonly group: string;
    readonly resource: string;
    readonly name: string;
  };
}
