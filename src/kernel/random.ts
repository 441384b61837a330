// Seeded random numbers. Each process has its own generator, so processes do not affect each other.
import { xoroshiro128plus, xoroshiro128plusFromState } from 'pure-rand/generator/xoroshiro128plus';
import { hashText } from './hash.ts';
import type { Random } from './host.ts';

const octets: readonly string[] = Array.from({ length: 256 }, (_, octet) =>
  octet.toString(16).padStart(2, '0'),
);

export function createRandom(seed: number, ...names: readonly (string | number)[]): Random {
  let mixed = seed | 0;
  for (const name of names)
    mixed = Math.imul(mixed ^ hashText(String(name)), 0x9e3779b1) ^ (mixed >>> 16);
  return new SeededRandom(xoroshiro128plus(mixed));
}

/**
 * Creates the generators for `Host.randomFor`. One instance serves a whole world, so a restarted or
 * second process doesn't repeat a value.
 */
export class SubjectRandoms {
  private readonly seed: number;
  /** How many times each subject was requested, keyed by its hash. */
  readonly counts = new Map<number, number>();

  constructor(seed: number) {
    this.seed = seed;
  }

  next(subject: string): Random {
    const hash = hashText(subject);
    const count = this.counts.get(hash) ?? 0;
    this.counts.set(hash, count + 1);

    // A 32-bit state would give two objects in a large cluster the same uid.
    const state = [0, 1, 2, 3].map(
      (lane) => hashText(`${lane} ${count} ${subject} ${this.seed}`) | 0,
    );

    return new SeededRandom(xoroshiro128plusFromState(state));
  }
}

class SeededRandom implements Random {
  private readonly generator;
  constructor(generator: { next(): number }) {
    this.generator = generator;
  }
  private word(): number {
    return this.generator.next() >>> 0;
  }
  next(): number {
    return this.word() / 4294967296;
  }
  below(bound: number): number {
    return Math.floor((this.word() / 4294967296) * bound);
  }
  hex(digits: number): string {
    // Use join, because V8 stores concatenated strings as ropes, which takes a kilobyte for a
    // 64-digit id.
    const words: string[] = [];
    while (words.length * 8 < digits) {
      const bits = this.word();
      words.push(
        (octets[bits >>> 24] as string) +
          (octets[(bits >>> 16) & 255] as string) +
          (octets[(bits >>> 8) & 255] as string) +
          (octets[bits & 255] as string),
      );
    }

    return words.join('').slice(0, digits);
  }
  letters(length: number, alphabet: string): string {
    let text = '';
    for (let i = 0; i < length; i++) text += alphabet[this.below(alphabet.length)] as string;
    return text;
  }
}
