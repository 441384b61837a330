// Trace events of kubectl.

/** A request leaves for the API server: the first hop of every journey. */
export interface KubectlRequest {
  readonly type: 'kubectl.request';
  /** HTTP method. */
  readonly verb: string;
  /** Path with its query, as it would be logged by `kubectl -v=6`. */
  readonly path: string;
}

/** kubectl has printed what became of an object, as in `deployment.apps/web scaled`. */
export interface KubectlReported {
  readonly type: 'kubectl.reported';
  /** `created`, `configured`, `unchanged`, `rolled back` ... */
  readonly operation: string;
}

/**
 * kubectl has read its manifests, and has sent none of them yet. `unreadable` counts those that it
 * could not use.
 */
export interface KubectlLoaded {
  readonly type: 'kubectl.loaded';
  readonly objects: readonly {
    readonly kind: string;
    readonly resource: string;
    readonly namespace: string;
    readonly name: string;
  }[];
  readonly unreadable: number;
}

/** kubectl has parsed its arguments. Of its flags only the names are traced: values may be secret. */
export interface KubectlParsed {
  readonly type: 'kubectl.parsed';
  /** Such as `rollout undo`. */
  readonly command: string;
  readonly flags: readonly string[];
  /** The values of `--output` and `--dry-run`, or ''. */
  readonly output: string;
  readonly dryRun: string;
}

export type KubectlEvent = KubectlParsed | KubectlRequest | KubectlReported | KubectlLoaded;
