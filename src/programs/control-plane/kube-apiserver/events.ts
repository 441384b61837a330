// Trace events of kube-apiserver. This is the only API server file that other modules may import.
// The stages of a request are linked by cause.
import type { RequestedAccess } from '#api/rbac/rules.ts';

export type ApiserverEvent =
  | { readonly type: 'apiserver.started'; readonly address: string }
  | {
      readonly type: 'apiserver.ready';
      readonly ready: boolean;
      readonly failed: readonly string[];
    }
  | { readonly type: 'apiserver.stopping' }
  /**
   * `resource` is e.g. `deployments.apps` or `pods/binding`, or '' for non-resource paths.
   * Watchers' reads and lease renewals are traced like any other request.
   */
  | {
      readonly type: 'apiserver.received';
      readonly verb: string;
      readonly method: string;
      readonly path: string;
      readonly resource: string;
      readonly namespace: string;
      readonly name: string;
      readonly userAgent: string;
    }
  | {
      readonly type: 'apiserver.authenticated';
      readonly user: string;
      readonly groups: readonly string[];
      readonly method:
        | 'certificate'
        | 'service-account'
        | 'token'
        | 'bootstrap-token'
        | 'front-proxy'
        | 'anonymous'
        | 'impersonation';
    }
  | {
      readonly type: 'apiserver.authorized';
      readonly allowed: boolean;
      readonly reason: string;
      readonly user: string;
      readonly verb: string;
      readonly resource: string;
      /** Set only if the request was rejected. */
      readonly denied?: {
        readonly userAgent: string;
        readonly namespace: string;
        readonly access: RequestedAccess;
      };
    }
  /** The request had to wait for a seat in its priority level. */
  | {
      readonly type: 'apiserver.queued';
      readonly flowSchema: string;
      readonly priorityLevel: string;
      readonly seats: number;
      readonly outcome: 'waited' | 'queue-full' | 'concurrency-limit' | 'time-out';
    }
  /** `plugin` is `defaults` for the kind's own defaults. The objects are shared, not copied. */
  | {
      readonly type: 'apiserver.mutated';
      readonly plugin: string;
      readonly changes: readonly string[];
      readonly before: unknown;
      readonly after: unknown;
    }
  | { readonly type: 'apiserver.validated'; readonly kind: string }
  /** A validating admission plugin rejected the request. `apiserver.refused` follows. */
  | { readonly type: 'apiserver.denied'; readonly plugin: string }
  /** An admission policy was evaluated. `failures` does not depend on the binding's actions. */
  | {
      readonly type: 'apiserver.policy';
      readonly policy: string;
      readonly binding: string;
      readonly failures: readonly string[];
    }
  /** A webhook was called. `answer` is `allowed`, `denied: why` or `failed: why`. */
  | {
      readonly type: 'apiserver.webhook';
      readonly webhook: string;
      readonly mutating: boolean;
      readonly answer: string;
      readonly ms: number;
    }
  | {
      readonly type: 'apiserver.refused';
      readonly stage:
        | 'authenticate'
        | 'flow-control'
        | 'authorize'
        | 'mutate'
        | 'admit'
        | 'validate'
        | 'decode'
        | 'store'
        | 'find';
      readonly code: number;
      readonly reason: string;
      readonly message: string;
      /** Set if the request was rejected as malformed or invalid. */
      readonly userAgent?: string;
    }
  /** etcd accepted the write. `key` is the etcd key. */
  | {
      readonly type: 'apiserver.stored';
      readonly key: string;
      readonly revision: number;
      readonly change: 'create' | 'update' | 'delete';
    }
  /** A network policy was created, so the node agents have something to enforce. */
  | { readonly type: 'apiserver.network-policy'; readonly key: string }
  /** `request` is the event for the request's arrival. */
  | { readonly type: 'apiserver.responded'; readonly code: number; readonly request: number }
  /** A change was sent to `watchers` watchers. This event is the cause of their messages. */
  | {
      readonly type: 'apiserver.watch-sent';
      readonly key: string;
      readonly change: 'ADDED' | 'MODIFIED' | 'DELETED';
      readonly revision: number;
      readonly watchers: number;
    }
  | {
      readonly type: 'apiserver.watch-opened' | 'apiserver.watch-closed';
      readonly resource: string;
      readonly user: string;
    }
  | {
      readonly type: 'apiserver.etcd';
      readonly endpoint: string;
      readonly state: 'connected' | 'lost';
      readonly message: string;
    }
  /** The versions now served for a CRD (`stable.example.com/v1`); empty after its deletion. */
  | {
      readonly type: 'apiserver.serving';
      readonly definition: string;
      readonly versions: readonly string[];
    }
  | { readonly type: 'apiserver.compacted'; readonly revision: number };

/** The public part of a credential. Dates are in milliseconds since 1970. */
export interface Credential {
  readonly kind: 'certificate' | 'token';
  readonly user: string;
  readonly groups: readonly string[];
  readonly issuer: string;
  /** Undefined for a token that never expires. */
  readonly validity: { readonly fromMs: number; readonly untilMs: number } | undefined;
}

/** What a command-line client, or a rejected one, presented. It never holds a key or a token. */
export interface CredentialReport {
  readonly type: 'apiserver.credential';
  /** The request's `apiserver.received` event. */
  readonly request: number;
  readonly presented: Credential;
  readonly isFromCli: boolean;
  /** The date on the API server's clock. */
  readonly wallMs: number;
  /** Why it was rejected. */
  readonly problem: string | undefined;
}

/** An item of the view `watches`. `resource` has no group. */
export interface OpenWatch {
  readonly user: string;
  readonly userAgent: string;
  readonly resource: string;
}
