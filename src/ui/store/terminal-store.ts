// The terminals: their lines, their tabs, and the editors that are open in them. Text comes from
// the session; buttons add the line that stands for them.
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import type { TerminalPlace } from '#actions/command.ts';
import type { OpenEditor, TerminalOutput } from '#session/protocol.ts';
import { scene } from './scene-store.ts';
import { write, type TerminalEntry } from './terminal-screen.ts';

/** `laptop` is the first terminal of that machine, `laptop#2` the second. */
export type TerminalId = string;
/** The Browser sends its requests as `curl` lines in a terminal that has no tab. */
export const browserTerminal: TerminalId = 'laptop#0';

export const idOf = ({ machine, terminal }: TerminalPlace): TerminalId =>
  terminal === undefined ? machine : `${machine}#${terminal}`;
export function placeOf(id: TerminalId): TerminalPlace {
  const [machine = '', terminal] = id.split('#');
  return terminal === undefined ? { machine } : { machine, terminal: Number(terminal) };
}

/**
 * `text` is the file as it was opened or last written. `turn` tells the editors apart that one
 * program opens one after the other.
 */
export type OpenEdit = OpenEditor & {
  readonly text: string;
  readonly turn: number;
  readonly reply?: TerminalOutput['reply'];
};
let nextTurn = 1;

export interface TerminalState {
  readonly tabs: readonly TerminalId[];
  /** The terminal that gets the keys. */
  readonly active: TerminalId;
  /** The terminal that is shown beside the active one. */
  readonly beside: TerminalId | undefined;
  readonly entries: Readonly<Record<TerminalId, readonly TerminalEntry[]>>;
  readonly prompts: Readonly<Record<TerminalId, string>>;
  readonly busy: Readonly<Record<TerminalId, boolean>>;
  readonly edits: Readonly<Record<TerminalId, OpenEdit | undefined>>;
  readonly history: readonly string[];
}

export const terminalStore = createStore<TerminalState>(() => ({
  tabs: ['laptop'],
  active: 'laptop',
  beside: undefined,
  entries: {},
  prompts: {},
  busy: {},
  edits: {},
  history: [],
}));
export function useTerminal<T>(select: (state: TerminalState) => T): T {
  return useStore(terminalStore, select);
}

/** The prompt of the first line, before a shell has said its own. */
export const firstPrompt = (id: TerminalId): string => `root@${placeOf(id).machine}:~# `;
export const promptOf = (state: TerminalState, id: TerminalId): string =>
  state.prompts[id] ?? firstPrompt(id);

export function showOutput(outputs: readonly TerminalOutput[]): void {
  if (outputs.length > 0) terminalStore.setState(outputs.reduce(take, terminalStore.getState()));
}

function take(state: TerminalState, output: TerminalOutput): TerminalState {
  const { kind, text } = output;
  const id = idOf(output);
  const withEdit = (edit: OpenEdit | undefined): TerminalState => ({
    ...state,
    edits: { ...state.edits, [id]: edit },
  });
  switch (kind) {
    case 'line': {
      const shown = add(
        state,
        id,
        'line',
        `${output.isBeside === true ? firstPrompt(id) : promptOf(state, id)}${text}`,
      );
      const busy = output.isBeside === true ? state.busy : { ...state.busy, [id]: true };
      if (id === browserTerminal) return { ...shown, busy };
      const history =
        text.trim() === '' || state.history.at(-1) === text
          ? state.history
          : [...state.history, text];
      return { ...shown, busy, history, tabs: withTab(state, id) };
    }
    case 'exit':
      return {
        ...withEdit(undefined),
        prompts:
          output.prompt === undefined
            ? state.prompts
            : { ...state.prompts, [id]: output.prompt || firstPrompt(id) },
        busy: { ...state.busy, [id]: false },
      };
    case 'edit':
      return {
        ...withEdit(output.edit && { ...output.edit, text, turn: nextTurn++ }),
        ...activate(state, id),
      };
    case 'written':
      return withEdit(state.edits[id] && { ...state.edits[id], text, problem: undefined });
    case 'reply':
      return withEdit(state.edits[id] && { ...state.edits[id], reply: output.reply });
    case 'edited':
      return withEdit(undefined);
    default:
      return add(state, id, kind, text);
  }
}

function add(
  state: TerminalState,
  id: TerminalId,
  kind: TerminalEntry['kind'],
  text: string,
): TerminalState {
  return {
    ...state,
    entries: { ...state.entries, [id]: write(state.entries[id] ?? [], kind, text) },
  };
}

const withTab = ({ tabs }: TerminalState, id: TerminalId): readonly TerminalId[] =>
  tabs.includes(id) ? tabs : [...tabs, id];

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

export function chooseTerminal(id: TerminalId): void {
  terminalStore.setState((state) => activate(state, id));
}

/** Opens one more terminal on the machine. */
export function addTerminal(machine: string): void {
  const { tabs } = terminalStore.getState();
  let id = machine;
  for (let terminal = 2; tabs.includes(id); terminal++) id = idOf({ machine, terminal });
  chooseTerminal(id);
}

/**
 * Shows a second terminal beside the active one, a new one if there is none; or only the active one
 * again.
 */
export function toggleSplit(): void {
  const { tabs, active, beside } = terminalStore.getState();
  if (beside !== undefined) return terminalStore.setState({ beside: undefined });
  if (tabs.length === 1) addTerminal(placeOf(active).machine);
  terminalStore.setState((state) => ({ beside: state.tabs.findLast((id) => id !== state.active) }));
}

/** The last tab cannot be closed. */
export function closeTerminal(id: TerminalId): void {
  const state = terminalStore.getState();
  const tabs = state.tabs.filter((each) => each !== id);
  const [active = tabs.at(-1), beside] = [state.active, state.beside].filter(
    (each) => each !== undefined && each !== id,
  );
  if (active !== undefined) terminalStore.setState({ tabs, active, beside });
}

/** A line that stands for a button, so that every action can be learnt as a command. */
export function showNote(text: string): void {
  terminalStore.setState((state) => add(state, 'laptop', 'note', text));
}

/** Set before the shell confirms it, so that further input counts as typed ahead. */
export function setBusy(id: TerminalId, isBusy: boolean): void {
  terminalStore.setState((state) => ({ busy: { ...state.busy, [id]: isBusy } }));
}

export function clearTerminal(id: TerminalId): void {
  terminalStore.setState((state) => ({ entries: { ...state.entries, [id]: [] } }));
}

/** A run began. Tabs of machines that it does not have are closed. */
export function restartTerminals(outputs: readonly TerminalOutput[]): void {
  const { machines } = scene.store.getState();
  const before = terminalStore.getState();
  const tabs = [
    ...new Set(['laptop', ...before.tabs.filter((id) => machines.has(placeOf(id).machine))]),
  ];
  const [active = 'laptop', beside] = [before.active, before.beside].filter(
    (id) => id !== undefined && tabs.includes(id),
  );
  const replayed = outputs.reduce(take, {
    ...before,
    tabs,
    entries: {},
    busy: {},
    prompts: {},
    edits: {},
  });
  terminalStore.setState({ ...replayed, active, beside });
}
