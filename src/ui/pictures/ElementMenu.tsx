// The context menu of an element in the picture. Loaded lazily.
import { forecastLoss } from '#scene/judge/diagnosis/impact.ts';
import { useSay } from '../i18n/say.ts';
import { recordOf } from '../store/mirror/scene-store.ts';
import { Menu } from '../design/Menu.tsx';
import { actionsFor } from './element-actions.ts';
import { useView, usePage } from '../store/hooks/use-page.ts';
import { uiLabels } from '../labels/ui.ts';

export function ElementMenu() {
  const page = usePage();
  const say = useSay();
  const menu = useView((view) => view.menu);
  const actions = menu && actionsFor(page, menu.elementId);
  if (menu === undefined || actions === undefined) return null;

  const { name, main, more = [] } = actions;
  const lost = recordOf(page.scene.state, menu.elementId);
  const canBeLost = lost !== undefined && lost.table !== 'wire' && lost.table !== 'object';
  const forecast = canBeLost ? forecastLoss([...page.scene.records()], lost) : [];
  return (
    <Menu
      key={menu.elementId}
      label={say(uiLabels['menu.title']({ name }))}
      notes={[name, ...forecast.slice(0, 3).map(say)]}
      items={[
        { label: say(uiLabels['menu.inspect']()), run: () => page.view.select(menu.elementId) },
        ...main,
        ...more,
      ]}
      anchor={new DOMRect(menu.x, menu.y)}
      opener={document.querySelector(`[data-thing="${CSS.escape(menu.elementId)}"]`)}
      close={() => page.view.closeMenu()}
    />
  );
}
