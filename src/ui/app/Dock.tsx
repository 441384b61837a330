// The tools: the buttons that open them, and the frame around an open one.
import { lazy, useState } from 'react';
import { useTranslation } from '../i18n/translate.ts';
import { Button, IconButton } from '../design/Button.tsx';
import { ToolHead } from '../design/TabStrip.tsx';
import type { Drawer } from '../store/view-store.ts';
import { showPanel } from '../store/show-panel.ts';
import { Maximize2, Minimize2, X } from 'lucide-react';
import { useLesson, useStory, useView, usePage } from '../store/use-page.ts';
import { Part } from '../design/Part.tsx';
import css from './page.module.css';

const terminal = () =>
  import('../panels/terminal/TerminalPanel.tsx').then((module) => ({
    default: module.TerminalPanel,
  }));
const panels = {
  terminal: lazy(terminal),
  files: lazy(() =>
    import('../panels/editor/FilesPanel.tsx').then((module) => ({ default: module.FilesPanel })),
  ),
  browser: lazy(() =>
    import('../panels/browser/BrowserPanel.tsx').then((module) => ({
      default: module.BrowserPanel,
    })),
  ),
  etcd: lazy(() =>
    import('../panels/etcd/EtcdPanel.tsx').then((module) => ({ default: module.EtcdPanel })),
  ),
  time: lazy(() =>
    import('../panels/timeline/Timeline.tsx').then((module) => ({ default: module.Timeline })),
  ),
} as const;

/** Loads the terminal early, because users type as soon as they open it. */
export function preloadTerminal(): void {
  // If this fails, the drawer shows the error when it's opened.
  terminal().catch(() => undefined);
}

/** The open tools, without one that is covered. A lesson's card has its own place, and covers none. */
export function useShownDrawers(): readonly Drawer[] {
  const drawers = useView((view) => view.drawers);
  const front = useView((view) => view.front);
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const hasStory = useStory((state) => state.openStory !== undefined || state.isComing);

  const isCovered = hasStory ? front !== 'tool' : front === 'card' && !isInLesson;
  return isCovered ? drawers.filter((name) => name === 'terminal') : drawers;
}

const docked: readonly Drawer[] = ['files', 'terminal', 'browser', 'etcd'];

export function Dock({ tools = docked }: { readonly tools?: readonly Drawer[] | undefined }) {
  const page = usePage();
  const { t } = useTranslation('page');
  const open = useShownDrawers();
  return (
    <nav className={css.dock} aria-label={t('dock.label')}>
      {tools.map((name) => (
        <Button
          key={name}
          kind="quiet"
          aria-pressed={open.includes(name)}
          onClick={() => {
            if (open.includes(name)) page.view.closeDrawer(name);
            else if (name === 'terminal') showPanel(page, 'terminal');
            else page.view.openDrawer(name);
          }}
        >
          {t(`dock.${name}`)}
        </Button>
      ))}
    </nav>
  );
}

export function DrawerBody({ name }: { readonly name: Drawer }) {
  const Panel = panels[name];
  return (
    <Part key={name} name={name}>
      <Panel />
    </Part>
  );
}

/** These tools get a title. The others already have tabs or an address bar at the top. */
const titled: readonly Drawer[] = ['etcd', 'time'];

export function Tool({ name }: { readonly name: Drawer }) {
  const page = usePage();
  const { t } = useTranslation('page');
  const { t: desk } = useTranslation('desk');
  const [isMaximized, setMaximized] = useState(false);
  return (
    <section
      className={css.drawer}
      aria-label={t(`dock.${name}`)}
      data-drawer={name}
      data-maximised={isMaximized}
    >
      {titled.includes(name) && (
        <ToolHead>
          <span className={css.drawerTitle}>{t(`dock.${name}`)}</span>
        </ToolHead>
      )}
      <div className={css.drawerBody}>
        <DrawerBody name={name} />
      </div>
      <div className={css.frameButtons}>
        <IconButton
          label={desk(isMaximized ? 'restore' : 'maximise')}
          onClick={() => setMaximized(!isMaximized)}
        >
          {isMaximized ? <Minimize2 size={14} /> : <Maximize2 size={14} />}
        </IconButton>
        <IconButton label={t('inspector.close')} onClick={() => page.view.closeDrawer(name)}>
          <X size={15} />
        </IconButton>
      </div>
    </section>
  );
}
