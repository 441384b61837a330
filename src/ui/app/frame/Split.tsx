// Panes with draggable borders. Their sizes are saved on this device.
import { Fragment, useMemo, type ReactNode } from 'react';
import { Group, Panel, Separator, useDefaultLayout, type PanelProps } from 'react-resizable-panels';
import { useSay } from '../../i18n/say.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { deskLabels } from '../../labels/desk.ts';
import { paneSizes } from '../../storage/registry.ts';
import css from './frame.module.css';

interface Pane extends Pick<
  PanelProps,
  'defaultSize' | 'minSize' | 'maxSize' | 'groupResizeBehavior'
> {
  readonly id: string;
  /** Panes with the same slot keep their content mounted when the id, and so the size, changes. */
  readonly slot?: string;
  readonly content: ReactNode;
}

/** An enlarged pane extends beyond its place. */
const unclipped = { overflow: 'visible' } as const;
const groupStyle = { ...unclipped, position: 'relative' } as const;

interface Props {
  readonly id: string;
  readonly orientation: 'horizontal' | 'vertical';
  /** `false` represents a closed pane. */
  readonly panes: readonly (Pane | false)[];
}

export function Split({ id, orientation, panes }: Props) {
  const page = usePage();
  const say = useSay();
  const storage = useMemo(
    () => ({
      getItem: (key: string) => page.storage.read(paneSizes(key)) ?? null,
      setItem: (key: string, value: string) => page.storage.write(paneSizes(key), value),
    }),
    [page],
  );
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
      style={groupStyle}
    >
      {open.map(({ id: name, slot = name, content, ...sizes }, at) => (
        <Fragment key={slot}>
          {at > 0 && <Separator className={css.border} aria-label={say(deskLabels.resize())} />}
          <Panel id={panelIds[at]} style={unclipped} {...sizes}>
            {content}
          </Panel>
        </Fragment>
      ))}
    </Group>
  );
}
