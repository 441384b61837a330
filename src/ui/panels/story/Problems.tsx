// The problems of the reader's own cluster, on the card.
import { useTranslation } from 'react-i18next';
import type { Problem } from '#scene/apps/problem.ts';
import { ProblemNote } from '../../pictures/ProblemNote.tsx';
import { useShownProblems } from '../../store/shown-problems.ts';
import css from './story.module.css';

const maxProblems = 30;

const keyOf = ({ rule, object, places }: Problem, index: number) =>
  `${rule} ${object} ${places[0]?.field.join('.')} ${index}`;

export function Problems() {
  const { t } = useTranslation('apps');
  const all = useShownProblems();
  const [problems, notes] = [
    all.filter(({ level }) => level !== 'note'),
    all.filter(({ level }) => level === 'note'),
  ];
  const list = (shown: readonly Problem[], opensFirst: boolean) => (
    <div className={css.problems}>
      {shown.slice(0, maxProblems).map((problem, index) => (
        <ProblemNote
          key={keyOf(problem, index)}
          problem={problem}
          isOpen={opensFirst && index === 0}
        />
      ))}
      {shown.length > maxProblems && t('problem.more', { count: shown.length - maxProblems })}
    </div>
  );
  return (
    <>
      {problems.length > 0 && <h3 className={css.heading}>{t('problem.heading')}</h3>}
      {problems.length > 0 && list(problems, true)}
      {notes.length > 0 && (
        <details className={css.rest}>
          <summary>{t('problem.notes', { count: notes.length })}</summary>
          {list(notes, false)}
        </details>
      )}
    </>
  );
}
