// A JSON value as deflated text for a link.
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { decodeLinkText, encodeLinkText } from './link-text.ts';

export const packJson = (value: unknown): string =>
  encodeLinkText(deflateSync(strToU8(JSON.stringify(value)), { level: 9 }));

/** @throws if the text is damaged, or inflates to more than `maxBytes`. */
export function unpackJson(packed: string, maxBytes: number): unknown {
  const bytes = decodeLinkText(packed.slice(0, maxBytes)) ?? new Uint8Array();
  return JSON.parse(strFromU8(inflateSync(bytes, { out: new Uint8Array(maxBytes) })));
}
