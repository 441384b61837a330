// Fuzzes YAML with aliases, deep nesting and corruption. Every parser must finish quickly with a
// value or its own error type.
import { duplicateKeysProblem } from '#lang/yaml/duplicate-keys.ts';
import { parseYaml, splitDocuments, YamlError } from '#lang/yaml/parse-yaml.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { kinds } from '#api/registry.ts';
import type { Random } from '#kernel/host.ts';
import { checkYaml } from '#session/yaml/yaml-check.ts';
import { completeYaml } from '#session/yaml/yaml-completion.ts';
import { chance, pick, spoilText } from '../nasty.ts';
import { goodSample, isGood } from '../samples.ts';
import type { Kind, FuzzProblem } from './kind.ts';

const samples = kinds
  .filter((kind) => isGood(kind.kind))
  .map((kind) => printYaml(goodSample(kind, 'a')));

/** Generates an alias bomb, wide or deep. */
function aliased(random: Random): string {
  const levels = 1 + random.below(pick(random, [5, 50, 2000]));
  const times = 1 + random.below(4);
  const depth = levels < 50 ? random.below(pick(random, [2, 900])) : 0;
  const lines = Array.from({ length: levels }, (_, at) => {
    const before = Array.from({ length: times }, () => `*a${at}`).join(', ');
    return `- &a${at + 1} {apiVersion: v1, kind: List, items: ${'['.repeat(depth)}[${before}]${']'.repeat(depth)}}`;
  });

  return `apiVersion: v1\nkind: List\nitems:\n- &a0 {apiVersion: v1, kind: ConfigMap, metadata: {name: x}}\n${lines.join('\n')}\n`;
}

const readers: Readonly<Record<string, (text: string) => unknown>> = {
  parse: (text) => JSON.stringify(parseYaml(text)),
  documents: (text) => splitDocuments(text).map((part) => parseYaml(part.text)),
  duplicates: duplicateKeysProblem,
};

export function texts(): Kind {
  return {
    name: 'YAML texts',
    perThousand: 30,
    attempt(random, note): FuzzProblem {
      const text = chance(random, 0.3) ? aliased(random) : spoilText(random, pick(random, samples));
      note(text.slice(0, 1000));
      // The editor's functions must never throw; they return problems.
      checkYaml(text);
      completeYaml(text, 1 + random.below(text.split('\n').length), 1 + random.below(20));
      for (const read of Object.values(readers)) {
        try {
          read(text);
        } catch (error) {
          if (!(error instanceof YamlError)) throw error;
        }
      }

      return undefined;
    },
  };
}
