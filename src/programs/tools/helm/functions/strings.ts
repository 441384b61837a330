// Sprig's functions for strings, paths and regular expressions.
import { quote } from '#lang/go/go-text.ts';
import { compileRegex, type Match } from '#lang/regex/regex.ts';
import { show } from '#lang/template/format.ts';
import { templateLimits } from '#lang/template/template.ts';
import {
  CallError,
  func,
  isList,
  isNil,
  variadic,
  type Func,
  type Funcs,
  type Value,
} from '#lang/template/values.ts';
import { baseName, cleanPath, folderOf } from '../files.ts';

const ofText = (body: (text: string) => Value): Func => func(['string'], body);
const ofTwo = (body: (first: string, text: string) => Value): Func =>
  func(['string', 'string'], body);
const shown = (values: readonly Value[]): string[] =>
  values.filter((value) => !isNil(value)).map(show);
const textsOf = (value: Value): string[] => shown(isList(value) ? value : [value]);
const numbered = (parts: readonly string[]): Value =>
  new Map(parts.map((part, at) => [`_${at}`, part]));
const splitWords = (text: string, separator: string): string =>
  text
    .replace(/([a-z\d])([A-Z])|([A-Z])([A-Z][a-z])/g, '$1$3 $2$4')
    .replace(/[ _-]/g, separator)
    .toLowerCase();

export function repeat(count: bigint, text: string): string {
  if (count < 0) throw new CallError('strings: negative Repeat count');
  if (Number(count) * text.length > templateLimits.length) throw new RangeError();
  return text.repeat(Number(count));
}

function indent(width: bigint, text: string): string {
  const pad = repeat(width, ' ');
  return pad + text.replaceAll('\n', `\n${pad}`);
}

function trimAll(letters: string, text: string): string {
  const points = [...text];
  const isKept = (point: string): boolean => !letters.includes(point);
  return points
    .slice(Math.max(0, points.findIndex(isKept)), points.findLastIndex(isKept) + 1)
    .join('');
}

function splitAtMost(separator: string, count: bigint, text: string): string[] {
  const parts = text.split(separator);
  if (count < 0 || count >= parts.length) return parts;
  return count === 0n
    ? []
    : [...parts.slice(0, Number(count) - 1), parts.slice(Number(count) - 1).join(separator)];
}

/** A negative `limit` finds all matches. */
function findAll(pattern: string, text: string, limit = -1n): readonly Match[] {
  const regex = compileRegex(pattern);
  if ('problem' in regex) throw new CallError(`error parsing regexp: ${regex.problem}`);
  return regex.findAll(text, limit < 0 ? undefined : Number(limit));
}

/** The strings before, between and after the matches. */
const between = (text: string, matches: readonly Match[]): string[] =>
  [...matches, undefined].map((match, at) => text.slice(matches[at - 1]?.end ?? 0, match?.start));

function replaceAll(pattern: string, text: string, replacement: (match: Match) => string): string {
  const matches = findAll(pattern, text);
  const replacements = matches.map(replacement);
  return between(text, matches).reduce(
    (whole, part, at) => whole + part + (replacements[at] ?? ''),
    '',
  );
}

const expand = (template: string, { groups }: Match): string =>
  template.replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (whole, braced?: string, bare?: string) =>
    whole === '$$' ? '$' : (groups[Number(braced ?? bare)] ?? ''),
  );

export const stringFunctions: Funcs = {
  upper: ofText((text) => text.toUpperCase()),
  lower: ofText((text) => text.toLowerCase()),
  title: ofText((text) => text.replace(/(?<![\p{L}\d_])\p{L}/gu, (letter) => letter.toUpperCase())),
  untitle: ofText((text) => text.replace(/(?<!\S)\S/g, (letter) => letter.toLowerCase())),
  snakecase: ofText((text) => splitWords(text, '_')),
  kebabcase: ofText((text) => splitWords(text, '-')),
  camelcase: ofText((text) =>
    text.replace(/(?:^|[ _-])(\p{L})/gu, (_, letter: string) => letter.toUpperCase()),
  ),
  trim: ofText((text) => text.trim()),
  nospace: ofText((text) => text.replace(/\s/g, '')),
  trimAll: ofTwo(trimAll),
  trimPrefix: ofTwo((prefix, text) => (text.startsWith(prefix) ? text.slice(prefix.length) : text)),
  trimSuffix: ofTwo((suffix, text) =>
    text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text,
  ),
  contains: ofTwo((part, text) => text.includes(part)),
  hasPrefix: ofTwo((prefix, text) => text.startsWith(prefix)),
  hasSuffix: ofTwo((suffix, text) => text.endsWith(suffix)),
  repeat: func(['int', 'string'], repeat),
  trunc: func(['int', 'string'], (count, text) =>
    count < 0 ? text.slice(Number(count)) : text.slice(0, Number(count)),
  ),
  substr: func(['int', 'int', 'string'], (from, to, text) =>
    text.slice(Math.max(0, Number(from)), to < 0 ? undefined : Number(to)),
  ),
  abbrev: func(['int', 'string'], (width, text) =>
    width < 4 || text.length <= width ? text : `${text.slice(0, Number(width) - 3)}...`,
  ),
  replace: func(['string', 'string', 'string'], (from, to, text) =>
    text.replaceAll(from, () => to),
  ),
  indent: func(['int', 'string'], indent),
  nindent: func(['int', 'string'], (width, text) => `\n${indent(width, text)}`),
  plural: func(['string', 'string', 'int'], (one, many, count) => (count === 1n ? one : many)),
  quote: variadic([], 'any', (values) => shown(values).map(quote).join(' ')),
  squote: variadic([], 'any', (values) =>
    shown(values)
      .map((text) => `'${text}'`)
      .join(' '),
  ),
  cat: variadic([], 'any', (values) => shown(values).join(' ')),
  toString: func(['any'], show),
  toStrings: func(['any'], textsOf),
  sortAlpha: func(['any'], (list) => textsOf(list).sort()),
  join: func(['string', 'any'], (separator, list) => textsOf(list).join(separator)),
  splitList: ofTwo((separator, text) => text.split(separator)),
  split: ofTwo((separator, text) => numbered(text.split(separator))),
  splitn: func(['string', 'int', 'string'], (...args) => numbered(splitAtMost(...args))),

  base: ofText((path) => baseName(cleanPath(path))),
  dir: ofText(folderOf),
  clean: ofText(cleanPath),
  ext: ofText((path) => /\.[^./]*$/.exec(path)?.[0] ?? ''),
  isAbs: ofText((path) => path.startsWith('/')),

  regexMatch: ofTwo((pattern, text) => findAll(pattern, text, 1n).length > 0),
  regexFind: ofTwo((pattern, text) => findAll(pattern, text, 1n)[0]?.groups[0] ?? ''),
  regexFindAll: func(['string', 'string', 'int'], (...args) =>
    findAll(...args).map(({ groups }) => groups[0]),
  ),
  regexReplaceAll: func(['string', 'string', 'string'], (pattern, text, to) =>
    replaceAll(pattern, text, (match) => expand(to, match)),
  ),
  regexReplaceAllLiteral: func(['string', 'string', 'string'], (pattern, text, to) =>
    replaceAll(pattern, text, () => to),
  ),
  regexSplit: func(['string', 'string', 'int'], (pattern, text, count) =>
    count === 0n
      ? []
      : between(
          text,
          findAll(pattern, text, count - 1n).filter(
            ({ start, end }) => end > 0 && start < text.length,
          ),
        ),
  ),
  regexQuoteMeta: ofText((text) => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')),
};
