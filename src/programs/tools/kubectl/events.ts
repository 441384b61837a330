// Trace events of kubectl.

/** kubectl sends a request to the API server. This is the first hop of every journey. */
interface KubectlRequest {
  readonly type: 'kubectl.request';
  /** HTTP method. */
  readonly verb: string;
  /** Path with its query, as it would be logged by `kubectl -v=6`. */
  readonly path: string;
}

/** kubectl has printed the result for an object, as in `deployment.apps/web scaled`. */
interface KubectlReported {
  readonly type: 'kubectl.reported';
  /** `created`, `configured`, `unchanged`, `rolled back` ... */
  readonly operation: string;
}

/**
 * kubectl has read its manifests, but hasn't sent any yet. `unreadable` counts those that it could
 * not use.
 */
interface KubectlLoaded {
  readonly type: 'kubectl.loaded';
  /** The values of -f or -k, with commas between them. `-` is standard input. */
  readonly source: string;
  readonly objects: readonly {
    readonly kind: string;
    readonly resource: string;
    readonly namespace: string;
    readonly name: string;
  }[];
  readonly rejected: readonly RejectedObject[];
  readonly unreadable: number;
}

/** An object that kubectl was to write but didn't send, such as one with a removed API version. */
export interface RejectedObject {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly message: string;
}

/** kubectl has parsed its arguments. Only flag names are traced, because values may be secret. */
export interface KubectlParsed {
  readonly type: 'kubectl.parsed';
  /** For example, `rollout undo`. */
  readonly command: string;
  /** The `--help` text for the command, and for each flag that was given. */
  readonly usage: string;
  readonly flags: readonly {
    readonly name: string;
    readonly short: string;
    readonly usage: string;
  }[];
  /** The values of `--output` and `--dry-run`, or ''. */
  readonly output: string;
  readonly dryRun: string;
}

/** kubectl has stopped with an error of its own, such as a missing argument. */
export interface KubectlRefused {
  readonly type: 'kubectl.refused';
  /** For example, `rollout undo`. For an unknown command, it's `kubectl`. */
  readonly command: string;
  /** Once it has tried to send a request, an error without a type is `unknown`. */
  readonly reason: 'usage' | 'input' | 'unknown-type' | 'unknown';
  /** For `unknown-type`, such as `widgets` or `example.com/v1 Widget`. */
  readonly unknownType: string;
  /** The `apiVersion` that would work for that kind, or ''. */
  readonly servedVersion: string;
  /** The Usage line and the examples of `--help`. */
  readonly syntax: string;
  readonly examples: string;
}

/** `kubectl port-forward` is listening. `target` is its argument, and `pod` is `namespace/name`. */
export interface KubectlForwarding {
  readonly type: 'kubectl.forwarding';
  readonly target: string;
  readonly pod: string;
  readonly local: number;
  readonly remote: number;
}

/** A kustomization with these top-level fields was built into objects, each `Kind name`. */
export interface KubectlKustomized {
  readonly type: 'kubectl.kustomized';
  readonly fields: readonly string[];
  readonly objects: readonly string[];
}

/** The parts of a kubeconfig that aren't secret. Each map is by entry name. */
export interface KubeconfigOutline {
  readonly 'current-context': string;
  readonly contexts: Readonly<
    Record<string, { readonly namespace?: string; readonly user?: string }>
  >;
  readonly clusters: Readonly<Record<string, { readonly server?: string }>>;
  /** The names of each user's fields, without their values. */
  readonly users: Readonly<Record<string, readonly string[]>>;
}

/** `kubectl config` has written the kubeconfig file. */
export interface KubectlConfigured {
  readonly type: 'kubectl.configured';
  readonly before: KubeconfigOutline;
  readonly after: KubeconfigOutline;
}

/** A report when a command ends: its error if `isAccessError` holds for it, or else ''. */
export interface KubectlAccessReport {
  readonly type: 'kubectl.access';
  readonly error: string;
}

export type KubectlEvent =
  | KubectlConfigured
  | KubectlForwarding
  | KubectlKustomized
  | KubectlParsed
  | KubectlRefused
  | KubectlRequest
  | KubectlReported
  | KubectlLoaded;
