// Finds the mutations of a lesson's solutions that still complete their step. Each one is either
// another correct solution, or shows that a goal accepts too much.
import { sameData } from '#scene/record/diff.ts';
import type { Lesson } from '../lesson.ts';
import { movesOf, type SolutionCommand } from '../tutor/path.ts';
import { createDice } from '../variants.ts';
import { makeMistakes, surroundingsOf, type Mistake } from './mistakes.ts';
import { play } from './play.ts';
import { StepCopy } from './step-copy.ts';

/** The other kinds are slips, such as a typo. Where one does no harm, the tick is right. */
const misunderstandings: readonly Mistake['kind'][] = [
  'name',
  'more',
  'fewer',
  'namespace',
  'target',
  'command',
];

const countFiles = (moves: readonly SolutionCommand[]): number =>
  moves.filter(({ command }) => command?.do === 'run' && command.file !== undefined).length;

/** Each finding is `step: mutation`. Those that the step lists in `also` are left out. */
export function findTicks(lesson: Lesson, seed: number): readonly string[] {
  const roll = createDice(seed);
  const found: string[] = [];
  play(lesson, {
    onStepStart(step, page) {
      const start = { run: page.run, atMs: page.nowMs };
      const [moves = [], ...others] = [step.solution, ...step.also].map((solution) =>
        movesOf(lesson, { ...step, solution }, page, start.run.seed),
      );
      const listed = others.map((other) => other.map(({ command }) => command));

      for (const mistake of makeMistakes(moves, surroundingsOf(page, roll))) {
        const commands = mistake.moves.map(({ command }) => command);
        if (!misunderstandings.includes(mistake.kind)) continue;
        // A learner who is only told to apply a file doesn't edit it.
        if (countFiles(mistake.moves) > countFiles(moves)) continue;
        if (listed.some((each) => sameData(each, commands))) continue;

        const copy = new StepCopy(lesson, lesson.steps.indexOf(step), start);
        for (const move of mistake.moves) copy.perform(move);
        copy.check();
        if (copy.state.done) found.push(`${step.id}: ${mistake.kind} ${mistake.what}`);
      }
    },
  });

  return found;
}
