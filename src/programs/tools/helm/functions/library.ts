// All the Sprig functions that Helm offers: those we implement, and those we reject by name.
import { notSimulated } from '#lib/not-simulated.ts';
import { parseTime } from '#lib/time.ts';
import {
  CallError,
  func,
  Struct,
  variadic,
  type Func,
  type Funcs,
  type Value,
} from '#lang/template/values.ts';
import type { Host } from '#kernel/host.ts';
import { randomUuid } from '#client/uuid.ts';
import { formatLayout, timeLayouts } from '../time.ts';
import { certificateFunctions } from './certificates.ts';
import { collectionFunctions } from './collections.ts';
import { formatFunctions } from './formats.ts';
import { numberFunctions, toInteger } from './numbers.ts';
import { repeat, stringFunctions } from './strings.ts';

/**
 * A chart may reference these. It fails only if it calls one, and most charts do that only behind a
 * disabled setting.
 */
const refused =
  `abbrevboth add1f ago b32dec b32enc bcrypt biggest chunk dateInZone dateModify date_in_zone date_modify
  decryptAES derivePassword duration durationRound encryptAES fromToml
  getHostByName hello htmlDate htmlDateInZone htpasswd initials mustChunk
  mustDateModify mustToDate must_date_modify osBase osClean osDir osExt osIsAbs randBytes seq shuffle swapcase toDate toToml mustToToml
  toYamlPretty trimall urlJoin wrap wrapWith`.split(/\s+/);

/**
 * `mustFirst` returns the error that `first` panics with, and a template cannot tell the two apart.
 */
const withMustForm =
  `append compact deepCopy first fromJson has initial last merge mergeOverwrite prepend push regexFind regexFindAll
  regexMatch regexReplaceAll regexReplaceAllLiteral regexSplit rest reverse slice toJson toPrettyJson toRawJson toYaml uniq without`.split(
    /\s+/,
  );

const pure: Funcs = {
  ...stringFunctions,
  ...collectionFunctions,
  ...numberFunctions,
  ...formatFunctions,
};

const refusal = (name: string): Func =>
  variadic([], 'any', () => {
    throw new CallError(notSimulated(`the template function ${name}`));
  });

const digits = '0123456789';
const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const printable = String.fromCharCode(...Array.from({ length: 95 }, (_, at) => at + 32));

/** A time is a struct that prints as it does in Go. A number is a count of seconds. */
const msOf = (time: Value): number =>
  time instanceof Struct
    ? (parseTime(time.text.replace(/ (\S+) .*/, 'T$1Z')) ?? 0)
    : Number(toInteger(time)) * 1000;

export function libraryFunctions({ random, clock }: Pick<Host, 'random' | 'clock'>): Funcs {
  const randomText = (alphabet: string): Func =>
    func(['int'], (count) => random.letters(repeat(count, ' ').length, alphabet));
  const mustForms = Object.entries(pure).filter(([name]) => withMustForm.includes(name));
  return {
    ...Object.fromEntries(refused.map((name) => [name, refusal(name)])),
    ...Object.fromEntries(
      mustForms.map(([name, each]) => [
        `must${name.charAt(0).toUpperCase()}${name.slice(1)}`,
        each,
      ]),
    ),
    ...pure,
    ...certificateFunctions({ random, clock }),
    randAlphaNum: randomText(letters + digits),
    randAlpha: randomText(letters),
    randNumeric: randomText(digits),
    randAscii: randomText(printable),
    randInt: func(
      ['int', 'int'],
      (from, to) => from + BigInt(random.below(Math.max(1, Number(to - from)))),
    ),
    uuidv4: func([], () => randomUuid(random)),
    now: func([], () => new Struct('time.Time', formatLayout(timeLayouts.string, clock.wallMs()))),
    date: func(['string', 'any'], (layout, time) => formatLayout(layout, msOf(time))),
    unixEpoch: func(['any'], (time) => String(Math.floor(msOf(time) / 1000))),
  };
}
