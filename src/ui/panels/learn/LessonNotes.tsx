// A lesson as a page: its summary and terms, and its steps, each of which opens in the player.
import { nameOfTerm, termsTaught } from '#lesson/glossary.ts';
import { glossaryId, nowYou, type Lesson } from '#lesson/lesson.ts';
import type { Notes, NoteSection } from '#lesson/notes.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { openDrill } from '../lesson/lesson-player.ts';
import { NotesLink } from '../lesson/prose/NotesLink.tsx';
import { BuildsOn } from '../lesson/steps/StepContext.tsx';
import { Highlighted } from './Highlighted.tsx';
import learn from './learn.module.css';
import { NoteBlocks } from './NoteBlocks.tsx';
import css from './notes.module.css';
import { useStanding } from './ShelfEntry.tsx';
import { texts } from './texts.ts';
import { lessonLabels } from '../lesson/labels.ts';
import { useCourseLanguage } from '../../store/hooks/course-language.ts';

export function LessonNotes({ lesson, notes }: { readonly lesson: Lesson; readonly notes: Notes }) {
  const say = useSay();
  const language = useCourseLanguage();
  const glossary = useLesson(({ library }) => library?.terms) ?? [];
  const { isDone, verb, play } = useStanding(lesson.id);
  const [summary, ...sections] = notes.sections;

  return (
    <>
      <BuildsOn ids={lesson.needs} />
      <div className={css.summary} tabIndex={-1} data-section={summary?.id}>
        <NoteBlocks blocks={summary?.blocks ?? []} />
      </div>
      <div className={css.terms}>
        {termsTaught(lesson, glossary).map((term) => (
          <NotesLink
            key={term.en}
            className={learn.action}
            place={{ id: glossaryId, section: term.en }}
            title={term.means[language]}
          >
            {nameOfTerm(term, language)}
          </NotesLink>
        ))}
        <Button kind="primary" onClick={play} data-start-lesson={lesson.id}>
          {say(texts[`${verb}Lesson`]())}
        </Button>
      </div>
      <Questions notes={notes} />
      {sections.map((section) => (
        <Step key={section.id} lesson={lesson} section={section} isDone={isDone} />
      ))}
      <a
        className={css.docs}
        href={`https://kubernetes.io/docs/${lesson.docs}`}
        target="_blank"
        rel="noreferrer"
      >
        {say(lessonLabels.docs())}
      </a>
    </>
  );
}

/** Each question links to the step that answers it. */
function Questions({ notes }: { readonly notes: Notes }) {
  const say = useSay();

  return (
    <section className={`${css.section} ${css.blocks}`} data-questions>
      <h2>{say(texts.answers())}</h2>
      <ul>
        {notes.sections.flatMap(({ id: section, questions }) =>
          questions.map((text) => (
            <li key={text}>
              <NotesLink className={css.question} place={{ id: notes.id, section }}>
                {text}
              </NotesLink>
            </li>
          )),
        )}
      </ul>
    </section>
  );
}

interface StepProps {
  readonly lesson: Lesson;
  readonly section: NoteSection;
  readonly isDone: boolean;
}

/** Only the last exercise's solution is folded, and only until the lesson is done. */
function Step({ lesson, section: { id, questions, blocks, answer }, isDone }: StepProps) {
  const page = usePage();
  const say = useSay();
  const isSought = useLesson(({ notes }) => notes?.section === id);
  const highlight = useLesson(({ notes }) => notes?.highlight);
  const isFolded = id === nowYou && !isDone && answer.length > 0;

  const steps = lesson.steps.filter((step) => step.id === id).map((step) => ({ lesson, step }));
  return (
    <section className={css.section} tabIndex={-1} data-section={id}>
      {questions.map((text) => (
        <h2 key={text}>
          <Highlighted text={text} highlight={highlight} />
        </h2>
      ))}
      {id === nowYou && <h2>{say(lessonLabels.nowYou())}</h2>}
      <NoteBlocks blocks={isFolded ? blocks : [...blocks, ...answer]} />
      {isFolded && (
        <details open={isSought}>
          <summary>{say(texts.solution())}</summary>
          <NoteBlocks blocks={answer} />
        </details>
      )}
      <button
        type="button"
        className={css.tryStep}
        onClick={() => openDrill(page, { source: 'notes', steps, at: 0 })}
        data-try-step={id}
      >
        {say(texts.tryStep())}
      </button>
    </section>
  );
}
