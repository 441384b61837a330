// Tests the glossary, and how lessons refer to it.
import { expect, it } from 'vitest';
import { termsTaught, termsUsed } from './glossary.ts';
import type { Lesson } from './lesson.ts';
import { parseLesson } from './parse-lesson.ts';
import { filesOf, readGlossary, readOrder } from './testing/folders.ts';

const glossary = readGlossary();
const course = readOrder()
  .flatMap(({ lessons }) => lessons)
  .map((id) => parseLesson(filesOf(id)).value as Lesson);

it.each(course)('$id lists glossary terms that its text uses in both languages', (lesson) => {
  const terms = termsTaught(lesson, glossary);
  expect(terms).not.toEqual([]);
  expect(terms.map(({ en }) => en)).toEqual(lesson.covers);
  for (const language of ['en', 'ko'] as const) {
    const text = filesOf(lesson.id)[`${language}.md`]?.toLowerCase() ?? '';
    const names = terms.map((term) => term[language].toLowerCase());
    expect(names.filter((name) => !text.includes(name))).toEqual([]);
  }
});

it('does not mistake everyday words for terms', () => {
  expect(termsUsed('Log in and watch the pods.', 'en', glossary)).toMatchObject([{ en: 'pod' }]);
  expect(termsUsed('리스너를 넓게 잡으면', 'ko', glossary)).toEqual([]);
});
