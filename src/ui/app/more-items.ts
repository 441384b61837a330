// The items of the top bar's "More" menu: settings, dialogs, and the choice of cluster.
import { maxPageNodes, newRun } from '#session/opening.ts';
import { t } from 'i18next';
import { presetNames } from '#actions/run.ts';
import type { MenuItem, MenuItems } from '../design/Menu.tsx';
import { goBack, wayBackText } from '../store/kept/open-cluster.ts';
import { isInExam, isWithoutPicture } from '../store/lesson-state.ts';
import { continueFromCopy, softwareMenu, switchCluster } from '../store/switch-cluster.ts';
import type { Dialog } from '../store/view-store.ts';
import type { Page } from '../store/page.ts';

const opens = (page: Page, dialog: Dialog, label: string): MenuItem => ({
  label,
  run: () => page.view.openDialog(dialog),
});

export function moreItems(page: Page, isPhone: boolean): MenuItems {
  const { language, theme } = page.settings.state;
  const { isProjector } = page.view.state;
  const wayBack = wayBackText(page.keeper.state);
  const { run, inputs, replayed } = page.run.state;
  const canBeCopied =
    inputs > 0 &&
    replayed === undefined &&
    run?.preset !== 'bare' &&
    page.keeper.state.purpose !== 'lesson';
  const otherTheme = theme === 'dark' ? 'light' : 'dark';
  const presets = presetNames
    .filter((name) => name !== 'conformance')
    .map((name) => ({
      label: t(`preset.${name}`),
      isChecked: name === run?.preset,
      run: () => switchCluster(page, newRun(name)),
    }));
  // A phone's picture has room for only a few machines, and an outage may need one powered off
  // without any picture.
  const listsMachines =
    (isPhone || isWithoutPicture(page.lesson.state)) && !isInExam(page.lesson.state);
  const machines = [...page.scene.state.machines.values()].map(({ id, name }) => ({
    label: name,
    run: () => page.view.select(id),
  }));
  const sizes = [20, 100, 250, maxPageNodes].map((nodes) => ({
    label: t(nodes === maxPageNodes ? 'size.largest' : 'size.workers', {
      nodes: nodes.toLocaleString(language),
    }),
    isChecked: nodes === run?.nodes,
    run: () =>
      switchCluster(page, newRun(run?.preset === 'ha' ? 'ha' : 'default', run?.seed, nodes)),
  }));
  return [
    isPhone && {
      label: language === 'ko' ? 'English' : '한국어',
      run: () => page.errors.catch(page.settings.setLanguage(language === 'ko' ? 'en' : 'ko')),
    },
    opens(page, 'clusters', t('clusters:title')),
    wayBack !== undefined && { label: t(wayBack, { ns: 'page' }), run: () => goBack(page) },
    canBeCopied && {
      label: t('copy.menu', { ns: 'page' }),
      run: () => page.errors.catch(continueFromCopy(page)),
    },
    listsMachines && { label: t('top.machines', { ns: 'page' }), items: machines },
    { label: t('top.cluster', { ns: 'page' }), items: presets },
    { label: t('size.title'), items: sizes },
    softwareMenu(page, 'proxyMode'),
    softwareMenu(page, 'runtime'),
    opens(page, 'providers', t('title', { ns: 'providers' })),
    opens(page, 'drills', t('break.drills', { ns: 'page' })),
    opens(page, 'questions', t('ask.title', { ns: 'panels' })),
    opens(page, 'class', t('class.title', { ns: 'panels' })),
    {
      label: t(`top.${otherTheme}`, { ns: 'page' }),
      run: () => page.settings.setTheme(otherTheme),
    },
    !isPhone && {
      label: t('top.projector', { ns: 'page' }),
      isChecked: isProjector,
      run: () => page.view.setProjector(!isProjector),
    },
    opens(page, 'help', t('top.help', { ns: 'page' })),
  ];
}
