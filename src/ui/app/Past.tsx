// Banners for a replay in progress, for a page that has paused itself, and for viewing the past.
import { defineTexts } from '#text/text.ts';
import { useSay } from '../i18n/say.ts';
import { Button } from '../design/Button.tsx';
import { clock } from '../i18n/format.ts';
import { canContinueFromHere, continueFromHere } from '../store/commands/player-controls.ts';
import { holdsTime } from '../store/lesson/lesson-store.ts';
import { useRun, useLesson, useStory, useNotices, usePage } from '../store/hooks/use-page.ts';
import { pageLabels } from '../labels/page.ts';
import { bannerOf } from './banner.ts';
import css from './page.module.css';

const texts = defineTexts('fork', {
  button: 'Continue from here',
  hint: 'Starts a new history at this moment. Undo brings back what came later.',
});

export const Past = () => usePastBanner();

/** Null if there is nothing to say. */
export function usePastBanner(hasMessage = false) {
  const page = usePage();
  const say = useSay();
  const isPast = useRun((run) => run.past);
  const mayContinue = useRun(() => canContinueFromHere(page));
  const seconds = useRun((run) => Math.floor(run.nowMs / 1000));
  const isAtOldest = useRun((run) => run.oldestMs > 0 && run.nowMs <= run.oldestMs);
  const isHeld = useLesson((state) => holdsTime(state) || state.attempt.verdict !== undefined);
  const hasStory = useStory((state) => state.openStory !== undefined);
  const isUnattended = useNotices((state) => state.isUnattended);
  const isReplaying = useRun((run) => run.phase === 'starting' || run.replayed !== undefined);
  const isHidden = useRun((run) => run.isRecorded) && page.saver.sourceRecord === undefined;
  const isAwaited = useRun((run) => run.isAwaited);
  const isDownloading = useNotices(({ download }) => download === 'awaited');
  const hasStopped = useRun((run) => run.phase === 'crashed');

  const banner = bannerOf({
    hasStopped,
    isReplaying,
    isHidden,
    isAwaited,
    isDownloading,
    hasMessage,
    isUnattended,
    isPast,
    isHeld: isHeld || hasStory,
  });
  if (banner === undefined) return null;
  if (banner === 'replaying') return <Replaying />;
  if (banner === 'starting')
    return (
      <p className={css.past} role="status" data-progress>
        {say(pageLabels['phase.starting']())}
      </p>
    );
  if (banner === 'unattended')
    return (
      <p className={css.past} role="status" data-unattended>
        {say(pageLabels['time.unattended']())}
      </p>
    );

  return (
    <p className={css.past} role="status">
      <span>
        {isAtOldest && `${say(pageLabels['time.oldest']())} `}
        {say(pageLabels['time.past']({ time: clock(seconds * 1000).slice(0, -4) }))}
      </span>
      {mayContinue && (
        <Button title={say(texts.hint())} onClick={() => continueFromHere(page)} data-continue-here>
          {say(texts.button())}
        </Button>
      )}
    </p>
  );
}

function Replaying() {
  const page = usePage();
  const say = useSay();
  const percent = useRun((run) => Math.round((run.replayed ?? 0) * 100));
  const isNew = useRun((run) => run.phase === 'starting' || run.inputs === 0);
  const seconds = useRun((run) => Math.ceil((run.replayLeftMs ?? 0) / 1000));
  const hasBegun = useRun((run) => run.replayed !== undefined);
  // A lesson needs its whole setup.
  const isLesson = useLesson((state) => state.phase !== 'list');
  return (
    <p className={css.past} data-progress>
      <span role="status">
        {say(pageLabels[isNew ? 'phase.replaying' : 'phase.replayingAgain']({ percent }))}
      </span>
      {seconds > 0 && (
        <span>
          {seconds < 100
            ? say(pageLabels['phase.secondsLeft']({ seconds }))
            : say(pageLabels['phase.minutesLeft']({ minutes: Math.round(seconds / 60) }))}
        </span>
      )}
      {hasBegun && !isLesson && (
        <Button
          onClick={() => page.session.control({ control: 'cancel-replay' })}
          data-cancel-replay
        >
          {say(pageLabels['phase.cancel']())}
        </Button>
      )}
    </p>
  );
}
