// The context menu of an element in the picture. Loaded lazily.
import { useTranslation } from '../i18n/translate.ts';
import { Menu } from '../design/Menu.tsx';
import { actionsFor } from './element-actions.ts';
import { useView, usePage } from '../store/use-page.ts';

export function ElementMenu() {
  const page = usePage();
  const { t } = useTranslation();
  const menu = useView((view) => view.menu);
  const actions = menu && actionsFor(page, menu.elementId);
  if (menu === undefined || actions === undefined) return null;

  const { name, main, more = [], forecast = [] } = actions;
  return (
    <Menu
      key={menu.elementId}
      label={t('menu.title', { name })}
      notes={[name, ...forecast]}
      items={[
        { label: t('menu.inspect'), run: () => page.view.select(menu.elementId) },
        ...main,
        ...more,
      ]}
      anchor={new DOMRect(menu.x, menu.y)}
      opener={document.querySelector(`[data-thing="${CSS.escape(menu.elementId)}"]`)}
      close={() => page.view.closeMenu()}
    />
  );
}
