// Linux kills a container that needs more memory than its limit allows.
import { wholeValue } from '#api/meta/quantity.ts';
import { containersWhere, describe, recentEnd, type Rule } from '../problem.ts';

export const outOfMemory: Rule = {
  name: 'out-of-memory',
  level: 'broken',
  lesson: 'limits',
  *find(app) {
    for (const { workload, pod, container, field, status } of containersWhere(
      app,
      (each) => recentEnd(app, each)?.reason === 'OOMKilled',
    )) {
      const limit = container.resources?.limits?.['memory'];
      const count = status.restartCount + Number(status.state?.running === undefined);
      const bytes = app.observed.killedAtBytes(pod.uid, container.name) ?? 0;
      const context =
        (limit === undefined && 'unlimited') || (bytes > wholeValue(limit) ? 'used' : '');
      yield {
        about: workload,
        field: [...field, 'resources', 'limits', 'memory'],
        params: {
          context,
          container: container.name,
          limit: limit ?? '',
          used: `${Math.ceil(bytes / 2 ** 20)}Mi`,
          count,
        },
        commands: [describe(pod)],
      };
    }
  },
};
