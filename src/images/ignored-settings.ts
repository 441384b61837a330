// Reports the arguments and settings that a simulated program doesn't act on. The diagnosis shows
// them as a note. Only names are reported, because values may be passwords.
import type { Host } from '#kernel/host.ts';
import { traceAssumed } from './guesses.ts';

export function reportIgnored(host: Host, names: readonly string[]): void {
  if (names.length > 0) traceAssumed(host, 'settings', [...new Set(names)].join(', '));
}

/** The flags in `args`, with their hyphens and without their values, except those in `understood`. */
export function otherFlags(
  args: readonly string[],
  understood: readonly string[] = [],
): readonly string[] {
  return args
    .flatMap((arg) => /^--?[a-z][\w.-]*/i.exec(arg)?.[0] ?? [])
    .filter((flag) => !understood.includes(flag));
}
