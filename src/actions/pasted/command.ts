// Finds what pasting has done to a shell command, and undoes it.
import {
  asFlag,
  dashes,
  fence,
  invisible,
  lookalikeHyphen,
  quotes,
  shellPrompt,
  specialSpace,
  withStraightQuotes,
  type Cleaned,
  type Finding,
} from './characters.ts';
import { cleanYaml, type YamlCause } from './yaml.ts';

export type CommandCause = 'space' | 'invisible' | 'dash' | 'quote' | 'fence' | 'prompt';

/** The user means whatever is in straight quotes or in a comment. */
const literal = /('[^']*'|"(?:\\[^]|[^"\\])*"|(?<![^ \n])#.*)/;
const hereDocument = /(<<-? *["']?(\w+)["']?.*\n)([^]*?)(?=^\s*\2\s*$|$(?![^]))/gm;

/** Replaces matches outside of literal texts. */
const inCode = (text: string, change: (code: string) => string): string =>
  text
    .split(literal)
    .map((part, at) => (at % 2 === 0 ? change(part) : part))
    .join('');

const leadingDash = new RegExp(`(?<=^|\\s)(-?[${dashes}]+-?)([a-zA-Z]*)`, 'g');

/** By itself, a dash is standard input after `-f`, and otherwise ends the flags. */
const withHyphens = (code: string): string =>
  code
    .replace(lookalikeHyphen, '-')
    .replace(leadingDash, (_, dash: string, name: string) => asFlag(dash, name) + name)
    .replace(/(?<= -f )--(?=\s|$)/g, '-');

const withoutPrompts = (text: string): string =>
  text
    .split('\n')
    .map((line) => line.replace(shellPrompt, ''))
    .join('\n');

const withoutFences = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !fence.test(line))
    .join('\n');

const rules: readonly (readonly [CommandCause, RegExp, (text: string) => string])[] = [
  ['invisible', invisible, (text) => text.replace(invisible, '')],
  ['space', specialSpace, (text) => text.replace(specialSpace, ' ')],
  ['fence', /(?<=^ *)(```|~~~)(?=[`\w -]*$)/m, withoutFences],
  // `master $` may be a prompt in a tutorial, but `echo $` is a command.
  ['prompt', new RegExp(`(?![\\w-]+ ?\\$)${shellPrompt.source}(?=[a-z./])`, 'm'), withoutPrompts],
  [
    'dash',
    new RegExp(`${lookalikeHyphen.source}|(?<=(^|\\s)-?)[${dashes}]`),
    (text) => inCode(text, withHyphens),
  ],
  ['quote', new RegExp(`(?!(?<=\\w)’\\w)[${quotes}]`), (text) => inCode(text, withStraightQuotes)],
];

/**
 * Undefined if nothing was found. A here-document isn't shell code, so only a manifest in one is
 * checked, as YAML.
 */
export function cleanCommand(typed: string): Cleaned<CommandCause | YamlCause> | undefined {
  const findings: Finding<CommandCause | YamlCause>[] = [];
  const bodies: string[] = [];
  let text = typed.replace(hereDocument, (_, head: string, __, body: string) => {
    const cleaned = body.includes('apiVersion') ? cleanYaml(body) : undefined;
    findings.push(...(cleaned?.findings ?? []));
    bodies.push(cleaned?.text ?? body);
    return `${head}\0`;
  });

  const own = rules.flatMap(([cause, evidence, repair]) => {
    const sign = text
      .split(literal)
      .map((part, at) => (at % 2 === 0 ? part : '""'))
      .join('')
      .match(evidence)?.[0];
    if (sign === undefined) return [];

    text = repair(text);
    return { cause, sign: sign.trim() || sign, line: 1 };
  });

  const [first, ...others] = [...own, ...findings];
  const whole = text.replaceAll('\0', () => bodies.shift() ?? '');
  return first && { findings: [first, ...others], text: whole };
}
