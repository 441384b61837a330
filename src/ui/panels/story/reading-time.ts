// How long a step stays while a story plays by itself.

/** Real milliseconds to read a sentence aloud without hurry, and to look at its picture. */
export function readingMs(text: string): number {
  const isKorean = /[가-힣]/.test(text);
  return 2400 + text.length * (isKorean ? 115 : 62);
}
