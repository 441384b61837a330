// Password hashes for htpasswd files. Source: Apache's "Password Formats".
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { encodeBase64Bytes, encodeUtf8 } from '#lib/base64.ts';

export const saltAlphabet = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

const digest = (...parts: readonly (readonly number[])[]): number[] => [
  ...md5(Uint8Array.from(parts.flat())),
];

/** htpasswd's default: MD5-crypt under the name `$apr1$`. */
export function hashApr1(passwordText: string, saltText: string): string {
  const [password, salt] = [encodeUtf8(passwordText), encodeUtf8(saltText)];
  const alternate = digest(password, salt, password);
  const tail = password.map((_, at) => alternate[at % 16] as number);
  for (let bits = password.length; bits > 0; bits >>= 1)
    tail.push(bits & 1 ? 0 : (password[0] as number));
  let sum = digest(password, encodeUtf8('$apr1$'), salt, tail);
  for (let round = 0; round < 1000; round++)
    sum = digest(
      round & 1 ? password : sum,
      round % 3 ? salt : [],
      round % 7 ? password : [],
      round & 1 ? sum : password,
    );
  let text = '';
  for (const group of [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]]) {
    const value = group.reduce((bits, at) => (bits << 8) | (sum[at] as number), 0);
    for (let letter = 0; letter <= group.length; letter++)
      text += saltAlphabet.charAt((value >> (6 * letter)) & 63);
  }

  return `$apr1$${saltText}$${text}`;
}

/** Undefined for a format that is not simulated, such as bcrypt. */
export function matchesHash(password: string, hash: string): boolean | undefined {
  if (hash.startsWith('$apr1$')) return hashApr1(password, hash.split('$')[2] ?? '') === hash;
  if (hash.startsWith('{SHA}'))
    return hash === `{SHA}${encodeBase64Bytes([...sha1(Uint8Array.from(encodeUtf8(password)))])}`;
  return hash.startsWith('{PLAIN}') ? hash === `{PLAIN}${password}` : undefined;
}
