// nginx-ingress-controller: routes requests to the pods behind the Services referenced by Ingresses
// of its class, and rejects conflicting Ingresses.
import { logIgnoredFlags } from '#client/settings/ignored-flags.ts';
import type { Secret } from '#api/generated/core-v1.ts';
import type {
  Ingress,
  IngressClass,
  IngressLoadBalancerIngress,
} from '#api/generated/networking-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { byteLengthOf } from '#lib/byte-text.ts';
import { formatTime } from '#lib/time.ts';
import { isRequestError } from '#client/api-error.ts';
import type { ApiClient } from '#client/contract.ts';
import { jsonResponse, textResponse } from '#wire/http/http-responses.ts';
import type { IngressEvent } from './events.ts';
import { createEventRecorder } from '#client/event-recorder.ts';
import { type Flags, parseFlags } from '#client/flags.ts';
import { startInformer, type RunningInformer, waitForSync } from '#client/informer.ts';
import { klog } from '#client/klog.ts';
import { loadInClusterConfig } from '#client/kubeconfig.ts';
import { refs } from '#client/resources.ts';
import { createApiClient } from '#client/rest-client.ts';
import type { Host, Program } from '#kernel/host.ts';
import { splitAddress } from '#kernel/network/cidr.ts';
import type { Task } from '#kernel/task.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import { serveHttp, type ServeOptions } from '#wire/http/http-server.ts';
import { formatBody } from '#wire/http/http-text.ts';
import { coversName, loadKeyPair } from '#wire/security/tls-handshake.ts';
import type { KeyPair } from '#wire/security/tls.ts';
import { imageProgram } from '#images/image-content.ts';
import {
  admitsClient,
  annotation,
  checkPassword,
  choosesCanary,
  findIgnored,
  findRefusing,
  findSticky,
  isTooLarge,
  readAccount,
  startSession,
} from './annotations.ts';
import { Balancer } from './balancer.ts';
import {
  computeRoutes,
  explainNoRoute,
  findCanary,
  findClash,
  findRoute,
  matchesHost,
  rewritePath,
  type Route,
} from './routes.ts';
import {
  issueDefaultCertificate,
  keyPairOf,
  queryText,
  reportRoute,
  traceClientError,
} from '#client/service-proxy.ts';
import { notSimulated, notSimulatedReason } from '#lib/not-simulated.ts';

/**
 * Flags that we accept. The last three are in every manifest, but the ConfigMap isn't read
 * (docs/limits.md).
 */
const knownFlags =
  /^(controller-class|publish-service|validating-webhook(-certificate|-key)?|watch-ingress-without-class|v|configmap|election-id|ingress-class)$/;
const legacyClass = 'kubernetes.io/ingress.class';

const reasons = {
  308: 'Permanent Redirect',
  401: 'Authorization Required',
  403: 'Forbidden',
  404: 'Not Found',
  413: 'Request Entity Too Large',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
};

function errorPage(
  status: keyof typeof reasons,
  headers: HttpResponse['headers'] = {},
): HttpResponse {
  const title = `${status} ${reasons[status]}`;
  const body = `<body>\n<center><h1>${title}</h1></center>\n<hr><center>nginx</center>\n</body>`;
  return {
    status,
    headers: { 'content-type': 'text/html', ...headers },
    body: `<html>\n<head><title>${title}</title></head>\n${body}\n</html>\n`,
  };
}

interface Answer {
  readonly response: HttpResponse;
  /** The pod that handled the request. */
  readonly upstream?: string;
  readonly canary?: Route | undefined;
}

const targetOf = ({ namespace, backend: { service } }: Route) =>
  [`${namespace}/${service?.name}`, service?.port ?? {}] as const;

const ruleOf = ({ ingress, host, path, isDefault }: Route, service?: string) => ({
  route: `Ingress/${ingress}`,
  match: isDefault ? '' : host + path,
  service,
});

/** `default-web-80` */
function upstreamName(route: Route | undefined): string | undefined {
  const service = route?.backend.service;
  return service === undefined
    ? undefined
    : `${route?.namespace}-${service.name}-${service.port?.name ?? service.port?.number}`;
}

class Controller {
  readonly #host: Host;
  readonly #flags: Flags;
  readonly #client: ApiClient;
  readonly #ingresses: RunningInformer<Ingress>;
  readonly #classes: RunningInformer<IngressClass>;
  readonly #proxy: Balancer;
  readonly #secrets: RunningInformer<Secret>;
  #routes: readonly Route[] | undefined;

  constructor(host: Host, args: readonly string[]) {
    this.#host = host;
    this.#flags = parseFlags(args, []);

    const { server, tls, tokenFile } = loadInClusterConfig(host);
    this.#client = createApiClient(host, {
      server,
      tls,
      tokenFile,
      userAgent: 'nginx-ingress-controller',
    });

    const onError = (message: string): void =>
      klog(host, 'E', 'reflector.go:205', 'Failed to watch', { err: message });
    this.#ingresses = startInformer(host, this.#client, refs.ingresses, { onError });
    this.#classes = startInformer(host, this.#client, refs.ingressClasses, { onError });
    this.#secrets = startInformer(host, this.#client, refs.secrets, { onError });
    this.#proxy = new Balancer(host, this.#client, { onError, errorPage });
  }

  *run(): Task<void> {
    const host = this.#host;
    host.output.write(
      '-------------------------------------------------------------------------------\nNGINX Ingress controller\n' +
        '  Release:       v1.15.1\n-------------------------------------------------------------------------------\n\n',
    );
    yield* waitForSync(
      this.#ingresses,
      this.#classes,
      this.#secrets,
      this.#proxy.services,
      this.#proxy.slices,
    );
    host.tasks.spawn('sync endpoints', this.#proxy.sync());

    const forget = (): void => void (this.#routes = undefined);
    this.#classes.onChange(forget);

    const recorder = createEventRecorder(host, this.#client, {
      component: 'nginx-ingress-controller',
    });
    this.#ingresses.onChange(({ type, object }) => {
      forget();
      if (type === 'delete' || !this.#isOurs(object)) return;

      const subject = { ...object, apiVersion: 'networking.k8s.io/v1', kind: 'Ingress' };
      recorder.event(subject, 'Normal', 'Sync', 'Scheduled for sync');

      const ignored = findIgnored(object.metadata.annotations);
      if (ignored.length > 0)
        recorder.event(subject, 'Warning', notSimulatedReason, notSimulated(ignored.join(', ')));
      if (type !== 'add') return;

      const ingress = `${object.metadata.namespace ?? ''}/${object.metadata.name}`;
      klog(host, 'I', 'store.go:443', 'Found valid IngressClass', { ingress });
      host.trace.emit<IngressEvent>({ type: 'ingress.taken', ingress });
    });
    klog(host, 'I', 'nginx.go:339', 'Starting NGINX process');
    this.#listen(80, (request, remote) => this.#forward(request, remote, 'http'));

    const tls = {
      own: issueDefaultCertificate(host, 'Kubernetes Ingress Controller Fake Certificate'),
      ownFor: this.#certificateFor,
    };
    this.#listen(443, (request, remote) => this.#forward(request, remote, 'https'), { tls });
    this.#listen(10254, function* ({ path }) {
      const isKnown = path === '/healthz' || path === '/metrics';
      return textResponse(isKnown ? 200 : 404, isKnown ? 'ok' : '404 page not found\n');
    });

    const webhook = /:(\d+)$/.exec(this.#flags.get('validating-webhook') ?? '')?.[1];
    if (webhook !== undefined) {
      const own = loadKeyPair(
        host,
        this.#flags.get('validating-webhook-certificate') ?? '',
        this.#flags.get('validating-webhook-key') ?? '',
      );
      this.#listen(Number(webhook), (request) => this.#review(request), { tls: { own } });
    }

    for (;;) {
      yield* this.#publishAddresses();
      yield* host.clock.sleep(10_000);
    }
  }

  #listen(
    port: number,
    answer: (request: HttpRequest, remote: string) => Task<HttpResponse>,
    options: ServeOptions = {},
  ): void {
    const listener = this.#host.network.listen(`:${port}`, { family: 'data' });
    this.#host.tasks.spawn(
      `port ${port}`,
      serveHttp(this.#host, listener, (request, peer) => answer(request, peer.remote), options),
    );
  }

  /** Ignores ingresses of other classes. */
  #isOurs = ({ metadata, spec }: Ingress): boolean => {
    const name = spec.ingressClassName ?? metadata.annotations?.[legacyClass];
    const controller = this.#flags.get('controller-class') ?? 'k8s.io/ingress-nginx';
    if (name === undefined) return this.#flags.bool('watch-ingress-without-class');

    const found = this.#classes.get(name);
    return found === undefined
      ? metadata.annotations?.[legacyClass] === 'nginx'
      : found.spec.controller === controller;
  };

  /** The keys of the Secrets that Ingresses specify for a host. */
  #secretsFor(name: string): readonly string[] {
    return this.#ingresses
      .list()
      .filter(this.#isOurs)
      .flatMap(({ metadata, spec }) =>
        (spec.tls ?? [])
          .filter(
            ({ hosts }) =>
              hosts?.some((each) => matchesHost(each, name)) ??
              spec.rules?.some(({ host }) => host === name),
          )
          .map(({ secretName }) => `${metadata.namespace}/${secretName}`),
      );
  }

  /** A secret whose certificate is for another name is ignored. */
  #certificateFor = (name: string): KeyPair | undefined =>
    this.#secretsFor(name)
      .map((key) => keyPairOf(this.#secrets.get(key)))
      .find((pair) => pair !== undefined && coversName(pair.certificate, name));

  *#forward(request: HttpRequest, remote: string, scheme: string): Task<HttpResponse> {
    this.#routes ??= computeRoutes(this.#ingresses.list().filter(this.#isOurs));

    const name = request.headers['host'] ?? '';
    const route = findRoute(this.#routes, name, request.path);
    const startedMs = this.#host.clock.nowMs();
    const refusal =
      route === undefined ? errorPage(404) : this.#refuse(route, request, remote, scheme);
    if (refusal)
      reportRoute(this.#host, request, { kind: 'Ingress', rule: route && ruleOf(route) });

    const {
      response,
      upstream = '-',
      canary,
    }: Answer = refusal === undefined
      ? yield* this.#ask(route as Route, request, remote, scheme)
      : { response: refusal };
    const tookS = ((this.#host.clock.nowMs() - startedMs) / 1000).toFixed(3);
    const user = readAccount(request.headers)?.[0] ?? '-';
    // As in the real log, a canary's requests list the main backend first and the canary second.
    this.#host.output.write(
      `${splitAddress(remote).ip} - ${user} [${formatTime(this.#host.clock.wallMs())}] "${request.method} ${request.path} HTTP/1.1" ${response.status} ${formatBody(response.body).length} "-" "${request.headers['user-agent'] ?? '-'}" 0 ${tookS} [${upstreamName(route) ?? 'upstream-default-backend'}] [${upstreamName(canary) ?? ''}] ${upstream}\n`,
    );
    traceClientError(this.#host, response, () => {
      if (route === undefined) return explainNoRoute(this.#routes ?? [], name);

      const { ingress, annotations, backend } = canary ?? route;
      const ref = `Ingress/${ingress}`;
      if (refusal !== undefined)
        return {
          reason: 'annotation',
          route: ref,
          annotation: findRefusing(annotations, refusal.status),
        };
      return {
        reason: 'backend',
        route: ref,
        service: backend.service?.name ?? '',
        path: rewritePath(route, request.path),
      };
    });

    return response;
  }

  /** nginx's own response, if the request can't be forwarded to a pod. */
  #refuse(
    { annotations, namespace }: Route,
    request: HttpRequest,
    remote: string,
    scheme: string,
  ): HttpResponse | undefined {
    const name = (request.headers['host'] ?? '').replace(/:\d+$/, '');
    if (isTooLarge(annotations, byteLengthOf(formatBody(request.body)))) return errorPage(413);

    const wantsHttps =
      annotation(annotations, 'force-ssl-redirect') === 'true' ||
      (this.#secretsFor(name).length > 0 && annotation(annotations, 'ssl-redirect') !== 'false');
    if (scheme === 'http' && wantsHttps)
      return errorPage(308, { location: `https://${name}${request.path}${queryText(request)}` });
    if (!admitsClient(annotations, splitAddress(remote).ip)) return errorPage(403);
    if (annotation(annotations, 'auth-type') === undefined) return undefined;

    const secret = (annotation(annotations, 'auth-secret') ?? '').replace(`${namespace}/`, '');
    const status = checkPassword(
      annotations,
      this.#secrets.get(`${namespace}/${secret}`)?.data,
      request.headers,
    );
    if (status === 500)
      this.#host.output.error(
        `Terrarium checks only $apr1$, {SHA} and {PLAIN} passwords in the secret ${secret}\n`,
      );
    if (status === 401)
      return errorPage(401, {
        'www-authenticate': `Basic realm="${annotation(annotations, 'auth-realm') ?? ''}"`,
      });
    return status === undefined ? undefined : errorPage(status);
  }

  *#ask(route: Route, request: HttpRequest, remote: string, scheme: string): Task<Answer> {
    const { headers } = request;
    const stickyIn = (each: Route): string | undefined =>
      findSticky(route.annotations, headers, this.#proxy.endpointsOf(...targetOf(each)));
    const candidate = findCanary(this.#routes ?? [], route);
    // A session sticks to its pod, whether or not that is a canary.
    const isCanary =
      candidate !== undefined &&
      stickyIn(route) === undefined &&
      (stickyIn(candidate) !== undefined ||
        choosesCanary(candidate.annotations, headers, (below) => this.#host.random.below(below)));
    const canary = isCanary ? candidate : undefined;
    const sticky = stickyIn(canary ?? route);
    const changed = {
      ...request,
      path: rewritePath(route, request.path),
      headers: { ...headers, 'x-forwarded-proto': scheme },
    };
    const [service, port] = targetOf(canary ?? route);
    reportRoute(this.#host, request, { kind: 'Ingress', rule: ruleOf(canary ?? route, service) });

    const [upstream, response] = yield* this.#proxy.forward(service, port, changed, remote, sticky);
    const cookie =
      upstream !== sticky && upstream !== '-'
        ? startSession(route.annotations, route.path, upstream)
        : undefined;

    return {
      upstream,
      canary,
      response: {
        ...response,
        headers: { ...response.headers, ...definedFields({ 'set-cookie': cookie }) },
      },
    };
  }

  *#review({ body }: HttpRequest): Task<HttpResponse> {
    const review = (typeof body === 'string' ? JSON.parse(body) : body) as {
      readonly request?: { readonly uid: string; readonly object?: Ingress };
    };
    const ingress = review.request?.object;
    const problem =
      ingress === undefined || !this.#isOurs(ingress)
        ? undefined
        : findClash(ingress, this.#ingresses.list().filter(this.#isOurs));
    const verdict =
      problem === undefined
        ? { allowed: true }
        : { allowed: false, status: { code: 400, message: problem } };

    return jsonResponse(200, {
      ...review,
      request: undefined,
      response: { uid: review.request?.uid, ...verdict },
    });
  }

  /**
   * Sets the Ingresses' addresses to those that the controller was given, or to those of the
   * Service that publishes it.
   */
  *#publishAddresses(): Task<void> {
    const service = this.#proxy.services.get(this.#flags.get('publish-service') ?? '');
    const balanced = service?.status?.loadBalancer?.ingress ?? [];
    const outside = (service?.spec.externalIPs ?? []).map((ip) => ({ ip }));
    const own =
      service?.spec.type === 'NodePort' || service?.spec.type === 'ClusterIP'
        ? [{ ip: service.spec.clusterIP ?? '' }]
        : [];
    const given = this.#flags
      .get('publish-status-address')
      ?.split(',')
      .map((ip) => ({ ip }));
    const addresses = (given ?? [...balanced, ...outside, ...own]).map(
      ({ ip, hostname }: IngressLoadBalancerIngress) =>
        ip === undefined ? { hostname: hostname ?? '' } : { ip },
    );

    for (const ingress of this.#ingresses.list().filter(this.#isOurs)) {
      const before = (ingress.status?.loadBalancer?.ingress ?? [])
        .map(({ ip, hostname }) => ip ?? hostname)
        .join();
      if (before === addresses.map((each) => Object.values(each)[0]).join()) continue;

      const { name, namespace = '' } = ingress.metadata;
      try {
        const status = { loadBalancer: { ingress: addresses } };
        yield* this.#client.updateStatus<Ingress>(refs.ingresses, namespace, {
          ...ingress,
          status,
        });
        klog(this.#host, 'I', 'status.go:304', 'updating Ingress status', {
          namespace,
          ingress: name,
        });
      } catch (error) {
        if (!isRequestError(error)) throw error;
        klog(this.#host, 'W', 'status.go:309', 'error updating ingress rule', {
          err: error.message,
        });
      }
    }
  }
}

const controller: Program = {
  name: imageProgram('nginx-ingress-controller'),
  *main(host, args) {
    host.usage.memoryBytes = 90 << 20;

    const terminate = host.signals.catchTerminate();
    logIgnoredFlags(host, 'ingress-nginx', args, knownFlags);
    host.tasks.spawn('controller', new Controller(host, args).run());
    yield* terminate.wait();
    yield* host.clock.sleep(1000);
    return 0;
  },
};

/** The preStop hook. It returns once nginx has served its last request. */
const waitShutdown: Program = {
  name: imageProgram('wait-shutdown'),
  *main(host) {
    yield* host.clock.sleep(1000);
    return 0;
  },
};

export const ingressController: readonly Program[] = [controller, waitShutdown];
