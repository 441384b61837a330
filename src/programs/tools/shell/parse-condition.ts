// Parses the expression of `[[ ... ]]`.
import type { Lexer } from './lexer.ts';
import { type Condition, ShellSyntaxError, type Word } from './syntax.ts';

/** Reads from after `[[` through `]]`. Throws ShellSyntaxError. */
export function parseCondition(lexer: Lexer): Condition {
  const ahead = (): string => {
    const token = lexer.peek();
    if (token.type === 'end')
      throw new ShellSyntaxError("unexpected EOF while looking for `]]'", true);
    return token.type === 'word' ? lexer.text.slice(token.at, token.end) : token.text;
  };

  const take = (text: string): boolean => {
    while (ahead() === '\n') lexer.next();
    return ahead() === text && lexer.next().type !== 'end';
  };

  const fail = (): never => {
    throw new ShellSyntaxError('syntax error in conditional expression');
  };

  const operand = (): Word => {
    const token = ahead() === ']]' ? undefined : lexer.next();
    return token?.type === 'word' ? token.word : fail();
  };

  const closedBy = (close: string): Condition => {
    const inner = chain('||', () => chain('&&', primary));
    return take(close) ? inner : fail();
  };

  const chain = (type: '&&' | '||', next: () => Condition): Condition => {
    let left = next();
    while (take(type)) left = { type, left, right: next() };
    return left;
  };

  const primary = (): Condition => {
    if (take('!')) return { type: 'not', inner: primary() };
    if (take('(')) return closedBy(')');

    const unary = ahead();
    if (/^-[a-zA-Z]$/.test(unary) && take(unary))
      return { type: 'unary', operator: unary, operand: operand() };

    const left = operand();
    const operator = ahead();
    if (!/^(==?|!=|=~|<|>|-[a-z]{2})$/.test(operator))
      return { type: 'unary', operator: '-n', operand: left };
    lexer.next();
    return {
      type: 'binary',
      operator,
      left,
      right: operator === '=~' ? lexer.regularExpression() : operand(),
    };
  };

  return closedBy(']]');
}
