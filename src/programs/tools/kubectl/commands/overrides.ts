// The --overrides flag of kubectl run and kubectl expose.
import { applyMergePatch } from '#api/meta/patch/merge-patch.ts';
import { parseYaml, YamlError } from '#lang/yaml/parse-yaml.ts';
import { applyStrategicPatch } from '#api/meta/patch/strategic.ts';
import type { ApiObject, Json } from '#api/meta/object.ts';
import { CommandError } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { patchSchemaFor } from '../patch-schema.ts';
import { asJson, asObject } from '../objects.ts';

export function withOverrides<T extends ApiObject>(k: Kubectl, object: T): T {
  const text = k.flags.string('overrides');
  if (text === '') return object;

  let patch: Json;
  try {
    patch = parseYaml(text);
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    throw new CommandError('Invalid JSON Patch');
  }

  const type = k.flags.string('override-type');
  const schema = patchSchemaFor(object.apiVersion, object.kind);
  return asObject(
    type === 'strategic'
      ? applyStrategicPatch(asJson(object), patch, schema)
      : applyMergePatch(asJson(object), patch),
  ) as T;
}
