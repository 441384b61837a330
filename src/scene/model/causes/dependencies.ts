// Which Services a workload calls, and which of those calls can't be answered.
import type { Service } from '#api/generated/core-v1.ts';
import { parseAddress } from '#wire/address.ts';
import type { Application, Workload } from '../application.ts';
import type { Entry, Ref } from '../catalog.ts';
import { workloadState } from '../facts/workload-state.ts';

/** The Services that a workload is configured to call, or was seen calling. */
export function calleesOf(app: Application, workload: Workload): readonly Entry<Service>[] {
  const named = app.callsOf(workload).flatMap(({ service }) => service ?? []);
  const seen = app.observed.calls
    .filter(({ source }) => app.workloadOf(app.podAt(source)) === workload)
    .flatMap(({ remote }) => app.serviceAt(remote) ?? []);

  return [...new Set([...named, ...seen])];
}

/**
 * The Services behind a workload, however far, that have no serving pod or still list one that doesn't
 * serve. A call to such a pod hangs, and so does whatever waits for that call.
 */
export function findDeadDependencies(app: Application, start: Workload): readonly Ref[] {
  // Iterating over a Set also visits items added during the loop.
  const services = new Set(calleesOf(app, start));
  for (const service of services)
    for (const workload of app.selectedBy(service))
      for (const next of calleesOf(app, workload)) services.add(next);

  const dns = app.catalog.get('Service', 'kube-system', 'kube-dns');
  if (dns !== undefined && services.size > 0) services.add(dns);

  const isDead = (workload: Workload) => {
    const { isUnserved, serving, ready } = workloadState(app, workload);
    return workload !== start && (isUnserved || serving < ready);
  };

  return [...services].filter((each) => app.selectedBy(each).some(isDead)).map(({ ref }) => ref);
}

/**
 * The Services that its pods were seen failing to call. A call counts until it succeeds. A pod in
 * backoff makes none, so it needn't be ongoing.
 */
export function findFailingCallees(
  app: Application,
  { pods, namespace }: Workload,
): readonly Ref[] {
  const clients = new Set(pods.flatMap(({ uid, object }) => [uid, object.status?.podIP]));
  return app.observed.failures
    .filter(({ client }) => clients.has(client))
    .flatMap(({ stage, address }) => {
      if (stage !== 'program') return app.serviceAt(address)?.ref ?? [];

      // A program reports the name that it used.
      const [name = '', calleeNamespace = namespace] = parseAddress(address).host.split('.');
      return app.catalog.get('Service', calleeNamespace, name)?.ref ?? [];
    });
}
