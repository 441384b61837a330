// Resolves a command line's command, parses its flags, runs it, and prints errors like kubectl.
import { isBug } from '#kernel/bugs.ts';
import { notSimulated, saysNotSimulated } from '#lib/not-simulated.ts';
import { isUnsimulatedFlag } from './unsimulated-flags.ts';
import { FlagError, ScanError } from '#client/scan-flags.ts';
import type { ExitCode, Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { Command } from './command.ts';
import { findSubcommand, rootCommand } from './commands/root.ts';
import {
  CommandError,
  InputError,
  ManyErrors,
  NoResourceMatch,
  explainError,
  isAccessError,
  SilentExit,
} from './errors.ts';
import { flag, parseFlags } from '#client/pflag.ts';
import type { FlagSpec, ParsedFlags } from '#client/pflag.ts';
import { helpText } from './help.ts';
import { Kubectl } from './kubectl.ts';
import type { Connect, HostCapabilities } from './kubectl.ts';
import { findPlugin } from './plugins.ts';
import { suggestionsFor } from './suggest.ts';
import { globalFlags } from './global-flags.ts';
import type { KubectlAccessReport, KubectlParsed, KubectlRefused } from './events.ts';

const helpFlag = flag.bool('help', 'Print this help.', { short: 'h' });

function specsOf(command: Command): readonly FlagSpec[] {
  const own = command.flags ?? [];
  return [
    ...own,
    ...globalFlags
      .filter((each) => !own.some((mine) => mine.name === each.name))
      .map((each) =>
        each.short !== undefined && own.some((mine) => mine.short === each.short)
          ? { ...each, short: '' }
          : each,
      ),
    helpFlag,
  ];
}

export interface Located {
  readonly command: Command;
  /** `kubectl rollout status` */
  readonly path: string;
  /** The remaining arguments, including flags. */
  readonly rest: readonly string[];
}

/** Walks down the subcommands. Global flags may come before them. */
export function locate(args: readonly string[]): Located {
  let command = rootCommand;
  let path = 'kubectl';
  let rest = [...args];
  for (;;) {
    const specs = specsOf(command);
    let index = 0;
    while (index < rest.length) {
      const word = rest[index] as string;
      if (word === '--') return { command, path, rest };
      if (!word.startsWith('-')) break;
      if (word.startsWith('--')) {
        const spec = specs.find((each) => each.name === word.slice(2));
        index +=
          spec !== undefined &&
          spec.type !== 'bool' &&
          spec.bare === undefined &&
          !word.includes('=')
            ? 2
            : 1;
      } else {
        const spec = specs.find(
          (each) => each.short !== undefined && each.short !== '' && each.short === word[1],
        );
        index += spec !== undefined && spec.type !== 'bool' && word.length === 2 ? 2 : 1;
      }
    }

    const word = rest[index];
    const next = word === undefined ? undefined : findSubcommand(command, word);
    if (next === undefined) return { command, path, rest };
    rest = [...rest.slice(0, index), ...rest.slice(index + 1)];
    command = next;
    path = `${path} ${next.name}`;
  }
}

export function* runKubectl(
  host: Host,
  args: readonly string[],
  connect: Connect,
  outside: HostCapabilities = {},
): Task<ExitCode> {
  const asked = args[0] === 'help' ? args.slice(1) : args;
  const located = locate(asked);
  const { command, path } = located;
  let k: Kubectl | undefined;
  try {
    if (args[0] === 'help') {
      printHelpTopic(host, located, asked);
      return 0;
    }

    const { plugins } = outside;
    const plugin =
      command === rootCommand && plugins && findPlugin(plugins.find, host.env['PATH'] ?? '', args);
    const pluginExitCode = plugin ? yield* plugins.run(plugin) : undefined;
    if (pluginExitCode !== undefined) return pluginExitCode;
    if (command === rootCommand && /^[^-]/.test(args[0] ?? '-'))
      throw unknownCommand(command, path, args);

    const flags = parseCommandFlags(located);
    for (const spec of flags.deprecated)
      host.output.error(`Flag --${spec.name} has been deprecated, ${spec.deprecated}\n`);
    if (flags.bool('help')) {
      host.output.write(helpText(command, path));
      return 0;
    }

    if (command.run === undefined) return runParentCommand(host, located, flags);

    checkRequiredFlags(command, flags);
    traceParsed(host, command, path, flags);
    k = new Kubectl(host, flags, path, connect, outside);

    const code = yield* command.run(k, flags);
    if (k.warningCount > 0 && flags.bool('warnings-as-errors'))
      throw new CommandError(
        k.warningCount === 1 ? '1 warning received' : `${k.warningCount} warnings received`,
      );
    reportAccess(host, k, '');
    return typeof code === 'number' ? code : 0;
  } catch (error) {
    const errors = error instanceof ManyErrors ? error.errors : [error];
    const bug = errors.find(isBug);
    if (bug !== undefined) throw bug;

    const [first] = errors;
    if (first instanceof CommandError && !saysNotSimulated(first.message))
      traceRefused(host, command, path, first, k?.hasClient === true);

    const { text, code } = explainError(error);
    reportAccess(host, k, isAccessError(first) ? text.trim() : '');
    if (text !== '') host.output.error(text.endsWith('\n') ? text : text + '\n');
    return error instanceof SilentExit ? error.exitCode : code;
  }
}

/** `kubectl help WORDS` */
function printHelpTopic(host: Host, { command, path }: Located, words: readonly string[]): void {
  const help = helpText(command, path);
  if (command !== rootCommand || words.length === 0) return host.output.write(help);

  const topic = words.map((word) => `\`${word}\``).join(' ');
  const withoutIntroduction = help.replace(/^[^]*?\n(?=\n\w[^\n]*:\n)/, '\n');
  host.output.error(`Unknown help topic [${topic}]\n${withoutIntroduction}`);
}

/** Throws CommandError. */
function parseCommandFlags({ command, path, rest }: Located): ParsedFlags {
  try {
    return parseFlags(
      specsOf(command),
      rest,
      command.interspersed === false ? { interspersed: false } : {},
    );
  } catch (error) {
    if (error instanceof ScanError && isUnsimulatedFlag(path, error.flag))
      throw new CommandError(notSimulated(`${path} ${error.flag}`));
    if (error instanceof FlagError)
      throw new CommandError(`${error.message}\nSee '${path} --help' for usage.`);
    throw error;
  }
}

/** A command that only has subcommands prints its help, or rejects an unknown subcommand. */
function runParentCommand(host: Host, { command, path }: Located, flags: ParsedFlags): ExitCode {
  const word = flags.args[0];
  if (word !== undefined && command.helpOnStdout !== 'exit 0')
    throw unknownCommand(command, path, flags.args);
  if (command === rootCommand || command.helpOnStdout === 'exit 0') {
    host.output.write(helpText(command, path));
    return 0;
  }

  host.output[command.helpOnStdout === 'exit 1' ? 'write' : 'error'](helpText(command, path));
  return 1;
}

function checkRequiredFlags(command: Command, flags: ParsedFlags): void {
  const missing = (command.flags ?? [])
    .filter((spec) => spec.required === true && !flags.changed(spec.name))
    .map((spec) => `"${spec.name}"`)
    .sort();
  if (missing.length > 0) throw new CommandError(`required flag(s) ${missing.join(', ')} not set`);
}

/** Leaves out a command that never needed the API server, and kubectl in a pod. */
function reportAccess(host: Host, k: Kubectl | undefined, error: string): void {
  if ((error !== '' || k?.hasClient === true) && host.hostname === host.machine)
    host.trace.report<KubectlAccessReport>({ type: 'kubectl.access', error });
}

function traceParsed(host: Host, command: Command, path: string, flags: ParsedFlags): void {
  const given = specsOf(command).filter(({ name }) => flags.changed(name));
  const valueOf = (name: string) => (flags.changed(name) ? flags.string(name) : '');
  host.trace.emit<KubectlParsed>({
    type: 'kubectl.parsed',
    command: path.replace(/^kubectl /, ''),
    usage: command.short,
    flags: given.map(({ name, short = '', usage }) => ({ name, short, usage })),
    output: flags.changed('template') ? `template=${valueOf('template')}` : valueOf('output'),
    dryRun: valueOf('dry-run'),
  });
}

function traceRefused(
  host: Host,
  { use, examples = '' }: Command,
  path: string,
  error: CommandError,
  hasSent: boolean,
): void {
  const { resource: unknownType = '', servedVersion = '' } =
    error instanceof NoResourceMatch ? error : {};
  const plainReason = hasSent ? 'unknown' : 'usage';
  const reason = error instanceof InputError ? 'input' : plainReason;
  host.trace.emit<KubectlRefused>({
    type: 'kubectl.refused',
    command: path.replace(/^kubectl /, ''),
    reason: unknownType === '' ? reason : 'unknown-type',
    unknownType,
    servedVersion,
    syntax: `kubectl ${use}`,
    examples,
  });
}

function unknownCommand(command: Command, path: string, words: readonly string[]): CommandError {
  const word = words[0] as string;
  if (command === rootCommand) {
    const suggestions = suggestionsFor(word, rootCommand.commands ?? []);
    const text =
      suggestions.length === 0
        ? ''
        : `\n\nDid you mean this?\n${suggestions.map((each) => `\t${each}\n`).join('')}`;

    return new CommandError(`unknown command "${word}" for "kubectl"${text}`);
  }

  return new CommandError(
    `unknown command "${words.join(' ')}"\nSee '${path} -h' for help and examples`,
  );
}
