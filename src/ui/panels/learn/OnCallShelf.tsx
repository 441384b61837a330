// Today's incident, and all incidents by level.
import { computeStreak, incidentOfDay } from '#lesson/on-call.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { incidentsOf } from '../../store/lesson/lesson-library.ts';
import { today } from '../../store/lesson/lesson-store.ts';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { openTodaysIncident } from '../lesson/links.ts';
import { Banner } from './Banner.tsx';
import { Chapters, type ShelfProps } from './Chapters.tsx';
import { PracticeList } from './ShelfEntry.tsx';
import { texts } from './texts.ts';
import { lessonLabels } from '../lesson/labels.ts';
import { useCourseLanguage } from '../../store/hooks/course-language.ts';

export function OnCallShelf({ library, ...choice }: ShelfProps) {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const { days, last } = useLesson((state) => state.progress);

  const incidents = incidentsOf(library);
  const levels = new Set(incidents.flatMap(({ incident }) => incident?.level ?? []));
  const chapters = [...levels].map((level) => {
    const entries = incidents
      .filter(({ incident }) => incident?.level === level)
      .map(({ id }) => id);

    return {
      id: `level-${level}`,
      title: say(texts.level({ level })),
      about: say(lessonLabels['onCall.about']()),
      entries,
      content: <PracticeList ids={entries} />,
    };
  });

  const count = computeStreak(days, today());
  const about =
    say(lessonLabels['onCall.today']()) +
    (count > 0 ? ` · ${say(lessonLabels['onCall.streak']({ count }))}` : '');

  return (
    <>
      <Banner
        about={about}
        title={incidentOfDay(incidents, today())?.lesson.prose[language]?.title}
      >
        <Button kind="primary" onClick={() => openTodaysIncident(page, library)} data-today>
          {say(lessonLabels[days.includes(today()) ? 'onCall.again' : 'onCall.start']())}
        </Button>
      </Banner>
      <Chapters chapters={chapters} current={last} {...choice} />
    </>
  );
}
