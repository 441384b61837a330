// The page controls and map elements that a lesson has introduced so far. The page shows only
// those.
import type { Part } from '#scene/draw/map/focus.ts';
import type { Lesson, LessonControl, LessonStep, MapDetail } from './lesson.ts';
import { tourId } from './lesson.ts';

/**
 * A step introduces the controls listed in its `controls`, and the tools that its solution needs.
 */
function introducedBy({ staging, solution, speed }: LessonStep): readonly LessonControl[] {
  const controls = staging.controls.filter((name) => name !== 'health');
  const usesFile = solution.some(
    (action) => action.do === 'apply' || (action.do === 'run' && /\.ya?ml\b/.test(action.line)),
  );
  if (usesFile) controls.push('files');
  if (solution.some((action) => action.do === 'traffic')) controls.push('browser');
  if (speed !== undefined) controls.push('time');
  return controls;
}

/**
 * The controls at a step. Each stays visible once introduced, except the health line, which appears
 * only in steps that request it.
 */
export function controlsAt(lesson: Lesson | undefined, index: number): ReadonlySet<LessonControl> {
  if (lesson === undefined) return new Set();

  const controls = new Set(lesson.steps.slice(0, index + 1).flatMap(introducedBy));
  if (lesson.steps[index]?.staging.controls.includes('health') === true) controls.add('health');
  return controls;
}

/** How much of the cluster Machines draws at a step. Outside a lesson it draws everything. */
export function detailAt(lesson: Lesson | undefined, index: number): MapDetail {
  const named = lesson?.steps.slice(0, index + 1).flatMap(({ staging }) => staging.draws ?? []);
  return named?.at(-1) ?? 'programs';
}

/** The parts of the map that each level of detail draws. Undefined is all of them. */
export const partsOfDetail: Readonly<Record<MapDetail, readonly Part[] | undefined>> = {
  hosts: ['hosts'],
  agents: ['hosts', 'agents'],
  workers: ['workers'],
  machines: ['masters', 'workers'],
  programs: undefined,
};

export const hasCommand = ({ solution }: LessonStep): boolean =>
  solution.some((action) => action.do === 'run' || action.do === 'apply');

/** Whether the learner has needed the terminal by this step. Until then, the card has its room. */
export const hasTerminalAt = ({ id, steps }: Lesson, index: number): boolean =>
  id !== tourId && steps.slice(0, index + 1).some(hasCommand);
