// Turns a lesson's setup, solutions and "Show me" into session commands.
import type { Command } from '#actions/command.ts';
import type { RecordedInput, Run } from '#actions/run.ts';
import type { Landmark } from '#session/protocol.ts';
import type { Action, Lesson } from './lesson.ts';
import type { Records } from '#scene/judge/goals/measure.ts';
import type { ProcessRecord, SceneRecord } from '#scene/record/records.ts';

/** Time for the pods of `setup.apply` to start, in virtual milliseconds. */
const applyMs = 15_000;
/** The time reserved at the end of the setup to remove what the learner must not see. */
export const removalMs = 100;
/** A file on the laptop with the output of the setup's commands, for the lesson's author. */
export const setupLog = '/tmp/setup.log';

/**
 * Runs a script outside the machine's terminal, so that an incident's setup doesn't give away the
 * cause.
 */
function quietly(script: string, machine = 'laptop'): Command {
  return {
    do: 'spawn',
    machine,
    program: 'bash',
    args: ['-c', `cd /root\n{\n${script}\n} >> ${setupLog} 2>&1`],
  };
}

const applyLine = (file: string) =>
  ({ do: 'run', machine: 'laptop', line: `kubectl apply -f ${file}` }) as const;

/** A run, and the time at which its last action finishes. */
export interface TimedRun {
  readonly run: Run;
  readonly atMs: number;
  /** For a run from a link: the story and the digest that its author saw. */
  readonly landmark?: Landmark;
}

/**
 * Whether a file is hidden from the learner, because it would give away the cause or the solution.
 */
export const isHidden = (file: string): boolean => file.startsWith('_');

function writeLines(files: readonly (readonly [name: string, text: string])[]): readonly string[] {
  const folders = new Set(files.flatMap(([name]) => /^.*\//.exec(name) ?? []));
  return [
    ...[...folders].map((folder) => `mkdir -p ${folder}`),
    ...files.map(([name, text]) => `printf %s '${text.replaceAll("'", `'"'"'`)}' > ${name}`),
  ];
}

/** A saved run, with the files that its lesson has gained since that run was set up. */
export function withNewFiles({ files }: Lesson, run: Run, atMs: number): Run {
  const scripts = run.inputs.flatMap(({ command }) => (command.do === 'spawn' ? command.args : []));
  const missing = Object.entries(files).filter(
    ([name]) => !isHidden(name) && !scripts.some((script) => script?.includes(`' > ${name}\n`)),
  );
  if (missing.length === 0) return run;

  // The learner may have a file of that name.
  const lines = missing.map((file) => `[ -e ${file[0]} ] || { ${writeLines([file]).join('\n')}\n}`);
  return { ...run, inputs: [...run.inputs, { atMs, command: quietly(lines.join('\n')) }] };
}

/**
 * The setup as a recorded run. The worker replays it up to `atMs` without drawing, and the page
 * opens on the history that the gate has tested. `empty` is a run of the lesson's preset without
 * inputs, whose cluster is up at `upMs`.
 */
export function setupRun(lesson: Lesson, empty: Run, upMs: number): TimedRun {
  const { setup, files } = lesson;
  const lines = [
    ...writeLines(Object.entries(files)),
    ...setup.apply.map((name) => applyLine(name).line),
  ];
  const inputs = lines.length === 0 ? [] : [{ atMs: upMs, command: quietly(lines.join('\n')) }];
  const applied = {
    run: { ...empty, ...(setup.equipped ? { equipped: true } : {}), inputs },
    atMs: upMs + (setup.apply.length === 0 ? 100 : applyMs),
  };
  const actions = setup.actions.map((action): Action =>
    action.do === 'apply' ? applyLine(action.file) : action,
  );
  const { run, atMs } = withActions(lesson, applied, actions, (command) =>
    command.do === 'run' ? quietly(command.line, command.machine) : command,
  );
  const secrets = [
    ...Object.keys(files).filter(isHidden),
    ...((lesson.task ?? lesson.incident) === undefined ? [] : [setupLog]),
  ];
  if (secrets.length === 0) return { run, atMs };

  const removal = { atMs: atMs + removalMs / 2, command: quietly(`rm -f ${secrets.join(' ')}`) };
  return { run: { ...run, inputs: [...run.inputs, removal] }, atMs: atMs + removalMs };
}

/**
 * Appends actions to a run, each at its time. It cannot look up machines whose names begin with @.
 */
export function withActions(
  lesson: Lesson,
  start: TimedRun,
  actions: readonly Action[],
  adapt = (command: Command) => command,
): TimedRun {
  const inputs: RecordedInput[] = [...start.run.inputs];
  let { atMs } = start;
  for (const action of actions) {
    const command = commandOf(action, lesson, { records: () => [] }, start.run.seed);
    if (command !== undefined) inputs.push({ atMs, command: adapt(command) });
    if (action.do === 'wait') atMs += action.ms;
  }

  return { run: { ...start.run, inputs }, atMs };
}

/**
 * The lesson with the setup that applies at a step: its own, or the empty cluster started by that
 * step or an earlier one.
 */
export function withSetupAt(lesson: Lesson, stepIndex: number): Lesson {
  const cluster = lesson.steps
    .slice(0, stepIndex + 1)
    .findLast((step) => step.cluster !== undefined)?.cluster;

  return cluster === undefined
    ? lesson
    : { ...lesson, setup: { ...lesson.setup, cluster, apply: [], actions: [], until: undefined } };
}

const runningWhere =
  (isWanted: (process: ProcessRecord) => boolean) =>
  (record: SceneRecord): string | false =>
    record.table === 'process' && record.state === 'running' && isWanted(record) && record.machine;

/** For each name with @, the machine that a record shows to have that role. */
const machineRoles: Readonly<Record<string, (record: SceneRecord) => string | false | undefined>> =
  {
    '@web-node': (each) =>
      each.table === 'pod' && each.labels['app'] === 'web' && each.mark === 'ready' && each.node,
    '@off': (each) => each.table === 'machine' && !each.on && each.name,
    '@isolated': (each) => each.table === 'fault' && each.rule.from[0],
    '@frozen': (each) => each.table === 'process' && each.state === 'frozen' && each.machine,
    '@etcd-leader': runningWhere(({ raft }) => raft?.role === 'leader'),
    '@etcd-follower': runningWhere(({ raft }) => raft?.role === 'follower'),
    '@controllers-leader': runningWhere(
      ({ lease }) => lease === 'kube-system/kube-controller-manager',
    ),
    '@scheduler-leader': runningWhere(({ lease }) => lease === 'kube-system/kube-scheduler'),
  };

/** Resolves a machine name. Names that start with @ are looked up in the current cluster. */
export function findMachine(name: string, view: Records): string {
  const machineOf = name.startsWith('@') ? machineRoles[name] : undefined;
  return (machineOf && [...view.records()].map(machineOf).find(Boolean)) || name;
}

/** The session's command for an action; undefined for a wait. */
export function commandOf(
  action: Action,
  lesson: Pick<Lesson, 'files'>,
  view: Records,
  seed: number,
): Command | undefined {
  switch (action.do) {
    case 'one-of': {
      const chosen = action.actions[seed % action.actions.length];
      return chosen && commandOf(chosen, lesson, view, seed);
    }
    case 'apply': {
      if (!isHidden(action.file)) return applyLine(action.file);

      const name = action.file.slice(1);
      return { ...applyLine(name), file: { name, text: lesson.files[action.file] ?? '' } };
    }
    case 'traffic':
      return { do: 'traffic', name: 'client', target: action.target, ratePerSecond: action.rate };
    case 'isolate': {
      const machine = findMachine(action.machine, view);
      return {
        do: 'fault',
        name: `cut-${machine}`,
        rule: { kind: 'cut', from: [machine], to: ['*'] },
      };
    }
    case 'wait':
      return undefined;
    case 'heal-all':
    case 'missing-image':
      return action;
    default:
      return { ...action, machine: findMachine(action.machine, view) };
  }
}
