// Reads a stream of YAML documents as kubectl and Helm do: they split it by lines, and parse each part
// by itself.
import { parseFirstNode, splitDocuments, toValue, type YamlValue } from './parse-yaml.ts';
import { YamlError } from './token.ts';

/** Something other than a comment follows `---`. */
export class SeparatorError extends YamlError {}

/** A document with only comments is null. Throws YamlError after the documents before the error. */
export function* readDocuments(text: string): Iterable<YamlValue> {
  for (const part of splitDocuments(text)) {
    const [, rest] = /(?:^|\n)---[ \t]*([^\s#].*)/.exec(part.text) ?? [];
    if (rest !== undefined) {
      const problem = `invalid Yaml document separator: ${rest.trim()}`;
      throw new SeparatorError(problem, { index: 0, line: part.line, column: 0 }, false, problem);
    }

    // The reader ends every line, which shows in a block scalar at the end of the file.
    const node = parseFirstNode(part.text.endsWith('\n') ? part.text : `${part.text}\n`);
    yield node === undefined ? null : toValue(node);
  }
}
