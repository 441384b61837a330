// What the tutor's box says about a mistake, and which way out it offers.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Inline } from '#lesson/lesson.ts';
import type { Advice } from '#lesson/tutor/remark.ts';
import { pageLabels } from '../../../labels/page.ts';
import { lessonLabels } from '../labels.ts';

const texts = defineTexts('tutorBox', {
  lost: 'This goal had to stay true for the whole step: “{{goal}}”. Go back and try again.',
  blocked: 'One of your changes blocks this step. You can go back, or fix it yourself.',
  changed: 'The cluster is no longer in the state this step needs.',
  elsewhere: 'You switched to another cluster, or undid an earlier step.',
  unmet: 'This goal is still unmet: “{{goal}}”',
});

export type Recovery =
  | 'go-back'
  | 'undo-last'
  | 'undo'
  | 'undo-or-fix'
  | 'reset'
  | 'restart'
  | 'none';

export interface Mistake {
  readonly advice: Advice;
  /** The text that the lesson's author wrote for this mistake, if there is one. */
  readonly reply: readonly Inline[] | undefined;
  /** The text of the goal that is broken or still unmet. */
  readonly goal: string;
  /** The step's own solution has run, and hasn't met the goals. */
  readonly isStuck: boolean;
  readonly hasLeftLessonRun: boolean;
}

interface Feedback extends Pick<Advice, 'deadEnd'> {
  readonly facts: readonly Sentence[];
  /** In the order in which they're shown. */
  readonly sentences: readonly Sentence[];
  /** The one of them that says what the mistake means for the rest of the lesson. */
  readonly outlook?: Sentence | undefined;
  readonly recovery: Recovery;
}

export function feedbackOf(mistake: Mistake): Feedback {
  const { goal, isStuck, hasLeftLessonRun } = mistake;
  const advice: Advice = isStuck ? { ...mistake.advice, deadEnd: 'blocked' } : mistake.advice;
  const { deadEnd, remark, unmetGoal } = advice;
  if (hasLeftLessonRun)
    return { deadEnd, facts: [], sentences: [texts.elsewhere()], recovery: 'go-back' };

  const outlook = outlookOf(advice, goal);
  const unmet = unmetGoal === undefined ? undefined : texts.unmet({ goal });
  const sentences = [remark?.sentence, remark?.detail, remark?.suggestion, unmet, outlook];

  return {
    deadEnd,
    facts: remark?.facts ?? [],
    sentences: sentences.filter((each) => each !== undefined),
    outlook,
    recovery: recoveryOf({ ...mistake, advice }),
  };
}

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

function recoveryOf({ advice: { deadEnd, undoCount }, isStuck, reply }: Mistake): Recovery {
  // Other buttons would contradict a reply that asks for one. A phone has no other Undo in a task.
  const asksFor = ({ key }: Sentence) =>
    reply?.some((each) => each.kind === 'label' && each.key === key);
  if (asksFor(lessonLabels.restart())) return 'restart';
  if (asksFor(pageLabels['time.undo']())) return 'undo-last';

  // A goal that had to hold for the whole step can't be fixed afterward.
  if (undoCount > 0 && !isStuck) return deadEnd === 'lost' ? 'undo' : 'undo-or-fix';
  return deadEnd === undefined ? 'none' : 'reset';
}
