// kube-controller-manager: many small control loops in one process. Several processes may run, but
// only the lease holder runs the loops.
import { definedFields } from '#lib/defined-fields.ts';
import { startComponentPort } from '#client/component-port.ts';
import { createEventRecorder } from '#client/event-recorder.ts';
import { loadInClusterConfig, loadKubeconfig } from '#client/kubeconfig.ts';
import { electionFromFlags, runLeaderElection } from '#client/leader-election.ts';
import { createApiClient } from '#client/rest-client.ts';
import type { ExitCode, Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { Counter } from '#wire/metrics.ts';
import { checkControllerNames, startControllers } from './controllers.ts';
import { ControllerContext } from './shared/context.ts';
import { controllerManagerMetrics } from './metrics.ts';
import { refs } from '#client/resources.ts';
import { readSettings, recordGaps } from '#client/settings/start.ts';
import { imageVersion } from '#images/releases.ts';
import { controllerManagerFlags } from './known-settings.ts';

/** `elect` is the leader election. Injected bugs replace it. */
export const createKubeControllerManager = (
  elect: typeof runLeaderElection = runLeaderElection,
): Program => ({
  name: 'kube-controller-manager',
  main: (host, args) => main(host, args, elect),
});

export const kubeControllerManager = createKubeControllerManager();

const binary = { name: 'kube-controller-manager', flags: controllerManagerFlags };

function* main(
  host: Host,
  args: readonly string[],
  elect: typeof runLeaderElection,
): Task<ExitCode> {
  const started = readSettings(
    host,
    binary,
    { args, version: imageVersion(host) },
    (flags, gaps) => {
      checkControllerNames(flags.list('controllers'), gaps);

      const kubeconfig = flags.get('kubeconfig');
      return {
        flags,
        config: kubeconfig ? loadKubeconfig(host, kubeconfig) : loadInClusterConfig(host),
      };
    },
  );
  if (typeof started === 'number') return started;

  const { flags, config } = started.config;
  host.usage.memoryBytes = 120 * 1024 * 1024;

  const userAgent = 'kube-controller-manager';
  const tally = new Counter();
  const root = createApiClient(host, {
    server: config.server,
    tls: config.tls,
    ...definedFields({ tokenFile: config.tokenFile }),
    userAgent,
    tally,
  });
  // Controllers authenticate with a token instead of the certificate.
  const anonymous = createApiClient(host, {
    server: config.server,
    tls: config.tls.trust === undefined ? {} : { trust: config.tls.trust },
    userAgent,
    tally,
  });
  recordGaps(host, started, { component: binary.name, host: host.hostname }, (event) =>
    root.create(refs.events, 'default', event),
  );

  const context = new ControllerContext(host, flags, root, anonymous);

  const state = {
    startedMs: host.clock.wallMs(),
    leads: false,
    requests: tally,
    queues: context.queues,
  };
  startComponentPort(host, flags, {
    port: 10257,
    client: root,
    metrics: () => controllerManagerMetrics(host, state),
  });

  function* lead(): Task<void> {
    state.leads = true;
    startControllers(context);
    yield* context.failed.wait();
  }

  if (!flags.bool('leader-elect', true)) {
    yield* lead();
    return 1;
  }

  yield* elect(host, root, {
    ...electionFromFlags(host, flags, 'kube-controller-manager'),
    run: lead,
    recorder: createEventRecorder(host, root, { component: 'kube-controller-manager' }),
  });
  if (!context.failed.isSet) host.output.error('"leaderelection lost"\n');
  return 1;
}
