// Tests how the page requests persistent storage.
import { settle } from '../storage/testing/browser.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { newRun } from '#session/run/opening.ts';
import { fakePage } from '../store/testing/fake-page.ts';
import { startAutosave } from './autosave.ts';
import { database } from '../storage/database.ts';

afterEach(async () => {
  vi.unstubAllGlobals();
  for (const { id } of await database.list()) await database.remove(id);
});

test('asks for persistent storage at the first work, and not before', async () => {
  const persist = vi.fn();
  vi.stubGlobal('navigator', { storage: { persist } });
  vi.stubGlobal('document', new EventTarget());
  vi.stubGlobal('addEventListener', vi.fn());
  vi.stubGlobal('setInterval', vi.fn());

  const { page } = fakePage();
  const run = newRun('default');
  startAutosave(page);
  page.saver.begin({ run, atMs: 0 });
  page.saver.runRestarted(run, 0);
  await settle();
  expect(persist).not.toHaveBeenCalled();
  page.saver.inputAccepted({ atMs: 1, command: { do: 'run', machine: 'laptop', line: 'ls' } });
  await settle();
  expect(persist).toHaveBeenCalledOnce();
});
