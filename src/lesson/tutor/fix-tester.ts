// Runs the tutor's candidate fixes on a copy of the cluster, and picks the one that helps most.
import type { Command } from '#actions/command.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { LearnerCommand } from '#session/protocol.ts';
import type { TimedRun } from '../actions.ts';
import { rehearse, settleTimeoutMs } from './rehearsal.ts';
import type { RehearsalResult, Rehearsing, StepInProgress } from './rehearsal.ts';
import type { Fix } from './remark.ts';

/** Each candidate costs a replay of the whole run. */
const maxCandidates = 3;

/** The learner's situation, which a fix has to improve. */
export interface Baseline extends StepInProgress {
  readonly now: TimedRun;
  readonly lastTurn: LearnerCommand;
  /** The ids of the goals that stay unmet without a fix. */
  readonly openGoals: readonly string[];
}

/** Uses the learner's own terminal, with its directory, variables and ssh session. */
function commandOfFix({ line, file }: Fix, lastInput: Command | undefined): Command {
  const { machine = 'laptop', terminal } = lastInput?.do === 'run' ? lastInput : {};
  return { do: 'run', machine, line, ...definedFields({ terminal, file }) };
}

/** The candidate that works and leaves the fewest goals unmet. The earlier one wins a tie. */
export function* findWorkingFix(
  candidates: readonly Fix[],
  baseline: Baseline,
): Rehearsing<Fix | undefined> {
  const distinct = candidates.filter(
    (fix, at) => candidates.findIndex((each) => isSameFix(each, fix)) === at,
  );

  let best: { readonly fix: Fix; readonly openCount: number } | undefined;
  for (const fix of distinct.slice(0, maxCandidates)) {
    const result = yield* tryFix(fix, baseline);
    if (!helps(fix, result, baseline)) continue;

    const openCount = result.openGoals.length;
    if (openCount === 0) return fix;
    if (best === undefined || openCount < best.openCount) best = { fix, openCount };
  }

  return best?.fix;
}

const isSameFix = (a: Fix, b: Fix): boolean => a.line === b.line && a.file?.text === b.file?.text;

function tryFix(fix: Fix, baseline: Baseline): Rehearsing<RehearsalResult> {
  const { lesson, step, now, lastTurn } = baseline;
  const command = commandOfFix(fix, now.run.inputs[lastTurn.input]?.command);
  const inputs = [...now.run.inputs, { atMs: now.atMs + 1, command }];
  const to = { run: { ...now.run, inputs }, atMs: now.atMs + settleTimeoutMs(step) };

  // In a task, choosing advice by its goals would be a hint.
  const judged = lesson.task === undefined ? step : { ...step, checks: [] };
  return rehearse({ ...baseline, step: judged }, to, { fromMs: now.atMs, awaitsCommand: true });
}

function helps(fix: Fix, { turns, openGoals }: RehearsalResult, baseline: Baseline): boolean {
  const { lesson, step } = baseline;
  const breaksGoal = step.checks.some(
    ({ id, never }) => never && openGoals.includes(id) && !baseline.openGoals.includes(id),
  );
  if (breaksGoal) return false;

  const succeeded = turns.length > 0 && turns.every(({ exitCode }) => exitCode === 0);
  if (lesson.task !== undefined) return succeeded && fix.needs === 'success';

  const isCloser = baseline.openGoals.some((id) => !openGoals.includes(id));
  // Some steps ask for a command that fails.
  if (isCloser && openGoals.length === 0) return true;
  return succeeded && (fix.needs === 'success' || isCloser);
}
