// Starts and stops the visitors from the timeline, and offers them while there are none.
import { ChevronDown } from 'lucide-react';
import { useShallow } from 'zustand/shallow';
import { parseRef, refOf, type Ref } from '#scene/model/catalog.ts';
import { Button } from '../../design/Button.tsx';
import type { MenuItems } from '../../design/Menu.tsx';
import { MenuButton } from '../../design/MenuButton.tsx';
import { useSay } from '../../i18n/say.ts';
import { sendVisitors, visitorRates, visitorsOf } from '../../store/commands/requests.ts';
import { isSystem } from '../../store/mirror/system-pods.ts';
import { useApps, usePage, useScene } from '../../store/hooks/use-page.ts';
import { texts } from './texts.ts';
import { rankScene } from '../../store/mirror/scene-store.ts';
import { uiLabels } from '../../labels/ui.ts';
import css from './timeline.module.css';

/** The Services that can be visited, the user's first. */
const useServices = (): readonly Ref[] =>
  useScene(
    useShallow((scene) =>
      [...scene.objects.values()]
        .filter((each) => each.tcpPorts?.length && each.selector !== null && !isSystem(each))
        .sort(rankScene(scene).compare)
        .map(({ namespace, name }) => refOf('Service', namespace, name)),
    ),
  );

export function Visitors({ hasAny }: { readonly hasAny: boolean }) {
  const page = usePage();
  const say = useSay();
  const services = useServices();
  const entrance = useApps(({ sites }) => sites[0]?.service);
  const send = (service: Ref, rate?: number) =>
    page.errors.catch(sendVisitors(page, service, rate));

  const [first] = services;
  if (first === undefined) return !hasAny && <span>· {say(texts.needsService())}</span>;
  if (!hasAny)
    return (
      <Button
        className={css.visitors}
        onClick={() => send(entrance ?? first)}
        data-timeline-visitors
      >
        {say(texts.sendVisitors({ name: parseRef(entrance ?? first).name }))}
      </Button>
    );

  const ratesOf = (service: Ref): MenuItems => {
    const current = visitorsOf(page, service)?.ratePerSecond ?? 0;
    return [
      ...visitorRates.map((rate) => ({
        label: say(uiLabels['traffic.perSecond']({ rate })),
        isChecked: rate === current,
        run: () => send(service, rate),
      })),
      current > 0 && { label: say(uiLabels['traffic.stop']()), run: () => send(service, 0) },
    ];
  };

  const items = () =>
    services.length === 1
      ? ratesOf(first)
      : services.map((service) => ({ label: parseRef(service).name, items: ratesOf(service) }));

  return (
    <MenuButton
      kind="quiet"
      label={say(texts.visitors())}
      items={items}
      className={css.visitors}
      data-timeline-visitors
    >
      {say(texts.visitors())}
      <ChevronDown size={12} aria-hidden="true" />
    </MenuButton>
  );
}
