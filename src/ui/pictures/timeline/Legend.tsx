// Names the states whose bars are too short for their full label, for all open groups together.
import { use } from 'react';
import { lengthOf } from '#scene/record/request-counts.ts';
import type { Group, State } from '#scene/judge/availability/timeline.ts';
import { useSay, type Say } from '../../i18n/say.ts';
import type { Axis } from './axis.ts';
import { AxisContext, fitLabel, Span } from './parts.tsx';
import { nothing, texts } from './texts.ts';
import css from './timeline.module.css';

const tones = ['trouble', 'off', 'warn', 'good', 'starting', 'plain'] as const;
/** In em. Nobody wonders about a sliver. */
const leastWidth = 0.5;

/** The group's states of this tone that need a name. None if its longest bar has its full label. */
function findUnnamed({ lanes }: Group, tone: State['tone'], axis: Axis, say: Say): State[] {
  const [longest, ...others] = lanes
    .flatMap((lane) => (lane.kind === 'states' ? lane.spans : []))
    .filter((span) => span.tone === tone)
    .filter(
      ({ fromMs, toMs }) => (axis.shareOf(toMs) - axis.shareOf(fromMs)) * axis.width > leastWidth,
    )
    .sort((a, b) => lengthOf(b) - lengthOf(a));
  if (longest === undefined || fitLabel(axis, longest, [say(longest.labels[0] ?? nothing)]))
    return [];

  // Several states share a color, and a bar without a label could be any of them.
  return [...others.filter((span) => !fitLabel(axis, span, span.labels.map(say))), longest];
}

export function Legend({ groups }: { readonly groups: readonly Group[] }) {
  const say = useSay();
  const axis = use(AxisContext);

  // "restart 1" and "restart 2" are one state.
  const stateOf = ({ labels: [full = nothing] }: State) => say(full).replace(/\d+/g, '');

  const entries = tones.flatMap((tone) => {
    const unnamed = groups.flatMap((group) => findUnnamed(group, tone, axis, say));
    const states = [...new Map(unnamed.map((each) => [stateOf(each), each])).values()];
    // A short label, such as "Ready" or "none", makes sense only in its own lane.
    return states.map(({ labels: [full = nothing] }) => ({ tone, label: say(full) }));
  });

  return (
    <p className={css.legend} aria-hidden="true">
      {entries.length > 0 && <span>{say(texts.legend())}</span>}
      {entries.map(({ tone, label }) => (
        <span key={`${tone} ${label}`}>
          <i>
            <Span fromMs={axis.fromMs} toMs={axis.toMs} tone={tone} labels={[]} />
          </i>
          {label}
        </span>
      ))}
    </p>
  );
}
