// Encodes the links that link.ts decodes. It's a separate file because the page encodes links
// often, and link.ts imports every preset.
import { strToU8 } from 'fflate';
import type { LinkedRun } from './link.ts';
import { maxLinkBytes, maxLinkCharacters } from '../run/opening.ts';
import { release } from './release.ts';
import { packJson } from '#lib/packed-json.ts';

/** Like `encodeLink`, but returns undefined if the run is too large to fit in a usable link. */
export function encodeLinkIfItFits(linked: LinkedRun): string | undefined {
  if (strToU8(JSON.stringify({ release, ...linked })).length > maxLinkBytes) return undefined;

  const packed = encodeLink(linked);
  return packed.length > maxLinkCharacters ? undefined : packed;
}

/**
 * Returns the text that follows `#run=`. The link records the current release, unless `linked`
 * specifies one.
 */
export function encodeLink(linked: LinkedRun): string {
  return packJson({ release, ...linked });
}
