// The terminals' prompts, history and tabs, as the shell's output and the buttons change them.
import { afterEach, expect, it } from 'vitest';
import {
  addTerminal,
  browserTerminal,
  chooseTerminal,
  closeTerminal,
  placeOf,
  restartTerminals,
  showOutput,
  terminalStore,
  toggleSplit,
} from './terminal-store.ts';

const state = terminalStore.getState;
const line = (text: string, id = 'laptop') => ({ ...placeOf(id), kind: 'line', text }) as const;
const shown = () => state().entries['laptop']?.map(({ text }) => text);
afterEach(() => terminalStore.setState(terminalStore.getInitialState(), true));

it('is busy until a line ends, and shows the next line behind the prompt that the shell gave', () => {
  showOutput([line('cd /tmp')]);
  expect(state().busy['laptop']).toBe(true);
  showOutput([{ machine: 'laptop', kind: 'exit', text: '', prompt: 'root@laptop:/tmp# ' }]);
  expect(state().busy['laptop']).toBe(false);
  showOutput([line('ls')]);
  expect(shown()).toEqual(['root@laptop:~# cd /tmp', 'root@laptop:/tmp# ls']);
});

it("keeps repeats, blank lines and the Browser's requests out of the history", () => {
  showOutput([
    line('ls'),
    line('ls'),
    line(' '),
    line('curl web', browserTerminal),
    line('pwd', 'm-k8s'),
  ]);
  expect(state()).toMatchObject({ history: ['ls', 'pwd'], tabs: ['laptop', 'm-k8s'] });
});

it('splits into two different terminals, and never closes the last one', () => {
  toggleSplit();
  expect(state()).toMatchObject({ active: 'laptop#2', beside: 'laptop' });
  chooseTerminal('laptop');
  expect(state()).toMatchObject({ active: 'laptop', beside: 'laptop#2' });
  closeTerminal('laptop');
  closeTerminal('laptop#2');
  expect(state()).toMatchObject({ tabs: ['laptop#2'], active: 'laptop#2', beside: undefined });
});

it("shows only a new run's lines, and closes the tab of a machine that it lacks", () => {
  showOutput([line('old')]);
  addTerminal('gone');
  restartTerminals([line('new')]);
  expect(state()).toMatchObject({ tabs: ['laptop'], active: 'laptop' });
  expect(shown()).toEqual(['root@laptop:~# new']);
});
