// The tabs of a dialog or panel. Only the selected one is mounted.
import { useRef, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { Tabs } from 'radix-ui';
import css from './field.module.css';

interface TabsProps {
  readonly tabs: readonly { title: string; body: ReactNode }[];
  readonly first?: number;
  /** Uses a smaller font, for the inspector and drawers. */
  readonly isCompact?: boolean;
  /** For tabs at the end of a panel that scrolls: a click brings their content into view. */
  readonly scrollsUp?: boolean;
}

export function DialogTabs({ tabs, first = 0, isCompact = false, scrollsUp = false }: TabsProps) {
  const root = useRef<HTMLDivElement>(null);
  const [hasRoom, setHasRoom] = useState(false);
  const reveal = () => {
    if (!scrollsUp) return;

    flushSync(() => setHasRoom(true));
    root.current?.scrollIntoView({ block: 'nearest' });
  };

  return (
    <Tabs.Root
      ref={root}
      data-has-room={hasRoom}
      defaultValue={String(first)}
      className={isCompact ? css.compact : undefined}
    >
      <Tabs.List className={css.tabs}>
        {tabs.map(({ title }, at) => (
          <Tabs.Trigger key={title} value={String(at)} onClick={reveal}>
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
