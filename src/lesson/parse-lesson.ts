// Parses lesson.yaml into a Lesson, or reports its problems by file and line. Never throws on
// anything that an author can write.
import { LineCounter, parseDocument, type Node } from 'yaml';
import { presetNames, type PresetName } from '#actions/run.ts';
import {
  taskKinds,
  type Ask,
  type Hint,
  type Lesson,
  type LessonProse,
  type LessonStep,
  type Parsed,
  type LessonFiles,
} from './lesson.ts';
import { toldIdsOf } from './trial-feedback.ts';
import { readAction, readDemoAction } from './parse-action.ts';
import { readBody, readCheck, withSettling } from './parse-check.ts';
import { lengthProblem, parseProse } from './parse-prose.ts';
import { readWrong } from './parse-wrong.ts';
import type { Problem } from './problem.ts';
import { lessonFile as file, Reader } from './reader.ts';
import { excerpt, readStaging, stagingWords } from './staging.ts';
import { isTried } from './trial.ts';
import { applyVariant } from './variants.ts';

/** The page replays the setup before it shows the lesson. */
const maxSetupMs = 3_600_000;

function readYaml(files: LessonFiles, problems: Problem[]): Reader {
  const lines = new LineCounter();
  const text = files[file] ?? '';
  const message = lengthProblem(text);
  if (message !== undefined) {
    problems.push({ file, line: 0, message });
    return new Reader(problems, lines, null, '');
  }

  const document = parseDocument(text, { lineCounter: lines });
  for (const error of document.errors)
    problems.push({
      file,
      line: error.linePos?.[0].line ?? 0,
      message: error.message.split('\n')[0] ?? '',
    });
  const root = new Reader(problems, lines, document.contents as Node | null, '');
  if (!root.exists) problems.push({ file, line: 0, message: 'is missing or empty' });
  return root;
}

/** `variant` overrides the lesson's own seed. */
export function parseLesson(written: LessonFiles, variant?: number): Parsed<Lesson> {
  const problems: Problem[] = [];
  const template = readYaml(written, problems);
  const seed = variant ?? template.field('setup').field('seed').number(1);
  if (!Number.isSafeInteger(seed) || seed < 0)
    template.field('setup').field('seed').fail('a whole number from 0 is expected');

  const isVaried = problems.length === 0 && template.field('vary').exists;
  const files = isVaried ? applyVariant(written, template.field('vary'), seed) : written;
  const root = isVaried ? readYaml(files, problems) : template;
  if (problems.length > 0) return { value: undefined, problems };
  root.only([
    'format',
    'id',
    'k8s',
    'minutes',
    'needs',
    'covers',
    'docs',
    'incident',
    'task',
    'vary',
    'setup',
    'steps',
  ]);
  if (root.field('format').number() !== 1) root.field('format').fail('only format 1 is known');

  const setup = root.field('setup');
  setup.only(['cluster', 'seed', 'equipped', 'apply', 'do', 'until']);

  const lesson: Lesson = {
    id: root.field('id').text(),
    minutes: root.field('minutes').number(5),
    needs: root.field('needs').texts(),
    covers: root.field('covers').texts(),
    docs: readDocs(root.field('docs')),
    incident: readIncident(root.field('incident')),
    task: readTask(root.field('task')),
    setup: {
      cluster: readPreset(setup.field('cluster')),
      seed,
      apply: setup.field('apply').texts(),
      equipped: setup.field('equipped').value === true,
      actions: setup.field('do').items().flatMap(readAction),
      until: setup.field('until').exists ? readBody(setup.field('until')) : undefined,
    },
    steps: root
      .field('steps')
      .items()
      .map((step) => readStep(step, root.field('task').exists)),
    files: Object.fromEntries(
      Object.entries(files).filter(([name]) => !name.endsWith('.md') && name !== file),
    ),
    prose: readAllProse(files, problems),
  };
  if (lesson.steps.length === 0) root.field('steps').fail('a lesson has at least one step');
  for (const { id, ask } of lesson.steps)
    if (
      ask !== undefined &&
      ask.shownBy !== '' &&
      !lesson.steps.some((step) => step.id === ask.shownBy)
    )
      root
        .field('steps')
        .fail(`the answer to "${id}" is shown by "${ask.shownBy}", which is no step`);
  for (const name of [...lesson.setup.apply, ...lesson.steps.flatMap(filesOf)])
    if (!Object.hasOwn(lesson.files, name))
      setup.fail(`file ${name} is not in the lesson's folder`);
  for (const { file: name, marks } of lesson.steps.flatMap(({ staging }) => staging.manifest ?? []))
    for (const mark of Object.hasOwn(lesson.files, name) ? marks : [])
      if (excerpt(lesson.files[name] ?? '', [mark]).length === 0)
        root.field('steps').fail(`no line of ${name} begins with "${mark}"`);
  for (const name of Object.keys(files))
    if (!/^\w[\w.-]*(\/\w[\w.-]*)*$/.test(name))
      problems.push({
        file: name,
        line: 0,
        message: 'the name of a file or folder has only letters, digits, ".", "_" and "-"',
      });
  if (
    lesson.setup.actions.reduce((sum, action) => sum + (action.do === 'wait' ? action.ms : 0), 0) >
    maxSetupMs
  )
    setup.field('do').fail('waits for more than an hour');
  checkTried(lesson, root);
  checkProse(lesson, problems);
  return { value: problems.length > 0 ? undefined : lesson, problems };
}

function readIncident(incident: Reader): Lesson['incident'] {
  if (!incident.exists) return undefined;
  incident.only(['level', 'source', 'clue']);
  return {
    level: incident.field('level').number(),
    source: incident.field('source').text(),
    clues: incident.field('clue').alternatives(),
  };
}

function readTask(task: Reader): Lesson['task'] {
  if (!task.exists) return undefined;
  task.only(['kind', 'items']);

  const kind = taskKinds.find((each) => each === task.field('kind').value);
  if (kind === undefined) task.fail(`its kind is one of ${taskKinds.join(', ')}`);
  return { kind: kind ?? 'build', items: task.field('items').texts() };
}

/**
 * The checker evaluates a goal once, on a copy, where it can see neither the terminals nor the history.
 */
function checkTried(lesson: Lesson, root: Reader): void {
  const steps = root.field('steps');
  if (
    lesson.task !== undefined &&
    (lesson.steps.length !== 1 ||
      lesson.setup.until !== undefined ||
      lesson.steps[0]?.checks.length === 0)
  )
    steps.fail('a task has one step with goals, and its setup has no "until"');
  for (const { checks } of lesson.steps) {
    for (const { id, body, never, hold, withinMs, forMs, while: during } of checks.filter((check) =>
      isTried(lesson, check),
    )) {
      if (never || hold || (withinMs ?? forMs ?? during) !== undefined)
        steps.fail(`"${id}" takes no never, hold, within, for or while`);
      if (['printed', 'shown', 'moment', 'repaired'].includes(body.word))
        steps.fail(`a task has no goal "${body.word}"`);
    }
  }
}

/** Allows only a path, so that an untrusted lesson cannot link to another site. */
function readDocs(docs: Reader): string {
  const path = docs.text('');
  if (!/^([\w-]+\/)*$/.test(path))
    docs.fail('a path below kubernetes.io/docs/ is expected, like concepts/workloads/pods/');
  return path;
}

function readPreset(cluster: Reader): PresetName {
  const name = cluster.text('default');
  const preset = presetNames.find((each) => each === name);
  if (preset === undefined) cluster.fail(`one of ${presetNames.join(', ')} is expected`);
  return preset ?? 'default';
}

function filesOf(step: LessonStep): readonly string[] {
  return [step.solution, ...step.also, ...step.wrong.map((each) => each.do)]
    .flat()
    .flatMap((action) => (action.do === 'apply' ? [action.file] : []))
    .concat(step.demo.flatMap((action) => (action.do === 'edit-file' ? [action.from] : [])))
    .concat(step.staging.manifest?.file ?? []);
}

function readAllProse(
  files: LessonFiles,
  problems: Problem[],
): Readonly<Record<string, LessonProse>> {
  const prose: Record<string, LessonProse> = {};
  for (const [name, text] of Object.entries(files)) {
    const match = /^([a-z]{2})\.md$/.exec(name);
    if (match === null) continue;

    const language = match[1] as string;
    const parsed = parseProse(text, name, language);
    problems.push(...parsed.problems);
    if (parsed.value !== undefined) prose[language] = parsed.value;
  }

  return prose;
}

/** Checks that every language has every step, and a text for every option, check, hint and reply. */
function checkProse(lesson: Lesson, problems: Problem[]): void {
  if (Object.keys(lesson.prose).length === 0)
    problems.push({ file: 'en.md', line: 0, message: 'is missing' });
  for (const [language, prose] of Object.entries(lesson.prose)) {
    const name = `${language}.md`;
    for (const step of lesson.steps) {
      const section = prose.steps[step.id];
      if (section === undefined) {
        problems.push({ file: name, line: 0, message: `step "${step.id}" has no section` });
        continue;
      }

      const wanted = step.ask === undefined ? [] : [...step.ask.options, 'why'];
      if (step.checks.length > 0) wanted.push('seen');
      for (const { id } of [...step.checks, ...step.hints]) wanted.push(id);
      wanted.push(...step.wrong.flatMap(({ reply }) => reply?.id ?? []));
      wanted.push(...step.checks.flatMap(({ body }) => toldIdsOf(body)));
      for (const id of wanted)
        if ((section.texts[id] ?? []).length === 0)
          problems.push({
            file: name,
            line: 0,
            message: `step "${step.id}" has no text for "${id}"`,
          });
      for (const id of Object.keys(section.texts))
        if (!wanted.includes(id))
          problems.push({
            file: name,
            line: 0,
            message: `step "${step.id}" has a text for "${id}", which lesson.yaml does not know`,
          });
    }

    if (prose.end.blocks.length === 0)
      problems.push({ file: name, line: 0, message: 'section "end" does not say the idea' });

    const last = lesson.incident === undefined ? 'try' : 'real';
    if (lesson.task === undefined && prose.end.texts[last] === undefined)
      problems.push({ file: name, line: 0, message: `section "end" has no text for "${last}"` });
    for (const id of Object.keys(prose.steps))
      if (!lesson.steps.some((step) => step.id === id))
        problems.push({
          file: name,
          line: 0,
          message: `section "${id}" is no step of lesson.yaml`,
        });
  }
}

function readStep(step: Reader, isTask: boolean): LessonStep {
  step.only([
    'id',
    'cluster',
    'ask',
    'checks',
    'speed',
    'pause',
    'review',
    'excerpt',
    'hints',
    'solution',
    'demo',
    'also',
    'wrong',
    ...stagingWords,
  ]);

  const ask = step.field('ask');
  const speed = step.field('speed');
  const pause = step.field('pause').value === true;
  const checks = step.field('checks').items().map(readCheck);
  const hints = step.field('hints').items().map(readHint);
  return {
    id: step.field('id').text(),
    cluster: step.field('cluster').exists ? readPreset(step.field('cluster')) : undefined,
    staging: readStaging(step),
    ask: ask.exists ? readAsk(ask) : undefined,
    // A step that pauses targets a single instant, and a task is evaluated after its cluster has
    // settled.
    checks: pause || isTask ? checks : checks.map(withSettling),
    speed: speed.exists ? speed.number() : undefined,
    pause,
    isReviewable: step.field('review').value !== false,
    excerpt: step.field('excerpt').texts(),
    hints,
    solution: step.field('solution').items().flatMap(readAction),
    demo: step.field('demo').items().flatMap(readDemoAction),
    also: step
      .field('also')
      .items()
      .map((each) => each.items().flatMap(readAction)),
    wrong: readWrong(step.field('wrong'), checks, hints),
  };
}

function readAsk(ask: Reader): Ask {
  ask.only(['options', 'answer', 'order', 'shown-by']);

  const shownBy = ask.field('shown-by').text('');
  if (ask.field('order').exists) {
    const answer = ask.field('order').texts();
    return {
      kind: 'order',
      options: ask.field('options').exists ? ask.field('options').texts() : [...answer].sort(),
      answer,
      shownBy,
    };
  }

  const options = ask.field('options').texts();
  const answer = ask.field('answer').text();
  if (!options.includes(answer)) ask.field('answer').fail(`"${answer}" is none of the options`);
  return { kind: 'choose', options, answer: [answer], shownBy };
}

function readHint(hint: Reader): Hint {
  hint.only(['id', 'after', 'tries']);

  const tries = hint.field('tries');
  return {
    id: hint.field('id').text(),
    afterMs: hint.field('after').duration(),
    tries: tries.exists ? tries.number() : undefined,
  };
}
