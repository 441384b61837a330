// Shared parts of the task cards: the heading, the goals with their results, the worked solution
// and the related lessons.
import { isHidden } from '#lesson/actions.ts';
import type { Action, Lesson, LessonProse, LessonStep, StepProse } from '#lesson/lesson.ts';
import type { Verdict } from '#lesson/trial.ts';
import { useSay } from '../../../i18n/say.ts';
import css from '../lesson.module.css';
import { playLesson } from '../lesson-player.ts';
import { Prose } from '../prose/Prose.tsx';
import { GoalEvidence } from '../goals/GoalEvidence.tsx';
import { GoalText } from '../goals/GoalText.tsx';
import { useLesson, usePage } from '../../../store/hooks/use-page.ts';
import { practiceLabels } from '../../learn/labels.ts';
import { useCourseLanguage } from '../../../store/hooks/course-language.ts';
import task from '../task.module.css';

export interface TaskProps {
  readonly lesson: Lesson;
  readonly prose: LessonProse;
}

/** A task has exactly one step. */
export function partsOf({ lesson, prose }: TaskProps): {
  readonly step: LessonStep;
  readonly section: StepProse;
} {
  const step = lesson.steps[0] as LessonStep;
  return { step, section: prose.steps[step.id] as StepProse };
}

export function Situation(props: TaskProps) {
  return <Prose blocks={[...props.prose.intro, ...partsOf(props).section.blocks]} />;
}

/** A goal that is missing from the verdict hasn't been checked. */
export function TaskGoals({ verdict, ...props }: TaskProps & { readonly verdict: Verdict }) {
  const say = useSay();
  const { step, section } = partsOf(props);
  return (
    <div className={css.goals}>
      <small>{say(practiceLabels.goals())}</small>
      <ol aria-live="polite">
        {step.checks.map(({ id, body }) => {
          const found = verdict[id];
          const state = found === undefined ? 'untried' : (found.met && 'green') || 'red';
          return (
            <li key={id} className={task.goal} data-check={id} data-state={state}>
              <span className={css.mark} aria-hidden="true">
                {{ untried: '', green: '✓', red: '✕' }[state]}
              </span>
              <span className={css.goal}>
                <GoalText inlines={section.texts[id]} state={state} />
                <GoalEvidence body={body} found={found} texts={section.texts} />
              </span>
            </li>
          );
        })}
      </ol>
    </div>
  );
}

/** The solution as plain text without buttons, because typing it is the exercise. */
export function Solution({ lesson }: { readonly lesson: Lesson }) {
  const say = useSay();
  const textOf = (action: Action): string | undefined => {
    switch (action.do) {
      case 'run':
        return `${action.machine === 'laptop' ? '' : action.machine}$ ${action.line.trimEnd()}`;
      case 'apply': {
        if (!isHidden(action.file)) return `$ kubectl apply -f ${action.file}`;

        const name = action.file.slice(1);
        return `# ${name}\n${lesson.files[action.file]}\n$ kubectl apply -f ${name}`;
      }
      default:
        return undefined;
    }
  };

  return (
    <section className={task.solution} data-solution>
      <h3>{say(practiceLabels.solution())}</h3>
      <pre tabIndex={0}>
        {lesson.steps[0]?.solution.flatMap((action) => textOf(action) ?? []).join('\n\n')}
      </pre>
    </section>
  );
}

/** The lessons that a task or an incident builds on. */
export function Needs({ lesson }: { readonly lesson: Lesson }) {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const library = useLesson((state) => state.library);
  const done = useLesson((state) => state.progress.done);
  const needed = lesson.needs.flatMap((id) => library?.lessons[id] ?? []);
  if (needed.length === 0) return null;
  return (
    <details className={css.terms} data-needs>
      <summary>
        {say(
          practiceLabels.needs({
            done: needed.filter(({ id }) => done.includes(id)).length,
            all: needed.length,
          }),
        )}
      </summary>
      {needed.map(({ id, prose }) => (
        <p key={id}>
          <button
            type="button"
            className={css.link}
            onClick={() => page.errors.catch(playLesson(page, id))}
          >
            {prose[language]?.title}
          </button>
          {done.includes(id) && ' ✓'}
        </p>
      ))}
    </details>
  );
}
