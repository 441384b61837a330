// One step of a lesson: its text, a question or goals, the learner's guess, and a way to continue.
import { useEffect, useRef, useState } from 'react';
import { hintsOf, mayNeedHint } from '#lesson/help.ts';
import type { Guess, StepState } from '#lesson/lesson-checker.ts';
import { tourId, type Lesson, type LessonProse, type StepProse } from '#lesson/lesson.ts';
import { withoutPointers } from '#lesson/review.ts';
import { nowYou } from '#lesson/staging.ts';
import { useSay } from '../../../i18n/say.ts';
import { Button } from '../../../design/Button.tsx';
import { isWithoutPicture } from '../../../store/lesson/lesson-store.ts';
import { CardBody } from '../CardBody.tsx';
import { Task } from './Task.tsx';
import { AskBox, GuessBox, orderForm } from './AskBox.tsx';
import { DemoEdits } from './DemoEdits.tsx';
import { Bars, useEarlierStep } from './EarlierStep.tsx';
import { EndExplanation, ExplainButton } from './ExplainButton.tsx';
import { Goals } from '../goals/Goals.tsx';
import { lastEntryId } from '../lesson-cluster.ts';
import css from '../lesson.module.css';
import {
  check,
  leaveLesson,
  nextStep,
  restartStep,
  showHint,
  showMe,
  skipWait,
  turnPictureOn,
} from '../lesson-player.ts';
import { mainActionOf } from './main-action.ts';
import { Manifest } from './Manifest.tsx';
import { Printed } from './Printed.tsx';
import { Inlines, keepInView, Prose, scrollTo } from '../prose/Prose.tsx';
import { EarlierResult, SkippedLessons } from './StepContext.tsx';
import { Needs } from '../practice/TaskParts.tsx';
import { ReviewPlace } from '../review/ReviewPlace.tsx';
import { Terms } from '../prose/Terms.tsx';
import { TutorBox } from './TutorBox.tsx';
import { useShownStep } from './use-shown-step.ts';
import { useStaging } from './use-staging.ts';
import {
  useLesson,
  useTerminal,
  usePage,
  useStory,
  useRun,
} from '../../../store/hooks/use-page.ts';
import { lessonLabels } from '../labels.ts';
import { practiceLabels } from '../../learn/labels.ts';
import { EarlierWork } from '../EarlierWork.tsx';

interface CardProps {
  readonly lesson: Lesson;
  readonly prose: LessonProse;
}

export function StepCard({ lesson, prose }: CardProps) {
  const page = usePage();
  const say = useSay();
  // There's no step while the cluster is being rebuilt for it.
  const isRebuilding = useLesson((state) => state.rebuildsTo !== undefined);
  const shownStep = useShownStep();
  const step = isRebuilding ? undefined : shownStep;
  const index = useLesson((state) => state.rebuildsTo ?? state.stepIndex);
  const drill = useLesson((state) => state.drill);

  // Until the new step is done, Next is disabled or replaced, now or a moment later, which would drop
  // keyboard focus. Move focus to the step's heading.
  const heading = useRef<HTMLHeadingElement>(null);
  const stepId = step?.step.id;
  useEffect(() => {
    const isDone = page.lesson.state.step?.done === true;
    const losesFocus = isDone ? 'body, :disabled' : `body, :disabled, .${css.footer} button`;
    const hasMovedOn = index > 0 || page.lesson.state.drill !== undefined;
    if (hasMovedOn && document.activeElement?.matches(losesFocus) === true)
      heading.current?.focus({ preventScroll: true });
  }, [page, index, stepId]);
  useStaging(lesson, step && index, step?.done === true);

  // The steps before a review's aren't the ones that the learner has just seen.
  const hasEarlier = step !== undefined && drill?.source !== 'review';
  const earlier = useEarlierStep(lesson, prose, hasEarlier ? index : 0);
  if (earlier.card !== undefined) return earlier.card;

  return (
    <>
      <CardBody
        key={index}
        data-step={stepId}
        data-is-done={step?.done}
        heading={
          <>
            <div className={css.place}>
              {earlier.backButton}
              {drill?.source === 'review' ? (
                <Bars count={drill.steps.length} at={drill.at} />
              ) : (
                <Bars count={lesson.steps.length} at={index} />
              )}
            </div>
            <ReviewPlace />
            <h2 ref={heading} tabIndex={-1}>
              {prose.title}
            </h2>
          </>
        }
      >
        <Introduction lesson={lesson} prose={prose} index={index} />
        {step === undefined ? (
          <p role="status" className={css.soft}>
            {say(lessonLabels.preparing())}
          </p>
        ) : (
          <Step lesson={lesson} prose={prose} state={step} isFirst={index === 0} />
        )}
        <div className={css.extras}>
          {lesson.incident === undefined && drill === undefined && (
            <SkippedLessons lesson={lesson} />
          )}
          {lesson.incident !== undefined && <Needs lesson={lesson} />}
          <p className={css.ways}>
            <button type="button" onClick={() => leaveLesson(page)} data-all-lessons>
              {say(lessonLabels.all())}
            </button>
            {step?.done === false && step.checks.length > 0 && (
              <button type="button" onClick={() => restartStep(page)} data-restart-step>
                {say(lessonLabels.restart())}
              </button>
            )}
            <EarlierWork />
          </p>
        </div>
      </CardBody>
      {step !== undefined && <Footer />}
    </>
  );
}

/** What comes before a step's own text. */
function Introduction({ lesson, prose, index }: CardProps & { readonly index: number }) {
  const say = useSay();
  const isForeign = useLesson((state) => state.isForeign);
  const source = useLesson((state) => state.drill?.source);
  // A question stands alone. The step before it is often about something else.
  if (source === 'review' && lesson.steps[index]?.ask !== undefined) return null;
  if (index > 0)
    return source !== undefined && <EarlierResult lesson={lesson} prose={prose} index={index} />;

  return (
    <>
      {isForeign && <small className={css.soft}>{say(lessonLabels['link.foreign']())}</small>}
      <div className={lesson.incident === undefined ? undefined : css.alert}>
        <Prose blocks={prose.intro} />
      </div>
    </>
  );
}

interface StepProps extends CardProps {
  readonly state: StepState;
  readonly isFirst: boolean;
}

/** The current step, in reading order: what to do, help with it, the goals, and the outcome. */
function Step({ lesson, prose, state, isFirst }: StepProps) {
  const page = usePage();
  const say = useSay();
  const guess = useLesson(({ guess }) => guess);
  const hintsShown = useLesson(({ hintsShown }) => hintsShown);
  const hasActed = useLesson(({ hasActed }) => hasActed);
  const isBlind = useLesson(isWithoutPicture);

  const { step } = state;
  const section = prose.steps[step.id];
  if (section === undefined) return null;

  const { blocks, texts } = section;
  const hasGoals = state.checks.length > 0 && (hasActed || !goalsRevealAnswer(state, guess));

  return (
    <>
      <Instructions lesson={lesson} state={state} section={section} />
      {isFirst && lesson.incident !== undefined && !hasActed && (
        <p className={css.soft}>
          {say(lessonLabels['onCall.begin']())}{' '}
          <Inlines inlines={[{ kind: 'run', line: 'kubectl get pods' }]} />
        </p>
      )}
      {isBlind && (
        <Button onClick={() => turnPictureOn(page)} data-show-picture>
          {say(lessonLabels['onCall.showPicture']())}
        </Button>
      )}
      <Hints state={state} section={section} />
      <DemoEdits />
      {lesson.id !== tourId && <Printed />}
      {hasGoals && <Goals state={state} texts={texts} />}
      <TutorBox />
      <Outcome state={state} prose={prose} texts={texts} mayExplain={hasActed && !isBlind} />
      <Terms
        blocks={isFirst ? [...prose.intro, ...blocks] : blocks}
        texts={visibleTexts(state, texts, hintsShown)}
      />
    </>
  );
}

/** Whether the goals would give away the answer to a guess that the learner is about to test. */
function goalsRevealAnswer({ step, done }: StepState, guess: Guess | undefined): boolean {
  const testsGuess = guess?.step.ask?.shownBy === step.id;
  return testsGuess && !done && step.solution.some((action) => action.do !== 'wait');
}

type StepTexts = StepProse['texts'];

/** The short texts that the learner can see. A term from any other text would be a spoiler. */
function visibleTexts({ step, done }: StepState, texts: StepTexts, hintsShown: number) {
  if (done && step.ask === undefined) return Object.values(texts);

  const ids = step.ask?.options ?? step.hints.slice(0, hintsShown).map(({ id }) => id);
  return ids.map((id) => texts[id]);
}

interface InstructionsProps {
  readonly lesson: Lesson;
  readonly state: StepState;
  readonly section: StepProse;
}

/** The step's text, with its manifest and its question. */
function Instructions({ lesson, state: { step, done, answered }, section }: InstructionsProps) {
  const say = useSay();
  const { manifest, picture } = step.staging;
  const isOwnTask = step.id === nowYou;
  const isReview = useLesson(({ drill }) => drill?.source === 'review');
  const blocks =
    isReview && step.ask !== undefined ? withoutPointers(section.blocks) : section.blocks;
  // In an exercise or an incident, the learner has to find the commands.
  const hidesSolution = done || isOwnTask || lesson.incident !== undefined;

  return (
    <>
      {isOwnTask && <strong className={css.nowYou}>{say(lessonLabels.nowYou())}</strong>}
      <Task blocks={blocks} solution={hidesSolution ? [] : step.solution}>
        {manifest !== undefined && picture !== 'manifest' && (
          <Manifest manifest={manifest} original={lesson.files[manifest.file] ?? ''} />
        )}
      </Task>
      {step.ask !== undefined && (
        <AskBox key={step.id} ask={step.ask} texts={section.texts} answered={answered} />
      )}
    </>
  );
}

function Hints({
  state,
  section: { blocks, texts },
}: Pick<InstructionsProps, 'state' | 'section'>) {
  const hintsShown = useLesson(({ hintsShown }) => hintsShown);
  const hasRemark = useLesson(({ advice }) => (advice.reply ?? advice.remark) !== undefined);
  if (!mayNeedHint(state)) return null;

  // The generic hint would push the tutor's more specific remark out of view.
  const hints = hintsOf(state.step)
    .slice(0, hintsShown)
    .filter(({ id }) => id !== '' || !hasRemark);

  return hints.map(({ id }) => (
    <p key={id} className={css.hint} ref={scrollTo} data-hint-text>
      {id === '' ? <DefaultHint blocks={blocks} /> : <Inlines inlines={texts[id]} />}
    </p>
  ));
}

interface OutcomeProps {
  readonly state: StepState;
  readonly prose: LessonProse;
  readonly texts: StepTexts;
  readonly mayExplain: boolean;
}

/** What the learner has just seen, and how their guess turned out. */
function Outcome({ state: { step, done }, prose, texts, mayExplain }: OutcomeProps) {
  const page = usePage();
  const say = useSay();
  // A prediction comes back in the step that tests it.
  const guess = useLesson(({ guess }) =>
    guess?.step.id === step.id || guess?.step.ask?.shownBy === step.id ? guess : undefined,
  );

  // The outcome appears below the goals, which is off-screen on a small display. Late output pushes
  // it down again.
  const box = useRef<HTMLDivElement>(null);
  const lastEntry = useTerminal(() => lastEntryId(page));
  useEffect(() => (done ? keepInView(box.current) : undefined), [done, lastEntry]);

  return (
    <div className={css.outcome} ref={box}>
      {done && texts['seen'] !== undefined && (
        <p className={css.seen} role="status" data-seen>
          <Inlines inlines={texts['seen']} />
        </p>
      )}
      {guess !== undefined && (
        <GuessBox guess={{ ...guess, isShown: guess.isShown && done }} prose={prose} />
      )}
      {done && step.pause && <p className={css.soft}>{say(lessonLabels.paused())}</p>}
      {/* A story would run the cluster past the moment that a paused step keeps. */}
      {done && mayExplain && !step.pause && <ExplainButton />}
    </div>
  );
}

/** For a step without its own hints, shows the next thing that the learner hasn't done. */
function DefaultHint({ blocks }: Pick<StepProse, 'blocks'>) {
  const say = useSay();
  const canSkip = useLesson((state) => state.canSkip);
  const line = useLesson((state) => state.advice.nextLine);
  if (canSkip || line === undefined) return say(lessonLabels[canSkip ? 'hintWait' : 'hintAct']());

  // Repeating a step's only command would look like a second one.
  const inlines = blocks.flatMap((block) => (block.kind === 'paragraph' ? block.inlines : []));
  const [only, ...others] = inlines.filter((inline) => 'line' in inline);
  if (only?.kind === 'run' && only.line === line && others.length === 0)
    return say(lessonLabels.hintClick());

  return (
    <>
      {say(lessonLabels.hintRun())} <Inlines inlines={[{ kind: 'run', line }]} />
    </>
  );
}

function Footer() {
  const page = usePage();
  const say = useSay();
  const step = useLesson((state) => state.step);
  const isLast = useLesson(({ drill, stepIndex, lesson }) =>
    drill === undefined
      ? stepIndex + 1 === lesson?.steps.length
      : drill.at + 1 === drill.steps.length,
  );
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
          {say(lessonLabels.checkOrder())}
        </Button>
      )}
      {isOpen && hints < step.step.hints.length && (
        <Button onClick={() => showHint(page)} data-hint>
          {say(lessonLabels.hint())}
        </Button>
      )}
      {isOpen && (
        <Button onClick={() => showMe(page)} disabled={!canShow} data-show-me>
          {say(lessonLabels.showMe())}
        </Button>
      )}
      <MainButton isDone={step.done} isLast={isLast} />
    </footer>
  );
}

export function CheckButton() {
  const page = usePage();
  const say = useSay();
  const isChecking = useLesson((state) => state.isChecking || state.isShowing);
  return (
    <Button kind="primary" onClick={() => check(page)} disabled={isChecking} data-check-goals>
      {say(practiceLabels[isChecking ? 'checking' : 'check']())}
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
  const say = useSay();
  const canSkip = useLesson((state) => state.canSkip);
  const trial = useLesson(({ step }) => step?.trial ?? 'none');
  const isSkipping = useLesson((state) => state.isSkipping || state.isShowing);
  // Use a different label in an outage, where waiting won't fix anything.
  const isOutage = useLesson(
    ({ lesson, step }) =>
      lesson?.incident !== undefined && step?.checks.some(({ state }) => state === 'red'),
  );
  const skipText = say(lessonLabels[isOutage === true ? 'onCall.wait' : 'skip']());
  const offersSkip = canSkip && !isSkipping;
  const [isGuarded, setGuarded] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setGuarded(offersSkip), offersSkip ? 0 : guardMs);
    return () => clearTimeout(timer);
  }, [offersSkip]);

  const hasStory = useStory((state) => state.openStory !== undefined);
  const isPlaying = useRun((run) => run.playing);
  // During slow motion, the first press shows the result. The second always moves on.
  const isAheadOfMap = useShownStep()?.done !== isDone;
  const index = useLesson((state) => state.stepIndex);
  const [caughtUpAt, setCaughtUpAt] = useState<number>();
  const showResult = (): void => {
    setCaughtUpAt(index);
    page.session.control({ control: 'catch-up' });
  };

  // The rest of this step's replay may only play beside a step that is about watching it.
  const moveOn = (): void => {
    const next = page.lesson.state.lesson?.steps[index + 1];
    const isWatching =
      next?.ask === undefined && next?.solution.every((each) => each.do === 'wait');
    page.session.control({ control: 'catch-up', isFinal: isWatching !== true });
    nextStep(page);
  };

  const action = mainActionOf({
    done: isDone,
    trial,
    isPlaying,
    hasStory,
    hasPlayer: page.can.showActivity,
    isWaiting: canSkip || isSkipping,
    isAheadOfMap: isAheadOfMap && caughtUpAt !== index,
  });
  if (action === 'end-explanation') return <EndExplanation />;
  if (action === 'check') return <CheckButton />;
  if (action === 'play')
    return (
      <Button kind="primary" onClick={() => page.session.control({ control: 'play' })} data-play-on>
        {say(lessonLabels.play())}
      </Button>
    );
  if (action === 'skip-wait')
    return (
      <Button
        kind={isOutage === true ? 'plain' : 'primary'}
        onClick={() => skipWait(page)}
        disabled={isSkipping}
        data-skip-wait
      >
        {isSkipping ? say(lessonLabels.skipping()) : skipText}
      </Button>
    );
  if (action === 'show-result')
    return (
      <Button onClick={showResult} disabled={isGuarded} data-show-result>
        {say(lessonLabels.showResult())}
      </Button>
    );
  return (
    <Button kind="primary" disabled={!isDone || isGuarded} onClick={moveOn} data-next>
      {say(lessonLabels[isLast ? 'finish' : 'next']())}
    </Button>
  );
}
