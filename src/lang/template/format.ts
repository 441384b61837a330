// Go's fmt package, for template values.
import { encodeUtf8 } from '#lib/base64.ts';
import { quote } from '../go/go-text.ts';
import { goFloat } from '../go/go-value.ts';
import { goType, isDict, isList, isNil, sortedEntries, Struct, type Value } from './values.ts';

/** `%v` */
export const show = (value: Value): string => formatted('v', value, undefined);

/** fmt.Sprint puts a space between two operands if neither is a string. */
export function sprint(args: readonly Value[]): string {
  return args
    .map(
      (arg, at) =>
        (at > 0 && typeof arg !== 'string' && typeof args[at - 1] !== 'string' ? ' ' : '') +
        show(arg),
    )
    .join('');
}

export function sprintf(format: string, args: readonly Value[]): string {
  let next = 0;
  let isIndexed = false;
  const replace = (
    _: string,
    flags: string,
    width = '0',
    precision?: string,
    index?: string,
    verb?: string,
  ): string => {
    if (verb === undefined) return '%!(NOVERB)';
    if (verb === '%') return '%';
    if (index !== undefined) [next, isIndexed] = [Number(index) - 1, true];
    if (next >= args.length) return `%!${verb}(MISSING)`;

    const text = formatted(
      verb,
      args[next++],
      precision === undefined ? undefined : Number(precision),
    );
    if (flags.includes('-')) return text.padEnd(Number(width));
    if (!flags.includes('0')) return text.padStart(Number(width));
    return text.startsWith('-')
      ? `-${text.slice(1).padStart(Number(width) - 1, '0')}`
      : text.padStart(Number(width), '0');
  };

  const text = format.replace(
    /%([-+# 0]*)(\d{1,6})?(?:\.(\d{0,2}))?(?:\[(\d+)\])?([^])?/g,
    replace,
  );
  const extra = isIndexed ? [] : args.slice(next).map(withType);
  return extra.length === 0 ? text : `${text}%!(EXTRA ${extra.join(', ')})`;
}

const withType = (value: Value): string =>
  isNil(value) ? '<nil>' : `${goType(value)}=${show(value)}`;
const radixes: Readonly<Record<string, number>> = { d: 10, x: 16, o: 8, b: 2 };

function formatted(verb: string, value: Value, precision: number | undefined): string {
  if (verb === 'T') return goType(value);

  // A verb applies to each member of a collection.
  const member = (item: Value): string =>
    isNil(item) ? '<nil>' : formatted(verb, item, precision);
  if (isList(value)) return `[${value.map(member).join(' ')}]`;
  if (isDict(value)) {
    const members = sortedEntries(value).map(([key, item]) => `${member(key)}:${member(item)}`);
    return `map[${members.join(' ')}]`;
  }

  return (
    scalar(verb, value instanceof Struct ? value.text : value, precision) ??
    `%!${verb}(${withType(value)})`
  );
}

/** Returns undefined if the verb doesn't apply to this type of value. */
function scalar(verb: string, value: Value, precision: number | undefined): string | undefined {
  if (typeof value === 'string') {
    if (verb === 'q') return quote(value);
    if (verb === 'x')
      return encodeUtf8(value).reduce(
        (text, byte) => text + byte.toString(16).padStart(2, '0'),
        '',
      );
    return verb === 's' || verb === 'v' ? value.slice(0, precision) : undefined;
  }

  if (typeof value === 'number') {
    if (verb === 'f') return value.toFixed(precision ?? 6);
    return verb === 'v' || verb === 'g' ? goFloat(value) : undefined;
  }

  if (verb === 'v') return String(value ?? '<nil>');
  if (typeof value === 'bigint')
    return radixes[verb] === undefined ? undefined : value.toString(radixes[verb]);
  return verb === 't' && typeof value === 'boolean' ? String(value) : undefined;
}
