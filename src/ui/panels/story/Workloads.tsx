// The reader's own cluster on the card: what is worth a look, and the workloads by namespace.
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import type { Problem } from '#scene/apps/problem.ts';
import { healthWords, toneOf } from '../../pictures/apps/words.ts';
import { ProblemNote } from '../../pictures/ProblemNote.tsx';
import { useShownProblems } from '../../store/shown-problems.ts';
import { useApps, useView, usePage } from '../../store/use-page.ts';
import css from './story.module.css';

const maxWorkloads = 14;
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

export function Workloads() {
  const page = usePage();
  const { t } = useTranslation('apps');
  const spaces = useApps((state) => state.spaces);
  const selected = useView((view) => view.selected);
  const cards = spaces.flatMap(({ name: namespace, isSystem, nodes }) =>
    nodes.flatMap((card) => (card.shape === 'card' && !isSystem ? [{ namespace, card }] : [])),
  );
  if (cards.length === 0) return null;
  return (
    <div className={css.workloads}>
      {cards.slice(0, maxWorkloads).map(({ namespace, card }, index) => (
        <Fragment key={card.ref}>
          {namespace !== cards[index - 1]?.namespace && (
            <h3 className={css.heading}>{namespace}</h3>
          )}
          <button
            type="button"
            aria-pressed={card.id === selected}
            data-workload={card.ref}
            onClick={() => page.view.select(card.id)}
            onPointerEnter={() => page.apps.pointAt(card.ref)}
            onPointerLeave={() => page.apps.pointAt(undefined)}
          >
            <i
              style={{ background: `var(--${page.scene.workloadColour(namespace, card.name)})` }}
            />
            <b>{card.name}</b>
            <small data-tone={toneOf(card)}>{healthWords(t, card)[0]}</small>
          </button>
        </Fragment>
      ))}
      {cards.length > maxWorkloads && (
        <small>{t('card.more', { count: cards.length - maxWorkloads })}</small>
      )}
    </div>
  );
}
