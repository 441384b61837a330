// Word-level analysis of shell lines: their commands, how two lines differ, and which word a typo
// was meant to be.
import { distance } from '#lib/distance.ts';

/** Resource types with their short names. */
const resourceTypes =
  'pod:po deployment:deploy service:svc node:no namespace:ns configmap:cm statefulset:sts daemonset:ds replicaset:rs serviceaccount:sa cronjob:cj event:ev persistentvolume:pv persistentvolumeclaim:pvc horizontalpodautoscaler:hpa resourcequota:quota job secret role rolebinding lease';

/** Spellings that are equivalent in kubectl. */
const aliases: Readonly<Record<string, string>> = {
  k: 'kubectl',
  '--namespace': '-n',
  '--selector': '-l',
  '--output': '-o',
  ...Object.fromEntries(
    resourceTypes.split(' ').flatMap((each) => {
      const [type = '', short = type] = each.split(':');
      return [short, `${type}s`].map((alias) => [alias, type]);
    }),
  ),
};

/** `--replicas=3` and `deploy/web` are two words each. Quotes and brackets are dropped. */
export function wordsOf(text: string): readonly string[] {
  return text.split(/[\s=,:/'"`{}[\]()]+/).filter((word) => word !== '');
}

const canonical = (word: string): string =>
  Object.hasOwn(aliases, word) ? (aliases[word] as string) : word;

export const isSameWord = (a: string, b: string): boolean => canonical(a) === canonical(b);

export const namespaceOf = (line: string): string =>
  / (?:-n|--namespace)[ =]*['"]?([\w-]+)/.exec(line)?.[1] ?? 'default';

const argumentsOf = (line: string): readonly string[] => line.trim().split(/\s+/);

/** `--replicas=3` means `--replicas 3`, and `deploy/web` means `deployment web`. */
const joinedPair = /^(--[\w-]+)=(.+)$|^([a-z]+)\/([\w-]+)$/;

/** Two lines that normalize to the same string differ only in quoting and spelling. */
export const normalize = (line: string): string =>
  argumentsOf(line.replaceAll(/['"]/g, ''))
    .flatMap((each) => joinedPair.exec(each)?.slice(1).filter(Boolean) ?? each)
    .map(canonical)
    .join(' ');

/** At most this many arguments are worth quoting instead of the whole line. */
const maxChanged = 2;

/** The arguments to replace, to turn `typed` into `line`. Undefined if that's not a small swap. */
export function changedArguments(
  typed: string,
  line: string,
): { readonly word: string; readonly meant: string } | undefined {
  const [before, after] = [[...argumentsOf(typed)], [...argumentsOf(line)]];
  while (before.length > 0 && before[0] === after[0])
    for (const each of [before, after]) each.shift();
  while (before.length > 0 && before.at(-1) === after.at(-1))
    for (const each of [before, after]) each.pop();

  const isSmall = [before, after].every(({ length }) => length > 0 && length <= maxChanged);
  const word = before.join(' ');
  // The learner must be able to tell which occurrence is meant.
  const isUnique = ` ${argumentsOf(typed).join(' ')} `.split(` ${word} `).length === 2;
  return isSmall && isUnique ? { word, meant: after.join(' ') } : undefined;
}

/** Finds the command that differs from `line` only in spacing, punctuation or word order. */
export function findTwin(line: string, commands: readonly string[]): string | undefined {
  const letters = (text: string) => text.replaceAll(/[\s:;,.=-]/g, '');
  const twin = commands.find((each) => letters(each) === letters(line));
  if (twin === undefined) return findReordered(line, commands);
  return argumentsOf(twin).join(' ') === argumentsOf(line).join(' ') ? undefined : twin;
}

export const escapeRegExp = (text: string): string => text.replaceAll(/\W/g, '\\$&');

/** Replaces `word` wherever it's a whole word. */
export const replaceWord = (text: string, word: string, other: string): string =>
  text.replaceAll(new RegExp(`(?<![\\w-])${escapeRegExp(word)}(?![\\w-])`, 'g'), () => other);

/** Finds the command that has the same arguments as `line` in a different order. */
function findReordered(line: string, commands: readonly string[]): string | undefined {
  const hasSameArguments = (a: string, b: string) =>
    argumentsOf(a).toSorted().join(' ') === argumentsOf(b).toSorted().join(' ');
  // Flags can go anywhere, so only the order of what comes before them can be a mistake.
  const startOf = (text: string) => argumentsOf(text.replace(/ -.*/, '')).join(' ');
  const start = startOf(line);

  return commands
    .filter((each) => hasSameArguments(each, line))
    .find((each) => startOf(each) !== start && hasSameArguments(startOf(each), start));
}

/** Finds the command that `line` is only the start or end of, as when a wrapped line is split. */
export function findWhole(line: string, commands: readonly string[]): string | undefined {
  const part = argumentsOf(line).join(' ');
  return commands.find((each) => each.startsWith(`${part} `) || each.endsWith(` ${part}`));
}

/** Splits a line into commands at unquoted separators. A here-document stays whole. */
export function commandsOf(line: string, separators = ['&&']): readonly string[] {
  if (line.includes('<<')) return [line];

  const commands = [''];
  for (const [piece] of line.matchAll(/'[^']*'|"(?:[^"\\]|\\.)*"|&&|[^]/g))
    commands.push(separators.includes(piece) ? '' : commands.pop() + piece);
  return commands.map((command) => command.trim());
}

/** The words in `line` that aren't in `other`. */
function wordsOnlyIn(line: string, other: string): readonly string[] {
  const others = wordsOf(other).map(canonical);
  return wordsOf(line).filter((word) => {
    const at = others.indexOf(canonical(word));
    if (at >= 0) others.splice(at, 1);
    return at < 0;
  });
}

/** How a typed line differs from one that is nearly the same. */
export interface WordDifference {
  /** The line that it was compared with. */
  readonly nearest: string;
  readonly extra: readonly string[];
  readonly missing: readonly string[];
}

/** Compares with the closest of `wanted`. Undefined unless one differs by only one or two words. */
export function compareWords(typed: string, wanted: readonly string[]): WordDifference | undefined {
  // These only run the command that follows them.
  const line = typed.replace(/^(command|env|sudo|time) +/, '');
  const sizeOf = ({ extra, missing }: WordDifference) => extra.length + missing.length;
  const [nearest] = wanted
    .map((each) => ({
      nearest: each,
      extra: wordsOnlyIn(line, each),
      missing: wordsOnlyIn(each, line),
    }))
    .sort((a, b) => sizeOf(a) - sizeOf(b));
  if (nearest === undefined || sizeOf(nearest) === 0 || sizeOf(nearest) > 2) return undefined;
  return wordsOf(line).length > nearest.extra.length ? nearest : undefined;
}

const lettersOf = (word: string): string => [...word].sort().join('');

/**
 * Whether `word` looks like a misspelling of `meant`. A different digit isn't a typo: `mail-1` and
 * `mail-2` are simply different pods.
 */
export function isSlipOf(word: string, meant: string): boolean {
  if (meant.length < 3 || word.replaceAll(/\d/g, '') === meant.replaceAll(/\d/g, '')) return false;

  const apart = distance(word.toLowerCase(), meant.toLowerCase());
  return apart <= 1 || (apart === 2 && (meant.length > 7 || lettersOf(word) === lettersOf(meant)));
}

const numberWords = 'zero one two three four five six seven eight nine ten'.split(' ');

/** Whether the text contains this value as a whole word. A small number may be spelled out. */
export function mentions(text: string, value: string): boolean {
  // Punctuation, such as the path `.`, occurs in any text.
  if (/^[.,:;]+$/.test(value)) return false;

  const forms = [value, /^\d+$/.test(value) ? numberWords[Number(value)] : undefined];
  return forms.some((form) => {
    const escaped = form && escapeRegExp(form);
    return Boolean(escaped) && new RegExp(`(?<![\\w-])${escaped}(?![\\w-]|\\.\\w)`, 'i').test(text);
  });
}
