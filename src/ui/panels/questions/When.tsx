// "When did web have 0 ready pods?": every period in which a count met a condition, each with a
// button that jumps there.
import { useEffect, useState } from 'react';
import { findPeriods, type Series } from '#scene/series.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { Button } from '../../design/Button.tsx';
import { Choice, Field, Fields } from '../../design/Field.tsx';
import { clock, span } from '../../i18n/format.ts';
import { pauseAt } from '../../store/story-navigation.ts';
import { Chart } from './Chart.tsx';
import { parseQuestion } from './question.ts';
import { usePage } from '../../store/use-page.ts';
import css from './questions.module.css';

/** The sign of (value - number), and its name. */
const comparisons = [
  [0, 'equal'],
  [-1, 'less'],
  [1, 'more'],
] as const;

export function When({ close }: { readonly close: () => void }) {
  const page = usePage();
  const { t } = useTranslation('panels');
  const [all, setAll] = useState<readonly Series[]>();
  const [id, setId] = useState('');
  const [sign, setSign] = useState(0);
  const [number, setNumber] = useState('0');
  const [typed, setTyped] = useState('');
  useEffect(() => page.errors.catch(page.session.query({ query: 'series' }).then(setAll)), [page]);

  const series = all?.find((each) => each.id === id) ?? all?.[0];
  if (all === undefined || series === undefined) return null;

  const periods = findPeriods(series, (value) => Math.sign(value - Number(number)) === sign);
  const jump = (toMs: number): void => {
    pauseAt(page, toMs);
    close();
  };

  const question = typed.trim() === '' ? undefined : parseQuestion(typed, all);
  // The form shows how the typed text was interpreted.
  const type = (text: string): void => {
    setTyped(text);

    const parsed = parseQuestion(text, all);
    if (typeof parsed === 'string') return;
    setId(parsed.id);
    setSign(parsed.sign);
    setNumber(String(parsed.number));
  };

  const answer =
    periods[0] === undefined ? t('ask.never') : t('ask.first', { time: clock(periods[0].fromMs) });

  return (
    <>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (typeof question === 'object' && periods[0] !== undefined) jump(periods[0].fromMs);
        }}
      >
        <Field label={t('ask.question')}>
          <input
            value={typed}
            maxLength={200}
            placeholder={t('ask.example')}
            spellCheck={false}
            onChange={({ target }) => type(target.value)}
          />
        </Field>
      </form>
      <div onChange={() => setTyped('')}>
        <Fields>
          <Choice
            label={t('ask.count')}
            value={series.id}
            options={all.map((each) => [
              each.id,
              t(`ask.measure.${each.measure}`, { subject: each.subject }),
            ])}
            onChange={setId}
          />
          <Choice<number>
            label={t('ask.condition')}
            value={sign}
            options={comparisons.map(([value, name]) => [value, t(`ask.${name}`)])}
            onChange={setSign}
          />
          <Field label={t('ask.number')}>
            <input
              type="number"
              min={0}
              max={99_999}
              value={number}
              onChange={({ target }) => setNumber(target.value)}
            />
          </Field>
        </Fields>
      </div>
      <Chart lines={[series]} fromMs={0} toMs={page.run.state.endMs} markMs={periods[0]?.fromMs} />
      <p role="status">{typeof question === 'string' ? t(`ask.missing.${question}`) : answer}</p>
      <ol className={css.periods}>
        {typeof question !== 'string' &&
          periods.map(({ fromMs, toMs }) => (
            <li key={fromMs}>
              <Button onClick={() => jump(fromMs)} data-jump>
                {t('ask.jump', { time: clock(fromMs) })}
              </Button>
              {toMs === undefined ? t('ask.still') : t('ask.lasted', { span: span(toMs - fromMs) })}
            </li>
          ))}
      </ol>
    </>
  );
}
