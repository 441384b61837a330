// Finds the single misindented line that makes a manifest invalid, by trying other indentations.
import type { WrongIndent } from './protocol.ts';
import { checkYaml } from './yaml-check.ts';

/** Longer manifests are skipped, because each line costs about six checks of the whole text. */
const maxLines = 120;
const shifts = [2, -2, 1, -1, 4, -4];

const indentOf = (line: string): number => line.search(/\S/);
/** The column of the key, which follows the dash in a list item. */
const keyColumnOf = (line: string): number => /^\s*(- +)?/.exec(line)?.[0].length ?? 0;
const keyOf = (line: string): string => line.slice(keyColumnOf(line)).replace(/:( .*)?$/, '');

const isValid = (lines: readonly string[]): boolean =>
  !checkYaml(lines.join('\n')).problems.some(({ severity }) => severity === 'error');

/** Undefined if the text is valid, or if reindenting one line doesn't fix it. */
export function findWrongIndent(text: string): WrongIndent | undefined {
  const lines = text.split('\n');
  if (lines.length > maxLines || isValid(lines)) return undefined;

  const repairs = lines.flatMap((line, at) => {
    const indents = shifts.map((shift) => indentOf(line) + shift).filter((each) => each >= 0);
    const moved = line.trim() === '' ? [] : indents.map((each) => ' '.repeat(each) + line.trim());
    const right = moved.find((each) => isValid(lines.with(at, each)));
    return right === undefined ? [] : [{ at, right }];
  });
  // If either of two lines could be at fault, picking one would be a guess.
  const [repair] = repairs;
  if (repair === undefined || repairs.length > 1) return undefined;

  const { at, right } = repair;
  const column = indentOf(right);
  const aboveAt = lines
    .slice(0, at)
    .findLastIndex((each) => each.trim() !== '' && indentOf(each) <= column);
  const above = lines[aboveAt];
  const isSibling =
    above !== undefined && !right.trim().startsWith('-') && keyColumnOf(above) === column;

  return {
    line: at + 1,
    key: keyOf(right),
    shift: column - indentOf(lines[at] ?? ''),
    under: isSibling ? { key: keyOf(above), line: aboveAt + 1 } : undefined,
  };
}
