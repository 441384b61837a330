// The course card, which shows the current lesson or the tools for writing one. It fills the available
// height, and its buttons are always visible.
import { useEffect } from 'react';
import { EndCard } from './steps/EndCard.tsx';
import { ExamCard } from './practice/ExamCard.tsx';
import css from './lesson.module.css';
import { proseOf } from '../../store/lesson/lesson-library.ts';
import { useIsWide } from '../../design/wide.ts';
import { columnTabs, frontOf } from '../../store/workspace/tabs.ts';
import { WriteCard } from './authoring/WriteCard.tsx';
import { StepCard } from './steps/StepCard.tsx';
import { TaskCard } from './practice/TaskCard.tsx';
import { TaskEnd } from './practice/TaskEnd.tsx';
import type { TaskProps } from './practice/TaskParts.tsx';
import { useRoomForTerminal } from './steps/use-room.ts';
import { useLesson, usePage, useView } from '../../store/hooks/use-page.ts';
import { useCourseLanguage } from '../../store/hooks/course-language.ts';

export function LessonPanel() {
  const page = usePage();
  const phase = useLesson((state) => state.phase);
  const lesson = useLesson((state) => state.lesson);
  const language = useCourseLanguage();
  useEffect(() => page.errors.catch(page.lesson.loadLibrary()), [page]);
  useRoomForTerminal(lesson);

  const hasTool = useView(({ recent, selected }) => {
    const front = frontOf(recent, columnTabs);
    return front === 'details' ? selected !== undefined : front === 'browser' || front === 'etcd';
  });
  const isAboveTool = useIsWide() && hasTool;
  const prose = lesson === undefined ? undefined : proseOf(lesson, language);
  const isTaken = phase !== 'list' && lesson !== undefined && prose !== undefined;
  return (
    <section
      className={css.panel}
      data-above-tool={isAboveTool}
      data-lesson-phase={phase}
      data-lesson-taken={lesson?.id}
    >
      {isTaken ? <Taken key={lesson.id} lesson={lesson} prose={prose} /> : <WriteCard />}
    </section>
  );
}

function Taken(props: TaskProps) {
  const isFinished = useLesson((state) => state.phase === 'finished');
  const { question, verdict } = useLesson((state) => state.attempt);
  const exam = useLesson((state) => (question === undefined ? undefined : state.progress.exam));
  if (props.lesson.task === undefined)
    return isFinished ? <EndCard {...props} /> : <StepCard {...props} />;
  if (verdict !== undefined) return <TaskEnd {...props} />;
  return exam === undefined || question === undefined ? (
    <TaskCard {...props} />
  ) : (
    <ExamCard {...props} exam={exam} at={question} />
  );
}
