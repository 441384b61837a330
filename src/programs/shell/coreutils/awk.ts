// A subset of awk, enough for one-liners.
import { unescape } from '../escapes.ts';
import { checkSize } from '../limits.ts';
import { applet, getopt, inputs, linesOf } from './applet.ts';
import { compilePattern, splitAt } from './pattern.ts';

/** Fields by number, patterns, NR, print: the one-liners that people type. */
export const awk = applet('awk', function* (host, args) {
  const { values, operands } = getopt(args, 'F:v:');
  const [program = '', ...files] = operands;
  const { texts, code } = yield* inputs(host, 'awk', files);
  const rules = [...program.matchAll(/(?:(BEGIN|END|\/(?:\\.|[^/])*\/|[^{}]*?)\s*)\{([^}]*)\}|^([^{}]+)$/g)].map((match) => ({
    condition: (match[1] ?? match[3] ?? '').trim(),
    body: match[2],
  }));
  const variables = new Map<string, number | string>();
  if (values.has('v'))
    variables.set((values.get('v') as string).split('=')[0] as string, (values.get('v') as string).split('=').slice(1).join('='));
  const separator = values.get('F');
  const fieldsOf = (line: string): string[] => {
    if (separator === undefined) return line.trim().split(/\s+/);
    return separator.length <= 1 ? line.split(separator) : splitAt(line, compilePattern(separator).findAll(line));
  };
  const run = (body: string | undefined, line: string, number: number): void => {
    const fields = fieldsOf(line);
    const value = (expression: string): string | number => {
      const text = expression.trim();
      if (/^"[^"]*"$/.test(text)) return unescape(text.slice(1, -1));
      if (/^-?\d+(\.\d+)?$/.test(text)) return Number(text);
      const sum = /^([\s\S]+?)\s*([-+*/])\s*([\s\S]+)$/.exec(text);
      if (sum !== null && !text.includes('"') && !/^\$\w+$/.test(text)) {
        const a = Number(value(sum[1] as string)) || 0;
        const b = Number(value(sum[3] as string)) || 0;
        if (sum[2] === '+') return a + b;
        if (sum[2] === '-') return a - b;
        return sum[2] === '*' ? a * b : a / b;
      }
      if (text === 'NR') return number;
      if (text === 'NF') return fields.length;
      const field = /^\$(NF|\d+)$/.exec(text);
      if (field !== null) return field[1] === '0' ? line : (fields[(field[1] === 'NF' ? fields.length : Number(field[1])) - 1] ?? '');
      const parts = text.match(/"(?:\\.|[^"\\])*"|\$?\w+/g) ?? [];
      if (parts.length > 1) return parts.map((part) => String(value(part))).join('');
      return variables.get(text) ?? '';
    };
    for (const statement of (body ?? 'print')
      .split(/;|\n/)
      .map((each) => each.trim())
      .filter((each) => each !== '')) {
      const assign = /^(\w+)\s*(\+=|-=|=|\+\+)\s*([\s\S]*)$/.exec(statement);
      if (statement === 'print' || statement === 'print $0') host.output.write(`${line}\n`);
      else if (statement.startsWith('print ') || statement.startsWith('print\t'))
        host.output.write(
          `${splitCommas(statement.slice(6))
            .map((each) => String(value(each)))
            .join(' ')}\n`,
        );
      else if (assign !== null) {
        const now = Number(variables.get(assign[1] as string) ?? 0);
        const operand = assign[2] === '++' ? 1 : value(assign[3] as string);
        checkSize(String(operand).length);
        const sign = assign[2] === '++' || assign[2] === '+=' ? 1 : -1;
        variables.set(assign[1] as string, assign[2] === '=' ? operand : now + sign * Number(operand));
      }
    }
  };
  const matches = (condition: string, line: string, number: number): boolean => {
    if (condition === '') return true;
    if (condition.startsWith('/')) return compilePattern(condition.slice(1, -1)).test(line);
    const test = /^(\S+)\s*(==|!=|>=|<=|>|<|~|!~)\s*([\s\S]+)$/.exec(condition);
    if (test === null) return true;
    const fields = fieldsOf(line);
    const name = test[1] as string;
    const left = String({ NR: number, NF: fields.length, $0: line }[name] ?? fields[Number(name.slice(1)) - 1] ?? '');
    const right = (test[3] as string)
      .trim()
      .replace(/^"(.*)"$/, '$1')
      .replace(/^\/(.*)\/$/, '$1');
    const numeric = left !== '' && right !== '' && !Number.isNaN(Number(left)) && !Number.isNaN(Number(right));
    switch (test[2]) {
      case '==':
        return numeric ? Number(left) === Number(right) : left === right;
      case '!=':
        return numeric ? Number(left) !== Number(right) : left !== right;
      case '>':
        return numeric ? Number(left) > Number(right) : left > right;
      case '<':
        return numeric ? Number(left) < Number(right) : left < right;
      case '>=':
        return numeric ? Number(left) >= Number(right) : left >= right;
      case '<=':
        return numeric ? Number(left) <= Number(right) : left <= right;
      case '~':
        return compilePattern(right).test(left);
      default:
        return !compilePattern(right).test(left);
    }
  };
  for (const rule of rules) if (rule.condition === 'BEGIN') run(rule.body, '', 0);
  let number = 0;
  for (const line of texts.flatMap(({ text }) => linesOf(text))) {
    number++;
    for (const rule of rules)
      if (rule.condition !== 'BEGIN' && rule.condition !== 'END' && matches(rule.condition, line, number)) run(rule.body, line, number);
  }
  for (const rule of rules) if (rule.condition === 'END') run(rule.body, '', number);
  return code;
});

function splitCommas(text: string): string[] {
  return text.match(/(?:"(?:\\.|[^"\\])*"|[^,"])+/g) ?? [text];
}
