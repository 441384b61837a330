// Parses a typed question using keywords: "first moment when web had 0 ready pods", "ready nodes <
// 4", "web의 Ready 파드가 0개".
import type { Measure, Series } from '#scene/series.ts';

/**
 * Asks when the series `id` was less than, equal to or greater than `number`, for a `sign` of -1, 0
 * or 1.
 */
export interface Question {
  readonly id: string;
  readonly sign: number;
  readonly number: number;
}

/** In both tables, the first match wins. */
const measureWords: readonly (readonly [RegExp, ...Measure[]])[] = [
  [/restart|재시작/, 'restarts'],
  [/\blease|리스/, 'leases'],
  [/\bterm\b|임기/, 'etcdTerm'],
  [/leader|리더/, 'etcdLeaders'],
  [/^(?=.*(ready|준비)).*(pod|replica|파드)/, 'readyPods'],
  [/pod|replica|파드/, 'pods', 'podsOnNode'],
  [/node|노드/, 'readyNodes'],
  [/machine|머신/, 'machinesOn'],
];
/** Counts are integers, so "at most 3" is "less than 3 + 1". */
const comparisonWords: readonly (readonly [RegExp, sign: number, offset: number])[] = [
  [/<=|≤|at most|no more than|or (less|fewer)|이하/, -1, 1],
  [/>=|≥|at least|no (less|fewer) than|or more|이상/, 1, -1],
  [/<|\b(less|fewer|below|under)\b|미만|보다 ?[적작]/, -1, 0],
  [/>|\b(more|greater|above|over)\b|초과|넘|보다 ?[많크컸]/, 1, 0],
];
const numberWords = [
  'zero',
  'one',
  'two',
  'three',
  'four',
  'five',
  'six',
  'seven',
  'eight',
  'nine',
  'ten',
];
/** Ignoring one of these would answer a different question from the one asked. */
const unsupported =
  /!=|n't|\b(not|unready|pending|running|terminating|fail|crash|dead|died|down|off|lost|and\b)|않|아닌|아니|안 ?된|꺼|죽|실패|대기/;

function findNumber(text: string): number | undefined {
  const digits = /(?<![\w.-])\d+(?![\w-]|\.\d)/.exec(text);
  if (digits !== null) return Number(digits[0]);

  const spelled = numberWords.findIndex((word) => text.split(/\W+/).includes(word));
  if (spelled >= 0) return spelled;
  return /\b(no|none)\b|없/.test(text) ? 0 : undefined;
}

/**
 * Returns the question, or the part of it that is missing or unrecognized. A workload's namespace
 * is optional.
 */
export function parseQuestion(
  typed: string,
  all: readonly Omit<Series, 'points'>[],
): Question | 'measure' | 'subject' | 'number' {
  const words = typed.toLowerCase().split(/([a-z0-9]+(?:[./-]+[a-z0-9]+)*)/);
  const isNamed = (subject: string, word: string) =>
    subject === word || subject.endsWith(`/${word}`);
  const name =
    words.find((word) => word !== '' && all.some(({ subject }) => isNamed(subject, word))) ?? '';
  // A name such as `calico-node` must not be read as a keyword.
  const text = words.filter((word) => word !== name).join('');
  const measures = measureWords.find(([pattern]) => pattern.test(text))?.slice(1) ?? [];
  if (measures.length === 0 || unsupported.test(text)) return 'measure';

  const series = all.find(
    ({ measure, subject }) => measures.includes(measure) && isNamed(subject, name),
  );
  if (series === undefined) return name === '' ? 'subject' : 'measure';

  const number = findNumber(text);
  if (number === undefined)
    return series.measure === 'restarts' ? { id: series.id, sign: 1, number: 0 } : 'number';

  const [, sign = 0, offset = 0] = comparisonWords.find(([pattern]) => pattern.test(text)) ?? [];
  return { id: series.id, sign, number: number + offset };
}
