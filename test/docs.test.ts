// Checks the links in the docs, the references to decision records, and the index of those records.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';

const below = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) =>
    join(folder, name).replaceAll('\\', '/'),
  );
const paths = [...readdirSync('.'), ...['docs', 'e2e', 'scripts', 'src', 'test'].flatMap(below)];
const documents = paths.filter((path) => path.endsWith('.md'));

it('every relative link points to an existing file', () => {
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
  .filter((file) => file.endsWith('.md') && file !== 'README.md')
  .map((file) => {
    const text = readFileSync(`docs/decisions/${file}`, 'utf8');
    const [, heading, title] = /^# (\d+)\. (.*)/.exec(text) ?? [];
    return { file, number: Number.parseInt(file), heading, title };
  });
const numbers = decisions.map(({ number }) => number);

it('each decision has a unique number, in its file name and its heading', () => {
  expect(numbers.filter((number, at) => numbers.indexOf(number) !== at)).toEqual([]);
  expect(decisions.map(({ heading }) => Number(heading))).toEqual(numbers);
});

it('docs and comments refer only to decisions that exist', () => {
  const broken = paths
    .filter((path) => /\.(md|tsx?|mjs)$/.test(path))
    .flatMap((path) =>
      // A reference may wrap onto the next line of a comment.
      [...readFileSync(path, 'utf8').matchAll(/\bdecision\s[\s/*]*(\d+)/gi)]
        .filter(([, number]) => !numbers.includes(Number(number)))
        .map(([, number]) => `${path}: ${number}`),
    );
  expect(broken).toEqual([]);
});

it('the index lists every decision (`npm run update:docs` regenerates it)', async () => {
  const rows = decisions.map(({ file, number, title }) => `| ${number} | [${title}](${file}) |\n`);
  await expect(`# Architecture decisions

Each record explains one decision that affects several modules. When a decision changes, update its record. \`npm run update:docs\` generates this index.

| Number | Decision |
|---|---|
${rows.join('')}`).toMatchFileSnapshot('../docs/decisions/README.md');
});
