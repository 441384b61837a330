// The hash that a Deployment puts on its ReplicaSets and pods.
import { canonicalText, fnv32a, fnv32aBytes } from '#lib/hash.ts';
import { safeAlphabet } from './names.ts';

/**
 * Like rand.SafeEncodeString: maps every character to an alphabet without vowels, so that it can't
 * accidentally spell a word.
 */
export function safeEncodeString(text: string): string {
  let encoded = '';
  for (let i = 0; i < text.length; i++)
    encoded += safeAlphabet.charAt(text.charCodeAt(i) % safeAlphabet.length);
  return encoded;
}

/**
 * controller.ComputeHash: FNV-32a of the template (and the collision count, when there was a
 * collision), safe-encoded: `5d9f8c6b7d`. Go hashes its own dump of the struct, so the letters
 * differ from a real cluster's; only equality between templates matters.
 */
export function computePodTemplateHash(template: unknown, collisionCount?: number): string {
  let hash = fnv32a(canonicalText(template));
  if (collisionCount !== undefined) {
    const bytes: number[] = [];
    for (let i = 0; i < 8; i++) bytes.push(i < 4 ? (collisionCount >>> (8 * i)) & 255 : 0);
    hash = fnv32aBytes(bytes, hash);
  }

  return safeEncodeString(String(hash));
}
