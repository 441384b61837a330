// A lesson question: choose one answer, or put the answers in order using buttons (which work with
// both touch and keyboard).
import { useState } from 'react';
import { CircleCheck, X } from 'lucide-react';
import type { Guess } from '#lesson/lesson-checker.ts';
import type { Ask, LessonProse, StepProse } from '#lesson/lesson.ts';
import { withoutPointers } from '#lesson/review.ts';
import { useSay } from '../../../i18n/say.ts';
import { answer } from '../lesson-player.ts';
import css from './ask.module.css';
import { Inlines, plainText, scrollTo } from '../prose/Prose.tsx';
import { usePage } from '../../../store/hooks/use-page.ts';
import { lessonLabels } from '../labels.ts';

/** The id of the form. Its button is in the card's footer, where it is always in view. */
export const orderForm = 'lesson-order';

interface AskProps {
  readonly ask: Ask;
  readonly texts: StepProse['texts'];
  readonly answered: readonly string[] | undefined;
}

export function AskBox(props: AskProps) {
  return props.ask.kind === 'choose' ? <Choose {...props} /> : <Order {...props} />;
}

function Choose({ ask, texts, answered }: AskProps) {
  const page = usePage();
  // Authors tend to put the correct option in the same position.
  const [options] = useState(() => shuffle(ask.options));
  const [chosen] = answered ?? [];
  // A prediction gets no mark. The step that tests it gives the answer.
  const isJudged = chosen !== undefined && ask.shownBy === '';

  return (
    // The footer appears with the answer, and would cover the last option.
    <ul className={css.options} ref={chosen === undefined ? null : scrollTo}>
      {options.map((option) => {
        const isRight = option === ask.answer[0];
        const isMarked = isJudged && (isRight || option === chosen);

        return (
          <li key={option}>
            <button
              type="button"
              aria-pressed={option === chosen}
              aria-disabled={isJudged}
              onClick={() => isJudged || answer(page, [option])}
              data-option={option}
              data-right={isMarked ? isRight : undefined}
            >
              <span className={css.card}>
                <Inlines inlines={texts[option]} />
              </span>
              {isMarked && <Verdict isRight={isRight} />}
            </button>
          </li>
        );
      })}
    </ul>
  );
}

/** Says right or wrong by shape and by word, so that it doesn't depend on color. */
function Verdict({ isRight }: { readonly isRight: boolean }) {
  const say = useSay();
  const Sign = isRight ? CircleCheck : X;
  return (
    <b className={css.verdict} data-right={isRight}>
      <Sign size={17} strokeWidth={2.5} aria-hidden="true" />
      {say(lessonLabels[isRight ? 'answerRight' : 'answerWrong']())}
    </b>
  );
}

/** The learner's answer and the reason. A prediction also repeats its question. */
export function GuessBox({ guess, prose }: { readonly guess: Guess; readonly prose: LessonProse }) {
  const say = useSay();
  const { step, values, isRight, isShown } = guess;
  const { blocks = [], texts = {} } = prose.steps[step.id] ?? {};
  const isChoice = step.ask?.kind === 'choose';
  const isPrediction = isChoice && step.ask.shownBy !== '';
  const question = withoutPointers(blocks).findLast((block) => block.kind === 'paragraph');
  // The sentence around an option has its own period.
  const quote = (option = '') => plainText(texts[option]).replace(/\.$/, '');

  return (
    <div className={css.guess} role="status" data-guess={isShown ? 'answered' : 'open'}>
      {isPrediction && <p className={css.question}>{plainText(question?.inlines)}</p>}
      {isPrediction && <p>{say(lessonLabels.guessed({ answer: quote(values[0]) }))}</p>}
      {isShown && (
        <p>
          {isChoice && (
            <strong>
              {say(
                lessonLabels[isRight ? 'guessRight' : 'guessWrong']({
                  answer: quote(step.ask.answer[0]),
                }),
              )}{' '}
            </strong>
          )}
          <Inlines inlines={texts['why']} />
        </p>
      )}
    </div>
  );
}

function shuffle(options: readonly string[]): readonly string[] {
  const drawn = options.map((option) => ({ option, place: Math.random() }));
  return drawn.toSorted((a, b) => a.place - b.place).map(({ option }) => option);
}

function Order({ ask, texts, answered }: AskProps) {
  const page = usePage();
  const say = useSay();
  const [list, setList] = useState<readonly string[]>(answered ?? ask.options);
  const move = (index: number, by: number) => {
    const next = [...list];
    const [taken] = next.splice(index, 1);
    next.splice(index + by, 0, taken as string);
    setList(next);
  };

  // Moving a card takes the marks away until the new order is checked.
  const isChecked = answered?.join() === list.join();
  const isRight = list.join() === ask.answer.join();
  return (
    <form
      id={orderForm}
      className={css.ordering}
      onSubmit={(event) => {
        event.preventDefault();
        answer(page, list);
      }}
    >
      <ol className={css.order}>
        {list.map((option, index) => (
          <li
            key={option}
            data-option={option}
            data-right={isChecked ? ask.answer[index] === option : undefined}
          >
            <span className={css.number}>{index + 1}</span>
            <span className={css.card}>
              <Inlines inlines={texts[option]} />
            </span>
            {isChecked && <Verdict isRight={ask.answer[index] === option} />}
            <button
              type="button"
              aria-label={say(lessonLabels.earlier({ card: plainText(texts[option]) }))}
              disabled={index === 0}
              onClick={() => move(index, -1)}
            >
              ▲
            </button>
            <button
              type="button"
              aria-label={say(lessonLabels.later({ card: plainText(texts[option]) }))}
              disabled={index === list.length - 1}
              onClick={() => move(index, 1)}
            >
              ▼
            </button>
          </li>
        ))}
      </ol>
      {isChecked && (
        <p role="status" className={isRight ? css.good : css.almost}>
          {say(lessonLabels[isRight ? 'orderRight' : 'orderWrong']())}
        </p>
      )}
    </form>
  );
}
