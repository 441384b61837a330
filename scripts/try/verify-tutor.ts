// `npm run tutor -- [ids]` mutates the lessons' solutions into mistakes, and checks what the tutor
// says. It fails if the tutor says something false, suggests a fix that doesn't work, or names
// fewer than four of five mistakes.
//   --percent N  makes only this share of the mistakes
//   --seed N     chooses which
//   --verbose    prints every sentence
//   --korean     prints them in Korean
import { parseArgs } from 'node:util';
import type { Sentence } from '#actions/text.ts';
import type { Lesson } from '#lesson/lesson.ts';
import { parseLesson } from '#lesson/parse-lesson.ts';
import { filesOf, readOrder } from '#lesson/testing/folders.ts';
import { verifyTutor, type Finding } from '#lesson/testing/verify-tutor.ts';
import { formatText } from '#actions/formats.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    percent: { type: 'string', default: '100' },
    seed: { type: 'string', default: '1' },
    verbose: { type: 'boolean', default: false },
    korean: { type: 'boolean', default: false },
  },
});

const say = ({ key, text, params }: Sentence): string =>
  text === undefined ? key : formatText(text, params, values.korean ? 'ko' : 'en');

function describe(id: string, { step, mistake, advice, result, errors }: Finding): string {
  const { remark, fix, detour, deadEnd, shouldWait } = advice;
  const said = [
    remark?.sentence,
    remark?.detail,
    remark?.suggestion,
    fix?.sentence,
    detour,
  ].flatMap((each) => (each ? say(each) : []));
  const outlook = deadEnd ?? (shouldWait ? 'wait' : undefined);
  return [
    `${result} ${id}/${step}, ${mistake === undefined ? 'solution' : `${mistake.kind} ${mistake.what}`}:`,
    ...said,
    ...(outlook === undefined ? [] : [`[${outlook}]`]),
    ...errors.map((error) => `✗ ${error}`),
  ].join(' ');
}

const counts = { named: 0, vague: 0, missed: 0, harmless: 0, solutions: 0, fixes: 0, errors: 0 };
for (const id of positionals.length > 0
  ? positionals
  : readOrder().flatMap(({ lessons }) => lessons)) {
  const lesson = parseLesson(filesOf(id)).value as Lesson;
  for (const finding of verifyTutor(lesson, Number(values.seed), Number(values.percent))) {
    const isMistake = finding.mistake !== undefined;
    counts[isMistake ? finding.result : 'solutions']++;
    if (finding.advice.fix !== undefined) counts.fixes++;
    counts.errors += finding.errors.length;
    if (finding.errors.length > 0 || (values.verbose && isMistake))
      console.log(describe(id, finding));
  }
}

const share = counts.named / (counts.named + counts.vague + counts.missed);
console.log(
  `${JSON.stringify(counts)}: the tutor names ${Math.floor(share * 100)} % of the mistakes`,
);
if (counts.errors > 0 || share < 0.8) process.exitCode = 1;
