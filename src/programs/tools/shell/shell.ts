// Runs parsed shell scripts: lists, pipelines, simple commands and jobs. Holds the state that they
// change.
import { reportIfBug } from '#kernel/bugs.ts';
import { guessesOf, type Guesses } from '#images/guesses.ts';
import type { ExitCode, Host, Mailbox, OperatingSystem } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { runCompound } from './compound.ts';
import { ExitShell, LoopControl, ReturnFrom } from './control.ts';
import { Expansion, ExpansionError } from './expansion.ts';
import { mayLeave, runGuessedStep } from './guessed-steps.ts';
import {
  checkDepth,
  checkForks,
  checkSize,
  HeldText,
  LimitError,
  loadOf,
  writerTo,
} from './limits.ts';
import { parseScript } from './parse.ts';
import { redirect } from './redirection.ts';
import { runSimple } from './simple-command.ts';
import type { Streams } from './streams.ts';
import {
  type Command,
  type List,
  type ListItem,
  type Pipeline,
  ShellSyntaxError,
} from './syntax.ts';
import type { Applets, Job, Shell } from './shell-api.ts';
import { osOf } from './os-of.ts';

/** Whether this is a compound command. `set -e` has already checked the commands inside it. */
const checksItself = ({ type }: Command): boolean =>
  ['if', 'for', 'count', 'while', 'case', 'group'].includes(type);

/** Runs `work`, then exits the branches that guesses chose within it. */
function* endBranch(guesses: Guesses, item: ListItem, work: Task<void>): Task<void> {
  const { isInGuessedBranch, branches } = guesses;
  try {
    yield* work;
  } finally {
    guesses.isInGuessedBranch = isInGuessedBranch;
    if (guesses.branches > branches && mayLeave(item)) guesses.mayHaveMissedExit = true;
  }
}

export class Interpreter implements Shell {
  readonly os: OperatingSystem | undefined;
  readonly guesses: Guesses | undefined;
  readonly variables = new Map<string, string>();
  readonly arrays = new Map<string, readonly string[]>();
  shadowed: Map<string, string | undefined> | undefined;
  readonly exported = new Set<string>();
  readonly functions = new Map<string, Command>();
  readonly aliases = new Map<string, string>();
  awaitedProgram: string | undefined;
  scriptName: string | undefined;
  replacement: { process?: { signal(signal: 'SIGTERM'): void } } = {};
  terminal: Mailbox<string> | undefined;
  beforeProgram: Shell['beforeProgram'];
  /** Runs before each top-level pipeline or job. Subshells don't inherit it. */
  beforeCommand: (() => void) | undefined;
  readonly traps = new Map<string, string>();
  readonly jobs: Job[] = [];
  history: string[] = [];
  readonly options = new Set<string>();
  args: readonly string[] = [];
  lastCode = 0;
  lastPid = 0;
  cwd: string;
  readonly expansion: Expansion;
  readonly foreground = new Set<{ kill(): void; readonly passesKeys?: boolean }>();
  interrupted = false;
  private readonly held: HeldText;
  private nextJob = 1;
  private depth = 0;
  private readonly inputRest = new Map<Mailbox<string>, string>();

  constructor(
    readonly host: Host,
    readonly name: string,
    readonly applets: Applets,
  ) {
    this.os = osOf(host);
    this.guesses = guessesOf(host);
    this.held = new HeldText(host);
    host.disk.showComputedFiles();
    this.expansion = new Expansion(this);
    for (const [key, value] of Object.entries(host.env)) {
      this.variables.set(key, value);
      this.exported.add(key);
    }

    this.cwd = host.env['PWD'] ?? '/';
    this.variables.set('PWD', this.cwd);
    this.exported.add('PWD');
  }

  // ------------------------------------------------ variables

  get(name: string): string | undefined {
    this.guesses?.read(/^[1-9*]$/.test(name) ? '$@' : `$${name}`);
    if (/^\d+$/.test(name))
      return name === '0' ? (this.scriptName ?? this.name) : this.args[Number(name) - 1];
    switch (name) {
      case '?':
        return String(this.lastCode);
      case '#':
        return String(this.args.length);
      case '$':
        return String(this.host.proc.pid);
      case '!':
        return this.jobs.at(-1)?.pid.toString();
      case '@':
      case '*':
        return this.args.join(' ');
      case '-':
        return [...this.options].join('');
      case 'RANDOM':
        return String(this.host.random.below(32768));
      case 'HOSTNAME':
        return this.variables.get('HOSTNAME') ?? this.host.hostname;
    }

    return this.arrays.get(name)?.[0] ?? this.variables.get(name);
  }
  /** A plain variable counts as a one-element array. */
  itemsOf(name: string): readonly string[] {
    return this.arrays.get(name) ?? [this.get(name) ?? []].flat();
  }
  setVariable(name: string, value: string, exported = false): void {
    this.countVariables(name, value);
    this.guesses?.write(`$${name}`);
    if (this.options.has('a')) this.exported.add(name);
    this.arrays.delete(name);
    this.variables.set(name, value);
    if (exported) this.exported.add(name);
  }
  /**
   * Throws LimitError if there is no space for the new value. Short values that replace short ones
   * aren't worth counting.
   */
  private countVariables(name: string, value: string): void {
    if (Math.max(value.length, this.variables.get(name)?.length ?? 0) < 4096) return;

    let length = value.length;
    for (const [other, text] of this.variables) if (other !== name) length += text.length;
    this.held.resize(length);
  }
  environment(): Record<string, string> {
    const env: Record<string, string> = {};
    for (const name of this.exported) {
      const value = this.variables.get(name);
      if (value !== undefined) env[name] = value;
    }

    env['PWD'] = this.cwd;
    return env;
  }

  /** A copy of this shell, for ( ) and $( ). */
  subshell(): Interpreter {
    const copy = new Interpreter(this.host, this.name, this.applets);
    for (const [key, value] of this.variables) copy.variables.set(key, value);
    for (const [key, items] of this.arrays) copy.arrays.set(key, items);
    for (const key of this.exported) copy.exported.add(key);
    for (const [key, value] of this.functions) copy.functions.set(key, value);
    for (const [key, value] of this.aliases) copy.aliases.set(key, value);
    for (const option of this.options) copy.options.add(option);
    copy.args = this.args;
    copy.scriptName = this.scriptName;
    copy.history = this.history;
    copy.beforeProgram = this.beforeProgram;
    copy.cwd = this.cwd;
    copy.lastCode = this.lastCode;
    copy.depth = this.depth;
    return copy;
  }

  /** Runs the subshell's work, and then releases its memory. */
  *live<T>(work: Task<T>): Task<T> {
    try {
      return yield* work;
    } finally {
      this.held.resize(0);
    }
  }

  // ------------------------------------------------ running

  /**
   * Parses and runs the text. On a syntax error or an exceeded limit, prints the error and returns
   * 2.
   */
  *runText(text: string, streams: Streams): Task<ExitCode> {
    let list: List;
    try {
      list = parseScript(text, this.aliases);
    } catch (error) {
      if (!(error instanceof ShellSyntaxError)) throw error;
      streams.err(`${this.name}: ${error.message}\n`);
      // Our parser lacks some bash syntax, and a third-party image may have a newer bash.
      if (this.guesses?.isForeign === true) this.guesses.guess(`the real ${this.name}`);
      return (this.lastCode = 2);
    }

    try {
      return yield* this.runList(list, streams);
    } catch (error) {
      if (!(error instanceof LimitError) || this.depth > 0) throw error;
      streams.err(`${this.name}: ${error.message}\n`);
      return (this.lastCode = 2);
    }
  }

  /** Runs the text as a whole process: `exit`, `return` and a stray `break` end it. */
  *runMain(text: string, streams: Streams): Task<ExitCode> {
    try {
      yield* this.runText(text, streams);
    } catch (error) {
      if (error instanceof ExitShell || error instanceof ReturnFrom) this.lastCode = error.code;
      else if (!(error instanceof LoopControl)) throw error;
    }

    const trap = this.traps.get('EXIT');
    if (trap !== undefined) {
      this.traps.delete('EXIT');

      const code = this.lastCode;
      const endedInFact = this.guesses?.endedInFact ?? false;
      try {
        yield* this.runText(trap, streams);
        this.lastCode = code;
        if (this.guesses !== undefined) this.guesses.endedInFact = endedInFact;
      } catch (error) {
        if (!(error instanceof ExitShell)) throw error;
        this.lastCode = error.code;
      }
    }

    return this.lastCode;
  }

  *runList(list: List, streams: Streams): Task<ExitCode> {
    checkDepth(this.depth);
    this.depth++;
    try {
      for (const item of list) {
        if (loadOf(this.host).needsPause(this.host.clock.nowMs())) yield* this.host.clock.sleep(1);
        if (this.interrupted) return (this.lastCode = 130);
        if (this.depth === 1) this.beforeCommand?.();
        if (item.background) yield* this.startJob(item, streams);
        else yield* this.runItem(item, streams);
      }

      return this.lastCode;
    } finally {
      this.depth--;
    }
  }

  private runItem(item: ListItem, streams: Streams): Task<void> {
    const work = this.runPipelines(item, streams);
    // A guessed branch lasts until the end of the command that contains its condition.
    return this.guesses === undefined || this.testing ? work : endBranch(this.guesses, item, work);
  }

  private *runPipelines(item: ListItem, streams: Streams): Task<void> {
    for (const { join, pipeline } of item.pipelines) {
      if (this.interrupted) {
        this.lastCode = 130;
        return;
      }

      if ((join === '&&' && this.lastCode !== 0) || (join === '||' && this.lastCode === 0))
        continue;
      if (join !== '' && this.depth === 1) this.beforeCommand?.();

      const wasTesting = this.testing;
      const isTested =
        wasTesting || pipeline.negated || item.pipelines.at(-1)?.pipeline !== pipeline;
      this.testing = isTested;
      try {
        const work = this.runPipeline(pipeline, streams);
        const listed = isTested ? 'list' : 'plain';
        const code = yield* this.guesses === undefined
          ? work
          : runGuessedStep(this, this.guesses, pipeline, wasTesting ? 'condition' : listed, work);
        this.lastCode = pipeline.negated ? Number(code === 0) : code;
      } finally {
        this.testing = wasTesting;
      }

      if (
        this.options.has('e') &&
        this.lastCode !== 0 &&
        !isTested &&
        !pipeline.commands.every(checksItself)
      )
        throw new ExitShell(this.lastCode);
    }
  }
  /** Inside a condition, `set -e` does not exit the shell. */
  private testing = false;

  *condition(list: List, streams: Streams): Task<boolean> {
    const before = this.testing;
    this.testing = true;
    try {
      return (yield* this.runList(list, streams)) === 0;
    } finally {
      this.testing = before;
    }
  }

  private *startJob(item: ListItem, streams: Streams): Task<void> {
    yield* checkForks(this.host, loadOf(this.host).forks);

    const shell = this.subshell();
    const job: Job = {
      id: this.nextJob++,
      text: item.text,
      pid: this.host.pid + this.nextJob,
      done: false,
      code: 0,
      wait: () => finished.wait(),
      kill: () => undefined,
    };
    const finished = this.host.tasks.latch();
    const quiet: Streams = {
      input: undefined,
      out: (text) => streams.out(text),
      err: (text) => streams.err(text),
    };
    const handle = this.host.tasks.spawn(
      `job ${job.id}`,
      (function* (): Task<void> {
        try {
          yield* loadOf(shell.host).fork(shell.live(shell.runItem(item, quiet)));
        } catch (error) {
          if (error instanceof ExitShell || error instanceof ReturnFrom)
            shell.lastCode = error.code;
          else if (!(error instanceof LoopControl)) {
            reportIfBug(shell.host.trace, error);
            quiet.err(`${shell.name}: ${error instanceof Error ? error.message : String(error)}\n`);
            shell.lastCode = 1;
          }
        }

        job.code = shell.lastCode;
        job.done = true;
        finished.set();
      })(),
    );

    job.kill = () => {
      for (const each of shell.foreground) each.kill();
      handle.cancel();
      job.code = 143;
      job.done = true;
      finished.set();
    };

    this.jobs.push(job);
    this.lastCode = 0;
  }

  private *runPipeline(pipeline: Pipeline, streams: Streams): Task<ExitCode> {
    if (pipeline.commands.length === 1)
      return yield* this.runCommand(pipeline.commands[0] as Command, streams);
    yield* checkForks(this.host, loadOf(this.host).forks);

    const handles = [];
    const unread = pipeline.commands.map(() => new HeldText(this.host));
    let input = streams.input;
    for (let index = 0; index < pipeline.commands.length; index++) {
      const last = index === pipeline.commands.length - 1;
      const pipe = last ? undefined : this.host.tasks.mailbox<string>();
      const shell = this.subshell();
      const own: Streams = {
        input,
        isTerminal: last && streams.isTerminal,
        out:
          pipe === undefined
            ? (text) => streams.out(text)
            : writerTo(pipe, unread[index] as HeldText),
        err: (text) => streams.err(text),
      };
      const group = this.foreground;
      const link = { kill: () => shell.interrupt() };
      group.add(link);
      handles.push(
        this.host.tasks.spawn(
          `pipe ${index}`,
          (function* (command: Command): Task<ExitCode> {
            try {
              return yield* loadOf(shell.host).fork(shell.live(shell.runCommand(command, own)));
            } catch (error) {
              if (error instanceof ExitShell || error instanceof ReturnFrom) return error.code;
              if (error instanceof LoopControl) return 0;
              reportIfBug(shell.host.trace, error);
              own.err(`${shell.name}: ${error instanceof Error ? error.message : String(error)}\n`);
              return 1;
            } finally {
              pipe?.close();
              group.delete(link);
            }
          })(pipeline.commands[index] as Command),
        ),
      );
      input = pipe;
    }

    let code = 0;
    try {
      for (const handle of handles)
        code = ((yield* handle.join()) ?? 130) || (this.options.has('p') ? code : 0);
    } finally {
      for (const each of unread) each.resize(0);
    }

    return code;
  }

  /** Ctrl-C: kills the foreground processes and aborts the line. */
  interrupt(): void {
    this.interrupted = true;
    for (const each of [...this.foreground]) each.kill();
  }

  /** Waits for `work`. In the meantime, ^C calls `kill`. */
  *inForeground<T>(kill: () => void, work: Task<T>, passesKeys = false): Task<T> {
    const link = { kill, passesKeys };
    this.foreground.add(link);
    try {
      return yield* work;
    } finally {
      this.foreground.delete(link);
    }
  }

  *runCommand(command: Command, streams: Streams): Task<ExitCode> {
    try {
      if (command.type === 'simple') return yield* runSimple(this, command, streams);

      const inner = yield* redirect(this, command.redirects, streams);
      return inner === undefined ? 1 : yield* runCompound(this, command, inner);
    } catch (error) {
      if (!(error instanceof ExpansionError)) throw error;
      streams.err(`${this.name}: ${error.message}\n`);
      return 1;
    }
  }

  /** Runs a script and returns its output without trailing newlines. */
  *capture(script: List, streams: Streams): Task<string> {
    let text = '';
    const shell = this.subshell();
    // bash does not pass `set -e` to a command substitution. dash and busybox do.
    if (this.name.endsWith('bash')) shell.options.delete('e');
    try {
      yield* this.inForeground(
        () => shell.interrupt(),
        shell.live(
          shell.runList(script, {
            input: streams.input,
            out: (more) => checkSize((text += more).length),
            err: (more) => streams.err(more),
          }),
        ),
      );
    } catch (error) {
      if (!(error instanceof ExitShell)) throw error;
      shell.lastCode = error.code;
    }

    this.lastCode = shell.lastCode;
    checkSize(text.length);
    return text.replace(/\n+$/, '');
  }

  /**
   * Reads one line from a stream, for `read`. Returns undefined at end of input. The text after the
   * line is buffered.
   */
  *readLine(input: Mailbox<string> | undefined): Task<string | undefined> {
    if (input === undefined) return undefined;

    let text = this.inputRest.get(input) ?? '';
    while (!text.includes('\n')) {
      const chunk = yield* input.take();
      if (chunk === undefined) {
        this.inputRest.delete(input);
        return text === '' ? undefined : text;
      }

      text += chunk;
    }

    const end = text.indexOf('\n');
    this.inputRest.set(input, text.slice(end + 1));
    return text.slice(0, end);
  }

  /** Returns the text that was buffered from a stream but not read, for the next reader. */
  takeRest(input: Mailbox<string>): string {
    const rest = this.inputRest.get(input) ?? '';
    this.inputRest.delete(input);
    return rest;
  }
}
