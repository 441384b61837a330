// A stand-in's lifetime and resource use, according to its pod's annotations.
import type { StandInBehavior } from '#api/core/stand-in-annotations.ts';
import type { Host, Latch } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { readImageFacts } from '#images/image-facts.ts';
import type { OverloadReport } from '../events.ts';

/** In-flight requests get this long to finish after the ports close. */
const drainMs = 20;

/** Like `clock.sleep`, but Infinity waits forever. */
export function* sleep({ clock, tasks }: Host, durationMs: number): Task<void> {
  if (durationMs === Infinity) yield* tasks.latch().wait();
  else if (durationMs > 0) yield* clock.sleep(durationMs);
}

export function useResources(host: Host, { cpu = 0, memory }: StandInBehavior): void {
  if (memory !== undefined) host.usage.memoryBytes = memory;
  if (cpu > 0) host.tasks.spawn('idle', burn(host, cpu));
}

function* burn({ clock, usage }: Host, millicores: number): Task<void> {
  for (;;) {
    yield* clock.sleep(1000);
    usage.cpuMs += millicores;
  }
}

/** Further requests get 503. The model is Phusion Passenger, and its `max_request_queue_size`. */
const maxWaiting = 100;
/** Visitors give up after this long, and so do probes by default. */
const longWaitMs = 1000;

function reportOverload({ env, trace }: Host): void {
  const declared = readImageFacts(env)?.declaredBy;
  if (declared !== undefined)
    trace.report<OverloadReport>({ type: 'workload.overloaded', ...declared });
}

/** The CPU time of requests. Under a CPU limit, they wait for each other. */
export class Processor {
  readonly #host: Host;
  #busyUntilMs = 0;
  #waiting = 0;

  constructor(host: Host) {
    this.#host = host;
  }

  /**
   * Waits for the earlier requests, even without any work of its own, and even if the client has
   * given up. Returns false, and does nothing, if too many requests are waiting.
   */
  *compute(workMs: number): Task<boolean> {
    const { clock, disk, usage } = this.#host;
    const waitMs = Math.max(0, this.#busyUntilMs - clock.nowMs());
    if (waitMs + workMs === 0) return true;

    const isFull = this.#waiting >= maxWaiting;
    if (isFull || waitMs >= longWaitMs) reportOverload(this.#host);
    if (isFull) return false;

    const [quota, period] = (disk.readText('/sys/fs/cgroup/cpu.max') ?? 'max').split(' ');
    if (quota !== 'max')
      this.#busyUntilMs = clock.nowMs() + waitMs + (workMs * Number(period)) / Number(quota);

    this.#waiting++;
    yield* sleep(this.#host, waitMs);
    this.#waiting--;

    usage.cpuMs += workMs;
    yield* sleep(this.#host, workMs);
    return true;
  }
}

/**
 * Waits for SIGTERM, and then for as long as the pod specifies. Then sets `stopping`, and returns
 * when the process should exit.
 */
export function* awaitStop(
  host: Host,
  terminate: Latch,
  behavior: StandInBehavior,
  stopping?: Latch,
): Task<void> {
  yield* terminate.wait();
  yield* sleep(host, behavior['stops-after-sigterm'] ?? 0);
  stopping?.set();
  yield* host.clock.sleep(drainMs);
}
