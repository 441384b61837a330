// The items of the top bar's "More" menu: settings, dialogs, and the choice of cluster.
import { maxPageNodes, newRun } from '#session/opening.ts';
import { t } from 'i18next';
import { presetNames } from '#actions/run.ts';
import type { MenuItem, MenuItems } from '../design/Menu.tsx';
import { setLanguage } from '../i18n/i18n.ts';
import { goBack } from '../store/kept/open-cluster.ts';
import { keeper, wayBackText } from '../store/kept/this-tab.ts';
import { isInExam, isWithoutPicture, lessonStore } from '../store/lesson-state.ts';
import { runStore } from '../store/run-store.ts';
import { settingsStore, setTheme } from '../store/settings.ts';
import { continueFromCopy, softwareMenu, switchCluster } from '../store/switch-cluster.ts';
import { select, viewStore, type Dialog, openDialog, setProjector } from '../store/view-store.ts';
import { scene } from '../store/scene-store.ts';

const opens = (dialog: Dialog, label: string): MenuItem => ({
  label,
  run: () => openDialog(dialog),
});

export function moreItems(isPhone: boolean): MenuItems {
  const { language, theme } = settingsStore.getState();
  const { isProjector } = viewStore.getState();
  const wayBack = wayBackText(keeper.store.getState());
  const { run, inputs, replayed } = runStore.getState();
  const canBeCopied =
    inputs > 0 &&
    replayed === undefined &&
    run?.preset !== 'bare' &&
    keeper.store.getState().purpose !== 'lesson';
  const otherTheme = theme === 'dark' ? 'light' : 'dark';
  const presets = presetNames
    .filter((name) => name !== 'conformance')
    .map((name) => ({
      label: t(`preset.${name}`),
      isChecked: name === run?.preset,
      run: () => switchCluster(newRun(name)),
    }));
  // A phone's picture has room for only a few machines, and an outage may need one powered off
  // without any picture.
  const listsMachines =
    (isPhone || isWithoutPicture(lessonStore.getState())) && !isInExam(lessonStore.getState());
  const machines = [...scene.store.getState().machines.values()].map(({ id, name }) => ({
    label: name,
    run: () => select(id),
  }));
  const sizes = [20, 100, 250, maxPageNodes].map((nodes) => ({
    label: t(nodes === maxPageNodes ? 'size.largest' : 'size.workers', {
      nodes: nodes.toLocaleString(language),
    }),
    isChecked: nodes === run?.nodes,
    run: () => switchCluster(newRun(run?.preset === 'ha' ? 'ha' : 'default', run?.seed, nodes)),
  }));
  return [
    isPhone && {
      label: language === 'ko' ? 'English' : '한국어',
      run: () => void setLanguage(language === 'ko' ? 'en' : 'ko'),
    },
    opens('clusters', t('clusters:title')),
    wayBack !== undefined && { label: t(wayBack, { ns: 'page' }), run: goBack },
    canBeCopied && { label: t('copy.menu', { ns: 'page' }), run: () => void continueFromCopy() },
    listsMachines && { label: t('top.machines', { ns: 'page' }), items: machines },
    { label: t('top.cluster', { ns: 'page' }), items: presets },
    { label: t('size.title'), items: sizes },
    softwareMenu('proxyMode'),
    softwareMenu('runtime'),
    opens('providers', t('title', { ns: 'providers' })),
    opens('drills', t('break.drills', { ns: 'page' })),
    opens('questions', t('ask.title', { ns: 'panels' })),
    opens('class', t('class.title', { ns: 'panels' })),
    { label: t(`top.${otherTheme}`, { ns: 'page' }), run: () => setTheme(otherTheme) },
    !isPhone && {
      label: t('top.projector', { ns: 'page' }),
      isChecked: isProjector,
      run: () => setProjector(!isProjector),
    },
    opens('help', t('top.help', { ns: 'page' })),
  ];
}
