// A node has stopped reporting, and pods are bound to it.
import { findCondition } from '#api/meta/conditions.ts';
import { isSystemNamespace } from '../application.ts';
import type { Rule } from '../problem.ts';

export const nodeLost: Rule = {
  name: 'node-lost',
  level: 'broken',
  lesson: 'worker-dies',
  *find(app) {
    for (const node of app.catalog.list('Node')) {
      if (findCondition(node.object.status?.conditions, 'Ready')?.status !== 'Unknown') continue;
      const stranded = app.workloads.filter(({ pods }) =>
        pods.some(({ object }) => object.spec?.nodeName === node.name),
      );
      const count = stranded.filter(
        ({ namespace, kind }) => !isSystemNamespace(namespace) && kind !== 'DaemonSet',
      ).length;
      yield {
        about: node,
        level: count > 0 ? 'broken' : 'warning',
        affects: stranded.map(({ ref }) => ref),
        params: { context: count > 0 ? '' : 'empty' },
      };
    }
  },
};
