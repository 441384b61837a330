// An invisible slider over a time axis. Dragging it shows an earlier moment; its right end is the
// present.
import { useSay } from '../../i18n/say.ts';
import { clock } from '../../i18n/format.ts';
import type { Axis } from './axis.ts';
import { useRun, usePage } from '../../store/hooks/use-page.ts';
import css from './track.module.css';
import { goLive } from '../../store/commands/player-controls.ts';
import { uiLabels } from '../../labels/ui.ts';

/**
 * Use whole steps, because the browser rounds fractions and React treats that as another change.
 */
const steps = 1000;
const keySteps: Readonly<Record<string, number>> = {
  ArrowLeft: -1000,
  ArrowRight: 1000,
  PageDown: -10_000,
  PageUp: 10_000,
};

export function Scrubber({ axis }: { readonly axis: Axis }) {
  const page = usePage();
  const say = useSay();
  const nowMs = useRun((run) => Math.floor(run.nowMs / 1000) * 1000);
  const isPast = useRun((run) => run.past);
  return (
    <input
      type="range"
      className={css.scrub}
      aria-label={say(uiLabels['timeline.scrub']())}
      aria-valuetext={say(
        uiLabels['timeline.value']({ now: clock(nowMs), end: clock(axis.endMs) }),
      )}
      max={steps}
      value={isPast ? Math.round(axis.toPart(nowMs) * steps) : steps}
      onChange={(event) => {
        const toMs = axis.toMs(event.target.valueAsNumber / steps);
        if (toMs >= axis.endMs - 1000) goLive(page);
        else page.session.control({ control: 'seek', toMs });
      }}
      onKeyDown={(event) => {
        const byMs = keySteps[event.code];
        if (byMs === undefined) return;
        event.preventDefault();
        if (nowMs + byMs <= axis.startMs)
          page.session.control({ control: 'seek', toMs: axis.startMs });
        else page.session.control({ control: 'seek-by', byMs });
      }}
    />
  );
}
