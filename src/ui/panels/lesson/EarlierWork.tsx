// Offers the work that "Start again", a link or another tab has replaced.
import { useShallow } from 'zustand/react/shallow';
import { inputsOf } from '#lesson/attempt.ts';
import { defineTexts } from '#text/text.ts';
import { useSay } from '../../i18n/say.ts';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { earlierWorkOf, restoreWork } from './lesson-player.ts';

const texts = defineTexts('earlierWork', {
  here: { one: 'Restore 1 earlier action', other: 'Restore {{count}} earlier actions' },
  elsewhere: 'Restore my work at step {{step}}',
});

export function EarlierWork() {
  const page = usePage();
  const say = useSay();
  const stepIndex = useLesson((state) => state.stepIndex);
  // Work in a step that the learner has passed since is of no use, unless a link skipped it.
  const offered = useLesson(
    useShallow((state) =>
      state.phase === 'running' && state.step?.done === false
        ? earlierWorkOf(state).filter(
            ({ place }) =>
              place.step >= state.stepIndex || state.stepIndex === state.attempt.firstStep,
          )
        : [],
    ),
  );

  return offered.map((saved, at) => (
    <button
      key={at}
      type="button"
      onClick={() => page.errors.catch(restoreWork(page, saved))}
      data-earlier-work
    >
      {say(
        saved.place.step === stepIndex && inputsOf(saved).length > 0
          ? texts.here({ count: inputsOf(saved).length })
          : texts.elsewhere({ step: saved.place.step + 1 }),
      )}
    </button>
  ));
}
