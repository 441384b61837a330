// A ResourceQuota refuses a workload's pods.
import { containersOf } from '../application.ts';
import { creationFailure, kubectl, type Rule } from '../problem.ts';

export const quotaExceeded: Rule = {
  name: 'quota-exceeded',
  level: 'broken',
  lesson: 'namespaces',
  *find(app) {
    for (const workload of app.workloads) {
      const message = creationFailure(app, workload) ?? '';
      const [, quota, requested = '', used = '', limited = ''] =
        /^exceeded quota: (\S+), requested: (.*), used: (.*), limited: (.*)/.exec(message) ?? [];
      const [, demanding, needs = ''] =
        /^failed quota: (\S+): must specify (.*)/.exec(message) ?? [];
      const name = quota ?? demanding;
      if (name === undefined) continue;
      yield {
        about: workload,
        field: quota === undefined ? containersOf(workload).at(-1)?.field : ['spec', 'replicas'],
        against: { object: `ResourceQuota/${workload.namespace}/${name}`, field: ['spec', 'hard'] },
        params: {
          context: quota === undefined ? 'unset' : '',
          quota: name,
          requested,
          used,
          limited,
          needs,
        },
        commands: [
          kubectl(`describe resourcequota ${name}`, workload),
          kubectl('get events --field-selector reason=FailedCreate', workload),
        ],
      };
    }
  },
};
