// Splits a template into plain text and the tokens of its actions.

export interface Source {
  readonly name: string;
  readonly text: string;
}

/** A syntax error in a template. */
export class ParseError extends Error {
  /** `name:line` */
  readonly place: string;
  readonly problem: string;

  constructor(source: Source, offset: number, problem: string) {
    const place = `${source.name}:${source.text.slice(0, offset).split('\n').length}`;
    super(`template: ${place}: ${problem}`);
    this.place = place;
    this.problem = problem;
  }
}

const patterns = [
  ['close', /(?:[ \t\r\n]+-\}\}[ \t\r\n]*|\}\})/y],
  ['space', /[ \t\r\n]+/y],
  ['string', /"(?:\\.|[^"\\\n])*"|`[^`]*`/y],
  ['character', /'(?:\\.|[^'\\\n])+'/y],
  ['number', /[+-]?\.?\d(?:[eE][+-]|[\w.])*/y],
  ['field', /\.[\p{L}\d_]*/uy],
  ['variable', /\$[\p{L}\d_]*/uy],
  ['word', /[\p{L}_][\p{L}\d_]*/uy],
  ['mark', /:=|[=|(),]/y],
] as const;

export interface Token {
  readonly type: (typeof patterns)[number][0] | 'text' | 'open' | 'end';
  readonly text: string;
  readonly start: number;
}

const unfinished: Readonly<Record<string, string>> = {
  '': 'unclosed action',
  '"': 'unterminated quoted string',
  '`': 'unterminated raw quoted string',
  "'": 'unterminated character constant',
};

/** Drops comments and the space that `{{-` and `-}}` trim. */
export function tokenize(source: Source): Token[] {
  const { text } = source;
  const tokens: Token[] = [];
  let at = 0;
  const take = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = at;

    const found = pattern.exec(text)?.[0];
    at += found?.length ?? 0;
    return found;
  };

  function nextInAction(): Token {
    const start = at;
    for (const [type, pattern] of patterns) {
      const found = take(pattern);
      if (found === undefined) continue;

      const after = text.charAt(at);
      if (
        (type === 'field' || type === 'variable' || type === 'word') &&
        !/^[\s.,|:()]?$/.test(after) &&
        !text.startsWith('}}', at)
      ) {
        const code = after.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
        throw new ParseError(source, at, `bad character U+${code} '${after}'`);
      }

      return { type, text: found, start };
    }

    throw new ParseError(
      source,
      at,
      unfinished[text.charAt(at)] ?? `unexpected "${text.charAt(at)}" in operand`,
    );
  }

  function skipComment(): void {
    if (take(/[^]*?\*\//y) === undefined) throw new ParseError(source, at, 'unclosed comment');
    if (take(patterns[0][1]) === undefined)
      throw new ParseError(source, at, 'comment ends before closing delimiter');
  }

  while (at < text.length) {
    const start = at;
    const open = text.indexOf('{{', at);
    at = open < 0 ? text.length : open;

    const opening = take(/\{\{(?:-[ \t\r\n])?/y);
    let end = open < 0 ? text.length : open;
    while (opening?.includes('-') && end > start && ' \t\r\n'.includes(text.charAt(end - 1))) end--;
    if (end > start) tokens.push({ type: 'text', text: text.slice(start, end), start });
    if (opening === undefined) break;
    if (take(/\/\*/y) !== undefined) skipComment();
    else {
      tokens.push({ type: 'open', text: '{{', start: open });
      while (tokens.at(-1)?.type !== 'close') tokens.push(nextInAction());
    }
  }

  return tokens;
}
