// Subresources that the API server proxies: logs, exec, attach, port-forward and proxy.
import { isTerminalPhase } from '#api/core/pod-state.ts';
import { definedFields, nonEmpty } from '#lib/defined-fields.ts';
import { ApiError } from '#client/api-error.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { HttpClient, type HttpStream } from '#wire/http/http-client.ts';
import type { HttpResponse } from '#wire/http/http.ts';
import type { StreamReply } from '#wire/http/http-server.ts';
import type { TlsIdentity } from '#wire/security/tls.ts';
import { fieldsOf, specOf, type Fields } from '../admission/plugin.ts';
import type { AdmissionChain } from '../admission/chain.ts';
import type { Config } from '../config.ts';
import type { ApiRequest } from '../registry/request.ts';
import type { RestStore } from '../registry/rest-store.ts';
import { type Target, admissionRequest } from '../registry/target.ts';
import {
  badRequest,
  failure,
  internalError,
  notFound,
  refusedByKubelet,
  serviceUnavailable,
  unknownError,
} from '../status.ts';
import type { WatchCaches } from '../storage/watch-caches.ts';
import type { Storage } from '../storage/storage.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import { checkLogOptions } from './log-options.ts';
import { rewriteLinks } from './proxied-links.ts';
import { ignoring } from '#client/api-error.ts';

const streamFlags: ReadonlyMap<string, string> = new Map([
  ['stdin', 'input'],
  ['stdout', 'output'],
  ['stderr', 'error'],
  ['tty', 'tty'],
]);
const logFlags: ReadonlySet<string> = new Set([
  'follow',
  'previous',
  'timestamps',
  'insecureSkipTLSVerifyBackend',
]);

export class PodSubresources {
  readonly host: Host;
  private readonly config: Config;
  readonly store: RestStore;
  readonly storage: Storage;
  readonly watchCaches: WatchCaches;
  readonly admission: AdmissionChain;
  private readonly kubeletTls: TlsIdentity;
  private readonly kubelets = new Map<string, HttpClient>();

  constructor(parts: {
    host: Host;
    config: Config;
    store: RestStore;
    storage: Storage;
    watchCaches: WatchCaches;
    admission: AdmissionChain;
    kubeletTls: TlsIdentity;
  }) {
    this.host = parts.host;
    this.config = parts.config;
    this.store = parts.store;
    this.storage = parts.storage;
    this.watchCaches = parts.watchCaches;
    this.admission = parts.admission;
    this.kubeletTls = parts.kubeletTls;
  }

  *log(request: ApiRequest, target: Target): Task<HttpResponse | StreamReply> {
    checkLogOptions(request.info.query, target.name);

    const pod = yield* this.store.get(target);
    const container = this.chooseContainer(pod, request.info.query.get('container') ?? '');
    const node = nodeOf(pod);
    // An unscheduled pod has no log.
    if (node === '') return { status: 200, headers: { 'content-type': 'text/plain' }, body: '' };

    const { query: given } = request.info;
    const query = given.entries
      .filter(([name]) => name !== 'container' && !(logFlags.has(name) && !given.bool(name)))
      .map(([name, value]): readonly [string, string] => [
        name,
        logFlags.has(name) ? 'true' : value,
      ]);

    return yield* this.proxy(
      node,
      'GET',
      `/containerLogs/${target.namespace}/${target.name}/${container}`,
      query,
      'text/plain',
      request.info.query.bool('follow'),
    );
  }

  *exec(
    request: ApiRequest,
    target: Target,
    what: 'exec' | 'attach',
  ): Task<HttpResponse | StreamReply> {
    const pod = yield* this.store.get(target);
    yield* this.admitConnect(
      request,
      target,
      what === 'exec' ? 'PodExecOptions' : 'PodAttachOptions',
    );

    const container = this.chooseContainer(pod, request.info.query.get('container') ?? '');
    const phase = fieldsOf(pod['status'])['phase'];
    if (isTerminalPhase(phase))
      throw badRequest(
        `cannot exec into a container in a completed pod; current phase is ${String(phase)}`,
      );

    const node = nodeOf(pod);
    if (node === '') throw badRequest(`pod ${target.name} does not have a host assigned`);

    // The kubelet uses different parameter names and expects only the requested streams.
    const query = request.info.query.entries.flatMap(
      ([name, value]): readonly (readonly [string, string])[] => {
        if (name === 'container') return [];

        const flag = streamFlags.get(name);
        if (flag === undefined) return [[name, value]];
        return request.info.query.bool(name) ? [[flag, '1']] : [];
      },
    );

    return yield* this.proxy(
      node,
      'POST',
      `/${what}/${target.namespace}/${target.name}/${container}`,
      query,
      '',
      true,
    );
  }

  *portForward(request: ApiRequest, target: Target): Task<HttpResponse | StreamReply> {
    const pod = yield* this.store.get(target);
    yield* this.admitConnect(request, target, 'PodPortForwardOptions');

    const node = nodeOf(pod);
    if (node === '') throw badRequest(`pod ${target.name} does not have a host assigned`);
    return yield* this.proxy(
      node,
      'POST',
      `/portForward/${target.namespace}/${target.name}`,
      request.info.query.entries,
      '',
      true,
    );
  }

  /** A stream's options go through admission as an object of their own kind. */
  private *admitConnect(request: ApiRequest, target: Target, kind: string): Task<void> {
    const { query } = request.info;
    const flag = (name: string): object =>
      query.get(name) === undefined ? {} : { [name]: query.bool(name) };
    const container = query.get('container');
    const command = query.all('command');
    const options = {
      kind,
      apiVersion: 'v1',
      metadata: { name: target.name },
      ...flag('stdin'),
      ...flag('stdout'),
      ...flag('stderr'),
      ...flag('tty'),
      ...definedFields({ container, command: nonEmpty(command) }),
    };
    yield* this.admission.validate(
      admissionRequest(request, target, 'CONNECT', options as StoredObject, undefined),
      request,
    );
  }

  /**
   * nodes/proxy: proxies to the kubelet, or sends a plain HTTP request to another port on the node.
   */
  *nodeProxy(request: ApiRequest, target: Target): Task<HttpResponse | StreamReply> {
    const { scheme, name, port } = splitSchemeNamePort('node', target.name);
    const kubelet = this.kubeletAddress(name);
    const [ip, kubeletPort] = kubelet.split(':');
    if (port !== '' && port !== kubeletPort)
      return yield* this.plainProxy(request, scheme, `${ip}:${port}`);
    return yield* this.proxy(
      name,
      request.http.method,
      request.info.rest === '' ? '/' : request.info.rest,
      request.info.query.entries,
      '',
      false,
    );
  }

  /**
   * pods/proxy and services/proxy: sends a plain HTTP request to one of the workload's addresses.
   */
  *workloadProxy(request: ApiRequest, target: Target): Task<HttpResponse | StreamReply> {
    const kind = target.resource.declaration.resource === 'pods' ? 'pod' : 'service';
    const { scheme, name, port } = splitSchemeNamePort(kind, target.name);
    const object = yield* this.store.get({ ...target, name });
    const address =
      kind === 'pod'
        ? this.podEndpoint(object, port)
        : this.serviceEndpoint(object, port, target.name);
    if (address === undefined)
      throw serviceUnavailable(`no endpoints available for service "${name}"`);
    return yield* this.plainProxy(request, scheme, address);
  }

  private *plainProxy(request: ApiRequest, scheme: string, address: string): Task<HttpResponse> {
    const { info, http: asked } = request;
    const suffix = `${info.rest}${info.path.endsWith('/') ? '/' : ''}`;
    // Without the trailing slash, the root page's relative links would resolve outside the proxy
    // path.
    if (suffix === '' && (asked.method === 'GET' || asked.method === 'HEAD'))
      return {
        status: 301,
        headers: { location: `${info.path}/${queryText(info.query.entries)}` },
      };

    // Like upstream's proxy transport, do not verify the backend's certificate.
    const http = new HttpClient(this.host, address, {
      family: 'data',
      dialTimeoutMs: 10_000,
      ...(scheme === 'https' ? { tls: {} } : {}),
    });

    try {
      const { method, headers, body } = asked;
      const response = yield* http.call(
        {
          method,
          path: suffix === '' ? '/' : suffix,
          query: info.query.entries,
          headers,
          ...(body === undefined ? {} : { body }),
        },
        { timeoutMs: 30_000 },
      );

      return rewriteLinks(response, info.path.slice(0, info.path.length - suffix.length));
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      throw serviceUnavailable(`error trying to reach service: ${error.message}`);
    } finally {
      http.close();
    }
  }

  private podEndpoint(pod: StoredObject, port: string): string | undefined {
    const ip = String(fieldsOf(pod['status'])['podIP'] ?? '');
    const first = ((specOf(pod)['containers'] ?? []) as readonly Fields[]).flatMap(
      (each) => (each['ports'] ?? []) as readonly Fields[],
    )[0];

    return ip === ''
      ? undefined
      : `${ip}:${port === '' ? String(first?.['containerPort'] ?? 80) : port}`;
  }

  /** Without a port in the URL, only an unnamed one matches. `id` is the URL's `scheme:name:port`. */
  private serviceEndpoint(service: StoredObject, port: string, id: string): string {
    const { name } = service.metadata;
    const ports = (specOf(service)['ports'] ?? []) as readonly Fields[];
    const chosen = /^\d+$/.test(port)
      ? ports.find((each) => each['port'] === Number(port))
      : { name: port };
    if (chosen === undefined)
      throw serviceUnavailable(`no service port ${port} found for service "${name}"`);

    let hasEndpoints = false;
    const slices = this.watchCaches.cache('endpointslices').list(service.metadata.namespace ?? '');
    for (const slice of slices) {
      if (slice.metadata.labels?.['kubernetes.io/service-name'] !== service.metadata.name) continue;

      const target = ((slice['ports'] ?? []) as readonly Fields[]).find(
        (each) => (each['name'] ?? '') === (chosen['name'] ?? ''),
      );
      const endpoints = (slice['endpoints'] ?? []) as readonly Fields[];
      const ready = endpoints.filter((each) => fieldsOf(each['conditions'])['ready'] !== false);
      hasEndpoints ||= endpoints.length > 0;
      if (target === undefined || ready.length === 0) continue;

      const addresses = (ready[this.host.random.below(ready.length)] as Fields)[
        'addresses'
      ] as readonly string[];

      return `${addresses[0] ?? ''}:${String(target['port'])}`;
    }

    throw serviceUnavailable(`no endpoints available for service "${hasEndpoints ? id : name}"`);
  }

  private chooseContainer(pod: StoredObject, wanted: string): string {
    const spec = specOf(pod);
    const names = (list: string): string[] =>
      ((spec[list] ?? []) as readonly Fields[]).map((each) => String(each['name']));
    const main = names('containers');
    const all = [...main, ...names('initContainers'), ...names('ephemeralContainers')];
    if (wanted !== '') {
      if (!all.includes(wanted))
        throw badRequest(`container ${wanted} is not valid for pod ${pod.metadata.name}`);
      return wanted;
    }

    if (main.length === 1) return main[0] as string;
    if (main.length === 0)
      throw badRequest(`a container name must be specified for pod ${pod.metadata.name}`);

    const byDefault = pod.metadata.annotations?.['kubectl.kubernetes.io/default-container'];
    if (byDefault !== undefined && main.includes(byDefault)) return byDefault;

    const inits = names('initContainers');
    const initChoices =
      inits.length > 0 ? ` or one of the init containers: [${inits.join(' ')}]` : '';
    throw badRequest(
      `a container name must be specified for pod ${pod.metadata.name}, choose one of: [${main.join(' ')}]${initChoices}`,
    );
  }

  private *proxy(
    node: string,
    method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE' | 'HEAD' | 'OPTIONS',
    path: string,
    query: readonly (readonly [string, string])[],
    contentType: string,
    streaming: boolean,
  ): Task<HttpResponse | StreamReply> {
    const address = this.kubeletAddress(node);
    let client = this.kubelets.get(address);
    if (client === undefined)
      this.kubelets.set(
        address,
        (client = new HttpClient(this.host, address, {
          tls: this.kubeletTls,
          family: 'kubelet',
          dialTimeoutMs: 30_000,
          keepAlive: { idleMs: 30_000, timeoutMs: 15_000 },
          // We always dial by address, even for a host name, but the certificate must match what a
          // real server would dial.
          ...definedFields({
            serverName: this.config.kubeletPreferredAddressTypes[0]?.endsWith('IP')
              ? undefined
              : node,
          }),
        })),
      );

    let upstream: HttpStream;
    try {
      const open = () => client.open({ method, path, query }, { note: `${method} ${path}` });
      // A pooled connection is reset if the node has rebooted since. Dial again.
      upstream =
        (yield* ignoring(
          (error) => error instanceof NetworkError && error.code === 'ECONNRESET',
          open(),
        )) ?? (yield* open());
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;

      const verb = method.slice(0, 1) + method.slice(1).toLowerCase();
      throw internalError(
        `${verb === 'Get' ? `Get "https://${address}${path}${queryText(query)}": ` : 'error dialing backend: '}${error.message}`,
      );
    }

    const { response } = upstream;
    if (response.status < 200 || response.status > 206) {
      const text =
        typeof response.body === 'string'
          ? response.body.trim()
          : JSON.stringify(response.body ?? '');
      upstream.close();
      if (response.status === 500) throw internalError(text);
      if (response.status === 400) throw badRequest(text);
      if (response.status === 404) throw notFoundText(text);
      if (response.status === 401 || response.status === 403)
        throw refusedByKubelet(response.status, text);
      throw unknownError(text, response.status);
    }

    const headers = contentType === '' ? response.headers : { 'content-type': contentType };
    if (!upstream.open && response.body !== undefined)
      return { status: response.status, headers, body: response.body };
    if (!streaming) {
      const parts: unknown[] = response.body === undefined ? [] : [response.body];
      for (;;) {
        const part = yield* upstream.receive();
        if (part === undefined) break;
        parts.push(part);
      }

      return {
        status: response.status,
        headers,
        body: parts.every((part) => typeof part === 'string') ? parts.join('') : parts,
      };
    }

    const { host } = this;
    return {
      response: {
        status: response.status,
        headers,
        ...(response.body === undefined ? {} : { body: response.body }),
      },
      *run(stream) {
        try {
          // Either side may end the stream.
          yield* host.tasks.race(copy(upstream, stream), copy(stream, upstream));
        } finally {
          upstream.close();
        }
      },
    };
  }

  private kubeletAddress(name: string): string {
    const node = this.watchCaches.get('minions', '', name);
    if (node === undefined) throw notFound({ group: '', resource: 'nodes' }, name);

    const status = fieldsOf(node['status']);
    const addresses = (status['addresses'] ?? []) as readonly {
      readonly type: string;
      readonly address: string;
    }[];
    const port = Number(
      fieldsOf(fieldsOf(status['daemonEndpoints'])['kubeletEndpoint'])['Port'] ?? 10250,
    );

    for (const type of this.config.kubeletPreferredAddressTypes) {
      const found = addresses.find((each) => each.type === type);
      // Machine host names aren't in DNS here, so use addresses.
      if (found !== undefined && type.endsWith('IP')) return `${found.address}:${port}`;
    }

    const internal = addresses.find((each) => each.type === 'InternalIP');
    if (internal === undefined)
      throw internalError(
        `no preferred addresses found; known addresses: ${JSON.stringify(addresses)}`,
      );
    return `${internal.address}:${port}`;
  }
}

function* copy(from: HttpStream, to: HttpStream): Task<void> {
  for (;;) {
    let data: unknown;
    try {
      data = yield* from.receive();
    } catch (error) {
      if (error instanceof NetworkError) return;
      throw error;
    }

    if (data === undefined) return;
    to.send(data);
  }
}

/**
 * Parses a proxy target: `name`, `name:port` or `scheme:name:port`. Missing parts are empty. Throws
 * 400.
 */
function splitSchemeNamePort(
  kind: 'node' | 'pod' | 'service',
  id: string,
): { readonly scheme: string; readonly name: string; readonly port: string } {
  const parts = id.split(':');
  const [scheme = '', name = '', port = ''] = parts.length === 3 ? parts : ['', ...parts];
  if (parts.length > 3 || name === '' || !['', 'http', 'https'].includes(scheme))
    throw badRequest(`invalid ${kind} request ${JSON.stringify(id)}`);
  return { scheme, name, port };
}

const nodeOf = (pod: StoredObject): string => String(specOf(pod)['nodeName'] ?? '');
const queryText = (query: readonly (readonly [string, string])[]): string =>
  query.length === 0 ? '' : `?${query.map(([name, value]) => `${name}=${value}`).join('&')}`;

function notFoundText(text: string): ApiError {
  return failure(404, 'NotFound', `the server could not find the requested resource ( ${text})`, {
    causes: [{ reason: 'UnexpectedServerResponse', message: text }],
  });
}
