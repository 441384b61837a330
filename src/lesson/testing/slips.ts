// Makes a beginner's slips in the lessons' manifests, one at a time, to test the help with them.
import { parseAllDocuments } from 'yaml';
import type { CustomResourceDefinition } from '#api/generated/apiextensions-v1.ts';
import { checkYaml } from '#session/yaml/yaml-check.ts';
import { filesOf, folders } from './folders.ts';

export interface Slipped {
  readonly slip: string;
  /** The lesson and the file. */
  readonly name: string;
  readonly original: string;
  readonly text: string;
  /** 1-based. */
  readonly line: number;
  readonly installed: readonly CustomResourceDefinition[];
}

const swapCase = (letter: string): string =>
  letter === letter.toLowerCase() ? letter.toUpperCase() : letter.toLowerCase();
const swapPlural = (word: string): string => (word.endsWith('s') ? word.slice(0, -1) : `${word}s`);

const slips: Readonly<Record<string, (line: string) => string>> = {
  'no space after a colon': (line) => line.replace(': ', ':'),
  'no space after a dash': (line) => line.replace(/^( *-) /, '$1'),
  'no colon': (line) => line.replace(/:(?= |$)/, ''),
  'a space for the dash': (line) => line.replace(/^( *)- /, '$1  '),
  'no dash': (line) => line.replace(/^( *)- /, '$1'),
  'a tab for one level': (line) => line.replace(/^( *) {2}/, '$1\t'),
  'a tab for all levels': (line) => line.replace(/^ +/, '\t'),
  'a level too deep': (line) => `  ${line}`,
  'a level too shallow': (line) => line.replace(/^ {2}/, ''),
  'the case of a key': (line) => line.replace(/(?<=^ *(- )?)[a-z](?=\w*:)/i, swapCase),
  'the case of a value': (line) => line.replace(/(?<=: )[a-z]/i, swapCase),
  'the plural of a key': (line) => line.replace(/(?<=^ *(- )?)\w+(?=:)/, swapPlural),
  'the plural of a kind': (line) => line.replace(/(?<=^kind: )\w+/, swapPlural),
  'no quotes': (line) => line.replace(/(['"])([\d.]+|true|false)\1/, '$2'),
  'curly quotes': (line) => line.replace(/'(.*?)'/, '‘$1’').replace(/"(.*?)"/, '“$1”'),
  'no closing quote': (line) => line.replace(/^([^"'#]*(["'])[^"']+)\2/, '$1'),
  'an equals sign': (line) => line.replace(/(?<=^ *(- )?\w+): /, ' = '),
  'a curly closing quote': (line) => line.replace(/('.*?)'/, '$1’').replace(/(".*?)"/, '$1”'),
};

/** The CustomResourceDefinitions in a manifest. */
export const definitionsIn = (text: string) =>
  parseAllDocuments(text.includes('CustomResourceDefinition') ? text : '')
    .map((document) => document.toJS() as CustomResourceDefinition)
    .filter(({ kind }) => kind === 'CustomResourceDefinition');

/** A lesson's manifests, as pairs of a name and a text. */
export const manifestsOf = (files: Readonly<Record<string, string>>) =>
  Object.entries(files).filter(([name]) => /^(?!lesson)[\w-]+\.yaml$/.test(name));

/** Every slip in every line of every valid manifest. Many of them leave it valid. */
export function* allSlips(ids: Iterable<string> = folders.keys()): Iterable<Slipped> {
  const seen = new Set<string>();
  for (const id of ids) {
    const manifests = manifestsOf(filesOf(id));
    const installed = manifests.flatMap(([, text]) => definitionsIn(text));

    for (const [file, original] of manifests) {
      if (seen.has(original) || checkYaml(original, installed).problems.length > 0) continue;
      seen.add(original);

      const name = `${id}/${file}`;
      const lines = original.split('\n');
      for (const [at, line] of lines.entries())
        for (const [slip, make] of Object.entries(slips)) {
          if (!/^ *(?!---)[^\s#]/.test(line) || make(line) === line) continue;

          const text = lines.with(at, make(line)).join('\n');
          yield { slip, name, original, text, line: at + 1, installed };
        }
    }
  }
}
