// Keeps one kind up to date: lists it, watches from the list's version, and relists only if that
// version has expired. Source: kubernetes.io/docs/reference/using-api/api-concepts, "Efficient
// detection of changes".
import { ApiError, hasCode, list, watchBriefly, watchBySocket } from './api-client.ts';
import { collectionPath, type ApiObject, type Kind } from './resources.ts';
import type { SocketTrial } from './socket-trial.ts';

export interface Connection {
  readonly state: 'loading' | 'live' | 'forbidden' | 'lost';
  /** The error message from the server or the browser. */
  readonly message?: string;
}

export interface Sink {
  /** `isWatched` means that the change just happened, whereas a listed object may be old. */
  put(object: ApiObject, isWatched: boolean): void;
  remove(uid: string): void;
  /** Removes the objects that a complete list did not contain. */
  keepOnly(uids: ReadonlySet<string>): void;
  report(connection: Connection): void;
}

export interface ReflectOptions {
  readonly base: string;
  readonly namespace: string;
  readonly sockets: SocketTrial;
  /** Ends the loop after its current request. */
  readonly signal?: AbortSignal;
  readonly sleep?: (ms: number) => Promise<void>;
}

const maxBackoffMs = 10_000;
const forbiddenRetryMs = 60_000;
/** The number of HTTP watches to run after a failed upgrade before retrying it. */
const briefWatches = 30;
const realSleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

/** Never rejects: it reports each failure to `sink` and retries. */
export async function reflect(
  kind: Kind,
  sink: Sink,
  { base, namespace, sockets, signal, sleep = realSleep }: ReflectOptions,
): Promise<void> {
  const url = base + collectionPath(kind, namespace);
  // Exclude node leases: the heartbeats of 1,000 nodes would be 100 events per second.
  const selector: Record<string, string> =
    kind === 'Lease' ? { fieldSelector: 'metadata.namespace!=kube-node-lease' } : {};
  let version = '';
  let failures = 0;
  let briefLeft = 0;

  async function listAll(): Promise<void> {
    const uids = new Set<string>();
    const add = (object: ApiObject): void => {
      uids.add(object.metadata?.uid ?? '');
      sink.put(object, false);
    };

    version = await list(base, kind, namespace, add, selector);
    sink.keepOnly(uids);
  }

  function take(json: string): void {
    const { type, object } = JSON.parse(json) as {
      type: string;
      object: ApiObject & { code: number; message: string };
    };
    if (type === 'ERROR') throw new ApiError(object.code, object.message);
    if (type === 'DELETED') sink.remove(object.metadata?.uid ?? '');
    else if (type !== 'BOOKMARK') sink.put(object, true);
    version = object.metadata?.resourceVersion ?? version;
  }

  async function watch(): Promise<void> {
    const query = {
      ...selector,
      watch: 'true',
      allowWatchBookmarks: 'true',
      resourceVersion: version,
    };
    const trial = sockets.join();
    const report = typeof trial === 'function' ? trial : undefined;
    const onOpen = () => {
      report?.(true);
      sink.report({ state: 'live' });
    };

    const triesSocket = report !== undefined || (briefLeft === 0 && (await trial));
    if (triesSocket && (await watchBySocket(url, query, onOpen, take, report !== undefined)))
      return;
    report?.(false);

    // Browsers hide why an upgrade failed. HTTP either reveals the reason or works where WebSockets
    // are blocked.
    const events = await watchBriefly(url, query).catch((error: unknown) => {
      if (report !== undefined) sockets.repeat();
      throw error;
    });
    events.forEach(take);
    briefLeft = (briefLeft || briefWatches) - 1;
    sink.report({ state: 'live' });
  }

  sink.report({ state: 'loading' });
  while (signal?.aborted !== true) {
    try {
      if (version === '') await listAll();
      await watch();
      failures = 0;
      await sleep(250);
    } catch (error) {
      const { message } = error as Error;
      if (hasCode(error, 403)) {
        // An account that may list but not watch gets a fresh list each time.
        if (version === '') sink.keepOnly(new Set());
        version = '';
        sink.report({ state: 'forbidden', message });
        await sleep(forbiddenRetryMs);
        continue;
      }

      // A version is "too large" after etcd was restored from a backup.
      const isExpired = hasCode(error, 410) || /too large resource version/i.test(message);
      if (isExpired) version = '';
      sink.report(isExpired ? { state: 'loading' } : { state: 'lost', message });
      await sleep(Math.min(maxBackoffMs, 500 * 2 ** failures++));
    }
  }
}
