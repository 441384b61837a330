// Tracks the node group's timers: how long requested nodes may take, and how long to back off after
// they fail to appear.
import type { Instance } from '#wire/cloud.ts';

/** --max-node-provision-time */
const maxProvisionMs = 900_000;
const initialBackoffMs = 300_000;
const maxBackoffMs = 1_800_000;
const backoffResetMs = 3 * 3_600_000;

export class Provisioning {
  private request: { readonly firstMs: number; readonly deadlineMs: number } | undefined;
  private backoff = { sinceMs: -Infinity, durationMs: 0 };
  private unregisteredSinceMs = new Map<string, number>();

  /** Another scale-up extends the one in progress. */
  noteScaleUp(nowMs: number): void {
    this.request = { firstMs: this.request?.firstMs ?? nowMs, deadlineMs: nowMs + maxProvisionMs };
  }

  /**
   * Ends the scale-up when its nodes have arrived or it times out. After a timeout it backs off and
   * returns how long it waited.
   */
  checkTimeout(missingNodes: number, nowMs: number): number | undefined {
    const { request, backoff } = this;
    if (request === undefined || (missingNodes > 0 && nowMs <= request.deadlineMs))
      return undefined;
    this.request = undefined;
    if (missingNodes <= 0) return undefined;

    const durationMs =
      nowMs - backoff.sinceMs > backoffResetMs
        ? initialBackoffMs
        : Math.min(2 * backoff.durationMs, maxBackoffMs);
    this.backoff = { sinceMs: nowMs, durationMs };
    return nowMs - request.firstMs;
  }

  isBackedOff(nowMs: number): boolean {
    return nowMs < this.backoff.sinceMs + this.backoff.durationMs;
  }

  /**
   * Takes the instances that currently have no Node, and returns those that have had none for too
   * long.
   */
  findLongUnregistered(instances: readonly Instance[], nowMs: number): readonly Instance[] {
    this.unregisteredSinceMs = new Map(
      instances.map(({ name }) => [name, this.unregisteredSinceMs.get(name) ?? nowMs]),
    );

    return instances.filter(
      ({ name }) => nowMs - (this.unregisteredSinceMs.get(name) ?? nowMs) > maxProvisionMs,
    );
  }
}
