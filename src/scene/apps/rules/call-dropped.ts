// A NetworkPolicy drops a call that a workload's settings name, or the visitors' requests.
import type { Rule } from '../problem.ts';

export const callDropped: Rule = {
  name: 'call-dropped',
  level: 'broken',
  lesson: 'network-policies',
  *find(app) {
    const told = new Set<string>();
    for (const { source, target, from, transport, direction, policies } of app.observed.drops) {
      const [caller, callee] = [source, target].map((address) =>
        app.workloadOf(app.podAt(address)),
      );
      const isWanted =
        caller === undefined
          ? from.process.startsWith('traffic/')
          : app
              .callsOf(caller)
              .some(({ service }) => service && callee && app.selectedBy(service).includes(callee));
      const policy = app.catalog.find(`NetworkPolicy/${policies[0]}`);
      if (
        transport !== 'tcp' ||
        callee === undefined ||
        policy === undefined ||
        !isWanted ||
        told.has(`${caller?.ref} ${callee.ref}`)
      )
        continue;
      told.add(`${caller?.ref} ${callee.ref}`);
      yield {
        about: policy,
        field: ['spec', direction],
        affects: [(caller ?? callee).ref],
        params: {
          context: caller === undefined ? 'visitors' : '',
          caller: caller?.name ?? '',
          callee: callee.name,
          port: target.split(':')[1] ?? '',
        },
      };
    }
  },
};
