// kubectl label and kubectl annotate.
import { omitEmpty } from '#lib/defined-fields.ts';
import { applyMergePatch } from '#api/meta/patch/merge-patch.ts';
import type { Task } from '#kernel/task.ts';
import { isValidLabelValue } from '#api/meta/names.ts';
import {
  allNamespacesFlag,
  dryRunFlag,
  fieldManagerFlag,
  fieldSelectorFlag,
  fileFlags,
  outputFlags,
  recordFlag,
  selectorFlag,
  type Command,
} from '../command.ts';
import type { Info } from '../builder.ts';
import { CommandError, throwAll } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import { quote } from '#lang/go/go-text.ts';
import type { Kubectl } from '../kubectl.ts';
import { filesGiven } from '../manifest-files.ts';
import { nameOf, ResultPrinter } from '../printers/print-object.ts';
import { withKindOf, asJson, asObject } from '../objects.ts';
import { dryRunOf, dryRunSuffix } from '../write-flags.ts';
import { fetchTargets } from './targets.ts';
import { patchObject } from './patching.ts';

const commonFlags = [
  recordFlag,
  ...fileFlags,
  ...outputFlags,
  selectorFlag,
  fieldSelectorFlag,
  allNamespacesFlag,
  dryRunFlag,
  flag.bool('all', 'Select every object of this type.'),
  flag.bool('list', 'Print the current ones.'),
  flag.bool('local', 'Change only the local copy, without contacting the server.'),
  flag.bool('overwrite', 'Replace values that are already set.'),
  flag.string('resource-version', 'Fail unless the object still has this resourceVersion.'),
];

interface Changes {
  readonly resources: readonly string[];
  readonly additions: Readonly<Record<string, string>>;
  readonly removals: readonly string[];
}

type Noun = 'label' | 'annotation';

function conflictError(noun: Noun, key: string): CommandError {
  if (noun === 'label')
    return new CommandError('can not both modify and remove a label in the same command');
  return new CommandError(
    `can not both modify and remove the following annotation(s) in the same command: ${key}`,
  );
}

/** The arguments are resources, followed by changes: `key=value` adds and `key-` removes. */
function parseChanges(args: readonly string[], noun: Noun): Changes {
  const isChange = (arg: string): boolean =>
    (arg.includes('=') && !arg.startsWith('=')) || (arg.endsWith('-') && arg.length > 1);
  const index = args.findIndex(isChange);
  const resources = index < 0 ? [...args] : args.slice(0, index);
  const additions: Record<string, string> = {};
  const removals: string[] = [];
  for (const arg of index < 0 ? [] : args.slice(index)) {
    const equals = arg.indexOf('=');
    if (equals > 0) {
      const key = arg.slice(0, equals);
      const value = arg.slice(equals + 1);
      if (noun === 'label') {
        const problems = isValidLabelValue(value);
        if (problems.length > 0)
          throw new CommandError(`invalid label value: ${quote(arg)}: ${problems.join(';')}`);
      }

      if (removals.includes(key)) throw conflictError(noun, key);
      additions[key] = value;
    } else if (arg.endsWith('-')) removals.push(arg.slice(0, -1));
    else if (noun === 'label') throw new CommandError(`unknown label spec: ${arg}`);
    else
      throw new CommandError(`all resources must be specified before annotation changes: ${arg}`);
  }

  for (const key of removals) if (Object.hasOwn(additions, key)) throw conflictError(noun, key);
  return { resources, additions, removals };
}

function* changeMetadata(k: Kubectl, noun: Noun): Task<void> {
  const { flags } = k;
  const changes = parseChanges(flags.args, noun);
  const { resources, additions, removals } = changes;
  if (resources.length < 1 && !filesGiven(k))
    throw new CommandError(
      'one or more resources must be specified as <resource> <name> or <resource>/<name>',
    );

  const hasNoChanges = Object.keys(additions).length === 0 && removals.length === 0;
  if (hasNoChanges && !flags.bool('list'))
    throw new CommandError(`at least one ${noun} update is required`);

  const dryRun = flags.bool('local') ? 'client' : dryRunOf(k);
  const printer = new ResultPrinter(k);
  const { infos, errors } = yield* fetchTargets(k, resources, { keepGoing: true });
  for (const info of infos) {
    try {
      if (flags.bool('list')) list(k, info, noun, infos.length);
      if (hasNoChanges) continue;

      const { object, operation } = yield* changeObject(k, info, noun, changes, dryRun);
      const suffix = flags.bool('local') ? '' : dryRunSuffix(dryRun);
      if (!flags.bool('list')) printer.print(withKindOf(info.object, object), operation + suffix);
    } catch (error) {
      errors.push(error);
    }
  }

  throwAll(errors);
}

function* changeObject(
  k: Kubectl,
  info: Info,
  noun: Noun,
  { additions, removals }: Changes,
  dryRun: ReturnType<typeof dryRunOf>,
) {
  const { flags } = k;
  const field = `${noun}s` as const;
  const current = new Map<string, string>(Object.entries(info.object.metadata[field] ?? {}));
  const added = Object.keys(additions).filter((key) => current.get(key) !== additions[key]);
  const removed = removals.filter((key) => current.has(key));
  if (!flags.bool('overwrite')) rejectOverwrites(noun, current, added);
  if (noun === 'label')
    for (const key of removals)
      if (!removed.includes(key)) k.line(`label ${quote(key)} not found.`);

  const operation =
    noun === 'label'
      ? labelOperation(added.length, removed.length, flags.bool('overwrite'))
      : 'annotated';
  const patch = Object.fromEntries([
    ...added.map((key) => [key, additions[key]]),
    ...removed.map((key) => [key, null]),
  ]);
  if (dryRun === 'client')
    return {
      operation,
      object: asObject(applyMergePatch(asJson(info.object), { metadata: { [field]: patch } })),
    };

  // With --record, the command line is stored in an annotation.
  const recorded = k.changeCause;
  const metadata = {
    ...(recorded && { annotations: recorded }),
    [field]: field === 'annotations' ? { ...patch, ...recorded } : patch,
    ...omitEmpty({ resourceVersion: flags.string('resource-version') }),
  };
  const body = added.length + removed.length > 0 || recorded !== undefined ? { metadata } : {};
  return {
    operation,
    object: yield* patchObject(k, info, 'merge', body, {
      manager: flags.string('field-manager'),
      dryRun,
    }),
  };
}

function rejectOverwrites(
  noun: Noun,
  current: ReadonlyMap<string, string>,
  keys: readonly string[],
): void {
  const clashes = keys
    .filter((key) => current.has(key))
    .map((key) => `'${key}' already has a value (${current.get(key)})`);
  if (clashes.length === 0) return;
  if (noun === 'label')
    throw new CommandError(clashes.map((clash) => `${clash}, and --overwrite is false`).join('\n'));
  throw new CommandError(
    `--overwrite is false but found the following declared annotation(s): ${clashes.join('; ')}`,
  );
}

function list(k: Kubectl, { object }: Info, noun: Noun, count: number): void {
  const values = object.metadata[`${noun}s`] ?? {};
  if (count > 1) k.line(`Listing ${noun}s for ${nameOf(object)}:`);

  const indent = count > 1 ? ' ' : '';
  for (const key of Object.keys(values).sort()) k.line(`${indent}${key}=${values[key]}`);
}

export const labelCommand: Command = {
  name: 'label',
  use: 'label [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version] [options]',
  short: 'Add, change or remove labels',
  examples:
    '  # Set a label\n  kubectl label pod web tier=front\n\n  # Change it\n' +
    '  kubectl label pod web tier=back --overwrite\n\n  # Remove it\n  kubectl label pod web tier-',
  flags: [...commonFlags, fieldManagerFlag('kubectl-label')],
  run: (k) => changeMetadata(k, 'label'),
};

export const annotateCommand: Command = {
  name: 'annotate',
  use: 'annotate [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version] [options]',
  short: 'Add, change or remove annotations',
  examples:
    "  # Set an annotation\n  kubectl annotate pod web note='hello'\n\n  # Remove it\n  kubectl annotate pod web note-",
  flags: [...commonFlags, fieldManagerFlag('kubectl-annotate')],
  run: (k) => changeMetadata(k, 'annotation'),
};

function labelOperation(added: number, removed: number, overwrite: boolean): string {
  if (added + removed === 0) return 'not labeled';
  return added > 0 || overwrite ? 'labeled' : 'unlabeled';
}
