// Draws one goal next to the current state: what exists, and what is still missing.
import { findSentence } from '#text/text.ts';
import type { ReactNode } from 'react';
import type { CheckBody } from '#scene/judge/goals/goal.ts';
import { compare, type CurrentValue } from '#scene/judge/goals/measure.ts';
import { useSay } from '../../../i18n/say.ts';
import { lessonLabels } from '../labels.ts';
import css from '../pictures.module.css';

/** More than this many cannot be counted at a glance. */
const maxDots = 8;
const signs = { '=': '', '>=': '≥ ', '<=': '≤ ', '>': '> ', '<': '< ', '!=': '≠ ' };

interface Goal {
  readonly body: CheckBody;
  /** The value that the check currently measures. */
  readonly now: CurrentValue | undefined;
}

/** Draws nothing for goals without a state, such as text in the terminal. */
export function GoalPicture(goal: Goal) {
  const say = useSay();
  const sides = usePresentAndGoal(goal);
  if (sides === undefined) return null;

  // The map's Visitors line covers only the last few seconds, so the two can differ.
  const { body } = goal;
  const present =
    body.word === 'http'
      ? say(lessonLabels['now.lastSeconds']({ seconds: body.seconds }))
      : say(lessonLabels['now.title']());

  return (
    <span className={css.goal} aria-live="off" data-goal-picture>
      <span>
        <small>{present}</small>
        {sides[0]}
      </span>
      <b aria-hidden="true">→</b>
      <span>
        <small>{say(lessonLabels.goal())}</small>
        {sides[1]}
      </span>
    </span>
  );
}

function usePresentAndGoal({
  body,
  now,
}: Goal): readonly [now: ReactNode, wanted: ReactNode] | undefined {
  const say = useSay();
  const process = (state: string) => {
    // A goal has no value until it's first measured.
    const label = findSentence(lessonLabels, `now.state.${state}`);
    return tile(label ? say(label) : '…', state === 'running' ? 'there' : 'down');
  };

  const node = (ready: unknown) =>
    ready === 'True' ? tile('Ready', 'there') : tile('NotReady', 'down');
  const object = (summary: unknown, name: string) =>
    summary === undefined
      ? tile(say(lessonLabels['now.none']()), 'missing')
      : tile(`${name} ${summary || say(lessonLabels['now.exists']())}`, 'there');
  const wantsOneMachineOff =
    body.word === 'machines' && !body.on && body.count.value === 1 && now?.value === 0;
  if (wantsOneMachineOff)
    return [
      tile(say(lessonLabels['now.on']()), 'there'),
      tile(say(lessonLabels['now.off']()), 'down'),
    ];
  switch (body.word) {
    case 'process':
      return [process(String(now?.value)), process(body.state)];
    case 'node':
      return [node(now?.value), node(body.ready)];
    case 'object':
      return [
        object(now?.value, body.name),
        object(body.exists ? body.summary : undefined, body.name),
      ];
    case 'http': {
      const success = (value: number, sign = '') =>
        percentBar(value, sign + say(lessonLabels['now.percent']({ value })));

      return [
        now?.kind === 'percent' && !now.isEarly
          ? success(now.value)
          : tile(
              say(lessonLabels[now === undefined ? 'now.noRequests' : 'now.measuring']()),
              'missing',
            ),
        success(body.success.value, signs[body.success.op]),
      ];
    }
    default:
      return now?.kind === 'count' && isWorthCounting(now) ? countedSides(body, now) : undefined;
  }
}

/**
 * A goal between none and one is a yes or a no. And if the number is right already, the goal is
 * waiting for something else.
 */
function isWorthCounting({
  value,
  comparison,
}: CurrentValue & { readonly kind: 'count' }): boolean {
  return Math.max(value, comparison.value) > 1 && !compare(value, comparison);
}

/** Draws a count as one dot for each pod or machine. */
function countedSides(
  body: CheckBody,
  { value, comparison, starting }: CurrentValue & { readonly kind: 'count' },
): readonly [ReactNode, ReactNode] {
  const { op, value: wanted } = comparison;
  const isDown =
    (body.word === 'machines' && !body.on) ||
    (body.word === 'pods' &&
      (body.mark === 'failing' || body.status !== '' || body.node === 'none'));
  const filledKind = isDown ? 'down' : 'there';
  const kindOf = (at: number) => {
    if (at >= wanted && !op.startsWith('>')) return 'surplus';
    if (at < value) return filledKind;
    return at < value + starting ? 'starting' : 'missing';
  };

  return [
    dots(Math.max(value, op.startsWith('<') ? 0 : wanted), kindOf, `${value}`),
    // "At least 3" is the usual goal, and a plain 3 reads more easily.
    dots(wanted, () => filledKind, (op === '>=' ? '' : signs[op]) + wanted),
  ];
}

function dots(length: number, kindOf: (at: number) => string, text: string): ReactNode {
  return (
    <>
      {text}
      <span className={css.pips}>
        {length <= maxDots &&
          Array.from({ length }, (_, at) => <i key={at} data-kind={kindOf(at)} />)}
      </span>
    </>
  );
}

function tile(text: string, kind: 'there' | 'down' | 'missing'): ReactNode {
  return <i data-kind={kind}>{text}</i>;
}

function percentBar(percent: number, text: string): ReactNode {
  return (
    <>
      {text}
      <span className={css.share}>
        <span style={{ width: `${percent}%` }} />
      </span>
    </>
  );
}
