// The items in the top bar's "More" menu: settings, dialogs, and cluster selection.
import { openingMs } from '#session/opening.ts';
import { t } from '../i18n/translate.ts';
import type { MenuItem, MenuItems } from '../design/Menu.tsx';
import { isShop, startEmpty } from '../store/first-visit.ts';
import { redo } from '../store/controls.ts';
import { savedTexts } from '../store/saved/texts.ts';
import { goBack, returnLabelKey } from '../store/saved/open-cluster.ts';
import { isInExam, isWithoutPicture } from '../store/lesson-state.ts';
import { continueFromCopy } from '../store/switch-cluster.ts';
import type { Dialog } from '../store/view-store.ts';
import type { Page } from '../store/page.ts';
import { clock } from '../i18n/format.ts';
import { say } from '../i18n/say.ts';
import { firstService, followRequest } from '../store/requests.ts';
import { retell } from '../store/story-navigation.ts';

const opens = (page: Page, dialog: Dialog, label: string): MenuItem => ({
  label,
  run: () => page.view.openDialog(dialog),
});

const maxPastActions = 8;

/** The user's most recent actions. Selecting one reopens its story. */
function pastActions(page: Page): readonly MenuItem[] {
  const { run, moments } = page.run.state;
  // Skip the inputs that were scripted for the user, such as deploying the demo app.
  const openedMs = run === undefined ? 0 : openingMs(run.preset, run.nodes);
  return moments
    .filter(({ lane, atMs }) => (lane === 'input' || lane === 'fault') && atMs >= openedMs)
    .slice(-maxPastActions)
    .map(({ id, atMs, sentence }) => ({
      label: `${clock(atMs).slice(0, -4)} ${say(sentence)}`,
      run: () => page.errors.catch(retell(page, id)),
    }));
}

/** The items for exploring the running cluster. There are none while a lesson hides the picture. */
function exploringItems(page: Page, isPhone: boolean): MenuItems {
  if (isWithoutPicture(page.lesson.state)) return [];

  const service = firstService(page.apps.state.spaces);
  const past = pastActions(page);
  return [
    service !== undefined && {
      label: t('card.follow', { ns: 'apps' }),
      run: () => page.errors.catch(followRequest(page, service)),
    },
    past.length > 0 && { label: t('play.done', { ns: 'page' }), items: past },
    { label: t('card.search', { ns: 'apps' }), run: () => page.view.openSearch() },
    !isPhone && { label: t('dock.time', { ns: 'page' }), run: () => page.view.openDrawer('time') },
  ];
}

export function moreItems(page: Page, isPhone: boolean): MenuItems {
  const { language, theme } = page.settings.state;
  const { isProjector } = page.view.state;
  const returnLabel = returnLabelKey(page.saver.state);
  const { run, inputs, replayed } = page.run.state;
  const canBeCopied =
    inputs > 0 &&
    replayed === undefined &&
    run?.preset !== 'bare' &&
    page.saver.state.purpose !== 'lesson';
  const otherTheme = theme === 'dark' ? 'light' : 'dark';
  // List the machines in the menu when the picture can't show them all: on a phone, or while a
  // lesson hides it.
  const listsMachines =
    (isPhone || isWithoutPicture(page.lesson.state)) && !isInExam(page.lesson.state);
  const machines = [...page.scene.state.machines.values()].map(({ id, name }) => ({
    label: name,
    run: () => page.view.select(id),
  }));

  return [
    isPhone && {
      label: language === 'ko' ? 'English' : '한국어',
      run: () => page.errors.catch(page.settings.setLanguage(language === 'ko' ? 'en' : 'ko')),
    },
    ...exploringItems(page, isPhone),
    opens(page, 'clusters', t('clusters:title')),
    isPhone &&
      page.saver.state.future !== undefined && {
        label: say(savedTexts.redo()),
        run: () => redo(page),
      },
    returnLabel !== undefined && { label: t(returnLabel, { ns: 'page' }), run: () => goBack(page) },
    canBeCopied && {
      label: t('copy.menu', { ns: 'page' }),
      run: () => page.errors.catch(continueFromCopy(page)),
    },
    listsMachines && { label: t('top.machines', { ns: 'page' }), items: machines },
    isShop(run) && { label: t('top.empty', { ns: 'page' }), run: () => startEmpty(page) },
    opens(page, 'new-cluster', t('top.cluster', { ns: 'page' })),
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
