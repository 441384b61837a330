// Follows a lesson's own text and solution at a beginner's pace. The tutor must have nothing to say.
import type { Lesson, LessonStep } from '../lesson.ts';
import { lineOf, movesOf } from '../tutor/path.ts';
import { settleTimeoutMs } from '../tutor/rehearsal.ts';
import { commandsOf } from '../tutor/words.ts';
import { inEnglish } from './in-english.ts';
import { Learner } from './learner.ts';

/** The virtual time that the learner takes before each command. */
const readingMs = 40_000;

const opensEditor = (line: string): boolean => / (vi|edit) /.test(line);

/** The commands that the step's text offers to look something up. The solution doesn't need them. */
export function lookupsOf({ prose }: Lesson, step: LessonStep, solution: readonly string[]) {
  const offered = (prose['en']?.steps[step.id]?.blocks ?? [])
    .flatMap((block) => (block.kind === 'paragraph' ? block.inlines : []))
    .flatMap((inline) => (inline.kind === 'run' ? inline.line : []));
  // The other commands of such a step come after the edit.
  if (offered.some(opensEditor)) return [];

  return offered.filter((line) => !commandsOf(line).every((each) => solution.includes(each)));
}

function* followStep(learner: Learner, step: LessonStep): Iterable<string> {
  const { machine, page } = learner;
  const warnings = new Set<string>();
  const isOver = (): boolean => {
    const { reply, remark, detour, deadEnd } = machine.state.advice;
    const warning = reply ?? (inEnglish(remark ?? detour) || deadEnd);
    if (warning !== undefined) warnings.add(warning);
    return machine.state.step?.done === true;
  };

  const moves = movesOf(machine.lesson, step, page, page.run.seed);
  const solution = moves.flatMap(({ command }) => lineOf(command) ?? []);
  for (const line of lookupsOf(machine.lesson, step, solution)) {
    learner.type(line);
    learner.pass(readingMs, isOver);
  }

  for (const { command, waitMs } of moves) {
    // A slowed step is meant to be watched, and its time passes a hundred times slower.
    if (command !== undefined && step.speed === undefined) learner.pass(readingMs, isOver);
    if (command !== undefined) learner.perform(command, Math.max(30_000, waitMs));
    learner.pass(waitMs, () => isOver() || machine.state.step?.trial === 'wanted');
  }

  learner.pass(settleTimeoutMs(step), () => isOver() || machine.state.step?.trial === 'wanted');
  if (machine.state.step?.trial === 'wanted') machine.check();
  if (!isOver()) warnings.add('the solution did not work');
  for (const warning of warnings) yield `${step.id}: ${warning}`;
}

/** Each finding is `step: what the tutor said`. */
export function* followSlowly(lesson: Lesson): Iterable<string> {
  const learner = new Learner(lesson);
  learner.machine.open();
  for (const step of lesson.steps) {
    learner.awaitStep();
    if (step.checks.length > 0) yield* followStep(learner, step);
    if (!learner.solveStep()) return;
    learner.machine.nextStep();
  }
}
