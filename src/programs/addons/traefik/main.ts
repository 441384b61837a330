// Traefik as a Gateway API controller: one process watches Gateways and HTTPRoutes, writes their
// status and proxies their requests.
import { logIgnoredFlags } from '#client/settings/ignored-flags.ts';
import type { ApiObject, Json } from '#api/meta/object.ts';
import { equal } from '#lib/json.ts';
import { formatTime } from '#lib/time.ts';
import { attempt, connect } from '#client/cloud-controller.ts';
import type { ApiClient } from '#client/contract.ts';
import { runController } from '#client/controller.ts';
import type { RouteFailure } from '#client/events.ts';
import { type Flags, parseFlags } from '#client/flags.ts';
import { startInformer } from '#client/informer.ts';
import { everyClassVariable } from '#api/add-ons/gateway-class.ts';
import { refs, v1 } from '#client/resources.ts';
import {
  issueDefaultCertificate,
  keyPairOf,
  reportRoute,
  ServiceProxy,
  traceClientError,
} from '#client/service-proxy.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { textResponse } from '#wire/http/http-responses.ts';
import { serveHttp, type ServeOptions } from '#wire/http/http-server.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import type { KeyPair } from '#wire/security/tls.ts';
import { imageProgram } from '#images/image-content.ts';
import { imageServer } from '#images/image-server.ts';
import {
  attachedRoutes,
  isOwnClass,
  ownGateways,
  type Resources,
  validateBackend,
  validateCertificate,
  validateListener,
} from './attachment.ts';
import {
  type Gateway,
  type GatewayClass,
  group,
  type HttpRoute,
  type Listener,
  type Reference,
  type ReferenceGrant,
  targetOf,
} from './gateway-api.ts';
import {
  chooseBackend,
  chooseRule,
  explainNoRule,
  refOfRoute,
  computeRedirect,
  coversHost,
  filterRequest,
  filterResponse,
  hostOf,
  nameMatch,
  rankHost,
  type Choice,
} from './routing.ts';
import { computeClassStatus, computeGatewayStatus, computeRouteStatus } from './status.ts';

const knownFlags =
  /^(ping|entrypoints\.[^.]+\.address|providers\.kubernetesgateway(\.statusaddress\.service\.name(space)?)?)$/;
const provider = 'providers.kubernetesgateway';
const pingPort = 8080;
const bodies = {
  200: 'OK',
  404: '404 page not found\n',
  500: '',
  502: 'Bad Gateway',
  503: 'no available server\n',
  504: 'Gateway Timeout',
};
const page = (status: keyof typeof bodies): HttpResponse => textResponse(status, bodies[status]);

class Controller {
  readonly #host: Host;
  readonly #flags: Flags;
  readonly #client: ApiClient;
  readonly #proxy: ServiceProxy;
  readonly #informers;
  readonly #resources: Resources;
  readonly #turns = new WeakMap<Reference, number>();

  constructor(host: Host, flags: Flags, ports: readonly number[]) {
    const client = connect(host, flags, 'traefik');
    const onError = (message: string): void => this.#log(`ERR Failed to watch: ${message}`);
    this.#host = host;
    this.#flags = flags;
    this.#client = client;
    this.#proxy = new ServiceProxy(host, client, { errorPage: page, onError });
    this.#informers = {
      classes: startInformer<GatewayClass>(host, client, v1('gatewayclasses', group), { onError }),
      gateways: startInformer<Gateway>(host, client, v1('gateways', group), { onError }),
      routes: startInformer<HttpRoute>(host, client, v1('httproutes', group), { onError }),
      grants: startInformer<ReferenceGrant>(
        host,
        client,
        { group, version: 'v1beta1', resource: 'referencegrants' },
        { onError },
      ),
      namespaces: startInformer(host, client, refs.namespaces, { onError }),
      secrets: startInformer(host, client, refs.secrets, { onError }),
      services: this.#proxy.services,
    };

    const servesEveryClass = host.env[everyClassVariable] === 'true';
    this.#resources = { ...this.#informers, ports, servesEveryClass };
  }

  #log(text: string): void {
    this.#host.output.write(`${formatTime(this.#host.clock.wallMs())} ${text}\n`);
  }

  *run(): Task<void> {
    this.#log('INF Starting provider *gateway.Provider');

    const fallback = issueDefaultCertificate(this.#host, 'TRAEFIK DEFAULT CERT');
    for (const port of new Set([...this.#resources.ports, pingPort])) this.#listen(port, fallback);
    yield* runController(this.#host, {
      name: 'traefik',
      watches: Object.values(this.#informers),
      reconcile: () => this.#writeStatuses(),
    });
  }

  #listen(port: number, own: KeyPair): void {
    const host = this.#host;
    const tls = { own, ownFor: (name: string) => this.#certificateFor(port, name) };
    const isSecure = (): boolean =>
      ownGateways(this.#resources).some(({ spec }) =>
        spec.listeners.some((each) => each.port === port && each.protocol === 'HTTPS'),
      );
    // The getter is evaluated for each new connection, because listeners can change.
    const options: ServeOptions = {
      get tls() {
        return isSecure() ? tls : undefined;
      },
    };
    const socket = host.network.listen(`:${port}`, { family: 'data' });
    host.tasks.spawn(
      `port ${port}`,
      serveHttp(
        host,
        socket,
        (request, { remote }) => this.#answer(port, request, remote),
        options,
      ),
    );
  }

  /**
   * Of the valid listeners for a host, those with the most specific hostname. Several Gateways may
   * share a port.
   */
  #listenersFor(port: number, name: string): readonly (readonly [Gateway, Listener])[] {
    const resources = this.#resources;
    const found = ownGateways(resources).flatMap((gateway) =>
      gateway.spec.listeners
        .filter((each) => each.port === port && coversHost(each.hostname ?? '', name))
        .filter(
          (each) =>
            (validateListener(resources, each) ?? validateCertificate(resources, gateway, each)) ===
            undefined,
        )
        .map((each) => [gateway, each] as const),
    );
    const best = Math.max(...found.map(([, { hostname }]) => rankHost(hostname)));
    return found.filter(([, { hostname }]) => rankHost(hostname) === best);
  }

  #certificateFor(port: number, name: string): KeyPair | undefined {
    const [gateway, listener] = this.#listenersFor(port, name)[0] ?? [];
    const ref = listener?.tls?.certificateRefs?.[0];
    return gateway && ref && keyPairOf(this.#resources.secrets.get(targetOf(gateway, ref)));
  }

  *#answer(port: number, request: HttpRequest, remote: string): Task<HttpResponse> {
    if (port === pingPort && request.path === '/ping' && this.#flags.bool('ping')) return page(200);

    const listeners = this.#listenersFor(port, hostOf(request));
    const routes = listeners.flatMap((each) => attachedRoutes(this.#resources, ...each));
    const listener = listeners[0]?.[1];
    const choice = chooseRule(routes, request);
    const report = (service?: string) => this.#reportChoice(request, listeners, choice, service);
    if (listener === undefined || choice === undefined) {
      report();

      const notFound = page(404);
      traceClientError(this.#host, notFound, () =>
        listener === undefined ? this.#explainNoListener() : explainNoRule(routes, hostOf(request)),
      );

      return notFound;
    }

    const redirect = computeRedirect(choice, listener, request);
    if (redirect !== undefined) {
      report();
      return filterResponse(choice, redirect);
    }

    const backend = chooseBackend(choice.rule, this.#turns);
    report(backend && targetOf(choice.route, backend));
    if (
      backend?.port === undefined ||
      validateBackend(this.#resources, choice.route, backend) !== undefined
    )
      return page(500);

    const changed = filterRequest(choice, {
      ...request,
      headers: { ...request.headers, 'x-forwarded-proto': listener.protocol.toLowerCase() },
    });
    const [, response] = yield* this.#proxy.forward(
      targetOf(choice.route, backend),
      { number: backend.port },
      changed,
      remote,
    );
    traceClientError(this.#host, response, () => ({
      reason: 'backend',
      route: refOfRoute(choice.route),
      service: backend.name,
      path: changed.path,
    }));

    return filterResponse(choice, response);
  }

  #reportChoice(
    request: HttpRequest,
    listeners: readonly (readonly [Gateway, Listener])[],
    choice: Choice | undefined,
    service: string | undefined,
  ): void {
    const [gateway] =
      listeners.find(
        (each) => !choice || attachedRoutes(this.#resources, ...each).includes(choice.route),
      ) ?? [];

    reportRoute(this.#host, request, {
      kind: 'HTTPRoute',
      gateway: gateway && `Gateway/${gateway.metadata.namespace}/${gateway.metadata.name}`,
      rule: choice && { route: refOfRoute(choice.route), match: nameMatch(choice.match), service },
    });
  }

  #explainNoListener(): RouteFailure {
    const candidates = ownGateways(this.#resources).flatMap(({ metadata, spec }) =>
      spec.listeners.map(({ hostname = '*', port }) => ({
        route: `Gateway/${metadata.namespace}/${metadata.name}`,
        value: `${hostname}:${port}`,
      })),
    );

    return { reason: 'listener', candidates };
  }

  /** Writes every status that has changed. Returns a retry delay if a write failed. */
  *#writeStatuses(): Task<number | undefined> {
    const resources = this.#resources;
    const now = formatTime(this.#host.clock.wallMs());
    const key = ['namespace', 'name']
      .map((part) => this.#flags.get(`${provider}.statusaddress.service.${part}`))
      .join('/');
    const published = resources.services.get(key);
    const classes = resources.classes.list().filter((each) => isOwnClass(resources, each));
    const wanted = [
      ...classes.map((each) => ['gatewayclasses', each, computeClassStatus(each, now)] as const),
      ...ownGateways(resources).map(
        (each) =>
          ['gateways', each, computeGatewayStatus(resources, each, published, now)] as const,
      ),
      ...resources.routes
        .list()
        .map((each) => ['httproutes', each, computeRouteStatus(resources, each, now)] as const),
    ];
    let retryMs: number | undefined;
    for (const [resource, object, status] of wanted) {
      if (status === undefined || equal(object.status as Json, status as Json)) continue;

      const changed = { ...object, status };
      const problem = yield* attempt(
        this.#client.updateStatus<ApiObject>(
          v1(resource, group),
          object.metadata.namespace ?? '',
          changed,
        ),
      );
      if (problem === undefined) continue;
      this.#log(`WRN Unable to update status: ${problem}`);
      retryMs = 5000;
    }

    return retryMs;
  }
}

export const traefik: Program = {
  name: imageProgram('traefik'),
  *main(host, args) {
    // Traefik's flags are case-insensitive, and setting any provider option enables that provider.
    const words = args.map((arg) => arg.toLowerCase());
    const flags = parseFlags(words);
    const isImplied = words.some((word) => word.startsWith(`--${provider}.`));
    if (!flags.bool(provider, isImplied)) return yield* imageServer.main(host, args);
    logIgnoredFlags(host, 'Traefik', words, knownFlags);

    const ports = words
      .flatMap((word) => /^--entrypoints\.[^.]+\.address=.*:(\d+)(?:\/tcp)?$/.exec(word)?.[1] ?? [])
      .map(Number);
    host.usage.memoryBytes = 40 << 20;

    const terminate = host.signals.catchTerminate();
    host.tasks.spawn(
      'controller',
      new Controller(host, flags, ports.length === 0 ? [80] : ports).run(),
    );
    yield* terminate.wait();
    return 0;
  },
};
