// How a component reports that it is waiting. The map counts timers down, and stories tell holds.
import type { Host } from '#kernel/host.ts';

export interface WaitKey {
  /**
   * What happens when the timer expires, and what `subject` is:
   *
   * - `boot`: this machine starts its units. The scene takes it from `machine.off` or `machine.on`.
   * - `election`: this etcd member asks for votes. The subject is its name.
   * - `lease`: this standby may take over the Lease `namespace/name`.
   * - `node-heartbeat`: the node is marked NotReady.
   * - `toleration`: the pod `namespace/name` is evicted.
   * - `restart-backoff`, `pull-backoff`: the kubelet tries the pod's container again.
   * - `termination`: the pod's container gets SIGKILL.
   */
  readonly reason:
    | 'boot'
    | 'election'
    | 'lease'
    | 'node-heartbeat'
    | 'toleration'
    | 'restart-backoff'
    | 'pull-backoff'
    | 'termination';
  readonly subject: string;
  readonly container?: string;
}

/** Times are virtual milliseconds, as `clock.nowMs` returns them. */
export interface Wait extends WaitKey {
  readonly sinceMs: number;
  /** The component acts no earlier than this. One that polls may act a little later. */
  readonly untilMs: number;
  /** A heartbeat is expected to reset this timer, and isn't late yet. */
  readonly isRoutine?: boolean;
}

/** A wait also ends, without a report, when its process exits. */
export type WaitReport =
  | { readonly type: 'wait.started'; readonly wait: Wait }
  | { readonly type: 'wait.ended'; readonly wait: WaitKey; readonly outcome: WaitOutcome };

export type WaitOutcome = 'expired' | 'canceled';

/** Replaces this process's earlier wait with the same key, if there is one. */
export function startWait({ trace }: Pick<Host, 'trace'>, wait: Wait): void {
  trace.report<WaitReport>({ type: 'wait.started', wait });
}

/** Has no effect unless this process has started that wait. */
export function endWait({ trace }: Pick<Host, 'trace'>, wait: WaitKey, outcome: WaitOutcome): void {
  trace.report<WaitReport>({ type: 'wait.ended', wait, outcome });
}

/** A wait without a timer: a component holds a workload back until something else has changed. */
export type Hold =
  /** A StatefulSet creates or updates the pod `next` only after `pod` is available. */
  | {
      readonly waitsFor: 'previous-pod' | 'updated-pod';
      readonly pod: string;
      readonly next: string;
    }
  /** A rolling update may stop none of the remaining old pods yet. */
  | { readonly waitsFor: 'new-pods'; readonly oldPods: number }
  /** The kubelet can't build a container's settings, for example without their ConfigMap. */
  | { readonly waitsFor: 'settings'; readonly message: string }
  /** The Recreate strategy. */
  | { readonly waitsFor: 'old-pods' };

export interface HoldReport {
  readonly type: 'wait.held';
  /** `Kind/namespace/name` */
  readonly workload: string;
  readonly hold: Hold;
}

/** Call each time the controller looks at the workload and decides to wait. */
export function reportHold({ trace }: Pick<Host, 'trace'>, workload: string, hold: Hold): void {
  trace.report<HoldReport>({ type: 'wait.held', workload, hold });
}
