// The errors of apimachinery's unstructured converter, which decodes the result of a strategic
// merge. They name neither the field nor the value.
import { decodeBase64Bytes } from '#lib/base64.ts';
import { illegalBase64At } from './decode.ts';
import { goTypeFacts } from './structure-facts.ts';
import { definitionOf } from './structure.ts';
import type { Shape } from './definition.ts';

/** The conversion error for an object, or undefined. */
export const convertProblem = (value: object, definition: string): string | undefined =>
  problemOf(value, { kind: 'struct', definition });

/** `type` is the Go name of a named string type. */
function problemOf(value: unknown, shape: Shape, type = 'string'): string | undefined {
  if (value === null || value === undefined) return undefined;
  switch (shape.kind) {
    case 'struct': {
      if (typeof value !== 'object' || Array.isArray(value))
        return `cannot restore struct from: ${goKind(value)}`;

      const { fields } = definitionOf(shape.definition);
      return first(Object.entries(value), ([name, each]) => {
        const field = fields.get(name);
        return field === undefined
          ? undefined
          : problemOf(
              each,
              field.shape,
              goTypeFacts[`${shape.definition.replace('io.k8s.api.', '')}.${name}`],
            );
      });
    }
    case 'list':
      return Array.isArray(value)
        ? first(value as readonly unknown[], (each) => problemOf(each, shape.items))
        : `cannot restore slice from ${goKind(value)}`;
    case 'map':
      return typeof value === 'object' && !Array.isArray(value)
        ? first(Object.values(value), (each) => problemOf(each, shape.values))
        : `cannot restore map from ${goKind(value)}`;
    case 'string':
      if (typeof value === 'string') return undefined;
      if (typeof value === 'number' && Number.isInteger(value))
        return `cannot convert int64 to ${type}`;
      return 'unrecognized type: string';
    case 'boolean':
      return typeof value === 'boolean' ? undefined : 'unrecognized type: bool';
    case 'int32':
    case 'int64':
      if (typeof value !== 'number') return `unrecognized type: ${shape.kind}`;
      return Number.isInteger(value) ? undefined : `cannot convert float64 to ${shape.kind}`;
    case 'double':
      return typeof value === 'number' ? undefined : 'unrecognized type: float64';
    case 'bytes':
      if (typeof value !== 'string') return `cannot restore slice from ${goKind(value)}`;
      return decodeBase64Bytes(value) === undefined
        ? `error decoding from json: illegal base64 data at input byte ${illegalBase64At(value)}`
        : undefined;
    default:
      return undefined;
  }
}

function first<T>(
  items: readonly T[],
  problem: (item: T) => string | undefined,
): string | undefined {
  for (const item of items) {
    const found = problem(item);
    if (found !== undefined) return found;
  }

  return undefined;
}

function goKind(value: unknown): string {
  if (Array.isArray(value)) return 'slice';
  if (typeof value === 'object') return 'map';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'string') return 'string';
  return Number.isInteger(value) ? 'int64' : 'float64';
}
