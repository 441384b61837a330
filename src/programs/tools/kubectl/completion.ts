// The tree of commands and flags for Tab completion, as plain data.
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import { type Command } from './command.ts';
import { rootCommand } from './commands/root.ts';
import type { FlagSpec } from '#client/pflag.ts';
import { globalFlags } from './global-flags.ts';

interface TreeFlag {
  readonly flag: string;
  readonly short?: string;
  readonly about: string;
  readonly value: boolean;
}
interface TreeWord {
  readonly word: string;
  readonly aliases?: readonly string[];
  readonly about: string;
  readonly words?: readonly TreeWord[];
  readonly flags?: readonly TreeFlag[];
  readonly takes: 'pod' | 'node' | 'context' | 'none' | 'resource';
}

const takesPod = new Set(['logs', 'exec', 'attach', 'port-forward']);
const takesNode = new Set(['cordon', 'uncordon', 'drain']);
const takesContext = new Set(['use-context', 'delete-context', 'rename-context', 'set-context']);
const takesNothing = new Set([
  'run',
  'api-resources',
  'api-versions',
  'cluster-info',
  'version',
  'apply',
  'diff',
  'options',
  'completion',
  'whoami',
  'events',
]);

function flagOf(spec: FlagSpec): TreeFlag {
  return {
    flag: spec.name,
    ...(spec.short === undefined || spec.short === '' ? {} : { short: spec.short }),
    about: spec.usage,
    value: spec.type !== 'bool' && spec.bare === undefined,
  };
}

function wordOf(command: Command, path: readonly string[]): TreeWord {
  const takes = argumentKindOf(command, path);
  const words = (command.commands ?? [])
    .filter((each) => each.hidden !== true)
    .map((each) => wordOf(each, [...path, command.name]));

  return {
    word: command.name,
    ...definedFields({ aliases: command.aliases }),
    about: command.short,
    ...omitEmpty({ words }),
    flags: (command.flags ?? []).filter((each) => each.hidden !== true).map(flagOf),
    takes,
  };
}

export function completionTree(): {
  readonly words: readonly TreeWord[];
  readonly flags: readonly TreeFlag[];
} {
  return {
    words: (rootCommand.commands ?? [])
      .filter((each) => each.hidden !== true)
      .map((each) => wordOf(each, [])),
    flags: globalFlags.map(flagOf),
  };
}

function argumentKindOf(command: Command, path: readonly string[]) {
  if (takesPod.has(command.name)) return 'pod';
  if (takesNode.has(command.name)) return 'node';
  if (takesContext.has(command.name)) return 'context';
  if (takesNothing.has(command.name) || path[0] === 'create' || path[0] === 'config') return 'none';
  return 'resource';
}
