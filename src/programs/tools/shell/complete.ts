// Tab completion for commands, files and the arguments of known programs. It's a pure function of
// the shell's state, the disk and the cluster's object names.
import { ascending } from '#lib/order.ts';
import type { Disk } from '#kernel/host.ts';
import { absolutePath, entriesOf, isFile, isFolder } from './files.ts';

/** The words and flags of a program's command line. */
export interface CompletionTree {
  readonly words: readonly CompletionWord[];
  readonly flags: readonly CompletionFlag[];
  readonly takes?: CompletionWord['takes'];
}
export interface CompletionWord {
  readonly word: string;
  readonly aliases?: readonly string[];
  readonly about: string;
  readonly words?: readonly CompletionWord[];
  readonly flags?: readonly CompletionFlag[];
  /** The kind of its arguments. */
  readonly takes?: 'resource' | 'pod' | 'node' | 'file' | 'none' | 'context' | 'unit' | 'machine';
}
export interface CompletionFlag {
  readonly flag: string;
  readonly short?: string;
  readonly about: string;
  readonly value: boolean;
}

interface Option {
  readonly text: string;
  readonly about?: string;
}
export interface Completion {
  /** Replaces the text from `from` to the cursor. */
  readonly from: number;
  readonly options: readonly Option[];
}

export interface ResourceNames {
  readonly plural: string;
  readonly singular: string;
  readonly short: readonly string[];
  readonly namespaced: boolean;
  readonly kind: string;
}
/** The names in the cluster that kubectl can complete. */
export interface ClusterNames {
  readonly resources: readonly ResourceNames[];
  /** The object names of one resource in one namespace ('' if cluster-scoped). */
  objects(resource: ResourceNames, namespace: string): readonly string[];
}

/** The part of a shell's state that Tab completion needs. */
export interface ShellState {
  readonly cwd: string;
  readonly home: string;
  readonly aliases: ReadonlyMap<string, string>;
  readonly functions: readonly string[];
}
export interface CompletionContext {
  readonly shell: ShellState;
  readonly disk: Pick<Disk, 'read' | 'list' | 'listFolders' | 'attributes'>;
  /** Programs, builtins and aliases that a line can begin with. */
  readonly commands: readonly string[];
  treeOf(program: string): CompletionTree | undefined;
  /** Undefined where kubectl has no cluster to talk to. */
  readonly cluster: ClusterNames | undefined;
  /** The namespace of kubectl's current context. */
  readonly namespace: string;
  readonly contexts: readonly string[];
  readonly units: readonly string[];
  readonly machines: readonly string[];
}

const maxOptions = 200;

export function completeLine(context: CompletionContext, line: string, cursor: number): Completion {
  const before = line.slice(0, cursor);
  const from = before.search(/[^\s;|&]*$/);
  const current = before.slice(from);
  // Words of the last simple command before the cursor.
  const commands = before.slice(0, from).split(/[;|&]|\$\(/);
  const words = (commands.at(-1) ?? '').split(/\s+/).filter((word) => word !== '');
  const alias = context.shell.aliases.get(words[0] ?? '');
  if (alias !== undefined) words.splice(0, 1, ...alias.split(/\s+/));

  const options = optionsFor(context, words, current).filter((each) =>
    each.text.startsWith(current),
  );

  return { from, options: options.slice(0, maxOptions) };
}

function optionsFor(
  context: CompletionContext,
  words: readonly string[],
  current: string,
): readonly Option[] {
  const [program] = words;
  if (program === undefined)
    return current.includes('/') ? files(context, current) : firstWords(context);

  const tree = context.treeOf(program);
  return (
    (tree === undefined ? undefined : completeTree(context, tree, words.slice(1), current)) ??
    files(context, current)
  );
}

function firstWords({ commands: programs, shell }: CompletionContext): readonly Option[] {
  const names = new Set([...programs, ...shell.aliases.keys(), ...shell.functions]);
  return [...names]
    .filter((name) => /^\w/.test(name))
    .sort()
    .map((text) => ({ text }));
}

function files({ disk, shell }: CompletionContext, current: string): readonly Option[] {
  const slash = current.lastIndexOf('/');
  const folder = slash < 0 ? '' : current.slice(0, slash + 1);
  const isHome = folder.startsWith('~/');
  const path = absolutePath(
    { env: {} },
    isHome ? shell.home + folder.slice(1) : folder || '.',
    shell.cwd,
  );
  if (!isFolder(disk, path) && !isFile(disk, path)) return [];
  return entriesOf(disk, path)
    .filter((name) => !name.startsWith('.') || current.slice(slash + 1).startsWith('.'))
    .map((name) => ({ text: folder + name }));
}

/** The position in the tree that the words before the cursor resolve to. */
interface Place {
  readonly level: CompletionTree | CompletionWord;
  readonly flags: readonly CompletionFlag[];
  readonly args: readonly string[];
  /** The flag whose value comes next. */
  readonly wanting: CompletionFlag | undefined;
  readonly namespace: string | undefined;
}

function walk(tree: CompletionTree, words: readonly string[]): Place {
  let level: Place['level'] = tree;
  const flags: CompletionFlag[] = [...tree.flags];
  const args: string[] = [];
  let wanting: CompletionFlag | undefined;
  let namespace: string | undefined;
  for (const word of words) {
    if (wanting !== undefined) {
      if (wanting.flag === 'namespace') namespace = word;
      wanting = undefined;
    } else if (word.startsWith('-')) {
      const name = word.replace(/^-+/, '').replace(/=.*/, '');
      const flag = flags.find((each) => (word.startsWith('--') ? each.flag : each.short) === name);
      if (flag?.value === true && !word.includes('=')) wanting = flag;
      if (flag?.flag === 'namespace' && word.includes('='))
        namespace = word.slice(word.indexOf('=') + 1);
    } else {
      const next: CompletionWord | undefined =
        args.length === 0
          ? level.words?.find((each) => each.word === word || each.aliases?.includes(word) === true)
          : undefined;

      if (next === undefined) args.push(word);
      else {
        level = next;
        flags.push(...(next.flags ?? []));
      }
    }
  }

  return { level, flags, args, wanting, namespace };
}

/** Undefined means that file names are completed. */
function completeTree(
  context: CompletionContext,
  tree: CompletionTree,
  words: readonly string[],
  current: string,
): readonly Option[] | undefined {
  const place = walk(tree, words);
  const { level, flags, args, wanting } = place;
  if (wanting !== undefined) return flagValues(context, wanting);

  const valued = /^--([\w-]+)=/.exec(current);
  if (valued !== null) {
    const flag = flags.find((each) => each.flag === valued[1]);
    return flag === undefined
      ? []
      : flagValues(context, flag)?.map(({ text }) => ({ text: `--${flag.flag}=${text}` }));
  }

  if (current.startsWith('-'))
    return flags.map((each) => ({
      text: `--${each.flag}${each.value ? '=' : ''}`,
      about: each.about,
    }));
  if (args.length === 0 && level.words !== undefined && level.words.length > 0)
    return level.words.map((each) => ({ text: each.word, about: each.about }));
  return takenArguments(context, place, current);
}

const asOptions = (texts: readonly string[]): readonly Option[] => texts.map((text) => ({ text }));

function flagValues(
  context: CompletionContext,
  { flag }: CompletionFlag,
): readonly Option[] | undefined {
  switch (flag) {
    case 'namespace':
      return asOptions(objectsOf(context, 'namespaces', ''));
    case 'output':
      return asOptions(['yaml', 'json', 'wide', 'name', 'jsonpath=', 'custom-columns=']);
    case 'context':
      return asOptions(context.contexts);
    case 'dry-run':
      return asOptions(['none', 'client', 'server']);
    case 'unit':
      return asOptions(context.units);
    case 'filename':
      return undefined;
    default:
      return [];
  }
}

function objectsOf(
  { cluster }: CompletionContext,
  type: string,
  namespace: string,
): readonly string[] {
  const resource = cluster?.resources.find(
    (each) => each.plural === type || each.singular === type || each.short.includes(type),
  );

  return resource === undefined
    ? []
    : (cluster?.objects(resource, resource.namespaced ? namespace : '') ?? []);
}

function takenArguments(
  context: CompletionContext,
  { level, args, namespace = context.namespace }: Place,
  current: string,
): readonly Option[] | undefined {
  const slash = current.indexOf('/');
  const type = current.slice(0, slash);
  // `deployment/we`
  const typed =
    slash < 0
      ? []
      : objectsOf(context, type, namespace).map((name) => ({ text: `${type}/${name}` }));

  switch (level.takes) {
    case 'file':
      return undefined;
    case 'context':
      return asOptions(context.contexts);
    case 'unit':
      return asOptions(context.units);
    case 'machine':
      return args.length > 0 ? [] : asOptions(context.machines);
    case 'node':
      return asOptions(objectsOf(context, 'nodes', ''));
    case 'pod':
      return args.length > 0 ? [] : [...asOptions(objectsOf(context, 'pods', namespace)), ...typed];
    case 'resource':
      if (args[0] !== undefined && !args[0].includes('/'))
        return asOptions(objectsOf(context, args[0].toLowerCase(), namespace));
      return slash >= 0 ? typed : resourceTypes(context);
    default:
      return [];
  }
}

function resourceTypes({ cluster }: CompletionContext): readonly Option[] {
  const types = new Map(cluster?.resources.map((each) => [each.plural, each.kind]));
  return [...types].sort(([a], [b]) => ascending(a, b)).map(([text, about]) => ({ text, about }));
}
