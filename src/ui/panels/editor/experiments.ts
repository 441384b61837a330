// The menu of unsafe manifests. Each starts with a comment on what to try, and
// `scene/draw/timeline/experiments.test.ts` tries it.
import { defineText, defineTexts } from '#text/text.ts';
import type { MenuItem } from '../../design/Menu.tsx';
import { say } from '../../i18n/say.ts';
import { pathOf } from '../../store/files/files-store.ts';
import type { Page } from '../../store/page.ts';

const title = defineText('editor.experiments', 'Experiments: break it, then fix it');

const labels = defineTexts('experiment', {
  replicas: 'A worker fails: one replica or three',
  toleration: 'A worker fails: a shorter toleration',
  spread: 'A worker fails: spread the replicas',
  'pre-stop': 'Rollout: a preStop hook',
  'readiness-probe': 'Rollout: a readiness probe',
  strategy: 'Rollout: Recreate or RollingUpdate',
  'disruption-budget': 'Two drains: a disruption budget',
  autoscaler: 'More visitors: an autoscaler',
  'startup-probe': 'A slow start: a startup probe',
  quorum: 'Two masters fail, then a worker',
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
