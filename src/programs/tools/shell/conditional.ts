// Evaluates `[[ ... ]]`. Operands are not split into words, `==` matches a pattern and `=~` a
// regular expression.
import { compileRegex } from '#lang/regex/regex.ts';
import type { Task } from '#kernel/task.ts';
import { matchPattern } from './glob.ts';
import type { Streams } from './streams.ts';
import type { Condition } from './syntax.ts';
import { test } from './test-builtin.ts';
import type { Shell } from './shell-api.ts';

export function* holds(shell: Shell, condition: Condition, streams: Streams): Task<boolean> {
  switch (condition.type) {
    case 'not':
      return !(yield* holds(shell, condition.inner, streams));
    case '&&':
      return (
        (yield* holds(shell, condition.left, streams)) &&
        (yield* holds(shell, condition.right, streams))
      );
    case '||':
      return (
        (yield* holds(shell, condition.left, streams)) ||
        (yield* holds(shell, condition.right, streams))
      );
    case 'unary':
      return test(shell, [
        condition.operator,
        yield* shell.expansion.text(condition.operand, streams),
      ]);
    case 'binary':
      return yield* compare(shell, condition, streams);
  }
}

function* compare(
  shell: Shell,
  { left, operator, right }: Extract<Condition, { type: 'binary' }>,
  streams: Streams,
): Task<boolean> {
  const subject = yield* shell.expansion.text(left, streams);
  if (!operator.includes('='))
    return test(shell, [subject, operator, yield* shell.expansion.text(right, streams)]);

  // The quoted parts of a pattern match literally.
  const escape = (text: string): string =>
    operator === '=~'
      ? text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
      : text.replace(/[*?[]/g, '[$&]');
  let pattern = '';
  for (const part of right) {
    const text = yield* shell.expansion.text([part], streams);
    pattern += part.quoted ? escape(text) : text;
  }

  if (operator !== '=~') return matchPattern(pattern, subject) !== (operator === '!=');

  const regex = compileRegex(pattern);
  const match = 'problem' in regex ? undefined : regex.find(subject);
  shell.arrays.set('BASH_REMATCH', match?.groups.map((group) => group ?? '') ?? []);
  return match !== undefined;
}
