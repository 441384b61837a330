// The kubelet's CRI client, with a cache of all sandboxes and containers that container events keep
// up to date (evented PLEG).
import { append } from '#lib/collections.ts';
import type { PrivilegedHost } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import {
  type ContainerEvent,
  type ContainerStatus,
  type CriMethods,
  type PodSandboxStatus,
} from '#wire/node/cri.ts';
import type { RpcError } from '#wire/etcd/etcd-rpc.ts';
import { HttpClient, type HttpStream } from '#wire/http/http-client.ts';
import {
  applyEvent,
  noRuntime,
  podUidLabel,
  sortNewestFirst,
  type PodRuntime,
} from './pod-runtime.ts';
import { klog } from '#client/klog.ts';

/**
 * An error from the runtime. `message` is in gRPC's format:
 * `rpc error: code = NotFound desc = ...`.
 */
export class RuntimeFailure extends Error {
  readonly code: RpcError['code'];
  readonly description: string;
  constructor(code: RpcError['code'], description: string) {
    super(`rpc error: code = ${code} desc = ${description}`);
    this.name = 'RuntimeFailure';
    this.code = code;
    this.description = description;
  }
}

/** The kubelet's `maxWaitForContainerRuntime`. */
const maxSilenceMs = 30_000;

export class RuntimeClient {
  runtimeName = 'containerd';
  runtimeVersion = '';
  isReady = false;
  isNetworkReady = false;
  networkMessage = 'container runtime status check may not have completed yet';
  readonly #host: PrivilegedHost;
  readonly #http: HttpClient;
  readonly #pods = new Map<string, PodRuntime>();
  #onChange: (podUid: string, event: ContainerEvent | undefined) => void = () => {};
  #isListed = false;
  /** When the first status check began that the runtime hasn't answered since. */
  #askedMs: number | undefined;

  constructor(host: PrivilegedHost, criSocket: string) {
    this.#host = host;
    this.#http = new HttpClient(host, criSocket, { family: 'runtime' });
  }

  /** Throws RuntimeFailure, with the code Unavailable if the runtime is unreachable. */
  *call<Method extends keyof CriMethods>(
    method: Method,
    request: CriMethods[Method][0],
    note?: string,
  ): Task<CriMethods[Method][1]> {
    try {
      const response = yield* this.#http.call(
        { method: 'POST', path: `/runtime.v1.${method}`, body: request },
        { note: note ?? method.slice(method.indexOf('/') + 1) },
      );
      if (response.status >= 400) throw failureOf(response.body);
      return response.body as CriMethods[Method][1];
    } catch (error) {
      throw asFailure(error);
    }
  }

  *open<Method extends keyof CriMethods>(
    method: Method,
    request: CriMethods[Method][0],
  ): Task<HttpStream> {
    try {
      const stream = yield* this.#http.open(
        { method: 'POST', path: `/runtime.v1.${method}`, body: request },
        { note: method.slice(method.indexOf('/') + 1) },
      );
      if (stream.response.status >= 400) throw failureOf(stream.response.body);
      return stream;
    } catch (error) {
      throw asFailure(error);
    }
  }

  get isListed(): boolean {
    return this.#isListed;
  }

  podUids(): readonly string[] {
    return [...this.#pods.keys()];
  }

  pod(uid: string): PodRuntime {
    return this.#pods.get(uid) ?? noRuntime;
  }

  /** `event` is undefined after a relist. */
  onChange(handler: (podUid: string, event: ContainerEvent | undefined) => void): void {
    this.#onChange = handler;
  }

  /** Keeps the cache current from the event stream, and relists whenever the stream reconnects. */
  *run(): Task<void> {
    let logged = '';
    for (;;) {
      try {
        const stream = yield* this.open('RuntimeService/GetContainerEvents', {});
        const version = yield* this.call('RuntimeService/Version', {});
        logged = '';
        this.runtimeName = version.runtimeName;
        this.runtimeVersion = version.runtimeVersion;
        yield* this.#list();
        yield* this.checkStatus();
        for (;;) {
          const event = (yield* stream.receive()) as ContainerEvent | undefined;
          if (event === undefined) break;
          this.#apply(event);
        }
      } catch (error) {
        if (!(error instanceof RuntimeFailure || error instanceof NetworkError)) throw error;
        if (error.message !== logged)
          klog(
            this.#host,
            'E',
            'log.go:32',
            'Version from runtime service failed',
            { err: error.message },
            this.#host.pid,
          );
        logged = error.message;
      }

      yield* this.#host.clock.sleep(1000);
    }
  }

  /** Checks whether the runtime and its network are ready. Runs every 5 s, and on demand. */
  *checkStatus(): Task<void> {
    this.#askedMs ??= this.#host.clock.nowMs();
    try {
      const status = yield* this.call('RuntimeService/Status', {});
      this.isReady = status.runtimeReady;
      this.isNetworkReady = status.networkReady;
      this.networkMessage = status.networkMessage;
      this.#askedMs = undefined;
    } catch (error) {
      // The last answer stands, so a runtime that only restarts leaves its node Ready.
      if (!(error instanceof RuntimeFailure)) throw error;
    }
  }

  /** Whether its checks have failed or hung for so long that it counts as down. */
  get isSilent(): boolean {
    return this.#askedMs !== undefined && this.#host.clock.nowMs() - this.#askedMs > maxSilenceMs;
  }

  /**
   * Called once the node's pod CIDR is known. Runtimes whose network configuration is a template
   * need it.
   */
  *updatePodCidr(podCidr: string): Task<void> {
    for (;;) {
      try {
        yield* this.call('RuntimeService/UpdateRuntimeConfig', { podCidr });
        return;
      } catch (error) {
        if (!(error instanceof RuntimeFailure)) throw error;
        yield* this.#host.clock.sleep(1000);
      }
    }
  }

  /** Stops and removes an orphaned pod. */
  *removePod(uid: string): Task<void> {
    try {
      for (const container of this.pod(uid).containers)
        yield* this.call('RuntimeService/StopContainer', {
          containerId: container.id,
          timeoutSeconds: 30,
        });
      for (const sandbox of this.pod(uid).sandboxes) {
        yield* this.call('RuntimeService/StopPodSandbox', { podSandboxId: sandbox.id });
        yield* this.call('RuntimeService/RemovePodSandbox', { podSandboxId: sandbox.id });
      }
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
    }
  }

  *#list(): Task<void> {
    const { items } = yield* this.call('RuntimeService/ListPodSandbox', {});
    const { containers } = yield* this.call('RuntimeService/ListContainers', {});
    const sandboxes = new Map<string, PodSandboxStatus[]>();
    const grouped = new Map<string, ContainerStatus[]>();
    for (const sandbox of items) append(sandboxes, sandbox.metadata.uid, sandbox);
    for (const container of containers)
      append(grouped, container.labels[podUidLabel] ?? '', container);
    const uids = new Set([...this.#pods.keys(), ...sandboxes.keys(), ...grouped.keys()]);
    for (const uid of uids) {
      if (!sandboxes.has(uid) && !grouped.has(uid)) this.#pods.delete(uid);
      else
        this.#pods.set(uid, {
          sandboxes: sortNewestFirst(sandboxes.get(uid) ?? []),
          containers: sortNewestFirst(grouped.get(uid) ?? []),
        });
    }

    this.#isListed = true;
    for (const uid of uids) this.#onChange(uid, undefined);
  }

  #apply(event: ContainerEvent): void {
    const next = applyEvent(this.pod(event.podUid), event);
    if (next.sandboxes.length === 0 && next.containers.length === 0)
      this.#pods.delete(event.podUid);
    else this.#pods.set(event.podUid, next);
    this.#onChange(event.podUid, event);
  }
}

function failureOf(body: unknown): RuntimeFailure {
  const error = body as RpcError;
  return new RuntimeFailure(error.code, error.message);
}

function asFailure(error: unknown): RuntimeFailure {
  if (error instanceof RuntimeFailure) return error;
  if ((error as { code?: string }).code === undefined) throw error;
  return new RuntimeFailure(
    'Unavailable',
    `connection error: desc = "transport: Error while dialing: ${(error as Error).message}"`,
  );
}
