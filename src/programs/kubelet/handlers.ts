// Carrying out one probe or lifecycle hook: http, tcp, exec, grpc, sleep; with the texts that the kubelet reports.
import { memoize } from '../../api/meta/memoize.ts';
import type { Container, Pod } from '../../api/generated/core-v1.ts';
import type { Task } from '../../kernel/task.ts';
import { NetworkError } from '../../kernel/network/network-error.ts';
import type { HttpResponse } from '../../wire/http.ts';
import { HttpClient } from '../../wire/http-client.ts';
import { queryDecode } from '../../wire/url-text.ts';
import type { Kubelet } from './kubelet.ts';
import { readySandbox } from './pod-runtime.ts';
import { RuntimeFailure } from './runtime-client.ts';
import type { Handler } from './types.ts';

export interface Attempt {
  readonly success: boolean;
  readonly output: string;
  /** The probe could not be run at all. */
  readonly isError?: boolean;
  /** Set if the probe succeeded in a doubtful way, e.g. by a redirect. */
  readonly warning?: string;
}

export function* runHandler(
  kubelet: Kubelet,
  pod: Pod,
  container: Container,
  handler: Handler,
  containerId: string,
  timeoutMs: number,
): Task<Attempt> {
  if (kubelet.runtime.pod(kubelet.runtimeUid(pod)).containers.some(({ id, isStandIn }) => id === containerId && isStandIn === true))
    return { success: true, output: '' };
  if (handler.exec !== undefined) return yield* runExec(kubelet, handler.exec.command ?? [], containerId, timeoutMs);
  if (handler.httpGet !== undefined) return yield* runHttp(kubelet, pod, container, handler.httpGet, timeoutMs);
  if (handler.tcpSocket !== undefined) {
    const port = resolvePort(container, handler.tcpSocket.port);
    if (port === undefined) return badPort(handler.tcpSocket.port);
    return yield* runTcp(kubelet, `${handler.tcpSocket.host ?? podAddress(kubelet, pod)}:${port}`, timeoutMs);
  }
  if (handler.grpc !== undefined)
    return yield* runGrpc(kubelet, `${podAddress(kubelet, pod)}:${handler.grpc.port}`, handler.grpc.service ?? '', timeoutMs);
  if (handler.sleep !== undefined) {
    yield* kubelet.host.clock.sleep(handler.sleep.seconds * 1000);
    return { success: true, output: '' };
  }
  return { success: false, output: 'missing probe handler', isError: true };
}

function podAddress(kubelet: Kubelet, pod: Pod): string {
  if (pod.spec.hostNetwork === true) return kubelet.addresses[0] ?? '127.0.0.1';
  return readySandbox(kubelet.runtime.pod(kubelet.runtimeUid(pod)))?.ip ?? '';
}

/** A number, or the name of one of the container's ports. */
export function resolvePort(container: Pick<Container, 'ports'>, port: number | string): number | undefined {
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

function* runHttp(
  kubelet: Kubelet,
  pod: Pod,
  container: Container,
  action: NonNullable<Handler['httpGet']>,
  timeoutMs: number,
): Task<Attempt> {
  const port = resolvePort(container, action.port);
  if (port === undefined) return badPort(action.port);
  const host = action.host === undefined || action.host === '' ? podAddress(kubelet, pod) : action.host;
  const scheme = (action.scheme ?? 'HTTP').toLowerCase();
  const path = (action.path ?? '/').startsWith('/') ? (action.path ?? '/') : `/${action.path}`;
  const headers: Record<string, string> = { 'user-agent': userAgentOf(kubelet.config.version), accept: '*/*' };
  for (const header of action.httpHeaders ?? []) headers[header.name.toLowerCase()] = header.value;
  let url: ProbeUrl = { scheme, host, port, path };
  for (let redirects = 0; ; redirects++) {
    const answer = yield* get(kubelet, url, headers, timeoutMs);
    if (typeof answer === 'string') return { success: false, output: `Get "${textOf(url)}": ${answer}` };
    const { status } = answer;
    const body = typeof answer.body === 'string' ? answer.body : '';
    if (status < 200 || status >= 400) return { success: false, output: `HTTP probe failed with statuscode: ${status}` };
    if (status < 300) return { success: true, output: body };
    const next = answer.headers['location'] === undefined ? undefined : followRedirect(url, answer.headers['location']);
    // A redirect to another host is not followed and counts as success.
    if (next === undefined || next.host !== url.host)
      return { success: true, output: body, warning: `Probe terminated redirects, Response body: ${body}` };
    if (redirects === 9) return { success: false, output: `Get "${textOf(next)}": stopped after 10 redirects` };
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

const textOf = ({ scheme, host, port, path }: ProbeUrl): string => `${scheme}://${host}:${port}${path}`;

function followRedirect(from: ProbeUrl, location: string): ProbeUrl {
  const match = /^(https?):\/\/([^/:?#]+)(?::(\d+))?([^#]*)/.exec(location);
  if (match === null) return { ...from, path: location.startsWith('/') ? location : `${from.path.replace(/[^/]*$/, '')}${location}` };
  const [, scheme = '', host = '', port, path = ''] = match;
  const defaultPort = scheme === 'https' ? 443 : 80;
  return {
    scheme,
    host,
    port: port === undefined ? defaultPort : Number(port),
    path: path.startsWith('/') ? path : `/${path}`,
  };
}

/** The response, or why there is none. */
function* get(
  kubelet: Kubelet,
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
    return yield* client.call({ method: 'GET', path, query, headers }, { note: `probe GET ${whole}` });
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return error.code === 'ETIMEDOUT' ? 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)' : error.message;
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
  return { path, query: pairs.map(([name = '', ...value]) => [queryDecode(name), queryDecode(value.join('='))] as const) };
});

/** 0: no limit, as for hooks. */
const limits = (timeoutMs: number): { readonly timeoutMs?: number; readonly dialTimeoutMs?: number } =>
  timeoutMs > 0 ? { timeoutMs, dialTimeoutMs: timeoutMs } : {};

function* runTcp(kubelet: Kubelet, address: string, timeoutMs: number): Task<Attempt> {
  try {
    const connection = yield* kubelet.host.network.dial(address, { timeoutMs, family: 'probe' });
    connection.close();
    return { success: true, output: '' };
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return { success: false, output: error.code === 'ETIMEDOUT' ? `dial tcp ${address}: i/o timeout` : error.message };
  }
}

function* runGrpc(kubelet: Kubelet, address: string, service: string, timeoutMs: number): Task<Attempt> {
  const client = new HttpClient(kubelet.host, address, { family: 'probe', timeoutMs, dialTimeoutMs: timeoutMs });
  try {
    const response = yield* client.call(
      { method: 'POST', path: '/grpc.health.v1.Health/Check', body: { service } },
      { note: 'probe grpc' },
    );
    const status = (response.body as { status?: string } | undefined)?.status;
    if (response.status < 400 && status === 'SERVING') return { success: true, output: 'service healthy' };
    return { success: false, output: `service unhealthy (responded with "${status ?? 'UNKNOWN'}")` };
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return {
      success: false,
      output: `timeout: failed to connect service "${address}" within ${timeoutMs / 1000}s: context deadline exceeded`,
    };
  } finally {
    client.close();
  }
}

function* runExec(kubelet: Kubelet, cmd: readonly string[], containerId: string, timeoutMs: number): Task<Attempt> {
  try {
    const result = yield* kubelet.runtime.call(
      'RuntimeService/ExecSync',
      { containerId, cmd, timeoutSeconds: timeoutMs / 1000 },
      `exec ${cmd.join(' ')}`,
    );
    return { success: result.exitCode === 0, output: `${result.stdout}${result.stderr}` };
  } catch (error) {
    if (!(error instanceof RuntimeFailure)) throw error;
    if (error.code === 'DeadlineExceeded')
      return { success: false, output: `command timed out: "${cmd.join(' ')}" timed out after ${timeoutMs / 1000}s` };
    return { success: false, output: error.message, isError: true };
  }
}
