// A node has stopped reporting, and pods are bound to it.
import { defineTexts } from '#actions/text.ts';
import { findCondition } from '#api/meta/conditions.ts';
import { isSystemNamespace } from '../application.ts';
import type { Rule } from '../problem.ts';

const texts = defineTexts('problem.node-lost', {
  title: { en: '{{name}} does not answer', ko: '{{name, 이}} 응답하지 않아요' },
  usual: {
    en: 'The kubelet on `{{name}}` has stopped reporting. Its pods get no traffic, and by default are evicted after five minutes.',
    ko: '`{{name}}`의 kubelet이 보고를 멈췄어요. 그 노드의 파드는 트래픽을 받지 못하고, 기본 설정에서는 5분 뒤에 축출돼요.',
  },
  empty: {
    en: 'The kubelet on `{{name}}` has stopped reporting. No new pod goes there.',
    ko: '`{{name}}`의 kubelet이 보고를 멈췄어요. 새 파드는 그 노드에 배치되지 않아요.',
  },
});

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
        title: texts.title({ name: node.name }),
        sentence: (count > 0 ? texts.usual : texts.empty)({ name: node.name }),
      };
    }
  },
};
