// Opens `#lesson=<id>`, `#lesson=today`, `#task=<id>:<seed>,…`, `#progress=…`,
// `#replay=…` and `#lesson-files=<packed files>`. All of them are untrusted.
import { allExams, examName } from '#lesson/exam.ts';
import { incidentOfDay } from '#lesson/on-call.ts';
import { say } from '../../i18n/say.ts';
import { isExamRunning, today } from '../../store/lesson/lesson-store.ts';
import {
  continueLesson,
  leaveLesson,
  openLinkedLesson,
  openLesson,
  startTask,
} from './lesson-player.ts';
import { incidentsOf, type Library } from '../../store/lesson/lesson-library.ts';
import type { Page } from '../../store/page.ts';
import { lessonLabels } from './labels.ts';
import { practiceLabels } from '../learn/labels.ts';

export function linkTo(
  page: Page,
  kind: 'lesson' | 'task' | 'lesson-files' | 'replay',
  value: string,
): string {
  return `${page.address.pageUrl}#${kind}=${value}`;
}

export function openTodaysIncident(page: Page, library: Library): void {
  const day = today();
  const chosen = incidentOfDay(incidentsOf(library), day);
  if (chosen === undefined) return;

  const { lesson, seed } = chosen;
  if (page.lesson.state.progress.left[lesson.id]?.attempt.day === day)
    page.errors.catch(continueLesson(page, lesson.id));
  else openLesson(page, lesson, { day, seed });
}

export async function openLink(page: Page, kind: string, value: string): Promise<void> {
  if (kind === 'lesson-files') return openFiles(page, value);

  const library = await page.lesson.loadLibrary();
  if (kind === 'replay')
    return (await import('./practice/replay-link.ts')).openReplay(page, library, value);
  if (kind === 'exam') return openExamQuestion(page, Number(value) - 1);
  if (kind === 'task') return openTasks(page, library, value.split(','));

  if (kind === 'progress') {
    await (await import('./progress-link.ts')).offerProgress(page, library, value);
    return leaveLesson(page);
  }

  const named = [...Object.values(library.lessons), ...library.tasks].find(({ id }) =>
    value.split(',').includes(id),
  );
  if (value === 'today') openTodaysIncident(page, library);
  else if (named === undefined) page.notices.showProblem(say(lessonLabels['link.unknown']()));
  else await continueLesson(page, named.id);
}

async function openExamQuestion(page: Page, at: number): Promise<void> {
  const { openQuestion } = await import('./practice/take-exam.ts');
  if (isExamRunning(page.lesson.state.progress.exam) && (await openQuestion(page, at))) return;
  page.lesson.chooseShelf('exam');
  leaveLesson(page);
}

/** A single task opens immediately. Several tasks, or an exam, are listed as an assignment. */
async function openTasks(
  page: Page,
  { tasks, curricula }: Library,
  parts: readonly string[],
): Promise<void> {
  const known = [...tasks.map(({ id }) => id), ...allExams(curricula).map(examName)];
  const assigned = parts.flatMap((part) => {
    const [, id = '', seed] = /^([\w-]+):(\d{1,9})\b/.exec(part) ?? [];
    return known.includes(id) ? [{ id, seed: Number(seed) }] : [];
  });
  const [first] = assigned;
  if (assigned.length < parts.length) page.notices.showProblem(say(practiceLabels.unknown()));
  if (parts.length === 1 && first !== undefined && tasks.some(({ id }) => id === first.id))
    return startTask(page, first.id, first.seed);

  const all = [...assigned, ...page.lesson.state.progress.assigned];
  page.lesson.setProgress({
    assigned: [...new Map(all.map((each) => [`${each.id}:${each.seed}`, each])).values()],
  });
  page.lesson.chooseShelf('tasks');
  leaveLesson(page);
}

async function openFiles(page: Page, packed: string): Promise<void> {
  const { unpackLesson } = await import('#lesson/pack.ts');
  const { value, problems } = unpackLesson(packed);
  if (value === undefined)
    page.notices.showProblem(
      say(lessonLabels['link.damaged']({ file: '', message: '', ...problems[0] })),
    );
  else await openLinkedLesson(page, value, `#lesson-files=${packed}`);
}
