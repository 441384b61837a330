// One step of a lesson: its text, a question or goals, the learner's guess, and a way to continue.
import { useEffect, useRef, useState } from 'react';
import { hintsOf, mayNeedHint } from '#lesson/help.ts';
import type { Guess } from '#lesson/lesson-checker.ts';
import type { Lesson, LessonProse } from '#lesson/lesson.ts';
import { nowYou } from '#lesson/staging.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { Button } from '../../design/Button.tsx';
import { isWithoutPicture } from '../../store/lesson-state.ts';
import { CardBody } from './CardBody.tsx';
import { Task } from './Task.tsx';
import { AskBox, orderForm } from './AskBox.tsx';
import { DemoEdits } from './DemoEdits.tsx';
import { EarlierSteps } from './EarlierSteps.tsx';
import { ExplainButton } from './ExplainButton.tsx';
import { Goals } from './Goals.tsx';
import { lastEntryId } from './lesson-cluster.ts';
import css from './lesson.module.css';
import {
  check,
  leaveLesson,
  nextStep,
  restartStep,
  showHint,
  showMe,
  skipWait,
  turnPictureOn,
} from './lesson-store.ts';
import { Manifest } from './Manifest.tsx';
import { Printed } from './Printed.tsx';
import { Inlines, plainText, Prose, scrollTo } from './Prose.tsx';
import { Needs } from './TaskParts.tsx';
import { Terms } from './Terms.tsx';
import { TutorBox } from './TutorBox.tsx';
import { useStaging } from './use-staging.ts';
import { useLesson, useTerminal, usePage, useStory, useRun } from '../../store/use-page.ts';

export function StepCard({
  lesson,
  prose,
}: {
  readonly lesson: Lesson;
  readonly prose: LessonProse;
}) {
  const page = usePage();
  const { t } = useTranslation('lesson');
  const step = useLesson((state) => (state.rebuildsTo === undefined ? state.step : undefined));
  const index = useLesson((state) => state.rebuildsTo ?? state.stepIndex);
  const guess = useLesson((state) => state.guess);
  const hints = useLesson((state) => state.hintsShown);
  const hasActed = useLesson((state) => state.hasActed);
  const isForeign = useLesson((state) => state.isForeign);
  const hasRemark = useLesson((state) => state.advice.remark !== undefined);
  const isBlind = useLesson(isWithoutPicture);
  const outcome = useRef<HTMLDivElement>(null);
  const isDone = step?.done === true;
  // The outcome appears below the goals, which is off-screen on a small display. Late output pushes
  // it down again.
  const lastEntry = useTerminal(() => lastEntryId(page));
  useEffect(() => {
    if (isDone) scrollTo(outcome.current);
  }, [isDone, index, lastEntry]);

  // The Next button becomes disabled, which drops keyboard focus. Move focus to the new step's
  // heading.
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (index > 0 && document.activeElement?.matches('body, :disabled') === true)
      heading.current?.focus({ preventScroll: true });
  }, [index]);
  useStaging(lesson, step && index);

  const manifest = step?.step.staging.manifest;
  const isOwnTask = step?.step.id === nowYou;
  const section = step === undefined ? undefined : prose.steps[step.step.id];
  // Until the learner acts, the goals would give away the answer to the guess.
  const isSecret =
    guess?.step.ask?.shownBy === step?.step.id &&
    !hasActed &&
    !isDone &&
    step?.step.solution.some((action) => action.do !== 'wait');

  return (
    <>
      <CardBody
        key={index}
        data-step={step?.step.id}
        heading={
          <>
            {' '}
            <Bars count={lesson.steps.length} at={index} />
            <h2 ref={heading} tabIndex={-1}>
              {prose.title}
            </h2>
          </>
        }
      >
        {index === 0 && isForeign && <small className={css.soft}>{t('link.foreign')}</small>}
        {index === 0 && (
          <div className={lesson.incident === undefined ? undefined : css.alert}>
            <Prose blocks={prose.intro} />
          </div>
        )}
        {step === undefined && (
          <p role="status" className={css.soft}>
            {t('preparing')}
          </p>
        )}
        {step !== undefined && section !== undefined && (
          <>
            {isOwnTask && <strong className={css.nowYou}>{t('nowYou')}</strong>}
            <Task
              blocks={section.blocks}
              solution={
                isDone || isOwnTask || lesson.incident !== undefined ? [] : step.step.solution
              }
            >
              {manifest !== undefined && (
                <Manifest manifest={manifest} original={lesson.files[manifest.file] ?? ''} />
              )}
            </Task>
            {step.step.ask !== undefined && (
              <AskBox
                key={step.step.id}
                ask={step.step.ask}
                texts={section.texts}
                answered={step.answered}
              />
            )}
            {index === 0 && lesson.incident !== undefined && !hasActed && (
              <p className={css.soft}>
                {t('onCall.begin')}{' '}
                <Inlines inlines={[{ kind: 'run', line: 'kubectl get pods' }]} />
              </p>
            )}
            {isBlind && (
              <Button onClick={() => turnPictureOn(page)} data-show-picture>
                {t('onCall.showPicture')}
              </Button>
            )}
            {hintsOf(step.step)
              .slice(0, mayNeedHint(step) ? hints : 0)
              // The generic hint would push the tutor's more specific remark out of view.
              .filter(({ id }) => id !== '' || !hasRemark)
              .map((hint) => (
                <p key={hint.id} className={css.hint} ref={scrollTo} data-hint-text>
                  {hint.id === '' ? <DefaultHint /> : <Inlines inlines={section.texts[hint.id]} />}
                </p>
              ))}
            <DemoEdits />
            <Printed />
            {step.checks.length > 0 && isSecret !== true && (
              <Goals state={step} texts={section.texts} />
            )}
            <TutorBox />
            <div className={css.outcome} ref={outcome}>
              {step.done && section.texts['seen'] !== undefined && (
                <p className={css.seen} role="status" data-seen>
                  <Inlines inlines={section.texts['seen']} />
                </p>
              )}
              {guess !== undefined && <GuessBox guess={guess} prose={prose} />}
              {step.done && step.step.pause && <p className={css.soft}>{t('paused')}</p>}
              {/* A story would run the cluster past the moment that a paused step keeps. */}
              {step.done && hasActed && !step.step.pause && !isBlind && <ExplainButton />}
            </div>
            <Terms
              blocks={[...(index === 0 ? prose.intro : []), ...section.blocks]}
              texts={
                isDone && step.step.ask === undefined
                  ? Object.values(section.texts)
                  : (
                      step.step.ask?.options ?? step.step.hints.slice(0, hints).map(({ id }) => id)
                    ).map((id) => section.texts[id])
              }
            />
          </>
        )}
        {step !== undefined && <EarlierSteps lesson={lesson} prose={prose} count={index} />}
        {lesson.incident !== undefined && <Needs lesson={lesson} />}
        <p className={css.ways}>
          <button type="button" onClick={() => leaveLesson(page)} data-all-lessons>
            {t('all')}
          </button>
          {step?.done === false && step.checks.length > 0 && (
            <button type="button" onClick={() => restartStep(page)} data-restart-step>
              {t('restart')}
            </button>
          )}
        </p>
      </CardBody>
      {step !== undefined && <Footer />}
    </>
  );
}

/** For a step without its own hints, shows the next thing that the learner hasn't done. */
function DefaultHint() {
  const { t } = useTranslation('lesson');
  const canSkip = useLesson((state) => state.canSkip);
  const line = useLesson((state) => state.advice.nextLine);
  if (canSkip || line === undefined) return t(canSkip ? 'hintWait' : 'hintAct');
  return (
    <>
      {t('hintRun')} <Inlines inlines={[{ kind: 'run', line }]} />
    </>
  );
}

function Bars({ count, at }: { readonly count: number; readonly at: number }) {
  const { t } = useTranslation('lesson');
  return (
    <div className={css.bars} role="img" aria-label={t('progress', { step: at + 1, count })}>
      {Array.from({ length: count }, (_, index) => (
        <i key={index} data-done={index < at} data-current={index === at} />
      ))}
    </div>
  );
}

/** The learner's guess, with the explanation once they have seen the result. */
function GuessBox({ guess, prose }: { readonly guess: Guess; readonly prose: LessonProse }) {
  const { t } = useTranslation('lesson');
  const texts = prose.steps[guess.step.id]?.texts ?? {};
  const answer = guess.values.map((value) => plainText(texts[value])).join(' → ');
  return (
    <div className={css.guess} role="status" data-guess={guess.isShown ? 'answered' : 'open'}>
      {guess.step.ask?.kind === 'choose' && <p>{t('guessed', { answer })}</p>}
      {guess.isShown && (
        <p>
          {guess.step.ask?.kind === 'choose' && (
            <strong>
              {t(guess.isRight ? 'guessRight' : 'guessWrong', {
                answer: plainText(texts[guess.step.ask.answer[0] ?? '']),
              })}{' '}
            </strong>
          )}
          <Inlines inlines={texts['why']} />
        </p>
      )}
    </div>
  );
}

function Footer() {
  const page = usePage();
  const { t } = useTranslation('lesson');
  const step = useLesson((state) => state.step);
  const isLast = useLesson((state) => state.stepIndex + 1 === state.lesson?.steps.length);
  const hints = useLesson((state) => state.hintsShown);
  const canShow = useLesson((state) => !state.isShowing && !state.hasLeftLessonRun);
  // Hide the footer until the question is answered, to leave space for its options.
  if (step === undefined || (step.step.ask?.kind === 'choose' && step.answered === undefined))
    return null;

  const isOpen = !step.done && step.step.ask === undefined;
  return (
    <footer className={css.footer}>
      {step.step.ask?.kind === 'order' && (
        <Button type="submit" form={orderForm} data-check-order>
          {t('checkOrder')}
        </Button>
      )}
      {isOpen && hints < step.step.hints.length && (
        <Button onClick={() => showHint(page)} data-hint>
          {t('hint')}
        </Button>
      )}
      {isOpen && (
        <Button onClick={() => showMe(page)} disabled={!canShow} data-show-me>
          {t('showMe')}
        </Button>
      )}
      <MainButton isDone={step.done} isLast={isLast} />
    </footer>
  );
}

export function CheckButton() {
  const page = usePage();
  const { t } = useTranslation('practice');
  const isChecking = useLesson((state) => state.isChecking || state.isShowing);
  return (
    <Button kind="primary" onClick={() => check(page)} disabled={isChecking} data-check-goals>
      {t(isChecking ? 'checking' : 'check')}
    </Button>
  );
}

interface MainButtonProps {
  readonly isDone: boolean;
  readonly isLast: boolean;
}

/**
 * Next replaces "Skip the wait". A click that was meant for the old button must not skip the
 * explanation.
 */
const guardMs = 500;

function MainButton({ isDone, isLast }: MainButtonProps) {
  const page = usePage();
  const { t } = useTranslation('lesson');
  const canSkip = useLesson((state) => state.canSkip);
  const canCheck = useLesson(
    ({ step }) => step !== undefined && step.trial !== 'none' && step.trial !== 'early',
  );
  const isSkipping = useLesson((state) => state.isSkipping || state.isShowing);
  // Use a different label in an outage, where waiting won't fix anything.
  const isOutage = useLesson(
    ({ lesson, step }) =>
      lesson?.incident !== undefined && step?.checks.some(({ state }) => state === 'red'),
  );
  const skipText = t(isOutage === true ? 'onCall.wait' : 'skip');
  const offersSkip = canSkip && !isSkipping;
  const [isGuarded, setGuarded] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setGuarded(offersSkip), offersSkip ? 0 : guardMs);
    return () => clearTimeout(timer);
  }, [offersSkip]);

  // An open story pauses the cluster and has its own controls, so Play is not offered.
  const hasStory = useStory((state) => state.openStory !== undefined);
  const isPlaying = useRun((run) => run.playing) || hasStory;
  if (!isDone && canCheck) return <CheckButton />;
  if (!isDone && !isPlaying)
    return (
      <Button kind="primary" onClick={() => page.session.control({ control: 'play' })} data-play-on>
        {t('play')}
      </Button>
    );
  if (!isDone && (canSkip || isSkipping))
    return (
      <Button
        kind={isOutage === true ? 'plain' : 'primary'}
        onClick={() => skipWait(page)}
        disabled={isSkipping}
        data-skip-wait
      >
        {isSkipping ? t('skipping') : skipText}
      </Button>
    );
  return (
    <Button kind="primary" disabled={!isDone || isGuarded} onClick={() => nextStep(page)} data-next>
      {t(isLast ? 'finish' : 'next')}
    </Button>
  );
}
