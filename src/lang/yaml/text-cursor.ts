// A cursor in YAML text that tracks line and column, with YAML's definitions of blanks and line
// breaks.
import { YamlError, type Mark } from './token.ts';

export class TextCursor {
  readonly text: string;
  index = 0;
  line = 0;
  column = 0;

  /** A byte order mark isn't part of the text. */
  constructor(text: string) {
    this.text = text.charCodeAt(0) === 0xfeff ? text.slice(1) : text;
  }

  fail(problem: string): never {
    throw new YamlError(problem, this.mark(), true);
  }
  mark(): Mark {
    return { index: this.index, line: this.line, column: this.column };
  }
  at(offset = 0): string {
    return this.text[this.index + offset] ?? '';
  }
  isBlank(offset = 0): boolean {
    const c = this.at(offset);
    return c === ' ' || c === '\t';
  }
  isBreak(offset = 0): boolean {
    const c = this.at(offset);
    return c === '\n' || c === '\r' || c === '\u0085' || c === '\u2028' || c === '\u2029';
  }
  isEnd(offset = 0): boolean {
    return this.index + offset >= this.text.length;
  }
  isBlankOrEnd(offset = 0): boolean {
    return this.isEnd(offset) || this.isBlank(offset) || this.isBreak(offset);
  }
  skip(count = 1): void {
    this.index += count;
    this.column += count;
  }
  skipLine(): void {
    this.index += this.at() === '\r' && this.at(1) === '\n' ? 2 : 1;
    this.column = 0;
    this.line++;
  }
  readLine(): string {
    const c = this.at();
    this.skipLine();
    return c === '\r' || c === '\n' || c === '\u0085' ? '\n' : c;
  }
}
