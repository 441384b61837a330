// Handles what Terrarium can't know about an image. A step that needs an unknown file, variable,
// program or option counts as a success, and the trace records that (decision 25). This applies to
// what a pod declares, never to what a user types.
import { saysNotSimulated } from '#lib/not-simulated.ts';
import type { ExitCode, Host } from '#kernel/host.ts';
import type { AssumedEvent } from '#wire/assumed-event.ts';
import { type ImageFacts, imageVariable, isForeign, readImageFacts } from './image-facts.ts';

/**
 * The prefix of the log line for a step that was assumed to succeed. A parent shell uses it to
 * detect this.
 */
const notJudged = 'stand-in: not judged: ';

/** The `server` header of a response whose content Terrarium invented. */
export const madeUpServer = 'stand-in';

/** Traces what was assumed about the host's container. It does nothing outside a pod. */
export function traceAssumed(host: Host, what: AssumedEvent['what'], subject: string): void {
  const declared = readImageFacts(host.env)?.declaredBy;
  if (declared !== undefined)
    host.trace.emit<AssumedEvent>({ type: 'workload.assumed', ...declared, what, subject });
}

/** The tail of a step's standard error. */
export class ErrorTail {
  all = '';
  last = '';

  /** Returns a writer that also records the text. */
  tap(write: (text: string) => void): (text: string) => void {
    return (text) => {
      this.all = (this.all + text).slice(-4096);
      this.last = text;
      write(text);
    };
  }
}

const byProcess = new WeakMap<Host['tasks'], Guesses | undefined>();

/** Undefined where the rule doesn't apply: on a machine, and in a command that a user typed. */
export function guessesOf(host: Host): Guesses | undefined {
  if (host.env[imageVariable] !== undefined && !byProcess.has(host.tasks)) {
    const facts = readImageFacts(host.env);
    byProcess.set(host.tasks, facts?.declaredBy && new Guesses(host, facts));
  }

  return byProcess.get(host.tasks);
}

/**
 * Tracks one process's guesses. A guess propagates as in taint analysis: to the variables and files
 * that its step writes, and to the branches that its step selects.
 */
export class Guesses {
  readonly facts: ImageFacts;
  /** The number of branches that were selected by a guess. */
  branches = 0;
  /** Whether a guess selected the current branch. */
  isInGuessedBranch = false;
  /** A guess may have skipped an `exit`, `return` or `break`. */
  mayHaveMissedExit = false;
  /** Whether the last step failed for a known reason. */
  endedInFact = false;
  /** The outcome of some step depends on a guess. */
  hasAssumed = false;
  /** The container's long-running program has been started. */
  hasServed = false;
  readonly #host: Host;
  /** The variables (`$NAME`) and files whose content depends on a guess, with that guess. */
  readonly #tainted = new Map<string, string>();
  readonly #logged = new Set<string>();
  #count = 0;
  #countAtStep = 0;
  #subject = '';
  #branchSubject = '';

  constructor(host: Host, facts: ImageFacts) {
    this.#host = host;
    this.facts = facts;
  }

  /** Whether the image may contain files, variables and programs that we don't know about. */
  get isForeign(): boolean {
    return isForeign(this.facts);
  }
  /** Whether the running step has needed a guess so far. */
  get isStepGuessed(): boolean {
    return this.#count > this.#countAtStep;
  }

  /** Records that the running step needs `subject`, which is unknown to us. */
  guess(subject: string): void {
    this.#count++;
    this.#subject = subject;
  }

  /**
   * Starts a step. The returned function ends it, and returns whether its status depends on a
   * guess.
   */
  beginStep(): (code: ExitCode) => boolean {
    const [outer, own] = [this.#countAtStep, this.#count];
    this.#countAtStep = own;
    this.endedInFact = false;
    return (code) => {
      const isGuessed = this.#count > own && !this.endedInFact;
      this.#countAtStep = outer;
      this.endedInFact = code !== 0 && !isGuessed;
      return isGuessed;
    };
  }

  /** Records that the latest guess determines which branch runs. */
  chooseBranch(): void {
    this.branches++;
    this.isInGuessedBranch = true;
    this.#branchSubject = this.#subject;
    this.#assume();
  }

  /** `exit`, `return` and `false` fail intentionally, unless a guess led to them. */
  failOnPurpose(): void {
    if (this.isInGuessedBranch || this.mayHaveMissedExit) this.guess(this.#branchSubject);
  }

  /** Treats the step that just failed as a success. */
  forgive(): void {
    this.#assume();
    if (this.#logged.has(this.#subject)) return;
    this.#logged.add(this.#subject);
    this.#host.output.error(
      `${notJudged}this step needs ${this.#subject}, which Terrarium cannot know, so it counts as a success\n`,
    );
  }

  #assume(): void {
    this.hasAssumed = true;
    traceAssumed(this.#host, 'step', this.#subject);
  }

  /** Records that the running step writes a variable (`$NAME`) or a file. */
  write(name: string): void {
    if (this.isStepGuessed) this.#tainted.set(name, this.#subject);
    else if (this.isInGuessedBranch) this.#tainted.set(name, this.#branchSubject);
    else this.#tainted.delete(name);
  }

  /** Records that the running step reads a variable (`$NAME`) or a file. */
  read(name: string): void {
    const subject = this.#tainted.get(name);
    if (subject !== undefined) this.guess(subject);
  }

  /** Whether the real container may have a file at this absolute path, even though ours doesn't. */
  mayExist(path: string): boolean {
    const { disk } = this.#host;
    const { expected, removedFiles } = this.facts;
    const holds = (folder: string) => `${path}/`.startsWith(`${folder.replace(/\/$/, '')}/`);
    if (disk.exists(path) || removedFiles?.includes(path) === true) return false;
    if (expected?.configMapPaths?.some(holds) === true) return false;

    // A Secret without keys is a placeholder for an operator to fill in.
    const secret = expected?.secretPaths?.find(holds);
    if (secret !== undefined) return !disk.list(secret).some((file) => !file.includes('/.'));
    return this.isForeign || ['/proc', '/sys'].some(holds);
  }

  /**
   * Checks a program's errors for an unsupported feature, or for a file that the real image may
   * have.
   */
  readErrors(
    [program = '', ...operands]: readonly string[],
    errors: ErrorTail,
    code: ExitCode,
    toPath: (word: string) => string,
  ): void {
    // On failure, check only the last error. A server may report an unsupported feature at startup,
    // and fail later for an unrelated reason.
    const text = code === 0 ? errors.all : errors.last;
    if (saysNotSimulated(text) || errors.all.includes(notJudged))
      return this.guess(`the real ${program.replace(/^.*\//, '')}`);
    if (text === '' || /permission denied|read-only file system/i.test(text)) return;

    const saysMissing = /no such file|nonexistent|is not a directory/i.test(text);
    const file = operands
      .map((word) => word.replace(/^--?[\w-]+=/, ''))
      .filter((word) => word.startsWith('/') || (saysMissing && /^[\w.]/.test(word)))
      .find((word) => text.includes(word) && this.mayExist(toPath(word)));
    if (file !== undefined) this.guess(file);
  }
}
