// Reads a file of values, and merges one set of values into another.
import { jsonKindOf } from '#lang/go/go-value.ts';
import { deepCopy, fromJson, isDict, type Dict } from '#lang/template/values.ts';
import { readDocuments, SeparatorError } from '#lang/yaml/documents.ts';
import { YamlError } from '#lang/yaml/parse-yaml.ts';
import { HelmError } from '../errors.ts';

/**
 * Returns a copy of `base`, overridden by `over`. Maps are merged; any other value, including null,
 * replaces the old one.
 */
export function overlay(base: Dict, over: Dict): Dict {
  const result = deepCopy(base);
  for (const [key, value] of over) {
    const below = result.get(key);
    result.set(key, isDict(below) && isDict(value) ? overlay(below, value) : deepCopy(value));
  }

  return result;
}

/** Helm reads every number as a float. */
function asValues(document: unknown, context: string): Dict {
  const values = fromJson(document ?? {}, 'float64');
  if (isDict(values)) return values;
  throw new HelmError(
    `${context}: json: cannot unmarshal ${jsonKindOf(document)} into Go value of type map[string]interface {}`,
  );
}

/** Merges the file's documents in order. `context` is the prefix for error messages. */
export function parseValues(yaml: string, context: string): Dict {
  try {
    const [first, ...others] = [...readDocuments(yaml)].map((each) => asValues(each, context));
    return others.reduce(overlay, first ?? new Map());
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;

    const step =
      error instanceof SeparatorError
        ? 'error reading yaml document'
        : 'cannot unmarshal yaml document: error converting YAML to JSON';
    throw new HelmError(`${context}: ${step}: ${error.message}`);
  }
}
