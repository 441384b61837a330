// The title of an embedded lesson, for its poster.
import { useEffect, useState } from 'react';
import type { Lesson } from '#lesson/lesson.ts';
import { proseOf } from '../../store/lesson/lesson-library.ts';
import type { Page } from '../../store/page.ts';
import { usePage, useSettings } from '../../store/hooks/use-page.ts';

async function findLesson(page: Page): Promise<Lesson | undefined> {
  const { lesson, lessonFiles } = page.address;
  if (lessonFiles !== undefined)
    return (await import('#lesson/pack.ts')).unpackLesson(lessonFiles).value;
  if (lesson === undefined) return undefined;

  return Object.values((await page.lesson.loadLibrary()).lessons).find(({ id }) => id === lesson);
}

export function useLessonTitle(): string | undefined {
  const page = usePage();
  const language = useSettings((settings) => settings.language);
  const [lesson, setLesson] = useState<Lesson>();
  useEffect(() => page.errors.catch(findLesson(page).then(setLesson)), [page]);

  return lesson && proseOf(lesson, language).title;
}
