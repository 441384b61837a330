// Code shared by the entry points and tools of the official database images.
import { notSimulated } from '#lib/not-simulated.ts';
import { usageExitCode } from '#client/options.ts';
import { FlagError } from '#client/scan-flags.ts';
import { imageProgram } from '#images/image-content.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';

const initFolder = '/docker-entrypoint-initdb.d';

/** The value of a variable, or the contents of the file that `NAME_FILE` points to. */
export function readVariable({ env, disk }: Host, name: string): string | undefined {
  const file = env[`${name}_FILE`] ?? '';
  return file === '' ? env[name] : disk.readText(file)?.replace(/\n+$/, '');
}

/**
 * Runs the files in /docker-entrypoint-initdb.d in order. `commands` holds the shell line for each
 * file extension, with the file as `$0`. Unlike in the real images, a failure does not stop the
 * server, because the script may just have used SQL that is not simulated.
 */
export function* runInitScripts(
  host: Host,
  commands: Readonly<Record<string, string>>,
  env = host.env,
): Task<void> {
  const lines = Object.entries({ '.sh': '. "$0"', ...commands });
  for (const file of host.disk
    .list(initFolder)
    .filter((path) => !path.startsWith(`${initFolder}/.`))) {
    const line = lines.find(([ending]) => file.endsWith(ending))?.[1];
    host.output.write(
      `/usr/local/bin/docker-entrypoint.sh: ${line === undefined ? 'ignoring' : 'running'} ${file}\n`,
    );
    if (line === undefined) continue;

    const onOutput = (_: string, text: string): void => host.output.write(text);
    yield* host.spawnChild({ program: 'bash', args: ['-c', line, file], env, onOutput }).wait();
  }
}

/** Prompts for a password if a user is at the terminal. */
export function* askPassword(host: Host, prompt: string): Task<string | undefined> {
  if (host.env['TERRARIUM_TTY'] === undefined) return undefined;
  host.output.write(prompt);
  return (yield* host.input.read())?.replace(/\r?\n$/, '');
}

/**
 * Wraps a program to handle `--version` and print why it rejects an option. `describe` receives the
 * program's name and the image's version.
 */
export const asTool =
  (describe: (name: string, version: string) => string) =>
  (program: Program): Program => ({
    name: program.name,
    *main(host, args) {
      const name = program.name.replace(/^.*\//, '');
      if (['--version', '-version', '-V'].includes(args[0] ?? '')) {
        host.output.write(`${describe(name, host.env['TERRARIUM_VERSION'] ?? 'unknown')}\n`);
        return 0;
      }

      try {
        return yield* program.main(host, args);
      } catch (error) {
        if (!(error instanceof FlagError)) throw error;
        host.output.error(`${name}: ${error.message}\n`);
        return usageExitCode;
      }
    },
  });

/** A program that the real image has but that isn't simulated. */
export const unsimulatedTool = (name: string): Program => ({
  name: imageProgram(name),
  *main({ output }) {
    output.error(`${notSimulated(name)}\n`);
    return 1;
  },
});

/** The value of a server's `--name=value` or `--name value`. */
export const flagValue = (args: readonly string[], name: string): string | undefined =>
  new RegExp(`--${name}[= ](\\S+)`).exec(args.join(' '))?.[1];
