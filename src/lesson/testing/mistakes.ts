// Generates beginner mistakes from a solution: a typo, a wrong name, number or namespace, a stray
// space, a missing line, a wrong indent, a stray dash, or a node's name as the picture shortens it.
import type { Command } from '#actions/command.ts';
import { lineOf, type SolutionCommand } from '../tutor/path.ts';

export interface Mistake {
  readonly kind: keyof typeof mutators | 'command';
  /** A human-readable `from → to`. */
  readonly what: string;
  /** What was removed from the solution, and what was inserted. A good remark quotes some of it. */
  readonly changed: string;
  readonly moves: readonly SolutionCommand[];
}

export interface Surroundings {
  /** The laptop's files, by their path relative to the home folder. */
  readonly files: Readonly<Record<string, string>>;
  /** The names of the cluster's pods and objects, by kind. */
  readonly names: ReadonlyMap<string, readonly string[]>;
  /** Returns an integer below `count`. */
  roll(count: number): number;
}

type Change = ({ readonly text: string } & Pick<Mistake, 'what' | 'changed'>) | undefined;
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
    return { text: mutated, what, changed: `${found} ${other}` };
  });

  return options.length === 0 ? undefined : options[roll(options.length)];
}

const yamlLine = /^ *(- )?[\w.]+:( .*)?\n/gm;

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
  number: (text, around) =>
    replaceOne(text, /(?<=[ =:])\d+(?=[\s/}]|$)/g, around, (number) => String(Number(number) + 1)),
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

/** Generates at most one mistake of each kind. */
export function makeMistakes(
  moves: readonly SolutionCommand[],
  around: Surroundings,
): readonly Mistake[] {
  const mistakes = Object.entries(mutators).flatMap(([kind, mutator]): Mistake[] => {
    const options = moves.flatMap((move, at) =>
      mutate(move.command, mutator, around).map(({ command, what, changed }) => ({
        kind: kind as Mistake['kind'],
        what,
        changed,
        moves: moves.with(at, { ...move, command }),
      })),
    );

    return options.length === 0 ? [] : options.splice(around.roll(options.length), 1);
  });
  const [first, ...rest] = moves;
  if (first?.command === undefined || rest.length === 0) return mistakes;

  const what = `without ${lineOf(first.command)?.slice(0, 60) ?? first.command.do}`;
  return [
    ...mistakes,
    { kind: 'command', what, changed: lineOf(first.command) ?? '', moves: rest },
  ];
}
