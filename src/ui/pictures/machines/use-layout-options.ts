// Chooses which optional machines to show: active external ones and, on a phone, the relevant ones.
import { useMemo, useState } from 'react';
import { parseElementId } from '../../store/view-store.ts';
import type { LayoutOptions } from './layout.ts';
import { useLitMachines } from './light.ts';
import { cloudBalancer } from '#scene/well-known.ts';
import { isSystem } from '../../store/system-pods.ts';
import { useScene, useView, useLesson } from '../../store/use-page.ts';

const isOptional = (role: string | undefined): boolean =>
  role === 'registry' || role === 'traffic' || role === 'cloud';

/** `turnTo` focuses a machine on a phone, until the story or the selection picks another one. */
export function useLayoutOptions(isPhone: boolean): {
  readonly options: LayoutOptions;
  readonly turnTo: (machine: string) => void;
} {
  const machines = useScene((scene) => scene.machines);
  const faults = useScene((scene) => scene.faults);
  const sends = useScene((scene) =>
    [...scene.traffic.values()].some((one) => one.ratePerSecond > 0),
  );
  const isBalanced = useScene((scene) =>
    [...scene.objects.values()].some(
      (one) =>
        one.kind === 'Ingress' ||
        (one.kind === 'Service' && one.summary.startsWith('LoadBalancer')),
    ),
  );
  const selected = useView((view) =>
    view.selected === undefined ? '' : parseElementId(view.selected).machine,
  );
  const chosenPod = useScene((scene) => scene.pods.get(`pod:${selected}`)?.node ?? '');
  const way = useView((view) => view.packetPath);
  const spoken = useLitMachines((names) =>
    [...new Set(names)].filter((name) => isPhone || isOptional(machines.get(name)?.role)).join(' '),
  );
  // By default, a phone shows the first node that runs one of the user's pods.
  const busy = useScene((scene) =>
    isPhone
      ? [...scene.machines.keys()].find((name) =>
          scene.podsByNode.get(name)?.some((pod) => !isSystem(pod)),
        )
      : undefined,
  );
  const showAll = useView((view) => view.layers.outside);
  const hasAddresses = useView((view) => view.layers.addresses);
  const hasMasterPods = useScene(({ machines: all, podsByNode }) =>
    [...all.values()].some(
      ({ name, role }) => role === 'master' && (podsByNode.get(name)?.length ?? 0) > 0,
    ),
  );
  const needed = useLesson((state) => state.machines);
  const [turned, setTurned] = useState<{ readonly from: string; readonly to: readonly string[] }>({
    from: '',
    to: [],
  });
  // When a story ends, a phone keeps showing the machines from its last step.
  const [spokenLast, setSpokenLast] = useState('');
  if (isPhone && spoken !== '' && spoken !== spokenLast) setSpokenLast(spoken);

  // A phone never hides a machine that has failed.
  const failed = [...machines.values()]
    .filter(
      ({ name, on }) => !on || [...faults.values()].some(({ rule }) => rule.from.includes(name)),
    )
    .map(({ name }) => name);
  const named = [
    ...spoken.split(' '),
    selected,
    chosenPod,
    ...way.map((place) => place.machine),
    ...needed,
  ].filter((name) => name !== '');
  const outside = [...machines.values()]
    .filter(({ name, role, on }) => {
      if (!isOptional(role)) return false;

      const hasFaults =
        !on ||
        [...faults.values()].some(({ rule }) => rule.from.includes(name) && rule.from.length < 3);

      return (
        showAll ||
        hasFaults ||
        (role === 'traffic' && sends) ||
        (name === cloudBalancer && isBalanced) ||
        named.includes(name)
      );
    })
    .map(({ name }) => name)
    .join(' ');
  const subject = named.join(' ');
  const ranked = (turned.from === subject ? [...turned.to, ...named] : [...named, ...turned.to])
    .concat(failed, spokenLast, busy ?? [])
    .join(' ');
  // Only a phone's layout depends on the focus. Elsewhere a change would needlessly re-render every
  // machine.
  const focus = isPhone ? ranked : '';
  const options = useMemo(
    () => ({
      outside: new Set(outside.split(' ')),
      focus: focus.split(' '),
      hasAddresses,
      hasMasterPods,
    }),
    [outside, focus, hasAddresses, hasMasterPods],
  );

  return {
    options,
    turnTo: (machine) =>
      setTurned((old) => ({
        from: subject,
        to: [machine, ...(old.from === subject ? old.to : [])],
      })),
  };
}
