// On a phone, an open tool covers the lesson card. This strip above the tool keeps the instructions
// visible, and shows when the step is done.
import type { Block, Inline } from '#lesson/lesson.ts';
import { useSay } from '../../../i18n/say.ts';
import { proseOf } from '../../../store/lesson/lesson-library.ts';
import { isInExam } from '../../../store/lesson/lesson-store.ts';
import { TimeLeft } from '../practice/ExamCard.tsx';
import css from '../lesson.module.css';
import { plainText, Prose } from '../prose/Prose.tsx';
import { TutorBox } from './TutorBox.tsx';
import { useLesson, usePage } from '../../../store/hooks/use-page.ts';
import { lessonLabels } from '../labels.ts';
import { useCourseLanguage } from '../../../store/hooks/course-language.ts';
import { chooseTab } from '../../../store/commands/show-panel.ts';

export function Reminder() {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const lesson = useLesson((state) => (state.phase === 'running' ? state.lesson : undefined));
  const stepId = useLesson((state) => state.step?.step.id);
  const isDone = useLesson((state) => state.step?.done === true);
  const endsAtMs = useLesson((state) =>
    isInExam(state) ? state.progress.exam?.endsAtMs : undefined,
  );
  const prose = lesson && proseOf(lesson, language);
  if (prose === undefined || stepId === undefined) return null;
  if (isDone)
    return (
      <button
        type="button"
        className={css.reminderDone}
        onClick={() => chooseTab(page, 'card')}
        data-reminder="done"
      >
        <span role="status">✓ {say(lessonLabels['reminder.done']())}</span>
      </button>
    );
  return (
    <details className={css.reminder} open data-reminder="open">
      <summary>
        {say(lessonLabels['reminder.open']())}{' '}
        {endsAtMs !== undefined && <TimeLeft endsAtMs={endsAtMs} />}
      </summary>
      <div tabIndex={0}>
        <Prose blocks={(prose.steps[stepId]?.blocks ?? []).flatMap(withoutControls)} />
      </div>
      <TutorBox />
    </details>
  );
}

function withoutControls(block: Block): readonly Block[] {
  const toText = (inline: Inline): Inline =>
    'text' in inline
      ? inline
      : { kind: inline.kind === 'label' ? 'strong' : 'code', text: plainText([inline]) };

  if (block.kind === 'paragraph') {
    // Each command starts a new paragraph, so that two commands aren't read as one line.
    const paragraphs: Inline[][] = [[]];
    for (const inline of block.inlines) {
      if ('line' in inline) paragraphs.push([]);
      paragraphs.at(-1)?.push(toText(inline));
    }

    return paragraphs.map((inlines) => ({ ...block, inlines }));
  }

  if (block.kind === 'list')
    return [{ ...block, items: block.items.map((item) => item.map(toText)) }];
  return block.kind === 'code' ? [block] : [];
}
