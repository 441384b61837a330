// Turns the kubelet's trace events into the log that `journalctl -u kubelet` shows, with upstream's
// messages.
import { klog } from '#client/klog.ts';
import type { Host, Trace, TraceData } from '#kernel/host.ts';
import type { KubeletEvent } from './events.ts';

interface Entry {
  readonly level: 'I' | 'E';
  readonly source: string;
  readonly message: string;
  readonly values: Readonly<Record<string, unknown>>;
}

/** Wraps the host so that trace events also write log lines. */
export function withLog<T extends Host>(host: T): T {
  return { ...host, trace: new LoggingTrace(host) };
}

class LoggingTrace implements Trace {
  readonly #host: Host;
  constructor(host: Host) {
    this.#host = host;
  }
  emit(event: TraceData): number {
    const entry = describe(event as KubeletEvent);
    if (entry !== undefined)
      klog(this.#host, entry.level, entry.source, entry.message, entry.values, this.#host.pid);
    return this.#host.trace.emit(event);
  }
  report(report: TraceData): void {
    this.#host.trace.report(report);
  }
  get cause(): number {
    return this.#host.trace.cause;
  }
  follow(cause: number): void {
    this.#host.trace.follow(cause);
  }
  expose(view: string, read: () => unknown): void {
    this.#host.trace.expose(view, read);
  }
}

const changes = { add: 'ADD', update: 'UPDATE', delete: 'DELETE', remove: 'REMOVE' } as const;

function describe(event: KubeletEvent): Entry | undefined {
  switch (event.type) {
    case 'kubelet.started':
      return info('server.go:1288', 'Started kubelet', {});
    case 'kubelet.registered':
      return info('kubelet_node_status.go:78', 'Successfully registered node', {
        node: event.node,
      });
    case 'kubelet.pod-seen':
      return info('kubelet.go:2474', `SyncLoop ${changes[event.change]}`, {
        source: event.source,
        pods: [event.pod],
      });
    case 'kubelet.container-started':
    case 'kubelet.container-died': {
      const Type =
        event.type === 'kubelet.container-started' ? 'ContainerStarted' : 'ContainerDied';

      return info('kubelet.go:2506', 'SyncLoop (PLEG): event for pod', {
        pod: event.pod,
        event: { ID: event.uid, Type, Data: event.id },
      });
    }
    case 'kubelet.container-killing':
      return info('kuberuntime_container.go:809', 'Killing container with a grace period', {
        pod: event.pod,
        podUID: event.uid,
        containerName: event.container,
      });
    case 'kubelet.probe':
      return event.success
        ? undefined
        : info('prober.go:107', 'Probe failed', {
            probeType: `${event.probe.slice(0, 1).toUpperCase()}${event.probe.slice(1)}`,
            pod: event.pod,
            podUID: event.uid,
            containerName: event.container,
            probeResult: 'failure',
            output: event.output,
          });
    case 'kubelet.backoff':
      return failure(
        event,
        `failed to "StartContainer" for "${event.container}" with ${event.what}`,
      );
    case 'kubelet.pull-failed':
    case 'kubelet.container-failed':
      return startFailure(event);
    case 'kubelet.sandbox-failed':
      return failure(
        event,
        `failed to "CreatePodSandbox" for "${event.pod}" with CreatePodSandboxError: ${JSON.stringify(event.message)}`,
      );
    case 'kubelet.mount-failed':
      return failure(event, event.message);
    default:
      return undefined;
  }
}

const info = (source: string, message: string, values: Entry['values']): Entry => ({
  level: 'I',
  source,
  message,
  values,
});

type StartFailure = Omit<KubeletEvent & { readonly type: 'kubelet.container-failed' }, 'type'>;

/** Logs why a container can't start, for the reasons that have no trace event. */
export function logStartFailure(host: Host, failed: StartFailure): void {
  const { level, source, message, values } = startFailure(failed);
  klog(host, level, source, message, values, host.pid);
}

const startFailure = (failed: StartFailure): Entry =>
  failure(
    failed,
    `failed to "StartContainer" for "${failed.container}" with ${failed.reason}: ${JSON.stringify(failed.message)}`,
  );

function failure({ pod, uid }: { readonly pod: string; readonly uid: string }, err: string): Entry {
  return {
    level: 'E',
    source: 'pod_workers.go:1301',
    message: 'Error syncing pod, skipping',
    values: { err, pod, podUID: uid },
  };
}
