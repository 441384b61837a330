// kube-scheduler. Several instances may run, but only the lease holder schedules pods.
import type { Pod } from '#api/generated/core-v1.ts';
import { startComponentPort } from '#client/component-port.ts';
import { createEventRecorder } from '#client/event-recorder.ts';
import { startInformer, waitForSync } from '#client/informer.ts';
import { electionFromFlags, runLeaderElection } from '#client/leader-election.ts';
import { createApiClient } from '#client/rest-client.ts';
import type { ExitCode, Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { Counter } from '#wire/metrics.ts';
import type { SchedulerEvent } from './events.ts';
import { schedulerMetrics } from './metrics.ts';
import { Scheduler } from './scheduler.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { refs } from '#client/resources.ts';
import { readSettings, recordGaps } from '#client/settings/start.ts';
import { imageVersion } from '#images/releases.ts';
import { defaultSchedulerName, readConfig } from './config.ts';
import { schedulerFlags } from './known-settings.ts';

/** `elect` is the leader election. Injected bugs replace it. */
export const createKubeScheduler = (
  elect: typeof runLeaderElection = runLeaderElection,
): Program => ({
  name: 'kube-scheduler',
  main: (host, args) => main(host, args, elect),
});

export const kubeScheduler = createKubeScheduler();

const binary = { name: 'kube-scheduler', flags: schedulerFlags };

function* main(
  host: Host,
  args: readonly string[],
  elect: typeof runLeaderElection,
): Task<ExitCode> {
  const started = readSettings(host, binary, { args, version: imageVersion(host) }, (flags, gaps) =>
    readConfig(host, flags, gaps),
  );
  if (typeof started === 'number') return started;

  const { flags, election, names, connection } = started.config;
  host.usage.memoryBytes = 60 * 1024 * 1024;

  const tally = new Counter();
  const { server, tls, tokenFile } = connection;
  const client = createApiClient(host, {
    server,
    tls,
    ...definedFields({ tokenFile }),
    userAgent: 'kube-scheduler',
    tally,
  });
  recordGaps(host, started, { component: binary.name, host: host.hostname }, (event) =>
    client.create(refs.events, 'default', event),
  );

  const state = { startedMs: host.clock.wallMs(), leads: false, requests: tally };
  startComponentPort(host, flags, {
    port: 10259,
    client,
    metrics: () => schedulerMetrics(host, state, scheduler.measures()),
  });

  const recorders = names.map((component) =>
    createEventRecorder(host, client, { component, form: 'events.k8s.io' }),
  );
  const informers = {
    // Nodes first, because a pod on an unknown node is set aside until the node appears.
    nodes: startInformer(host, client, refs.nodes),
    pods: startInformer(host, client, refs.pods, {
      fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed',
    }),
    namespaces: startInformer(host, client, refs.namespaces),
    services: startInformer(host, client, refs.services),
    replicationControllers: startInformer(host, client, refs.replicationControllers),
    replicaSets: startInformer(host, client, refs.replicaSets),
    statefulSets: startInformer(host, client, refs.statefulSets),
    budgets: startInformer(host, client, refs.budgets),
    claims: startInformer(host, client, refs.claims),
    volumes: startInformer(host, client, refs.volumes),
    storageClasses: startInformer(host, client, refs.storageClasses),
    resourceClaims: startInformer(host, client, refs.resourceClaims),
    resourceSlices: startInformer(host, client, refs.resourceSlices),
    deviceClasses: startInformer(host, client, refs.deviceClasses),
  };

  const record = (
    about: Pod,
    type: 'Normal' | 'Warning',
    reason: string,
    action: string,
    note: string,
    related?: Pod,
  ): void => {
    // Events use the profile of the pod that is being scheduled, including those about its victims.
    const recorder =
      recorders[names.indexOf((related ?? about).spec.schedulerName ?? defaultSchedulerName)];
    recorder?.event({ ...about, apiVersion: 'v1', kind: 'Pod' }, type, reason, note, {
      action,
      ...(related === undefined ? {} : { related: { ...related, apiVersion: 'v1', kind: 'Pod' } }),
    });
  };

  const scheduler = new Scheduler(host, client, informers, record, names);

  function* lead(): Task<void> {
    state.leads = true;
    yield* waitForSync(...Object.values(informers));
    host.trace.emit<SchedulerEvent>({ type: 'scheduler.started' });
    yield* scheduler.run();
  }

  if (!election.bool('leader-elect', true)) {
    yield* lead();
    return 0;
  }

  yield* elect(host, client, {
    ...electionFromFlags(host, election, 'kube-scheduler'),
    run: lead,
    recorder: createEventRecorder(host, client, {
      component: names[0] ?? defaultSchedulerName,
      form: 'events.k8s.io',
    }),
  });
  host.output.error('"Leaderelection lost"\n');
  return 1;
}
