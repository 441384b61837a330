// Explains the terms that a screen uses, for readers who skipped the lesson that taught them, or
// took it a week ago.
import { nameOfTerm, termsTaught, termsUsed } from '#lesson/glossary.ts';
import type { Block, Inline, Lesson } from '#lesson/lesson.ts';
import { useSay } from '../../../i18n/say.ts';
import css from '../lesson.module.css';
import { plainText, scrollTo } from './Prose.tsx';
import { useLesson } from '../../../store/hooks/use-page.ts';
import { lessonLabels } from '../labels.ts';
import { useCourseLanguage } from '../../../store/hooks/course-language.ts';

export function Terms({
  blocks,
  texts,
}: {
  readonly blocks: readonly Block[];
  readonly texts: readonly (readonly Inline[] | undefined)[];
}) {
  const say = useSay();
  const language = useCourseLanguage();
  const terms = useLesson((state) => state.library?.terms) ?? [];
  const text = [
    ...blocks.map((block) => (block.kind === 'paragraph' ? block.inlines : [])),
    ...texts,
  ]
    .map(plainText)
    .join(' ');
  const used = termsUsed(text, language, terms);
  if (used.length === 0) return null;
  return (
    <details
      className={css.terms}
      onToggle={({ currentTarget }) => scrollTo(currentTarget)}
      data-terms
    >
      <summary>
        {say(lessonLabels.terms({ names: used.map((term) => term[language]).join(', ') }))}
      </summary>
      {used.map((term) => (
        <p key={term.en}>
          <strong>{term[language]}</strong> {term.means[language]}
        </p>
      ))}
    </details>
  );
}

/** The recap at the end of a lesson. */
export function KeyTerms({ lesson }: { readonly lesson: Lesson }) {
  const say = useSay();
  const language = useCourseLanguage();
  const glossary = useLesson((state) => state.library?.terms) ?? [];
  const terms = termsTaught(lesson, glossary);
  if (terms.length === 0) return null;
  return (
    <section className={css.keyTerms} data-key-terms>
      <h3>{say(lessonLabels.keyTerms())}</h3>
      <dl>
        {terms.map((term) => (
          <div key={term.en}>
            <dt>{nameOfTerm(term, language)}</dt>
            <dd>{term.means[language]}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
