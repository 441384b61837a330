// Shared by ingress and gateway controllers: forwards HTTP requests straight to the ready pods of a
// Service, in round-robin order.
import type { Secret, Service, ServicePort } from '#api/generated/core-v1.ts';
import type { EndpointSlice } from '#api/generated/discovery-v1.ts';
import type { ServiceBackendPort } from '#api/generated/networking-v1.ts';
import { decodeBase64 } from '#lib/base64.ts';
import type { Host } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { HttpClient } from '#wire/http/http-client.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import {
  decodeCertificates,
  decodePrivateKey,
  issueCertificate,
  publicKeyOf,
} from '#wire/security/tls-handshake.ts';
import type { KeyPair } from '#wire/security/tls.ts';
import type { ApiClient } from './contract.ts';
import type { ClientEvent, RouteFailure, RouteReport } from './events.ts';
import { type RunningInformer, startInformer } from './informer.ts';
import { refs } from './resources.ts';

/**
 * 502: the pod refused or reset the connection. 503: no pod is ready. 504: the pod didn't respond
 * in time.
 */
type ProxyFailure = 502 | 503 | 504;

export interface ProxyOptions {
  errorPage(status: ProxyFailure): HttpResponse;
  /** Called when a watch fails. */
  onError(message: string): void;
  /** How many endpoints a request may be sent to, if its connections fail. Defaults to one. */
  readonly tries?: number;
}

const serviceOf = ({ metadata }: EndpointSlice): string =>
  `${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`;

/** Watches the Services and their ready pods. */
export class ServiceEndpoints {
  readonly services: RunningInformer<Service>;
  readonly slices: RunningInformer<EndpointSlice>;

  constructor(host: Host, client: ApiClient, onError: ProxyOptions['onError']) {
    this.services = startInformer(host, client, refs.services, { onError });
    this.slices = startInformer(host, client, refs.endpointSlices, {
      onError,
      indexers: { service: (slice) => [serviceOf(slice)] },
    });
  }

  /** `service` is `namespace/name`. */
  findPort(service: string, { name, number }: ServiceBackendPort): ServicePort | undefined {
    return this.services
      .get(service)
      ?.spec.ports?.find((each) =>
        name === undefined ? each.port === number : each.name === name,
      );
  }

  /** The `ip:port` of the ready pods. */
  endpointsOf(service: string, port: ServiceBackendPort): readonly string[] {
    return this.endpointsIn(this.slices.byIndex('service', service), service, port);
  }

  /** Like `endpointsOf`, according to these slices, which may include those of other Services. */
  protected endpointsIn(
    slices: readonly EndpointSlice[],
    service: string,
    port: ServiceBackendPort,
  ): readonly string[] {
    const wanted = this.findPort(service, port);
    if (wanted === undefined) return [];
    return slices.flatMap((slice) => {
      if (serviceOf(slice) !== service) return [];

      const target = slice.ports?.find((each) => (each.name ?? '') === (wanted.name ?? ''))?.port;
      const ready = (slice.endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
      return target === undefined
        ? []
        : ready.flatMap(({ addresses }) => addresses.map((address) => `${address}:${target}`));
    });
  }
}

export class ServiceProxy extends ServiceEndpoints {
  readonly #host: Host;
  readonly #errorPage: ProxyOptions['errorPage'];
  readonly #tries: number;
  readonly #turns = new Map<string, number>();

  constructor(host: Host, client: ApiClient, { errorPage, onError, tries = 1 }: ProxyOptions) {
    super(host, client, onError);
    this.#host = host;
    this.#errorPage = errorPage;
    this.#tries = tries;
  }

  /**
   * `service` is `namespace/name`. `remote` (the client) and the returned endpoint are `ip:port`;
   * the latter is the last one tried, or `-`. `chosen` replaces the first endpoint in the rotation.
   */
  *forward(
    service: string,
    port: ServiceBackendPort,
    request: HttpRequest,
    remote: string,
    chosen?: string,
  ): Task<[endpoint: string, HttpResponse]> {
    for (let tried = 1; ; tried++) {
      const endpoint = (tried === 1 ? chosen : undefined) ?? this.#nextEndpoint(service, port);
      if (endpoint === undefined) return ['-', this.#errorPage(503)];
      try {
        return [endpoint, yield* this.#send(endpoint, request, remote)];
      } catch (error) {
        if (!(error instanceof NetworkError)) throw error;
        if (tried >= this.#tries || !canRetry(request, error))
          return [endpoint, this.#errorPage(error.code === 'ETIMEDOUT' ? 504 : 502)];
      }
    }
  }

  #nextEndpoint(service: string, port: ServiceBackendPort): string | undefined {
    const endpoints = this.endpointsOf(service, port);
    if (endpoints.length === 0) return undefined;

    const turn = this.#turns.get(service) ?? 0;
    this.#turns.set(service, turn + 1);
    return endpoints[turn % endpoints.length];
  }

  /** Throws NetworkError. */
  *#send(endpoint: string, request: HttpRequest, remote: string): Task<HttpResponse> {
    const client = new HttpClient(this.#host, endpoint, {
      family: 'data',
      timeoutMs: 60_000,
      dialTimeoutMs: 5000,
    });
    const address = remote.slice(0, remote.lastIndexOf(':'));
    const forwarded = {
      'x-forwarded-for': address,
      'x-real-ip': address,
      'x-forwarded-host': request.headers['host'] ?? '',
    };

    try {
      const response = yield* client.call({
        ...request,
        headers: { ...request.headers, ...forwarded },
      });

      // The visitors send `Via`, to tell the app's responses from the controller's own.
      if (request.headers['via'] === undefined) return response;
      return { ...response, headers: { ...response.headers, via: '1.1 controller' } };
    } finally {
      client.close();
    }
  }
}

/** A request that isn't idempotent is retried only if it was never sent. */
const canRetry = ({ method }: HttpRequest, { message }: NetworkError): boolean =>
  !['POST', 'PATCH', 'LOCK'].includes(method) || message.startsWith('dial ');

/** Call it before the request is forwarded or answered. */
export function reportRoute(
  host: Host,
  { headers, path }: HttpRequest,
  choice: Pick<RouteReport, 'kind' | 'gateway' | 'rule'>,
): void {
  host.trace.report<RouteReport>({
    type: 'route.chosen',
    host: headers['host'] ?? '',
    path,
    ...choice,
  });
}

/** Traces the reason for a 4xx response. Call it just before the response is sent. */
export function traceClientError(
  host: Host,
  { status }: HttpResponse,
  explain: () => RouteFailure,
): void {
  if (status >= 400 && status < 500)
    host.trace.emit<ClientEvent>({ type: 'route.failed', failure: explain() });
}

/** The certificate and key in a TLS Secret. Undefined if either is missing or they don't match. */
export function keyPairOf(secret: Secret | undefined): KeyPair | undefined {
  const [certificate] = decodeCertificates(decodeBase64(secret?.data?.['tls.crt'] ?? '') ?? '');
  const privateKey = decodePrivateKey(decodeBase64(secret?.data?.['tls.key'] ?? '') ?? '');
  return privateKey !== undefined && certificate?.publicKey === publicKeyOf(privateKey)
    ? { certificate, privateKey }
    : undefined;
}

/** The self-signed certificate for hosts that have no secret. It is valid for a year. */
export function issueDefaultCertificate(host: Host, commonName: string): KeyPair {
  const notBeforeMs = host.clock.wallMs();
  return issueCertificate(host.random, {
    commonName,
    notBeforeMs,
    notAfterMs: notBeforeMs + 365 * 86_400_000,
  });
}

/** The query of a request with its `?`, or ''. */
export const queryText = ({ query }: HttpRequest): string =>
  query.length === 0
    ? ''
    : `?${query.map((pair) => pair.map(encodeURIComponent).join('=')).join('&')}`;
