// Parses a Go template into trees: one for the text itself, and one for each template that it
// defines.
import { ParseError, tokenize, type Source, type Token } from './lexer.ts';
import type { Value } from './values.ts';

/** The text that an error quotes, and the offset that it points to. */
export interface Span {
  readonly text: string;
  readonly offset: number;
}

/** A term with the fields that follow it: `$pod.spec.nodeName`. */
export type Operand = Span & { readonly fields: readonly string[] } & Term;
type Term =
  | { readonly type: 'dot' }
  | { readonly type: 'literal'; readonly value: Value }
  | { readonly type: 'variable' | 'function'; readonly name: string }
  | { readonly type: 'pipeline'; readonly pipeline: Pipeline };

export interface Command extends Span {
  readonly head: Operand;
  readonly args: readonly Operand[];
}
export interface Pipeline {
  readonly variables: readonly string[];
  /** `=` assigns to existing variables; `:=` declares them. */
  readonly assigns: boolean;
  readonly commands: readonly Command[];
}
export interface Block {
  readonly type: 'if' | 'range' | 'with';
  readonly pipeline: Pipeline;
  readonly body: readonly Node[];
  readonly otherwise: readonly Node[];
}
export type Node =
  | Block
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'action'; readonly pipeline: Pipeline }
  | { readonly type: 'break' | 'continue' }
  | {
      readonly type: 'template';
      readonly name: string;
      readonly pipeline: Pipeline | undefined;
      readonly span: Span;
    };

export interface Tree {
  readonly name: string;
  readonly source: Source;
  readonly nodes: readonly Node[];
}

/** Throws ParseError. */
export const parse = (source: Source, isFunction: (name: string) => boolean): Tree[] =>
  new Parser(source, isFunction).trees();

/** Far deeper than real templates, and far below JavaScript's stack limit. */
const maxNesting = 100;
const constants = new Map<string, Value>([
  ['true', true],
  ['false', false],
  ['nil', undefined],
]);
const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
  '"': '"',
  "'": "'",
};

class Parser {
  private readonly source: Source;
  private readonly isFunction: (name: string) => boolean;
  private readonly tokens: readonly Token[];
  private readonly defined: Tree[] = [];
  private at = 0;
  private variables = ['$'];
  private loops = 0;
  private nesting = 0;

  constructor(source: Source, isFunction: (name: string) => boolean) {
    this.source = source;
    this.isFunction = isFunction;
    this.tokens = tokenize(source);
  }

  trees(): Tree[] {
    const { nodes, ending } = this.list();
    if (ending !== undefined) this.fail(`unexpected {{${ending}}}`);
    return [{ name: this.source.name, source: this.source, nodes }, ...this.defined];
  }

  private get current(): Token {
    return this.tokens[this.at] ?? { type: 'end', text: '', start: this.source.text.length };
  }
  private peek(): Token {
    while (this.current.type === 'space') this.at++;
    return this.current;
  }
  private next(): Token {
    const token = this.peek();
    this.at++;
    return token;
  }
  private accept<T extends string>(...texts: readonly T[]): T | undefined {
    const found = texts.find((text) => text === this.peek().text);
    if (found !== undefined) this.at++;
    return found;
  }
  private fail(problem: string): never {
    throw new ParseError(this.source, this.current.start, problem);
  }
  private close(context: string): void {
    if (this.peek().type !== 'close')
      this.fail(`unexpected ${JSON.stringify(this.current.text)} in ${context}`);
    this.at++;
  }
  private nested<T>(read: () => T): T {
    if (++this.nesting > maxNesting) this.fail('max expression depth exceeded');

    const found = read();
    this.nesting--;
    return found;
  }
  private textFrom(start: number): string {
    return this.source.text.slice(start, this.current.start).trim();
  }

  /** Parses to the end of the text, or up to and including the keyword `else` or `end`. */
  private list(): { readonly nodes: Node[]; readonly ending?: 'else' | 'end' } {
    const nodes: Node[] = [];
    for (let token = this.next(); token.type !== 'end'; token = this.next()) {
      const ending = token.type === 'open' ? this.accept('else', 'end') : undefined;
      if (ending !== undefined) return { nodes, ending };
      nodes.push(
        ...(token.type === 'text' ? [{ type: 'text', text: token.text } as const] : this.action()),
      );
    }

    return { nodes };
  }

  private listToEnd(): Node[] {
    const { nodes, ending } = this.nested(() => this.list());
    if (ending !== 'end')
      this.fail(ending === undefined ? 'unexpected EOF' : 'expected end; found {{else}}');
    this.close('end');
    return nodes;
  }

  private action(): Node[] {
    const keyword = this.accept(
      'if',
      'range',
      'with',
      'break',
      'continue',
      'define',
      'template',
      'block',
    );
    if (keyword === undefined)
      return [{ type: 'action', pipeline: this.closedPipeline('command') }];
    if (keyword === 'if' || keyword === 'range' || keyword === 'with') return [this.block(keyword)];
    if (keyword !== 'break' && keyword !== 'continue') return this.named(keyword);
    if (this.loops === 0) this.fail(`{{${keyword}}} outside {{range}}`);
    this.close(`{{${keyword}}}`);
    return [{ type: keyword }];
  }

  private block(type: Block['type']): Block {
    const known = this.variables.length;
    const pipeline = this.closedPipeline(type);
    this.loops += Number(type === 'range');

    const { nodes: body, ending } = this.nested(() => this.list());
    this.loops -= Number(type === 'range');
    if (ending === undefined) this.fail('unexpected EOF');

    let otherwise: Node[] = [];
    if (ending === 'else' && type !== 'range' && this.accept(type) !== undefined)
      otherwise = [this.nested(() => this.block(type))];
    else {
      this.close(ending);
      if (ending === 'else') otherwise = this.listToEnd();
    }

    this.variables.length = known;
    return { type, pipeline, body, otherwise };
  }

  private named(keyword: 'define' | 'template' | 'block'): Node[] {
    const token = this.next();
    if (token.type !== 'string')
      this.fail(`unexpected ${JSON.stringify(token.text)} in ${keyword} clause`);

    const name = this.unquote(token.text);
    const pipeline =
      keyword === 'define' || this.peek().type === 'close' ? undefined : this.pipeline(keyword);
    const span = { text: `{{template ${this.textFrom(token.start)}}}`, offset: token.start };
    this.close(`${keyword} clause`);
    if (keyword !== 'template') {
      const { variables, loops } = this;
      [this.variables, this.loops] = [['$'], 0];
      this.defined.push({ name, source: this.source, nodes: this.listToEnd() });
      [this.variables, this.loops] = [variables, loops];
    }

    return keyword === 'define' ? [] : [{ type: 'template', name, pipeline, span }];
  }

  private closedPipeline(context: string): Pipeline {
    const pipeline = this.pipeline(context);
    if (this.peek().text === ')') this.fail('unexpected right paren');
    this.close(context);
    return pipeline;
  }

  private pipeline(context: string): Pipeline {
    const start = this.at;
    let variables: string[] = [];
    while (this.peek().type === 'variable') {
      variables.push(this.next().text);
      if (this.accept(',') === undefined) break;
    }

    const operator = variables.length > 0 ? this.accept(':=', '=') : undefined;
    if (operator === undefined) [this.at, variables] = [start, []];
    this.variables.push(...variables);

    const commands: Command[] = [];
    while (!this.endsCommand()) {
      commands.push(this.command());
      this.accept('|');
    }

    if (this.peek().text === '|') this.fail(`unexpected "|" in ${context}`);
    if (commands.length === 0) this.fail(`missing value for ${context}`);
    return { variables, assigns: operator === '=', commands };
  }

  private endsCommand(): boolean {
    const { type, text } = this.peek();
    return type === 'close' || text === ')' || text === '|';
  }

  private command(): Command {
    const offset = this.peek().start;
    const head = this.operand();
    const args: Operand[] = [];
    while (!this.endsCommand()) args.push(this.operand());
    return { head, args, offset, text: this.textFrom(offset) };
  }

  private operand(): Operand {
    const first = this.next();
    const term = this.term(first);
    const fields = first.type === 'field' && first.text !== '.' ? [first.text.slice(1)] : [];
    // Go reports the position of the second part of a chain.
    const offset = this.current.type === 'field' ? this.current.start : first.start;
    while (this.current.type === 'field') fields.push(this.next().text.slice(1));
    if (fields.includes('')) this.fail('unexpected <.> in operand');
    return { ...term, fields, offset, text: this.textFrom(first.start) };
  }

  private term({ type, text }: Token): Term {
    if (type === 'field') return { type: 'dot' };
    if (type === 'string') return { type: 'literal', value: this.unquote(text) };
    if (type === 'character')
      return { type: 'literal', value: BigInt(this.unquote(text).codePointAt(0) ?? 0) };
    if (type === 'number') return { type: 'literal', value: this.number(text) };
    if (constants.has(text)) return { type: 'literal', value: constants.get(text) };
    if (type === 'word')
      return this.isFunction(text)
        ? { type: 'function', name: text }
        : this.fail(`function "${text}" not defined`);
    if (type === 'variable')
      return this.variables.includes(text)
        ? { type, name: text }
        : this.fail(`undefined variable "${text}"`);
    if (text !== '(') this.fail(`unexpected ${JSON.stringify(text)} in operand`);

    const pipeline = this.nested(() => this.pipeline('parenthesized pipeline'));
    return this.accept(')') === undefined
      ? this.fail('unclosed left paren')
      : { type: 'pipeline', pipeline };
  }

  private number(text: string): Value {
    const whole = parseGoInteger(text);
    if (whole !== undefined) return whole;

    // Charts write powers of two as hexadecimal floats: 0x1p20 is a mebibyte.
    const [, digits, exponent] = /^(0x[\da-f]+)p(\d{1,3})$/i.exec(text) ?? [];
    if (digits !== undefined) return Number(BigInt(digits) << BigInt(Number(exponent)));
    return Number.isNaN(Number(text)) ? this.fail(`bad number syntax: "${text}"`) : Number(text);
  }

  private unquote(text: string): string {
    if (text.startsWith('`')) return text.slice(1, -1).replaceAll('\r', '');
    return text
      .slice(1, -1)
      .replace(
        /\\(?:(x[\da-fA-F]{2}|u[\da-fA-F]{4})|([0-7]{3})|(.))/g,
        (_, hex?: string, octal?: string, c = '') => {
          if (hex !== undefined) return String.fromCharCode(parseInt(hex.slice(1), 16));
          return octal === undefined
            ? (escapes[c] ?? this.fail('invalid syntax'))
            : String.fromCharCode(parseInt(octal, 8));
        },
      );
  }
}

/** strconv.ParseInt with base 0: `12`, `-0x1f`, `0644`. */
export function parseGoInteger(text: string): bigint | undefined {
  const [, sign, digits] = /^([+-]?)(0|[1-9]\d*|0x[\da-f]+|0b[01]+|0o?[0-7]+)$/i.exec(text) ?? [];
  if (digits === undefined) return undefined;
  return BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
}
