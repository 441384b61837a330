// The tasks that a teacher has assigned, followed by all tasks by chapter.
import { allExams, examName, scoreKey } from '#lesson/exam.ts';
import { useSay } from '../../i18n/say.ts';
import { tasksOf, type Library } from '../../store/lesson/lesson-library.ts';
import { isHiddenByTeacher } from '../../store/address/address.ts';
import { useLesson } from '../../store/hooks/use-page.ts';
import { Chapters, chaptersOf, type ChapterView, type ShelfProps } from './Chapters.tsx';
import { ExamEntry } from './ExamShelf.tsx';
import css from './learn.module.css';
import { PracticeBanner } from './Review.tsx';
import { PracticeEntry, PracticeList } from './ShelfEntry.tsx';
import { practiceLabels } from './labels.ts';
import { useCourseLanguage } from '../../store/hooks/course-language.ts';

export function TaskShelf({ library, ...choice }: ShelfProps) {
  const say = useSay();
  const language = useCourseLanguage();
  const { last, assigned } = useLesson((state) => state.progress);

  const assignment: ChapterView = {
    id: 'assigned',
    title: say(practiceLabels.assigned()),
    about: say(practiceLabels.about()),
    entries: assigned.map(({ id }) => id),
    content: <Assignment library={library} />,
  };
  const byChapter = chaptersOf(library, language).map(({ chapter, ...head }) => {
    const tasks = tasksOf(library, chapter);
    const entries = tasks.map(({ id }) => id);
    const minutes = tasks.reduce((sum, task) => sum + task.minutes, 0);
    return {
      ...head,
      about: say(practiceLabels.about()),
      entries,
      minutes,
      content: <PracticeList ids={entries} />,
    };
  });
  const chapters = [assignment, ...(isHiddenByTeacher('course') ? [] : byChapter)];

  return (
    <>
      <div className={css.banners}>
        <PracticeBanner library={library} />
      </div>
      <Chapters
        chapters={chapters.filter(({ entries }) => entries.length > 0)}
        current={assigned[0]?.id ?? last}
        {...choice}
      />
    </>
  );
}

function Assignment({ library }: { readonly library: Library }) {
  const { assigned, scores } = useLesson((state) => state.progress);

  return (
    <ul className={css.rows} data-assigned>
      {assigned.map(({ id, seed }) => {
        const exam = allExams(library.curricula).find((each) => examName(each) === id);
        if (exam === undefined) return <PracticeEntry key={`${id}:${seed}`} id={id} seed={seed} />;

        const plan = { ...exam, seed };
        return <ExamEntry key={`${id}:${seed}`} plan={plan} score={scores[scoreKey(plan)]} />;
      })}
    </ul>
  );
}
