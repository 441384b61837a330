// The tokens that the YAML scanner passes to the parser, and the error that both throw.

export interface Mark {
  /** All are zero-based. */
  readonly index: number;
  readonly line: number;
  readonly column: number;
}

export class YamlError extends Error {
  readonly problem: string;
  readonly mark: Mark;
  /**
   * Prints the line number like go-yaml: zero-based for the parser, one-based for the scanner, and
   * omitted if it's 0. `message` replaces all that.
   */
  constructor(problem: string, mark: Mark, isScanner: boolean, message?: string) {
    const line = isScanner && mark.line > 0 ? mark.line + 1 : mark.line;
    super(message ?? `yaml: ${line === 0 ? '' : `line ${line}: `}${problem}`);
    this.problem = problem;
    this.mark = mark;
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
