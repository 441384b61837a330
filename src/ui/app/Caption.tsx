// The line below the picture. It says what the picture is showing.
import { Snail } from 'lucide-react';
import { defineTexts } from '#actions/text.ts';
import { Marked } from '../design/Marked.tsx';
import { useIsWide } from '../design/wide.ts';
import { timeLeft } from '../i18n/format.ts';
import { useSay } from '../i18n/say.ts';
import { describeWait, useNextWait } from '../panels/story/next-wait.ts';
import {
  useApps,
  useLesson,
  useNotices,
  usePage,
  useRun,
  useStory,
  useView,
  useActivity,
} from '../store/use-page.ts';
import { usePastBanner } from './Past.tsx';
import css from './caption.module.css';
import { isAtStep } from '#session/playback/playhead.ts';
import { useIsReplay } from '../panels/player/use-is-replay.ts';
import { isStepping, shownStep } from '../store/activity/story-store.ts';
import { ChapterSentence } from '../design/ChapterSentence.tsx';

const texts = defineTexts('caption', {
  hint: 'Every dot is a real message. Click anything to see what it does.',
  timelineHint: 'Point at a moment, click a bar to review it, or drag to zoom in.',
  slowMotion: 'Slow motion',
  skipping: 'Skipping ahead…',
  paused: 'Paused',
  pausedAgo: 'Paused, {{time}} ago',
});

interface CaptionProps {
  /** Set if the open step's sentence is out of view. */
  readonly tellsStep?: boolean;
  /** A phone and an embed have no room for a hint. */
  readonly isCompact?: boolean;
  /** Laid over the words. */
  readonly notices?: React.ReactNode;
  /** Buttons, for a page without the player and Activity. */
  readonly children?: React.ReactNode;
}

export function Caption({ tellsStep = false, isCompact = false, notices, children }: CaptionProps) {
  const hasStory = useStory(isStepping);
  const hasCrashed = useRun((run) => run.phase === 'crashed');
  const hasCloseUp = useApps(({ closeUp, held }) => (closeUp ?? held) !== undefined);
  const isCovered = useView(({ enlarged }) => enlarged !== undefined) && !isCompact;
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  // The caption is about the map. Below a lesson's close-up, it would tell a different story.
  const isQuiet = hasStory || hasCrashed || isCovered || (isInLesson && hasCloseUp);
  const isReplay = useIsReplay();
  const hasMessage = useNotices(({ messages }) => messages.length > 0) && notices !== undefined;
  const banner = usePastBanner(hasMessage);

  return (
    <section
      className={css.caption}
      data-caption
      data-compact={isCompact}
      data-has-buttons={children !== undefined}
    >
      {isReplay && !isQuiet && <SlowMotionBadge />}
      {!isCompact && <PausedBadge />}
      <SkippingBadge />
      <div className={css.words}>
        {banner || (!isQuiet && <Words hasHint={!isCompact} />)}
        {tellsStep && <StepSentence />}
        {notices}
      </div>
      {!isQuiet && children}
    </section>
  );
}

function PausedBadge() {
  const say = useSay();
  const agoMs = useRun(({ playhead, nowMs, endMs }) =>
    isAtStep(playhead) ? Math.floor((endMs - nowMs) / 1000) * 1000 : undefined,
  );
  if (agoMs === undefined) return null;

  return (
    <span className={css.replay}>
      {say(agoMs === 0 ? texts.paused() : texts.pausedAgo({ time: timeLeft(agoMs) }))}
    </span>
  );
}

function SkippingBadge() {
  const say = useSay();
  const isSkipping = useRun((run) => run.isSkipping);
  return isSkipping && <span className={css.replay}>{say(texts.skipping())}</span>;
}

function StepSentence() {
  const say = useSay();
  const step = useStory(shownStep);
  return step && <CaptionSentence text={say(step.sentence)} />;
}

function SlowMotionBadge() {
  const say = useSay();

  return (
    <span className={css.replay} data-replay>
      <Snail className={css.snail} size={16} aria-hidden="true" />
      <span className={css.slowMotion}>{say(texts.slowMotion())}</span>
    </span>
  );
}

/** Whether the latest change had finished before the lesson's current step began. */
function useIsFromEarlierStep(): boolean {
  const motion = useStory((state) => state.motion);
  const stepStartedMs = useLesson((lesson) => (lesson.phase === 'list' ? 0 : lesson.stepStartedMs));
  const changedMs = useRun(
    ({ moments }) => moments.findLast(({ id }) => id === motion?.root)?.atMs,
  );

  return (motion?.chapters.at(-1)?.atMs ?? changedMs ?? Infinity) < stepStartedMs;
}

/** Beside a lesson's question or result, a sentence about something else would mislead. */
const useIsToldByCard = (): boolean =>
  useLesson(({ phase, step, hasActed }) => {
    if (phase === 'finished' || step === undefined) return false;
    return step.step.ask === undefined ? step.done : !hasActed;
  });

/** The latest good news since a story ended in a failure, which it may have made untrue. */
function useRecovery() {
  const failedAtMs = useStory(({ motion }) => motion?.failedAtMs) ?? Infinity;
  return useRun(({ moments }) =>
    moments.findLast(({ atMs, level }) => level === 'good' && atMs > failedAtMs),
  );
}

/** On a phone, a fault's outcome fills Activity, so the caption keeps its latest chapter. */
function useKeepsChapter(): boolean {
  const isWide = useIsWide();
  const isFault = useStory(({ motion }) => motion?.line === '' && motion.chapters.length > 0);
  const hasOwnHint = useApps(({ picture }) => picture === 'timeline');
  return isFault && !isWide && !hasOwnHint;
}

/** Between two chapters, the earlier one stays. */
function PlayingSentence() {
  const say = useSay();
  const motion = useStory((state) => state.motion);
  const onMap = useStory((state) => state.sentenceOnMap);
  const showsMap = useApps(({ picture }) => picture === 'machines');
  const told = motion?.hop?.chapter ?? motion?.chapters.at(-1);
  const isOnMap = showsMap && onMap?.root === motion?.root && onMap?.number === told?.number;
  if (told === undefined || isOnMap) return null;

  return (
    <p className={css.sentence} title={say(told.sentence)} data-is-chapter>
      <ChapterSentence chapter={told} />
    </p>
  );
}

function Words({ hasHint }: { readonly hasHint: boolean }) {
  const say = useSay();
  const motion = useStory((state) => state.motion);
  const wait = useNextWait();
  const picture = useApps((state) => state.picture);
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const latest = motion?.chapters.at(-1);
  const isFromEarlierStep = useIsFromEarlierStep();
  const recovery = useRecovery();
  const result = useActivity(({ outcome }) =>
    motion?.isOver && outcome.root === motion.root ? outcome.sentence : undefined,
  );
  const { can, scene } = usePage();
  const isReplay = useIsReplay();
  const isSkipping = useRun((run) => run.isSkipping);
  const isTold = useIsToldByCard();
  const keepsChapter = useKeepsChapter();

  if (isReplay && (motion?.hop ?? latest) !== undefined) return <PlayingSentence />;
  if (isTold) return null;

  // Activity has the result and what it waits for, unless this page has none or a lesson hides it.
  const isListed = can.showActivity && !isInLesson;
  if (isListed && keepsChapter) return <PlayingSentence />;
  if (wait !== undefined && !isListed)
    return (
      <p className={css.sentence} data-spoken>
        {say(describeWait(wait, scene.state))}
      </p>
    );

  const sentence = isListed ? undefined : (recovery?.sentence ?? result ?? latest?.sentence);
  if (sentence !== undefined && !isFromEarlierStep) return <CaptionSentence text={say(sentence)} />;

  const isAtRest = !isSkipping && !wait && (motion === undefined || motion.isOver);

  return (
    (hasHint || isListed) &&
    isAtRest &&
    picture !== 'apps' &&
    !isInLesson && (
      <p className={css.hint}>
        {say(picture === 'timeline' ? texts.timelineHint() : texts.hint())}
      </p>
    )
  );
}

/** A long sentence is cut off after two lines, so it's also the title. */
const CaptionSentence = ({ text }: { readonly text: string }) => (
  <p className={css.sentence} title={text} data-spoken>
    <Marked text={text} />
  </p>
);
