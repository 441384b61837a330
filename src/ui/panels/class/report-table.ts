// The teacher's table, as rows of text.
import { passPercent } from '#lesson/exam.ts';
import { defineTexts } from '#text/text.ts';
import { dateAndTime } from '../../i18n/format.ts';
import { say } from '../../i18n/say.ts';
import { panelsLabels } from '../../labels/panels.ts';
import type { Report } from '../../storage/classroom.ts';
import {
  incidentsOf,
  lessonIds,
  proseOf,
  type Library,
} from '../../store/lesson/lesson-library.ts';
import { examTitle } from '../learn/labels.ts';

const texts = defineTexts('reports', {
  date: 'Submitted',
  atStep: 'At step {{step}} of {{count}}',
  from: '{{result}}, from step {{step}}',
  attempts: 'best of {{count}} attempts: {{scores}}',
});

export interface Cell {
  readonly text: string;
  readonly isDone?: boolean;
}

export interface ReportTable {
  readonly titles: readonly string[];
  /** Each begins with the learner's name. */
  readonly rows: readonly (readonly Cell[])[];
}

interface Column {
  readonly id: string;
  readonly title: string | undefined;
  /** Undefined for a task or an incident. */
  readonly steps?: number;
}

const nothing: Cell = { text: '–' };

function lessonCell({ done, alone, started, from }: Report, { id, steps }: Column): Cell {
  const [step, firstStep] = [started[id], from?.[id]];
  const isDone = done.includes(id);
  if (!isDone && step === undefined) return nothing;

  const finished = panelsLabels[alone?.includes(id) === true ? 'class.doneAlone' : 'class.done']();
  const begun =
    steps === undefined || step === undefined
      ? panelsLabels['class.begun']()
      : texts.atStep({ step, count: steps });
  const result = say(isDone ? finished : begun);
  const text = firstStep === undefined ? result : say(texts.from({ result, step: firstStep }));
  return { text, isDone };
}

function examCell({ scores, attempts = [] }: Report, key: string): Cell {
  const best = scores?.[key];
  if (best === undefined) return nothing;

  const dated = attempts.filter(({ exam }) => exam === key);
  // Format 1 kept only a score, so the best attempt may have no date.
  const undated = dated.some(({ percent }) => percent === best) ? [] : [`${best} %`];
  const all = [
    ...undated,
    ...dated.map(({ percent, atMs }) => `${percent} % (${dateAndTime(atMs)})`),
  ];
  const retakes = say(texts.attempts({ count: all.length, scores: all.join(', ') }));
  return { text: `${best} %${all.length > 1 ? `, ${retakes}` : ''}`, isDone: best >= passPercent };
}

/** An exam's key is `NAME-SIZE:SEED`. */
function titleOfExam(key: string): string {
  const [curriculum = '', size, seed] = key.split(/[-:]/);
  return `${say(examTitle({ curriculum, size: size === 'full' ? 'full' : 'short' }))} #${seed}`;
}

/** It has a column for everything that some report mentions, and is sorted by name and date. */
export function tableOf(
  reports: readonly Report[],
  library: Library,
  language: 'en' | 'ko',
): ReportTable {
  const lessons = lessonIds(library).flatMap((id) => library.lessons[id] ?? []);
  const columns: readonly Column[] = [
    ...lessons.map((each) => ({
      id: each.id,
      title: proseOf(each, language).title,
      steps: each.steps.length,
    })),
    ...library.tasks.map(({ id, title }) => ({ id, title: title[language] })),
    ...incidentsOf(library).map((each) => ({ id: each.id, title: proseOf(each, language).title })),
  ].filter(({ id }) => reports.some(({ done, started }) => done.includes(id) || id in started));
  const exams = [...new Set(reports.flatMap(({ scores }) => Object.keys(scores ?? {})))];
  const sorted = reports.toSorted(
    (a, b) => a.name.localeCompare(b.name) || (a.atMs ?? 0) - (b.atMs ?? 0),
  );

  return {
    titles: [
      say(panelsLabels['class.name']()),
      ...columns.map(({ id, title = id }) => title),
      ...exams.map(titleOfExam),
      say(texts.date()),
    ],
    rows: sorted.map((report) => [
      { text: report.name },
      ...columns.map((column) => lessonCell(report, column)),
      ...exams.map((key) => examCell(report, key)),
      report.atMs === undefined ? nothing : { text: dateAndTime(report.atMs) },
    ]),
  };
}
