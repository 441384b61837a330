// Shows the available exams, the running exam, or the results of the attempts so far.
import { useState } from 'react';
import {
  allExams,
  countPoints,
  examName,
  examSizes,
  isSolved,
  pointsOf,
  passPercent,
  type ExamPlan,
  attemptId,
  type ExamAttempt,
} from '#lesson/exam.ts';
import { Button } from '../../design/Button.tsx';
import { randomSeed, type Library } from '../../store/lesson/lesson-library.ts';
import { isExamRunning } from '../../store/lesson/lesson-store.ts';
import { continueExam, reviewQuestion, startExam } from '../lesson/practice/take-exam.ts';
import { TimeLeft } from '../lesson/practice/ExamCard.tsx';
import { defineText } from '#text/text.ts';
import { useSay } from '../../i18n/say.ts';
import css from './learn.module.css';
import { Banner } from './Banner.tsx';
import { texts } from './texts.ts';
import { Row } from './ShelfEntry.tsx';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { practiceLabels, examTitle } from './labels.ts';
import { useCourseLanguage } from '../../store/hooks/course-language.ts';
import { dateAndTime } from '../../i18n/format.ts';
import task from '../lesson/task.module.css';

export function ExamShelf({ library }: { readonly library: Library }) {
  const page = usePage();
  const say = useSay();
  const { exam, attempts } = useLesson((state) => state.progress);

  if (isExamRunning(exam))
    return (
      <Banner about={<TimeLeft endsAtMs={exam.endsAtMs} />} title={say(examTitle(exam))}>
        <Button
          kind="primary"
          onClick={() => page.errors.catch(continueExam(page))}
          data-continue-exam
        >
          {say(practiceLabels['exam.goOn']())}
        </Button>
      </Banner>
    );

  const exams = (
    <section key="exams" className={css.contents}>
      <header>
        <div>
          <h2>{say(texts.exams())}</h2>
          <p>{say(practiceLabels['exam.about']())}</p>
        </div>
      </header>
      <ul className={css.rows}>
        {allExams(library.curricula).map((each) => (
          <ExamEntry key={examName(each)} plan={each} />
        ))}
      </ul>
      <small>{say(practiceLabels['exam.disclaimer']())}</small>
    </section>
  );
  const result = (
    <section key="result" className={css.contents}>
      <Results key={attempts.length} library={library} />
    </section>
  );

  return (
    <div className={css.panes}>{attempts.length === 0 ? [exams, result] : [result, exams]}</div>
  );
}

/** The domains of each exam, which the first result replaces. */
function Weights({ library }: { readonly library: Library }) {
  const say = useSay();
  const language = useCourseLanguage();

  return library.curricula.map(({ id, domains }) => (
    <table key={id} className={css.weights}>
      <caption>{say(texts.weights({ name: id.toUpperCase() }))}</caption>
      <tbody>
        {domains.map((domain) => (
          <tr key={domain.id}>
            <td>{domain.title[language]}</td>
            <td>{`${domain.weight}%`}</td>
          </tr>
        ))}
      </tbody>
    </table>
  ));
}

/** Without a seed, each click generates a different exam. */
export function ExamEntry({
  plan,
  score,
}: {
  readonly plan: Omit<ExamPlan, 'seed'> & Partial<ExamPlan>;
  readonly score?: number | undefined;
}) {
  const page = usePage();
  const say = useSay();
  const isRunning = useLesson((state) => isExamRunning(state.progress.exam));
  return (
    <Row
      id={examName(plan)}
      action={say(isRunning ? texts.continue() : texts.start())}
      title={say(examTitle(plan))}
      facts={[
        say(practiceLabels['exam.size'](examSizes[plan.size])),
        score !== undefined && `${score} %`,
      ]}
      open={() => page.errors.catch(startExam(page, { seed: randomSeed(), ...plan }))}
    />
  );
}

/** One attempt's result, at first the latest's, and a list of the others. */
function Results({ library }: { readonly library: Library }) {
  const say = useSay();
  const attempts = useLesson((state) => state.progress.attempts).toSorted(
    (a, b) => b.endsAtMs - a.endsAtMs,
  );
  const [chosen, choose] = useState<string>();
  const shown = attempts.find((each) => attemptId(each) === chosen) ?? attempts[0];
  if (shown === undefined) return <Weights library={library} />;

  const graded = shown.questions.filter(({ verdict }) => verdict !== undefined).length;
  return (
    <>
      {shown.percent === undefined ? (
        <p role="status">
          {say(practiceLabels['exam.grading']({ at: graded + 1, all: shown.questions.length }))}
        </p>
      ) : (
        <Result exam={shown} percent={shown.percent} library={library} />
      )}
      {attempts.length > 1 && (
        <>
          <h3>{say(otherAttempts())}</h3>
          <ul className={css.rows} data-attempts>
            {attempts
              .filter((each) => each !== shown)
              .map((each) => (
                <Row
                  key={attemptId(each)}
                  id={attemptId(each)}
                  title={say(examTitle(each))}
                  isDone={(each.percent ?? 0) >= passPercent}
                  facts={[
                    dateAndTime(each.endsAtMs),
                    each.percent !== undefined && `${each.percent} %`,
                  ]}
                  action={say(practiceLabels['exam.review']())}
                  open={() => choose(attemptId(each))}
                />
              ))}
          </ul>
        </>
      )}
    </>
  );
}

const otherAttempts = defineText('exam.otherAttempts', 'Other attempts');
const pointsText = defineText('exam.points', { one: '1 point', other: '{{count}} points' });

interface ResultProps {
  readonly exam: ExamAttempt;
  readonly percent: number;
  readonly library: Library;
}

function Result({ exam, percent: total, library }: ResultProps) {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const domains = library.curricula.find(({ id }) => id === exam.curriculum)?.domains ?? [];
  return (
    <>
      <section className={task.score} data-score={total} data-passed={total >= passPercent}>
        <small>{`${say(examTitle(exam))} · ${dateAndTime(exam.endsAtMs)}`}</small>
        <strong>{total} %</strong>
        <p>
          {say(
            practiceLabels[total >= passPercent ? 'exam.passed' : 'exam.failed']({
              mark: passPercent,
            }),
          )}
        </p>
        <dl style={{ '--mark': `${passPercent}%` } as React.CSSProperties}>
          {domains.map(({ id, title }) => {
            const { points, of, percent } = countPoints(
              exam.questions.filter(({ domain }) => domain === id),
            );

            return (
              of > 0 && (
                <div key={id}>
                  <dt>{title[language]}</dt>
                  <dd>
                    <span aria-hidden="true">
                      <span style={{ width: `${percent}%` }} />
                    </span>
                    {points}/{of}
                  </dd>
                </div>
              )
            );
          })}
        </dl>
      </section>
      <ul className={css.rows}>
        {exam.questions.map(({ id, verdict, given = [] }, at) => (
          <Row
            key={id}
            id={id}
            mark="✕"
            isDone={isSolved(verdict)}
            title={library.tasks.find((each) => each.id === id)?.title[language] ?? id}
            facts={[say(pointsText({ count: pointsOf({ verdict: verdict ?? {}, given }) }))]}
            action={say(practiceLabels['exam.review']())}
            open={() => page.errors.catch(reviewQuestion(page, exam, at))}
          />
        ))}
      </ul>
    </>
  );
}
