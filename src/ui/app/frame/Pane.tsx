// A pane: a row of tabs, and the one that is in front. Hidden tabs keep their state.
import { useState, type ReactNode } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { Maximize2, Minimize2, X } from 'lucide-react';
import { IconButton } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { FileButtons, FileMenu, FileName } from '../../panels/editor/FileControls.tsx';
import { useShownProblems } from '../../store/hooks/shown-problems.ts';
import { frontOf, type Tab } from '../../store/workspace/tabs.ts';
import { TabShownContext } from '../../store/hooks/use-answer.ts';
import { useActivity, usePage, useTerminal, useView } from '../../store/hooks/use-page.ts';
import { TabBody, TerminalButtons } from './TabBody.tsx';
import { tabNames, texts } from './texts.ts';
import { chooseTab } from '../../store/commands/show-panel.ts';
import css from './frame.module.css';

interface PaneProps {
  readonly tabs: readonly Tab[];
  /** The other pane has taken the column's height, and this one shows only its tabs. */
  readonly isFolded?: boolean;
  /** Undefined where there is no picture to cover. */
  readonly isEnlarged?: boolean | undefined;
  /** A tab that opens elsewhere. */
  readonly children?: ReactNode;
  /** A button at the end of the row. Details has its own. */
  readonly closeButton?: ReactNode;
}

export function Pane({ tabs, isFolded = false, isEnlarged, children, closeButton }: PaneProps) {
  const { view } = usePage();
  const say = useSay();
  const front = useView(({ recent }) => frontOf(recent, tabs));

  return (
    <section className={css.pane} aria-label={say(tabNames[front]())} data-enlarged={isEnlarged}>
      <div className={css.head}>
        <div className={css.tabs}>
          {tabs.map((tab) => (
            <span key={tab} className={css.tab} data-shown={tab === front && !isFolded}>
              <TabButton tab={tab} isShown={tab === front && !isFolded}>
                {tab === 'files' ? <FileName /> : undefined}
              </TabButton>
              {tab === 'files' && <FileMenu />}
            </span>
          ))}
          {children}
        </div>
        {front === 'files' && <FileButtons isQuiet={isFolded} />}
        {/* If the terminal can't be loaded, its tab says so. */}
        {front === 'terminal' && !isFolded && (
          <ErrorBoundary fallback={null}>
            <TerminalButtons />
          </ErrorBoundary>
        )}
        {front === 'details' ? <CloseDetails /> : closeButton}
        {front === 'closeup' && <DismissCloseUp />}
        {front !== 'details' && (front !== 'closeup' || isEnlarged) && isEnlarged !== undefined && (
          <IconButton
            label={say(isEnlarged ? texts.restore() : texts.enlarge())}
            onClick={() =>
              view.report({ type: 'paneEnlarged', tab: isEnlarged ? undefined : front })
            }
            data-enlarge
          >
            {isEnlarged ? <Minimize2 size={15} /> : <Maximize2 size={15} />}
          </IconButton>
        )}
      </div>
      <TabStack tabs={tabs} front={isFolded ? undefined : front} isInPane />
    </section>
  );
}

export function CloseDetails({ className }: { readonly className?: string | undefined }) {
  const { view } = usePage();
  const say = useSay();
  return (
    <IconButton
      className={className}
      label={say(texts.closeDetails())}
      onClick={() => view.select(undefined)}
      data-close-details
    >
      <X size={16} />
    </IconButton>
  );
}

function DismissCloseUp() {
  const { view } = usePage();
  const say = useSay();
  const dismiss = () => {
    // This button is about to go away.
    document.querySelector<HTMLElement>('[data-tab="closeup"]')?.focus();
    view.report({ type: 'closeUpDismissed' });
  };

  return (
    <IconButton label={say(texts.dismissCloseUp())} onClick={dismiss} data-dismiss-closeup>
      <X size={16} />
    </IconButton>
  );
}

/** The button of a tab that opens in another pane. */
export const OtherTab = ({ tab }: { readonly tab: Tab }) => (
  <span className={css.tab}>
    <TabButton tab={tab} isShown={false} />
  </span>
);

interface StackProps {
  readonly tabs: readonly Tab[];
  readonly front: Tab | undefined;
  readonly isInPane?: boolean;
}

/** Mounts a tab when it's first shown. A lesson's card directs the picture, so it's always there. */
export function TabStack({ tabs, front, isInPane }: StackProps) {
  const say = useSay();
  const [mounted, setMounted] = useState<readonly Tab[]>(['card']);
  if (front !== undefined && !mounted.includes(front)) setMounted([...mounted, front]);

  return (
    <div className={css.stack}>
      {tabs
        .filter((tab) => mounted.includes(tab))
        .map((tab) => (
          <div
            key={tab}
            role="group"
            aria-label={say(tabNames[tab]())}
            inert={tab !== front}
            data-tab-body={tab}
          >
            <TabShownContext value={tab === front}>
              <TabBody tab={tab} isInPane={isInPane} />
            </TabShownContext>
          </div>
        ))}
    </div>
  );
}

interface TabButtonProps {
  readonly tab: Tab;
  readonly isShown: boolean;
  /** Replaces the tab's name. */
  readonly children?: ReactNode;
}

export function TabButton({ tab, isShown, children }: TabButtonProps) {
  const page = usePage();
  const say = useSay();
  const hasNews = useHasNews(tab, isShown);

  return (
    <button
      type="button"
      className={css.tabButton}
      aria-pressed={isShown}
      title={hasNews ? say(texts.news()) : undefined}
      onClick={() => chooseTab(page, tab)}
      data-tab={tab}
      data-news={hasNews}
    >
      {children ?? say(tabNames[tab]())}
      {tab === 'problems' && <ProblemCount />}
    </button>
  );
}

/** Activity has news if it got an entry while it was hidden, and the terminal while a command runs. */
function useHasNews(tab: Tab, isShown: boolean): boolean {
  const count = useActivity(({ entries }) => (tab === 'activity' ? entries.length : 0));
  const isBusy = useTerminal(
    ({ busy }) => tab === 'terminal' && Object.values(busy).includes(true),
  );
  const [seen, setSeen] = useState(count);
  if (count < seen || (isShown && count > seen)) setSeen(count);

  return !isShown && (isBusy || count > seen);
}

function ProblemCount() {
  const count = useShownProblems().filter(({ level }) => level !== 'note').length;
  return count > 0 && <span className={css.count}>{count}</span>;
}
