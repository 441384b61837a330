// nginx's own list of endpoints, which lags behind the EndpointSlices: the controller sends it at a
// limited rate, and nginx's workers poll for it. The numbers are ingress-nginx's defaults.
import type { EndpointSlice } from '#api/generated/discovery-v1.ts';
import type { ServiceBackendPort } from '#api/generated/networking-v1.ts';
import type { ApiClient } from '#client/contract.ts';
import { type ProxyOptions, ServiceProxy } from '#client/service-proxy.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';

/** `--sync-rate-limit` is 0.3 per second, with a burst of one. */
const minSyncMs = 3333;
/** BACKENDS_SYNC_INTERVAL in balancer.lua. */
const pollMs = 1000;
/** `proxy-next-upstream-tries`, after an error or a timeout. */
const tries = 3;

export class Balancer extends ServiceProxy {
  readonly #host: Host;
  #synced: readonly EndpointSlice[] = [];

  constructor(host: Host, client: ApiClient, options: Omit<ProxyOptions, 'tries'>) {
    super(host, client, { ...options, tries });
    this.#host = host;
  }

  /** As in our kube-proxy, a Service's first endpoints don't wait for a sync. */
  override endpointsOf(service: string, port: ServiceBackendPort): readonly string[] {
    const synced = this.endpointsIn(this.#synced, service, port);
    return synced.length > 0 ? synced : super.endpointsOf(service, port);
  }

  /** Follows the EndpointSlices forever. Start it once the informers have synced. */
  *sync(): Task<void> {
    const { clock, tasks } = this.#host;
    const startedMs = clock.nowMs();
    const changes = tasks.mailbox<true>();
    this.slices.onChange(() => {
      if (changes.size === 0) changes.put(true);
    });

    for (;;) {
      const sent = this.slices.list();
      const untilPollMs = pollMs - ((clock.nowMs() - startedMs) % pollMs);
      yield* clock.sleep(untilPollMs);
      this.#synced = sent;

      yield* clock.sleep(minSyncMs - untilPollMs);
      yield* changes.take();
    }
  }
}
