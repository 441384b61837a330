// Keeps docs/curriculum.md in sync with lessons/_curriculum.yaml and the tasks.
// `npm run update:docs` writes it.
import { expect, it } from 'vitest';
import type { CurriculumItem, Lesson } from '#lesson/lesson.ts';
import { parseLesson } from '#lesson/parse-lesson.ts';
import { filesOf, folders, readCurricula, taskFolders } from '#lesson/testing/folders.ts';

const curricula = readCurricula();
const items = curricula.flatMap(({ domains }) => domains.flatMap((domain) => domain.items));
const tasks = [...taskFolders.keys()].map((id) => parseLesson(filesOf(id)).value as Lesson);
const tasksOf = ({ id }: CurriculumItem) =>
  tasks.filter(({ task }) => task?.items.includes(id)).map((task) => task.id);

it('names only items and lessons that exist, with weights that add up', () => {
  expect(
    tasks
      .flatMap(({ task }) => task?.items ?? [])
      .filter((id) => !items.some((item) => item.id === id)),
  ).toEqual([]);
  expect(items.flatMap(({ lessons }) => lessons).filter((id) => !folders.has(id))).toEqual([]);
  for (const { domains } of curricula)
    expect(domains.reduce((sum, { weight }) => sum + weight, 0)).toBe(100);
});

it('docs/curriculum.md is up to date (npm run update:docs)', async () => {
  const links = (ids: readonly string[], folder: string) =>
    ids.map((id) => `[${id}](../lessons/${folder}${id})`).join(', ') || '**none**';
  const row = (item: CurriculumItem) =>
    `| ${item.title} | ${links(item.lessons, '')} | ${links(tasksOf(item), '_tasks/')} | ${item.lacking ?? ''} |`;
  const sections = curricula.flatMap(({ id, domains }) =>
    domains.map((domain) =>
      [
        `## ${id.toUpperCase()}: ${domain.title['en']} (${domain.weight}%)\n`,
        '| Item | Lessons | Tasks | Gaps |\n|---|---|---|---|',
        ...domain.items.map(row),
      ].join('\n'),
    ),
  );
  const covered = items.filter((item) => item.lessons.length > 0 && tasksOf(item).length > 0);
  const head = `# The CKA and CKAD curricula

<!-- Written by \`npm run update:docs\` from lessons/_curriculum.yaml and the tasks. Do not edit. -->

The items of both curricula (v1.35) in our own words. ${covered.length} of ${items.length} have a lesson and a task.
Terrarium is a practice tool. It is not affiliated with the CNCF, the Linux Foundation or their exams, and uses none of their questions.`;
  await expect(`${[head, ...sections].join('\n\n')}\n`).toMatchFileSnapshot(
    '../../docs/curriculum.md',
  );
});
