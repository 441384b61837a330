// A lesson question: choose one answer, or put the answers in order using buttons (which work with
// both touch and keyboard).
import { useState } from 'react';
import type { Ask, StepProse } from '#lesson/lesson.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { answer } from './lesson-store.ts';
import css from './ask.module.css';
import { Inlines, plainText } from './Prose.tsx';
import { usePage } from '../../store/use-page.ts';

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
  return (
    <ul className={css.options}>
      {options.map((option) => (
        <li key={option}>
          <button
            type="button"
            aria-pressed={answered?.[0] === option}
            onClick={() => answer(page, [option])}
            data-option={option}
          >
            <Inlines inlines={texts[option]} />
          </button>
        </li>
      ))}
    </ul>
  );
}

function shuffle(options: readonly string[]): readonly string[] {
  const drawn = options.map((option) => ({ option, place: Math.random() }));
  return drawn.toSorted((a, b) => a.place - b.place).map(({ option }) => option);
}

function Order({ ask, texts, answered }: AskProps) {
  const page = usePage();
  const { t } = useTranslation('lesson');
  const [list, setList] = useState<readonly string[]>(answered ?? ask.options);
  const move = (index: number, by: number) => {
    const next = [...list];
    const [taken] = next.splice(index, 1);
    next.splice(index + by, 0, taken as string);
    setList(next);
  };

  const isRight = answered?.every((each, index) => each === ask.answer[index]) === true;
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
            data-right={answered === undefined ? undefined : ask.answer[index] === option}
          >
            <span className={css.number}>{index + 1}</span>
            <span className={css.card}>
              <Inlines inlines={texts[option]} />
            </span>
            <button
              type="button"
              aria-label={t('earlier', { card: plainText(texts[option]) })}
              disabled={index === 0}
              onClick={() => move(index, -1)}
            >
              ▲
            </button>
            <button
              type="button"
              aria-label={t('later', { card: plainText(texts[option]) })}
              disabled={index === list.length - 1}
              onClick={() => move(index, 1)}
            >
              ▼
            </button>
          </li>
        ))}
      </ol>
      {answered !== undefined && (
        <p role="status" className={isRight ? css.good : css.almost}>
          {t(isRight ? 'orderRight' : 'orderWrong')}
        </p>
      )}
    </form>
  );
}
