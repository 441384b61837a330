// Compiles lessons/ into src/lesson/generated/, which the page loads lazily. Any problem in any
// lesson fails the build.
import { mkdirSync, writeFileSync } from 'node:fs';
import type { Lesson } from '#lesson/lesson.ts';
import { parseLesson } from '#lesson/parse-lesson.ts';
import {
  filesOf,
  folders,
  headOf,
  readCurricula,
  readGlossary,
  readOrder,
  readRealClusterPage,
  taskFolders,
} from '#lesson/testing/folders.ts';
import { readOutputs } from '#lesson/testing/output-files.ts';

const tracks = readOrder();
const course = tracks.flatMap((track) => track.lessons);
const errors = course
  .filter((id) => !folders.has(id))
  .map((id) => `lessons/_order.yaml names ${id}, which is no lesson`);

function parse([id, folder]: readonly [string, string]): readonly Lesson[] {
  const { value, problems } = parseLesson(filesOf(id));
  errors.push(...problems.map(({ file, line, message }) => `${folder}/${file}:${line} ${message}`));
  return value === undefined ? [] : [value];
}

const lessons = [...folders].flatMap(parse);
const tasks = [...taskFolders].flatMap(parse).flatMap((task) => headOf(task) ?? []);
for (const { id, incident } of lessons)
  if (incident === undefined && !course.includes(id))
    errors.push(`lessons/_order.yaml does not name ${id}`);
for (const id of taskFolders.keys())
  if (folders.has(id)) errors.push(`${id} is both a lesson and a task`);
if (errors.length > 0) {
  console.error(errors.join('\n'));
  process.exit(1);
}

const write = (name: string, value: unknown) =>
  writeFileSync(`src/lesson/generated/${name}.json`, JSON.stringify(value));
mkdirSync('src/lesson/generated', { recursive: true });

const byId = (valueOf: (lesson: Lesson) => unknown) =>
  Object.fromEntries(lessons.map((lesson) => [lesson.id, valueOf(lesson)]));
write('lessons', {
  tracks,
  lessons: byId((lesson) => ({ ...lesson, prose: {} })),
  tasks,
  curricula: readCurricula(),
  terms: readGlossary(),
});

// A visitor downloads only one language.
for (const language of ['en', 'ko']) {
  write(
    `prose-${language}`,
    byId(({ prose }) => prose[language]),
  );
  write(`real-cluster-${language}`, readRealClusterPage(language));
}

// Only the notes load these.
write('outputs', Object.fromEntries(course.map((id) => [id, readOutputs(id)])));

// The page picks a variant before parsing, so it gets a task's files unparsed.
write('tasks', Object.fromEntries(tasks.map(({ id }) => [id, filesOf(id)])));
console.log(
  `${course.length} lessons, ${folders.size - course.length} incidents, ${tasks.length} tasks`,
);
