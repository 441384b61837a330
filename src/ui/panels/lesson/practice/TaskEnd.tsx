// Shown after a task: the verdict, a replay of the learner's attempt, the worked solution, and
// related lessons.
import { useMemo } from 'react';
import { isSolved } from '#lesson/exam.ts';
import type { Lesson } from '#lesson/lesson.ts';
import { actionsBetween } from '#lesson/on-call.ts';
import { useSay } from '../../../i18n/say.ts';
import { Button } from '../../../design/Button.tsx';
import { CardBody } from '../CardBody.tsx';
import css from '../lesson.module.css';
import { continueLesson, leaveLesson, nextStep } from '../lesson-player.ts';
import { Inlines, Prose } from '../prose/Prose.tsx';
import { lessonLabels } from '../labels.ts';
import { ReviewPlace } from '../review/ReviewPlace.tsx';
import { Replay } from './Replay.tsx';
import task from '../task.module.css';
import { showTasks, startAnother } from './TaskCard.tsx';
import { Needs, partsOf, Situation, Solution, TaskGoals, type TaskProps } from './TaskParts.tsx';
import { lessonAfterTask } from '../../../store/lesson/lesson-library.ts';
import { useLesson, usePage } from '../../../store/hooks/use-page.ts';
import { practiceLabels } from '../../learn/labels.ts';

export function TaskEnd(props: TaskProps) {
  const page = usePage();
  const say = useSay();
  const { lesson, prose } = props;
  const { verdict = {}, wasHelped, question } = useLesson((state) => state.attempt);
  const isForeign = useLesson((state) => state.isForeign);
  const next = useNextLesson(lesson);
  const isReplayed = useLesson((state) => state.phase === 'finished');
  const isMissed = !isSolved(verdict);
  const result = isMissed ? 'missed' : (wasHelped === true && 'helped') || 'alone';
  return (
    <>
      <CardBody
        heading={
          <>
            <ReviewPlace />
            <p className={isMissed ? task.missed : css.finished} role="alert" data-result={result}>
              {isMissed ? '✕' : '✓'} {say(practiceLabels[`result.${result}`]())}
            </p>
            <h2>{prose.title}</h2>
          </>
        }
      >
        {question !== undefined && <Situation {...props} />}
        {!isMissed && (
          <p className={css.seen} data-seen>
            <Inlines inlines={partsOf(props).section.texts['seen']} />
          </p>
        )}
        {question !== undefined && isReplayed && <OwnAttempt />}
        <TaskGoals {...props} verdict={verdict} />
        <Solution lesson={lesson} />
        {isMissed && (
          <p>
            <Inlines inlines={partsOf(props).section.texts['seen']} />
          </p>
        )}
        <Prose blocks={prose.end.blocks} />
        <Needs lesson={lesson} />
        {next !== undefined && (
          <p className={css.ways}>
            <button type="button" onClick={() => startAnother(page, lesson)} data-another>
              {say(practiceLabels.another())}
            </button>
          </p>
        )}
      </CardBody>
      <footer className={css.footer}>
        {question === undefined ? (
          <Button onClick={() => showTasks(page)} data-all-lessons>
            {say(practiceLabels.all())}
          </Button>
        ) : (
          <Button onClick={() => leaveLesson(page)}>{say(practiceLabels['exam.back']())}</Button>
        )}
        {!isForeign && <WayOn lesson={lesson} next={next} />}
      </footer>
    </>
  );
}

/** The id of the course's next lesson, if this task stands between two lessons. */
function useNextLesson({ id }: Lesson): string | undefined {
  return useLesson(({ library, progress, isForeign, drill, attempt }) => {
    const isInCourse = !isForeign && drill === undefined && attempt.question === undefined;
    return library && isInCourse ? lessonAfterTask(library, progress, id) : undefined;
  });
}

function WayOn({ lesson, next }: { readonly lesson: Lesson; readonly next: string | undefined }) {
  const page = usePage();
  const say = useSay();
  const isReview = useLesson(({ drill }) => drill !== undefined);

  if (isReview)
    return (
      <Button kind="primary" onClick={() => nextStep(page)} data-next>
        {say(lessonLabels.next())}
      </Button>
    );
  if (next === undefined)
    return (
      <Button kind="primary" onClick={() => startAnother(page, lesson)} data-another>
        {say(practiceLabels.another())}
      </Button>
    );
  return (
    <Button
      kind="primary"
      onClick={() => page.errors.catch(continueLesson(page, next))}
      data-next-lesson={next}
    >
      {say(practiceLabels.nextLesson())}
    </Button>
  );
}

/** The virtual time allowed for an action's effect to appear. */
const effectMs = 15_000;

function OwnAttempt() {
  const page = usePage();
  const say = useSay();
  const startedMs = useLesson((state) => state.stepStartedMs);
  // What the learner types during the review is not part of the attempt.
  const stops = useMemo(() => {
    const actions = actionsBetween(page.run.state.moments, startedMs, Infinity);
    const after = actions.map((action, at) => ({
      id: `action-${at}`,
      atMs: Math.max(
        action.atMs,
        Math.min(action.atMs + effectMs, (actions[at + 1]?.atMs ?? Infinity) - 1),
      ),
      actions: [action],
    }));

    return [
      { id: 'start', atMs: startedMs, title: say(practiceLabels['attempt.start']()), actions: [] },
      ...after,
    ];
  }, [page, startedMs, say]);

  return (
    <section className={task.attempt}>
      <h3>{say(practiceLabels['attempt.title']())}</h3>
      {stops.length > 1 ? (
        <Replay stops={stops} label={say(practiceLabels['attempt.replay']())} />
      ) : (
        <p className={css.soft}>{say(practiceLabels['attempt.none']())}</p>
      )}
    </section>
  );
}
