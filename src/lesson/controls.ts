// The page controls and map elements that a lesson has introduced so far. The page shows only
// those.
import type { Part } from '#scene/map/focus.ts';
import type { Lesson, LessonControl, LessonStep, MapDetail } from './lesson.ts';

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

/** How much of the stage the terminal gets. The picture has the rest. */
export type TerminalSize = 'small' | 'medium';

/** The terminal is small unless the step is about reading more than a few lines of output. */
export function terminalSizeAt({ steps }: Lesson, index: number): TerminalSize {
  const step = steps[index];
  const lines = step?.solution.flatMap((action) => (action.do === 'run' ? action.line : [])) ?? [];
  const pictures = steps.slice(0, index + 1).flatMap(({ staging }) => staging.picture ?? []);
  if (pictures.at(-1) === 'terminal' && lines.length > 0) return 'medium';
  // An election's circle doesn't fit above a larger terminal.
  if (pictures.at(-1) === 'election') return 'small';

  const readsOutput = step?.checks.some(({ body }) => 'texts' in body) === true;
  const isBrief = lines.some((line) => /\b(curl|printenv|can-i|whoami)\b| -- (cat|ls) /.test(line));

  return readsOutput && !isBrief && step.staging.holds === undefined ? 'medium' : 'small';
}
