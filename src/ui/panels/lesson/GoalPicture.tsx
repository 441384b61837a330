// Draws one goal beside the present: what is there, and what is still missing.
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { CheckBody } from '../../../lesson/lesson.ts';
import type { Present } from '../../../lesson/measure.ts';
import css from './pictures.module.css';

/** More than this many cannot be told apart at a glance. */
const mostPips = 8;
const signs = { '=': '', '>=': '≥ ', '<=': '≤ ', '>': '> ', '<': '< ', '!=': '≠ ' };

interface Goal {
  readonly body: CheckBody;
  readonly now: Present | undefined;
}

/** Nothing for goals that have no state, such as a text in the terminal. */
export function GoalPicture(goal: Goal) {
  const { t } = useTranslation('lesson');
  const sides = useSides(goal);
  if (sides === undefined) return null;
  return (
    <span className={css.goal} aria-live="off" data-goal-picture>
      <span>
        <small>{t('now.title')}</small>
        {sides[0]}
      </span>
      <b aria-hidden="true">→</b>
      <span>
        <small>{t('goal')}</small>
        {sides[1]}
      </span>
    </span>
  );
}

function useSides({ body, now }: Goal): readonly [now: ReactNode, wanted: ReactNode] | undefined {
  const { t } = useTranslation('lesson');
  const process = (state: string) => tile(t(`now.state.${state as 'running'}`), state === 'running' ? 'there' : 'down');
  const node = (ready: unknown) => (ready === 'True' ? tile('Ready', 'there') : tile('NotReady', 'down'));
  const object = (summary: unknown, name: string) =>
    summary === undefined ? tile(t('now.none'), 'missing') : tile(`${name} ${summary || t('now.exists')}`, 'there');
  const isOneMachine = body.word === 'machines' && !body.on && body.count.value === 1 && now?.value === 0;
  if (isOneMachine) return [tile(t('now.on'), 'there'), tile(t('now.off'), 'down')];
  switch (body.word) {
    case 'process':
      return [process(String(now?.value)), process(body.state)];
    case 'node':
      return [node(now?.value), node(body.ready)];
    case 'object':
      return [object(now?.value, body.name), object(body.exists ? body.summary : undefined, body.name)];
    case 'http': {
      const success = (value: number, sign = '') => share(value, sign + t('now.percent', { value }));
      return [
        now?.kind === 'percent' && !now.isEarly
          ? success(now.value)
          : tile(t(now === undefined ? 'now.noRequests' : 'now.measuring'), 'missing'),
        success(body.success.value, signs[body.success.op]),
      ];
    }
    default:
      return now?.kind === 'count' ? counts(body, now) : undefined;
  }
}

function counts(body: CheckBody, { value, comparison, starting }: Present & { readonly kind: 'count' }): readonly [ReactNode, ReactNode] {
  const { op, value: wanted } = comparison;
  const isDown =
    (body.word === 'machines' && !body.on) ||
    (body.word === 'pods' && (body.mark === 'failing' || body.status !== '' || body.node === 'none'));
  const there = isDown ? 'down' : 'there';
  const kindOf = (at: number) => {
    if (at >= wanted && !op.startsWith('>')) return 'surplus';
    if (at < value) return there;
    return at < value + starting ? 'starting' : 'missing';
  };
  return [
    pips(Math.max(value, op.startsWith('<') ? 0 : wanted), kindOf, `${value}`),
    pips(wanted, () => there, (op === '>=' ? '' : signs[op]) + wanted),
  ];
}

function pips(length: number, kindOf: (at: number) => string, text: string): ReactNode {
  return (
    <>
      {text}
      <span className={css.pips}>{length <= mostPips && Array.from({ length }, (_, at) => <i key={at} data-kind={kindOf(at)} />)}</span>
    </>
  );
}

function tile(text: string, kind: 'there' | 'down' | 'missing'): ReactNode {
  return <i data-kind={kind}>{text}</i>;
}

function share(percent: number, text: string): ReactNode {
  return (
    <>
      {text}
      <span className={css.share}>
        <span style={{ width: `${percent}%` }} />
      </span>
    </>
  );
}
