// The root component: the desktop page, the phone page or the embed.
import { createElement, lazy, Suspense, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Boundary } from '../design/Boundary.tsx';
import { Button } from '../design/Button.tsx';
import { embedOptions } from '../store/embed-options.ts';
import { listenToKeys } from './shortcuts.ts';
import { Notices, Transcript } from './Notices.tsx';
import { DesktopPage } from './DesktopPage.tsx';
import { PhonePage } from './PhonePage.tsx';
import { useIsWide } from '../design/wide.ts';
import { useRun } from '../store/run-store.ts';
import { useView } from '../store/view-store.ts';

const EmbedApp = lazy(() =>
  import('./embed/EmbedApp.tsx').then((module) => ({ default: module.EmbedApp })),
);
const dialogs = {
  break: lazy(() =>
    import('../panels/story/BreakMenu.tsx').then((module) => ({ default: module.BreakMenu })),
  ),
  class: lazy(() =>
    import('../panels/class/ClassDialog.tsx').then((module) => ({ default: module.ClassDialog })),
  ),
  clusters: lazy(() =>
    import('../panels/clusters/ClustersDialog.tsx').then((module) => ({
      default: module.ClustersDialog,
    })),
  ),
  drills: lazy(() =>
    import('../panels/drills/DrillsPanel.tsx').then((module) => ({ default: module.DrillsPanel })),
  ),
  help: lazy(() => import('./HelpDialog.tsx').then((module) => ({ default: module.HelpDialog }))),
  providers: lazy(() =>
    import('../panels/providers/ProvidersDialog.tsx').then((module) => ({
      default: module.ProvidersDialog,
    })),
  ),
  search: lazy(() =>
    import('./SearchDialog.tsx').then((module) => ({ default: module.SearchDialog })),
  ),
  questions: lazy(() =>
    import('../panels/questions/QuestionsDialog.tsx').then((module) => ({
      default: module.QuestionsDialog,
    })),
  ),
};

// Created once, so that a change of speed or dialog does not render the whole page again.
const desktop = <DesktopPage />;
const phone = <PhonePage />;

export function App() {
  const isWide = useIsWide();
  const state = useRun((run) => (run.isRecorded ? 'recorded' : run.phase));
  const speed = useRun((run) => run.speed);
  const dialog = useView((view) => view.dialog);
  useEffect(() => (embedOptions === undefined ? listenToKeys() : undefined), []);
  const page = isWide ? desktop : phone;
  return (
    <>
      <div style={{ display: 'contents' }} data-run={state} data-speed={speed}>
        <Boundary fallback={<Broken />}>
          {embedOptions === undefined ? page : <EmbedApp options={embedOptions} page={page} />}
        </Boundary>
      </div>
      <Suspense fallback={null}>{dialog && createElement(dialogs[dialog])}</Suspense>
      <Notices />
      <Transcript />
    </>
  );
}

/** A bug of the page itself. */
function Broken() {
  const { t } = useTranslation();
  return (
    <div role="alert" style={{ padding: 24, display: 'grid', gap: 12, justifyItems: 'start' }}>
      <p>{t('phase.broken')}</p>
      <Button kind="primary" onClick={() => location.reload()}>
        {t('phase.reload')}
      </Button>
    </div>
  );
}
