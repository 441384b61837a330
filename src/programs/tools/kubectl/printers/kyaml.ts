// KYAML: YAML in a JSON-like flow style, with unquoted keys, trailing commas and multi-line
// strings.

export function kyaml(value: unknown, indent: string, sorted = true): string {
  const inner = `${indent}  `;
  if (Array.isArray(value)) {
    if (value.every((item) => item !== null && typeof item === 'object'))
      return `[${value.map((item) => kyaml(item, indent, sorted)).join(', ')}]`;
    return `[\n${value.map((item) => `${inner}${kyaml(item, inner, sorted)},\n`).join('')}${indent}]`;
  }

  if (value !== null && typeof value === 'object') {
    const map = value as Record<string, unknown>;
    const keys = Object.keys(map).filter((key) => map[key] !== undefined);
    if (sorted) keys.sort();
    if (keys.length === 0) return '{}';

    const entries = keys.map(
      (key) => `${inner}${isBare(key) ? key : oneLine(key)}: ${kyaml(map[key], inner, sorted)},\n`,
    );

    return `{\n${entries.join('')}${indent}}`;
  }

  if (typeof value === 'string')
    return value.includes('\n') ? manyLines(value, inner) : oneLine(value);
  return value === undefined ? 'null' : JSON.stringify(value);
}

/** Whether a key needs no quotes: no YAML parser would read it as a boolean, a number or a date. */
const isBare = (key: string): boolean =>
  /^[\p{L}\p{N}_]([\p{L}\p{N}_./-]*[\p{L}\p{N}_])?$/u.test(key) &&
  !/^(null|true|false|[tfyn01]|yes|no|on|off|inf|infinity|nan)$/i.test(key) &&
  !/^(0b[01]+|0o?[0-7]+|0x[\da-f]+|\d*\.?\d+(e\d+)?)$/i.test(key.replaceAll('_', '')) &&
  !/^\d{4}-\d\d?-\d\d?([Tt].*)?$/.test(key);

const oneLine = (text: string): string => JSON.stringify(text).replaceAll('\\t', '\t');

/**
 * Prints a multi-line string line by line. A line that starts with whitespace gets a backslash, so
 * that YAML preserves that space.
 */
function manyLines(text: string, indent: string): string {
  const lines = text.split('\n');
  const last = lines.pop() as string;
  const written = (line: string): string =>
    `${indent}${/^[^\S\n]/.test(line) ? '\\' : ' '}${oneLine(line).slice(1, -1)}`;

  return `"\\\n${lines.map((line) => `${written(line)}\\n\\\n`).join('')}${last === '' ? '' : `${written(last)}\\\n`}${indent}"`;
}
