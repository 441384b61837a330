// The tutor's feedback on the learner's last command, and how to recover from a dead end.
import { useEffect, useRef, useState } from 'react';
import { defineTexts } from '#text/text.ts';
import { Button } from '../../../design/Button.tsx';
import { Marked } from '../../../design/Marked.tsx';
import { useSay } from '../../../i18n/say.ts';
import { proseOf } from '../../../store/lesson/lesson-library.ts';
import type { LessonState } from '../../../store/lesson/lesson-store.ts';
import { pageLabels } from '../../../labels/page.ts';
import { undo } from '../../../store/commands/player-controls.ts';
import { useLesson, usePage } from '../../../store/hooks/use-page.ts';
import css from '../lesson.module.css';
import { restartStep, undoMistake } from '../lesson-player.ts';
import { Inlines, keepInView, plainText } from '../prose/Prose.tsx';
import { lessonLabels } from '../labels.ts';
import { useCourseLanguage } from '../../../store/hooks/course-language.ts';
import { feedbackOf, type Recovery } from './feedback.ts';

const texts = defineTexts('tutorBox', {
  tested: 'Tested on a copy of your cluster',
  undo: 'Undo that',
  fixItMyself: 'I’ll fix it',
  putBack: 'Reset the cluster',
  goBack: 'Back to the lesson’s cluster',
});

/** The text of the goal that is broken or still unmet. On a phone, the goals may be out of view. */
function goalToQuote({ lesson, step, advice }: LessonState, language: string): string {
  const [id = advice.unmetGoal ?? ''] = Object.keys(advice.brokenGoals);
  return plainText(lesson && step && proseOf(lesson, language)?.steps[step.step.id]?.texts[id]);
}

/** The text that the lesson's author wrote for this mistake, if there is one. */
function replyOf({ lesson, step, advice, hasLeftLessonRun }: LessonState, language: string) {
  if (!lesson || !step || advice.reply === undefined || hasLeftLessonRun) return undefined;
  return proseOf(lesson, language)?.steps[step.step.id]?.texts[advice.reply];
}

export function TutorBox() {
  const say = useSay();
  const advice = useLesson((state) => state.advice);
  const hasLeftLessonRun = useLesson((state) => state.hasLeftLessonRun);
  const isStuck = useLesson((state) => state.isStuck && state.step?.done === false);
  const language = useCourseLanguage();
  const goal = useLesson((state) => goalToQuote(state, language));
  const reply = useLesson((state) => replyOf(state, language));
  const [fixingId, setFixingId] = useState<string>();

  const mistake = { advice, reply, goal, isStuck, hasLeftLessonRun };
  const { deadEnd, facts, sentences, outlook, recovery } = feedbackOf(mistake);
  const { fix } = advice;
  const [first, ...rest] = sentences;
  const id = JSON.stringify([advice.reply, first?.key, first?.params]);

  // The dead end and its buttons come after the sentence, and may push the box out of view.
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => keepInView(box.current), [id, deadEnd, recovery, fix?.line]);
  if ((first ?? reply) === undefined) return null;

  // A learner who is fixing a mistake by hand still needs its description, but not the recovery
  // buttons.
  const isFixing = id === fixingId && deadEnd !== 'lost';
  const hasButtons = !(isFixing && recovery === 'undo-or-fix');

  return (
    <div key={id} className={css.tutor} role="status" ref={box} data-dead-end={deadEnd}>
      {reply && (
        <p data-tutor="reply" data-reply={advice.reply}>
          <Inlines inlines={reply} />
        </p>
      )}
      {first && (
        <p data-tutor={first.key}>
          <Marked text={[...facts.map((fact) => `${say(fact)}.`), say(first)].join(' ')} />
        </p>
      )}
      {rest
        .filter((each) => !isFixing || each !== outlook)
        .map((sentence) => (
          <p key={sentence.key} data-tutor-detail={sentence.key}>
            <Marked text={say(sentence)} />
          </p>
        ))}
      {fix !== undefined && !hasLeftLessonRun && (
        <p data-tutor-fix>
          <Marked text={say(fix.sentence)} />{' '}
          <small className={css.soft}>{say(texts.tested())}</small>
        </p>
      )}
      <div>
        {hasButtons && <RecoveryButtons recovery={recovery} onFix={() => setFixingId(id)} />}
      </div>
    </div>
  );
}

function RecoveryButtons({
  recovery,
  onFix,
}: {
  readonly recovery: Recovery;
  readonly onFix: () => void;
}) {
  const page = usePage();
  const say = useSay();
  if (recovery === 'none') return null;
  if (recovery === 'undo-last')
    return (
      <Button kind="primary" onClick={() => undo(page)} data-undo-mistake>
        {say(pageLabels['time.undo']())}
      </Button>
    );

  const labels = {
    'go-back': say(texts.goBack()),
    reset: say(texts.putBack()),
    restart: say(lessonLabels.restart()),
  };
  if (recovery !== 'undo' && recovery !== 'undo-or-fix')
    return (
      <Button kind="primary" onClick={() => restartStep(page)} data-put-back>
        {labels[recovery]}
      </Button>
    );

  return (
    <>
      <Button kind="primary" onClick={() => undoMistake(page)} data-undo-mistake>
        {say(texts.undo())}
      </Button>
      {recovery === 'undo-or-fix' && <Button onClick={onFix}>{say(texts.fixItMyself())}</Button>}
    </>
  );
}
