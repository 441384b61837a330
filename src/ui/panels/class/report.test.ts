import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readProgress } from '../../storage/progress.ts';
import { stored } from '../../storage/registry.ts';
import { tabStorage } from '../../storage/testing/browser.ts';
import { importLibrary } from '../../store/lesson/lesson-library.ts';
import { fakePage } from '../../store/testing/fake-page.ts';
import { clearTable, collectReports, undoClearing } from './collect.ts';
import { tableOf } from './report-table.ts';
import { encodeReport, reportOf } from './report.ts';
import { csvOf } from './csv.ts';

const library = await importLibrary('en');
const fresh = readProgress(tabStorage());
const cellsOf = (progress: typeof fresh) =>
  tableOf([reportOf(progress, 'Mina', 0)], library, 'en')
    .rows[0]?.slice(1, -1)
    .map(({ text }) => text);

it('collects each report of a chat log once, also those of one name, and counts damaged ones', () => {
  const { page } = fakePage();
  const early = { name: '김민지', done: [], started: { declare: 2 } };
  const late = { name: '김민지', done: ['declare'], started: {} };
  const nameless = encodeReport({ ...late, name: ' ' });
  const log =
    `10:01 https://host/${encodeReport(early)}\n` +
    `(https://host/${encodeReport(late)}). ${encodeReport(early).slice(0, 30)} ${nameless}`;

  expect(collectReports(page, log)).toBe(2);
  collectReports(page, log);
  clearTable(page);
  collectReports(page, encodeReport(late));
  clearTable(page);
  expect(page.storage.read(stored.classroom).reports).toEqual([]);
  undoClearing(page);
  expect(page.storage.read(stored.classroom).reports).toEqual([early, late]);
});

it('shows a report of format 1, with a column for its incident', () => {
  const { page } = fakePage();
  collectReports(page, readFileSync('test/stored/format-1/report.txt', 'utf8'));

  const { titles, rows } = tableOf(page.storage.read(stored.classroom).reports, library, 'en');
  const incident = titles.indexOf(library.lessons['all-green']?.prose['en']?.title ?? '');
  expect(rows[0]?.[0]?.text).toBe('민지 marker-name');
  expect(rows[0]?.[incident]).toEqual({ text: 'Done', isDone: true });
  expect(rows[0]?.map(({ text }) => text)).toContain('25 %');
});

it('reports only the steps that the learner has taken', () => {
  const at = (step: number) => ({
    ...fresh,
    left: {
      'look-around': { place: { step, answers: {} }, stepId: '', attempt: { firstStep: 2 } },
    },
  });

  expect(cellsOf(at(2))).toEqual([]);
  expect(cellsOf(at(3))).toEqual([expect.stringMatching(/^At step 4 of \d+, from step 3$/)]);
  expect(cellsOf({ ...fresh, done: ['dns'], doneFrom: { dns: 2 } })).toEqual(['Done, from step 3']);
});

it('shows the best score and every retake', () => {
  const plan = { curriculum: 'cka', size: 'short', seed: 7 } as const;
  const retake = { ...plan, startedAtMs: 0, endsAtMs: 1, questions: [], percent: 0 };
  expect(cellsOf({ ...fresh, scores: { 'cka-short:7': 25 }, attempts: [retake] })).toEqual([
    expect.stringMatching(/^25 %, best of 2 attempts: 25 %, 0 % \(.*19(69|70)/),
  ]);
});

it('keeps a name as text in the CSV', () => {
  const reports = ['=1+1\n2', 'Kim, "Min"'].map((name) => ({ name, done: [], started: {} }));
  expect(csvOf(tableOf(reports, library, 'en'))).toBe(
    '\ufeffName,Submitted\r\n"\'=1+1\n2",–\r\n"Kim, ""Min""",–',
  );
});
