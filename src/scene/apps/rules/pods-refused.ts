// The API server refuses the pods that a controller creates: by Pod Security, a LimitRange or a
// webhook.
import { creationFailure, kubectl, type Rule } from '../problem.ts';

export const podsRefused: Rule = {
  name: 'pods-refused',
  level: 'broken',
  lesson: 'admission',
  isSymptom: true,
  *find(app) {
    for (const workload of app.workloads) {
      const message = creationFailure(app, workload);
      const commands = [kubectl('get events --field-selector reason=FailedCreate', workload)];
      if (message !== undefined)
        yield {
          about: workload,
          field: [...workload.template, 'spec'],
          params: { message },
          commands,
        };
    }
  },
};
