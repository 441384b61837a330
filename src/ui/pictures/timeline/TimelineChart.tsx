// Draws a timeline: the inputs as flags, the lanes in their groups, and the axis. It uses no store, so
// the page, Details and a scripted scene all draw this one.
import { use, useMemo, type CSSProperties, type ReactNode } from 'react';
import { ChevronDown, ChevronRight } from 'lucide-react';
import { lengthOf } from '#scene/record/request-counts.ts';
import type { Flag, Group, Lane, TimelineModel } from '#scene/judge/availability/timeline.ts';
import { minutesAndSeconds } from '../../i18n/format.ts';
import { useSay } from '../../i18n/say.ts';
import { useWidthInEm } from '../closeups/use-width.ts';
import { createAxis, rowsOf, stackLabels, ticksOf } from './axis.ts';
import { Cursor, type CursorActions } from './Cursor.tsx';
import { LaneView } from './Lanes.tsx';
import { Legend } from './Legend.tsx';
import { AxisContext, placeOn } from './parts.tsx';
import { duration, texts } from './texts.ts';
import { Table } from './Values.tsx';
import css from './timeline.module.css';

interface ChartProps {
  readonly model: TimelineModel;
  /** The ids of the groups that are open. */
  readonly open: ReadonlySet<string>;
  /** What comes after this moment is dimmed. */
  readonly shownMs?: number | undefined;
  /** Lower lanes, so that more of them fit. */
  readonly isDense?: boolean;
  /** The name of a workload's color, such as `owner-0`. */
  readonly colorOf?: (workload: NonNullable<Group['workload']>) => string;
  readonly onToggle?: ((group: string) => void) | undefined;
  /** Without these, the chart doesn't react to the pointer. */
  readonly actions?: CursorActions | undefined;
  /** Controls for the corner beside the flags, and for the heading of the requests. */
  readonly corner?: ReactNode;
  readonly visitors?: ReactNode;
  /** The control for the workloads that the model leaves out. */
  readonly more?: ReactNode;
}

export const drawnLanes = (
  { requests, groups }: TimelineModel,
  open: ReadonlySet<string>,
): readonly Lane[] => [
  ...requests,
  ...groups.flatMap(({ id, title, lanes, summary }) =>
    open.has(id) ? lanes : { ...summary, title },
  ),
];

export function TimelineChart(props: ChartProps) {
  const { model, open, shownMs, isDense, actions, corner, visitors } = props;
  const say = useSay();
  const { ref, width } = useWidthInEm<HTMLDivElement>(48);
  const axis = useMemo(() => createAxis(model, width, model.folds), [model, width]);
  const flags = model.flags.filter(({ atMs }) => atMs >= axis.fromMs && atMs <= axis.toMs);
  const lanes = drawnLanes(model, open);

  const body = (
    <>
      <div ref={ref} className={css.plot}>
        {axis.folds.map((fold) => (
          <i key={fold.fromMs} className={css.fold} style={placeOn(axis, fold)} data-fold />
        ))}
        {flags.map(({ root, atMs }) => (
          <i key={root} className={css.pole} style={{ left: `${axis.shareOf(atMs) * 100}%` }} />
        ))}
      </div>
      {(model.requests.length > 0 || visitors) && (
        <div className={css.group} data-group="requests">
          <div className={css.heading}>
            <span>{say(texts.requests())}</span>
            {visitors}
          </div>
          {model.requests.map((lane) => (
            <LaneView key={lane.id} lane={lane} />
          ))}
        </div>
      )}
      <div className={css.groups} data-scrolls="true">
        {model.groups.map((group) => (
          <GroupView key={group.id} {...props} group={group} />
        ))}
      </div>
      {shownMs !== undefined && shownMs < axis.toMs && (
        <div className={`${css.plot} ${css.shade}`}>
          <i
            className={css.later}
            style={placeOn(axis, { fromMs: shownMs, toMs: axis.toMs })}
            data-dimmed
          />
          <i className={css.playhead} style={{ left: `${axis.shareOf(shownMs) * 100}%` }} />
        </div>
      )}
    </>
  );

  return (
    <AxisContext value={axis}>
      <div className={css.frame}>
        <div
          className={css.chart}
          style={{ '--plot': `${width}em` } as CSSProperties}
          data-dense={isDense}
          data-timeline
        >
          <div className={css.top}>
            <div>{corner}</div>
            <Flags flags={flags} />
          </div>
          {actions === undefined ? (
            <div className={css.body}>{body}</div>
          ) : (
            <Cursor {...actions} lanes={lanes} nowMs={model.nowMs}>
              {body}
            </Cursor>
          )}
          <Ticks />
          <Legend groups={model.groups.filter(({ id }) => open.has(id))} />
          {props.more}
          <Table flags={flags} lanes={lanes} />
        </div>
      </div>
    </AxisContext>
  );
}

function GroupView({ group, open, colorOf, onToggle }: ChartProps & { readonly group: Group }) {
  const say = useSay();
  const { id, title, workload, lanes, summary } = group;
  const isOpen = open.has(id);
  const own = (workload && colorOf?.(workload)) ?? 'owner-0';
  // A workload has its color from the map, and its earlier revisions are gray.
  const newest = Math.max(...lanes.map(({ revision = 0 }) => revision));
  const colorAt = ({ revision = newest }: Lane) => (revision === newest ? own : 'cold');

  const label = !isOpen && workload !== undefined ? workload.name : say(title);
  const Icon = isOpen ? ChevronDown : ChevronRight;
  const heading =
    onToggle === undefined ? (
      <p className={css.heading}>{label}</p>
    ) : (
      <button
        type="button"
        className={css.heading}
        aria-expanded={isOpen}
        onClick={() => onToggle(id)}
      >
        <Icon size={12} aria-hidden="true" />
        {label}
      </button>
    );

  // The heading is the same element in both states, so that it keeps the focus.
  return (
    <div className={css.group} data-group={id} data-is-open={isOpen}>
      {heading}
      {(isOpen ? lanes : [summary]).map((lane) => (
        <LaneView key={lane.id} lane={lane} color={colorAt(lane)} />
      ))}
    </div>
  );
}

function Flags({ flags }: { readonly flags: readonly Flag[] }) {
  const say = useSay();
  const axis = use(AxisContext);
  const labels = flags.map((flag) => ({ ...flag, texts: flag.labels.map(say) }));
  const stack = (ordered: typeof labels) =>
    stackLabels(axis, ordered, { maxRows: 3, padding: 0.8 });

  // A new flag leaves the others in their rows. But if some have no room, the latest matter most.
  const inOrder = stack(labels);
  const placed = inOrder.length === labels.length ? inOrder : stack(labels.toReversed());
  const bottomOf = (row: number) => `${row * 1.7 + 0.35}em`;

  return (
    <div
      className={css.flags}
      style={{ height: bottomOf(Math.max(1, rowsOf(placed))) }}
      aria-hidden="true"
    >
      {placed.map(({ root, atMs, row }) => (
        <i
          key={root}
          className={css.pole}
          style={{ left: `${axis.shareOf(atMs) * 100}%`, height: bottomOf(row + 0.3) }}
        />
      ))}
      {placed.map(({ root, text, left, width, row }) => (
        <b
          key={root}
          style={{ left: `${left}em`, width: `${width - 0.2}em`, bottom: bottomOf(row) }}
          data-flag={root}
        >
          {text}
        </b>
      ))}
    </div>
  );
}

function Ticks() {
  const say = useSay();
  const axis = use(AxisContext);
  const labels = [
    ...axis.folds.map((fold) => ({
      atMs: (fold.fromMs + fold.toMs) / 2,
      texts: [`+${say(duration(lengthOf(fold), true))}`],
      isFold: true,
    })),
    ...ticksOf(axis).map((atMs) => ({ atMs, texts: [minutesAndSeconds(atMs)], isFold: false })),
  ];
  const placed = stackLabels(axis, labels, { maxRows: 1, isCentered: true });

  return (
    <div className={css.ticks} aria-hidden="true">
      {placed.map(({ atMs, text, left, width, isFold }) => (
        <span key={atMs}>
          {!isFold && <i style={{ left: `${axis.shareOf(atMs) * 100}%` }} />}
          <time style={{ left: `${left}em`, width: `${width}em` }} data-is-fold={isFold}>
            {text}
          </time>
        </span>
      ))}
    </div>
  );
}
