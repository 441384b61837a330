// `npm run tutor -- [ids]` mutates the lessons' solutions into mistakes, and checks what the tutor
// says. It fails if the tutor says something false, or suggests a fix that doesn't work.
//   --ticks      skips the tutor, and fails if a mistake completes its step, unless it's in
//                `also` or in harmless-ticks.json
//   --slow       makes no mistakes: follows the text and the solution slowly, and fails if the
//                tutor says anything
//   --percent N  makes only this share of the mistakes
//   --seed N     chooses which
//   --verbose    prints every sentence
//   --korean     prints them in Korean
import { parseArgs } from 'node:util';
import '#test/testing/load-catalogs.ts';
import type { Sentence } from '#text/text.ts';
import type { Lesson } from '#lesson/lesson.ts';
import { parseLesson } from '#lesson/parse-lesson.ts';
import { findTicks } from '#lesson/testing/find-ticks.ts';
import { filesOf, readOrder } from '#lesson/testing/folders.ts';
import { followSlowly } from '#lesson/testing/follow-slowly.ts';
import { verifyTutor, type Finding } from '#lesson/testing/verify-tutor.ts';
import { formatText } from '#text/formats.ts';
import harmlessTicks from './harmless-ticks.json' with { type: 'json' };

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    percent: { type: 'string', default: '100' },
    seed: { type: 'string', default: '1' },
    ticks: { type: 'boolean', default: false },
    slow: { type: 'boolean', default: false },
    verbose: { type: 'boolean', default: false },
    korean: { type: 'boolean', default: false },
  },
});

/** By lesson, the mutations of seed 1 that tick a goal whose text is then still true. */
const harmless: Record<string, readonly string[]> = harmlessTicks;

const say = ({ key, text, params }: Sentence): string =>
  text === undefined ? key : formatText(text, params, values.korean ? 'ko' : 'en');

function describe(id: string, { step, mistake, advice, result, errors }: Finding): string {
  const { reply, remark, fix, detour, deadEnd, shouldWait } = advice;
  const said = [
    remark?.sentence,
    remark?.detail,
    remark?.suggestion,
    fix?.sentence,
    detour,
  ].flatMap((each) => (each ? say(each) : []));
  const outlook = deadEnd ?? (reply && `reply ${reply}`) ?? (shouldWait ? 'wait' : undefined);
  return [
    `${result} ${id}/${step}, ${mistake === undefined ? 'solution' : `${mistake.kind} ${mistake.what}`}:`,
    ...said,
    ...(outlook === undefined ? [] : [`[${outlook}]`]),
    ...errors.map((error) => `✗ ${error}`),
  ].join(' ');
}

const counts = { answered: 0, missed: 0, harmless: 0, solutions: 0, fixes: 0, errors: 0 };
for (const id of positionals.length > 0
  ? positionals
  : readOrder().flatMap(({ lessons }) => lessons)) {
  const lesson = parseLesson(filesOf(id)).value as Lesson;
  if (values.ticks || values.slow) {
    const failures = values.slow
      ? [...followSlowly(lesson)]
      : findTicks(lesson, Number(values.seed)).filter((each) => !harmless[id]?.includes(each));
    console.log([`${failures.length === 0 ? '✓' : '✗'} ${id}`, ...failures].join('\n    '));
    counts.errors += failures.length;
    continue;
  }

  const errorsBefore = counts.errors;
  for (const finding of verifyTutor(lesson, Number(values.seed), Number(values.percent))) {
    const isMistake = finding.mistake !== undefined;
    counts[isMistake ? finding.result : 'solutions']++;
    if (finding.advice.fix !== undefined) counts.fixes++;
    counts.errors += finding.errors.length;
    if (finding.errors.length > 0 || (values.verbose && isMistake))
      console.log(describe(id, finding));
  }

  console.log(`${counts.errors === errorsBefore ? '✓' : '✗'} ${id}`);
}

if (!values.ticks && !values.slow) console.log(JSON.stringify(counts));
if (counts.errors > 0) process.exitCode = 1;
