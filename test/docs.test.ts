// The documents lead only to files that exist, and the index of the decisions is true.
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

const decisions = readdirSync('docs/decisions')
  .filter((file) => file !== 'README.md')
  .map((file) => {
    const text = readFileSync(`docs/decisions/${file}`, 'utf8');
    const [, heading, title] = /^# (\d+)\. (.*)/.exec(text) ?? [];
    const [, overtaken = '', by] =
      /^\*(Overtaken (?:in part )?by decision (\d+))/m.exec(text) ?? [];
    return { file, text, number: Number.parseInt(file), heading, title, overtaken, by };
  });
const numbers = decisions.map(({ number }) => number);

it('each decision has a number of its own, in its name and in its heading', () => {
  expect(numbers.filter((number, at) => numbers.indexOf(number) !== at)).toEqual([]);
  expect(decisions.map(({ heading }) => Number(heading))).toEqual(numbers);
});

it('an overtaken decision names the one that has overtaken it', () => {
  for (const { file, number, text, by } of decisions) {
    if (by !== undefined) expect(numbers, file).toContain(Number(by));
    for (const [, old] of text.matchAll(/\b(?:replaces|overtakes) decision (\d+)/gi))
      expect(decisions.find((each) => each.number === Number(old))?.by, file).toBe(String(number));
  }
});

it('the index lists every decision (`npm run update:docs` renews it)', async () => {
  const rows = decisions.map(
    ({ file, number, title, overtaken }) => `| ${number} | [${title}](${file}) | ${overtaken} |\n`,
  );
  await expect(`# Decisions

Each page says what was decided, and why. One that no longer holds begins with "*Overtaken by decision N*", or "in part". \`npm run update:docs\` writes this index.

| | decision | |
|---|---|---|
${rows.join('')}`).toMatchFileSnapshot('../docs/decisions/README.md');
});
