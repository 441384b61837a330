// The menu of unsafe manifests. Each starts with a comment on what to try, and
// `scene/timeline/experiments.test.ts` tries it.
import { defineText, defineTexts } from '#actions/text.ts';
import type { MenuItem } from '../../design/Menu.tsx';
import { say } from '../../i18n/say.ts';
import { pathOf } from '../../store/files/files-store.ts';
import type { Page } from '../../store/page.ts';

const title = defineText('editor.experiments', {
  en: 'Experiments: break it, then fix it',
  ko: '실험: 장애를 내고 고쳐 보기',
});

const labels = defineTexts('experiment', {
  replicas: { en: 'A worker fails: one replica or three', ko: '워커 장애: 레플리카 1개와 3개' },
  toleration: { en: 'A worker fails: a shorter toleration', ko: '워커 장애: 더 짧은 톨러레이션' },
  spread: { en: 'A worker fails: spread the replicas', ko: '워커 장애: 레플리카 분산' },
  'pre-stop': { en: 'Rollout: a preStop hook', ko: '롤아웃: preStop 훅' },
  'readiness-probe': { en: 'Rollout: a readiness probe', ko: '롤아웃: 준비성 프로브' },
  strategy: { en: 'Rollout: Recreate or RollingUpdate', ko: '롤아웃: Recreate와 RollingUpdate' },
  'disruption-budget': { en: 'Two drains: a disruption budget', ko: '연속 드레인: PDB' },
  autoscaler: { en: 'More visitors: an autoscaler', ko: '방문자 증가: 오토스케일러' },
  'startup-probe': { en: 'A slow start: a startup probe', ko: '느린 시작: 스타트업 프로브' },
  quorum: { en: 'Two masters fail, then a worker', ko: '마스터 두 대에 이은 워커 장애' },
});

const manifests = import.meta.glob<string>('./examples/experiments/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export const experimentsMenu = (page: Page): MenuItem => ({
  label: say(title()),
  items: Object.entries(labels).map(([name, label]) => ({
    label: say(label()),
    run: () =>
      page.files.open(
        pathOf(`${name}.yaml`),
        manifests[`./examples/experiments/${name}.yaml`] ?? '',
      ),
  })),
});
