// The flag --overrides of kubectl run and kubectl expose.
import { parseYaml, YamlError } from '../../../api/yaml/parse-yaml.ts';
import { applyStrategicPatch } from '../../../api/meta/patch/strategic.ts';
import { CommandError } from '../errors.ts';
import type { Any, Kubectl } from '../kubectl.ts';
import { patchSchemaFor } from '../patch-schema.ts';

export function withOverrides(k: Kubectl, object: Any): Any {
  const text = k.flags.string('overrides');
  if (text === '') return object;
  let patch: Any;
  try {
    patch = parseYaml(text);
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    throw new CommandError('Invalid JSON Patch');
  }
  const type = k.flags.string('override-type');
  if (type === 'strategic') return applyStrategicPatch(object, patch, patchSchemaFor(object.apiVersion, object.kind));
  return mergeJson(object, patch);
}

/** RFC 7396. */
function mergeJson(base: Any, patch: Any): Any {
  if (patch === null || typeof patch !== 'object' || Array.isArray(patch)) return patch;
  const result: Any = base !== null && typeof base === 'object' && !Array.isArray(base) ? { ...base } : {};
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete result[key];
    else result[key] = mergeJson(result[key], value);
  }
  return result;
}
