// The visitors' lane of the timeline by itself, for Details.
import { useAnswer } from '../../store/hooks/use-answer.ts';
import { useRun } from '../../store/hooks/use-page.ts';
import { TimelineChart } from './TimelineChart.tsx';

export function VisitorsLane() {
  const model = useAnswer({ query: 'timeline', lanes: ['requests'], bars: 70 });
  const shownMs = useRun(({ past, nowMs }) => (past ? nowMs : undefined));
  if (model === undefined || model.requests.length === 0) return null;

  return (
    <div data-closeup="visitors">
      <TimelineChart model={model} open={new Set()} shownMs={shownMs} />
    </div>
  );
}
