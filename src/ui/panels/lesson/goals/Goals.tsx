// A step's goals. The first unmet one is drawn beside the current state.
import type { Sentence } from '#text/text.ts';
import type { StepState } from '#lesson/lesson-checker.ts';
import type { Goal } from '#scene/judge/goals/goal.ts';
import type { StepProse } from '#lesson/lesson.ts';
import { actionsBetween } from '#lesson/on-call.ts';
import { settlingMs } from '#lesson/help.ts';
import { span } from '../../../i18n/format.ts';
import { useSay } from '../../../i18n/say.ts';
import { GoalPicture } from './GoalPicture.tsx';
import css from '../lesson.module.css';
import { marksOf } from './marks.ts';
import { GoalText } from './GoalText.tsx';
import { scrollTo } from '../prose/Prose.tsx';
import { GoalEvidence } from './GoalEvidence.tsx';
import { useShowsMap } from '../steps/use-shown-step.ts';
import { useLesson, useRun, useStory } from '../../../store/hooks/use-page.ts';
import { lessonLabels } from '../labels.ts';

export function Goals({
  state: { step, checks, verdict },
  texts,
}: {
  readonly state: StepState;
  readonly texts: StepProse['texts'];
}) {
  const say = useSay();
  const current = checks.find((check) => check.state !== 'green')?.id;
  const spoilt = useLesson((state) => state.advice.brokenGoals);
  const marks = marksOf({ goals: step.checks, checks, verdict, broken: Object.keys(spoilt) });

  // A goal's value is the present one, which the map hasn't reached during slow motion.
  const showsMap = useShowsMap();
  const isSlowed = useStory(({ motion }) => showsMap && motion?.hop !== undefined);
  const hasActed = useLesson((state) => state.hasActed);
  return (
    <div
      className={css.goals}
      data-slowed={isSlowed}
      ref={
        hasActed && current !== undefined && step.checks.every(({ body }) => !('texts' in body))
          ? scrollTo
          : null
      }
    >
      {current !== undefined && <Elapsed />}
      <ol aria-label={say(lessonLabels.goalOpen())} aria-live="polite">
        {marks.map(({ check, isSpoilt, isKept, state }, index) => (
          <li
            key={check.id}
            data-state={isKept ? 'kept' : check.state}
            data-check={check.id}
            data-current={check.id === current}
            data-spoilt={isSpoilt}
          >
            <span className={css.mark} aria-hidden="true">
              {isSpoilt ? '✕' : state === 'green' && '✓'}
            </span>
            <span className={css.goal}>
              <GoalText inlines={texts[check.id]} state={state} />
              {spoilt[check.id] !== undefined && (
                <small data-seen-in-goal>{say(spoilt[check.id] as Sentence)}</small>
              )}
              {check.id === current &&
                !isSpoilt &&
                step.checks[index]?.never === false &&
                !step.checks[index].hidesMeter && (
                  <GoalPicture body={(step.checks[index] as Goal).body} now={check.now} />
                )}
              <GoalEvidence
                body={step.checks[index]?.body}
                found={verdict?.[check.id]}
                texts={texts}
              />
              {check.state === 'amber' && step.checks[index]?.forMs !== settlingMs && (
                <small aria-hidden="true">
                  {say(lessonLabels['now.hold']({ seconds: check.secondsLeft }))}
                </small>
              )}
            </span>
          </li>
        ))}
      </ol>
    </div>
  );
}

/**
 * In steps with a long wait, shows the cluster time elapsed since the alert fired or the learner
 * first acted. A phone shows no other clock during a lesson.
 */
function Elapsed() {
  const say = useSay();
  const startedMs = useLesson((state) => state.stepStartedMs);
  const isShown = useLesson((state) => state.canSkip || state.lesson?.incident !== undefined);
  const isOutage = useLesson((state) => state.lesson?.incident !== undefined);
  const actedMs = useRun((run) =>
    isOutage ? undefined : actionsBetween(run.moments, startedMs, Infinity)[0]?.atMs,
  );
  const seconds = useRun((run) => Math.floor((run.nowMs - (actedMs ?? startedMs)) / 1000));
  return (
    isShown &&
    seconds > 0 && <small>{say(lessonLabels.elapsed({ time: span(seconds * 1000) }))}</small>
  );
}
