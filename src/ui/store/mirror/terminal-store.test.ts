// Tests how shell output and buttons change the terminals' prompts, history and tabs.
import { beforeEach, expect, it } from 'vitest';
import { browserTerminal, placeOf, type TerminalStore } from './terminal-store.ts';
import { fakePage } from '../testing/fake-page.ts';

let terminal: TerminalStore;
const line = (text: string, id = 'laptop') => ({ ...placeOf(id), kind: 'line', text }) as const;
const shown = () => terminal.state.entries['laptop']?.map(({ text }) => text);
beforeEach(() => {
  terminal = fakePage().page.terminal;
});

it('is busy until a line ends, and shows the next line behind the prompt that the shell gave', () => {
  terminal.showOutput([line('cd /tmp')]);
  expect(terminal.state.busy['laptop']).toBe(true);
  terminal.showOutput([
    { machine: 'laptop', kind: 'exit', text: '', prompt: 'root@laptop:/tmp# ' },
  ]);
  expect(terminal.state.busy['laptop']).toBe(false);
  terminal.showOutput([line('ls')]);
  expect(shown()).toEqual(['root@laptop:~# cd /tmp', 'root@laptop:/tmp# ls']);
});

it("keeps repeats, blank lines and the Browser's requests out of the history", () => {
  terminal.showOutput([
    line('ls'),
    line('ls'),
    line(' '),
    line('curl web', browserTerminal),
    line('pwd', 'm-k8s'),
  ]);
  expect(terminal.state).toMatchObject({ history: ['ls', 'pwd'], tabs: ['laptop', 'm-k8s'] });
});

it('keeps a here-document as one command, and the commands of a shell in a pod, once after an Undo', () => {
  const outputs = [
    { ...line('cat <<E'), historyEntry: '' },
    { ...line('E'), historyEntry: 'cat <<E\nE' },
    { machine: 'laptop', kind: 'stdout', text: '/ # ' },
    { machine: 'laptop', kind: 'typed', text: 'cat\n' },
    { machine: 'laptop', kind: 'typed', text: 'its input\n' },
  ] as const;
  terminal.showOutput(outputs);
  terminal.restart(outputs);
  expect(terminal.state.history).toEqual(['cat <<E\nE', 'cat']);
});

it('splits into two different terminals, and never closes the last one', () => {
  terminal.toggleSplit();
  expect(terminal.state).toMatchObject({ active: 'laptop#2', beside: 'laptop' });
  terminal.choose('laptop');
  expect(terminal.state).toMatchObject({ active: 'laptop', beside: 'laptop#2' });
  terminal.closeTab('laptop');
  terminal.closeTab('laptop#2');
  expect(terminal.state).toMatchObject({
    tabs: ['laptop#2'],
    active: 'laptop#2',
    beside: undefined,
  });
});

it("shows only a new run's lines, and closes the tab of a machine that it lacks", () => {
  terminal.showOutput([line('old')]);
  terminal.addTab('gone');
  terminal.restart([line('new')]);
  expect(terminal.state).toMatchObject({ tabs: ['laptop'], active: 'laptop' });
  expect(shown()).toEqual(['root@laptop:~# new']);
});
