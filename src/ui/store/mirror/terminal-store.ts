// The terminals: their lines, their tabs, and the editors that are open in them. Text comes from
// the session; a button adds its equivalent shell command.
import type { TerminalPlace } from '#actions/command.ts';
import type { OpenEditor, TerminalOutput } from '#session/protocol.ts';
import type { SceneStore } from './scene-store.ts';
import {
  feedPager,
  openLine,
  withFailure,
  write,
  type PagedText,
  type TerminalEntry,
} from './terminal-screen.ts';
import { Store } from '../base/store.ts';

/** `laptop` is that machine's first terminal, and `laptop#2` is its second. */
export type TerminalId = string;
/** The Browser sends its requests as `curl` commands in a terminal that has no tab. */
export const browserTerminal: TerminalId = 'laptop#0';

/** The id of one of a machine's terminals. */
export const idOf = ({ machine, terminal }: TerminalPlace): TerminalId =>
  terminal === undefined ? machine : `${machine}#${terminal}`;
/** The inverse of `idOf`. */
export function placeOf(id: TerminalId): TerminalPlace {
  const [machine = '', terminal] = id.split('#');
  return terminal === undefined ? { machine } : { machine, terminal: Number(terminal) };
}

/**
 * `text` is the file as it was opened or last written. `turn` is new for each editor that opens, so
 * it distinguishes successive editors of one program.
 */
export type OpenEdit = OpenEditor & {
  readonly text: string;
  readonly turn: number;
  readonly reply?: TerminalOutput['reply'];
};

export interface TerminalState {
  readonly tabs: readonly TerminalId[];
  /** The terminal that has keyboard focus. */
  readonly active: TerminalId;
  /** The terminal that is shown beside the active one. */
  readonly beside: TerminalId | undefined;
  readonly entries: Readonly<Record<TerminalId, readonly TerminalEntry[]>>;
  readonly prompts: Readonly<Record<TerminalId, string>>;
  readonly busy: Readonly<Record<TerminalId, boolean>>;
  readonly edits: Readonly<Record<TerminalId, OpenEdit | undefined>>;
  readonly pagers: Readonly<Record<TerminalId, PagedText | undefined>>;
  /** The internet URL that a terminal's shell is waiting for. */
  readonly fetches: Readonly<Record<TerminalId, string | undefined>>;
  /** The commands from all terminals, oldest first. A command may span several lines. */
  readonly history: readonly string[];
}

/** The initial prompt, used until a shell reports its own. */
export const firstPrompt = (id: TerminalId): string => `root@${placeOf(id).machine}:~# `;
/** The latest prompt from the terminal's shell. */
export const promptOf = (state: TerminalState, id: TerminalId): string =>
  state.prompts[id] ?? firstPrompt(id);

const withTab = ({ tabs }: TerminalState, id: TerminalId): readonly TerminalId[] =>
  tabs.includes(id) ? tabs : [...tabs, id];

function withCommand(history: readonly string[], command: string): readonly string[] {
  return command.trim() === '' || history.at(-1) === command ? history : [...history, command];
}

function activate(
  state: TerminalState,
  id: TerminalId,
): Pick<TerminalState, 'tabs' | 'active' | 'beside'> {
  return {
    tabs: withTab(state, id),
    active: id,
    beside: state.beside === id ? state.active : state.beside,
  };
}

interface Dependencies {
  readonly scene: SceneStore;
}

/** `page.terminal`: all terminals of the page. Components read it with `useTerminal`. */
export class TerminalStore extends Store<TerminalState> {
  private readonly scene: SceneStore;
  private nextTurn = 1;
  /** Entries from all terminals are numbered in order of arrival. */
  private nextEntryId = 1;

  constructor({ scene }: Dependencies) {
    super({
      tabs: ['laptop'],
      active: 'laptop',
      beside: undefined,
      entries: {},
      prompts: {},
      busy: {},
      edits: {},
      pagers: {},
      fetches: {},
      history: [],
    });
    this.scene = scene;
  }

  /** Applies what the shells have reported, in order. */
  showOutput(outputs: readonly TerminalOutput[]): void {
    if (outputs.length > 0)
      this.setState(outputs.reduce((state, output) => this.withOutput(state, output), this.state));
  }

  private withOutput(state: TerminalState, output: TerminalOutput): TerminalState {
    const { kind, text } = output;
    const id = idOf(output);
    const withEdit = (edit: OpenEdit | undefined): TerminalState => ({
      ...state,
      edits: { ...state.edits, [id]: edit },
    });

    switch (kind) {
      case 'line': {
        const shown = this.withEntry(
          state,
          id,
          'line',
          `${output.isBeside === true ? firstPrompt(id) : promptOf(state, id)}${text}`,
          output.root,
        );
        const busy = output.isBeside === true ? state.busy : { ...state.busy, [id]: true };
        if (id === browserTerminal) return { ...shown, busy };

        const history = withCommand(state.history, output.historyEntry ?? text);
        return { ...shown, busy, history, tabs: withTab(state, id) };
      }
      case 'typed': {
        // A line typed at the prompt of a shell over ssh or in a pod is also a command.
        const isCommand = /[#$] $/.test(openLine(state.entries[id]));
        const history = isCommand ? withCommand(state.history, text.trimEnd()) : state.history;
        return { ...this.withEntry(state, id, kind, text), history };
      }
      case 'stdout': {
        const pager = feedPager(state.pagers[id], text);
        return {
          ...this.withEntry(state, id, kind, text),
          pagers: { ...state.pagers, [id]: pager },
        };
      }
      case 'fetch':
        return { ...state, fetches: { ...state.fetches, [id]: text } };
      case 'fetched':
        return { ...state, fetches: { ...state.fetches, [id]: undefined } };
      case 'exit':
        return {
          ...withEdit(undefined),
          entries: output.exitCode
            ? { ...state.entries, [id]: withFailure(state.entries[id]) }
            : state.entries,
          fetches: { ...state.fetches, [id]: undefined },
          pagers: {
            ...state.pagers,
            [id]: state.pagers[id] && { ...state.pagers[id], isGrowing: false },
          },
          prompts:
            output.prompt === undefined
              ? state.prompts
              : { ...state.prompts, [id]: output.prompt || firstPrompt(id) },
          busy: { ...state.busy, [id]: false },
        };
      case 'edit':
        return {
          ...withEdit(output.edit && { ...output.edit, text, turn: this.nextTurn++ }),
          ...activate(state, id),
        };
      case 'written':
        return withEdit(state.edits[id] && { ...state.edits[id], text, problem: undefined });
      case 'reply':
        return withEdit(state.edits[id] && { ...state.edits[id], reply: output.reply });
      case 'edited':
        return withEdit(undefined);
      default:
        return this.withEntry(state, id, kind, text);
    }
  }

  private withEntry(
    state: TerminalState,
    id: TerminalId,
    kind: TerminalEntry['kind'],
    text: string,
    root?: number,
  ): TerminalState {
    return {
      ...state,
      entries: {
        ...state.entries,
        [id]: write(state.entries[id] ?? [], kind, text, this.nextEntryId++, root),
      },
    };
  }

  /** Makes a terminal the active one, and gives it a tab if it has none. */
  choose(id: TerminalId): void {
    this.setState((state) => activate(state, id));
  }

  /** Opens another terminal on the machine. */
  addTab(machine: string): void {
    const { tabs } = this.state;
    let id = machine;
    for (let terminal = 2; tabs.includes(id); terminal++) id = idOf({ machine, terminal });
    this.choose(id);
  }

  /** Toggles a second terminal next to the active one, and opens a new one if needed. */
  toggleSplit(): void {
    const { tabs, active, beside } = this.state;
    if (beside !== undefined) return this.setState({ beside: undefined });
    if (tabs.length === 1) this.addTab(placeOf(active).machine);
    this.setState((state) => ({ beside: state.tabs.findLast((id) => id !== state.active) }));
  }

  /** The last tab cannot be closed. */
  closeTab(id: TerminalId): void {
    const state = this.state;
    const tabs = state.tabs.filter((each) => each !== id);
    const [active = tabs.at(-1), beside] = [state.active, state.beside].filter(
      (each) => each !== undefined && each !== id,
    );
    if (active !== undefined) this.setState({ tabs, active, beside });
  }

  /** Leaves only the laptop's tab. Another cluster's machines may have the same names as these. */
  resetTabs(): void {
    this.setState({ tabs: ['laptop'], active: 'laptop', beside: undefined });
  }

  /**
   * Prints a button's equivalent shell command in the laptop's terminal, so that users can learn
   * the command for every action.
   */
  showNote(text: string, id: TerminalId = 'laptop'): void {
    this.setState((state) => this.withEntry(state, id, 'note', text));
  }

  /** Echoes a line that no shell can read yet. Returns a function that removes the echo. */
  showWaitingLine(id: TerminalId, text: string): () => void {
    const entryId = this.nextEntryId;
    this.setState((state) => this.withEntry(state, id, 'line', promptOf(state, id) + text));

    return () =>
      this.setState(({ entries }) => ({
        entries: { ...entries, [id]: (entries[id] ?? []).filter((each) => each.id !== entryId) },
      }));
  }

  /** Set before the shell confirms it, so that further input counts as type-ahead. */
  setBusy(id: TerminalId, isBusy: boolean): void {
    this.setState((state) => ({ busy: { ...state.busy, [id]: isBusy } }));
  }

  closePager(id: TerminalId): void {
    this.setState((state) => ({ pagers: { ...state.pagers, [id]: undefined } }));
  }

  clear(id: TerminalId): void {
    this.setState((state) => ({ entries: { ...state.entries, [id]: [] } }));
  }

  /** Shows the output of a new run, and closes the tabs of machines that aren't in it. */
  restart(outputs: readonly TerminalOutput[]): void {
    const { machines } = this.scene.state;
    const before = this.state;
    const tabs = [
      ...new Set(['laptop', ...before.tabs.filter((id) => machines.has(placeOf(id).machine))]),
    ];
    const [active = 'laptop', beside] = [before.active, before.beside].filter(
      (id) => id !== undefined && tabs.includes(id),
    );
    const replayed = outputs.reduce<TerminalState>(
      (state, output) => this.withOutput(state, output),
      {
        ...before,
        tabs,
        entries: {},
        busy: {},
        prompts: {},
        edits: {},
        fetches: {},
        history: [],
      },
    );
    // Skip duplicates, because an Undo replays commands that are already in the history.
    const known = new Set(before.history);
    const history = [...before.history, ...replayed.history.filter((line) => !known.has(line))];
    this.setState({ ...replayed, active, beside, history, pagers: {} });
  }
}
