// `npm run lessons -- [ids]` checks that each lesson is solved by its full solution, and by nothing
// less. See docs/writing-lessons.md.
//   --verbose   prints what the learner's terminal shows
//   --once      plays the solutions once, and each mistake that has a reply. Without ids, as in CI,
//               it plays the mistakes of a sample of the lessons. It also checks the notes' outputs
//   --record    with --once: renews those outputs, and plays no mistakes or incidents
//   --thorough  also plays more seeds, a slow learner and a slow page
//   --printed   runs the commands that the text prints, and tries nothing else. Part of --thorough
//   --slow      plays the lesson as the page does, at one frame a second, and tries nothing else
//   --review    opens each step that a review can offer by itself, and solves it. Part of --thorough
//   --mistakes  makes each mistake that has a reply, and finishes the lesson with "Show me"
//   --stamp     records that the Korean text matches the English one, and plays nothing
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { setupLog } from '#lesson/actions.ts';
import type { Action, Lesson } from '#lesson/lesson.ts';
import { verifiedSeeds } from '#lesson/on-call.ts';
import { parseLesson } from '#lesson/parse-lesson.ts';
import { findFailuresAfterMistakes } from '#lesson/testing/after-mistakes.ts';
import { filesOf, fingerprintOf, folderOf, folders, readOrder } from '#lesson/testing/folders.ts';
import type { HeadlessPage } from '#lesson/testing/headless-page.ts';
import { findBrokenReviews, playSlowly } from '#lesson/testing/learner.ts';
import { checkOutputs } from '#lesson/testing/output-files.ts';
import { commandsIn, play, type Played } from '#lesson/testing/play.ts';
import { findBrokenCommands } from '#lesson/testing/printed-commands.ts';
import { OutputRecorder } from '#lesson/testing/record-outputs.ts';
import { watchLit } from '#lesson/testing/unlit.ts';
import { watchReplies } from '#lesson/testing/verify-replies.ts';
import { readCommit, sampleLessons } from '../testing/lesson-sample.ts';

const flag = { type: 'boolean', default: false } as const;
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    verbose: flag,
    once: flag,
    thorough: flag,
    slow: flag,
    stamp: flag,
    printed: flag,
    review: flag,
    mistakes: flag,
    record: flag,
  },
});

/** About five lessons. A commit that touches every lesson must not exceed CI's time. */
const maxChangedFiles = 15;
const { hash, changed } = readCommit();

/** A lesson's likely mistakes take half a minute, so CI plays those of one, and of the changed ones. */
const commit = { hash, changed: changed.slice(0, maxChangedFiles) };
const withExamples =
  positionals.length > 0 ? positionals : sampleLessons([...folders.keys()], commit, folders.size);

/**
 * Commands that someone might try without looking for the cause. They must not solve any incident.
 */
const blindRepair: readonly Action[] = [
  {
    do: 'run',
    machine: 'laptop',
    line: 'kubectl delete deploy web; kubectl create deploy web --image=nginx --replicas=3',
  },
  { do: 'wait', ms: 90_000 },
];

function failuresOf(how: string, { isFinished, stuckAt, tooEasy }: Played): readonly string[] {
  return [
    ...(isFinished ? [] : [`stuck at ${stuckAt}`]),
    ...tooEasy.map((each) => `too easy: ${each}`),
  ].map((each) => `${how}: ${each}`);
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

  const played = play(lesson, {
    probes: !values.once,
    onStep: (step, page) => step.ask ?? print(step.id, page),
  });
  runAll(
    played.page,
    played.isFinished
      ? commandsIn(lesson.prose['en']?.end)
      : [`cat ${setupLog}`, 'kubectl get pods -o wide'],
  );

  return played;
}

/** CI plays the lesson's own seed with `--once`, so by default this tries a second one. */
function seedsOf(lesson: Lesson): readonly number[] {
  const isVaried = lesson.setup.actions.some((action) => action.do === 'one-of');
  const seeds = verifiedSeeds(lesson);
  return values.thorough || isVaried ? seeds : seeds.slice(1, 2);
}

/** One play checks the solutions, the highlights, the replies and the notes' outputs. */
function* playOnce(lesson: Lesson): Iterable<string> {
  const lit = watchLit(lesson);
  const replies = watchReplies(lesson, !values.record && withExamples.includes(lesson.id));
  const recorder = lesson.incident === undefined ? new OutputRecorder(lesson) : undefined;

  const played = play(lesson, {
    ...replies.hooks,
    actionsFor: (step) => recorder?.actionsFor(step) ?? step.solution,
    onStepStart(step, page) {
      replies.hooks.onStepStart?.(step, page);
      recorder?.beforeStep(step, page);
    },
    onStep(step, page) {
      lit.onStep(step, page);
      recorder?.afterStep(step, page);
    },
  });

  yield* failuresOf(`seed ${lesson.setup.seed}`, played);
  yield* lit.unlit;
  yield* replies.failures;
  if (recorder !== undefined && played.isFinished)
    yield* checkOutputs(lesson, recorder.finish(played.page), values.record);
}

function* findFailures(lesson: Lesson): Iterable<string> {
  if (values.mistakes) return yield* findFailuresAfterMistakes(lesson);
  if (values.printed || values.thorough) yield* findBrokenCommands(lesson);
  if (values.review || values.thorough) yield* findBrokenReviews(lesson);
  if (values.printed || values.review) return;

  if (values.verbose) return yield* failuresOf(`seed ${lesson.setup.seed}`, playAloud(lesson));

  const stuckAt = values.slow || values.thorough ? playSlowly(lesson) : undefined;
  if (stuckAt !== undefined) yield `one frame a second: stuck at ${stuckAt}`;
  if (values.slow) return;
  if (values.once) return yield* playOnce(lesson);

  for (const seed of seedsOf(lesson)) {
    const { onStep, unlit } = watchLit(lesson);
    yield* failuresOf(`seed ${seed}`, play(lesson, { probes: true, seed, onStep }));
    yield* unlit;
  }

  if (lesson.steps.some((step) => step.also.length > 0))
    yield* failuresOf(
      'other ways',
      play(lesson, { actionsFor: (step) => step.also[0] ?? step.solution }),
    );
  if (lesson.incident !== undefined && play(lesson, { actionsFor: () => blindRepair }).isFinished)
    yield 'is solved by a new Deployment';
  if (values.thorough)
    yield* failuresOf(
      'slow learner',
      play(lesson, { readingMs: lesson.incident === undefined ? 45_000 : 400_000 }),
    );
  for (const [index, step] of lesson.steps.entries()) {
    // The probes have already tested omitting the last action.
    for (const action of step.solution.filter((each) => each.do !== 'wait').slice(0, -1)) {
      const upToHere = { ...lesson, steps: lesson.steps.slice(0, index + 1) };
      const played = play(upToHere, {
        actionsFor: ({ solution }) => solution.filter((each) => each !== action),
      });
      if (played.isFinished) yield `${step.id} is solved without ${JSON.stringify(action)}`;
    }
  }
}

function check(id: string): readonly string[] {
  const { value: lesson, problems } = parseLesson(filesOf(id));
  return lesson === undefined
    ? problems.map(({ file, line, message }) => `${file}:${line} ${message}`)
    : [...findFailures(lesson)];
}

const all = values.record ? readOrder().flatMap(({ lessons }) => lessons) : folders.keys();
const counts = { passed: 0, failed: 0 };
for (const id of positionals.length > 0 ? positionals : all) {
  if (values.stamp) {
    const korean = (filesOf(id)['ko.md'] ?? '').replace(/^based_on: .*\n/m, '');
    writeFileSync(
      `${folderOf(id)}/ko.md`,
      korean.replace('\n---\n', `\nbased_on: '${fingerprintOf(id)}'\n---\n`),
    );
    continue;
  }

  const failures = check(id);
  console.log([`${failures.length === 0 ? '✓' : '✗'} ${id}`, ...failures].join('\n    '));
  counts[failures.length === 0 ? 'passed' : 'failed']++;
}

if (!values.stamp) console.log(`${counts.passed} passed, ${counts.failed} failed`);
if (counts.failed > 0) process.exitCode = 1;
