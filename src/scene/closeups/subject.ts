// The subjects that a close-up can show. A story step, a selection and a figure each specify one
// subject.
import type { EventId, PathHop } from '#kernel/host.ts';
import type { Ref } from '../apps/catalog.ts';
import type { AnnotatedModel } from './annotated.ts';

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

/** A `pod` is `namespace/name`. A `ref` is `Kind/namespace/name`. */
export type Subject =
  /**
   * `arrival` is the event in which the API server received the request; the default is the latest
   * command's. `gate` shows the request at that stage.
   */
  | { readonly name: 'request'; readonly arrival?: EventId; readonly gate?: Gate }
  | { readonly name: 'write'; readonly arrival?: EventId }
  | { readonly name: 'election' }
  | { readonly name: 'components' }
  | { readonly name: 'lease'; readonly program: ElectedProgram }
  | { readonly name: 'loop'; readonly ref: Ref }
  /** `isFiltering` hides the scores and the winner, which come in the next step. */
  | { readonly name: 'choice'; readonly pod: string; readonly isFiltering?: boolean }
  /** The scheduler's latest decision. */
  | { readonly name: 'choice'; readonly pod?: undefined; readonly isFiltering?: undefined }
  | { readonly name: 'start'; readonly pod: string }
  | { readonly name: 'life'; readonly pod: string }
  /** `pod` is the one that a followed request reached. */
  | {
      readonly name: 'service';
      readonly ref: Ref;
      readonly focus?: 'slice' | 'rules';
      readonly pod?: string;
    }
  /** `selector` uses the syntax of `kubectl get -l`. */
  | { readonly name: 'labels'; readonly namespace: string; readonly selector: string }
  /** `sinceMs` is when the node lost power or its connection, if known. */
  | {
      readonly name: 'clocks';
      readonly node: string;
      readonly sinceMs?: number;
      readonly focus?: ClocksFocus | undefined;
    }
  | { readonly name: 'rollout'; readonly ref: Ref }
  | { readonly name: 'scaling'; readonly ref: Ref }
  | { readonly name: 'volume'; readonly ref: Ref }
  /** Compares an object's rule with its candidates. A `Machine` lists what runs on it. */
  | { readonly name: 'match'; readonly ref: Ref }
  /** What an object owned, or what used it, before it was deleted at `deletedMs`. */
  | {
      readonly name: 'match';
      readonly ref: Ref;
      readonly deletedMs: number;
      readonly alsoDeleted: readonly Ref[];
    }
  /** One taint of a node, as `key=value:Effect`. */
  | { readonly name: 'match'; readonly ref: Ref; readonly taint: string }
  | {
      readonly name: 'match';
      readonly objects: readonly { readonly ref: Ref; readonly uses: readonly Ref[] }[];
      /** Whether the missing objects have yet to be sent. */
      readonly isSending?: boolean;
    }
  /** `hop` is the index of the last hop that is shown. A `ref` shows a Service's latest call. */
  | { readonly name: 'path'; readonly call: Call; readonly hop?: number }
  | { readonly name: 'path'; readonly ref: Ref }
  /** A stream from kubectl to a pod, such as `exec`, through the API server on `server`. */
  | {
      readonly name: 'path';
      readonly stream: string;
      readonly pod: string;
      readonly server: string;
      readonly hop?: number;
    }
  | AnnotatedModel
  | { readonly name: 'access'; readonly ref: Ref }
  | { readonly name: 'access'; readonly requester: Requester }
  | { readonly name: 'config'; readonly ref: Ref; readonly pod?: string }
  /** The write to an etcd key in this event. */
  | {
      readonly name: 'change';
      readonly key: string;
      readonly event: EventId;
      readonly actor: string;
    };

export type CloseUpName = Subject['name'];
export type SubjectOf<Name extends CloseUpName> = Extract<Subject, { readonly name: Name }>;
