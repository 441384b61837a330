// $(( ... )): integers, the usual operators, variables by name, assignment.

export function evaluateArithmetic(
  text: string,
  read: (name: string) => string,
  store: (name: string, value: string) => void,
): number {
  const tokens =
    text.match(
      /0[xX][\da-fA-F]+|\d+|[A-Za-z_]\w*|\*\*|<<|>>|<=|>=|==|!=|&&|\|\||\+=|-=|\*=|\/=|%=|\+\+|--|[-+*/%()<>!~&|^?:=]/g,
    ) ?? [];
  let at = 0;
  // The side of &&, || or ?: that isn't taken is parsed, but can't assign or fail.
  let skipping = false;
  const skipIf = (skip: boolean, part: () => number): number => {
    const before = skipping;
    skipping ||= skip;

    const value = part();
    skipping = before;
    return value;
  };

  const write = (name: string, value: string): void => (skipping ? undefined : store(name, value));
  const calculate = (operator: string, a: number, b: number): number =>
    skipping ? 0 : apply(operator, a, b);

  const take = (wanted: string): boolean => {
    if (tokens[at] !== wanted) return false;
    at++;
    return true;
  };

  const levels: readonly (readonly string[])[] = [
    ['||'],
    ['&&'],
    ['|'],
    ['^'],
    ['&'],
    ['==', '!='],
    ['<', '<=', '>', '>='],
    ['<<', '>>'],
    ['+', '-'],
    ['*', '/', '%'],
  ];

  const primary = (): number => {
    if (take('(')) {
      const value = ternary();
      take(')');
      return value;
    }

    if (/^(\+\+|--)$/.test(tokens[at] ?? '')) {
      const [sign, name = ''] = [tokens[at++], tokens[at++]];
      write(name, String((Number(read(name)) || 0) + (sign === '++' ? 1 : -1)));
      return Number(read(name));
    }

    if (take('!')) return primary() === 0 ? 1 : 0;
    if (take('-')) return -primary();
    if (take('+')) return primary();
    if (take('~')) return -primary() - 1;

    const token = tokens[at++] ?? '0';
    if (/^\d/.test(token)) return Number(token.replace(/^0(?=[0-7]+$)/, '0o'));
    if (!/^[A-Za-z_]/.test(token))
      throw new Error(`arithmetic expression: expecting primary: "${text}"`);

    const now = (): number => Number(read(token)) || 0;
    for (const operator of ['=', '+=', '-=', '*=', '/=', '%=']) {
      if (tokens[at] !== operator) continue;
      at++;

      const right = ternary();
      const value = operator === '=' ? right : calculate(operator.charAt(0), now(), right);
      write(token, String(value));
      return value;
    }

    if (take('++')) {
      write(token, String(now() + 1));
      return now() - 1;
    }

    if (take('--')) {
      write(token, String(now() - 1));
      return now() + 1;
    }

    return now();
  };

  const power = (): number => {
    const base = primary();
    return take('**') ? calculate('**', base, power()) : base;
  };

  const binary = (level: number): number => {
    if (level >= levels.length) return power();

    let left = binary(level + 1);
    for (;;) {
      const operator = tokens[at];
      if (operator === undefined || !(levels[level] as readonly string[]).includes(operator))
        return left;
      at++;

      const right = skipIf(operator === (left === 0 ? '&&' : '||'), () => binary(level + 1));
      left = calculate(operator, left, right);
    }
  };

  const ternary = (): number => {
    const condition = binary(0);
    if (!take('?')) return condition;

    const yes = skipIf(condition === 0, ternary);
    take(':');

    const whenFalse = skipIf(condition !== 0, ternary);
    return condition !== 0 ? yes : whenFalse;
  };

  return ternary();
}

function apply(operator: string, a: number, b: number): number {
  switch (operator) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '**':
      if (b < 0) throw new Error('exponent less than 0');
      // Engines round floating-point powers differently. For exponents above 64, only bases 0, 1
      // and -1 give a result that fits.
      return Number(BigInt.asIntN(64, BigInt(a) ** BigInt(Math.min(b, 64 + (b % 2)))));
    case '/':
      if (b === 0) throw new Error('divide by zero');
      return Math.trunc(a / b);
    case '%':
      if (b === 0) throw new Error('divide by zero');
      return a % b;
    case '<<':
      return Number(BigInt.asIntN(64, BigInt(a) << BigInt(b & 63)));
    case '>>':
      return Number(BigInt(a) >> BigInt(b & 63));
    case '<':
      return Number(a < b);
    case '<=':
      return Number(a <= b);
    case '>':
      return Number(a > b);
    case '>=':
      return Number(a >= b);
    case '==':
      return Number(a === b);
    case '!=':
      return Number(a !== b);
    case '&':
      return Number(BigInt(a) & BigInt(b));
    case '|':
      return Number(BigInt(a) | BigInt(b));
    case '^':
      return Number(BigInt(a) ^ BigInt(b));
    case '&&':
      return Number(a !== 0 && b !== 0);
    default:
      return Number(a !== 0 || b !== 0);
  }
}
