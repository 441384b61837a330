// Startup code for Kubernetes components. It rejects the settings that the real binary rejects, and
// reports those that have no effect here.
import { notSimulated, notSimulatedReason } from '#lib/not-simulated.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { formatTime } from '#lib/time.ts';
import type { ExitCode, Host } from '#kernel/host.ts';
import { PlainError } from '#kernel/plain-error.ts';
import type { Task } from '#kernel/task.ts';
import type { Flags } from '../flags.ts';
import { klog } from '../klog.ts';
import { FlagError } from '../scan-flags.ts';
import { readCommandLine } from './command-line.ts';
import { findGateGaps, parseGates } from './feature-gates.ts';
import { settingsOf, type KnownNames } from './known.ts';

export interface Binary {
  readonly name: string;
  readonly flags: KnownNames;
  /** The text that `--help` prints after a flag's name. */
  readonly help?: Readonly<Record<string, string>>;
  /** The kubelet logs a flag error with this prefix. The other binaries print it without one. */
  readonly flagErrorPrefix?: string;
}

export interface Started<Config> {
  readonly config: Config;
  /**
   * The message about settings that have no effect. It has already been logged; `recordGaps`
   * records it as an Event.
   */
  readonly notice: string | undefined;
}

/**
 * Returns an exit code if the program must exit now. `read` builds the configuration. It throws for
 * an invalid setting, and adds the settings that it ignores to `gaps`.
 */
export function readSettings<Config>(
  host: Host,
  { name, flags: known, help = {}, flagErrorPrefix }: Binary,
  { args, version }: { readonly args: readonly string[]; readonly version: string },
  read: (flags: Flags, gaps: string[]) => Config,
): Started<Config> | ExitCode {
  try {
    const { flags, files, ...line } = readCommandLine(known, args);
    if (flags.bool('help') || flags.bool('version')) {
      const names = [...settingsOf(known).keys()]
        .sort()
        .map((flag) => `      --${flag} ${help[flag] ?? ''}`.trimEnd());
      host.output.write(
        flags.bool('help')
          ? `Usage:\n  ${name} [flags]\n\nFlags:\n${names.join('\n')}\n`
          : `Kubernetes ${version}\n`,
      );

      return 0;
    }

    if (flags.positional.length > 0)
      throw new FlagError(
        `"${name}" does not take any arguments, got ${JSON.stringify(flags.positional)}`,
      );

    const gaps = [...line.gaps, ...findGateGaps(parseGates(flags.list('feature-gates')))];
    for (const path of files) readRequiredFile(host, path);
    const config = read(flags, gaps);
    const notice = gaps.length === 0 ? undefined : describeGaps(name, gaps);
    if (notice !== undefined) klog(host, 'W', 'terrarium', notice);
    return { config, notice };
  } catch (error) {
    if (!(error instanceof Error)) throw error;

    const prefix = error instanceof FlagError ? flagErrorPrefix : '';
    if (prefix === undefined) host.output.error(`Error: ${error.message}\n`);
    else klog(host, 'E', 'run.go:72', 'command failed', { err: prefix + error.message });
    return 1;
  }
}

export const describeGaps = (binary: string, gaps: readonly string[]): string =>
  notSimulated(`these settings of ${binary}: ${gaps.join(', ')}`, 'They have no effect here.');

/** Throws Go's error, prefixed with `prefix`, if the file is missing. */
export function readRequiredFile(host: Pick<Host, 'disk'>, path: string, prefix = ''): string {
  const text = host.disk.readText(path);
  if (text !== undefined) return text;
  throw new PlainError(
    prefix +
      (host.disk.exists(path)
        ? `read ${path}: is a directory`
        : `open ${path}: no such file or directory`),
  );
}

/**
 * Records the notice as an Event about the node, in the background. `create` posts it to the
 * `default` namespace.
 */
export function recordGaps(
  host: Host,
  { notice }: Started<unknown>,
  source: { readonly component: string; readonly host: string },
  create: (event: ApiObject) => Task<unknown>,
): void {
  if (notice === undefined) return;

  const now = formatTime(host.clock.wallMs());
  const event = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: `${source.host}.${host.random.hex(16)}` },
    involvedObject: { kind: 'Node', name: source.host, uid: source.host },
    type: 'Warning',
    reason: notSimulatedReason,
    message: notice,
    source,
    firstTimestamp: now,
    lastTimestamp: now,
    count: 1,
  };

  function* post(): Task<void> {
    // The API server may be starting too.
    for (let attempt = 0; attempt < 30; attempt++) {
      try {
        yield* create(event);
        return;
      } catch (error) {
        if (!(error instanceof PlainError)) throw error;
        yield* host.clock.sleep(10_000);
      }
    }
  }

  host.tasks.spawn('not simulated', post());
}
