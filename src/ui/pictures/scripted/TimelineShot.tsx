// A scripted scene's timeline. Every frame draws the whole recording, and dims what is yet to come.
import type { TimelineModel } from '#scene/judge/availability/timeline.ts';
import { notableGroups } from '../timeline/open-groups.ts';
import { TimelineChart } from '../timeline/TimelineChart.tsx';

interface Props {
  readonly model: TimelineModel;
  readonly shownMs: number;
}

export function TimelineShot({ model, shownMs }: Props) {
  return (
    <div style={{ background: 'var(--raised)', borderRadius: 'var(--radius)' }} inert>
      <TimelineChart
        model={model}
        open={new Set(notableGroups(model))}
        shownMs={shownMs < Math.min(model.nowMs, model.toMs - 1000) ? shownMs : undefined}
      />
    </div>
  );
}
