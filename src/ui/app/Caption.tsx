// Says what the picture is showing: as its title on a desktop, and below it everywhere else.
import { Snail } from 'lucide-react';
import { useShallow } from 'zustand/shallow';
import { defineTexts } from '#text/text.ts';
import { Marked } from '../design/Marked.tsx';
import { useIsWide } from '../design/wide.ts';
import { timeLeft } from '../i18n/format.ts';
import { useSay } from '../i18n/say.ts';
import { describeWait, useNextWait } from '../panels/story/next-wait.ts';
import {
  useLesson,
  useNotices,
  usePage,
  useRun,
  useScene,
  useStory,
  useView,
  useActivity,
  useHasCloseUp,
} from '../store/hooks/use-page.ts';
import { usePastBanner } from './Past.tsx';
import css from './caption.module.css';
import { isAtStep } from '#session/playback/playhead.ts';
import { useIsReplay } from '../panels/player/use-is-replay.ts';
import { isStepping } from '../store/mirror/story-store.ts';
import { ChapterNumber } from '../design/ChapterNumber.tsx';
import { podVerdict } from '#scene/model/facts/verdicts.ts';
import { subjectOfCaption } from './caption-subject.ts';
import { describeConsequence } from './consequence-title.ts';
import { describeOutage, describeUnnoticed } from './outage-title.ts';
import { useDemoPhase } from '../panels/activity/DemoNotes.tsx';
import { pageLabels } from '../labels/page.ts';
import { standingOf } from './standing-title.ts';
import { DiagramLegend, useDiagramTitle } from './DiagramLegend.tsx';
import { StepTitle } from './StepTitle.tsx';
import { LostWorkerControls, useLostWorkerSentence } from './LostWorker.tsx';
import { countServingPods } from './running-title.ts';
import { useShownAbilities, useShownProblems } from '../store/hooks/shown-problems.ts';
import { ChapterSentence } from './ChapterSentence.tsx';
import { useHasSucceeded } from '../pictures/map/arrows/use-diagram.ts';

const texts = defineTexts('caption', {
  hint: 'Every dot is a real message. Click anything to see what it does.',
  appsHint: 'Click a workload, a Service or a pod for its details.',
  timelineHint: 'Point at a moment, click a bar to review it, or drag to zoom in.',
  slowMotion: 'Slow motion',
  skipping: 'Skipping ahead…',
  paused: 'Paused',
  pausedAgo: 'Paused, {{time}} ago',
});

interface CaptionProps {
  /** Above the picture, a chapter has its number. */
  readonly isTitle?: boolean;
  /** A phone and an embed have no room for a hint. */
  readonly isCompact?: boolean;
  /** Laid over the words. */
  readonly notices?: React.ReactNode;
  /** Buttons, for a page without the player and Activity. */
  readonly children?: React.ReactNode;
}

export function Caption(props: CaptionProps) {
  const { isTitle = false, isCompact = false, notices, children } = props;
  const say = useSay();
  const hasStory = useStory(isStepping);
  const hasCrashed = useRun((run) => run.phase === 'crashed');
  const hasCloseUp = useHasCloseUp();
  const isCovered = useView(({ enlarged }) => enlarged !== undefined) && !isCompact;
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  // The caption is about the map. Below a lesson's close-up, it would tell a different story.
  const isQuiet = hasStory || hasCrashed || isCovered || (isInLesson && hasCloseUp);
  const isReplay = useIsReplay();
  const hasMessage = useNotices(({ messages }) => messages.length > 0) && notices !== undefined;
  const banner = usePastBanner(hasMessage);
  const told = useStory(({ openStory }) => (isTitle ? openStory : undefined));
  if (told && !hasCrashed) return <StepTitle {...{ told, banner, notices }} />;

  return (
    <section
      className={css.caption}
      data-caption
      data-is-title={isTitle}
      data-compact={isCompact}
      data-has-buttons={children !== undefined}
    >
      {isReplay && !isQuiet && <SlowMotionBadge />}
      {!isCompact && <PausedBadge />}
      <SkippingBadge />
      <div className={css.words}>
        {banner || (!isQuiet && <Words hasHint={!isCompact} isTitle={isTitle} />)}
        {isTitle && hasStory && !hasCrashed && !banner && (
          <Headline text={say(pageLabels['story.searching']())} />
        )}
        {notices}
      </div>
      {isTitle && !isQuiet && !banner && <DiagramLegend />}
      {isTitle && <LostWorkerControls />}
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

/** A title keeps a chapter that goes on. On a phone, a fault's outcome fills Activity, so the caption keeps its latest. */
function useKeepsChapter(isTitle: boolean): boolean {
  const isWide = useIsWide();
  const isFault = useStory(({ motion }) => motion?.line === '' && motion.chapters.length > 0);
  const picture = useView((state) => state.picture);
  const isOpen = useIsChapterOpen();
  const isSkipping = useRun((run) => run.isSkipping);

  if (isTitle) return isOpen && picture === 'machines' && !isSkipping;
  return isFault && !isWide && picture !== 'timeline';
}

/** Whether the latest chapter goes on after its hops: a fault's countdown runs, or a kubelet's pod still starts. */
function useIsChapterOpen(): boolean {
  const isWaiting = useNextWait() !== undefined;
  const motion = useStory((state) => (state.motion?.isOver ? undefined : state.motion));
  const { kind, acting = [] } = motion?.chapters.at(-1) ?? {};
  const isStarting = useScene(({ podsByElementId }) =>
    acting
      .flatMap((id) => podsByElementId.get(id) ?? [])
      .some((pod) => podVerdict(pod) === 'creating'),
  );

  return kind === 'kubelet' ? isStarting : isWaiting && motion?.line === '';
}

/** At the title's size, a longer sentence would need a second line in the narrowest window. */
const maxTitleLength = 62;

/** Between two hops, the earlier sentence stays. */
function PlayingSentence({ isTitle }: { readonly isTitle: boolean }) {
  const say = useSay();
  const isReplay = useIsReplay();
  const told = useStory(
    ({ motion }) =>
      motion?.hop?.chapter ?? (isReplay ? motion?.lastTold : undefined) ?? motion?.chapters.at(-1),
  );
  if (told === undefined) return null;

  const text = say(told.sentence);
  const sentence = (
    <p className={css.sentence} title={text} data-is-chapter>
      <ChapterSentence chapter={told} />
    </p>
  );
  if (!isTitle) return sentence;

  const isLong = text.length > maxTitleLength || told.settings.length > 0;
  return (
    <div className={css.title} data-is-long={isLong}>
      <ChapterNumber chapter={told} />
      {sentence}
    </div>
  );
}

/** A fault's story stays open until its repair, so the title doesn't wait for its end. */
function useIsAtRest(isTitle: boolean): boolean {
  const isSkipping = useRun((run) => run.isSkipping);
  const isSuccess = useHasSucceeded();
  const isTold = useStory(
    ({ motion }) =>
      motion === undefined ||
      motion.isOver ||
      (isTitle && motion.line === '' && motion.chapters.length > 0),
  );

  return (isTold || isSuccess) && !isSkipping;
}

function useSceneText(isWanted: boolean, describe: typeof describeOutage): string | undefined {
  const say = useSay();
  return useScene((scene) => {
    const sentence = isWanted ? describe(scene) : undefined;
    return sentence && say(sentence);
  });
}

function Words({ hasHint, isTitle }: { readonly hasHint: boolean; readonly isTitle: boolean }) {
  const say = useSay();
  const motion = useStory((state) => state.motion);
  const wait = useNextWait();
  const picture = useView((state) => state.picture);
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const latest = motion?.chapters.at(-1);
  const isFromEarlierStep = useIsFromEarlierStep();
  const recovery = useRecovery();
  const result = useActivity(({ outcome }) =>
    motion?.isOver && outcome.root === motion.root ? outcome.sentence : undefined,
  );
  const { can } = usePage();
  const isReplay = useIsReplay();
  const isAtRest = useIsAtRest(isTitle);
  const isToldByCard = useIsToldByCard();
  const keepsChapter = useKeepsChapter(isTitle);
  const counted = useLostWorkerSentence();
  const unnoticed = useSceneText(isTitle, describeUnnoticed);
  const lostWorker = counted ? say(counted) : unnoticed;
  const consequence = describeConsequence(useShownAbilities());
  const broken = useSceneText(can.showActivity, describeOutage);
  const outage = consequence ? say(consequence) : broken;

  const sentence = recovery?.sentence ?? result ?? latest?.sentence;
  const subject = subjectOfCaption({
    isPlayingChapter: isReplay && (motion?.hop ?? latest) !== undefined,
    isBetweenHops: motion?.hop === undefined,
    keepsChapter,
    hasActivity: can.showActivity,
    isInLesson,
    isToldByCard,
    hasCountdown: wait !== undefined,
    hasLostWorker: lostWorker !== undefined,
    hasOutage: outage !== undefined,
    isTitle,
    hasResult: sentence !== undefined && !isFromEarlierStep,
    isAtRest,
    hasRoomForHint: hasHint,
  });

  if (subject === 'chapter') return <PlayingSentence isTitle={isTitle} />;
  if (subject === 'lost-worker') return lostWorker && <Headline text={lostWorker} isSpoken />;
  if (subject === 'outage') return outage && <Headline text={outage} />;
  if (subject === 'result') return sentence && <CaptionSentence text={say(sentence)} />;
  if (subject === 'countdown' && wait !== undefined)
    return (
      <p className={css.sentence} data-spoken>
        {say(describeWait(wait))}
      </p>
    );

  if (subject !== 'hint' && subject !== 'progress') return null;
  if (picture === 'timeline') return <p className={css.hint}>{say(texts.timelineHint())}</p>;

  const hint = subject === 'hint' && (
    <p className={css.hint}>{say(picture === 'apps' ? texts.appsHint() : texts.hint())}</p>
  );

  return can.showActivity ? <Standing isAtRest={isAtRest} hint={hint} /> : hint;
}

/** Once the user has acted, the caption says where things stand. Until then, it has the hint. */
function Standing({
  isAtRest,
  hint,
}: {
  readonly isAtRest: boolean;
  readonly hint: React.ReactNode;
}) {
  const say = useSay();
  const newest = useActivity(({ entries }) => entries.at(-1));
  const outcome = useActivity((state) => state.outcome);
  const motion = useStory((state) => state.motion);
  const problems = useShownProblems();
  const serving = useScene(useShallow(countServingPods));
  const isLeavingDemo = useDemoPhase() === 'leaving';
  const isReplay = useIsReplay();
  const told = useDiagramTitle();
  if (told !== undefined && problems.every(({ level }) => level === 'note'))
    return <Headline text={told} />;

  const standing = standingOf({
    newest,
    outcome,
    motion,
    problems,
    serving,
    isAtRest,
    isReplay,
    isLeavingDemo,
  });
  if (standing === 'chapter') return <PlayingSentence isTitle />;
  return standing ? <Headline text={say(standing)} /> : hint;
}

const Headline = ({ text, isSpoken }: { readonly text: string; readonly isSpoken?: boolean }) => (
  <div className={css.title} data-is-long={text.length > maxTitleLength}>
    <p className={css.headline} title={text} data-spoken={isSpoken}>
      <Marked text={text} />
    </p>
  </div>
);

/** A long sentence is cut off after two lines, so it's also the title. */
const CaptionSentence = ({ text }: { readonly text: string }) => (
  <p className={css.sentence} title={text} data-spoken>
    <Marked text={text} />
  </p>
);
