// The button that lists the example manifests, which load when it's first used.
import { useState, type ComponentProps } from 'react';
import { Library } from 'lucide-react';
import type { Button } from '../../design/Button.tsx';
import type { MenuItems } from '../../design/Menu.tsx';
import { MenuButton } from '../../design/MenuButton.tsx';
import { say, useSay } from '../../i18n/say.ts';
import type { Page } from '../../store/page.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { panelsLabels } from '../../labels/panels.ts';

async function loadItems(page: Page): Promise<MenuItems> {
  const [{ exampleNames, openExample }, { experimentsMenu }] = await Promise.all([
    import('./examples.ts'),
    import('./experiments.ts'),
  ]);

  return [
    experimentsMenu(page),
    ...exampleNames.map((name) => ({
      label: say(panelsLabels[`editor.example.${name}`]()),
      run: () => openExample(page, name),
    })),
  ];
}

interface Props extends Pick<ComponentProps<typeof Button>, 'kind' | 'className'> {
  readonly isIcon?: boolean;
}

export function ExamplesMenu({ isIcon = false, ...look }: Props) {
  const page = usePage();
  const label = useSay()(panelsLabels['editor.examples']());
  const [items, setItems] = useState<MenuItems>();
  const load = () => {
    // An open step may have folded the editor away.
    page.view.report({ type: 'fileOpened' });
    page.errors.catch(loadItems(page).then(setItems));
  };

  return (
    <MenuButton
      {...look}
      label={label}
      items={() => items ?? []}
      isLoading={items === undefined}
      onClickCapture={load}
      data-examples
    >
      {isIcon ? <Library size={16} aria-hidden="true" /> : label}
    </MenuButton>
  );
}
