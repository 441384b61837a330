// A Service sends its traffic to a port on which its pods do not listen.
import { containersOf, isReady } from '../application.ts';
import { describe, kubectl, openPorts, type Rule } from '../problem.ts';

export const wrongTargetPort: Rule = {
  name: 'wrong-target-port',
  level: 'broken',
  lesson: 'expose',
  *find(app) {
    for (const service of app.catalog.list('Service')) {
      const { ports = [], clusterIP } = service.object.spec ?? {};
      for (const workload of app.selectedBy(service)) {
        const declared = containersOf(workload).flatMap(({ container }) => container.ports ?? []);
        const targets = ports.map(
          ({ port, targetPort = port }) =>
            declared.find(({ name }) => name === targetPort)?.containerPort ?? targetPort,
        );
        const unnamed = targets.findIndex((target) => typeof target === 'string');
        if (unnamed >= 0) {
          const names = declared.flatMap(({ name }) => name ?? []).join(', ');
          const params = {
            context: names === '' ? 'unnamed' : 'named',
            port: targets[unnamed] ?? '',
            workload: workload.name,
            names,
          };
          yield { about: service, field: ['spec', 'ports', unnamed, 'targetPort'], params };
          continue;
        }
        const pod = workload.pods.findLast(isReady);
        const open = pod === undefined || clusterIP === 'None' ? [] : (openPorts(app, pod) ?? []);
        // Our servers open only their main ports. So a declared port counts as open if the Service
        // reaches the pod at all.
        const isReached = targets.some((target) => open.includes(Number(target)));
        const isClosed = (target: string | number, at: number) =>
          ports[at]?.protocol === 'TCP' &&
          !open.includes(Number(target)) &&
          !(isReached && declared.some(({ containerPort }) => containerPort === target));
        const at = open.length === 0 ? -1 : targets.findIndex(isClosed);
        if (at < 0) continue;
        yield {
          about: service,
          level: isReached ? 'warning' : 'broken',
          field: ['spec', 'ports', at, 'targetPort'],
          params: { port: targets[at] ?? '', workload: workload.name, open: open.join(', ') },
          commands: [
            describe(service),
            kubectl(`get endpointslices -l kubernetes.io/service-name=${service.name}`, service),
          ],
        };
      }
    }
  },
};
