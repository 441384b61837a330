// RESP 2, the protocol of real Redis clients. Lengths count bytes.
import { decodeUtf8, encodeUtf8 } from '#lib/base64.ts';
import type { Reply } from './redis-store.ts';

export function encodeReply(reply: Reply): string {
  if (reply === null) return '$-1\r\n';
  if (typeof reply === 'number') return `:${reply}\r\n`;
  if (typeof reply === 'string') return `$${encodeUtf8(reply).length}\r\n${reply}\r\n`;
  if ('ok' in reply) return `+${reply.ok}\r\n`;
  return 'error' in reply
    ? `-${reply.error}\r\n`
    : `*${reply.length}\r\n${reply.map(encodeReply).join('')}`;
}

/** The words of a typed line. */
export const splitWords = (line: string): string[] =>
  [...line.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'|(\S+)/g)].map(
    (match) => match[1] ?? match[2] ?? match[3] ?? '',
  );

const maxWords = 0x7fff_ffff;
const maxWordBytes = 512 * 1024 * 1024;
const maxLineBytes = 64 * 1024;

/**
 * Assembles a connection's text, however it's split, into commands: arrays of strings, or inline
 * commands.
 */
export class CommandReader {
  #bytes: readonly number[] = [];
  #at = 0;
  /** Redis's protocol error, set after malformed input. Nothing is read after that. */
  problem: string | undefined;

  /** Returns the commands that this chunk completes. */
  push(text: string): readonly (readonly string[])[] {
    this.#bytes = this.#bytes.slice(this.#at).concat(encodeUtf8(text));
    this.#at = 0;

    const commands: string[][] = [];
    for (;;) {
      const start = this.#at;
      const words = this.#command();
      if (words === undefined) {
        this.#at = start;
        return commands;
      }

      if (words.length > 0) commands.push(words);
    }
  }

  #command(): string[] | undefined {
    const line = this.#line();
    if (line === undefined) return undefined;
    if (!line.startsWith('*')) return splitWords(line);
    if (!/^\*-?\d+$/.test(line) || Number(line.slice(1)) > maxWords)
      return this.#refuse('invalid multibulk length');

    const words: string[] = [];
    while (words.length < Number(line.slice(1))) {
      const header = this.#line();
      if (header === undefined) return undefined;
      if (!header.startsWith('$')) return this.#refuse(`expected '$', got '${header[0] ?? ' '}'`);
      if (!/^\$\d+$/.test(header) || Number(header.slice(1)) > maxWordBytes)
        return this.#refuse('invalid bulk length');

      const end = this.#at + Number(header.slice(1));
      if (end + 2 > this.#bytes.length) return undefined;
      words.push(decodeUtf8(this.#bytes.slice(this.#at, end)));
      this.#at = end + 2;
    }

    return words;
  }

  #refuse(problem: string): undefined {
    this.problem = `ERR Protocol error: ${problem}`;
  }

  #line(): string | undefined {
    const end = this.#bytes.indexOf(10, this.#at);
    if (end < 0)
      return this.#bytes.length - this.#at > maxLineBytes
        ? this.#refuse('too big inline request')
        : undefined;

    const line = decodeUtf8(this.#bytes.slice(this.#at, end));
    this.#at = end + 1;
    return line.trimEnd();
  }
}
