// The tutor's feedback on the learner's last command, and how to recover from a dead end.
import { useEffect, useRef, useState } from 'react';
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { Advice } from '#lesson/tutor/remark.ts';
import { Button } from '../../design/Button.tsx';
import { Marked } from '../../design/Marked.tsx';
import { useSay } from '../../i18n/say.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { proseOf } from '../../store/lesson/lesson-library.ts';
import type { LessonState } from '../../store/lesson/lesson-state.ts';
import { useLesson, usePage, useSettings } from '../../store/use-page.ts';
import css from './lesson.module.css';
import { restartStep, undoMistake } from './lesson-store.ts';
import { Inlines, keepInView, plainText } from './Prose.tsx';

const texts = defineTexts('tutorBox', {
  lost: {
    en: 'This goal had to stay true for the whole step: “{{goal}}”. Go back and try again.',
    ko: '이 단계 내내 유지해야 하는 목표가 깨졌어요: “{{goal}}”. 되돌려서 다시 해 보세요.',
  },
  blocked: {
    en: 'One of your changes blocks this step. You can go back, or fix it yourself.',
    ko: '변경한 내용 때문에 이 단계가 막혔어요. 되돌리거나 직접 고쳐 보세요.',
  },
  changed: {
    en: 'The cluster is no longer in the state this step needs.',
    ko: '클러스터가 이 단계에 필요한 상태와 달라졌어요.',
  },
  elsewhere: {
    en: 'You switched to another cluster, or undid an earlier step.',
    ko: '다른 클러스터로 전환했거나 앞 단계를 되돌렸어요.',
  },
  tested: { en: 'Tested on a copy of your cluster', ko: '클러스터 복사본에서 확인했어요' },
  unmet: { en: 'This goal is still unmet: “{{goal}}”', ko: '아직 남은 목표: “{{goal}}”' },
  undo: { en: 'Undo that', ko: '되돌리기' },
  fixItMyself: { en: 'I’ll fix it', ko: '직접 고치기' },
  putBack: { en: 'Reset the cluster', ko: '클러스터 되돌리기' },
  goBack: { en: 'Back to the lesson’s cluster', ko: '수업 클러스터로 돌아가기' },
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

/** What the mistake means for the rest of the lesson, if anything. */
function outlookOf(
  { deadEnd, detour, reply, remark, undoCount }: Advice,
  goal: string,
): Sentence | undefined {
  if (deadEnd === 'lost') return texts.lost({ goal });

  // A reply has already named the way out.
  if (reply !== undefined) return undefined;
  if (deadEnd === undefined) return detour;

  // Without a remark or anything to undo, it wasn't the learner who changed the cluster.
  return remark === undefined && undoCount === 0 ? texts.changed() : texts.blocked();
}

/** The tutor's sentences about the last command, in the order in which they're shown. */
function feedbackOf({ remark, unmetGoal }: Advice, goal: string, outlook: Sentence | undefined) {
  const unmet = unmetGoal === undefined ? undefined : texts.unmet({ goal });
  const sentences = [remark?.sentence, remark?.detail, remark?.suggestion, unmet, outlook];

  return { facts: remark?.facts ?? [], sentences: sentences.filter((each) => each !== undefined) };
}

/** The way out that the box offers. */
type Recovery = 'go-back' | 'undo' | 'undo-or-fix' | 'reset' | 'restart' | 'none';

function recoveryOf(
  { deadEnd, undoCount }: Advice,
  isStuck: boolean,
  reply: ReturnType<typeof replyOf>,
): Recovery {
  // Other buttons would contradict a reply that asks for this one.
  if (reply?.some((each) => each.kind === 'label' && each.key === 'lesson:restart'))
    return 'restart';

  // A goal that had to hold for the whole step can't be fixed afterward.
  if (undoCount > 0 && !isStuck) return deadEnd === 'lost' ? 'undo' : 'undo-or-fix';
  return deadEnd === undefined ? 'none' : 'reset';
}

export function TutorBox() {
  const say = useSay();
  const given = useLesson((state) => state.advice);
  const hasLeftLessonRun = useLesson((state) => state.hasLeftLessonRun);
  const isStuck = useLesson((state) => state.isStuck && state.step?.done === false);
  const language = useSettings((settings) => settings.language);
  const goal = useLesson((state) => goalToQuote(state, language));
  const reply = useLesson((state) => replyOf(state, language));
  const [fixingId, setFixingId] = useState<string>();

  const advice: Advice = isStuck ? { ...given, deadEnd: 'blocked' } : given;
  const { deadEnd, fix } = advice;
  const outlook = outlookOf(advice, goal);
  const recovery = hasLeftLessonRun ? 'go-back' : recoveryOf(advice, isStuck, reply);
  const { facts, sentences } = hasLeftLessonRun
    ? { facts: [], sentences: [texts.elsewhere()] }
    : feedbackOf(advice, goal, outlook);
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
  const { t } = useTranslation('lesson');
  if (recovery === 'none') return null;

  const labels = {
    'go-back': say(texts.goBack()),
    reset: say(texts.putBack()),
    restart: t('restart'),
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
