// Reads the arguments of script commands: size limits and configuration changes.
import { definedFields } from '#lib/defined-fields.ts';
import type { ConfChangeEntry } from '../confchange/conf-change.ts';
import type { Entry } from '../message.ts';
import type { Player } from './player.ts';

/** The size of a script's value is the length of its text. */
export function sizeOfEntry(entry: Entry): number {
  return entry.type === 'normal' && typeof entry.data === 'string' ? entry.data.length : 0;
}

export function byteLimits(flags: ReadonlyMap<string, string>): Player['options']['bytes'] {
  const limit = (flag: string): number | undefined =>
    flags.has(flag) ? Number(flags.get(flag)) : undefined;
  const [maxBytesPerMessage, maxInflightBytes, maxUncommittedBytes] = [
    limit('max-bytes'),
    limit('inflight-bytes'),
    limit('max-uncommitted'),
  ];

  return definedFields({ maxBytesPerMessage, maxInflightBytes, maxUncommittedBytes });
}

export function parseChange(word: string): ConfChangeEntry['changes'][number] {
  const [kind, member] = word.split(':');
  return { kind: kind as 'add-voter' | 'add-learner' | 'remove', member: member as string };
}
