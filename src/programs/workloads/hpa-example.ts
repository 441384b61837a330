// registry.k8s.io/hpa-example, from the autoscaling walkthrough: every request uses some CPU and
// returns "OK!".
import type { Program } from '#kernel/host.ts';
import { serveApp } from '#images/http-app.ts';

const workMs = 12;

export const hpaExample: Program = {
  name: 'hpa-example',
  main(host) {
    host.usage.memoryBytes = 12 * 1024 * 1024;

    /** Requests share one CPU and wait their turn. */
    let busyUntilMs = 0;

    function* reckon() {
      const nowMs = host.clock.nowMs();
      busyUntilMs = Math.max(nowMs, busyUntilMs) + workMs;
      yield* host.clock.sleep(busyUntilMs - nowMs);
      host.usage.cpuMs += workMs;
    }

    return serveApp(
      host,
      [80],
      () => ({ status: 200, headers: { 'content-type': 'text/html; charset=UTF-8' }, body: 'OK!' }),
      () => undefined,
      reckon,
    );
  },
};
