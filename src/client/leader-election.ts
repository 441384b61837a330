// Leader election on a Lease, as in client-go: one holder is active, and the others check the Lease
// every few seconds.
import type { Lease } from '#api/generated/coordination-v1.ts';
import { formatMicroTime } from '#lib/time.ts';
import type { Host } from '#kernel/host.ts';
import { PlainError } from '#kernel/plain-error.ts';
import type { Task, TaskHandle } from '#kernel/task.ts';
import { endWait, startWait, type WaitKey } from '#wire/waits.ts';
import { ApiError, isNotFound, isRequestError } from './api-error.ts';
import type { ApiClient } from './contract.ts';
import type { ClientEvent } from './events.ts';
import type { EventRecorder } from './event-recorder.ts';
import type { Flags } from './flags.ts';
import { refs } from './resources.ts';
import { randomUuid } from './uuid.ts';

export interface LeaderElectionOptions {
  readonly lease: string;
  readonly namespace: string;
  /** `hostname_uuid` */
  readonly identity: string;
  readonly leaseDurationMs?: number;
  readonly renewDeadlineMs?: number;
  readonly retryPeriodMs?: number;
  /** Started as its own task when we acquire the lease. */
  readonly run: () => Task<void>;
  readonly recorder?: EventRecorder;
}

/** Reads the `--leader-elect-*` flags. By default the lease is named after the program. */
export function electionFromFlags(
  host: Host,
  flags: Flags,
  program: string,
): Omit<LeaderElectionOptions, 'run'> {
  const leaseDurationMs = flags.durationMs('leader-elect-lease-duration', 15_000);
  const renewDeadlineMs = flags.durationMs('leader-elect-renew-deadline', 10_000);
  const retryPeriodMs = flags.durationMs('leader-elect-retry-period', 2000);
  if (leaseDurationMs <= renewDeadlineMs)
    throw new PlainError('leaseDuration must be greater than renewDeadline');
  if (renewDeadlineMs <= 1.2 * retryPeriodMs)
    throw new PlainError('renewDeadline must be greater than retryPeriod*JitterFactor');
  return {
    lease: flags.get('leader-elect-resource-name') ?? program,
    namespace: flags.get('leader-elect-resource-namespace') ?? 'kube-system',
    identity: `${host.hostname}_${randomUuid(host.random)}`,
    leaseDurationMs,
    renewDeadlineMs,
    retryPeriodMs,
  };
}

/**
 * Returns when the lease was lost (or `run` ended); the program then exits with code 1, as the real
 * ones do.
 */
export function* runLeaderElection(
  host: Host,
  client: ApiClient,
  options: LeaderElectionOptions,
): Task<'lost' | 'ended'> {
  const elector = new Elector(host, client, options);
  yield* elector.acquire();

  const running: TaskHandle<void> = host.tasks.spawn(`${options.lease} leading`, options.run());
  const first = yield* host.tasks.race<'lost' | 'ended'>(elector.renewUntilLost(), ended(running));
  return first.value;
}

function* ended(running: TaskHandle<void>): Task<'ended'> {
  yield* running.join();
  return 'ended';
}

class Elector {
  private readonly host: Host;
  private readonly client: ApiClient;
  private readonly options: LeaderElectionOptions;
  private readonly leaseDurationMs: number;
  private readonly renewDeadlineMs: number;
  private readonly retryPeriodMs: number;
  private observed: Lease | undefined;
  private observedMs = 0;
  private reportedHolder = '';

  constructor(host: Host, client: ApiClient, options: LeaderElectionOptions) {
    this.host = host;
    this.client = client;
    this.options = options;
    this.leaseDurationMs = options.leaseDurationMs ?? 15_000;
    this.renewDeadlineMs = options.renewDeadlineMs ?? 10_000;
    this.retryPeriodMs = options.retryPeriodMs ?? 2000;
  }

  *acquire(): Task<void> {
    while (!(yield* this.tryAcquireOrRenew(Infinity))) {
      yield* this.host.clock.sleep(this.retryPeriodMs * (1 + 1.2 * this.host.random.next()));
    }

    const { lease, namespace, identity } = this.options;
    endWait(this.host, this.waitKey, 'expired');
    this.host.trace.emit<ClientEvent>({
      type: 'lease.acquired',
      lease: `${namespace}/${lease}`,
      identity,
      transitions: this.observed?.spec.leaseTransitions ?? 0,
    });
    this.host.output.error(`"Successfully acquired lease" lock="${namespace}/${lease}"\n`);
    if (this.observed !== undefined)
      this.options.recorder?.event(
        this.observed,
        'Normal',
        'LeaderElection',
        `${identity} became leader`,
      );
  }

  *renewUntilLost(): Task<'lost'> {
    const { lease, namespace, identity } = this.options;
    do {
      yield* this.host.clock.sleep(this.retryPeriodMs);
    } while (yield* this.renewBeforeDeadline());

    this.host.trace.emit<ClientEvent>({
      type: 'lease.lost',
      lease: `${namespace}/${lease}`,
      identity,
      message: 'context deadline exceeded',
    });
    this.host.output.error(
      `"Failed to renew lease" lock="${namespace}/${lease}" err="context deadline exceeded"\n"leaderelection lost"\n`,
    );

    return 'lost';
  }

  private *renewBeforeDeadline(): Task<boolean> {
    const deadlineMs = this.host.clock.nowMs() + this.renewDeadlineMs;
    while (this.host.clock.nowMs() < deadlineMs) {
      if (yield* this.tryAcquireOrRenew(deadlineMs)) return true;

      const pauseMs = Math.min(this.retryPeriodMs, deadlineMs - this.host.clock.nowMs());
      if (pauseMs > 0) yield* this.host.clock.sleep(pauseMs);
    }

    return false;
  }

  /**
   * One request may take half the renew deadline (as in client-go's resource lock), and must end by
   * `deadlineMs`.
   */
  private requestTimeoutMs(deadlineMs: number): number {
    return Math.max(
      1,
      Math.min(Math.max(this.renewDeadlineMs / 2, 1000), deadlineMs - this.host.clock.nowMs()),
    );
  }

  private *tryAcquireOrRenew(deadlineMs: number): Task<boolean> {
    const { lease, namespace, identity } = this.options;
    const wallMs = this.host.clock.wallMs();
    const now = formatMicroTime(wallMs);
    const mine = {
      holderIdentity: identity,
      leaseDurationSeconds: Math.floor(this.leaseDurationMs / 1000),
      acquireTime: now,
      renewTime: now,
      leaseTransitions: 0,
    };

    try {
      // Fast path for the holder: renew the last observed lease without reading it again.
      const own = this.observed;
      if (
        own?.spec.holderIdentity === identity &&
        this.observedMs + this.leaseDurationMs > this.host.clock.nowMs()
      ) {
        try {
          this.observe(
            yield* this.client.update<Lease>(
              refs.leases,
              namespace,
              {
                ...own,
                spec: {
                  ...own.spec,
                  leaseDurationSeconds: mine.leaseDurationSeconds,
                  renewTime: now,
                },
              },
              { timeoutMs: this.requestTimeoutMs(deadlineMs) },
            ),
          );

          return true;
        } catch (error) {
          if (!(error instanceof ApiError)) throw error;
          this.log('Failed to update lease optimistically, falling back to slow path', error);
        }
      }

      let current: Lease;
      try {
        current = yield* this.client.get<Lease>(refs.leases, namespace, lease, {
          timeoutMs: this.requestTimeoutMs(deadlineMs),
        });
      } catch (error) {
        if (!isNotFound(error)) throw error;
        this.observe(
          yield* this.client.create<Lease>(
            refs.leases,
            namespace,
            {
              apiVersion: 'coordination.k8s.io/v1',
              kind: 'Lease',
              metadata: { name: lease, namespace },
              spec: mine,
            },
            { timeoutMs: this.requestTimeoutMs(deadlineMs) },
          ),
        );

        return true;
      }

      const seen = this.observed;
      if (
        seen === undefined ||
        seen.metadata.resourceVersion !== current.metadata.resourceVersion
      ) {
        const sameRecord =
          seen !== undefined &&
          seen.spec.renewTime === current.spec.renewTime &&
          seen.spec.holderIdentity === current.spec.holderIdentity;
        this.observed = current;
        if (!sameRecord) this.observedMs = this.host.clock.nowMs();
      }

      const holder = current.spec.holderIdentity ?? '';
      const heldMs = (current.spec.leaseDurationSeconds ?? 15) * 1000;
      if (
        holder !== '' &&
        holder !== identity &&
        this.observedMs + heldMs > this.host.clock.nowMs()
      ) {
        this.reportHolder(holder);
        this.reportWait(heldMs);
        return false;
      }

      const transitions = (current.spec.leaseTransitions ?? 0) + (holder === identity ? 0 : 1);
      const spec = {
        ...current.spec,
        ...mine,
        acquireTime: holder === identity ? (current.spec.acquireTime ?? now) : now,
        leaseTransitions: transitions,
      };
      this.observe(
        yield* this.client.update<Lease>(
          refs.leases,
          namespace,
          { ...current, spec },
          { timeoutMs: this.requestTimeoutMs(deadlineMs) },
        ),
      );

      return true;
    } catch (error) {
      if (!isRequestError(error)) throw error;
      endWait(this.host, this.waitKey, 'canceled');
      this.log(`error retrieving or updating resource lock ${namespace}/${lease}`, error);
      return false;
    }
  }

  private observe(lease: Lease): void {
    this.observed = lease;
    this.observedMs = this.host.clock.nowMs();
    this.reportedHolder = lease.spec.holderIdentity ?? '';
  }

  private get waitKey(): WaitKey {
    return { reason: 'lease', subject: `${this.options.namespace}/${this.options.lease}` };
  }

  private reportWait(heldMs: number): void {
    const sinceMs = this.observedMs;
    // The holder renews once per retry period, and its request takes a little time too.
    const isRoutine = this.host.clock.nowMs() - sinceMs < 1.25 * this.retryPeriodMs;
    startWait(this.host, { ...this.waitKey, sinceMs, untilMs: sinceMs + heldMs, isRoutine });
  }

  private reportHolder(holder: string): void {
    if (this.reportedHolder === holder) return;
    this.reportedHolder = holder;
    this.host.trace.emit<ClientEvent>({
      type: 'lease.standby',
      lease: `${this.options.namespace}/${this.options.lease}`,
      identity: this.options.identity,
      holder,
    });
    this.host.output.error(`"New leader elected" identity="${holder}"\n`);
  }

  private log(what: string, error: Error): void {
    this.host.output.error(`"${what}" err="${error.message}"\n`);
  }
}
