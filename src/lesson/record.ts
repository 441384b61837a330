// Turns a teacher's actions into a lesson's files. Actions become the setup and the solutions;
// changes in the cluster become goals.
import { stringify } from 'yaml';
import type { SceneRecord } from '#scene/record/records.ts';
import type { Command } from '#actions/command.ts';
import type { RecordedInput, Run } from '#actions/run.ts';
import { measure } from '#scene/judge/goals/measure.ts';
import { isReading } from './on-call.ts';
import type { LessonFiles } from './lesson.ts';

/** The cluster at the start of a recording, or at the end of a step. */
export interface Mark {
  readonly atMs: number;
  /** The number of inputs in the run so far. */
  readonly inputs: number;
  readonly records: readonly SceneRecord[];
  /** The output of the step's last command. */
  readonly printed: string;
}

/** Placeholders for the teacher to replace, in the teacher's language. */
export type DraftWords = Readonly<
  Record<
    | 'language'
    | 'title'
    | 'intro'
    | 'step'
    | 'seen'
    | 'end'
    | 'try'
    | 'task'
    | 'situation'
    | 'kept',
    string
  >
>;

type Entry = Readonly<Record<string, unknown>>;
interface Goal {
  readonly check: Entry;
  readonly text: string;
}

const maxGoals = 4;
/** The teacher's pauses are capped at this. It's still long enough to evict a dead node's pods. */
const maxWaitMs = 420_000;
/** A goal may take this much longer than it did in the recording. */
const spareMs = 30_000;

/**
 * Converts inputs to actions, and collects the files that they save and anything that can't be
 * expressed.
 */
class Recording {
  readonly files: Record<string, string> = {};
  private readonly leftOut = new Set<string>();
  private readonly run: Run;

  constructor(run: Run) {
    this.run = run;
  }

  /** With `hides`, the manifests are hidden from the learner. */
  actions(inputs: readonly RecordedInput[], endMs: number, hides: boolean): readonly Entry[] {
    return inputs.flatMap(({ atMs, command }, index) => {
      const action = actionOf(command, this.files, hides);
      if (action === undefined) this.leftOut.add(command.do);
      return [
        ...(action === undefined ? [] : [action]),
        waitOf((inputs[index + 1]?.atMs ?? endMs) - atMs),
      ];
    });
  }

  setup({ inputs, atMs }: Mark, hides: boolean): Entry {
    const { preset: cluster, seed, equipped } = this.run;
    return {
      cluster,
      seed,
      equipped,
      do: this.actions(this.run.inputs.slice(0, inputs), atMs, hides),
    };
  }

  folder(lesson: Entry, prose: readonly string[], { language }: DraftWords): LessonFiles {
    const note =
      this.leftOut.size === 0
        ? ''
        : `# Not recorded, because lessons have no such action: ${[...this.leftOut].join(', ')}\n`;
    const yaml = note + stringify({ format: 1, ...lesson }, { lineWidth: 0 });
    return { [`${language}.md`]: prose.join('\n\n'), 'lesson.yaml': yaml, ...this.files };
  }
}

const checksOf = (goals: readonly Goal[]) =>
  goals.map(({ check }, at) => ({ id: `goal-${at + 1}`, ...check }));
const textsOf = (goals: readonly Goal[], { seen }: DraftWords) =>
  [...goals.map(({ text }, at) => `- goal-${at + 1}: ${text}`), `- seen: ${seen}`].join('\n');

/**
 * `marks[0]` ends the setup, and each later mark ends a step. Actions that lessons cannot express
 * are listed in a comment.
 */
export function draftLesson(
  run: Run,
  marks: readonly [Mark, ...Mark[]],
  words: DraftWords,
): LessonFiles {
  const recording = new Recording(run);
  const [start, ...ends] = marks;
  const setup = recording.setup(start, false);
  const prose = [`---\ntitle: ${words.title}\n---\n${words.intro}`];
  const steps = ends.map((end, index) => {
    const before = marks[index] as Mark;
    const id = `step-${index + 1}`;
    const actions = recording.actions(
      run.inputs.slice(before.inputs, end.inputs),
      end.atMs + spareMs,
      false,
    );
    const changes = changesBetween(before, end);
    const word = firstWordOf(end);
    const goals =
      changes.length > 0 || word === undefined
        ? changes
        : [{ check: { printed: word }, text: `\`${word}\`` }];
    const lines = actions.flatMap(({ run: line, on }) =>
      typeof line === 'string' && on === undefined ? [line] : [],
    );
    prose.push(`## ${id}\n${words.step}`, ...lines.map((line) => `~~~run\n${line}\n~~~`));
    if (goals.length > 0) prose.push(textsOf(goals, words));
    return {
      id,
      checks: checksOf(goals),
      solution: actions.length > 0 ? actions : [waitOf(end.atMs - before.atMs + spareMs)],
    };
  });
  prose.push(`## end\n${words.end}`, `- try: ${words.try}\n`);
  return recording.folder({ id: 'my-lesson', setup, steps }, prose, words);
}

/**
 * Drafts a task whose only step is the whole recording. If the last command is read-only, it
 * becomes the goal to check. Deployments that kept their pods throughout must be preserved.
 */
export function draftTask(
  run: Run,
  marks: readonly [Mark, ...Mark[]],
  words: DraftWords,
): LessonFiles {
  const recording = new Recording(run);
  const [start, end = start] = [marks[0], marks.at(-1)];
  const setup = recording.setup(start, true);
  const inputs = run.inputs.slice(start.inputs, end.inputs);
  const last = inputs.at(-1)?.command;
  const line =
    last?.do === 'run' && last.machine === 'laptop' && isReading(last.line) ? last.line : undefined;
  const lasting = end.records
    .filter(isUserCreated)
    .filter(({ uid }) => start.records.some((each) => 'uid' in each && each.uid === uid));
  const goals = [
    ...changesBetween(start, end),
    ...(line === undefined
      ? []
      : [{ check: { try: { run: line, has: firstWordOf(end) } }, text: `\`${line}\`` }]),
    ...lasting
      .filter(
        ({ kind, namespace, summary }) =>
          kind === 'Deployment' && !namespace.startsWith('kube-') && !summary.endsWith('/0'),
      )
      .map(({ kind, namespace, name }) => ({
        check: { kept: { kind, namespace, name } },
        text: `${kind} ${name}: ${words.kept}`,
      })),
  ];
  const step = {
    id: 'task',
    checks: checksOf(goals),
    solution: recording.actions(inputs, end.atMs, true),
  };
  const prose = [
    `---\ntitle: ${words.task}\n---\n## task\n${words.situation}`,
    textsOf(goals, words),
    `## end\n${words.end}\n`,
  ];

  return recording.folder(
    { id: 'my-task', task: { kind: 'build' }, setup, steps: [step] },
    prose,
    words,
  );
}

/** The part of an output that is most likely to be the same next time. */
function firstWordOf({ printed }: Mark): string | undefined {
  return /\w+/.exec(printed)?.[0];
}

function waitOf(ms: number): Entry {
  return { wait: `${Math.ceil(Math.min(Math.max(ms, 0), maxWaitMs) / 1000)}s` };
}

/** Adds a manifest from the editor to `files`. A modified version gets its own name. */
function actionOf(
  command: Command,
  files: Record<string, string>,
  hides: boolean,
): Entry | undefined {
  switch (command.do) {
    case 'run': {
      const { line, machine, file, stdin, downloads } = command;
      // A lesson has no folders, and can't download anything.
      if (stdin !== undefined || downloads !== undefined || file?.name.includes('/') === true)
        return undefined;
      if (file === undefined) return { run: line, on: machine === 'laptop' ? undefined : machine };

      const mark = hides && line === `kubectl apply -f ${file.name}` ? '_' : '';
      const isFree = (files[mark + file.name] ?? file.text) === file.text;
      const name = mark + (isFree ? file.name : `${Object.keys(files).length + 1}-${file.name}`);
      files[name] = file.text;
      return mark === '_' ? { apply: name } : { run: line.replace(file.name, name) };
    }
    case 'spawn':
      // The recording started in another lesson's cluster, and this is a command from that lesson's
      // setup.
      return command.program === 'bash' ? { run: command.args[1], on: command.machine } : undefined;
    case 'power':
      return { [command.on ? 'power-on' : 'power-off']: command.machine };
    case 'kill':
    case 'freeze':
    case 'thaw':
      return { [command.do]: `${command.machine}/${command.process}` };
    case 'traffic':
      return command.keepAlive
        ? undefined
        : { traffic: { target: command.target, rate: command.ratePerSecond } };
    case 'fault':
      return command.rule.kind === 'cut' && command.rule.to[0] === '*'
        ? { isolate: command.rule.from[0] }
        : undefined;
    case 'missing-image':
      return { [command.do]: command.image };
    case 'heal':
    case 'heal-all':
      return { 'heal-all': true };
    default:
      return undefined;
  }
}

function changesBetween(before: Mark, after: Mark): readonly Goal[] {
  const known = new Set(factsOf(before).map(({ check }) => JSON.stringify(check)));
  const changed = factsOf(after).filter(({ check }) => !known.has(JSON.stringify(check)));
  const remaining = new Set(after.records.map(({ id }) => id));
  for (const record of before.records)
    if (isUserCreated(record) && !remaining.has(record.id)) {
      const { kind, namespace, name } = record;
      changed.push({
        check: { object: { kind, namespace, name, exists: false } },
        text: `${kind} ${name}: NotFound`,
      });
    }

  return changed.slice(0, maxGoals);
}

function isUserCreated(record: SceneRecord): record is SceneRecord & { readonly table: 'object' } {
  if (record.table !== 'object' || record.owner !== null) return false;
  return (
    !['Lease', 'Endpoints', 'IPAddress'].includes(record.kind) &&
    !['default', 'kube-root-ca.crt'].includes(record.name)
  );
}

/**
 * The checks that are true at a mark. Their texts use Kubernetes' own terms, which need no
 * translation.
 */
function factsOf({ records }: Mark): readonly Goal[] {
  const off = (role: string) =>
    records.filter((each) => each.table === 'machine' && each.role === role && !each.on).length;
  const power = ['master', 'worker'].map((role) => ({
    check: { machines: { role, on: false, count: off(role) } },
    text: `${role} off: ${off(role)}`,
  }));

  return [...power, ...records.flatMap((record) => factOf(record, records) ?? [])];
}

function factOf(record: SceneRecord, records: readonly SceneRecord[]): Goal | undefined {
  if (record.table === 'node')
    return {
      check: { node: { name: record.name, ready: record.ready } },
      text: `${record.name}: Ready=${record.ready}`,
    };
  if (
    record.table === 'process' &&
    /^(kube(let|-)|etcd$)/.test(record.name) &&
    (record.state === 'running' || record.state === 'frozen')
  ) {
    const { machine, program: name, state } = record;
    return { check: { process: { machine, name, state } }, text: `${machine} ${name}: ${state}` };
  }

  if (!isUserCreated(record)) return undefined;

  const { kind, namespace, name } = record;
  if (kind !== 'Deployment')
    return { check: { object: { kind, namespace, name } }, text: `${kind} ${name}` };

  const { now } = measure(
    { word: 'ready', kind: 'Deployment', name, namespace, count: { op: '>=', value: 0 } },
    { records: () => records },
  );
  const count = now?.value ?? 0;
  return {
    check: { ready: { deployment: name, namespace, count } },
    text: `${kind} ${name}: ${count} Ready`,
  };
}
