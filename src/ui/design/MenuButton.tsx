// A button that opens a menu. The menu's code loads on first use.
import { lazy, useState, type ComponentProps } from 'react';
import { Button } from './Button.tsx';
import type { MenuItems } from './Menu.tsx';
import { Part } from './Part.tsx';

const Menu = lazy(() => import('./Menu.tsx').then((module) => ({ default: module.Menu })));

interface MenuButtonProps extends ComponentProps<typeof Button> {
  /** The tooltip, which also names a button that has only an icon. */
  readonly label: string;
  /** Called only while the menu is open. */
  readonly items: () => MenuItems;
  /** Some items are still loading. The menu waits for them, so that nobody misses them. */
  readonly isLoading?: boolean;
}

export function MenuButton({ label, items, isLoading = false, ...rest }: MenuButtonProps) {
  const [opener, setOpener] = useState<HTMLElement>();
  const isOpen = opener !== undefined;
  return (
    <>
      <Button
        title={label}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={(event) => setOpener(event.currentTarget)}
        {...rest}
      />
      {isOpen && !isLoading && (
        <Part name="menu" close={() => setOpener(undefined)}>
          <Menu
            label={label}
            items={items()}
            anchor={opener.getBoundingClientRect()}
            opener={opener}
            close={() => setOpener(undefined)}
          />
        </Part>
      )}
    </>
  );
}
