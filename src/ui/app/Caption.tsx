// The line below the map. It names what the map is showing, and offers what can be done about it.
import { Scissors, X } from 'lucide-react';
import { defineTexts } from '#actions/text.ts';
import type { WaitRecord } from '#scene/history/records.ts';
import { Button, IconButton } from '../design/Button.tsx';
import { Marked } from '../design/Marked.tsx';
import { timeLeft } from '../i18n/format.ts';
import { useSay } from '../i18n/say.ts';
import { useTranslation } from '../i18n/translate.ts';
import { firstOffer, harderFailure } from '../panels/story/first-offer.ts';
import { describeWait, useNextWait } from '../panels/story/next-wait.ts';
import { useLeftMs } from '../pictures/map/Countdown.tsx';
import { healAll, partition, takeOffer } from '../store/actions.ts';
import { isShop } from '../store/first-visit.ts';
import { useLessonControls } from '../store/lesson-controls.ts';
import { retell } from '../store/story-navigation.ts';
import {
  useApps,
  useLesson,
  usePage,
  useRun,
  useScene,
  useStory,
  useView,
} from '../store/use-page.ts';
import { usePastBanner } from './Past.tsx';
import css from './caption.module.css';

const texts = defineTexts('caption', {
  hint: {
    en: 'Every dot is a real message. Click anything to see what it does and what it talks to.',
    ko: '움직이는 점은 모두 실제 메시지예요. 무엇이든 누르면 하는 일과 통신 상대를 볼 수 있어요.',
  },
  replay: { en: 'Replay', ko: '다시 보기' },
  behind: { en: 'Replay, {{time}} behind', ko: '다시 보기, {{time}} 전' },
  goLive: { en: 'Go live', ko: '실시간으로 보기' },
  skipWait: { en: 'Skip {{time}}', ko: '{{time}} 건너뛰기' },
});

/** Skipping stops this long before the timer ends, so that slow motion plays what it causes. */
const leadMs = 300;
const minSkipMs = 3000;
/** The map also waits for up to a second whenever a step may be coming. That's no replay. */
const minBehindMs = 1100;

interface CaptionProps {
  /** Whether the log is on screen. Without it, the caption ends on the story's main sentence. */
  readonly hasLog?: boolean;
  /** A phone and an embed have no room for a hint. */
  readonly isCompact?: boolean;
  /** Laid over the words. */
  readonly notices?: React.ReactNode;
}

export function Caption({ hasLog = false, isCompact = false, notices }: CaptionProps) {
  const banner = usePastBanner();
  const hasStory = useStory((state) => state.openStory !== undefined || state.isComing);
  const hasCrashed = useRun((run) => run.phase === 'crashed');
  const hasCloseUp = useApps(({ closeUp, held }) => (closeUp ?? held) !== undefined);
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  // The caption is about the map. Below a lesson's close-up, it would tell a different story.
  const isQuiet = hasStory || hasCrashed || (isInLesson && hasCloseUp);
  const hasBadge = useIsReplay() && !isQuiet;

  return (
    <section
      className={css.caption}
      data-caption
      data-compact={isCompact}
      data-yields={hasStory || hasCloseUp}
      data-has-badge={hasBadge}
    >
      {hasBadge && <ReplayBadge />}
      <div className={css.words}>
        {banner ?? (!isQuiet && <Words hasLog={hasLog} hasHint={!isCompact} />)}
        {notices}
      </div>
      {!isQuiet && <Actions isCompact={isCompact} />}
    </section>
  );
}

/** Whether the map shows an earlier moment than the terminal does. */
function useIsReplay(): boolean {
  const hasHop = useStory(({ motion }) => motion?.hop !== undefined);
  return useRun(({ nowMs, sceneMs }) => nowMs - sceneMs > (hasHop ? 0 : minBehindMs));
}

function ReplayBadge() {
  const say = useSay();
  const behindMs = useRun(({ nowMs, sceneMs }) => Math.round((nowMs - sceneMs) / 1000) * 1000);

  return (
    <span className={css.replay} data-replay>
      {say(behindMs === 0 ? texts.replay() : texts.behind({ time: timeLeft(behindMs) }))}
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

  return (changedMs ?? Infinity) + (motion?.log.at(-1)?.afterMs ?? 0) < stepStartedMs;
}

/** The latest good news since a story ended in a failure, which it may have made untrue. */
function useRecovery() {
  const failedAtMs = useStory(({ motion }) => motion?.failedAtMs) ?? Infinity;
  return useRun(({ moments }) =>
    moments.findLast(({ atMs, level }) => level === 'good' && atMs > failedAtMs),
  );
}

function Words({ hasLog, hasHint }: { readonly hasLog: boolean; readonly hasHint: boolean }) {
  const say = useSay();
  const motion = useStory((state) => state.motion);
  const wait = useNextWait();
  const isMap = useApps(({ picture }) => picture === 'machines');
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const latest = motion?.log.at(-1);
  const isFromEarlierStep = useIsFromEarlierStep();
  const recovery = useRecovery();
  const isReplay = useIsReplay();

  const current = motion?.hop?.sentence ?? (isReplay ? latest?.sentence : undefined);
  if (current !== undefined) return <CaptionSentence text={say(current)} />;
  if (wait !== undefined) return <p>{say(describeWait(wait))}</p>;

  const sentence = recovery?.sentence ?? motion?.conclusion ?? latest?.sentence;
  if (sentence !== undefined && !hasLog && !isFromEarlierStep)
    return <CaptionSentence text={say(sentence)} />;

  const isFresh = motion === undefined && isMap && !isInLesson;
  return hasHint && isFresh && <p className={css.hint}>{say(texts.hint())}</p>;
}

/** A long sentence is cut off after two lines, so it's also the title. */
const CaptionSentence = ({ text }: { readonly text: string }) => (
  <p title={text}>
    <Marked text={text} />
  </p>
);

function Actions({ isCompact }: { readonly isCompact: boolean }) {
  const page = usePage();
  const say = useSay();
  const { t } = useTranslation();
  const motion = useStory((state) => state.motion);
  const wait = useNextWait();
  const chosen = useView((view) => view.chosenMachines);
  const hasFaults = useScene((scene) => scene.faults.size > 0);
  // A lesson introduces the time controls when it needs them.
  const hasTime = useLessonControls()?.has('time') ?? true;
  const isFromEarlierStep = useIsFromEarlierStep();
  const isPlaying = useIsReplay();
  if (chosen.length > 0 && page.can.runCommands) return <PartitionOffer machines={chosen} />;

  const hasWait = !isPlaying && wait !== undefined && hasTime;
  // A compact caption has room for either an offer or a countdown.
  const hasOffer = !isPlaying && !(isCompact && hasWait);
  const canHealAll = hasFaults && motion?.remedy === undefined && !isCompact;

  return (
    <>
      {hasOffer && <NextOffer />}
      {canHealAll && <Button onClick={() => healAll(page)}>{t('canvas.healAll')}</Button>}
      {isPlaying && (
        <Button onClick={() => page.session.control({ control: 'catch-up' })} data-skip-motion>
          {say(texts.goLive())}
        </Button>
      )}
      {hasWait && <SkipWait wait={wait} />}
      {!isFromEarlierStep && <ExplainLatest />}
    </>
  );
}

function useHarderFailure() {
  const title = useStory(({ motion }) => motion?.title);
  const isDemo = useRun(({ run }) => isShop(run));
  const isRevival = isDemo && title?.key === 'input.power-on';
  // The offer is a new object each time, so it can't be the selector's result.
  const scene = useScene((state) => (isRevival ? state : undefined));
  return scene && harderFailure(scene, String(title?.params['machine']));
}

/** One thing to try next: undoing the fault at any time, or something new once the story ends. */
function NextOffer() {
  const page = usePage();
  const say = useSay();
  const motion = useStory((state) => state.motion);
  const first = useScene(firstOffer);
  const harder = useHarderFailure();
  // A lesson has its own way forward.
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  if (isInLesson || motion === undefined) return null;

  const afterEnd = motion.conclusion === undefined ? undefined : (first ?? motion.next);
  const offer = motion.remedy ?? harder ?? afterEnd;
  if (offer === undefined) return null;

  const take = () => {
    if (offer === first) page.focus.ignoreNextInput();
    page.errors.catch(takeOffer(page, offer));
  };

  return (
    <Button onClick={take} data-suggestion>
      {say(offer.label)}
    </Button>
  );
}

/** Opens the story of the latest input, which has the highest event id. */
function ExplainLatest() {
  const page = usePage();
  const { t } = useTranslation('page');
  const root = useStory(({ offered, motion }) => Math.max(offered?.root ?? 0, motion?.root ?? 0));
  if (root === 0) return null;

  return (
    <Button kind="primary" onClick={() => page.errors.catch(retell(page, root))} data-watch-story>
      {t('story.watch')}
    </Button>
  );
}

function SkipWait({ wait }: { readonly wait: WaitRecord }) {
  const page = usePage();
  const say = useSay();
  const leftMs = useLeftMs(wait);
  if (leftMs < minSkipMs) return null;
  return (
    <Button
      onClick={() => page.session.control({ control: 'skip-to', atMs: wait.untilMs - leadMs })}
      data-skip-countdown
    >
      {say(texts.skipWait({ time: timeLeft(leftMs) }))}
    </Button>
  );
}

function PartitionOffer({ machines }: { readonly machines: readonly string[] }) {
  const page = usePage();
  const { t } = useTranslation();
  const clear = () => page.view.chooseMachines([]);
  return (
    <>
      <Button
        kind="danger"
        onClick={() => {
          partition(page, machines);
          clear();
        }}
      >
        <Scissors size={14} />
        {t('canvas.partitionOf', { names: machines.join(', ') })}
      </Button>
      <IconButton label={t('canvas.clear')} onClick={clear}>
        <X size={15} />
      </IconButton>
    </>
  );
}
