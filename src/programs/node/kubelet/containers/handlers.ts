// Runs one probe or lifecycle hook (http, tcp, exec, grpc or sleep), with the messages that the
// kubelet reports.
import { expandVariables } from '#api/core/expand-variables.ts';
import { memoize } from '#lib/memoize.ts';
import type {
  Container,
  HTTPGetAction,
  LifecycleHandler,
  Pod,
  Probe,
} from '#api/generated/core-v1.ts';
import type { Task } from '#kernel/task.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { HttpResponse } from '#wire/http/http.ts';
import { HttpClient } from '#wire/http/http-client.ts';
import { queryDecode } from '#wire/http/url-text.ts';
import type { KubeletContext } from '../context.ts';
import { readySandbox } from './pod-runtime.ts';
import { RuntimeFailure } from './runtime-client.ts';
import { uidOf } from '../types.ts';

export interface Attempt {
  readonly success: boolean;
  readonly output: string;
  /** The probe could not be run at all. */
  readonly isError?: boolean;
  /** Set if the probe succeeded with a warning, e.g. after a redirect. */
  readonly warning?: string;
  /** Set for a command that exited. */
  readonly exitCode?: number;
  readonly stderr?: string;
}

export function* runProbeHandler(
  kubelet: KubeletContext,
  pod: Pod,
  container: Container,
  handler: Probe,
  containerId: string,
  timeoutMs: number,
): Task<Attempt> {
  if (handler.exec !== undefined) {
    // A probe's command sees only the variables whose value is in the spec.
    const valueOf = (name: string) => container.env?.findLast((each) => each.name === name)?.value;
    const lookUp = (name: string) =>
      container.env?.some((each) => each.name === name) === true
        ? (valueOf(name) ?? '')
        : undefined;
    const command = (handler.exec.command ?? []).map((word) => expandVariables(word, lookUp));
    return yield* runExec(kubelet, command, containerId, timeoutMs);
  }

  if (handler.httpGet !== undefined)
    return yield* runHttp(kubelet, pod, container, handler.httpGet, timeoutMs);
  if (handler.tcpSocket !== undefined) {
    const port = resolvePort(container, handler.tcpSocket.port);
    if (port === undefined) return badPort(handler.tcpSocket.port);
    return yield* runTcp(
      kubelet,
      `${handler.tcpSocket.host || podAddress(kubelet, pod)}:${port}`,
      timeoutMs,
    );
  }

  if (handler.grpc !== undefined)
    return yield* runGrpc(
      kubelet,
      `${podAddress(kubelet, pod)}:${handler.grpc.port}`,
      handler.grpc.service ?? '',
      timeoutMs,
    );
  return { success: false, output: 'missing probe handler', isError: true };
}

/** Runs a postStart or preStop hook, without a time limit. Returns why it failed, if it did. */
export function* runHook(
  kubelet: KubeletContext,
  pod: Pod,
  container: Container,
  hook: LifecycleHandler,
  id: string,
): Task<string | undefined> {
  if (
    kubelet.runtime
      .pod(uidOf(pod))
      .containers.some((each) => each.id === id && each.isStandIn === true)
  )
    return undefined;

  const { name, namespace = 'default', uid = '' } = pod.metadata;
  const failed = `for Container "${container.name}" in Pod "${name}_${namespace}(${uid})" failed - error:`;
  if (hook.exec !== undefined) {
    const command = (hook.exec.command ?? []).join(' ');
    const { success, output, exitCode, stderr } = yield* runExec(
      kubelet,
      hook.exec.command ?? [],
      id,
      0,
    );
    if (success) return undefined;

    const [error, said] =
      exitCode === undefined
        ? [output, '']
        : [`command '${command}' exited with ${exitCode}: ${stderr ?? ''}`, output];

    return `Exec lifecycle hook ([${command}]) ${failed} ${error}, message: ${JSON.stringify(said)}`;
  }

  if (hook.httpGet !== undefined) {
    const error = yield* runHttpHook(kubelet, pod, container, hook.httpGet);
    return error === undefined
      ? undefined
      : `HTTP lifecycle hook (${hook.httpGet.path ?? ''}) ${failed} ${error}`;
  }

  // The API accepts tcpSocket, but no kubelet runs it.
  if (hook.sleep === undefined) return 'Cannot run handler: invalid handler';
  yield* kubelet.host.clock.sleep(hook.sleep.seconds * 1000);
  return undefined;
}

/** Any response counts as success, regardless of its status. */
function* runHttpHook(
  kubelet: KubeletContext,
  pod: Pod,
  container: Container,
  action: HTTPGetAction,
): Task<string | undefined> {
  const url = urlOf(kubelet, pod, container, action);
  if (url === undefined) return badPort(action.port).output;

  const headers = headersOf(
    action,
    userAgentOf(kubelet.config.version).replace('probe', 'lifecycle'),
  );
  const answer = yield* get(kubelet, url, headers, 0);
  if (typeof answer !== 'string') return undefined;

  const { authorization: _secret, ...others } = headers;
  const isPlain = answer.includes('server gave HTTP response to HTTPS client');
  if (!isPlain || typeof (yield* get(kubelet, { ...url, scheme: 'http' }, others, 0)) === 'string')
    return `Get "${textOf(url)}": ${answer}`;

  const message = `request to HTTPS lifecycle hook ${url.host}:${url.port} got HTTP response, retry with HTTP succeeded`;
  kubelet.record(pod, 'Warning', 'LifecycleHTTPFallback', message);
  return undefined;
}

function podAddress(kubelet: KubeletContext, pod: Pod): string {
  if (pod.spec.hostNetwork === true) return kubelet.addresses[0] ?? '127.0.0.1';
  return readySandbox(kubelet.runtime.pod(uidOf(pod)))?.ip ?? '';
}

/** Resolves a port number or the name of one of the container's ports. */
export function resolvePort(
  container: Pick<Container, 'ports'>,
  port: number | string,
): number | undefined {
  if (typeof port === 'number') return port;

  const named = container.ports?.find((each) => each.name === port);
  if (named !== undefined) return named.containerPort;

  const number = Number(port);
  return number > 0 ? number : undefined;
}

const badPort = (port: number | string): Attempt => ({
  success: false,
  output: `strconv.Atoi: parsing "${port}": invalid syntax`,
  isError: true,
});

/** Undefined if the container has no port of that name. */
function urlOf(
  kubelet: KubeletContext,
  pod: Pod,
  container: Container,
  { host, port, path = '/', scheme }: HTTPGetAction,
): ProbeUrl | undefined {
  const number = resolvePort(container, port);
  if (number === undefined) return undefined;
  return {
    scheme: (scheme ?? 'HTTP').toLowerCase(),
    host: host || podAddress(kubelet, pod),
    port: number,
    path: path.startsWith('/') ? path : `/${path}`,
  };
}

function headersOf({ httpHeaders = [] }: HTTPGetAction, userAgent: string): Record<string, string> {
  const headers: Record<string, string> = { 'user-agent': userAgent, accept: '*/*' };
  for (const { name, value } of httpHeaders) headers[name.toLowerCase()] = value;
  return headers;
}

function* runHttp(
  kubelet: KubeletContext,
  pod: Pod,
  container: Container,
  action: HTTPGetAction,
  timeoutMs: number,
): Task<Attempt> {
  const first = urlOf(kubelet, pod, container, action);
  if (first === undefined) return badPort(action.port);

  const headers = headersOf(action, userAgentOf(kubelet.config.version));
  let url = first;
  for (let redirects = 0; ; redirects++) {
    const answer = yield* get(kubelet, url, headers, timeoutMs);
    if (typeof answer === 'string')
      return { success: false, output: `Get "${textOf(url)}": ${answer}` };

    const { status } = answer;
    const body = typeof answer.body === 'string' ? answer.body : '';
    if (status < 200 || status >= 400)
      return { success: false, output: `HTTP probe failed with statuscode: ${status}` };
    if (status < 300) return { success: true, output: body };

    const next =
      answer.headers['location'] === undefined
        ? undefined
        : followRedirect(url, answer.headers['location']);
    // A redirect to another host is not followed and counts as success.
    if (next === undefined || next.host !== url.host)
      return {
        success: true,
        output: body,
        warning: `Probe terminated redirects, Response body: ${body}`,
      };
    if (redirects === 9)
      return { success: false, output: `Get "${textOf(next)}": stopped after 10 redirects` };
    url = next;
  }
}

interface ProbeUrl {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  /** The path, including the query. */
  readonly path: string;
}

const textOf = ({ scheme, host, port, path }: ProbeUrl): string =>
  `${scheme}://${host}:${port}${path}`;

function followRedirect(from: ProbeUrl, location: string): ProbeUrl {
  const match = /^(https?):\/\/([^/:?#]+)(?::(\d+))?([^#]*)/.exec(location);
  if (match === null)
    return {
      ...from,
      path: location.startsWith('/') ? location : `${from.path.replace(/[^/]*$/, '')}${location}`,
    };

  const [, scheme = '', host = '', port, path = ''] = match;
  const defaultPort = scheme === 'https' ? 443 : 80;
  return {
    scheme,
    host,
    port: port === undefined ? defaultPort : Number(port),
    path: path.startsWith('/') ? path : `/${path}`,
  };
}

/** Returns the response, or the reason for failure. */
function* get(
  kubelet: KubeletContext,
  { scheme, host, port, path: whole }: ProbeUrl,
  headers: Readonly<Record<string, string>>,
  timeoutMs: number,
): Task<HttpResponse | string> {
  const { path, query } = splitQuery(whole);
  const client = new HttpClient(kubelet.host, `${host}:${port}`, {
    family: 'probe',
    ...limits(timeoutMs),
    ...(scheme === 'https' ? { tls: {} } : {}),
  });

  try {
    return yield* client.call(
      { method: 'GET', path, query, headers },
      { note: `probe GET ${whole}` },
    );
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return error.code === 'ETIMEDOUT'
      ? 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
      : error.message;
  } finally {
    client.close();
  }
}

const userAgentOf = memoize((version: string) => `kube-probe/${version.replace(/^v|\.\d+$/g, '')}`);

const splitQuery = memoize((whole: string) => {
  const [path = '/', search = ''] = whole.split('?');
  const pairs = search
    .split('&')
    .filter((part) => part !== '')
    .map((part) => part.split('='));

  return {
    path,
    query: pairs.map(
      ([name = '', ...value]) => [queryDecode(name), queryDecode(value.join('='))] as const,
    ),
  };
});

/** 0 means no limit, as for hooks. */
const limits = (
  timeoutMs: number,
): { readonly timeoutMs?: number; readonly dialTimeoutMs?: number } =>
  timeoutMs > 0 ? { timeoutMs, dialTimeoutMs: timeoutMs } : {};

function* runTcp(kubelet: KubeletContext, address: string, timeoutMs: number): Task<Attempt> {
  try {
    const connection = yield* kubelet.host.network.dial(address, { timeoutMs, family: 'probe' });
    connection.close();
    return { success: true, output: '' };
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return {
      success: false,
      output: error.code === 'ETIMEDOUT' ? `dial tcp ${address}: i/o timeout` : error.message,
    };
  }
}

const grpcNotFound = 5;

function* runGrpc(
  kubelet: KubeletContext,
  address: string,
  service: string,
  timeoutMs: number,
): Task<Attempt> {
  const client = new HttpClient(kubelet.host, address, {
    family: 'probe',
    timeoutMs,
    dialTimeoutMs: timeoutMs,
  });

  try {
    const response = yield* client.call(
      { method: 'POST', path: '/grpc.health.v1.Health/Check', body: { service } },
      { note: 'probe grpc' },
    );
    const { status, code, message } = (response.body ?? {}) as {
      status?: string;
      code?: number;
      message?: string;
    };
    if (response.status < 400 && status === 'SERVING')
      return { success: true, output: 'service healthy' };
    if (typeof status === 'string')
      return { success: false, output: `service unhealthy (responded with "${status}")` };
    if (code === grpcNotFound)
      return {
        success: false,
        output: `error: health rpc probe failed: rpc error: code = NotFound desc = ${message ?? ''}`,
      };
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
  } finally {
    client.close();
  }

  // The gRPC client keeps dialing a server that is down or speaks another protocol.
  return {
    success: false,
    output: `timeout: failed to connect service "${address}" within ${timeoutMs / 1000}s: context deadline exceeded`,
  };
}

function* runExec(
  kubelet: KubeletContext,
  cmd: readonly string[],
  containerId: string,
  timeoutMs: number,
): Task<Attempt> {
  try {
    const result = yield* kubelet.runtime.call(
      'RuntimeService/ExecSync',
      { containerId, cmd, timeoutSeconds: timeoutMs / 1000 },
      `exec ${cmd.join(' ')}`,
    );

    return {
      success: result.exitCode === 0,
      output: `${result.stdout}${result.stderr}`,
      exitCode: result.exitCode,
      stderr: result.stderr,
    };
  } catch (error) {
    if (!(error instanceof RuntimeFailure)) throw error;
    if (error.code === 'DeadlineExceeded')
      return {
        success: false,
        output: `command timed out: "${cmd.join(' ')}" timed out after ${timeoutMs / 1000}s`,
      };
    return { success: false, output: error.message, isError: true };
  }
}
