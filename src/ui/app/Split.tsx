// Panes with borders that can be dragged. This device remembers their sizes.
import { Fragment, type ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Group, Panel, Separator, useDefaultLayout, type PanelProps } from 'react-resizable-panels';
import { embedOptions } from '../store/embed-options.ts';
import css from './page.module.css';

export interface Pane extends Pick<PanelProps, 'defaultSize' | 'minSize' | 'groupResizeBehavior'> {
  readonly id: string;
  readonly content: ReactNode;
}

/** A full or forbidden storage, or an embed, only means that nothing is remembered. */
const storage = {
  getItem(key: string): string | null {
    try {
      return embedOptions === undefined ? localStorage.getItem(key) : null;
    } catch {
      return null;
    }
  },
  setItem(key: string, value: string): void {
    try {
      if (embedOptions === undefined) localStorage.setItem(key, value);
    } catch {
      // See above.
    }
  },
};

/** Shadows, and a tool that is maximised, reach beyond their pane. */
const unclipped = { overflow: 'visible' } as const;

interface Props {
  readonly id: string;
  readonly orientation: 'horizontal' | 'vertical';
  /** `false` stands for a pane that is closed. */
  readonly panes: readonly (Pane | false)[];
}

export function Split({ id, orientation, panes }: Props) {
  const { t } = useTranslation('desk');
  const open = panes.filter((pane) => pane !== false);
  const panelIds = open.map((pane) => `pane-${pane.id}`);
  const { defaultLayout, onLayoutChanged } = useDefaultLayout({
    id,
    panelIds,
    storage,
    onlySaveAfterUserInteractions: true,
  });
  return (
    <Group
      orientation={orientation}
      defaultLayout={defaultLayout}
      onLayoutChanged={onLayoutChanged}
      style={unclipped}
    >
      {open.map(({ id: name, content, ...sizes }, at) => (
        <Fragment key={name}>
          {at > 0 && <Separator className={css.border} aria-label={t('resize')} />}
          <Panel id={panelIds[at]} style={unclipped} {...sizes}>
            {content}
          </Panel>
        </Fragment>
      ))}
    </Group>
  );
}
