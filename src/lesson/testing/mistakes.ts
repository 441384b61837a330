// Generates beginner mistakes from a solution: a typo, a wrong name or namespace, one too many or
// too few, a fault on another target, a stray space, a missing line, a wrong indent, a stray dash,
// or a node's name as the picture shortens it.
import type { Command } from '#actions/command.ts';
import { home } from '#actions/home.ts';
import type { MachineRecord } from '#scene/record/records.ts';
import { faultOf } from '../tutor/faults.ts';
import { lineOf, type SolutionCommand } from '../tutor/path.ts';
import type { HeadlessPage } from './headless-page.ts';

export interface Mistake {
  readonly kind: keyof typeof mutators | 'command' | 'target';
  /** A human-readable `from → to`. */
  readonly what: string;
  readonly moves: readonly SolutionCommand[];
}

export interface Surroundings {
  /** The laptop's files, by their path relative to the home folder. */
  readonly files: Readonly<Record<string, string>>;
  /** The names of the cluster's pods and objects, by kind. */
  readonly names: ReadonlyMap<string, readonly string[]>;
  readonly machines: readonly MachineRecord[];
  /** Returns an integer below `count`. */
  roll(count: number): number;
}

export function surroundingsOf(page: HeadlessPage, roll: Surroundings['roll']): Surroundings {
  const names = new Map<string, string[]>();
  for (const record of page.records()) {
    if (record.table !== 'pod' && record.table !== 'object') continue;
    if (record.namespace !== 'default' || /^(default|kube)/.test(record.name)) continue;

    const kind = record.table === 'pod' ? 'Pod' : record.kind;
    names.set(kind, [...(names.get(kind) ?? []), record.name]);
  }

  const files = Object.entries(page.files).map(([path, text]) => [
    path.slice(home.length + 1),
    text,
  ]);

  const machines = [...page.records()].filter((record) => record.table === 'machine');
  return { files: Object.fromEntries(files), names, machines, roll };
}

type Change = { readonly text: string; readonly what: string } | undefined;
type Mutator = (text: string, surroundings: Surroundings) => Change;

/** Replaces one randomly chosen match of the pattern. */
function replaceOne(
  text: string,
  pattern: RegExp,
  { roll }: Surroundings,
  change: (found: string) => string | undefined,
): Change {
  const options = [...text.matchAll(pattern)].flatMap(({ 0: found, index }) => {
    const other = change(found);
    if (other === undefined || other === found) return [];

    const what = `${JSON.stringify(found)} → ${JSON.stringify(other)}`;
    const mutated = text.slice(0, index) + other + text.slice(index + found.length);
    return { text: mutated, what };
  });

  return options.length === 0 ? undefined : options[roll(options.length)];
}

const yamlLine = /^ *(- )?[\w.]+:( .*)?\n/gm;
const number = /(?<=[ =:])\d+(?=[\s/}]|$)/g;

const mutators = {
  typo: (text, around) =>
    replaceOne(text, /(?<![\w$])[a-zA-Z]{4,}/g, around, (word) =>
      word.replace(/^(.)(.)(.)/, '$1$3$2'),
    ),
  name: (text, around) =>
    replaceOne(text, /(?<=[ /])[a-z][\w-]*(?=\s|$)/g, around, (word) => {
      const siblings = [...around.names.values()].find((names) => names.includes(word));
      return siblings && (siblings.find((name) => name !== word) ?? 'other');
    }),
  more: (text, around) => replaceOne(text, number, around, (found) => String(Number(found) + 1)),
  fewer: (text, around) =>
    replaceOne(text, number, around, (found) => String(Math.max(0, Number(found) - 1))),
  namespace: (text, around) =>
    replaceOne(text, / -n [a-z]\S*/g, around, () => '') ??
    replaceOne(text, /^kubectl /g, around, () => 'kubectl -n kube-public '),
  space: (text, around) => replaceOne(text, /(?<= )--[\w-]+=/g, around, (option) => `${option} `),
  line: (text, around) => replaceOne(text, yamlLine, around, () => ''),
  indent: (text, around) =>
    replaceOne(text, yamlLine, around, (line) =>
      line.startsWith('  ') ? line.slice(2) : undefined,
    ),
  dash: (text, around) =>
    replaceOne(text, /(?<=^ *- \w+: .*\n) +\w+:/gm, around, (key) =>
      key.replace(/ {2}(?=\w)/, '- '),
    ),
  shortName: (text, around) =>
    replaceOne(text, /\b[mw]\d-k8s\b/g, around, (name) => name.replace('-k8s', '')),
} satisfies Record<string, Mutator>;

/** Changes the command, or else the manifest that it applies, as if in the editor. */
function mutate(command: Command | undefined, mutator: Mutator, around: Surroundings) {
  if (command?.do !== 'run') return [];

  const inLine = mutator(command.line, around);
  if (inLine !== undefined) return [{ ...inLine, command: { ...command, line: inLine.text } }];

  const name = /^kubectl apply -f (\S+)$/.exec(command.line)?.[1] ?? '';
  const inFile = mutator(command.file?.text ?? around.files[name] ?? '', around);
  if (inFile === undefined) return [];
  return [
    {
      ...inFile,
      command: { ...command, file: { name, text: inFile.text } },
      what: `${name}: ${inFile.what}`,
    },
  ];
}

function aimAt(command: Command, machine: string): Command {
  if (command.do !== 'fault') return 'machine' in command ? { ...command, machine } : command;
  return { ...command, name: `cut-${machine}`, rule: { ...command.rule, from: [machine] } };
}

/** Moves the solution's last fault to each other node, and repeats it on one of them. */
function mutateFault(moves: readonly SolutionCommand[], { machines }: Surroundings): Mistake[] {
  const at = moves.findLastIndex(({ command }) => faultOf(command));
  const { command, waitMs = 0 } = moves[at] ?? {};
  if (command === undefined) return [];

  const hit = moves.map((move) => faultOf(move.command)?.machine);
  const role = machines.find(({ name }) => name === hit[at])?.role;
  const others = machines.filter(
    (each) => each.on && each.role === role && !hit.includes(each.name),
  );
  const mistakes = others.map(({ name }): Mistake => ({
    kind: 'target',
    what: `${hit[at]} → ${name}`,
    moves: moves.with(at, { command: aimAt(command, name), waitMs }),
  }));

  const extra = others[0]?.name;
  if (extra === undefined) return mistakes;

  const more = moves.toSpliced(at, 0, { command: aimAt(command, extra), waitMs: 0 });
  return [...mistakes, { kind: 'more', what: `${extra} too`, moves: more }];
}

/** Generates at most one mistake of each kind in a command, and several for a fault. */
export function makeMistakes(
  moves: readonly SolutionCommand[],
  around: Surroundings,
): readonly Mistake[] {
  const mistakes = Object.entries(mutators).flatMap(([kind, mutator]): Mistake[] => {
    const options = moves.flatMap((move, at) =>
      mutate(move.command, mutator, around).map(({ command, what }) => ({
        kind: kind as Mistake['kind'],
        what,
        moves: moves.with(at, { ...move, command }),
      })),
    );

    return options.length === 0 ? [] : options.splice(around.roll(options.length), 1);
  });
  mistakes.push(...mutateFault(moves, around));

  const [first, ...rest] = moves;
  if (first?.command === undefined || rest.length === 0) return mistakes;

  const what = `without ${lineOf(first.command)?.slice(0, 60) ?? first.command.do}`;
  return [...mistakes, { kind: 'command', what, moves: rest }];
}
