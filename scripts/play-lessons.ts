// `npm run lessons -- [ids]` plays lessons without a browser. See docs/writing-lessons.md.
//   --verbose   prints what the learner's terminal shows
//   --thorough  also plays more seeds, a slow learner, and each solution with one action left out
//   --stamp     records that the Korean text matches the English one, and plays nothing
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { setupLog } from '../src/lesson/actions.ts';
import type { Inline, Lesson } from '../src/lesson/lesson.ts';
import { provenSeeds } from '../src/lesson/on-call.ts';
import { parseLesson } from '../src/lesson/parse-lesson.ts';
import { filesOf, fingerprintOf, folders } from '../src/lesson/testing/folders.ts';
import type { HeadlessPage } from '../src/lesson/testing/headless-page.ts';
import { play, type Played } from '../src/lesson/testing/play.ts';

const flag = { type: 'boolean', default: false } as const;
const { values, positionals } = parseArgs({ allowPositionals: true, options: { verbose: flag, thorough: flag, stamp: flag } });

function failuresOf(how: string, { isFinished, stuckAt, tooEasy }: Played): readonly string[] {
  return [...(isFinished ? [] : [`stuck at ${stuckAt}`]), ...tooEasy.map((each) => `too easy: ${each}`)].map((each) => `${how}: ${each}`);
}

function commandsIn(inlines: readonly Inline[] = []): readonly string[] {
  return inlines.flatMap((inline) => (inline.kind === 'run' ? [inline.line] : []));
}

function playAloud(lesson: Lesson): Played {
  let shown = 0;
  const print = (title: string, page: HeadlessPage): void => {
    const texts = page.printed.slice(shown).map(({ text }) => text);
    shown = page.printed.length;
    console.log(`-- ${title} (${Math.round(page.nowMs / 1000)} s)\n${texts.join('')}`.trimEnd());
  };
  const runAll = (page: HeadlessPage, lines: readonly string[]): void => {
    for (const line of lines) {
      page.do({ do: 'run', machine: 'laptop', line });
      page.pass(12_000, () => false);
      print(line, page);
    }
  };
  if (lesson.incident !== undefined) {
    // The commands in an incident's hints must show the cause.
    const { page } = play({ ...lesson, steps: [] });
    runAll(page, commandsIn(Object.values(lesson.prose['en']?.steps[lesson.steps[0]?.id ?? '']?.texts ?? {}).flat()));
    shown = 0;
  }
  const played = play(lesson, { probes: true, onStep: (step, page) => step.ask ?? print(step.id, page) });
  runAll(
    played.page,
    played.isFinished ? commandsIn(lesson.prose['en']?.end.texts['try']) : [`cat ${setupLog}`, 'kubectl get pods -o wide'],
  );
  return played;
}

function* playThoroughly(lesson: Lesson): Iterable<string> {
  for (const seed of provenSeeds(lesson).slice(1)) yield* failuresOf(`seed ${seed}`, play(lesson, { seed }));
  yield* failuresOf('slow learner', play(lesson, { readingMs: lesson.incident === undefined ? 45_000 : 400_000 }));
  for (const step of lesson.steps) {
    // The probes of the first play have left out the last action already.
    for (const action of step.solution.filter((each) => each.do !== 'wait').slice(0, -1)) {
      const played = play(lesson, { actionsFor: ({ solution }) => solution.filter((each) => each !== action) });
      if (played.isFinished) yield `${step.id} is solved without ${JSON.stringify(action)}`;
    }
  }
}

function check(id: string): readonly string[] {
  const { value: lesson, problems } = parseLesson(filesOf(id));
  if (lesson === undefined) return problems.map(({ file, line, message }) => `${file}:${line} ${message}`);
  const failures = failuresOf('solution', values.verbose ? playAloud(lesson) : play(lesson, { probes: true }));
  return values.thorough && failures.length === 0 ? [...playThoroughly(lesson)] : failures;
}

for (const id of positionals.length > 0 ? positionals : folders.keys()) {
  if (values.stamp) {
    const korean = filesOf(id)['ko.md'] ?? '';
    writeFileSync(`${folders.get(id)}/ko.md`, korean.replace(/^based_on: .*$/m, `based_on: '${fingerprintOf(id)}'`));
    continue;
  }
  const failures = check(id);
  console.log([`${failures.length === 0 ? '✓' : '✗'} ${id}`, ...failures].join('\n    '));
  if (failures.length > 0) process.exitCode = 1;
}
