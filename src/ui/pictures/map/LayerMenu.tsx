// The list of the map's layers. Loaded lazily.
import type { LayerName } from '#scene/draw/map/focus.ts';
import * as layers from '#scene/draw/map/layers.ts';
import { Menu } from '../../design/Menu.tsx';
import { useSay } from '../../i18n/say.ts';
import { useFocus, usePage } from '../../store/hooks/use-page.ts';
import { headings } from './texts.ts';

interface LayerMenuProps {
  readonly opener: HTMLElement;
  readonly close: () => void;
}

export default function LayerMenu({ opener, close }: LayerMenuProps) {
  const page = usePage();
  const say = useSay();
  const current = useFocus(({ focus }) => focus.layer);
  const { status, ...others } = layers;
  const items = Object.entries({ status, ...others }).map(([name, { title }]) => ({
    label: say(title),
    isChecked: name === current,
    run: () => page.focus.chooseLayer(name as LayerName),
  }));

  const anchor = opener.getBoundingClientRect();
  return <Menu label={say(headings.show())} {...{ items, anchor, opener, close }} />;
}
