// A stand-in's lifetime and resource use, according to its pod's annotations.
import type { StandInBehavior } from '#api/core/stand-in-annotations.ts';
import type { Host, Latch } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';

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

/** A request that would wait longer for the CPU is rejected. */
const longestQueueMs = 500;

/** The CPU time of requests. Under a CPU limit, they wait for each other. */
export class Processor {
  readonly #host: Host;
  #busyUntilMs = 0;

  constructor(host: Host) {
    this.#host = host;
  }

  /** Returns false, and does nothing, if too many requests are waiting. */
  *compute(workMs: number): Task<boolean> {
    if (workMs === 0) return true;

    const { clock, disk, usage } = this.#host;
    const [quota, period] = (disk.readText('/sys/fs/cgroup/cpu.max') ?? 'max').split(' ');
    const waitMs = Math.max(0, this.#busyUntilMs - clock.nowMs());
    if (waitMs > longestQueueMs) return false;
    if (quota !== 'max')
      this.#busyUntilMs = clock.nowMs() + waitMs + (workMs * Number(period)) / Number(quota);
    usage.cpuMs += workMs;
    yield* clock.sleep(waitMs + workMs);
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
