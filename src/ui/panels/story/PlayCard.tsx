// The free play card: the log of the latest change, any problems, and how to get started.
import { useTranslation } from '../../i18n/translate.ts';
import { Button } from '../../design/Button.tsx';
import { useIsWide } from '../../design/wide.ts';
import { goBack, returnLabelKey } from '../../store/saved/open-cluster.ts';
import { useShownProblems } from '../../store/shown-problems.ts';
import { useApps, useSaved, usePage, useRun, useStory, useView } from '../../store/use-page.ts';
import { BareGuide } from './BareGuide.tsx';
import { showWhatApplyDoes } from './first-story.ts';
import { Log } from './Log.tsx';
import { Problems } from './Problems.tsx';
import css from './story.module.css';

/** Whether the cluster is still empty, in which case the card explains how to get started. */
export const useNeedsGuide = (): boolean =>
  useRun(({ run, inputs }) => run?.preset === 'bare' || inputs === 0);

/** Whether a phone shows the card. Its health line names the problem, and opens the list. */
export function useHasPlayCard(): boolean {
  const hasProblems = useShownProblems().length > 0;
  const wasAskedFor = useView(({ isProblemListOpen }) => isProblemListOpen);
  const needsGuide = useNeedsGuide();
  const hasAdded = useApps(({ addedByApply }) => addedByApply.length > 0);
  return (hasProblems && wasAskedFor) || hasAdded || needsGuide;
}

export function PlayCard() {
  const page = usePage();
  const { t } = useTranslation('page');
  const isBare = useRun((run) => run.run?.preset === 'bare');
  const isEmpty = useRun((run) => run.inputs === 0) && !isBare;
  const isAway = useSaved((saved) => saved.purpose !== 'own' && saved.returnTo !== undefined);
  const returnLabel = useSaved(returnLabelKey);
  // A phone has no room for the log, and its caption tells the outcome instead.
  const isWide = useIsWide();
  const motion = useStory((state) => (isWide ? state.motion : undefined));
  const problems = useShownProblems();
  const hasProblems = problems.length > 0;
  // What is broken matters more than how it came about.
  const isRed = problems.some(({ level }) => level === 'broken');
  const log = motion !== undefined && !isBare && <Log motion={motion} isFolded={isRed} />;
  const hasIntro = isEmpty || (!isBare && motion === undefined && !hasProblems && isWide);
  const title = isAway ? 'play.practice' : 'play.title';
  return (
    <div className={css.card} data-play={isBare || isEmpty ? 'guide' : 'problems'}>
      {(isBare || hasIntro) && <h2 className={css.title}>{t(isBare ? 'bare.title' : title)}</h2>}
      {isBare && <BareGuide />}
      {hasIntro && <p className={css.text}>{t('play.text')}</p>}
      {!isRed && log}
      <Problems />
      {isRed && log}
      {(isEmpty || returnLabel !== undefined) && (
        <div className={css.choices}>
          {returnLabel !== undefined && (
            <Button className={css.choice} onClick={() => goBack(page)}>
              {t(returnLabel)}
            </Button>
          )}
          {isEmpty && !isAway && (
            <Button
              className={css.choice}
              onClick={() => page.errors.catch(showWhatApplyDoes(page))}
            >
              {t('play.again')}
            </Button>
          )}
        </div>
      )}
    </div>
  );
}
