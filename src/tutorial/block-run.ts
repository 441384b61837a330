// One run of one block: its output so far, and how it ended.
import { saysNotSimulated } from '#lib/not-simulated.ts';
import type { EventId } from '#kernel/host.ts';
import type { TerminalState } from './terminal-state.ts';

export interface BlockState {
  /** Plain text, without terminal codes. */
  readonly output: string;
  /** Undefined while a command is running. Afterward, the first nonzero exit code, or 0. */
  readonly exitCode: number | undefined;
  /** Whether the block has opened an editor or a prompt in the terminal. */
  readonly isInteractive: boolean;
  /** Whether something wasn't simulated. A real failure outranks that. */
  readonly isNotSimulated: boolean;
  /** The add-ons that were started for this block. */
  readonly addOns?: readonly string[];
  /** Unknown images that have started to run. Nothing says that they really exist. */
  readonly standIns?: readonly string[];
}

const maxOutputLength = 100_000;
const maxMessageLength = 4000;
const clearScreen = '\u001b[2J';
const terminalCodes =
  /\u001b\[[\d;?]*[A-Za-z]|\u001b\][^\u0007\u001b]*(\u0007|\u001b\\)|[^\P{Cc}\n\t]/gu;
/** The shell's exit code for Ctrl-C. */
const interrupted = 130;

export const withoutTerminalCodes = (text: string): string => text.replace(terminalCodes, '');

/**
 * Whether a command failed because of something that we don't simulate. It's the last message that
 * counts, because a warning about an unsupported field can come before a real error.
 */
function endsWithRefusal(output: string): boolean {
  const messages = withoutTerminalCodes(output)
    .split('\n')
    .filter(
      (line) => !/^(command terminated with |pod .* (deleted|terminated)|See '|\s*$)/.test(line),
    );
  const last = messages.at(-1) ?? '';

  return saysNotSimulated(last) && !last.startsWith('Warning:');
}

/** Whether exit code 1 is an answer and not an error: files differ, or an action isn't allowed. */
function isAnswer(line: string, output: string): boolean {
  if (/^((kubectl|k) )?diff [^;|&]*$/.test(line)) return true;
  return /\bauth can-i [^;|&]*$/.test(line) && /^no( - .*)?$/m.test(withoutTerminalCodes(output));
}

export class BlockRun {
  /** The root event of each command, for its story. */
  readonly events: EventId[] = [];
  /** The terminals in which its commands are still running, with the end of each one's output. */
  readonly terminals = new Map<TerminalState, string>();
  isStopped = false;
  /** The first nonzero exit code. */
  failure: number | undefined;
  /** The first exit code that an unsupported feature doesn't explain. */
  private realFailure: number | undefined;
  private readonly addOns: string[] = [];
  private readonly standIns: string[] = [];
  private output = '';
  private isInteractive = false;
  private hasSentAll = false;
  private readonly onChange: () => void;

  constructor(onChange: () => void = () => undefined) {
    this.onChange = onChange;
  }

  get state(): BlockState {
    const hasEnded = this.hasSentAll && this.terminals.size === 0;
    return {
      output: this.output,
      exitCode: hasEnded ? (this.realFailure ?? this.failure ?? 0) : undefined,
      isInteractive: this.isInteractive,
      isNotSimulated: this.realFailure === undefined && saysNotSimulated(this.output),
      addOns: this.addOns,
      standIns: this.standIns,
    };
  }

  print(text: string): void {
    const screen = (this.output + text).split(clearScreen).at(-1) ?? '';
    this.output = withoutTerminalCodes(screen).slice(-maxOutputLength);
    this.onChange();
  }

  /** Collects the terminal's output until the command `line` exits, or until `detach`. */
  attach(terminal: TerminalState, line: string): void {
    this.terminals.set(terminal, '');
    terminal.onPrint = (text) => {
      this.terminals.set(terminal, (this.terminals.get(terminal) + text).slice(-maxMessageLength));
      this.print(text);
    };

    terminal.onExit = () => {
      const isOk = terminal.exitCode === 1 && isAnswer(line, this.terminals.get(terminal) ?? '');
      this.detach(terminal, isOk ? 0 : terminal.exitCode);
    };
  }

  detach(terminal: TerminalState, exitCode: number): void {
    const output = this.terminals.get(terminal);
    if (output === undefined) return;

    this.terminals.delete(terminal);
    terminal.onPrint = terminal.onExit = undefined;
    if (this.isStopped) this.failure ??= interrupted;
    else if (exitCode !== 0) {
      this.failure ??= exitCode;
      if (!endsWithRefusal(output)) this.realFailure ??= exitCode;
    }

    this.setInteractive(terminal.innerPrompt !== undefined);
  }

  noteAddOn(name: string): void {
    this.addOns.push(name);
    this.onChange();
  }

  noteStandIn(image: string): void {
    this.standIns.push(image);
    this.onChange();
  }

  setInteractive(isInteractive: boolean): void {
    this.isInteractive = isInteractive;
    this.onChange();
  }

  /** Called when the cluster rejects a command. */
  fail(message: string): void {
    for (const terminal of this.terminals.keys()) this.detach(terminal, 1);
    this.failure ??= 1;
    this.realFailure ??= 1;
    this.print(`${message}\n`);
  }

  /** Signals that no more commands will follow. */
  finish(): void {
    if (this.isStopped) this.failure ??= interrupted;
    this.hasSentAll = true;
    this.onChange();
  }
}
