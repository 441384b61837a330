// Tests how written replies reach the card. `npm run lessons -- --once` plays the replies themselves.
import { expect, it } from 'vitest';
import { parseLesson } from '../parse-lesson.ts';
import { filesOf } from '../testing/folders.ts';
import { openWithReplies } from '../testing/open-step.ts';

it('replies without a rehearsal, until the mistake is fixed', () => {
  const learner = openWithReplies('declare', 'more');
  learner.holdTrials();
  learner.type('kubectl scale deployment web --replicas=2');
  expect(learner.machine.state.advice).toMatchObject({ reply: 'total', remark: undefined });

  // The mistake is still there, but the new error needs its own explanation.
  learner.type('kubectl scale potato web --replicas=5');
  expect(learner.machine.state.advice.reply).toBe('total');
  expect(learner.machine.state.advice.remark).toBeDefined();

  learner.type('kubectl scale deployment web --replicas=5');
  expect(learner.machine.state.advice.reply).toBeUndefined();
});

it('offers to skip a countdown before any rehearsal has finished', () => {
  const learner = openWithReplies('one-computer', 'plug');
  learner.holdTrials();
  // The solution powers off another worker.
  learner.perform({ do: 'power', machine: 'w3-k8s', on: false });
  learner.pass(30_000, () => learner.machine.state.canSkip);
  expect(learner.machine.state.canSkip).toBe(true);
});

it.each([
  ['{unmet: file}', '{unmet: other}', 'names no goal'],
  ['{unmet: file}', '{moment: {key: a}}', "can't trigger a reply"],
  ['id: not-in-file', 'id: two', 'another text of the step has this id'],
  ['id: not-in-file', 'id: other', 'has no text for "other"'],
])('rejects a lesson in which %s is %s', (from, to, message) => {
  const files = filesOf('declare');
  const broken = { ...files, 'lesson.yaml': files['lesson.yaml']?.replace(from, to) ?? '' };
  expect(parseLesson(broken).problems[0]?.message).toContain(message);
});
