// The tokens that the YAML scanner gives the parser, and the error that both throw.

export interface Mark {
  /** All from 0. */
  readonly index: number;
  readonly line: number;
  readonly column: number;
}

export class YamlError extends Error {
  readonly problem: string;
  readonly mark: Mark;
  readonly isScanner: boolean;
  /**
   * Line as go-yaml prints it: a parser's line counts from 0, a scanner's from 1, and line 0 is not
   * printed.
   */
  constructor(problem: string, mark: Mark, isScanner: boolean) {
    const line = isScanner && mark.line > 0 ? mark.line + 1 : mark.line;
    super(`yaml: ${line === 0 ? '' : `line ${line}: `}${problem}`);
    this.problem = problem;
    this.mark = mark;
    this.isScanner = isScanner;
  }
}

export type TokenType =
  | 'stream-start'
  | 'stream-end'
  | 'directive'
  | 'document-start'
  | 'document-end'
  | 'block-sequence-start'
  | 'block-mapping-start'
  | 'block-end'
  | 'flow-sequence-start'
  | 'flow-sequence-end'
  | 'flow-mapping-start'
  | 'flow-mapping-end'
  | 'block-entry'
  | 'flow-entry'
  | 'key'
  | 'value'
  | 'alias'
  | 'anchor'
  | 'tag'
  | 'scalar';
export type ScalarStyle = 'plain' | 'single' | 'double' | 'literal' | 'folded';

export interface Token {
  readonly type: TokenType;
  readonly start: Mark;
  readonly end: Mark;
  readonly value: string;
  readonly style?: ScalarStyle;
}
