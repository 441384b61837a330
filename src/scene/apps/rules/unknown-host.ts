// A workload's settings hold an address for which there is no Service. That the program calls it is
// a guess.
import { findMeant } from '#api/meta/distance.ts';
import { isSystemNamespace } from '../application.ts';
import { kubectl, type Rule } from '../problem.ts';

export const unknownHost: Rule = {
  name: 'unknown-host',
  level: 'note',
  lesson: 'dns',
  *find(app) {
    for (const workload of app.workloads.filter(({ namespace }) => !isSystemNamespace(namespace)))
      for (const { name, namespace = workload.namespace, service, isAddress, field } of app.callsOf(
        workload,
      )) {
        const meant = findMeant(
          name,
          app.catalog.list('Service', namespace).map((each) => each.name),
        );
        if (service !== undefined || (!isAddress && meant === undefined)) continue;
        const params = {
          context: meant === undefined ? '' : 'meant',
          host: name,
          meant: meant ?? '',
        };
        yield {
          about: workload,
          field,
          params,
          commands: [kubectl('get services', { namespace })],
        };
      }
  },
};
