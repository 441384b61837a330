// The examples in public/figures/, by the name of their file.
import { defineTexts } from '#actions/text.ts';

export const figureExamples = defineTexts('figureExample', {
  'control-plane': { en: "The control plane's components", ko: '컨트롤 플레인의 컴포넌트' },
  node: { en: "A node's components", ko: '노드의 컴포넌트' },
  creation: { en: 'How a pod is created', ko: '파드가 만들어지는 과정' },
  election: { en: 'An etcd election', ko: 'etcd 리더 선출' },
  'split-brain': { en: 'No split brain', ko: '스플릿 브레인 방지' },
  standby: { en: 'Active and standby', ko: '액티브와 스탠바이' },
  'masters-down': { en: 'All masters down', ko: '모든 마스터 장애' },
  'worker-down': { en: 'A worker down', ko: '워커 장애' },
  rollout: { en: 'A rolling update', ko: '롤링 업데이트' },
  scaling: { en: 'Scaling', ko: '스케일링' },
  'self-healing': { en: 'Self-healing', ko: '자가 치유' },
  service: { en: 'A Service', ko: '서비스' },
});
