// Tests that downloading anything that may contain credentials needs confirmation.
import { beforeEach, expect, test, vi, type MockInstance } from 'vitest';
import { newRun } from '#session/run/opening.ts';
import { startTexts } from '../i18n/i18n.ts';
import { savedCluster } from '../storage/saved-cluster.ts';
import type { Page } from '../store/page.ts';
import { fakePage } from '../store/testing/fake-page.ts';
import { confirmAndExport } from './clusters/cluster-file.ts';
import { downloadFile, downloadFolder } from './editor/take-files.ts';

let click: MockInstance;

beforeEach(async () => {
  await startTexts('en');
  click = vi.fn();
  vi.stubGlobal('document', { createElement: () => ({ click }) });
  return () => vi.unstubAllGlobals();
});

function pageWith(text: string): Page {
  const { page } = fakePage();
  page.files.open('/root/app.yaml', text);
  return page;
}

function exportSecret(page: Page, isUndone = false): Promise<void> {
  const run = newRun('default');
  const line = 'kubectl create secret generic db --from-literal=a=b';
  const inputs = [{ atMs: 0, command: { do: 'run', machine: 'laptop', line } }] as const;
  const place = { run: { ...run, inputs }, atMs: 0 };
  const cluster = isUndone
    ? { ...savedCluster({ run, atMs: 0 }), future: place }
    : savedCluster(place);

  return confirmAndExport(page, { id: '1', cluster, stored: cluster }, undefined);
}

test.each([
  ['a file', (page: Page) => downloadFile(page, '/root/app.yaml'), 'password: hunter2 in app.yaml'],
  ['the home folder', downloadFolder, 'password: hunter2 in app.yaml'],
  ['a saved cluster', exportSecret, 'Secret db'],
])('%s leaves only after a yes', async (_, handOn, names) => {
  const page = pageWith('password: hunter2');
  for (const isYes of [false, true]) {
    const done = handOn(page);
    const { question } = page.notices.state;
    expect(question?.text.params).toEqual({ names });
    question?.answer(isYes);
    await done;
    expect(click).toHaveBeenCalledTimes(Number(isYes));
  }
});

test('an exported cluster leaves out what was undone', async () => {
  const createUrl = vi.spyOn(URL, 'createObjectURL');
  await exportSecret(pageWith(''), true);

  const text = await (createUrl.mock.lastCall?.[0] as Blob).text();
  expect(text).toContain('"run"');
  expect(text).not.toContain('create secret');
});

test('a harmless file leaves without a question', async () => {
  await downloadFile(pageWith('replicas: 3'), '/root/app.yaml');
  expect(click).toHaveBeenCalledOnce();
});
