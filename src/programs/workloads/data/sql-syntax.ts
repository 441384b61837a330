// Parses the simulated SQL: CREATE, INSERT and a plain SELECT. Anything else is reported as
// unsupported, never as a syntax error.
import { notSimulated } from '#lib/not-simulated.ts';

export type Value = string | number | null;
export type Dialect = 'postgres' | 'mysql';

export interface Column {
  readonly name: string;
  readonly type: 'integer' | 'text';
  /** Of VARCHAR. */
  readonly maxLength: number | undefined;
  /** SERIAL or AUTO_INCREMENT. */
  readonly isCounted: boolean;
  readonly isRequired: boolean;
  readonly key: 'primary' | 'unique' | undefined;
}

/** A `name` is `*`, `count(*)`, a column, or a server built-in such as `version()`. */
type Selected = ({ readonly value: Value } | { readonly name: string }) & {
  readonly alias: string | undefined;
};

export interface Select {
  readonly kind: 'select';
  readonly what: readonly Selected[];
  readonly table: string | undefined;
  readonly where: { readonly column: string; readonly value: Value } | undefined;
}

export interface Insert {
  readonly kind: 'insert';
  readonly table: string;
  readonly columns: readonly string[] | undefined;
  readonly rows: readonly (readonly Value[])[];
}

export type Statement =
  | Select
  | Insert
  | {
      readonly kind: 'create-table';
      readonly table: string;
      readonly ifNotExists: boolean;
      readonly columns: readonly Column[];
    }
  | { readonly kind: 'create-database'; readonly name: string; readonly ifNotExists: boolean }
  | { readonly kind: 'create-user'; readonly name: string; readonly password: string }
  | { readonly kind: 'use'; readonly name: string }
  | { readonly kind: 'show'; readonly what: 'databases' | 'tables' };

/** Thrown for a statement that isn't simulated. Nothing after it runs. */
export class SqlGap extends Error {
  constructor(what: string) {
    super(
      notSimulated(
        what,
        'It knows CREATE, INSERT, and SELECT from one table with at most WHERE column = value.',
      ),
    );
  }
}

interface Token {
  readonly kind: 'word' | 'quoted' | 'text' | 'number' | 'sign';
  readonly text: string;
  readonly offset: number;
}

/**
 * MySQL also allows strings in double quotes. Its backslash escapes and its `/*!` comments, which
 * contain code, end up as unknown symbols.
 */
const dialectPatterns: Readonly<Record<Dialect, RegExp>> = {
  postgres: /(?<text>'(?:[^']|'')*')|(?<quoted>"[^"]*")/,
  mysql: /#.*|(?<text>'(?:[^'\\]|'')*'|"(?:[^"\\]|"")*")|(?<quoted>`[^`]*`)/,
};
const commonPattern =
  /\s+|--.*|\/\*(?!!)[^]*?\*\/|(?<number>-?\d{1,15}(?![\w.]))|(?<word>(?:@@|\\)?[\p{L}_][\p{L}\d_$]*)|(?<sign>\S)/u;
const tokenKinds = ['word', 'quoted', 'text', 'number', 'sign'] as const;

function tokenize(sql: string, dialect: Dialect): readonly Token[] {
  const pattern = new RegExp(`${dialectPatterns[dialect].source}|${commonPattern.source}`, 'gu');
  return [...sql.matchAll(pattern)].flatMap(({ 0: whole, groups, index }) => {
    const kind = tokenKinds.find((each) => groups?.[each] !== undefined);
    const quote = whole.charAt(0);
    const text =
      kind === 'text' || kind === 'quoted'
        ? whole.slice(1, -1).replaceAll(quote + quote, quote)
        : whole;

    return kind === undefined ? [] : { kind, text, offset: index };
  });
}

/**
 * Yields the statements in order. Throws SqlGap on reaching one that is not simulated, so that
 * those before it can run.
 */
export function* parseSql(sql: string, dialect: Dialect): Generator<Statement> {
  const parser = new Parser(sql, dialect);
  for (let statement = parser.next(); statement !== undefined; statement = parser.next())
    yield statement;
}

class Parser {
  readonly #sql: string;
  readonly #isMysql: boolean;
  readonly #tokens: readonly Token[];
  #at = 0;
  #statementOffset = 0;

  constructor(sql: string, dialect: Dialect) {
    this.#sql = sql;
    this.#isMysql = dialect === 'mysql';
    this.#tokens = tokenize(sql, dialect);
  }

  next(): Statement | undefined {
    while (this.#take(';'));
    const first = this.#tokens[this.#at];
    if (first === undefined) return undefined;
    this.#statementOffset = first.offset;
    if (!this.#isMysql && first.text.startsWith('\\')) return this.#psqlCommand();

    const statement = this.#statement();
    if (this.#at < this.#tokens.length) this.#need(';');
    return statement;
  }

  #refuse(): never {
    const [statement = ''] = this.#sql
      .slice(this.#statementOffset, this.#statementOffset + 200)
      .split(';');
    const near = this.#tokens[this.#at];
    const where =
      near === undefined || near.offset === this.#statementOffset ? '' : `, at "${near.text}"`;
    throw new SqlGap(`the statement "${statement.replace(/\s+/g, ' ').trim()}"${where}`);
  }

  /** Consumes these keywords or symbols if they come next. */
  #take(words: string): boolean {
    const wanted = words.split(' ');
    const isNext = wanted.every((word, at) => {
      const token = this.#tokens[this.#at + at];
      return (
        (token?.kind === 'word' || token?.kind === 'sign') && token.text.toUpperCase() === word
      );
    });
    if (isNext) this.#at += wanted.length;
    return isNext;
  }

  #need(words: string): void {
    if (!this.#take(words)) this.#refuse();
  }

  #token(...kinds: readonly Token['kind'][]): Token {
    const token = this.#tokens[this.#at];
    if (token === undefined || !kinds.includes(token.kind)) this.#refuse();
    this.#at++;
    return token;
  }

  /** PostgreSQL folds unquoted names to lowercase. */
  #name(): string {
    const { kind, text } = this.#token('word', 'quoted');
    return kind === 'word' && !this.#isMysql ? text.toLowerCase() : text;
  }

  /** `messages`, or in MySQL `shop.messages`. */
  #table(): string {
    if (!this.#isMysql) this.#take('PUBLIC .');

    const name = this.#name();
    return this.#isMysql && this.#take('.') ? `${name}.${this.#name()}` : name;
  }

  #value(): Value {
    if (this.#take('NULL')) return null;

    const { kind, text } = this.#token('text', 'number');
    return kind === 'number' ? Number(text) : text;
  }

  #list<T>(item: () => T): readonly T[] {
    const items = [item()];
    while (this.#take(',')) items.push(item());
    return items;
  }

  #inParentheses<T>(item: () => T): readonly T[] {
    this.#need('(');

    const items = this.#list(item);
    this.#need(')');
    return items;
  }

  #psqlCommand(): Statement {
    if (this.#take('\\C') || this.#take('\\CONNECT'))
      return { kind: 'use', name: this.#token('word', 'quoted').text };
    if (this.#take('\\L')) return { kind: 'show', what: 'databases' };
    this.#need('\\DT');
    return { kind: 'show', what: 'tables' };
  }

  #statement(): Statement {
    if (this.#take('SELECT')) return this.#select();
    if (this.#take('INSERT INTO')) return this.#insert();
    if (this.#take('CREATE TABLE')) return this.#createTable();
    if (this.#take('CREATE USER')) return this.#createUser();
    if (this.#take('CREATE DATABASE'))
      return {
        kind: 'create-database',
        ifNotExists: this.#isMysql && this.#take('IF NOT EXISTS'),
        name: this.#name(),
      };
    if (this.#isMysql && this.#take('USE')) return { kind: 'use', name: this.#name() };
    if (this.#isMysql && this.#take('SHOW DATABASES')) return { kind: 'show', what: 'databases' };
    return this.#isMysql && this.#take('SHOW TABLES')
      ? { kind: 'show', what: 'tables' }
      : this.#refuse();
  }

  #select(): Select {
    const what = this.#list(() => ({
      ...this.#selected(),
      alias: this.#take('AS') ? this.#name() : undefined,
    }));
    const table = this.#take('FROM') ? this.#table() : undefined;
    if (table === undefined || !this.#take('WHERE'))
      return { kind: 'select', what, table, where: undefined };

    const column = this.#name();
    this.#need('=');
    return { kind: 'select', what, table, where: { column, value: this.#value() } };
  }

  #selected(): { readonly value: Value } | { readonly name: string } {
    if (this.#take('*')) return { name: '*' };
    if (this.#take('COUNT ( * )')) return { name: 'count(*)' };
    if (/^(text|number)$/.test(this.#tokens[this.#at]?.kind ?? '')) return { value: this.#value() };

    const name = this.#name();
    return { name: this.#take('( )') ? `${name}()` : name };
  }

  #insert(): Insert {
    const table = this.#table();
    const columns =
      this.#tokens[this.#at]?.text === '(' ? this.#inParentheses(() => this.#name()) : undefined;
    this.#need('VALUES');
    return {
      kind: 'insert',
      table,
      columns,
      rows: this.#list(() => this.#inParentheses(() => this.#value())),
    };
  }

  #createUser(): Statement {
    const name = this.#isMysql ? this.#token('word', 'quoted', 'text').text : this.#name();
    // `'app'@'%'` can log in from anywhere, as every user here can.
    if (this.#isMysql && this.#take('@') && this.#token('text').text !== '%') this.#refuse();
    if (!this.#isMysql) for (const word of ['WITH', 'ENCRYPTED']) this.#take(word);
    this.#need(this.#isMysql ? 'IDENTIFIED BY' : 'PASSWORD');
    return { kind: 'create-user', name, password: this.#token('text').text };
  }

  #createTable(): Statement {
    const ifNotExists = this.#take('IF NOT EXISTS');
    return {
      kind: 'create-table',
      ifNotExists,
      table: this.#table(),
      columns: this.#inParentheses(() => this.#column()),
    };
  }

  #column(): Column {
    const name = this.#name();
    let isCounted = !this.#isMysql && this.#take('SERIAL');
    const isInteger = isCounted || this.#take('INT') || this.#take('INTEGER');
    let maxLength: number | undefined;
    if (!isInteger && !this.#take('TEXT')) {
      this.#need('VARCHAR (');
      maxLength = Number(this.#token('number').text);
      this.#need(')');
    }

    let isRequired = false;
    let key: Column['key'];
    for (;;) {
      if (this.#take('NOT NULL')) isRequired = true;
      else if (this.#take('PRIMARY KEY')) key = 'primary';
      else if (this.#take('UNIQUE')) key ??= 'unique';
      else if (this.#isMysql && isInteger && this.#take('AUTO_INCREMENT')) isCounted = true;
      else break;
    }

    return {
      name,
      type: isInteger ? 'integer' : 'text',
      maxLength,
      isCounted,
      isRequired: isRequired || isCounted || key === 'primary',
      key,
    };
  }
}
