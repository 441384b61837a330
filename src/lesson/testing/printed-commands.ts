// Runs the commands that a lesson prints, and finds those that print nothing or hit a simulator
// limitation.
import type { Lesson, StepProse } from '../lesson.ts';
import type { HeadlessPage } from './headless-page.ts';
import { commandsIn, play } from './play.ts';

/** A read-only command can run after its step without affecting later steps. */
const reading =
  /^(kubectl( -n \S+)? (get|describe|logs|top|explain|auth can-i|rollout history)|helm (list|history|status))\b[^;&>]*$/;
/**
 * Matches an error that rejects the command itself, or blank lines in the middle of a table. Blank
 * lines between two objects in `describe` are fine.
 */
const broken =
  /^.*(command not found|unknown (shorthand )?(flag|command)|syntax error|invalid option).*$|\d[sm]\n{3}(?!Name:)/m;
/** A cluster without quorum only responds with a timeout. */
const answerMs = 90_000;

function printedIn(section: StepProse | undefined): readonly string[] {
  const inlines = (section?.blocks ?? []).flatMap((block) => {
    if (block.kind === 'paragraph') return block.inlines;
    return block.kind === 'list' ? block.items.flat() : [];
  });
  const lines = inlines.flatMap((inline) => (inline.kind === 'run' ? [inline.line] : []));
  return [...new Set([...lines, ...commandsIn(section)])];
}

/** Runs the command in its own terminal, and stops it if it keeps running. */
function outputOf(page: HeadlessPage, line: string, limitMs = answerMs): string {
  const place = { machine: 'laptop', terminal: 2 };
  const before = page.printed.length;
  const output = () =>
    page.printed
      .slice(before)
      .map(({ text }) => text)
      .join('');
  page.control({ control: 'play' });
  page.command({ ...place, do: 'run', line });
  page.pass(limitMs, () => output() !== '');

  const text = output();
  page.command({ ...place, do: 'interrupt', isForced: true });
  page.pass(100, () => false);
  return text;
}

/**
 * Plays the lesson. Read-only commands must print something before or after their step. The others
 * run in the solution, or else after the lesson. No command may be rejected as invalid.
 */
export function findBrokenCommands(lesson: Lesson): readonly string[] {
  const prose = lesson.prose['en'];
  const failures: string[] = [];
  const later: string[] = [];
  // A step may repair what its command shows, so the command also runs before the step.
  let printedBefore = new Set<string>();
  const runPrinted = (section: StepProse | undefined, page: HeadlessPage): void => {
    for (const line of printedIn(section)) {
      if (!reading.test(line)) later.push(line);
      else if (outputOf(page, line).trim() === '' && !printedBefore.has(line))
        failures.push(`prints nothing: ${line}`);
    }
  };

  const { page, isFinished, stuckAt } = play(lesson, {
    onStep(step, now) {
      runPrinted(prose?.steps[step.id], now);

      const next = lesson.steps[lesson.steps.indexOf(step) + 1];
      const lines = printedIn(next && prose?.steps[next.id]).filter((line) => reading.test(line));
      printedBefore = new Set(lines.filter((line) => outputOf(now, line, 2000).trim() !== ''));
    },
  });
  if (!isFinished) failures.push(`stuck at ${stuckAt}, after the printed commands`);
  runPrinted(prose?.end, page);

  const solved = lesson.steps
    .flatMap(({ solution }) => solution)
    .flatMap((action) => (action.do === 'run' ? [action.line] : []));
  for (const line of later) if (!solved.includes(line)) outputOf(page, line);
  const refusal = broken.exec(page.printed.map(({ text }) => text).join(''))?.[0];
  if (refusal !== undefined) failures.push(`the terminal shows ${JSON.stringify(refusal)}`);
  return failures;
}
