// How a call between two applications can fail, as the network reports it.
import type { EventId } from '#kernel/host.ts';

/** Why a call stopped. Each kind is something that the network or the server did. */
export type CallFailure =
  /** The Service's rule on the node had no backend. */
  | { readonly kind: 'no-endpoints' }
  /** The Service's traffic policy is Local, and the node runs none of its endpoints. */
  | { readonly kind: 'no-local-endpoints' }
  /** The load balancer doesn't allow the client's address. */
  | { readonly kind: 'source-range' }
  /** The machine has no route to the dialed address. */
  | { readonly kind: 'no-route' }
  /** `policies` are `namespace/name`. */
  | {
      readonly kind: 'dropped';
      readonly policies: readonly string[];
      readonly direction: 'ingress' | 'egress';
    }
  /** The packet arrived, but nothing listens on that port. */
  | { readonly kind: 'closed-port' }
  /** A Service chose a pod's address that has no route: the pod is gone, or its Node is. */
  | { readonly kind: 'unused-address' }
  /** The packet was sent toward this machine, and no answer came. */
  | { readonly kind: 'unreachable'; readonly machine: string }
  /** The server got the request, but the connection ended or the caller gave up before a response. */
  | { readonly kind: 'no-response' }
  /** The server answered with a 5xx status. `reason` is the last line of a plain-text body. */
  | { readonly kind: 'http'; readonly status: number; readonly reason?: string | undefined }
  /** The network gave no reason. */
  | { readonly kind: 'unknown' };

/** A call is waiting for a connection that an earlier call is still opening, so it sends nothing. */
export interface CallQueued {
  readonly type: 'call.queued';
  /** The event that the earlier call was acting on when it began to dial. */
  readonly behind: EventId;
}
