// The Services that a workload's pods were seen failing to call.
import { parseAddress } from '#wire/address.ts';
import type { Application, Workload } from '../application.ts';
import type { Ref } from '../catalog.ts';

/** A call counts until it succeeds. A pod in backoff makes none, so it needn't be ongoing. */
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
