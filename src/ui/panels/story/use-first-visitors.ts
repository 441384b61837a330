// The visitors that came by themselves, and the failure that the page suggests once they have.
import type { TrafficRecord } from '#scene/record/records.ts';
import { defineText } from '#text/text.ts';
import { usePage, useScene } from '../../store/hooks/use-page.ts';
import { powerOffNext } from './power-off-next.ts';

const label = defineText('first-step.fail', 'Next: power off a worker');

/** Undefined once the user has stopped or changed them. */
export function useFirstVisitors(): TrafficRecord | undefined {
  const { saver } = usePage();

  return useScene(({ traffic }) => {
    const latest = saver.place?.run.inputs.findLast(
      ({ command }) => command.do === 'traffic',
    )?.command;
    if (latest?.do !== 'traffic' || latest.isAutomatic !== true) return undefined;
    return [...traffic.values()].find(
      ({ name, ratePerSecond }) => name === latest.name && ratePerSecond > 0,
    );
  });
}

/** Undefined unless those visitors are coming, and the cluster has workers, and every machine has power. */
export function useFirstFailure() {
  const page = usePage();
  const hasVisitors = useFirstVisitors() !== undefined;
  const isWhole = useScene(({ machines }) => {
    const all = [...machines.values()];
    return all.some(({ role }) => role === 'worker') && all.every(({ on }) => on);
  });
  if (!hasVisitors || !isWhole) return undefined;

  return { label: label(), take: () => page.errors.catch(powerOffNext(page, 'worker')) };
}
