// The names and states of programs in the pictures.
import { defineTexts } from '#text/text.ts';

export const pictureLabels = defineTexts('picture:', {
  'part.kube-apiserver': 'API server',
  'part.kube-scheduler': 'scheduler',
  'part.kube-controller-manager': 'controllers',
  'part.etcd': 'etcd',

  managedText: '{{provider}} runs the control plane.',
  lookInside: 'Look inside (not possible on a real cloud)',
  volumes: { one: '1 volume', other: '{{count}} volumes' },
  powerOff: 'Power off {{name}}',
  powerOn: 'Power on {{name}}',
});
