// Says that the open step or task is part of a review, and how far along that is.
import { useSay } from '../../../i18n/say.ts';
import { useLesson } from '../../../store/hooks/use-page.ts';
import css from './review.module.css';
import { reviewTexts } from './texts.ts';

export function ReviewPlace() {
  const say = useSay();
  const drill = useLesson((state) => state.drill);
  if (drill?.source !== 'review') return null;

  return (
    <p className={css.place} data-review-place>
      {say(reviewTexts.place({ at: drill.at + 1, all: drill.steps.length }))}
    </p>
  );
}
