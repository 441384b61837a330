// Splits an awk program into tokens, and passes them to the parser one by one.
import { notSimulated } from '#lib/not-simulated.ts';

/** An error in the program, or an awk feature that Terrarium lacks. */
export class AwkError extends Error {}

export const unsupported = (what: string): AwkError => new AwkError(notSimulated(what));

const token =
  /[ \t]+|\\\n|#.*|"(?:\\.|[^"\\\n])*"|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?|\w+|&&|\|\||\+\+|--|!~|>>|[-+*/%^<>=!]=|[^]/y;
const regex = /\/(?:\\.|\[[^\]]*\]|[^/\n])*\//y;
const maxTokens = 1000;

export class Tokens {
  readonly #all: string[] = [];
  /** The indexes of the tokens that follow a space. */
  readonly #spaced = new Set<number>();
  #at = 0;

  constructor(text: string) {
    for (let at = 0; at < text.length;) {
      const last = this.#all.at(-1) ?? '\n';
      token.lastIndex = regex.lastIndex = at;

      // After a value, a slash is division.
      const isValue = /[\w)\]"]$|^\/.*\/$/.test(last) && last !== 'print';
      const [word = ''] = (isValue ? undefined : regex.exec(text)) ?? token.exec(text) ?? [];
      at += word.length;

      const isContinued = word === '\n' && /^(&&|\|\||,|\{|\n|else)$/.test(last);
      if (isContinued || /^[ \t#]|^\\\n/.test(word)) this.#spaced.add(this.#all.length);
      else this.#all.push(word);
      // The parser recurses for each level, so this must fit on the stack.
      if (this.#all.length > maxTokens) throw unsupported('a program of this length');
    }
  }

  /** Returns '' at the end of input. */
  peek(ahead = 0): string {
    return this.#all[this.#at + ahead] ?? '';
  }

  /** Whether the next token directly follows the previous one, like the parenthesis of a call. */
  get isAttached(): boolean {
    return !this.#spaced.has(this.#at);
  }

  /** Assumes that the next token is `(`, and peeks at the token after the matching `)`. */
  peekAfterParentheses(): string {
    let ahead = 1;
    for (let depth = 1; depth > 0 && this.peek(ahead) !== ''; ahead++)
      depth += Number(this.peek(ahead) === '(') - Number(this.peek(ahead) === ')');
    return this.peek(ahead);
  }

  next(): string {
    return this.#all[this.#at++] ?? '';
  }

  /** Consumes the next token if it is one of these. */
  take(...words: readonly string[]): string | undefined {
    return words.includes(this.peek()) ? this.next() : undefined;
  }

  expect(word: string): void {
    if (this.take(word) === undefined) throw this.mistake();
  }

  mistake(): AwkError {
    return new AwkError(`syntax error at or near ${this.peek().trim() || 'end of line'}`);
  }
}
