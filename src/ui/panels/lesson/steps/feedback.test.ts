// Tests what the tutor's box says and offers after each kind of mistake.
import { expect, it } from 'vitest';
import { verbatim } from '#text/text.ts';
import { noAdvice, type Advice } from '#lesson/tutor/remark.ts';
import { feedbackOf, type Mistake } from './feedback.ts';

const remark = { sentence: verbatim('There is no pod `wbe`.') };
const blocked = { remark, deadEnd: 'blocked', undoCount: 1 } as const;
const lost = { remark, deadEnd: 'lost', undoCount: 1 } as const;
const replied = { ...blocked, reply: 'wrong-1' };
const asking = (key: string) => ({ reply: [{ kind: 'label', key }] }) as const;

it.each<[string, Partial<Advice>, Partial<Mistake>, string, string | undefined]>([
  ['a typo that changed nothing', { remark }, {}, 'none', undefined],
  ['a change that blocks the step', blocked, {}, 'undo-or-fix', 'blocked'],
  ['the same, where Undo would not help', { ...blocked, undoCount: 0 }, {}, 'reset', 'blocked'],
  ['a goal that had to hold throughout', lost, {}, 'undo', 'lost'],
  ['a cluster that changed by itself', { deadEnd: 'blocked' }, {}, 'reset', 'changed'],
  ['a solution that failed', { remark, undoCount: 1 }, { isStuck: true }, 'reset', 'blocked'],
  ['another cluster', blocked, { hasLeftLessonRun: true }, 'go-back', 'elsewhere'],
  ['a reply that asks for Undo', replied, asking('page:time.undo'), 'undo-last', undefined],
  ['a reply that asks for a restart', replied, asking('lesson:restart'), 'restart', undefined],
  ['a reply about another button', replied, asking('ui:menu.powerOn'), 'undo-or-fix', undefined],
])('%s', (_, advice, mistake, recovery, outlook) => {
  const feedback = feedbackOf({
    advice: { ...noAdvice, ...advice },
    reply: undefined,
    goal: 'web stays up',
    isStuck: false,
    hasLeftLessonRun: false,
    ...mistake,
  });
  const own = feedback.sentences.find((each) => each !== remark.sentence);

  expect([feedback.recovery, own?.key.split('.').at(-1)]).toEqual([recovery, outlook]);
});
