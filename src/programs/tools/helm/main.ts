// Helm 4: resolves the command, checks its flags and arguments, runs it, and prints any error.
import { notSimulated } from '#lib/not-simulated.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { FlagError } from '#client/scan-flags.ts';
import { flag, parseFlags, type FlagSpec } from '#client/pflag.ts';
import { helmVersion } from './chart/objects.ts';
import { columns, globalFlags, Helm, type Command } from './command.ts';
import { chartCommands } from './commands/charts.ts';
import { deployCommands } from './commands/deploy.ts';
import { inspectCommands } from './commands/inspect.ts';
import { repositoryCommands } from './commands/repositories.ts';
import { HelmError, isExpected } from './errors.ts';
import type { HelmEvent } from './events.ts';

const version: Command = {
  use: 'version',
  about: "print Helm's version",
  flags: [flag.bool('short', 'only the number')],
  run: (helm) =>
    helm.line(
      helm.flags.bool('short')
        ? helmVersion
        : `version.BuildInfo{Version:"${helmVersion}", KubeClientVersion:"v1.36"}`,
    ),
};

const root: Command = {
  use: 'helm',
  about: 'Helm installs applications into Kubernetes from packages called charts.',
  commands: [
    ...deployCommands,
    ...inspectCommands,
    ...chartCommands,
    ...repositoryCommands,
    version,
  ],
};

/** These exist in the real Helm, so using one isn't a user error. */
const otherCommands = [
  'completion',
  'env',
  'plugin',
  'push',
  'registry',
  'verify',
  'repo index',
  'show crds',
];
const otherFlags =
  `app-version burst-limit ca-file cascade cert-file cleanup-on-fail color date dependency-update devel
  disable-openapi-validation dry-run enable-dns filter force force-replace hide-secret insecure-skip-tls-verify jsonpath key-file keyring
  kube-apiserver kube-as-group kube-as-user kube-ca-file kube-token labels max max-col-width name-template no-headers offset output-dir
  pass-credentials password plain-http post-renderer post-renderer-args qps quiet regexp render-subchart-notes reverse selector server-side
  sign skip-refresh starter superseded template username validate verify version with-subcharts`.split(
    /\s+/,
  );

const nameOf = ({ use }: Command): string => use.replace(/ .*/, '');

const completionFlags = (flags: readonly FlagSpec[] = []) =>
  flags.map(({ name, short, usage, type }) => ({
    flag: name,
    ...definedFields({ short }),
    about: usage,
    value: type !== 'bool',
  }));

interface CompletionWord {
  readonly word: string;
  readonly about: string;
  readonly flags: ReturnType<typeof completionFlags>;
  readonly words?: readonly CompletionWord[];
}

const completionWord = (command: Command): CompletionWord => ({
  word: nameOf(command),
  about: command.about,
  flags: completionFlags(command.flags),
  ...definedFields({ aliases: command.aliases, words: command.commands?.map(completionWord) }),
});

/** The commands and flags for Tab completion, as plain data. */
export const helmCompletionTree = () => ({
  words: root.commands?.map(completionWord) ?? [],
  flags: completionFlags(globalFlags),
});

/** Walks down the subcommands. Global flags may come before them. */
function locate(
  command: Command,
  path: string,
  words: readonly string[],
): { command: Command; path: string; words: readonly string[] } {
  const takesValue = (word = ''): boolean =>
    globalFlags.some(
      ({ name, short, type }) => type !== 'bool' && [`--${name}`, `-${short}`].includes(word),
    );
  const at = words.findIndex(
    (word, index) => !word.startsWith('-') && !takesValue(words[index - 1]),
  );
  const word = words[at];
  if (command.commands === undefined || word === undefined) return { command, path, words };

  const next = command.commands.find(
    (each) => nameOf(each) === word || each.aliases?.includes(word),
  );
  if (next !== undefined) return locate(next, `${path} ${nameOf(next)}`, words.toSpliced(at, 1));
  if (otherCommands.some((each) => `helm ${each}` === `${path} ${word}`))
    throw new HelmError(notSimulated(`${path} ${word}`));
  throw new HelmError(`unknown command "${word}" for "${path}"\nRun '${path} --help' for usage.`);
}

const usageOf = ({ use, commands }: Command, path: string): string =>
  `${path}${use.replace(/^\S+/, '')} [${commands ? 'command' : 'flags'}]`;

function helpText(command: Command, path: string): string {
  const commands = command.commands?.map((each) => [`  ${nameOf(each)}`, each.about]);
  const flags = [...(command.flags ?? []), ...globalFlags]
    .filter(({ hidden }) => !hidden)
    .map(({ short, name, usage }) => [
      `  ${short === undefined ? '   ' : `-${short},`} --${name}`,
      usage,
    ]);
  const sections = [`${command.about}\n`, `Usage:\n  ${usageOf(command, path)}\n`];
  if (commands !== undefined) sections.push(`Available Commands:\n${columns(commands, '   ')}`);
  return [...sections, `Flags:\n${columns(flags, '   ')}`].join('\n').replace(/ +$/gm, '');
}

function checkArguments(command: Command, path: string, count: number): void {
  const operands = command.use.split(' ').slice(1);
  const least = operands.filter((each) => !each.startsWith('[')).length;
  const most = command.use.includes('...') ? Infinity : operands.length;
  if (count >= least && count <= most) return;

  const limit = count < least ? least : most;
  const bound = count < least ? 'at least ' : 'at most ';
  const demand =
    most === 0
      ? 'accepts no arguments'
      : `requires ${least === most ? '' : bound}${limit} argument${limit === 1 ? '' : 's'}`;
  throw new HelmError(`"${path}" ${demand}\n\nUsage:  ${usageOf(command, path)}`);
}

function* run(host: Host, args: readonly string[]): Task<void> {
  const { command, path, words } = locate(
    root,
    'helm',
    args[0] === 'help' ? [...args.slice(1), '--help'] : args,
  );
  const specs = [...(command.flags ?? []), ...globalFlags];
  const other = otherFlags.find(
    (name) =>
      words.some((word) => word.split('=')[0] === `--${name}`) &&
      !specs.some((spec) => spec.name === name),
  );
  if (other !== undefined) throw new HelmError(notSimulated(`the flag --${other} of ${path}`));

  const flags = parseFlags(specs, words);
  for (const { name, deprecated } of flags.deprecated)
    host.output.error(`Flag --${name} has been deprecated, ${deprecated}\n`);
  if (flags.bool('help') || command.run === undefined)
    return host.output.write(helpText(command, path));
  if (!['', 'table', 'json', 'yaml'].includes(flags.string('output')))
    throw new HelmError(
      `invalid argument "${flags.string('output')}" for "-o, --output" flag: invalid format type`,
    );
  checkArguments(command, path, flags.args.length);
  host.trace.emit<HelmEvent>({
    type: 'helm.parsed',
    command: path.replace('helm ', ''),
    isDryRun: !['', 'none', 'false'].includes(flags.string('dry-run')),
  });

  const task = command.run(new Helm(host, flags), ...flags.args);
  if (task !== undefined) yield* task;
}

export const helm: Program = {
  name: 'helm',
  *main(host, args) {
    try {
      yield* run(host, args);
      return 0;
    } catch (error) {
      if (!isExpected(error) && !(error instanceof FlagError)) throw error;
      host.output.error(`Error: ${error.message}\n`);
      return 1;
    }
  },
};
