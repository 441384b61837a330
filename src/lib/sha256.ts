// SHA-256 (FIPS 180-4), and the suffix that kubectl and kustomize put on the names of generated
// ConfigMaps and Secrets.
import { ascending } from './order.ts';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { encodeUtf8 } from './base64.ts';

/** The lowercase hex digest of the string's UTF-8 bytes. */
export const sha256Hex = (text: string): string => sha256HexOf(encodeUtf8(text));

/** Like `sha256Hex`, for bytes. */
export function sha256HexOf(content: readonly number[]): string {
  return bytesToHex(sha256(Uint8Array.from(content)));
}

/** Hex digits that could spell words or be misread are replaced with other letters. */
const letters: Readonly<Record<string, string>> = { '0': 'g', '1': 'h', '3': 'k', a: 'm', e: 't' };

/**
 * Like kubectl's pkg/util/hash: ten characters from the digest of a ConfigMap's or Secret's kind,
 * name and data.
 */
export function generatedNameHash(object: {
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly type?: string;
  readonly data?: unknown;
  readonly binaryData?: unknown;
}): string {
  const sorted = (map: unknown): unknown =>
    map === undefined
      ? null
      : Object.fromEntries(
          Object.entries(map as Readonly<Record<string, unknown>>).sort(([a], [b]) =>
            ascending(a, b),
          ),
        );
  // Match Go's json.Marshal output: sorted keys, and escaped HTML characters.
  const text = JSON.stringify({
    binaryData: sorted(object.binaryData) ?? undefined,
    data: object.data === '' ? '' : sorted(object.data),
    kind: object.kind,
    name: object.metadata.name,
    type: object.kind === 'Secret' ? (object.type ?? '') : undefined,
  }).replace(/[<>&\u2028\u2029]/g, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`);

  return [...sha256Hex(text).slice(0, 10)].map((c) => letters[c] ?? c).join('');
}
