// The top problem where the card isn't shown, and a button that opens the card with all of them.
import { ChevronRight } from 'lucide-react';
import { useSay } from '../i18n/say.ts';
import { keyOf } from '../panels/story/Problems.tsx';
import { ProblemRow } from '../pictures/problems/ProblemNote.tsx';
import { texts } from '../pictures/problems/texts.ts';
import { useShownProblems } from '../store/shown-problems.ts';
import { useApps, usePage } from '../store/use-page.ts';
import css from './page.module.css';

export function ProblemBar() {
  const { view } = usePage();
  const say = useSay();
  const all = useShownProblems();
  const hasAdded = useApps(({ addedByApply }) => addedByApply.length > 0);
  if (all.length === 0 && !hasAdded) return null;

  const causes = all.filter(({ level }) => level !== 'note');
  const [top] = causes;
  const counts = [
    top !== undefined && texts.causes({ count: causes.length }),
    all.length > causes.length && texts.notes({ count: all.length - causes.length }),
    hasAdded && texts.added(),
  ]
    .flatMap((each) => (each ? say(each) : []))
    .join(' · ');

  return (
    <div className={css.problems}>
      {top && (
        <div>
          <ProblemRow key={keyOf(top)} problem={top} />
        </div>
      )}
      <button
        type="button"
        title={counts}
        aria-label={counts}
        onClick={() => view.showProblems()}
        data-list-problems
      >
        {top ? all.length > 1 && all.length : counts} <ChevronRight size={15} aria-hidden="true" />
      </button>
    </div>
  );
}
