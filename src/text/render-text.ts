// Fills in a text's placeholders, and chooses Korean particles. The formats that know about Kubernetes
// are in formats.ts, so that embed.js, which every reader of a post downloads, can leave them out.
import { catalogOf } from './catalogs.ts';
import { defineText } from './text.ts';
import type { JoinedText, Sentence, Template, Text } from './text.ts';

export type Format = (value: string, language: string) => string;
type Formats = Readonly<Record<string, Format>>;

const clauses = defineText('format.list.clauses', '{{first}}; {{last}}');

/** The form used after a consonant, and the form used after a vowel. */
const particles: Readonly<Record<string, readonly [string, string]>> = {
  이: ['이', '가'],
  은: ['은', '는'],
  을: ['을', '를'],
  과: ['과', '와'],
  으로: ['으로', '로'],
  이에요: ['이에요', '예요'],
  이라: ['이라', '라'],
  도: ['도', '도'],
};

type Ending = 'vowel' | 'consonant' | 'l';

const koreanDigits: readonly Ending[] = [
  'consonant',
  'l',
  'vowel',
  'consonant',
  'vowel',
  'vowel',
  'consonant',
  'l',
  'l',
  'vowel',
];

/**
 * How a name ends when a Korean reader says it aloud: Hangul as written, digits in English (w1:
 * "one"), words by their last sound.
 */
function endingOf(text: string): Ending {
  const last = text.at(-1)?.toLowerCase() ?? '';
  const code = last.charCodeAt(0);
  if (code >= 0xac00 && code <= 0xd7a3) {
    const final = (code - 0xac00) % 28;
    if (final === 0) return 'vowel';
    return final === 8 ? 'l' : 'consonant';
  }

  // Numbers are read in Korean (3: "sam"), also as a port, a tag or a value. Digits at the end of a
  // name are read in English (w1: "one").
  if (/(^|[:=/ ])v?\d[\d.]*$/.test(text) && !/^v\d$/.test(text))
    return koreanDigits[Number(last)] ?? 'vowel';
  if (/[179]/.test(last)) return 'consonant';
  if (last === 'l') return 'l';
  if (/[mn]/.test(last)) return 'consonant';

  const word = /[a-z]+$/i.exec(text)?.[0] ?? '';
  // `q81z` and `db` are spelled out letter by letter; `web` and `laptop` are read as words.
  const isRead = /[aeiou][bckpt]$|ng$/i.test(word) && !/\d[a-z]+$/i.test(text);
  return isRead ? 'consonant' : 'vowel';
}

export function withParticle(text: string, particle: string): string {
  const [closed, open] = particles[particle] ?? [particle, particle];
  const ending = endingOf(text.replaceAll('`', ''));
  const takesClosed = ending === 'consonant' || (ending === 'l' && particle !== '으로');
  return text + (takesClosed ? closed : open);
}

export const particleFormats: Formats = Object.fromEntries(
  Object.keys(particles).map((name) => [name, (value: string) => withParticle(value, name)]),
);

/** `pod|pods` appends the noun that fits the number. Use it for a second number besides `count`. */
function withNoun(nouns: string): Format | undefined {
  const [one, other] = nouns.split('|');
  return other === undefined ? undefined : (value) => `${value} ${value === '1' ? one : other}`;
}

export function chooseForm(forms: Template, count: unknown): string {
  if (typeof forms === 'string') return forms;
  if (count === 0) return forms.zero ?? forms.other;
  return count === 1 ? forms.one : forms.other;
}

function renderJoined(
  text: JoinedText,
  shared: Sentence['params'],
  language: string,
  formats: Formats,
): string {
  const join = (first: string, last: string): string => {
    if (text.separator !== '; ') return first + text.separator + last;

    // English goes on in lowercase after a semicolon, which some languages don't use.
    const { text: both, params } = clauses({ first, last });
    return renderText(both, params, language, formats).replaceAll('; The ', '; the ');
  };

  const [first = '', ...others] = text.parts.map((part) =>
    renderText(part.text, { ...shared, ...part.params }, language, formats),
  );
  const whole = others.reduce(join, first) + text.end;
  return text.isPlain ? whole.replaceAll('**', '') : whole;
}

/**
 * Fills in a text's placeholders. If the loaded catalog of `wanted` lacks the text, the result is
 * English.
 *
 * @throws if a placeholder names a format that does not exist.
 */
export function renderText(
  text: Text,
  params: Sentence['params'],
  wanted: string,
  formats: Formats,
): string {
  if ('parts' in text) return renderJoined(text, params, wanted, formats);

  const translation = text.key === undefined ? undefined : catalogOf(wanted)?.[text.key];
  const language = translation === undefined ? 'en' : wanted;
  const forms = translation ?? text.en;
  return chooseForm(forms, params['count']).replace(/\{\{(.+?)\}\}/g, (_, placeholder: string) => {
    const [name = '', ...formatNames] = placeholder.split(/,\s*/);
    let value = String(params[name]);
    for (const formatName of formatNames) {
      const format = formats[formatName] ?? withNoun(formatName);
      if (format === undefined) throw new Error(`Unknown format in {{${placeholder}}}`);
      value = format(value, language);
    }

    return value;
  });
}
