// Parses the YAML that an author passes to a figure. Only such figures load this file.
import * as v from 'valibot';
import { parseYaml, splitDocuments } from '#lang/yaml/parse-yaml.ts';
import type { Manifest } from './manifests.ts';

const manifestSchema = v.looseObject({
  apiVersion: v.string(),
  kind: v.string(),
  metadata: v.looseObject({ name: v.string(), namespace: v.exactOptional(v.string()) }),
  spec: v.exactOptional(v.looseObject({})),
});

/** @throws if the text is not YAML, or a document lacks its apiVersion, kind or name. */
export function parseObjects(text: string): readonly Manifest[] {
  return splitDocuments(text).flatMap((document, at) => {
    const data = parseYaml(document.text);
    if (data === null) return [];

    const { success, output, issues } = v.safeParse(manifestSchema, data);
    if (success) return [output];
    throw new Error(`yaml, document ${at + 1}: ${v.getDotPath(issues[0]) ?? 'it'} is not valid.`);
  });
}
