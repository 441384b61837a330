// The shells that the user types into. Each terminal has one `shell-session` process, which is
// started on the first line and restarted after a crash. Input is sent the way a real terminal
// sends it: lines, ^D to end input, ^C to interrupt, and ^\ to quit the running command.
import type { Command, TerminalPlace } from '#actions/command.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { Mailbox, ProcessHandle } from '#kernel/host.ts';
import type { TraceEvent, World } from '#kernel/world.ts';
import type { ShellEvent } from '#programs/tools/shell/events.ts';
import { findEditor, type EditorEvent, type EditorReplyEvent } from '#wire/editor.ts';
import { canFetchCode, fetchedCode } from '#wire/terminal-codes.ts';
import { PrintedSum } from '../links/printed-sum.ts';
import { maxPrintedLength } from './opening.ts';
import type { TerminalOutput } from '../protocol.ts';

const endOfInput = '\u0004';
const interruptKey = '\u0003';
const quitKey = '\u001c';

interface Shell {
  readonly place: TerminalPlace;
  readonly process: ProcessHandle;
  readonly input: Mailbox<string>;
  /** Runs one command in parallel with the terminal's own shell. */
  readonly isBeside: boolean;
}

const maxOutputs = 4000;
const maxJoinedLength = 100_000;
/**
 * Commands sent by buttons don't wait for a command that has been running this long (in virtual
 * time).
 */
const longRunningMs = 2000;

/** The process name of a terminal's shell. */
export const shellName = ({ terminal }: TerminalPlace): string =>
  terminal === undefined ? 'shell' : `terminal${terminal}`;
const isSame = (a: TerminalPlace, b: TerminalPlace): boolean =>
  a.machine === b.machine && a.terminal === b.terminal;

export class Terminals {
  readonly outputs: TerminalOutput[] = [];
  readonly printed = new PrintedSum();
  /** How many outputs there have been, before any were joined or dropped. */
  outputCount = 0;
  /** Called with everything that programs print, as they print it. */
  onPrint: ((place: TerminalPlace, text: string) => void) | undefined;
  /** Like `onPrint`, but also passes the stream. Stories use it to show a command's output. */
  onOutput: ((place: TerminalPlace, stream: 'stdout' | 'stderr', text: string) => void) | undefined;
  private fresh: TerminalOutput[] = [];
  /** The total length of the text in `outputs`. */
  private length = 0;
  private readonly world: World;
  /** The running shells, ordered by their latest input. The most recent is last. */
  private shells: readonly Shell[] = [];

  constructor(world: World) {
    this.world = world;
  }

  /** Whether `take` would return anything. */
  get hasOutput(): boolean {
    return this.fresh.length > 0;
  }

  /** Whether any terminal is running a command. */
  get isBusy(): boolean {
    return this.shells.some(
      (shell) =>
        shell.process.exit === undefined && (shell.isBeside || this.busyMs(shell) !== undefined),
    );
  }

  take(): readonly TerminalOutput[] {
    if (this.fresh.length === 0) return none;

    const fresh = this.fresh;
    this.fresh = [];
    return fresh;
  }

  private show(
    { machine, terminal }: TerminalPlace,
    content: Omit<TerminalOutput, keyof TerminalPlace>,
  ): void {
    const isPrinted = content.kind === 'stdout' || content.kind === 'stderr';
    const text = isPrinted ? content.text.slice(-maxPrintedLength / 2) : content.text;
    const output = { machine, ...definedFields({ terminal }), ...content, text };
    this.printed.add(this.world.nowMs, text);
    this.length += text.length;
    this.outputCount++;

    const last = this.fresh.at(-1);
    if (
      isPrinted &&
      last?.kind === output.kind &&
      isSame(last, output) &&
      last.text.length < maxJoinedLength
    ) {
      const joined = { ...last, text: last.text + text };
      this.fresh[this.fresh.length - 1] = joined;
      this.outputs[this.outputs.length - 1] = joined;
    } else {
      this.fresh.push(output);
      this.outputs.push(output);
    }

    if (this.outputs.length > maxOutputs || this.length > maxPrintedLength) this.dropOldest();
  }

  /**
   * Trims the history. From output that the page hasn't consumed yet, only printed text is dropped,
   * because the page needs the rest to track the state of its terminals.
   */
  private dropOldest(): void {
    const { outputs } = this;
    const dropped = new Set<TerminalOutput>();
    for (const output of outputs.slice(0, -1)) {
      if (
        outputs.length - dropped.size <= 0.75 * maxOutputs &&
        this.length <= 0.75 * maxPrintedLength
      )
        break;
      dropped.add(output);
      this.length -= output.text.length;
    }

    outputs.splice(0, dropped.size);
    this.fresh = this.fresh.filter(
      (output) => !dropped.has(output) || (output.kind !== 'stdout' && output.kind !== 'stderr'),
    );
  }

  /** The terminal's own shell, or a new parallel one. */
  private shell(place: TerminalPlace, isBeside = false, copyOf?: number): Shell {
    const running = this.shells.filter(({ process }) => process.exit === undefined);
    const own = isBeside
      ? undefined
      : running.find((each) => !each.isBeside && isSame(each.place, place));
    const shell = own ?? this.start(place, isBeside, copyOf);
    this.shells = [...running.filter((each) => each !== shell), shell];
    return shell;
  }

  private snapshotOf(machine: string, terminal: number): unknown {
    const original = terminal === 1 ? { machine } : { machine, terminal };
    return this.world.view(machine, shellName(original), 'snapshot');
  }

  private start(place: TerminalPlace, isBeside: boolean, copyOf: number | undefined): Shell {
    const snapshot = copyOf === undefined ? undefined : this.snapshotOf(place.machine, copyOf);
    const input = this.world.mailbox<string>();
    const process = this.world.spawn(place.machine, {
      program: 'shell-session',
      name: shellName(place),
      args: typeof snapshot === 'string' ? [snapshot] : [],
      privileged: true,
      input,
      env: {
        HOME: '/root',
        USER: 'root',
        HOSTNAME: place.machine,
        TERM: 'xterm',
        PATH: '/usr/local/bin:/usr/bin:/bin',
      },
      onOutput: (kind, text) => {
        this.show(place, { kind, text });
        this.onPrint?.(place, text);
        this.onOutput?.(place, kind, text);
      },
    });

    return { place, process, input, isBeside };
  }

  /**
   * How long the shell's current command has been running, or undefined at the prompt. It is read
   * from the world, so that a replay gets the same value.
   */
  private busyMs({ place, process }: Shell): number | undefined {
    const sinceMs = this.world.view(place.machine, process.name, 'busySinceMs');
    return typeof sinceMs === 'number' ? this.world.nowMs - sinceMs : undefined;
  }

  /**
   * Runs a command with optional stdin. If the shell is busy with a long-running command (`kubectl
   * get pods -w`), the new one runs in parallel, as if in a second window.
   */
  run({ line, stdin, mayFetch, copyOf, ...place }: Command & { readonly do: 'run' }): void {
    const busyMs = this.busyMs(this.shell(place, false, copyOf));
    const isBeside = busyMs !== undefined && (stdin !== undefined || busyMs >= longRunningMs);
    if (busyMs !== undefined && !isBeside) return this.type(place, `${line}\n`);

    const { input } = this.shell(place, isBeside);
    input.put(`${mayFetch === true ? canFetchCode : ''}${line}\n`);
    if (stdin !== undefined) {
      input.put(stdin.endsWith('\n') || stdin === '' ? stdin : `${stdin}\n`);
      input.put(endOfInput);
    }

    if (isBeside) input.close();
  }

  /**
   * Sends typed text to a shell. It's echoed here if a command is running. At the prompt, the shell
   * echoes the line when it reads it.
   */
  type(place: TerminalPlace, text: string): void {
    const shell = this.shell(place);
    const shown = text.replaceAll(endOfInput, '');
    if (shown !== '' && this.busyMs(shell) !== undefined)
      this.show(place, { kind: 'typed', text: shown });
    shell.input.put(text);
  }

  /** Resumes a shell that is waiting for the page to download a URL. */
  answerFetch(place: TerminalPlace): void {
    this.shell(place).input.put(fetchedCode);
    this.show(place, { kind: 'fetched', text: '' });
  }

  interrupt(place: TerminalPlace, isForced: boolean): void {
    this.shell(place).input.put(isForced ? quitKey : interruptKey);
  }

  /** Writes an editor's text, closes the editor, or both. */
  edit({ machine, editor, text, staysOpen, other }: Command & { readonly do: 'edit' }): void {
    findEditor(this.world, machine, editor)?.put(definedFields({ text, staysOpen, other }));
    if (other !== undefined) return;

    const kind = staysOpen === undefined ? 'edited' : 'written';
    this.showInEditor(machine, editor, { kind, text: text ?? '' });
  }

  private showInEditor(
    machine: string,
    editor: number,
    output: Pick<TerminalOutput, 'kind' | 'text' | 'reply'>,
  ): void {
    const opened = this.outputs.findLast(
      ({ edit }) => edit?.machine === machine && edit.editor === editor,
    );
    if (opened !== undefined) this.show(opened, output);
  }

  see(event: TraceEvent): void {
    const data = event.data as ShellEvent | EditorEvent | EditorReplyEvent;
    if (data.type === 'editor.opened') return this.showEditor(event.machine, data);
    if (data.type === 'editor.replied') {
      const reply = { message: data.message, ...definedFields({ text: data.text }) };
      return this.showInEditor(event.machine, data.editor, { kind: 'reply', text: '', reply });
    }

    const shell = this.shells.findLast(
      ({ place, process }) => place.machine === event.machine && process.name === event.process,
    );
    if (shell === undefined) return;

    const { place, isBeside } = shell;
    const showLine = (text: string, entry: string): void =>
      this.show(place, {
        kind: 'line',
        text,
        ...definedFields({
          historyEntry: entry === text ? undefined : entry,
          root: data.type === 'shell.line' ? event.id : undefined,
        }),
        ...(isBeside ? { isBeside } : {}),
      });
    if (data.type === 'shell.line')
      showLine(data.typed ?? data.line.slice(data.line.lastIndexOf('\n') + 1), data.line);
    else if (data.type === 'shell.fetch') this.show(place, { kind: 'fetch', text: data.url });
    else if (data.type === 'shell.more') {
      showLine(data.line, '');
      this.show(place, { kind: 'exit', text: '', prompt: data.prompt });
    } else if (data.type === 'shell.done' && !isBeside)
      this.show(place, { kind: 'exit', text: '', exitCode: data.exitCode, prompt: data.prompt });
  }

  /**
   * An editor may run over ssh or in a container, so its machine doesn't identify its terminal. It
   * opens in the busy terminal that most recently received input.
   */
  private showEditor(machine: string, { editor, what, keys, text, problem }: EditorEvent): void {
    const shell = this.shells.findLast((each) => this.busyMs(each) !== undefined);
    this.show(shell?.place ?? { machine }, {
      kind: 'edit',
      text,
      edit: { machine, editor, what, keys, ...definedFields({ problem }) },
    });
  }
}

const none: readonly TerminalOutput[] = [];
