// A kubelet has recently evicted pods of a workload.
import { describe, type Rule } from '../problem.ts';

export const evicted: Rule = {
  name: 'evicted',
  level: 'warning',
  lesson: 'limits',
  *find(app) {
    for (const workload of app.workloads) {
      const evicted = workload.pods.filter(({ object }) => object.status?.reason === 'Evicted');
      const pod = evicted.find((each) =>
        app.catalog.warningsOf(each).some(({ atMs }) => app.nowMs - atMs < 600_000),
      );
      if (pod === undefined) continue;
      const message = pod.object.status?.message?.split('. ')[0]?.replace(/\.?\s*$/, '') ?? '';
      yield {
        about: workload,
        params: { count: evicted.length, node: pod.object.spec?.nodeName ?? '', message },
        commands: [describe(pod)],
      };
    }
  },
};
