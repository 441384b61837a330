// An Ingress, a route or a workload's settings name a port that the Service does not have.
import { parseRef } from '../catalog.ts';
import { describe, type Rule } from '../problem.ts';
import { referencesOf } from '../relations.ts';

export const wrongServicePort: Rule = {
  name: 'wrong-service-port',
  level: 'broken',
  lesson: 'expose',
  *find(app) {
    const routes = [...app.catalog.list('Ingress'), ...app.catalog.list('custom')].flatMap(
      (about) =>
        referencesOf(about.object).flatMap(({ field, target, beside: { port } }) => {
          const { kind, namespace, name } = parseRef(target);
          const service =
            kind === 'Service' ? app.catalog.get('Service', namespace, name) : undefined;
          return {
            about,
            service,
            field: [...field.slice(0, -1), 'port'],
            port: typeof port === 'object' ? (port.number ?? port.name) : port,
          };
        }),
    );
    const calls = app.workloads.flatMap((about) =>
      app.callsOf(about).map((call) => ({ about, ...call })),
    );
    for (const { about, service, field, port } of [...routes, ...calls]) {
      const { ports = [], clusterIP, type } = service?.object.spec ?? {};
      if (
        service === undefined ||
        port === undefined ||
        clusterIP === 'None' ||
        type === 'ExternalName'
      )
        continue;
      if (ports.some((each) => each.port === port || each.name === port)) continue;
      yield {
        about,
        field,
        against: { object: service.ref, field: ['spec', 'ports'] },
        params: { port, service: service.name, ports: ports.map((each) => each.port).join(', ') },
        commands: [describe(service)],
      };
    }
  },
};
