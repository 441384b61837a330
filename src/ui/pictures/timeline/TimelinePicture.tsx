// The third picture: the run's timeline, with its range, its groups and its visitors.
import { useLayoutEffect, useRef, useState } from 'react';
import { ChevronDown } from 'lucide-react';
import type { TimelineModel, TimelineRange } from '#scene/judge/availability/timeline.ts';
import { MenuButton } from '../../design/MenuButton.tsx';
import { useSize } from '../../design/use-size.ts';
import { isWide, useIsWide } from '../../design/wide.ts';
import { minutesAndSeconds } from '../../i18n/format.ts';
import { useSay } from '../../i18n/say.ts';
import { useAnswer } from '../../store/hooks/use-answer.ts';
import { useStoreState } from '../../store/base/store.ts';
import { useApps, useLesson, usePage, useRun } from '../../store/hooks/use-page.ts';
import { useWidthInEm } from '../closeups/use-width.ts';
import { askForHeight, nothingCovered, type StageProps } from '../stage.ts';
import type { CursorActions } from './Cursor.tsx';
import { growth, ShowMore } from '../../design/ShowMore.tsx';
import { GroupChoices, groupsThatFit, notableGroups } from './open-groups.ts';
import { nothing, texts } from './texts.ts';
import { drawnLanes, TimelineChart } from './TimelineChart.tsx';
import { Visitors } from './Visitors.tsx';
import css from './timeline.module.css';

const barsPerEm = 2;
/** In pixels: a lane and a chart's lane at their full heights, and the flags, requests and axis together. */
const laneHeight = 28;
const levelHeight = 52;
const frameHeight = 190;
/** What fits beside a lesson's card and terminal: one workload's pods, and all lanes and headings. */
const lessonRoom = { wide: { pods: 11, lines: 14 }, narrow: { pods: 5, lines: 7 } };

/** Undefined outside a lesson, where the lanes may scroll. */
function useLessonRoom() {
  const room = lessonRoom[useIsWide() ? 'wide' : 'narrow'];
  return useLesson(({ phase }) => phase !== 'list') ? room : undefined;
}

export default function TimelinePicture({
  insets = nothingCovered,
  quiet = false,
  scale = 1,
}: StageProps) {
  const say = useSay();
  const { ref: box, width } = useWidthInEm<HTMLDivElement>(0);
  const { height } = useSize(box);
  const question = useApps((state) => state.timeline);
  const bars = Math.ceil((width * barsPerEm) / 20) * 20;
  const room = useLessonRoom();
  const [maxWorkloads, setMaxWorkloads] = useState<number>();
  const query = {
    query: 'timeline',
    ...question,
    bars,
    maxRows: room?.pods,
    maxWorkloads,
  } as const;
  // Asking with a guessed width would make the worker build the timeline twice.
  const answer = useAnswer(width > 0 ? query : undefined);

  // The last picture stays until the next one has arrived.
  const [shown, setShown] = useState({ model: answer, question });
  if (answer !== undefined && answer !== shown.model) setShown({ model: answer, question });

  // Share's preview and a lesson's picture are made tall enough for every lane.
  useLayoutEffect(() => {
    const frame = quiet || room ? box.current : null;
    const groups = frame?.querySelector('[data-scrolls]');
    if (!frame || !groups) return;

    const lack = groups.scrollHeight - groups.clientHeight;
    groups.setAttribute('data-lacks-height', String(lack));
    askForHeight(frame, lack && (frame.offsetHeight + lack) * scale);
  });

  const { left, top, right, bottom } = insets;
  return (
    <div
      ref={box}
      id={quiet ? undefined : 'cluster'}
      className={css.picture}
      style={{ left, top, right, bottom, zoom: scale }}
    >
      {!shown.model && <p className={css.loading}>{say(texts.loading())}</p>}
      {shown.model && (
        <Chart
          model={shown.model}
          range={shown.question.range}
          {...{ height, quiet }}
          onMore={setMaxWorkloads}
        />
      )}
    </div>
  );
}

interface ChartProps {
  readonly model: TimelineModel;
  readonly range?: TimelineRange | undefined;
  readonly height: number;
  readonly quiet: boolean;
  /** Asks for this many workloads. */
  readonly onMore: (count: number) => void;
}

/**
 * A group opens by itself only while that moves nothing under the pointer. It closes by itself only
 * in a lesson, for lack of room.
 */
function useOpenGroups({ model, range }: ChartProps, isPointedAt: boolean) {
  const chosen = useStoreState(usePage().part(GroupChoices), (state) => state.chosen);
  const notable = notableGroups(model);
  const [automatic, setAutomatic] = useState({ range, groups: notable });
  if (automatic.range !== range) setAutomatic({ range, groups: notable });
  else if (!isPointedAt && notable.some((id) => !automatic.groups.includes(id)))
    setAutomatic({ range, groups: [...automatic.groups, ...notable] });

  const fitting = groupsThatFit(model, automatic.groups, useLessonRoom()?.lines ?? Infinity);
  const isOpen = (id: string) => chosen.get(id) ?? fitting.includes(id);
  return new Set(model.groups.map(({ id }) => id).filter(isOpen));
}

/** In pixels, unless the chart is dense. Each open group but the first adds its heading. */
const fullHeightOf = (model: TimelineModel, open: ReadonlySet<string>): number =>
  drawnLanes(model, open).reduce(
    (sum, { kind }) => sum + (kind === 'level' ? levelHeight : laneHeight),
    frameHeight + (open.size - 1) * laneHeight,
  );

function Chart(props: ChartProps) {
  const { model, height, quiet } = props;
  const page = usePage();
  const shownMs = useRun(({ past, nowMs }) => (past ? nowMs : undefined));
  const oldestMs = useRun((run) => run.oldestMs);
  const [isPointedAt, setIsPointedAt] = useState(false);
  const tapped = useRef<string>(undefined);
  const open = useOpenGroups(props, isPointedAt);
  // A phone puts the names above the lanes, and so never has height to spare.
  const isDense = !useIsWide() || fullHeightOf(model, open) > height;

  // A lesson has its own visitors, and may hide the player, which is the way back from a review.
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const hasControls = !quiet && !isInLesson && !model.isChosen && page.can.runCommands;

  const actions: CursorActions = {
    oldestMs,
    onSpan: (span) => page.apps.showTimeline(span),
    onReview(atMs, select) {
      if (atMs < oldestMs || isInLesson) return;

      page.story.setAutoAdvances(false);
      page.session.control({ control: 'review', atMs });
      // On a phone, Details covers the picture, so it takes a second tap.
      if (select !== undefined && (isWide() || tapped.current === select)) page.view.select(select);
      tapped.current = select;
    },
  };

  return (
    <div
      className={css.frame}
      onPointerEnter={() => setIsPointedAt(true)}
      onPointerLeave={() => setIsPointedAt(false)}
    >
      <TimelineChart
        {...{ model, open, shownMs }}
        isDense={isDense}
        colorOf={({ namespace, name }) => page.scene.workloadColor(namespace, name)}
        onToggle={(id) => page.part(GroupChoices).choose(id, !open.has(id))}
        actions={quiet ? undefined : actions}
        visitors={hasControls && <Visitors hasAny={model.requests.length > 0} />}
        more={
          model.moreWorkloads && (
            <ShowMore
              count={model.moreWorkloads}
              onClick={() => props.onMore(model.groups.length * growth)}
            />
          )
        }
        corner={!quiet && <RangeMenu {...props} />}
      />
    </div>
  );
}

function RangeMenu({ model, range }: ChartProps) {
  const page = usePage();
  const say = useSay();
  const { fromMs, toMs, nowMs, flags } = model;
  const items = () => [
    { label: say(texts.everything()), run: () => page.apps.showTimeline(undefined) },
    ...flags.map(({ root, atMs, labels }) => ({
      label: `${minutesAndSeconds(atMs)} ${say(labels[0] ?? nothing)}`,
      run: () => page.apps.showTimeline({ entry: root }),
    })),
  ];

  return (
    <MenuButton label={say(texts.range())} items={items} className={css.range} data-timeline-range>
      {range === undefined
        ? say(texts.everything())
        : `${minutesAndSeconds(fromMs)}–${minutesAndSeconds(Math.min(toMs, nowMs))}`}
      <ChevronDown size={13} aria-hidden="true" />
    </MenuButton>
  );
}
