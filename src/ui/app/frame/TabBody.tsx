// What each tab shows. Only what the first screen needs is in the first download.
import { createElement, memo } from 'react';
import { onDemand } from '../../design/on-demand.tsx';
import { Part } from '../../design/Part.tsx';
import { Activity } from '../../panels/activity/Activity.tsx';
import { FilesPanel } from '../../panels/editor/FilesPanel.tsx';
import type { Tab } from '../../store/workspace/tabs.ts';
import { Card } from './Card.tsx';

const loadTerminal = () => import('../../panels/terminal/TerminalPanel.tsx');
const TerminalPanel = onDemand(async () => (await loadTerminal()).TerminalPanel);
export const TerminalButtons = onDemand(async () => (await loadTerminal()).TerminalButtons);

const panels = {
  activity: Activity,
  files: FilesPanel,
  problems: onDemand(async () => (await import('../../panels/story/Problems.tsx')).Problems),
  browser: onDemand(
    async () => (await import('../../panels/browser/BrowserPanel.tsx')).BrowserPanel,
  ),
  etcd: onDemand(async () => (await import('../../panels/etcd/EtcdPanel.tsx')).EtcdPanel),
  closeup: onDemand(
    async () => (await import('../../panels/closeup/CloseUpPanel.tsx')).CloseUpPanel,
  ),
  details: onDemand(
    async () => (await import('../../panels/inspector/InspectorPanel.tsx')).InspectorPanel,
  ),
};

/** Loads the terminal early, because users type as soon as they open it. */
export function preloadTerminal(): void {
  TerminalPanel.preload();
  TerminalButtons.preload();
}

interface Props {
  readonly tab: Tab;
  readonly isInPane?: boolean | undefined;
}

export const TabBody = memo(function TabBody({ tab, isInPane = false }: Props) {
  if (tab === 'card') return <Card />;

  return (
    <Part name={tab === 'details' ? 'inspector' : tab}>
      {tab === 'terminal' ? <TerminalPanel hasButtons={!isInPane} /> : createElement(panels[tab])}
    </Part>
  );
});
