// Tokenizes YAML like libyaml, so that its errors match the ones that kubectl prints.
import { readFoldedSpace, readQuoted } from './quoted-scalar.ts';
import { TextCursor } from './text-cursor.ts';
import type { TokenType, ScalarStyle, Token, Mark } from './token.ts';

interface SimpleKey {
  possible: boolean;
  required: boolean;
  token: number;
  mark: Mark;
}

export class Scanner extends TextCursor {
  private readonly queue: Token[] = [];
  private taken = 0;
  private streamStarted = false;
  private streamEnded = false;
  private readonly indents: number[] = [];
  private indent = -1;
  private simpleKeyAllowed = false;
  private simpleKeys: SimpleKey[] = [];
  private flowLevel = 0;

  peek(): Token {
    this.fill();
    return this.queue[0] as Token;
  }
  next(): Token {
    this.fill();
    this.taken++;
    return this.queue.shift() as Token;
  }

  private fill(): void {
    for (;;) {
      let needMore = this.queue.length === 0;
      if (!needMore) {
        this.staleSimpleKeys();
        needMore = this.simpleKeys.some((key) => key.possible && key.token === this.taken);
      }

      if (!needMore) return;
      this.fetch();
    }
  }

  private push(type: TokenType, start: Mark, value = '', style?: ScalarStyle): void {
    this.queue.push({
      type,
      start,
      end: this.mark(),
      value,
      ...(style === undefined ? {} : { style }),
    });
  }

  /** Emits a single-character token. */
  private pushIndicator(type: TokenType): void {
    const start = this.mark();
    this.skip();
    this.push(type, start);
  }

  private fetch(): void {
    if (!this.streamStarted) {
      this.streamStarted = true;
      this.simpleKeyAllowed = true;
      this.simpleKeys = [{ possible: false, required: false, token: 0, mark: this.mark() }];
      this.push('stream-start', this.mark());
      return;
    }

    this.toNextToken();
    this.staleSimpleKeys();
    this.unroll(this.column);
    if (this.isEnd()) return this.fetchStreamEnd();

    const c = this.at();
    if (this.column === 0 && c === '%') return this.fetchDirective();
    if (this.isAtDocumentIndicator())
      return this.fetchDocumentIndicator(c === '-' ? 'document-start' : 'document-end');
    if (c === '[' || c === '{')
      return this.fetchFlowStart(c === '[' ? 'flow-sequence-start' : 'flow-mapping-start');
    if (c === ']' || c === '}')
      return this.fetchFlowEnd(c === ']' ? 'flow-sequence-end' : 'flow-mapping-end');
    if (c === ',') return this.fetchFlowEntry();
    if (c === '-' && this.isBlankOrEnd(1)) return this.fetchBlockEntry();
    if (c === '?' && (this.flowLevel > 0 || this.isBlankOrEnd(1))) return this.fetchKey();
    if (c === ':' && (this.flowLevel > 0 || this.isBlankOrEnd(1))) return this.fetchValue();
    if (c === '*' || c === '&') return this.fetchAnchor(c === '*' ? 'alias' : 'anchor');
    if (c === '!') return this.fetchTag();
    if (c === '|' && this.flowLevel === 0) return this.fetchBlockScalar('literal');
    if (c === '>' && this.flowLevel === 0) return this.fetchBlockScalar('folded');
    if (c === "'" || c === '"') return this.fetchFlowScalar(c === "'" ? 'single' : 'double');
    if (this.isAtPlainScalar()) return this.fetchPlain();

    this.fail('found character that cannot start any token');
  }

  private isAtDocumentIndicator(): boolean {
    return (
      this.column === 0 &&
      (this.text.startsWith('---', this.index) || this.text.startsWith('...', this.index)) &&
      this.isBlankOrEnd(3)
    );
  }

  /** Of the indicators, only `-`, `?` and `:` can start one, and only if no space follows. */
  private isAtPlainScalar(): boolean {
    const c = this.at();
    const indicators = '-?:,[]{}#&*!|>\'"%@`';
    return (
      !(this.isBlankOrEnd() || indicators.includes(c)) ||
      (c === '-' && !this.isBlank(1)) ||
      (this.flowLevel === 0 && (c === '?' || c === ':') && !this.isBlankOrEnd(1))
    );
  }

  // ------------------------------------------------ simple keys and indentation

  private staleSimpleKeys(): void {
    for (const key of this.simpleKeys) {
      if (key.possible && (key.mark.line < this.line || key.mark.index + 1024 < this.index)) {
        if (key.required) this.fail("could not find expected ':'");
        key.possible = false;
      }
    }
  }
  private saveSimpleKey(): void {
    const required = this.flowLevel === 0 && this.indent === this.column;
    if (!this.simpleKeyAllowed) return;
    this.removeSimpleKey();
    this.simpleKeys[this.simpleKeys.length - 1] = {
      possible: true,
      required,
      token: this.taken + this.queue.length,
      mark: this.mark(),
    };
  }
  private removeSimpleKey(): void {
    const key = this.simpleKeys[this.simpleKeys.length - 1] as SimpleKey;
    if (key.possible && key.required) this.fail("could not find expected ':'");
    key.possible = false;
  }
  private roll(
    column: number,
    position: number,
    type: 'block-sequence-start' | 'block-mapping-start',
    mark: Mark,
  ): void {
    if (this.flowLevel > 0 || this.indent >= column) return;
    this.indents.push(this.indent);
    this.indent = column;

    const token: Token = { type, start: mark, end: mark, value: '' };
    if (position < 0) this.queue.push(token);
    else this.queue.splice(position - this.taken, 0, token);
  }
  private unroll(column: number): void {
    if (this.flowLevel > 0) return;
    while (this.indent > column) {
      this.push('block-end', this.mark());
      this.indent = this.indents.pop() ?? -1;
    }
  }

  // ------------------------------------------------ tokens

  private toNextToken(): void {
    for (;;) {
      while (
        this.at() === ' ' ||
        ((this.flowLevel > 0 || !this.simpleKeyAllowed) && this.at() === '\t')
      )
        this.skip();
      if (this.at() === '#') while (!this.isBreak() && !this.isEnd()) this.skip();
      if (!this.isBreak()) return;
      this.skipLine();
      if (this.flowLevel === 0) this.simpleKeyAllowed = true;
    }
  }
  private fetchStreamEnd(): void {
    if (this.column !== 0) {
      this.column = 0;
      this.line++;
    }

    this.unroll(-1);
    this.removeSimpleKey();
    this.simpleKeyAllowed = false;
    if (!this.streamEnded) this.push('stream-end', this.mark());
    this.streamEnded = true;
  }
  private fetchDirective(): void {
    this.unroll(-1);
    this.removeSimpleKey();
    this.simpleKeyAllowed = false;

    const start = this.mark();
    let value = '';
    while (!this.isBreak() && !this.isEnd()) {
      value += this.at();
      this.skip();
    }

    if (!/^%[A-Za-z0-9_-]+/.test(value)) this.fail('could not find expected directive name');
    this.push('directive', start, value);
  }
  private fetchDocumentIndicator(type: 'document-start' | 'document-end'): void {
    this.unroll(-1);
    this.removeSimpleKey();
    this.simpleKeyAllowed = false;

    const start = this.mark();
    this.skip(3);
    this.push(type, start);
  }
  private fetchFlowStart(type: TokenType): void {
    this.saveSimpleKey();
    this.flowLevel++;
    this.simpleKeys.push({ possible: false, required: false, token: 0, mark: this.mark() });
    this.simpleKeyAllowed = true;
    this.pushIndicator(type);
  }
  private fetchFlowEnd(type: TokenType): void {
    this.removeSimpleKey();
    if (this.flowLevel > 0) {
      this.flowLevel--;
      this.simpleKeys.pop();
    }

    this.simpleKeyAllowed = false;
    this.pushIndicator(type);
  }
  private fetchFlowEntry(): void {
    this.removeSimpleKey();
    this.simpleKeyAllowed = true;
    this.pushIndicator('flow-entry');
  }
  private fetchBlockEntry(): void {
    if (this.flowLevel === 0) {
      if (!this.simpleKeyAllowed)
        this.fail('block sequence entries are not allowed in this context');
      this.roll(this.column, -1, 'block-sequence-start', this.mark());
    }

    this.removeSimpleKey();
    this.simpleKeyAllowed = true;
    this.pushIndicator('block-entry');
  }
  private fetchKey(): void {
    if (this.flowLevel === 0) {
      if (!this.simpleKeyAllowed) this.fail('mapping keys are not allowed in this context');
      this.roll(this.column, -1, 'block-mapping-start', this.mark());
    }

    this.removeSimpleKey();
    this.simpleKeyAllowed = this.flowLevel === 0;
    this.pushIndicator('key');
  }
  private fetchValue(): void {
    const key = this.simpleKeys[this.simpleKeys.length - 1] as SimpleKey;
    if (key.possible) {
      this.queue.splice(key.token - this.taken, 0, {
        type: 'key',
        start: key.mark,
        end: key.mark,
        value: '',
      });
      this.roll(key.mark.column, key.token, 'block-mapping-start', key.mark);
      key.possible = false;
      this.simpleKeyAllowed = false;
    } else {
      if (this.flowLevel === 0) {
        if (!this.simpleKeyAllowed) this.fail('mapping values are not allowed in this context');
        this.roll(this.column, -1, 'block-mapping-start', this.mark());
      }

      this.simpleKeyAllowed = this.flowLevel === 0;
    }

    this.pushIndicator('value');
  }
  private fetchAnchor(type: 'alias' | 'anchor'): void {
    this.saveSimpleKey();
    this.simpleKeyAllowed = false;

    const start = this.mark();
    this.skip();

    let name = '';
    while (/[A-Za-z0-9_-]/.test(this.at())) {
      name += this.at();
      this.skip();
    }

    if (name === '' || !(this.isBlankOrEnd() || '?:,]}%@`'.includes(this.at())))
      this.fail('did not find expected alphabetic or numeric character');
    this.push(type, start, name);
  }
  private fetchTag(): void {
    this.saveSimpleKey();
    this.simpleKeyAllowed = false;

    const start = this.mark();
    let value = '';
    while (!this.isBlankOrEnd() && !(this.flowLevel > 0 && ',[]{}'.includes(this.at()))) {
      value += this.at();
      this.skip();
    }

    this.push('tag', start, value);
  }

  private fetchBlockScalar(style: 'literal' | 'folded'): void {
    this.removeSimpleKey();
    this.simpleKeyAllowed = true;

    const start = this.mark();
    this.skip();

    let chomping = 0;
    let increment = 0;
    for (let i = 0; i < 2; i++) {
      if (chomping === 0 && (this.at() === '+' || this.at() === '-')) {
        chomping = this.at() === '+' ? 1 : -1;
        this.skip();
      } else if (increment === 0 && /[0-9]/.test(this.at())) {
        if (this.at() === '0') this.fail('found an indentation indicator equal to 0');
        increment = Number(this.at());
        this.skip();
      }
    }

    while (this.isBlank()) this.skip();
    if (this.at() === '#') while (!this.isBreak() && !this.isEnd()) this.skip();
    if (!this.isBreak() && !this.isEnd()) this.fail('did not find expected comment or line break');
    if (this.isBreak()) this.skipLine();

    let indent = increment > 0 ? Math.max(this.indent, 0) + increment : 0;
    let text = '';
    let leadingBreak = '';
    let trailing = '';
    let leadingBlank = false;
    const breaks = (): void => {
      let most = 0;
      trailing = '';
      for (;;) {
        while ((indent === 0 || this.column < indent) && this.at() === ' ') this.skip();
        if (this.column > most) most = this.column;
        if ((indent === 0 || this.column < indent) && this.at() === '\t')
          this.fail('found a tab character where an indentation space is expected');
        if (!this.isBreak()) break;
        trailing += this.readLine();
      }

      if (indent === 0) indent = Math.max(most, this.indent + 1, 1);
    };

    breaks();

    let end = this.mark();
    while (this.column === indent && !this.isEnd()) {
      const trailingBlank = this.isBlank();
      if (style === 'folded' && leadingBreak.startsWith('\n') && !leadingBlank && !trailingBlank) {
        if (trailing === '') text += ' ';
      } else text += leadingBreak;
      leadingBreak = '';
      text += trailing;
      leadingBlank = this.isBlank();
      while (!this.isBreak() && !this.isEnd()) {
        text += this.at();
        this.skip();
      }

      end = this.mark();
      leadingBreak = this.isEnd() ? '' : this.readLine();
      breaks();
    }

    if (chomping !== -1) text += leadingBreak;
    if (chomping === 1) text += trailing;
    this.queue.push({ type: 'scalar', start, end, value: text, style });
  }

  private fetchFlowScalar(style: 'single' | 'double'): void {
    this.saveSimpleKey();
    this.simpleKeyAllowed = false;

    const start = this.mark();
    this.push('scalar', start, readQuoted(this, style), style);
  }

  /** `a:b` is one scalar even inside a flow collection, and `a?b` isn't, as in go-yaml. */
  private endsPlainWord(): boolean {
    if (this.isBlankOrEnd()) return true;

    const character = this.at();
    if (character === ':') return this.isBlankOrEnd(1);
    return this.flowLevel > 0 && ',?[]{}'.includes(character);
  }

  private fetchPlain(): void {
    this.saveSimpleKey();
    this.simpleKeyAllowed = false;

    const start = this.mark();
    let end = start;
    let text = '';
    // Whitespace belongs to the scalar only if another word follows.
    let space = '';
    const indent = this.indent + 1;
    for (;;) {
      if (
        this.column === 0 &&
        (this.text.startsWith('---', this.index) || this.text.startsWith('...', this.index)) &&
        this.isBlankOrEnd(3)
      )
        break;
      if (this.at() === '#') break;
      while (!this.endsPlainWord()) {
        text += space + this.at();
        space = '';
        this.skip();
        end = this.mark();
      }

      if (!(this.isBlank() || this.isBreak())) break;
      space = readFoldedSpace(this, indent);
      if (this.flowLevel === 0 && this.column < indent) break;
    }

    this.queue.push({ type: 'scalar', start, end, value: text, style: 'plain' });
    if (this.line > end.line) this.simpleKeyAllowed = true;
  }
}
