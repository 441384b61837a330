// Records what a lesson's commands print while `play` solves it. The notes show that.
import { stripVTControlCharacters } from 'node:util';
import type { TerminalOutput } from '#session/protocol.ts';
import { commandOf } from '../actions.ts';
import { demoOf } from '../demo.ts';
import type { Action, Inline, Lesson, LessonStep } from '../lesson.ts';
import { showsOwnDemo, type CommandOutput, type Outputs } from '../notes.ts';
import { lineOf } from '../tutor/path.ts';
import { commandsOf } from '../tutor/words.ts';
import { lookupsOf } from './follow-slowly.ts';
import type { HeadlessPage } from './headless-page.ts';
import { Learner } from './learner.ts';

/** How long a command may take, in virtual milliseconds. */
const commandLimitMs = 20_000;

/** Pairs each line that a shell has read with what it printed until the next one. */
function splitByCommand(terminal: readonly TerminalOutput[]): CommandOutput[] {
  const all: { command: string; text: string }[] = [];
  const latest = new Map<string, { text: string }>();

  for (const { kind, machine, text, historyEntry = text, root } of terminal) {
    if (kind === 'line' && root !== undefined) {
      const entry = { command: historyEntry.trim(), text: '' };
      all.push(entry);
      latest.set(machine, entry);
    }

    const running = latest.get(machine);
    if (running !== undefined && (kind === 'stdout' || kind === 'stderr'))
      running.text += stripVTControlCharacters(text);
  }

  return all;
}

/** Waits until the command that was typed after the terminal's entry `since` has ended. */
function awaitPrompt(page: HeadlessPage, since = 0): void {
  page.control({ control: 'play' });
  page.pass(commandLimitMs, () => page.terminal.slice(since).at(-1)?.kind === 'exit');
}

/** A step's own demo has other commands than its solution, so it runs on a copy of the cluster. */
function recordDemo(lesson: Lesson, step: LessonStep, { run, nowMs }: HeadlessPage) {
  const learner = new Learner(lesson);
  const place = { step: lesson.steps.indexOf(step), answers: {} };
  learner.resumeWithoutTutor({ place, stepId: step.id, run, atMs: nowMs });

  const since = learner.page.terminal.length;
  if (!learner.solveStep()) throw new Error(`${lesson.id}/${step.id}: Show me fails`);
  awaitPrompt(learner.page, since);
  return splitByCommand(learner.page.terminal.slice(since));
}

const runsIn = (inlines: readonly Inline[] = []): readonly string[] =>
  inlines.flatMap((inline) => (inline.kind === 'run' ? inline.line : []));

/** Call its methods from `play`'s hooks, and `finish` afterward. */
export class OutputRecorder {
  private readonly lesson: Lesson;
  /** The commands in the order that they were sent. `shownAs` is how the notes write one, if at all. */
  private readonly sent: { section: string; line: string; shownAs: string | undefined }[] = [];
  private readonly demos = new Map<string, readonly CommandOutput[]>();

  constructor(lesson: Lesson) {
    this.lesson = lesson;
  }

  /** The solution with `a && b` as two commands, so that each has its own output. */
  actionsFor({ solution }: LessonStep): readonly Action[] {
    return solution.flatMap((action): readonly Action[] =>
      action.do === 'run' ? commandsOf(action.line).map((line) => ({ ...action, line })) : [action],
    );
  }

  beforeStep(step: LessonStep, page: HeadlessPage): void {
    const toLine = (action: Action) =>
      lineOf(commandOf(action, this.lesson, page, page.run.seed))?.trim();
    const actions = this.actionsFor(step);
    const solution = actions.flatMap((action) => toLine(action) ?? []);

    // The output of two commands would mix if the previous step's were still running.
    if (solution.length > 0 && this.sent.length > 0) awaitPrompt(page);
    this.run(step.id, lookupsOf(this.lesson, step, solution), page);
    if (showsOwnDemo(step)) this.demos.set(step.id, recordDemo(this.lesson, step, page));

    for (const action of actions) {
      const line = toLine(action);
      if (line === undefined) continue;

      // A here-document is shown as a file that is applied.
      const shown = demoOf({ demo: [], solution: [action] }).at(-1) as Action;
      this.sent.push({
        section: step.id,
        line,
        shownAs: showsOwnDemo(step) ? undefined : toLine(shown),
      });
    }
  }

  afterStep({ id }: LessonStep, page: HeadlessPage): void {
    this.run(id, runsIn(this.lesson.prose['en']?.steps[id]?.texts['seen']), page);
  }

  /** The whole output of every command. */
  finish(page: HeadlessPage): Outputs {
    if (this.sent.length > 0) awaitPrompt(page);

    const printed = splitByCommand(page.terminal);
    const outputs: Record<string, CommandOutput[]> = {};
    for (const { section, line, shownAs } of this.sent) {
      const at = printed.findIndex(({ command }) => command === line);
      if (at < 0) throw new Error(`${this.lesson.id}/${section}: no shell has read "${line}"`);

      const [{ text }] = printed.splice(at, 1) as [CommandOutput];
      if (shownAs !== undefined) (outputs[section] ??= []).push({ command: shownAs, text });
    }

    for (const [section, demo] of this.demos) (outputs[section] ??= []).push(...demo);
    return outputs;
  }

  private run(section: string, lines: readonly string[], page: HeadlessPage): void {
    for (const line of lines) {
      const since = page.terminal.length;
      this.sent.push({ section, line, shownAs: line });
      page.do({ do: 'run', machine: 'laptop', line });
      awaitPrompt(page, since);
    }
  }
}
