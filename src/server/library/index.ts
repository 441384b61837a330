// `import { startCluster } from 'kube-terrarium'`: a client for the control API of a cluster in a
// worker thread (docs/testing.md). The exported types have no imports, so the package's
// declarations come from this file alone.
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { dirname } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { definedFields } from '#lib/defined-fields.ts';
import { formatDuration, parseDuration } from '#lib/time.ts';

/** A simulated duration in Go's format: `500ms`, `90s`, `1h30m`. At most 168 hours. */
export type Duration = `${number}${string}`;

export interface ClusterOptions {
  /**
   * `default` (machines m-k8s and w1-k8s to w3-k8s), `ha`, `single`, or any other preset listed by
   * `terrarium --help`.
   */
  readonly preset?: string;
  /** The number of workers. Overrides the preset. */
  readonly nodes?: number;
  /** Determines every random choice in the cluster. Default: 1, or the snapshot's. */
  readonly seed?: number;
  /** Simulated seconds per real second between calls, from 0.01 to 1000. Default: 1. */
  readonly speed?: number;
  /**
   * Starts the cluster's clock this far in the past. The clock then never passes the present, so
   * your controller never sees a future timestamp. Once it reaches the present, waiting takes real
   * time.
   */
  readonly startsAgo?: Duration;
  /** The API server may call webhooks at `https://127.0.0.1:PORT` on this machine. */
  readonly webhookPorts?: readonly number[];
  /** Images that can't be pulled. A name without a tag covers the whole repository. */
  readonly missingImages?: readonly string[];
  /** Paths for `Cluster.apply`, applied in order before the cluster is returned. */
  readonly apply?: readonly string[];
  /**
   * Replays a snapshot instead of booting a new cluster. Can't be combined with `preset`, `nodes`
   * or `startsAgo`.
   */
  readonly from?: Snapshot;
}

/**
 * The cluster's configuration and every input it has received, including Secrets. Plain JSON, valid
 * for this version of the package.
 */
export interface Snapshot {
  readonly run: unknown;
  /** Simulated milliseconds since the cluster was powered on. */
  readonly momentMs: number;
}

export interface RunResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface NodeOptions {
  /** Default: the first unused name among w1-k8s, w2-k8s and so on. */
  readonly name?: string;
  /** Whole cores. Default: 4. */
  readonly cpu?: number;
  /** Default: `8Gi`. */
  readonly memory?: string;
  /** Extended resources: `{ 'nvidia.com/gpu': 2 }`. */
  readonly resources?: Readonly<Record<string, number | string>>;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly {
    readonly key: string;
    readonly value?: string;
    readonly effect: string;
  }[];
}

export interface UntilOptions {
  /** The maximum simulated time to skip. Default: 10m. */
  readonly timeout?: Duration;
  /** Default: 1s. */
  readonly step?: Duration;
  /**
   * The minimum real time to wait before giving up, because your controller's timers can't be
   * skipped. Default: `timeout`, but at most 1m.
   */
  readonly realTimeout?: Duration;
}

/**
 * `timeout` returns 504 without writing. `timeout-after-write` also returns 504, but the write
 * succeeds.
 */
export type WriteFailure = 'conflict' | 'timeout' | 'timeout-after-write';

export interface WriteFilter {
  readonly verb?: 'create' | 'update' | 'patch' | 'delete';
  /** The object's name. */
  readonly name?: string;
  /** How many writes fail. Default: 1. */
  readonly times?: number;
}

/**
 * On failure, every method rejects with an `Error` that names the invalid argument or reports that
 * the cluster has stopped.
 */
export interface Cluster {
  /** The path of an administrator's kubeconfig. `stop` deletes the file. */
  readonly kubeconfig: string;
  /** The API server: HTTPS on a free loopback port. */
  readonly url: string;
  /**
   * Simulates `duration` as fast as possible and returns the cluster's time. Open watches receive
   * every event along the way.
   */
  advance(duration: Duration): Promise<Date>;
  /**
   * Advances in increments until `condition` is truthy, and returns its value. Rejects once both
   * timeouts have expired.
   */
  until<T>(condition: () => T | Promise<T>, options?: UntilOptions): Promise<NonNullable<T>>;
  /**
   * Runs a shell command on a simulated machine (default: `laptop`, which has kubectl), skipping
   * any waits. Default timeout: 10m.
   */
  run(
    line: string,
    options?: { readonly machine?: string; readonly timeout?: Duration },
  ): Promise<RunResult>;
  /**
   * Applies YAML text (if it contains a line break or begins with `{`), or a path on this machine:
   * a file, a folder with a kustomization, or all manifests under any other folder. Rejects with
   * kubectl's message if the API server rejects a manifest.
   */
  apply(yamlOrPath: string): Promise<RunResult>;
  /** Adds a worker, and returns its name when its node is Ready. */
  addNode(options?: NodeOptions): Promise<string>;
  /** Destroys a worker's machine and deletes its Node, without draining it. */
  removeNode(name: string): Promise<void>;
  /**
   * Sets the behavior of stand-ins in pods created from now on: `{ 'ends-after': '5s', 'exit-code':
   * 1 }` (docs/stand-ins.md). The tag in `image` is optional. A later call for the same pods
   * replaces this one.
   */
  behave(
    pods: { readonly image?: string; readonly labels?: Readonly<Record<string, string>> },
    behaviour: Readonly<Record<string, string | number>>,
  ): Promise<void>;
  /**
   * Makes a running container of any image exit now. Defaults: the namespace `default`, and the
   * pod's first container.
   */
  endContainer(
    pod: string,
    exitCode: number,
    options?: { readonly namespace?: string; readonly container?: string },
  ): Promise<void>;
  /**
   * Fails the next write to a kind (`Deployment`, or `deployments.apps`), or to its status, that
   * comes in through `url`. Writes from `run`, `apply` and the cluster's own controllers are not
   * affected.
   */
  failNextWrite(kind: string, failure: WriteFailure, filter?: WriteFilter): Promise<void>;
  /** Cuts a machine's power, or sends SIGKILL to one of its processes, such as `kube-scheduler`. */
  kill(machine: string, process?: string): Promise<void>;
  /** Drops all packets between two groups of machines. Default for `to`: every other machine. */
  cut(from: string | readonly string[], to?: string | readonly string[]): Promise<void>;
  /** Removes all partitions, powers on all machines, and stops failing writes. */
  heal(): Promise<void>;
  snapshot(): Promise<Snapshot>;
  /**
   * Starts a second cluster and replays the same inputs at the same times. With the same seed, it
   * has the same history. Webhooks receive only the calls made after the replay.
   */
  replay(seed?: number): Promise<Cluster>;
  /**
   * Returns a link that opens this run in the page at `page` (default: the URL of `terrarium
   * page`). Rejects if the run is too long for a link.
   */
  link(page?: string): Promise<string>;
  /** Stops the thread and frees the port. Safe to call twice. */
  stop(): Promise<void>;
}

/** The worker's only message. */
interface Access {
  readonly kubeconfig: string;
  readonly url: string;
  readonly ca: string;
  readonly token: string;
}

async function post<T>({ url, ca, token }: Access, operation: string, body: object): Promise<T> {
  const headers = { authorization: `Bearer ${token}` };
  const sent = request(`${url}/terrarium/v1/${operation}`, { method: 'POST', ca, headers }).end(
    JSON.stringify(body),
  );
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  const answer = await json(response);
  if (response.statusCode !== 200)
    throw new Error(`${operation}: ${(answer as { message: string }).message}`);
  return answer as T;
}

/** Poll the condition frequently once no more time can be skipped. */
const pollMs = 50;

async function until<T>(
  cluster: Cluster,
  condition: () => T | Promise<T>,
  options: UntilOptions = {},
): Promise<NonNullable<T>> {
  const { timeout = '10m', step = '1s', realTimeout } = options;
  const timeoutMs = parseDuration(timeout) ?? NaN;
  const steps = timeoutMs / (parseDuration(step) ?? NaN);
  const realMs =
    realTimeout === undefined ? Math.min(timeoutMs, 60_000) : (parseDuration(realTimeout) ?? NaN);
  if (!Number.isFinite(steps + realMs))
    throw new Error('until: the timeouts and the step must be durations, such as "90s"');

  const endMs = performance.now() + realMs;
  for (let done = 0; ; done++) {
    const value = await condition();
    if (value) return value;
    if (done < steps) await cluster.advance(step);
    else if (performance.now() < endMs) await sleep(pollMs);
    else
      throw new Error(
        `until: still false after ${timeout} of simulated and ${formatDuration(realMs)} of real time: ${String(condition)}`,
      );
  }
}

async function applyPath(cluster: Cluster, path: string): Promise<RunResult> {
  const { readManifests } = await import('../cli/manifests.ts');
  const all = { stdout: '', stderr: '', exitCode: 0 };
  for (const file of readManifests(path)) {
    const result = await cluster
      .apply(`${file.yaml}\n`)
      .catch((error: Error) => Promise.reject(new Error(`${file.path}: ${error.message}`)));
    all.stdout += result.stdout;
    all.stderr += result.stderr;
  }

  return all;
}

/** Folders of clusters that were never stopped. */
const folders = new Set<string>();

function removeFolder(folder: string): void {
  folders.delete(folder);
  rmSync(folder, { recursive: true, force: true });
}

process.once('exit', () => folders.forEach(removeFolder));

/**
 * Boots a cluster in its own thread. Resolves when every node is Ready; rejects if an option is
 * invalid.
 */
export async function startCluster({
  apply = [],
  ...options
}: ClusterOptions = {}): Promise<Cluster> {
  const worker = new Worker(new URL('./worker.js', import.meta.url), {
    workerData: options,
    execArgv: [],
  });
  let failure: Error | undefined;
  worker.on('error', (error: Error) => (failure = error));

  const [access] = (await once(worker, 'message')) as [Access];
  // A forgotten `stop` must not keep the test runner alive.
  worker.unref();
  folders.add(dirname(access.kubeconfig));

  const call = <T>(operation: string, body: object = {}) =>
    post<T>(access, operation, body).catch((error) => Promise.reject(failure ?? error));

  const cluster: Cluster = {
    kubeconfig: access.kubeconfig,
    url: access.url,
    advance: async (duration) =>
      new Date((await call<{ now: string }>('advance', { duration })).now),
    until: (condition, more) => until(cluster, condition, more),
    run: (line, more) => call('run', { line, ...more }),
    apply: (given) =>
      /\n|^\s*\{/.test(given) ? call('apply', { yaml: given }) : applyPath(cluster, given),
    addNode: async (node) => (await call<{ name: string }>('add-node', node)).name,
    removeNode: async (name) => void (await call('remove-node', { name })),
    behave: async (pods, behaviour) => void (await call('behave', { ...pods, behaviour })),
    endContainer: async (pod, exitCode, more) =>
      void (await call('end-container', { pod, exitCode, ...more })),
    failNextWrite: async (kind, failure, filter) =>
      void (await call('fail-next-write', { kind, failure, ...filter })),
    kill: async (machine, process) => void (await call('kill', { machine, process })),
    cut: async (from, to) =>
      void (await call('cut', {
        from: [from].flat(),
        to: to === undefined ? undefined : [to].flat(),
      })),
    heal: async () => void (await call('heal')),
    snapshot: () => call('snapshot'),
    replay: async (seed) =>
      startCluster({
        from: await cluster.snapshot(),
        ...definedFields({ seed, speed: options.speed, webhookPorts: options.webhookPorts }),
      }),
    link: async (page) => (await call<{ link: string }>('link', { page })).link,
    async stop() {
      failure ??= new Error('the cluster has been stopped');
      await worker.terminate();
      removeFolder(dirname(access.kubeconfig));
    },
  };

  try {
    for (const path of [apply].flat()) await applyPath(cluster, path);
  } catch (error) {
    await cluster.stop();
    throw error;
  }

  return cluster;
}
