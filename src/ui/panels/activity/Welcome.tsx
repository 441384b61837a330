// What Activity shows before the user has done anything.
import { findDue } from '#lesson/marks.ts';
import { Button } from '../../design/Button.tsx';
import { onDemand } from '../../design/on-demand.tsx';
import { Part } from '../../design/Part.tsx';
import { useIsWide } from '../../design/wide.ts';
import { useSay } from '../../i18n/say.ts';
import { hasBegunCourse } from '../../storage/progress.ts';
import { today } from '../../store/lesson/lesson-store.ts';
import type { Page } from '../../store/page.ts';
import { useLesson, usePage, useSettings } from '../../store/hooks/use-page.ts';
import { ApplyButton } from '../editor/FileControls.tsx';
import { NewClusterNote } from './DemoNotes.tsx';
import { texts } from './texts.ts';
import css from './activity.module.css';

const ReviewButton = onDemand(async () => (await import('../learn/Review.tsx')).ReviewButton);

async function startCourse(page: Page): Promise<void> {
  const { startFirstLesson } = await import('../lesson/lesson-player.ts');
  await startFirstLesson(page);
}

export function Welcome() {
  const page = usePage();
  const say = useSay();
  const isWide = useIsWide();
  const hasBegun = useLesson(({ progress }) => hasBegunCourse(progress));
  const isAnythingDue = useLesson(({ progress }) => findDue(progress, today()).length > 0);
  const isKorean = useSettings(({ language }) => language === 'ko');

  return (
    <div className={css.welcome} data-welcome>
      <h1>{say(texts.title())}</h1>
      {isWide ? (
        <p>{say(texts.welcome())}</p>
      ) : (
        <ApplyButton kind="primary">{say(texts.deploy())}</ApplyButton>
      )}
      <NewClusterNote />
      <div>
        <Button onClick={() => page.errors.catch(startCourse(page))} data-choice="lessons">
          {say(hasBegun ? texts.continue() : texts.tour())}
        </Button>
        {isAnythingDue ? (
          <Part name="lesson">
            <ReviewButton />
          </Part>
        ) : (
          <a href={isKorean ? 'article-ko.html' : 'article.html'}>{say(texts.article())}</a>
        )}
      </div>
    </div>
  );
}
