// One question in a running exam, with the time remaining and links to the other questions. There
// are no hints.
import { useEffect, useState } from 'react';
import type { Exam } from '#lesson/exam.ts';
import { useSay } from '../../../i18n/say.ts';
import { Button } from '../../../design/Button.tsx';
import { clock } from '../../../i18n/format.ts';
import { CardBody } from '../CardBody.tsx';
import { handIn, openQuestion } from './take-exam.ts';
import css from '../lesson.module.css';
import { restartStep } from '../lesson-player.ts';
import { scrollTo } from '../prose/Prose.tsx';
import { TutorBox } from '../steps/TutorBox.tsx';
import task from '../task.module.css';
import { Preparing } from './TaskCard.tsx';
import { Situation, type TaskProps } from './TaskParts.tsx';
import { useLesson, useRun, usePage } from '../../../store/hooks/use-page.ts';
import { practiceLabels } from '../../learn/labels.ts';
import { lessonLabels } from '../labels.ts';
import { EarlierWork } from '../EarlierWork.tsx';

export function ExamCard({
  exam,
  at,
  ...props
}: TaskProps & { readonly exam: Exam; readonly at: number }) {
  const page = usePage();
  const say = useSay();
  const isRunning = useLesson((state) => state.phase === 'running');
  const isPaused = useRun((run) => !run.playing);
  const [isAsking, setAsking] = useState(false);
  const { questions } = exam;
  const isFlagged = questions[at]?.isFlagged === true;
  const isTouched = (index: number) => (questions[index]?.saved?.work?.inputs.length ?? 0) > 0;
  const isLast = at + 1 === questions.length;
  return (
    <>
      <CardBody
        key={at}
        data-step={isRunning ? 'question' : undefined}
        heading={
          <>
            <p className={task.head}>
              <span>
                {say(
                  practiceLabels['exam.place']({
                    name: exam.curriculum.toUpperCase(),
                    at: at + 1,
                    all: questions.length,
                  }),
                )}
              </span>
              <TimeLeft endsAtMs={exam.endsAtMs} />
            </p>
            <h2>{props.prose.title}</h2>
          </>
        }
      >
        <nav className={task.questions} aria-label={say(practiceLabels['exam.questions']())}>
          {questions.map((question, index) => (
            <button
              key={question.id}
              type="button"
              aria-current={index === at}
              onClick={() => page.errors.catch(openQuestion(page, index))}
              data-question={index + 1}
              data-touched={isTouched(index)}
            >
              {index + 1}
              {question.isFlagged === true && (
                <i role="img" aria-label={say(practiceLabels['exam.flagged']())} />
              )}
            </button>
          ))}
        </nav>
        <Situation {...props} />
        <TutorBox />
        {isRunning && isPaused && (
          <Button onClick={() => page.session.control({ control: 'play' })}>
            {say(lessonLabels.play())}
          </Button>
        )}
        {isAsking && (
          <div className={task.ask} role="alert" ref={scrollTo}>
            <p>
              {say(
                practiceLabels['exam.sure']({
                  untouched: questions.filter((_, index) => !isTouched(index)).length,
                  flagged: questions.filter((each) => each.isFlagged === true).length,
                }),
              )}
            </p>
            <Button
              kind="primary"
              onClick={() => page.errors.catch(handIn(page))}
              data-hand-in="now"
            >
              {say(practiceLabels['exam.handInNow']())}
            </Button>
            <Button onClick={() => setAsking(false)}>{say(practiceLabels['exam.goOn']())}</Button>
          </div>
        )}
        <p className={css.ways}>
          <button type="button" onClick={() => restartStep(page)} data-restart-step>
            {say(practiceLabels.restart())}
          </button>
          {!isLast && (
            <button type="button" onClick={() => setAsking(true)} data-hand-in="ask">
              {say(practiceLabels['exam.handIn']())}
            </button>
          )}
          <EarlierWork />
        </p>
      </CardBody>
      <footer className={css.footer}>
        <Button
          aria-pressed={isFlagged}
          onClick={() => page.lesson.changeQuestion(at, { isFlagged: !isFlagged })}
          data-flag
        >
          {say(practiceLabels['exam.flag']())}
        </Button>
        {!isRunning && <Preparing />}
        {isRunning && (
          <Button
            kind="primary"
            onClick={() =>
              isLast ? setAsking(true) : page.errors.catch(openQuestion(page, at + 1))
            }
            data-next
          >
            {say(practiceLabels[isLast ? 'exam.handIn' : 'exam.next']())}
          </Button>
        )}
      </footer>
    </>
  );
}

/** Submits the exam when time runs out. */
export function TimeLeft({ endsAtMs }: { readonly endsAtMs: number }) {
  const page = usePage();
  const say = useSay();
  const [nowMs, setNowMs] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(
      () => (Date.now() < endsAtMs ? setNowMs(Date.now()) : page.errors.catch(handIn(page))),
      1000,
    );

    return () => clearInterval(timer);
  }, [page, endsAtMs]);

  return (
    <time role="timer">
      {say(practiceLabels['exam.left']({ time: clock(endsAtMs - nowMs).slice(0, -4) }))}
    </time>
  );
}
