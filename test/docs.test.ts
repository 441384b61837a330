// The documents lead only to files that exist, and each decision has a number of its own.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';

const below = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name));
const documents = [...readdirSync('.'), ...['docs', 'src', 'test'].flatMap(below)].filter((path) =>
  path.endsWith('.md'),
);

it('every relative link leads to a file', () => {
  const broken = documents.flatMap((path) => {
    const prose = readFileSync(path, 'utf8').replace(/```[^]*?```|`[^`\n]*`/g, '');
    const targets = prose.match(/(?<=\]\()(?!\w+:)[^)#?]+/g) ?? [];
    return targets
      .filter((target) => !existsSync(join(dirname(path), target)))
      .map((target) => `${path}: ${target}`);
  });
  expect(broken).toEqual([]);
});

it('no two decisions share a number', () => {
  const numbers = readdirSync('docs/decisions').map((name) => name.slice(0, 4));
  expect(numbers.filter((number, at) => numbers.indexOf(number) !== at)).toEqual([]);
});
