// A practice task: its scenario, its goals with their check results, and hints on request.
import type { Lesson } from '#lesson/lesson.ts';
import { useSay } from '../../../i18n/say.ts';
import { Button } from '../../../design/Button.tsx';
import { clock } from '../../../i18n/format.ts';
import { CardBody } from '../CardBody.tsx';
import { CopyButton } from '../CopyButton.tsx';
import css from '../lesson.module.css';
import { leaveLesson, nextStep, restartStep, showHint, startTask } from '../lesson-player.ts';
import { linkTo } from '../links.ts';
import { Inlines, scrollTo } from '../prose/Prose.tsx';
import { ReviewPlace } from '../review/ReviewPlace.tsx';
import { reviewTexts } from '../review/texts.ts';
import { CheckButton } from '../steps/StepCard.tsx';
import { TutorBox } from '../steps/TutorBox.tsx';
import task from '../task.module.css';
import { Needs, partsOf, Situation, Solution, TaskGoals, type TaskProps } from './TaskParts.tsx';
import { useLesson, usePage, useRun } from '../../../store/hooks/use-page.ts';
import type { Page } from '../../../store/page.ts';
import { practiceLabels } from '../../learn/labels.ts';
import { lessonLabels } from '../labels.ts';
import { EarlierWork } from '../EarlierWork.tsx';

export function TaskCard(props: TaskProps) {
  const page = usePage();
  const say = useSay();
  const { lesson } = props;
  const { step, section } = partsOf(props);
  const isRunning = useLesson((state) => state.phase === 'running');
  const hints = useLesson((state) => state.hintsShown);
  const isHelped = useLesson((state) => state.attempt.wasHelped === true);
  const isForeign = useLesson((state) => state.isForeign);
  const verdict = useLesson((state) => state.step?.verdict);
  const isStale = useLesson((state) => state.step?.trial === 'wanted');
  // The solution is the last hint.
  const left = step.hints.length - hints;
  return (
    <>
      <CardBody
        data-step={isRunning ? step.id : undefined}
        heading={
          <>
            <ReviewPlace />
            <p className={task.head}>
              <span>{`${say(practiceLabels[`kind.${lesson.task?.kind ?? 'build'}`]())} · ${say(practiceLabels[isHelped ? 'withHelp' : 'onYourOwn']())}`}</span>
              {isRunning && <Elapsed />}
            </p>
            <h2>{props.prose.title}</h2>
          </>
        }
      >
        <Situation {...props} />
        {isForeign && <small className={css.soft}>{say(lessonLabels['link.foreign']())}</small>}
        <TaskGoals {...props} verdict={verdict ?? {}} />
        {verdict !== undefined && (
          <small
            key={String(isStale)}
            className={task.note}
            role="status"
            ref={isStale ? null : scrollTo}
            data-verdict
          >
            {say(practiceLabels[isStale ? 'stale' : 'notYet']())}
          </small>
        )}
        {step.hints.slice(0, hints).map(({ id }) => (
          <p key={id} className={css.hint} ref={scrollTo} data-hint-text>
            <Inlines inlines={section.texts[id]} />
          </p>
        ))}
        {left < 0 && (
          <div ref={scrollTo}>
            <Solution lesson={lesson} />
          </div>
        )}
        <TutorBox />
        <Needs lesson={lesson} />
        <div className={css.ways}>
          <button type="button" onClick={() => showTasks(page)} data-all-lessons>
            {say(practiceLabels.all())}
          </button>
          <button type="button" onClick={() => restartStep(page)} data-restart-step>
            {say(practiceLabels.restart())}
          </button>
          <EarlierWork />
          {!isForeign && <OtherTaskButton lesson={lesson} />}
          {!isForeign && (
            <CopyButton
              label={say(practiceLabels.copy())}
              makeText={() => linkTo(page, 'task', `${lesson.id}:${lesson.setup.seed}`)}
              isQuiet
            />
          )}
        </div>
      </CardBody>
      <footer className={css.footer}>
        {isRunning && left > 0 && (
          <Button onClick={() => showHint(page)} data-hint>
            {say(lessonLabels.hint())}
          </Button>
        )}
        {isRunning && left === 0 && (
          <Button onClick={() => showHint(page)} data-show-me>
            {say(practiceLabels.showSolution())}
          </Button>
        )}
        {isRunning ? <CheckButton /> : <Preparing />}
      </footer>
    </>
  );
}

/** Leaves the task unsolved, for its next variant or for the rest of the review. */
function OtherTaskButton({ lesson }: { readonly lesson: Lesson }) {
  const page = usePage();
  const say = useSay();
  const isReview = useLesson(({ drill }) => drill !== undefined);
  const skip = (): void => {
    page.lesson.saveSkipped(lesson.id);
    nextStep(page);
  };

  return isReview ? (
    <button type="button" onClick={skip} data-skip-task>
      {say(reviewTexts.skip())}
    </button>
  ) : (
    <button type="button" onClick={() => startAnother(page, lesson)} data-another>
      {say(practiceLabels.another())}
    </button>
  );
}

/** Leaves the task for the list of tasks. */
export function showTasks(page: Page): void {
  page.lesson.chooseShelf('tasks');
  leaveLesson(page);
}

/** Starts the task's next variant, which has the next seed. */
export function startAnother(page: Page, { id, setup }: Lesson): void {
  page.errors.catch(startTask(page, id, setup.seed + 1));
}

export function Preparing() {
  const say = useSay();
  return (
    <Button kind="primary" disabled>
      <span role="status">{say(practiceLabels.preparing())}</span>
    </Button>
  );
}

function Elapsed() {
  const startedMs = useLesson((state) => state.stepStartedMs);
  const seconds = useRun((run) => Math.floor((run.nowMs - startedMs) / 1000));
  return <time>{clock(seconds * 1000).slice(0, -4)}</time>;
}
