// The tabs of a dialog or panel. Only the selected one is mounted.
import type { ReactNode } from 'react';
import { Tabs } from 'radix-ui';
import css from './field.module.css';

interface TabsProps {
  readonly tabs: readonly { title: string; body: ReactNode }[];
  readonly first?: number;
  /** Uses a smaller font, for a pane. */
  readonly isCompact?: boolean;
}

export function DialogTabs({ tabs, first = 0, isCompact = false }: TabsProps) {
  return (
    <Tabs.Root defaultValue={String(first)} className={isCompact ? css.compact : undefined}>
      <Tabs.List className={css.tabs}>
        {tabs.map(({ title }, at) => (
          <Tabs.Trigger key={title} value={String(at)}>
            {title}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
      {tabs.map(({ title, body }, at) => (
        <Tabs.Content key={title} value={String(at)} className={css.body}>
          {body}
        </Tabs.Content>
      ))}
    </Tabs.Root>
  );
}
