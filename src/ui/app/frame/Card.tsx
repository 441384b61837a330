// What takes the upper pane's place: a lesson, the course, or the report of a crash.
import { lazy } from 'react';
import { X } from 'lucide-react';
import { IconButton } from '../../design/Button.tsx';
import { Part } from '../../design/Part.tsx';
import { useSay } from '../../i18n/say.ts';
import { CourseLoading } from '../../panels/learn/CourseLoading.tsx';
import { isInExam } from '../../store/lesson/lesson-store.ts';
import { useLesson, usePage, useRun, useView } from '../../store/hooks/use-page.ts';
import { Problem } from '../Problem.tsx';
import { texts } from './texts.ts';
import css from './frame.module.css';

const LessonPanel = lazy(() =>
  import('../../panels/lesson/LessonPanel.tsx').then((module) => ({ default: module.LessonPanel })),
);

/** Undefined in free play. */
export function useCardName(): 'crash' | 'lesson' | undefined {
  const hasStopped = useRun(({ phase }) => phase === 'crashed' || phase === 'unsupported');
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  const isCourseOpen = useView(({ mode }) => mode === 'learn');
  if (hasStopped) return 'crash';
  return isInLesson || isCourseOpen ? 'lesson' : undefined;
}

export function Card() {
  const page = usePage();
  const say = useSay();
  // The only way out of an exam is to submit it.
  const mayLeave = useLesson((state) => state.phase !== 'list' && !isInExam(state));
  if (useCardName() === 'crash') return <Problem />;

  const leave = async () =>
    (await import('../../panels/lesson/lesson-player.ts')).returnToWorkspace(page);

  return (
    <Part name="lesson" loading={<CourseLoading />}>
      <LessonPanel />
      {mayLeave && page.can.showActivity && (
        <IconButton
          className={css.corner}
          label={say(texts.leave())}
          onClick={() => page.errors.catch(leave())}
          data-leave-lesson
        >
          <X size={16} />
        </IconButton>
      )}
    </Part>
  );
}
