// Code shared by the applets: input, and option and file errors.
import { notSimulated } from '#lib/not-simulated.ts';
import { usageExitCode } from '#client/options.ts';
import { FlagError } from '#client/scan-flags.ts';
import type { ExitCode, Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { readDevice } from '../devices.ts';
import { absolutePath, readFileText, refusalOf, whyUnreadable } from '../files.ts';
import { checkSize, LimitError } from '../limits.ts';

export function applet(
  name: string,
  main: (host: Host, args: readonly string[]) => Task<ExitCode>,
): Program {
  return {
    name,
    *main(host, args) {
      host.disk.showComputedFiles();
      if (host.signals.isInit === true) host.signals.catchTerminate();
      try {
        return yield* main(host, args);
      } catch (error) {
        return refused(host, name, error);
      }
    },
  };
}

/**
 * Prints the error for a rejected option, an exceeded limit or a failed file write, and rethrows
 * other errors.
 */
function refused(host: Host, name: string, error: unknown): ExitCode {
  const refusal = refusalOf(error);
  if (refusal !== undefined) host.output.error(`${name}: ${refusal.path}: ${refusal.why}\n`);
  else if (error instanceof LimitError || error instanceof FlagError)
    host.output.error(`${name}: ${error.message}\n`);
  else throw error;
  return error instanceof FlagError ? usageExitCode : 1;
}

/** A program that never waits. */
export function simple(
  name: string,
  main: (host: Host, args: readonly string[]) => ExitCode,
): Program {
  return {
    name,
    *main(host, args) {
      host.disk.showComputedFiles();
      try {
        return main(host, args);
      } catch (error) {
        return refused(host, name, error);
      }
    },
  };
}

/** Reads standard input to its end. Throws LimitError. */
export function* readAll(host: Host, maxMegabytes?: number): Task<string> {
  let text = '';
  for (;;) {
    const chunk = yield* host.input.read();
    if (chunk === undefined) return text;
    text += chunk;
    checkSize(text.length, maxMegabytes);
  }
}

/** Calls `use` for each complete line of standard input as it arrives. */
export function* eachLine(host: Host, use: (line: string) => boolean | void): Task<void> {
  let rest = '';
  for (;;) {
    const chunk = yield* host.input.read();
    if (chunk === undefined) break;

    const lines = (rest + chunk).split('\n');
    rest = lines.pop() as string;
    for (const line of lines) if (use(line) === false) return;
  }

  if (rest !== '') use(rest);
}

/**
 * The contents of the operands (or standard input, for `-` or no operands). Reports missing files.
 */
export function* inputs(
  host: Host,
  name: string,
  operands: readonly string[],
  deviceBytes?: number,
): Task<{
  readonly texts: readonly { readonly name: string; readonly text: string }[];
  readonly code: ExitCode;
}> {
  const texts: { name: string; text: string }[] = [];
  let code = 0;
  for (const operand of operands.length === 0 ? ['-'] : operands) {
    if (operand === '-') {
      texts.push({ name: '-', text: yield* readAll(host) });
      continue;
    }

    const path = absolutePath(host, operand);
    if (path === '/dev/zero' && deviceBytes === undefined)
      throw new LimitError(
        `/dev/zero: ${notSimulated('reading without end', 'dd and fallocate fill a disk.')}`,
      );

    const text = readDevice(host, path, deviceBytes) ?? readFileText(host.disk, path);
    if (text === undefined) {
      host.output.error(`${name}: ${operand}: ${whyUnreadable(host.disk, path)}\n`);
      code = 1;
    } else texts.push({ name: operand, text });
  }

  return { texts, code };
}

export function linesOf(text: string): string[] {
  if (text === '') return [];
  return (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n');
}
