// Picks a task's variant from a seed, and writes its values into the task's files.
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import type { Reader } from './reader.ts';
import type { LessonFiles } from './lesson.ts';

/** The page picks seeds below this, which keeps their links short. */
export const maxSeed = 100_000;

/** Each call returns a random integer below `bound`. */
export function createDice(seed: number): (bound: number) => number {
  // Adjacent seeds produce similar first numbers unless the seed is scrambled first.
  const generator = xoroshiro128plus(Math.imul(seed, 0x9e3779b1));
  generator.jump();
  return (bound) => Math.floor(((generator.next() >>> 0) / 2 ** 32) * bound);
}

/**
 * A lesson may come from an untrusted link, and values that refer to each other could grow without
 * bound.
 */
const maxLength = 1_000_000;

/**
 * Writes a variant's values into the files. The first entry of `vary` cycles with the seed, so that
 * a few consecutive seeds cover all of its values. The others are picked at random.
 */
export function applyVariant(files: LessonFiles, vary: Reader, seed: number): LessonFiles {
  const roll = createDice(seed);
  const values = vary
    .keys()
    .flatMap((name, at) => draw(name, vary.field(name), at === 0 ? (bound) => seed % bound : roll));
  let room = maxLength;
  const fill = (text: string): string =>
    values.reduce(
      (filled, [name, value]) =>
        filled.replaceAll(`<${name}>`, () => ((room -= value.length) < 0 ? '' : value)),
      text,
    );
  const filled = Object.fromEntries(
    Object.entries(files).map(([file, text]) => [file, fill(text)]),
  );
  if (room < 0) vary.fail('makes the files too long');
  for (const [mark, name = ''] of Object.values(filled)
    .join('\n')
    .matchAll(/<([\w-]+)(\.[\w-]+)?>/g))
    if (vary.keys().includes(name))
      vary.fail(`${mark} has no value with seed ${seed}; a value can name only later entries`);
  return filled;
}

function draw(
  name: string,
  entry: Reader,
  roll: (bound: number) => number,
): readonly (readonly [name: string, value: string])[] {
  const range = typeof entry.value === 'string' ? /^(\d+)\.\.(\d+)$/.exec(entry.value) : null;
  if (range !== null)
    return [
      [name, String(Number(range[1]) + roll(Math.max(1, Number(range[2]) - Number(range[1]) + 1)))],
    ];

  const items = entry.items();
  const item = items[roll(items.length)];
  if (item === undefined) return [];
  return item.keys().length === 0
    ? [[name, item.text()]]
    : item.keys().map((key) => [`${name}.${key}`, item.field(key).text()]);
}
