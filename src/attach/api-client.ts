// Reads a Kubernetes API from a browser. `base` is the URL under which `/api` and `/apis` are
// served, without a trailing slash.
import {
  collectionPath,
  objectPath,
  resources,
  type ApiObject,
  type Kind,
  type Target,
} from './resources.ts';

type Query = Readonly<Record<string, string>>;

export class ApiError extends Error {
  /** The HTTP status. */
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}
export const hasCode = (error: unknown, code: number): boolean =>
  error instanceof ApiError && error.code === code;

/** The API server's own limit is 60 s. */
const requestTimeoutMs = 70_000;
const pageSize = 500;

/**
 * Returns the response's body. Rejects with ApiError for a status outside 2xx, and with fetch's
 * error if there is no response.
 */
export async function request(
  url: string,
  query: Query = {},
  init: RequestInit = {},
): Promise<string> {
  // The API server pretty-prints JSON for browsers by default.
  const search = new URLSearchParams({ ...query, pretty: 'false' });
  const response = await fetch(`${url}?${search}`, {
    cache: 'no-store',
    redirect: 'error',
    signal: AbortSignal.timeout(requestTimeoutMs),
    ...init,
  });
  const body = await response.text();
  if (response.ok) return body;

  const isStatus = response.headers.get('content-type')?.includes('json') === true;
  const message = isStatus
    ? (JSON.parse(body) as { message?: string }).message
    : body.trim().slice(0, 300);
  throw new ApiError(response.status, message || `HTTP ${response.status}`);
}

export const getObject = async (base: string, target: Target): Promise<ApiObject> =>
  JSON.parse(await request(base + objectPath(target))) as ApiObject;

/**
 * Passes every object to `take`, page by page, and returns the list's resourceVersion. Rejects with
 * 410 if the list expires midway.
 */
export async function list(
  base: string,
  kind: Kind,
  namespace: string,
  take: (object: ApiObject) => void,
  query: Query = {},
): Promise<string> {
  for (let next = ''; ;) {
    const body = await request(base + collectionPath(kind, namespace), {
      ...query,
      limit: String(pageSize),
      continue: next,
    });
    const page = JSON.parse(body) as {
      items: ApiObject[] | null;
      metadata: { resourceVersion: string; continue?: string };
    };
    for (const item of page.items ?? []) take({ apiVersion: resources[kind][0], kind, ...item });
    next = page.metadata.continue ?? '';
    if (next === '') return page.metadata.resourceVersion;
  }
}

const watchSeconds = 60;
/** Over HTTP, the page goes live only a little more slowly. */
const openingTimeoutMs = 3000;

/**
 * Watches over a WebSocket, because a browser opens only six HTTP connections to a host. `take`
 * gets each event as JSON. Resolves when the watch ends, with false if it never opened. Rejects if
 * `take` throws or the server stops responding.
 */
export function watchBySocket(
  url: string,
  query: Query,
  onOpen: () => void,
  take: (event: string) => void,
  isTrial: boolean,
): Promise<boolean> {
  const search = new URLSearchParams({ ...query, timeoutSeconds: String(watchSeconds) });
  const socket = new WebSocket(`${url.replace(/^http/, 'ws')}?${search}`);
  return new Promise((resolve, reject) => {
    let wasOpen = false;
    const fail = (error: unknown): void => {
      socket.onmessage = null;
      socket.close();
      reject(error);
    };

    const deadline = setTimeout(
      () => fail(new Error('the watch did not end on time')),
      (watchSeconds + 20) * 1000,
    );

    // Later sockets wait for each other, so they have no such limit.
    const opening = isTrial ? setTimeout(() => socket.close(), openingTimeoutMs) : undefined;

    socket.onopen = () => {
      clearTimeout(opening);
      wasOpen = true;
      onOpen();
    };

    socket.onmessage = ({ data }) => {
      try {
        take(String(data));
      } catch (error) {
        fail(error);
      }
    };

    socket.onerror = socket.onclose = () => {
      clearTimeout(opening);
      clearTimeout(deadline);
      resolve(wasOpen);
    };
  });
}

/**
 * Watches over HTTP for one second, so that many watches can share a few connections. Returns the
 * events as JSON.
 */
export async function watchBriefly(url: string, query: Query): Promise<readonly string[]> {
  return (await request(url, { ...query, timeoutSeconds: '1' }))
    .split('\n')
    .filter((line) => line !== '');
}
