// Describes the moment that a link shows, and finds it again, even in a later release (decision
// 13).
import type { StoryStep } from '#scene/tell/story/story.ts';
import { computeDigest } from './digest.ts';
import type { LiveRun } from '../run/live-run.ts';
import type { ToldStep, Landmark } from '../protocol.ts';

export function makeLandmark(live: LiveRun, atMs: number, told: ToldStep | undefined): Landmark {
  const story = told && live.scene.story(told.root);
  const origin = story && live.originOf(story.partOf ?? story.root);
  const steps = story?.steps.slice(0, told?.step) ?? [];
  const step = steps.at(-1);
  if (origin === undefined || step === undefined) return { digest: computeDigest(live, atMs) };

  const tells = step.sentence.key;
  const part = story?.partOf === undefined ? {} : { object: story.subjects?.[0] };
  return {
    story: { ...origin, ...part, tells, repeat: stepsThatTell(steps, tells).length - 1 },
    digest: computeDigest(live, step.atMs),
  };
}

export interface Arrival {
  /**
   * Where the story opens: at the named step, or else at the last step before the link's moment.
   */
  readonly told: ToldStep | undefined;
  /** The run hasn't reached the named step yet, but it still may. */
  readonly isStepAhead: boolean;
  readonly differs: boolean;
}

/** Compares a replay that has reached `atMs` with its link's landmark. */
export function findLandmark(
  live: LiveRun,
  atMs: number,
  { story: place, digest }: Landmark,
): Arrival {
  const differsAt = (ms: number): boolean =>
    digest !== undefined && digest !== computeDigest(live, ms);
  if (place === undefined) return { told: undefined, isStepAhead: false, differs: differsAt(atMs) };

  const root = live.rootOf(place.input, place.line);
  const whole = root === undefined ? undefined : live.scene.story(root);
  if (place.tells === undefined)
    return {
      told: whole && { root: whole.root, step: 1 },
      isStepAhead: root === undefined,
      differs: differsAt(atMs),
    };

  const part = whole?.objectStories?.find(({ object }) => object === place.object);
  const story = place.object === undefined ? whole : part && live.scene.story(part.root);
  if (story === undefined)
    return {
      told: undefined,
      isStepAhead: root === undefined || whole?.isOver === false,
      differs: true,
    };

  const step = stepsThatTell(story.steps, place.tells)[place.repeat];
  if (step === undefined) {
    // Another release may split the same story into different steps, one of which may show the same
    // cluster.
    const reached = story.steps.findLastIndex((each) => each.atMs <= atMs);
    const same = story.steps.findLastIndex((each) => each.atMs <= atMs && !differsAt(each.atMs));
    return {
      told: { root: story.root, step: 1 + Math.max(0, same === -1 ? reached : same) },
      isStepAhead: !story.isOver,
      differs: same === -1 && differsAt(atMs),
    };
  }

  return {
    told: { root: story.root, step: story.steps.indexOf(step) + 1 },
    isStepAhead: false,
    differs: differsAt(step.atMs),
  };
}

const stepsThatTell = (steps: readonly StoryStep[], key: string): readonly StoryStep[] =>
  steps.filter(({ sentence }) => sentence.key === key);
