// Shown after a task: the verdict, a replay of the learner's attempt, the worked solution, and
// related lessons.
import { useMemo } from 'react';
import { isSolved } from '#lesson/exam.ts';
import { actionsBetween } from '#lesson/on-call.ts';
import { useSay } from '../../../i18n/say.ts';
import { Button } from '../../../design/Button.tsx';
import { CardBody } from '../CardBody.tsx';
import css from '../lesson.module.css';
import { leaveLesson, nextStep } from '../lesson-store.ts';
import { Inlines, Prose } from '../prose/Prose.tsx';
import { lessonLabels } from '../labels.ts';
import { ReviewPlace } from '../review/ReviewPlace.tsx';
import { Replay } from './Replay.tsx';
import task from '../task.module.css';
import { startAnother } from './TaskCard.tsx';
import { Needs, partsOf, Situation, Solution, TaskGoals, type TaskProps } from './TaskParts.tsx';
import { useLesson, usePage } from '../../../store/use-page.ts';
import { practiceLabels } from '../../learn/labels.ts';

export function TaskEnd(props: TaskProps) {
  const page = usePage();
  const say = useSay();
  const { lesson, prose } = props;
  const { verdict = {}, wasHelped, question } = useLesson((state) => state.attempt);
  const isForeign = useLesson((state) => state.isForeign);
  const isReview = useLesson(({ drill }) => drill !== undefined);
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
      </CardBody>
      <footer className={css.footer}>
        <Button
          onClick={() => leaveLesson(page)}
          data-all-lessons={question === undefined || undefined}
        >
          {say(practiceLabels[question === undefined ? 'all' : 'exam.back']())}
        </Button>
        {isReview && (
          <Button kind="primary" onClick={() => nextStep(page)} data-next>
            {say(lessonLabels.next())}
          </Button>
        )}
        {!isForeign && !isReview && (
          <Button kind="primary" onClick={() => startAnother(page, lesson)} data-another>
            {say(practiceLabels.another())}
          </Button>
        )}
      </footer>
    </>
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
