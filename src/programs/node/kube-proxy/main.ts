// kube-proxy: runs on every node and turns Services and their EndpointSlices into that node's NAT
// rules.
import type { EndpointSlice } from '#api/generated/discovery-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { serviceNameLabel } from '#api/meta/well-known.ts';
import { refs } from '#client/resources.ts';
import type { Host, Latch, NatService, PrivilegedHost, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { formatTime } from '#lib/time.ts';
import { klog } from '#client/klog.ts';
import { loadKubeconfig } from '#client/kubeconfig.ts';
import { createApiClient } from '#client/rest-client.ts';
import { startInformer, waitForSync } from '#client/informer.ts';
import { serveHttp } from '#wire/http/http-server.ts';
import { Counter } from '#wire/metrics.ts';
import { imageVersion } from '#images/releases.ts';
import { readProxyConfig } from './config.ts';
import type { KubeProxyEvent } from './events.ts';
import { computeHealthPorts, HealthPorts } from './health-ports.ts';
import { answerMetrics } from './metrics.ts';
import { renderRules } from '#wire/node/service-rules.ts';
import { changedNames, computeRules, countEndpoints } from './rules.ts';
import { UserspaceProxy } from './userspace.ts';
import { createEventRecorder } from '#client/event-recorder.ts';
import { readSettings, recordGaps } from '#client/settings/start.ts';
import { proxyFlags } from './known-settings.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { ApiClient } from '#client/contract.ts';

/**
 * How long a sync takes, mostly to run iptables-restore. The old rules apply until it ends. On
 * clusters with up to a dozen Services, real logs show 20 to 40 ms in "SyncProxyRules complete".
 */
const writeRulesMs = 30;

const zoneOf = (node: ApiObject | undefined): string | undefined =>
  node?.metadata.labels?.['topology.kubernetes.io/zone'];

function announceStart(
  host: Host,
  client: ApiClient,
  config: ReturnType<typeof readProxyConfig>,
): void {
  host.trace.emit<KubeProxyEvent>({
    type: 'kube-proxy.started',
    node: config.nodeName,
    mode: config.mode,
  });
  klog(host, 'I', 'server.go:682', 'Version info', { version: imageVersion(host) });
  if (config.mode === 'ipvs') {
    const warning =
      "The ipvs proxier is now deprecated and may be removed in a future release. Please use 'nftables' instead.";
    const node = {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name: config.nodeName, uid: config.nodeName },
    };
    klog(host, 'W', 'server_linux.go:152', warning);
    createEventRecorder(host, client, { component: 'kube-proxy' }).event(
      node,
      'Warning',
      'IPVSDeprecation',
      warning,
    );
  }

  klog(host, 'I', 'server_linux.go:132', `Using ${config.mode} Proxier`);
  klog(host, 'I', 'config.go:200', 'Starting service config controller');
  klog(host, 'I', 'config.go:106', 'Starting endpoint slice config controller');
}

export const kubeProxy: Program = {
  name: 'kube-proxy',
  *main(host: Host, args) {
    const { os } = host as PrivilegedHost;
    const started = readSettings(
      host,
      { name: 'kube-proxy', flags: proxyFlags },
      { args, version: imageVersion(host) },
      (flags, gaps) => {
        const config = readProxyConfig(host, flags, gaps);
        return { config, kubeconfig: loadKubeconfig(host, config.kubeconfig) };
      },
    );
    if (typeof started === 'number') return started;

    const { config, kubeconfig } = started.config;
    const requests = new Counter();
    const client = createApiClient(host, {
      tally: requests,
      server: kubeconfig.server,
      tls: kubeconfig.tls,
      ...definedFields({ token: kubeconfig.token, tokenFile: kubeconfig.tokenFile }),
      userAgent: `kube-proxy/${imageVersion(host)} (linux/amd64) kubernetes`,
    });
    recordGaps(host, started, { component: 'kube-proxy', host: config.nodeName }, (event) =>
      client.create(refs.events, 'default', event),
    );
    host.usage.memoryBytes = 30 << 20;
    announceStart(host, client, config);

    const services = startInformer(host, client, refs.services, {
      labelSelector: '!service.kubernetes.io/headless,!service.kubernetes.io/service-proxy-name',
    });
    const slices = startInformer(host, client, refs.endpointSlices, {
      labelSelector: '!service.kubernetes.io/headless,!service.kubernetes.io/service-proxy-name',
      indexers: {
        service: (slice) => [
          `${slice.metadata.namespace ?? ''}/${slice.metadata.labels?.[serviceNameLabel] ?? ''}`,
        ],
      },
    });
    const nodes = startInformer(host, client, refs.nodes, {
      fieldSelector: `metadata.name=${config.nodeName}`,
    });
    const changes = host.tasks.mailbox<'soon' | 'now'>();
    let firstEndpoints = host.tasks.latch();
    const note = (): void => {
      if (changes.size === 0) changes.put('soon');
    };

    let rules: readonly NatService[] = [];
    services.onChange(note);
    nodes.onChange(({ object, old }) => {
      if (zoneOf(object) !== zoneOf(old)) note();
    });
    slices.onChange(({ type, object }) => {
      if (type === 'delete' || !hasFirstEndpoints(object, rules)) return note();
      changes.put('now');
      firstEndpoints.set();
    });

    let syncedWallMs = host.clock.wallMs();
    const programmed = () => os.nat().find(({ owner }) => owner === 'kube-proxy')?.services ?? [];
    host.trace.expose('rules', () => ({
      mode: config.mode,
      text: renderRules(config.mode, programmed(), os.podAddresses()),
      services: rules,
    }));
    host.tasks.spawn(
      'healthz',
      serveHealth(host, () => syncedWallMs),
    );

    const startedMs = syncedWallMs;
    host.tasks.spawn(
      'metrics',
      serveHttp(
        host,
        host.network.listen(config.metricsAddress, { family: 'probe' }),
        function* (request) {
          return answerMetrics(request, host, {
            mode: config.mode,
            startedMs,
            syncedMs: syncedWallMs,
            requests,
          });
        },
      ),
    );
    yield* waitForSync(services, slices);
    klog(host, 'I', 'shared_informer.go:356', 'Caches are synced', {
      controller: 'service config',
    });
    klog(host, 'I', 'shared_informer.go:356', 'Caches are synced', {
      controller: 'endpoint slice config',
    });

    const userspace = config.mode === 'userspace' ? new UserspaceProxy(host) : undefined;
    const healthPorts = new HealthPorts(host);
    const slicesOf = (namespace: string, name: string) =>
      slices.byIndex('service', `${namespace}/${name}`);
    let lastMs = -Infinity;
    for (;;) {
      while (changes.poll() !== undefined);
      healthPorts.update(computeHealthPorts(services.list(), slicesOf, config.nodeName));

      const next = computeRules({
        services: services.list(),
        slicesOf,
        nodeName: config.nodeName,
        zone: zoneOf(nodes.list()[0]),
        nodeAddresses: os.addresses,
        hasLocalhostNodePorts: config.mode === 'iptables',
        clusterCidr: config.clusterCidr,
      });
      const changed = changedNames(rules, next);
      if (rules.some(({ name, backends }) => backends.length > 0 && changed.includes(name)))
        yield* waitForWrite(host, firstEndpoints);
      if (firstEndpoints.isSet) firstEndpoints = host.tasks.latch();
      if (changed.length > 0 || lastMs === -Infinity) {
        rules = next;
        os.setNat('kube-proxy', config.mode, userspace?.update(next) ?? next);
        host.trace.emit<KubeProxyEvent>({
          type: 'kube-proxy.rules',
          node: config.nodeName,
          mode: config.mode,
          services: new Set(next.map((rule) => rule.name)).size,
          endpoints: countEndpoints(next),
          changes: changed,
          backends: Object.fromEntries(
            next
              .filter(({ name, kind }) => kind === undefined && changed.includes(name))
              .map(({ name, backends }) => [name, backends]),
          ),
        });
      }

      syncedWallMs = host.clock.wallMs();
      lastMs = host.clock.nowMs();

      // Sync at most once per minimum period. The first change after an idle period, and a
      // Service's first endpoints, sync immediately.
      let change = yield* changes.take();
      while (change !== 'now') {
        const waitMs = lastMs + config.minSyncMs - host.clock.nowMs();
        if (waitMs <= 0) break;
        change = yield* changes.take(waitMs);
      }
    }
  },
};

/** Waits as long as it takes to replace rules, but doesn't hold up a Service's first endpoints. */
function* waitForWrite({ tasks, trace }: Host, firstEndpoints: Latch): Task<void> {
  const { cause } = trace;
  yield* tasks.timeout(writeRulesMs, firstEndpoints.wait());
  trace.follow(cause);
}

/**
 * Whether these are a Service's first endpoints. Upstream delays those by up to a second too, but
 * here they sync at once, because the v1.36 conformance suite calls a webhook as soon as it sees
 * its slice.
 */
function hasFirstEndpoints(
  { metadata, endpoints }: EndpointSlice,
  rules: readonly NatService[],
): boolean {
  const service = `${metadata.namespace ?? ''}/${metadata.labels?.[serviceNameLabel] ?? ''}`;
  return (
    (endpoints ?? []).some(({ conditions }) => conditions?.ready !== false) &&
    !rules.some(({ name, backends }) => backends.length > 0 && name.replace(/:.*/, '') === service)
  );
}

function* serveHealth(host: Host, lastUpdated: () => number): Task<void> {
  const listener = host.network.listen(':10256', { family: 'probe' });
  yield* serveHttp(host, listener, function* (request) {
    if (request.path !== '/healthz' && request.path !== '/livez')
      return { status: 404, headers: {}, body: '404 page not found' };
    return {
      status: 200,
      headers: { 'content-type': 'application/json' },
      body: {
        lastUpdated: formatTime(lastUpdated()),
        currentTime: formatTime(host.clock.wallMs()),
        nodeEligible: true,
      },
    };
  });
}
