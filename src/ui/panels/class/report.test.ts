import { expect, it } from 'vitest';
import { encodeReport, findReports } from './report.ts';

it('finds reports in a chat log, keeps the latest of each name, and counts damaged ones', () => {
  const early = { name: '김민지', done: [], started: { declare: 2 } };
  const late = { name: '김민지', done: ['declare'], started: {} };
  const nameless = encodeReport({ ...late, name: ' ' });
  const log =
    `10:01 https://host/${encodeReport(early)}\n` +
    `(https://host/${encodeReport(late)}). ${encodeReport(early).slice(0, 30)} ${nameless}`;
  expect(findReports(log)).toEqual({ reports: [late], damaged: 2 });
});
