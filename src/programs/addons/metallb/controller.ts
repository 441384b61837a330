// MetalLB's controller: assigns addresses from a pool to LoadBalancer Services, and maintains the
// Secrets for its speakers and webhooks.
import { logIgnoredFlags } from '#client/settings/ignored-flags.ts';
import type { WebhookConfiguration } from '#api/admissionregistration/types.ts';
import type { Secret, Service } from '#api/generated/core-v1.ts';
import { encodeBase64 } from '#lib/base64.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { formatTime } from '#lib/time.ts';
import { ApiError, isRequestError } from '#client/api-error.ts';
import type { ApiClient } from '#client/contract.ts';
import { runController } from '#client/controller.ts';
import { createEventRecorder } from '#client/event-recorder.ts';
import { startInformer, type RunningInformer } from '#client/informer.ts';
import { loadInClusterConfig } from '#client/kubeconfig.ts';
import { refs } from '#client/resources.ts';
import { createApiClient } from '#client/rest-client.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { jsonResponse, textResponse } from '#wire/http/http-responses.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import { serveHttp } from '#wire/http/http-server.ts';
import { encodeCertificate, issueCertificate } from '#wire/security/tls-handshake.ts';
import type { KeyPair } from '#wire/security/tls.ts';
import { serveTasks } from '#images/http-app.ts';
import { imageProgram } from '#images/image-content.ts';
import { allocate, type IpAddressPool, parseRange, poolOf } from './pools.ts';

export const metallb = (resource: string) => ({
  group: 'metallb.io',
  version: 'v1beta1',
  resource,
});
export const addressOf = (service: Service): string | undefined =>
  service.status?.loadBalancer?.ingress?.[0]?.ip;
const fromPool = 'metallb.io/ip-allocated-from-pool';

/** Writes one line of MetalLB's JSON log. */
export function logJson(
  host: Host,
  level: string,
  message: string,
  values: Readonly<Record<string, string>> = {},
): void {
  const shown = Object.entries(values).map(
    ([name, value]) => `,${JSON.stringify(name)}:${JSON.stringify(value)}`,
  );
  host.output.write(
    `{"caller":"main.go:105","level":"${level}","msg":${JSON.stringify(message)},"ts":"${formatTime(host.clock.wallMs())}"${shown.join('')}}\n`,
  );
}

/** Serves the health checks and an empty /metrics, on the fixed health port and on `--port`. */
export function* serveHealth(host: Host, args: readonly string[]): Task<number> {
  logIgnoredFlags(host, 'MetalLB', args, /^(port|log-level)$/);

  const port = Number(/--port=(\d+)/.exec(args.join(' '))?.[1] ?? 7472);
  return yield* serveTasks(host, [17472, port], function* ({ path }) {
    const isKnown = ['/healthz', '/readyz', '/metrics'].includes(path);
    return textResponse(isKnown ? 200 : 404, isKnown ? 'ok' : '404 page not found\n');
  });
}

class Controller {
  readonly #host: Host;
  readonly #client: ApiClient;
  readonly #namespace: string;
  readonly #services: RunningInformer<Service>;
  readonly #pools: RunningInformer<IpAddressPool & ApiObject>;
  readonly #recordEvent: (
    service: Service,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
  ) => void;

  constructor(host: Host) {
    const { server, tls, tokenFile, namespace } = loadInClusterConfig(host);
    this.#host = host;
    this.#namespace = namespace;
    this.#client = createApiClient(host, {
      server,
      tls,
      tokenFile,
      userAgent: 'metallb-controller',
    });
    this.#services = startInformer(host, this.#client, refs.services);
    this.#pools = startInformer<IpAddressPool & ApiObject>(
      host,
      this.#client,
      metallb('ipaddresspools'),
      { namespace },
    );

    const recorder = createEventRecorder(host, this.#client, { component: 'metallb-controller' });
    this.#recordEvent = (service, type, reason, message) =>
      recorder.event({ ...service, apiVersion: 'v1', kind: 'Service' }, type, reason, message);
  }

  *run(): Task<void> {
    const host = this.#host;
    logJson(host, 'info', 'MetalLB controller starting');
    yield* this.#keepTrying(() => this.#shareSecret());

    const identity = this.#makeIdentity();
    yield* this.#keepTrying(() => this.#trustWebhook(identity.authority));

    const listener = host.network.listen(':9443', { family: 'data' });
    host.tasks.spawn(
      'webhook',
      serveHttp(host, listener, (request) => this.#review(request), { tls: { own: identity.own } }),
    );

    const failed = new Map<string, string>();
    yield* runController(host, {
      name: 'metallb',
      watches: [this.#services, this.#pools],
      reconcile: () => this.#assignAll(failed),
    });
  }

  /** `failed` holds each Service's last problem, so that it is reported once. */
  *#assignAll(failed: Map<string, string>): Task<void> {
    for (const service of this.#services.list())
      yield* this.#keepTrying(() => this.#assign(service, failed));
  }

  *#keepTrying(work: () => Task<void>): Task<void> {
    for (;;) {
      try {
        return yield* work();
      } catch (error) {
        if (!isRequestError(error)) throw error;
        logJson(this.#host, 'error', error.message);
        // The change that caused the conflict will trigger another reconcile.
        if (error instanceof ApiError && (error.code === 409 || error.code === 404)) return;
        yield* this.#host.clock.sleep(2000);
      }
    }
  }

  /** Creates the Secret that the speakers use to authenticate each other. */
  *#shareSecret(): Task<void> {
    const name = this.#host.env['METALLB_ML_SECRET_NAME'];
    if (name === undefined) return;

    const { items } = yield* this.#client.list(refs.secrets, this.#namespace);
    if (items.some(({ metadata }) => metadata.name === name)) return;

    const data = { secretkey: encodeBase64(this.#host.random.hex(128)) };
    const secret: Secret = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name, namespace: this.#namespace },
      data,
    };
    yield* this.#client.create(refs.secrets, this.#namespace, secret);
  }

  #makeIdentity(): { readonly authority: KeyPair; readonly own: KeyPair } {
    const notBeforeMs = this.#host.clock.wallMs();
    const validity = { notBeforeMs, notAfterMs: notBeforeMs + 3650 * 86_400_000 };
    const authority = issueCertificate(this.#host.random, {
      commonName: 'cert',
      isCa: true,
      usages: [],
      ...validity,
    });
    const name = `metallb-webhook-service.${this.#namespace}.svc`;
    const own = issueCertificate(
      this.#host.random,
      { commonName: name, usages: ['server auth'], dnsNames: [name], ...validity },
      authority,
    );

    return { authority, own };
  }

  *#trustWebhook({ certificate }: KeyPair): Task<void> {
    const ref = {
      group: 'admissionregistration.k8s.io',
      version: 'v1',
      resource: 'validatingwebhookconfigurations',
    };
    const configuration = yield* this.#client.get<WebhookConfiguration>(
      ref,
      '',
      'metallb-webhook-configuration',
    );
    const caBundle = encodeBase64(encodeCertificate(certificate));
    const webhooks = (configuration.webhooks ?? []).map((webhook) => ({
      ...webhook,
      clientConfig: { ...webhook.clientConfig, caBundle },
    }));
    yield* this.#client.update<WebhookConfiguration>(ref, '', { ...configuration, webhooks });
  }

  *#review({ body }: HttpRequest): Task<HttpResponse> {
    type Review = {
      readonly request?: {
        readonly uid: string;
        readonly object?: Partial<IpAddressPool> & ApiObject;
      };
    };
    const review = (typeof body === 'string' ? JSON.parse(body) : body) as Review;
    const wrong = (review.request?.object?.spec?.addresses ?? []).find(
      (range) => !range.includes(':') && parseRange(range) === undefined,
    );
    const name = review.request?.object?.metadata.name ?? '';
    const problem =
      wrong === undefined
        ? undefined
        : `parsing address pool ${name}: invalid CIDR "${wrong}" in pool "${name}": invalid CIDR address: ${wrong}`;
    const verdict =
      problem === undefined
        ? { allowed: true }
        : { allowed: false, status: { code: 403, message: problem, reason: problem } };

    return jsonResponse(200, {
      ...review,
      request: undefined,
      response: { uid: review.request?.uid, ...verdict },
    });
  }

  *#assign(service: Service, failed: Map<string, string>): Task<void> {
    const { name, namespace = '', annotations = {} } = service.metadata;
    const key = `${namespace}/${name}`;
    const pools = this.#pools.list();
    const address = addressOf(service);
    const isOurs =
      service.spec.type === 'LoadBalancer' && service.spec.loadBalancerClass === undefined;
    if (
      !isOurs ||
      pools.length === 0 ||
      (address !== undefined && poolOf(pools, address) !== undefined)
    )
      return;

    const others = this.#services
      .list()
      .filter((each) => each !== service && each.spec.type === 'LoadBalancer');
    const taken = new Set(others.map(addressOf).filter((each) => each !== undefined));
    const requestedAddress =
      annotations['metallb.io/loadBalancerIPs'] ??
      annotations['metallb.universe.tf/loadBalancerIPs'] ??
      service.spec.loadBalancerIP;
    const pool =
      annotations['metallb.io/address-pool'] ?? annotations['metallb.universe.tf/address-pool'];
    const found = allocate(pools, taken, { namespace, address: requestedAddress, pool });
    if ('problem' in found) {
      if (failed.get(key) === found.problem) return;
      failed.set(key, found.problem);
      this.#recordEvent(
        service,
        'Warning',
        'AllocationFailed',
        `Failed to allocate IP for "${key}": ${found.problem}`,
      );

      return;
    }

    failed.delete(key);
    yield* this.#client.updateStatus<Service>(refs.services, namespace, {
      ...service,
      metadata: { ...service.metadata, annotations: { ...annotations, [fromPool]: found.pool } },
      status: { ...service.status, loadBalancer: { ingress: [{ ip: found.address }] } },
    });
    logJson(this.#host, 'info', 'IP address assigned by controller', {
      event: 'ipAllocated',
      ip: `["${found.address}"]`,
      service: key,
    });
    this.#recordEvent(service, 'Normal', 'IPAllocated', `Assigned IP ["${found.address}"]`);
  }
}

export const controller: Program = {
  name: imageProgram('metallb-controller'),
  *main(host, args) {
    host.usage.memoryBytes = 30 << 20;
    host.tasks.spawn('controller', new Controller(host).run());
    return yield* serveHealth(host, args);
  },
};
