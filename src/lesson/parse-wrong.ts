// Parses a step's `wrong` list: likely mistakes, and the conditions that trigger their replies.
import type { Goal } from '#scene/judge/goals/goal.ts';
import { faultKinds, standings, type Condition, type Hint, type WrongMove } from './lesson.ts';
import { readAction } from './parse-action.ts';
import { readBody } from './parse-check.ts';
import type { Reader } from './reader.ts';

/** These goals depend on the step's history or need a copy of the cluster. */
const notConditions = ['shown', 'moment', 'repaired', 'try', 'kept', 'lost'];

export function readWrong(
  list: Reader,
  goals: readonly Goal[],
  hints: readonly Hint[],
): readonly WrongMove[] {
  // The texts of a step share one list in the Markdown.
  const taken = new Set(['seen', 'why', ...[...goals, ...hints].map(({ id }) => id)]);
  return list.items().map((entry) => {
    const move = readEntry(entry, goals);
    if (move.reply === undefined) return move;

    if (taken.has(move.reply.id)) entry.field('id').fail('another text of the step has this id');
    taken.add(move.reply.id);
    return move;
  });
}

function readEntry(entry: Reader, goals: readonly Goal[]): WrongMove {
  entry.only(['id', 'do', 'when', 'stays-red']);

  const [id, when, staysRed] = [entry.field('id'), entry.field('when'), entry.field('stays-red')];
  if (!id.exists && !staysRed.exists) entry.fail('needs "id" and "when", or "stays-red"');

  const conditions = when.keys().length > 0 ? [when] : when.items();
  if (id.exists !== conditions.length > 0) entry.fail('a reply needs both "id" and "when"');
  return {
    do: entry.field('do').items().flatMap(readAction),
    staysRed: staysRed.exists ? readGoalId(staysRed, goals) : undefined,
    reply: id.exists
      ? { id: id.text(), when: conditions.map((each) => readCondition(each, goals)) }
      : undefined,
  };
}

function readGoalId(id: Reader, goals: readonly Goal[]): string {
  if (!goals.some((goal) => goal.id === id.value)) id.fail(`names no goal: "${id.text('')}"`);
  return id.text('');
}

function readCondition(condition: Reader, goals: readonly Goal[]): Condition {
  const word = condition.keys().find((key) => key !== 'saw') ?? '';
  const body = condition.field(word);
  condition.only(word === 'unmet' ? [word, 'saw'] : [word]);
  switch (word) {
    case 'not':
      return { word, condition: readCondition(body, goals) };
    case 'ran':
      // Any output contains the empty text.
      return { word: 'printed', texts: [''], command: { by: body.alternatives(), lacks: [] } };
    case 'idle':
      return { word, ms: body.duration() ?? 0 };
    case 'met':
      return { word, goal: readGoalId(body, goals) };
    case 'unmet':
      return { word, goal: readGoalId(body, goals), saw: condition.field('saw').alternatives() };
    case 'fault':
      body.only(['kind', 'on', 'process', 'was', 'count']);
      return {
        word,
        kinds: readChoices(body.field('kind'), faultKinds),
        on: body.field('on').alternatives(),
        processes: body.field('process').alternatives(),
        was: readChoices(body.field('was'), standings),
        count: body.field('count').comparison({ op: '>=', value: 1 }),
      };
    default:
      if (notConditions.includes(word)) condition.fail(`"${word}" can't trigger a reply`);
      return readBody(condition);
  }
}

function readChoices<T extends string>(field: Reader, known: readonly T[]): readonly T[] {
  const texts = field.alternatives();
  const chosen = known.filter((each) => texts.includes(each));
  if (chosen.length < texts.length) field.fail(`one of ${known.join(', ')} is expected`);
  return chosen;
}
