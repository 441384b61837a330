// The examples in public/figures/, by the name of their file.
import { defineTexts } from '#text/text.ts';

export const figureExamples = defineTexts('figureExample', {
  'control-plane': "The control plane's components",
  node: "A node's components",
  creation: 'How a pod is created',
  election: 'An etcd election',
  'split-brain': 'No split brain',
  standby: 'Active and standby',
  'masters-down': 'All masters down',
  'worker-down': 'A worker down',
  rollout: 'A rolling update',
  scaling: 'Scaling',
  'self-healing': 'Self-healing',
  service: 'A Service',
});
