// Trace events of kube-controller-manager: which controller reconciled which object, and its
// decision.

export type ControllerManagerEvent =
  | { readonly type: 'controller.started'; readonly controller: string }
  /** A worker took a key from its queue. */
  | { readonly type: 'controller.reconcile'; readonly controller: string; readonly key: string }
  /** A controller's decision about the object `key`. */
  | {
      readonly type: 'controller.decided';
      readonly controller: string;
      readonly key: string;
      readonly action: string;
      readonly decision: Decision;
    }
  /** The attempt failed and will be retried. */
  | {
      readonly type: 'controller.retry';
      readonly controller: string;
      readonly key: string;
      readonly message: string;
    }
  /**
   * The node lifecycle controller has started. A node that doesn't report for `graceMs` becomes
   * NotReady.
   */
  | {
      readonly type: 'controller.node-monitor';
      readonly graceMs: number;
      readonly periodMs: number;
    }
  /** The node lifecycle controller saw a node stop or resume reporting. */
  | { readonly type: 'controller.node-silent' | 'controller.node-back'; readonly node: string }
  /** A zone changed state: `Normal`, `PartialDisruption`, `FullDisruption`. */
  | { readonly type: 'controller.zone-state'; readonly zone: string; readonly state: string };

/**
 * The difference between desired and actual state, as data that the page can describe in any
 * language.
 */
export type Decision =
  | { readonly says: 'new-set'; readonly name: string; readonly replicas: number }
  | {
      readonly says: 'scale-set';
      readonly name: string;
      readonly from: number;
      readonly to: number;
    }
  | { readonly says: 'too-few' | 'too-many'; readonly count: number; readonly wanted: number }
  | { readonly says: 'nodes'; readonly creating: number; readonly removing: number }
  | { readonly says: 'create'; readonly kind: string; readonly name: string }
  /** A pod has terminated, is surplus, or belongs to an older revision. */
  | { readonly says: 'delete-ended' | 'delete-surplus' | 'delete-old'; readonly name: string }
  | { readonly says: 'no-owner'; readonly kind: string }
  /** A message in Kubernetes' own wording. */
  | { readonly says: 'message'; readonly message: string };
